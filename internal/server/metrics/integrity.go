package metrics

import "abad/api"

// Metrics of checks and repairs of the store. Followers have them too.
var (
	corrupt   = gauge("store_corrupt_records", "Records in the store that are known to be corrupt and are waiting for an intact copy.")
	repaired  = counter("store_repairs_total", "Records and files repaired since the store was created.")
	scrubLeft = gauge("store_scrub_left_blocks", "Blocks that the current scrub (integrity check of the store) has not read yet; 0 if no scrub is running.")
	scrubbed  = gauge("store_scrubbed_timestamp_seconds", "Unix time in seconds at which the last scrub of the store finished; 0 if none has.")
	noTopics  = gauge("topics_unavailable", "1 if topics cannot be read or written here, because their index is lost or being rebuilt; otherwise 0.")
	halted    = gauge("halted", "1 if the node has stopped voting, or the follower has stopped copying, for this cause (disk_full, corrupt, two_logs or state_transfer); otherwise 0.", "cause")
)

func (s scrape) integrity(st *api.Integrity, halt api.Halt) {
	s.put(corrupt, float64(st.Corrupt))
	s.putCount(repaired, st.Repaired)
	s.putCount(scrubLeft, st.ScrubLeft)
	s.put(scrubbed, unixSeconds(st.Scrubbed))
	for _, cause := range []api.Halt{api.HaltDiskFull, api.HaltCorrupt, api.HaltTwoLogs, api.HaltTransfer} {
		s.put(halted, truth(halt == cause), string(cause))
	}
}
