//go:build !linux && !darwin

package badgerdir

// Lock does nothing: no store runs here, and badger itself notices another process.
func Lock(string) (unlock func() error, err error) { return func() error { return nil }, nil }
