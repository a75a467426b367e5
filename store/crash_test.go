package store

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"abad/bft"
	"abad/internal/testing/tier"
)

// childDir makes the test binary run as the process that is killed.
const childDir = "ABAD_STORE_TEST_CHILD"

func TestMain(m *testing.M) {
	if dir := os.Getenv(childDir); dir != "" {
		writeUntilKilled(dir)
	}
	os.Exit(m.Run())
}

// writeUntilKilled writes steps 1, 2, 3 and so on, and prints each one when it is
// durable.
func writeUntilKilled(dir string) {
	s, err := Open(dir, Options{Log: quiet})
	for n := 1; err == nil; n++ {
		if err = writeStep(s, n); err == nil {
			fmt.Println(n)
		}
	}
	fmt.Fprintln(os.Stderr, err)
	os.Exit(1)
}

// writeStep writes a batch and a journal record that must never exist without it. In
// parallel it writes a block that takes the batch, and another record.
func writeStep(s *Store, n int) error {
	d, data := payload(n, 100+n%5*20<<10)
	stored := s.QueueBatch(d, 0, data)
	if err := errors.Join(s.Append([]Record{{1, fmt.Append(nil, 2*n)}}), stored()); err != nil {
		return err
	}
	var wait sync.WaitGroup
	var blockErr error
	wait.Go(func() { blockErr = s.PutBlock(uint64(n), fmt.Append(nil, n), d[:], []bft.Hash{d}) })
	err := s.Append([]Record{{1, fmt.Append(nil, 2*n+1)}})
	if wait.Wait(); err == nil {
		err = blockErr
	}
	return err
}

// verifySteps checks that a store has exactly a prefix of the steps, with at least the
// given number.
func verifySteps(t *testing.T, s *Store, atLeast int) {
	t.Helper()
	height := int(s.Height())
	if height < atLeast {
		t.Errorf("%d steps, %d were acknowledged", height, atLeast)
	}
	for n := 1; n <= height; n++ {
		d, data := payload(n, 100+n%5*20<<10)
		got, err := s.Batch(d)
		if err != nil || !bytes.Equal(got, data) {
			t.Fatalf("batch of block %d: %d bytes, %v", n, len(got), err)
		}
		record, err := s.Block(uint64(n))
		ids, err2 := s.BlockNames(uint64(n))
		if string(record) != fmt.Sprint(n) || !bytes.Equal(ids, d[:]) || err != nil || err2 != nil {
			t.Fatalf("block %d: %q with ids %x, %v, %v", n, record, ids, err, err2)
		}
	}
	next, _ := payload(height+1, 100+(height+1)%5*20<<10)
	for _, d := range pendingDigests(s) {
		if d != next {
			t.Errorf("pending %v: its block has taken it", d)
		}
	}
	journal := journalOf(t, s, 1)
	if len(journal) < 2*height-1 || len(journal) > 2*height+2 {
		t.Errorf("%d records with %d blocks", len(journal), height)
	}
	if has, err := s.HasBatch(next); len(journal) == 2*height+1 && (!has || err != nil) {
		t.Errorf("a record of a batch that is not there: %v", err)
	}
	for i, record := range journal {
		if record != fmt.Sprint(i+2) {
			t.Fatalf("record %d is %q", i, record)
		}
	}
}

func TestKill(t *testing.T) {
	dir := t.TempDir()
	acknowledged := 0
	for round := range 3 {
		if round > 0 {
			// The steps of the next child continue after the last block.
			dir = t.TempDir()
		}
		child := exec.Command(os.Args[0])
		child.Env = append(os.Environ(), childDir+"="+dir)
		out, err := child.StdoutPipe()
		if err != nil {
			t.Fatal(err)
		}
		if err := child.Start(); err != nil {
			t.Fatal(err)
		}
		lines := bufio.NewScanner(out)
		for acknowledged = 0; acknowledged < 40+17*round && lines.Scan(); {
			fmt.Sscan(lines.Text(), &acknowledged)
		}
		if round == 0 {
			if _, err := Open(dir, Options{Log: quiet}); err == nil || !strings.Contains(err.Error(), "in use") {
				t.Errorf("open while another process has it: %v", err)
			}
		}
		child.Process.Kill()
		child.Wait()
		s := open(t, dir, Options{})
		verifySteps(t, s, acknowledged)
		s.Close()
	}
	if acknowledged == 0 {
		t.Error("the child did nothing")
	}
}

func TestTornTail(t *testing.T) {
	tier.Slow(t)
	dir := t.TempDir()
	s := open(t, dir, Options{})
	const steps = 12
	for n := 1; n <= steps; n++ {
		if err := writeStep(s, n); err != nil {
			t.Fatal(err)
		}
	}
	lost := 0
	for _, cut := range []int{1, 2, 7, 30, 100, 333, 1000} {
		torn := crash(t, dir)
		tear(t, torn, cut)
		s := open(t, torn, Options{})
		if int(s.Height()) < steps || len(journalOf(t, s, 1)) < 2*steps {
			lost++ // the block of the last step, its last record, or both
		}
		verifySteps(t, s, 1)
		if err := s.SetMeta("goes", []byte("on")); err != nil {
			t.Error(err)
		}
		s.Close()
		s = open(t, torn, Options{})
		verifySteps(t, s, 1)
		if data, err := s.Meta("goes"); string(data) != "on" {
			t.Errorf("after a torn tail: %q, %v", data, err)
		}
	}
	if lost == 0 {
		t.Error("no tear reached a write, so the test shows nothing")
	}
}

// tear zeroes the last bytes of the last record in the redo log, as if the power had
// failed between two pages.
func tear(t *testing.T, dir string, bytes int) {
	t.Helper()
	data, begin, end := lastRecord(t, dir)
	clear(data[max(begin, end-bytes):end])
	if err := os.WriteFile(filepath.Join(dir, redoFile), data, 0o600); err != nil {
		t.Fatal(err)
	}
}
