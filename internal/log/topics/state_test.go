package topics

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"pgregory.net/rapid"

	"abad/api"
	"abad/bft"
	"abad/internal/protocol/topictree"
	"abad/internal/testing/tier"
	"abad/topic"
)

func must(t interface{ Fatal(...any) }, errs ...error) {
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

var allSigners = sync.OnceValue(func() (keys [256]ed25519.PrivateKey) {
	for i := range keys {
		keys[i] = ed25519.NewKeyFromSeed(append(make([]byte, 31), byte(i)))
	}
	return keys
})

func signerOf(number byte) ed25519.PrivateKey { return allSigners()[number] }

func count(t *rapid.T, s *state, prefix string) int {
	keys, err := s.keys(prefix, "", 1<<20)
	must(t, err)
	return len(keys)
}

// Whether a state has judged the entries, in whatever groups and across crashes, or has copied the records, it is the same.
func TestRestoredEqualsRanThrough(t *testing.T) {
	tier.Slow(t)
	signers := []ed25519.PrivateKey{signerOf(0), signerOf(1), signerOf(2)}
	keyOf := func(t *rapid.T) topic.Key {
		return topic.Key(rapid.SampledFrom(signers).Draw(t, "key").Public().(ed25519.PublicKey))
	}
	entry := rapid.Custom(func(t *rapid.T) *topic.Signed {
		e := topic.Entry{Topic: fmt.Sprint("t", rapid.IntRange(0, 12).Draw(t, "topic")), Nonce: fmt.Sprint(rapid.IntRange(0, 30).Draw(t, "nonce")), Value: []byte("v")}
		switch rapid.IntRange(0, 5).Draw(t, "kind") {
		case 4:
			e.IfCount = new(rapid.Uint64Max(3).Draw(t, "count"))
		case 5:
			e.Value, e.IfVersion, e.Policy = nil, rapid.Uint64Max(2).Draw(t, "version"), &topic.Policy{Owner: keyOf(t), Writers: []topic.Key{keyOf(t)}}
		}
		signed, err := topic.Sign(rapid.SampledFrom(signers).Draw(t, "signer"), e)
		must(t, err)
		return signed
	})
	parent, runs := t.TempDir(), 0
	rapid.Check(t, func(t *rapid.T) {
		open := func(name string) *state {
			s, err := openState(filepath.Join(parent, fmt.Sprint(runs, name)))
			must(t, err)
			return s
		}
		runs++
		entries := rapid.SliceOfN(entry, 30, 90).Draw(t, "entries")
		apply := func(s *state, i int) { must(t, s.apply(entries[i], api.Position{Block: uint64(i + 1)}, 0)) }
		through, crashing, copied := open("through"), open("crashing"), open("copied")
		for i := range entries {
			apply(through, i)
		}
		must(t, through.commit())

		crash, flush := rapid.IntRange(0, len(entries)-1).Draw(t, "crash"), rapid.IntRange(-400, len(entries)).Draw(t, "flush")
		for i := range crash {
			if apply(crashing, i); i%3 == 0 || i == flush {
				must(t, crashing.commit(), crashing.free(func(version) bool { return true }))
			}
			if i == flush {
				must(t, crashing.save(bft.Hash{}))
			}
		}
		crashing.close()
		crashing = open("crashing")
		defer crashing.close()
		for i := range entries {
			apply(crashing, i)
			must(t, crashing.commit(), crashing.free(func(version) bool { return true }))
		}

		records, err := through.chunk(0, through.last.Records)
		cut := uint64(len(records) / 2)
		must(t, err, copied.addAll(0, records[:cut+1]), copied.addAll(cut, records[cut:]), copied.free(func(version) bool { return true }))
		for name, s := range map[string]*state{"after a crash": crashing, "copied": copied} {
			if s.last != through.last {
				t.Fatalf("%s: %+v, want %+v", name, s.last, through.last)
			}
			for _, prefix := range []string{recordKey, digestKey, itemKey, hashKey, nameKey, nodeKey} { // so no garbage is left
				if got, want := count(t, s, prefix), count(t, through, prefix); got != want {
					t.Fatalf("%s: %d keys with %q, want %d", name, got, prefix, want)
				}
			}
		}
	})
}

// LevelDB passes over a damaged part of its journal, and opens with what comes after it.
func TestALostWriteIsNoticed(t *testing.T) {
	dir := filepath.Join(t.TempDir(), indexDir)
	s, err := openState(dir)
	must(t, err)
	for flush := range uint64(5) {
		for i := range 200 {
			r := topictree.Record{Digest: bft.Sum(fmt.Append(nil, flush, i)), Block: flush, Outcome: api.EntryNotAllowed, Topic: "t"}
			must(t, s.add(r))
		}
		must(t, s.commit(), s.save(bft.Hash{}))
	}
	s.close()
	journals, _ := filepath.Glob(filepath.Join(dir, "*.log"))
	data, err := os.ReadFile(journals[0])
	must(t, err)
	for at := 100; at < len(data)*2/3; at += len(data) / 7 {
		copied := filepath.Join(t.TempDir(), indexDir)
		data[at] ^= 1
		must(t, os.CopyFS(copied, os.DirFS(dir)), os.WriteFile(filepath.Join(copied, filepath.Base(journals[0])), data, 0o600))
		data[at] ^= 1
		if s, err := openState(copied); !errors.Is(err, errDamaged) {
			s.close()
			t.Errorf("a changed byte at %d of %d: %v", at, len(data), err)
		}
	}
}
