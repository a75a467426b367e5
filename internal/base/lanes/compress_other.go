//go:build !amd64 || purego

package lanes

func detect() processor { return processor{} }

func compress(int, *state, *[maxLanes]*byte, int) { panic("no vector lanes on this processor") }
