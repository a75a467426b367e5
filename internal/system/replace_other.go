//go:build !linux

package system

// On these systems only a write tells.

func mounted(string) bool { return false }

func writable(string) error { return nil }
