package logstore

import (
	"encoding/hex"
	"strings"

	"abad/seal"
)

// Believable reports whether a meta record of the log can be kept if the store is another node's word. That is so for those that say
// which values it lacks, for an opening that a key of the cluster has signed, and for beacons and certificates of anchors, which are verified
// before they are used.
func Believable(keys Keys, name string, data []byte) bool {
	text, isOpening := strings.CutPrefix(name, openingMeta)
	if !isOpening {
		again := strings.HasPrefix(name, strings.TrimSuffix(resignedName(keys.Present, 0), "0")) // the nodes sign these once more
		return name == prunedMeta || name == droppedMeta || name == gapsMeta || strings.HasPrefix(name, "beacon-") || strings.HasPrefix(name, "resigned-") && !again
	}
	raw, err := hex.DecodeString(text)
	if err != nil || len(raw) != len(OpeningName{}) {
		return false
	}
	for era, opening := keys.Ended.Era(), OpeningName(raw); era > 0; era-- {
		if key := keys.In(era); seal.IDOf(key) == opening.Key() {
			return key.Verify(opening.Message(), data) == nil
		}
	}
	return false
}
