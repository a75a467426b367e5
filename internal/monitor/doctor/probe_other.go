//go:build !linux

package doctor

import (
	"errors"
	"os"
)

func unnamedFile(dir string) (*os.File, error) {
	if _, err := os.Stat(dir); err != nil {
		return nil, err
	}
	return nil, errors.ErrUnsupported
}
