//go:build !linux

package cli

// letTimersBeLate does nothing, because only Linux has a timer slack.
func letTimersBeLate() {}
