package store

import (
	"bytes"
	"errors"
	"log"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func withTwoRecords(t *testing.T) (dir string, o outcomes, at func(name string) int) {
	dir, o = t.TempDir(), outcomes{"small": "only this node has it", "large": strings.Repeat("long", maxInline)}
	s := open(t, dir, Options{unsynced: true})
	for name, data := range o {
		must(t, s.SetMeta(name, []byte(data)))
	}
	must(t, s.Close())
	file, err := os.ReadFile(filepath.Join(dir, recordsName(0)))
	must(t, err)
	return dir, o, func(name string) int { return bytes.Index(file, []byte(o[name])) }
}

// Each file has lost another record. Together they are whole, and are written anew.
func TestRecordsRepairEachOther(t *testing.T) {
	for _, names := range [][2]string{{"small", "large"}, {"large", "small"}} {
		dir, o, at := withTwoRecords(t)
		changeByte(t, filepath.Join(dir, recordsName(0)), at(names[0]), 1)
		changeByte(t, filepath.Join(dir, recordsName(0)+copySuffix), at(names[1]), 1)
		s := open(t, dir, Options{unsynced: true})
		o.check(t, s, "damaged")
		s.maintain()
		must(t, s.records.check())
		o.check(t, s, "repaired")
	}
}

func TestARecordThatBothFilesHaveLost(t *testing.T) {
	dir, _, at := withTwoRecords(t)
	for _, suffix := range []string{"", copySuffix} {
		changeByte(t, filepath.Join(dir, recordsName(0)+suffix), at("small"), 1)
	}
	if _, err := Open(dir, Options{Log: quiet}); !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), recordsName(0)) {
		t.Error(err)
	}
}

// Release 0.4.0 keeps no copy, but badger's files.
func TestRecordsGetTheirCopy(t *testing.T) {
	dir, o, _ := withTwoRecords(t)
	must(t, os.Rename(filepath.Join(dir, recordsName(0)+copySuffix), filepath.Join(dir, "000001.sst")))
	s := open(t, dir, Options{unsynced: true})
	if s.maintain(); s.Salvaged() || isThere(dir, "000001.sst") {
		t.Errorf("salvaged: %t, files: %v", s.Salvaged(), filesOf(t, dir))
	}
	must(t, s.Close(), os.Remove(filepath.Join(dir, recordsName(1))))
	o.check(t, open(t, dir, Options{}), "from the copy")
}

func TestTheStandardLoggerStays(t *testing.T) {
	before := log.Writer()
	if open(t, t.TempDir(), Options{}); log.Writer() != before {
		t.Errorf("its writer is now %T", log.Writer())
	}
}
