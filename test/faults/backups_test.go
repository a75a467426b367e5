package faults

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"github.com/zeebo/blake3"

	"abad/internal/base/codec"
	"abad/internal/member/home"
	"abad/internal/protocol/outcome"
)

// editedOutcomes is in a tally.
const editedOutcomes = "edited outcomes in restored backups"

func (f *trouble) restoreOwnBackup() {
	p := f.someFragile(1)[0]
	backup, era := f.takeBackup(p)
	f.pause(0, 4*time.Second)
	f.restore(p, "its own backup", backup, era)
}

// restoreForeignBackup gives a node the backup of another, half the time with an edited outcome.
func (f *trouble) restoreForeignBackup() {
	if len(f.keys) == 1 { // see docs/members.md
		f.restoreOwnBackup()
		return
	}
	p, donor := f.someFragile(1)[0], oneOf(f.r, f.with(plain)...)
	edit, omit, pause := f.r.IntN(2) == 0, f.r.IntN(3) == 0, between(f.r, 0, 2*time.Second)
	backup, era := f.takeBackup(donor)
	what := "the backup of " + donor.name
	var edited []question
	if edit && backup != nil {
		backup, edited = f.editOutcome(backup, omit)
		what += fmt.Sprintf(", edited: %v, omitted: %v", edited, omit)
	}
	f.sleep(pause)
	if f.restore(p, what, backup, era) {
		p.edited = append(p.edited, edited...)
		f.total[editedOutcomes] += len(edited)
	}
}

// takeBackup also returns the era that the node has reached afterwards. One from the middle of a state transfer cannot be restored.
// There is none if the node goes meanwhile.
func (f *trouble) takeBackup(p *process) (backup []byte, era uint64) {
	whole := func(ctx context.Context) error {
		s, err := p.client.Status(ctx)
		if era = s.Era; s.Halted != "" {
			return fmt.Errorf("it is halted: %s", s.Halted)
		}
		return err
	}
	f.until("a backup of "+p.name, func() error {
		if backup = nil; p.role == departed || p.leaves {
			return nil
		}
		if err := briefly(whole); err != nil {
			return err
		}
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		var file bytes.Buffer
		err := p.client.Backup(ctx, &file)
		backup = file.Bytes()
		return cmp.Or(err, whole(ctx))
	})
	return backup, era
}

// restore replaces a node's store, unless the backup is from an era that its home does not know yet.
func (f *trouble) restore(p *process, what string, backup []byte, era uint64) (done bool) {
	defer f.hold(down, p)()
	roster, err := home.ReadRoster(filepath.Join(p.home, home.ClusterFile))
	if f.must(err); backup == nil || roster.Ended.Era() < era {
		return false
	}
	f.note("%s restores %s", p.name, what)
	f.deleteStore(p)
	restore := exec.Command(program, "restore", "--home", p.home, "-")
	restore.Stdin = bytes.NewReader(backup)
	if out, err := restore.CombinedOutput(); err != nil {
		f.h.locked(func() { f.h.violate("recovery", "%s cannot restore %s: %v\n%s", p.name, what, err, out) })
	}
	return true
}

// editOutcome turns one outcome in a backup into the opposite, or omits it, as a faulty member could. All else stays true. It
// returns the question, if the backup has any outcome.
func (f *trouble) editOutcome(backup []byte, omit bool) (forged []byte, edited []question) {
	header, records := splitBackup(backup)
	named := func(r backupRecord, prefix string) bool { return bytes.HasPrefix(r.key[1:], []byte(prefix)) }
	outcomes := slices.DeleteFunc(slices.Clone(records), func(r backupRecord) bool { return !named(r, "outcome/") })
	if len(outcomes) == 0 {
		return backup, nil
	}
	victim := oneOf(f.r, outcomes...)
	var o outcome.Outcome
	f.must(codec.Unmarshal(victim.value, &o))
	q := question{o.Topic.Name, o.Topic.Kind == outcome.Vote}
	if q.isVote {
		o.Value[0] ^= 1
	} else {
		o.Value = fmt.Append(nil, string(o.Value) != "true")
	}
	records = slices.DeleteFunc(records, func(r backupRecord) bool { return string(r.key[1:]) == "decided/"+q.name })
	at := slices.IndexFunc(records, func(r backupRecord) bool { return bytes.Equal(r.key, victim.key) })
	if records[at].value = codec.Marshal(o); omit {
		records = slices.Delete(records, at, at+1)
	}
	return joinBackup(header, records), []question{q}
}

// backupRecord is a record of a backup, in the format that store/backup.go describes.
type backupRecord struct{ key, value []byte }

func splitBackup(backup []byte) (header []byte, records []backupRecord) {
	header = backup[:bytes.IndexByte(backup, '\n')+1]
	rest := backup[len(header):]
	next := func() (field []byte) {
		size, n := binary.Uvarint(rest)
		field, rest = rest[n:][:size], rest[n:][size:]
		return field
	}
	for key := next(); len(key) > 0; key = next() {
		records = append(records, backupRecord{key, next()})
	}
	return header, records
}

func joinBackup(header []byte, records []backupRecord) []byte {
	backup := slices.Clone(header)
	for _, r := range records {
		for _, field := range [][]byte{r.key, r.value} {
			backup = append(binary.AppendUvarint(backup, uint64(len(field))), field...)
		}
	}
	backup = append(backup, 0)
	digest := blake3.Sum256(backup)
	return append(backup, digest[:]...)
}

// checkEdited asks a node for the outcomes that were edited in its backup, and another node for the true ones.
func (t *trial) checkEdited(p *process) {
	for _, q := range p.edited {
		for _, at := range []*process{t.with(plain)[0], p} {
			t.try(q.outcome()+" at "+at.name, func(ctx context.Context) error { return t.workload.outcomeAt(ctx, at.target, q) })
		}
	}
	p.edited = nil
}
