package proof

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"runtime"
	"slices"
	"testing"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/testing/tier"
	"abad/ledger"
)

func TestHostileProofsNeedBoundedMemory(t *testing.T) {
	tier.Slow(t)
	const (
		goAllocates = 256 << 20 // in all, so more than it holds at a time
		nodeHeapMiB = 160       // the driver's copies of the document take 45 MiB of that
		nodePeak    = 384 << 20 // the whole process
		most        = 1 << 16   // elements of an array
	)
	link := func(era, proposers int) Link {
		l := Link{Header: ledger.BlockHeader{Era: uint64(era), Last: true, Accepted: make([]bft.ID, proposers)}}
		l.Header.Next = ledger.NextEra(l.Key, l.Members)
		return l
	}
	raw := func(head []byte, fill byte) func(*api.Proof, *Proof) {
		return func(d *api.Proof, _ *Proof) {
			d.Proof = append(head, bytes.Repeat([]byte{fill}, maxEncoded-len(head))...)
		}
	}
	ofSize := func(size int) func(*api.Proof, *Proof) {
		return func(_ *api.Proof, p *Proof) {
			p.Certificate = make([]byte, most)
			p.Certificate = make([]byte, most+size-len(p.Encode()))
		}
	}
	huge := bytes.Repeat([]byte{0xff}, 8)
	for _, c := range []struct {
		name   string
		step   Step
		change func(*api.Proof, *Proof)
	}{
		{"the largest proof", StepCertificate, ofSize(maxEncoded)},
		{"one byte more", StepEncoding, ofSize(maxEncoded + 1)},
		{"nested arrays", StepEncoding, raw([]byte{0xa1, 0}, 0x81)},
		{"nested maps", StepEncoding, raw(nil, 0xa1)},
		{"a map that claims 2^64 pairs", StepEncoding, raw(append([]byte{0xbb}, huge...), 0)},
		{"bytes that claim 2^64", StepEncoding, func(d *api.Proof, p *Proof) {
			d.Proof = slices.Concat([]byte{0xaa, 0}, codec.Marshal(p.Header), []byte{1, 0x5b}, huge)
		}},
		{"the longest path", StepBatch, func(_ *api.Proof, p *Proof) { p.Path = make([]bft.Hash, most) }},
		{"one hash more", StepEncoding, func(_ *api.Proof, p *Proof) { p.Path = make([]bft.Hash, most+1) }},
		{"the largest skip", StepBatch, func(_ *api.Proof, p *Proof) { p.Skip = make([]byte, maxEncoded-1024) }},
		{"a batch that claims 2^64 bytes", StepRecord, func(_ *api.Proof, p *Proof) { p.Count = append(huge, make([]byte, maxEncoded-1024)...) }},
		{"the largest slice", StepRecord, func(_ *api.Proof, p *Proof) {
			p.Count = append(binary.LittleEndian.AppendUint64(nil, batch.MaxSize), make([]byte, maxEncoded-1024)...)
		}},
		{"the largest index proof", StepIndex, func(d *api.Proof, _ *Proof) {
			d.IndexProof = codec.Marshal(contents{Batches: slices.Repeat([]counted{{Count: make([]byte, 4000)}}, ledger.MaxBatches)})
		}},
		{"the most links", StepKey, func(d *api.Proof, p *Proof) {
			for era := range most {
				p.Links = append(p.Links, link(era, 0))
			}
		}},
		{"the most proposers", StepKey, func(d *api.Proof, p *Proof) {
			for era := range maxEncoded/most - 2 {
				p.Links = append(p.Links, link(era, most))
			}
		}},
	} {
		v := altered(t, plain, c.name, c.step, c.change)
		wait := inJavaScript(t, []vector{v}, fmt.Sprint("--max-old-space-size=", nodeHeapMiB))
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		got := v.judge()
		runtime.ReadMemStats(&after)
		verdicts, peak := wait()
		allocated := after.TotalAlloc - before.TotalAlloc
		t.Logf("%s: Go allocates %d MiB, Node.js peaks at %d MiB", c.name, allocated>>20, peak>>20)
		if got.Step != c.step || verdicts[0].Step != c.step || allocated > goAllocates || peak > nodePeak {
			t.Errorf("%s: %v in Go and %v in JavaScript, want the step %s within the limits", c.name, got, verdicts[0], c.step)
		}
	}
}
