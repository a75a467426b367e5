//go:build !linux

package main

import (
	"context"
	"errors"
)

var errNotLinux = errors.New("-delay needs Linux")

func isInside() bool                          { return false }
func runInside(context.Context) error         { return errNotLinux }
func openLine(context.Context) (*line, error) { return nil, errNotLinux }
func (socket) holder([]*process) int          { return -1 }
