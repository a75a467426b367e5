package system

import (
	"errors"
	"os"
	"syscall"
)

// OutOfDescriptors reports whether an error says that the process or the system can open no more files.
func OutOfDescriptors(err error) bool {
	return errors.Is(err, syscall.EMFILE) || errors.Is(err, syscall.ENFILE)
}

// HasDescriptors reports whether so many more files can be open at once. It takes them for a moment.
func HasDescriptors(count int) bool {
	for range count {
		f, err := os.Open(os.DevNull)
		if err != nil {
			return !OutOfDescriptors(err)
		}
		defer f.Close()
	}
	return true
}
