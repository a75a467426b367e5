//go:build !linux

package store

import (
	"errors"
	"io/fs"
	"os"
)

const (
	dsync  = os.O_SYNC
	direct = 0

	syncsReachMedium = false // see [Store.writePages]
)

func setDirect(*os.File, bool) error { return errors.ErrUnsupported }

// writev is only used for direct writes.
func writev(*os.File, [][]byte, int64) (int, error) { return 0, errors.ErrUnsupported }

func allocated(info fs.FileInfo) int64 { return info.Size() }

func punch(*os.File, int64, int64) error { return nil } // the space is free when the file is deleted

func preallocate(*os.File, int64) error { return errors.ErrUnsupported }

func dropFromCache(string) {}
