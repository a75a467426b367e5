//go:build !linux

package tiles

import "errors"

func writeUnseen(string, []byte) error { return errors.ErrUnsupported }
