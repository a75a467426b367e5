//go:build !unix

package home

import (
	"errors"
	"io/fs"
	"os"
)

// OwnerOf returns false, because files have no owner on this system.
func OwnerOf(fs.FileInfo) (name string, ok bool) { return "", false }

func chownLike(string, fs.FileInfo) error { return nil }

func checkLink(string) error { return nil }

func ownerFile(dir string) (fs.FileInfo, error) { return os.Stat(dir) }

// ChownStore does nothing on this system.
func (h *Home) ChownStore() error { return nil }

// ErrOwner is not used on this system.
var ErrOwner = errors.New("a node must run as the owner of its home")

// CheckUser does nothing on this system.
func (h *Home) CheckUser() error { return nil }
