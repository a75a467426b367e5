package main

import (
	"fmt"
	"os"
	"strings"
	"syscall"
	"time"
)

// busyShare is the share of all processors above which other programs spoil a measurement.
const busyShare = 0.1

// usage is processor time so far, of all processors together.
type usage struct{ all, others time.Duration }

// readUsage returns zero where there is no /proc. Nodes count as ours once they have ended.
func readUsage() usage {
	const tick = 10 * time.Millisecond // USER_HZ
	var user, nice, system, idle, wait, irq, softirq, steal time.Duration
	var self, children syscall.Rusage
	text, _ := os.ReadFile("/proc/stat")
	_, err := fmt.Sscanf(string(text), "cpu %d %d %d %d %d %d %d %d", &user, &nice, &system, &idle, &wait, &irq, &softirq, &steal)
	if err != nil || syscall.Getrusage(syscall.RUSAGE_SELF, &self) != nil || syscall.Getrusage(syscall.RUSAGE_CHILDREN, &children) != nil {
		return usage{}
	}
	busy := (user + nice + system + irq + softirq + steal) * tick
	ours := time.Duration(self.Utime.Nano() + self.Stime.Nano() + children.Utime.Nano() + children.Stime.Nano())
	return usage{all: busy + (idle+wait)*tick, others: busy - ours}
}

// crowded says so if other programs were busy between two readings, and is empty otherwise.
func crowded(from, to usage) string {
	if share := float64(to.others-from.others) / float64(to.all-from.all); share > busyShare {
		return fmt.Sprintf(", while other programs had %.0f %% of the processors", 100*share)
	}
	return ""
}

// congestionControl names what TCP uses between nodes. The line is nil on loopback.
func congestionControl(l *line) string {
	if l != nil && l.bbr {
		return "BBR"
	}
	name, err := os.ReadFile("/proc/sys/net/ipv4/tcp_congestion_control")
	if err != nil {
		return "the system's congestion control"
	}
	return strings.ToUpper(strings.TrimSpace(string(name)))
}
