//go:build !linux && !darwin

package home

// lock does nothing: the user must not run two commands at once.
func lock(string) (unlock func() error, err error) {
	return func() error { return nil }, nil
}
