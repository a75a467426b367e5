//go:build !linux

package badgerdir

// Lock does nothing: here only badger itself notices another process.
func Lock(string) (unlock func() error, err error) { return func() error { return nil }, nil }
