package metrics

import "abad/api"

// Metrics of checks and repairs of the store. Followers have them too.
var (
	corrupt   = gauge("store_corrupt_records", "Records that are known to be corrupt, and wait for a good copy.")
	repaired  = counter("store_repairs_total", "Records and files that were repaired since the store was made.")
	scrubLeft = gauge("store_scrub_left_blocks", "Blocks that the present scrub has not read yet; 0 if none is under way.")
	scrubbed  = gauge("store_scrubbed_timestamp_seconds", "When the last scrub ended, in Unix seconds; 0 if none has.")
	halted    = gauge("halted", "Whether the node does not vote, or the follower does not copy, by cause.", "cause")
)

func (s scrape) integrity(st *api.Integrity, halt api.Halt) {
	s.put(corrupt, float64(st.Corrupt))
	s.putCount(repaired, st.Repaired)
	s.putCount(scrubLeft, st.ScrubLeft)
	s.put(scrubbed, unixSeconds(st.Scrubbed))
	for _, cause := range []api.Halt{api.HaltDiskFull, api.HaltCorrupt, api.HaltTwoLogs} {
		s.put(halted, truth(halt == cause), string(cause))
	}
}
