package submit

import (
	"encoding/json"
	"math"
	"testing"
	"time"

	"abad/internal/node/mempool"

	"abad/api"
	"abad/batch"
)

func TestReceiptIsThatOfJSON(t *testing.T) {
	id := batch.ValueID{1, 0xab, 15: 0xff}
	for ms, r := range map[float64]mempool.Receipt{
		0: {Took: 999}, 0.001: {Block: 1, Took: time.Microsecond}, 12.345: {Block: 12, Index: 3, Ahead: true, Took: 12345678},
		-1.5: {Took: -1500 * time.Microsecond}, 3.6e9: {Block: math.MaxUint64, Index: math.MaxUint64, Took: 1000 * time.Hour},
	} {
		for _, sealed := range []api.Sealed{"", api.SealedExpired} {
			want, err := json.Marshal(api.Receipt{Block: r.Block, Index: r.Index, ID: id, MS: ms, Ahead: r.Ahead, Sealed: sealed})
			if got := appendReceipt(nil, id, r, sealed); err != nil || string(got) != string(want) {
				t.Errorf("%s, want %s (%v)", got, want, err)
			}
		}
	}
}
