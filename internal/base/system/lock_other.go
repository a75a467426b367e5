//go:build !linux && !darwin

package system

import "context"

// Nothing is locked here: no store runs on these systems, and the user must not run two commands at once.

func Lock(string) (unlock func() error, err error)                      { return noUnlock, nil }
func LockFile(context.Context, string) (unlock func() error, err error) { return noUnlock, nil }
func TryLock(string) (unlock func() error, err error)                   { return noUnlock, nil }
func TryLockStrictly(string) (unlock func() error, err error)           { return noUnlock, nil }

func noUnlock() error { return nil }
