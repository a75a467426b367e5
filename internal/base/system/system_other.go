//go:build !linux && !darwin

package system

import "math"

func OpenFiles() uint64                 { return math.MaxUint64 }
func FreeSpace(string) (uint64, error)  { return math.MaxUint64, nil }
func FreeInodes(string) (uint64, error) { return math.MaxUint64, nil }
