package server

import (
	"bytes"
	"net/http"
	"os"
	"runtime/metrics"
	"strconv"
)

// getStats returns counters for benchmarks.
func (s *Server) getStats(r *http.Request) (any, error) {
	stats := s.conf.Node.Stats()
	stats.CPU, stats.RSS = cpu(), resident()
	stats.Allocations, stats.Allocated = allocated()
	return stats, nil
}

// resident returns the memory of this process in bytes (proc(5)), or 0 if unknown.
func resident() int64 {
	data, err := os.ReadFile("/proc/self/statm")
	if err != nil {
		return 0
	}
	fields := bytes.Fields(data)
	if len(fields) < 2 {
		return 0
	}
	pages, err := strconv.ParseInt(string(fields[1]), 10, 64)
	if err != nil {
		return 0
	}
	return pages * int64(os.Getpagesize())
}

func allocated() (count, size uint64) {
	sample := []metrics.Sample{{Name: "/gc/heap/allocs:objects"}, {Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64(), sample[1].Value.Uint64()
}
