//go:build !linux

package system

import "io/fs"

// On these systems only a write tells.

func mounted(string) bool { return false }

func writable(string) error { return nil }

func shared(fs.FileInfo) bool { return false }
