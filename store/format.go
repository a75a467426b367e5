package store

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/release"
	"abad/internal/base/system"
)

// format is the version of the store's files. Format 8 had the same records, and blocks by the same rules, all in badger.
const format = 9

// archiveFormat is [format] with an [archive], whose records release 0.4.0 would miss. Only the [formatFile] tells them apart.
const archiveFormat = 10

func (s *Store) format() int {
	if s.Archived() {
		return archiveFormat
	}
	return format
}

// formatFile is written before anything else in a directory, and is read before any file is changed. Its first line is like
// "format 9". There is a second, so that no changed byte makes a greater number of it.
const formatFile = "format"

var formatTexts = map[int]string{
	format:        "format 9\nThis is the store of an abad node.\n",
	archiveFormat: "format 10\n" + archiveLine,
}

// archiveLine repeats the number, because a changed digit can make a greater one of 10.
const archiveLine = "This is the store of an abad node, in format 10.\n"

func writeFormat(dir string, version int) error {
	path, formatText := filepath.Join(dir, formatFile), formatTexts[version]
	if text, _ := os.ReadFile(path); string(text) == formatText {
		return nil
	}
	return errors.Join(system.WriteAtomically(path, dir, []byte(formatText), 0o600), system.SyncDir(dir))
}

func newer(what string, found uint64) error {
	return fmt.Errorf("%w: %w", ErrVersion, &release.NewerError{What: what, Format: found, Known: archiveFormat})
}

// checkFormat refuses a store of a newer release.
func checkFormat(dir string) error {
	text, err := os.ReadFile(filepath.Join(dir, formatFile))
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.EIO) { // the start writes it again
		return nil
	}
	line, rest, _ := strings.Cut(string(text), "\n")
	if found, broken := strconv.ParseUint(strings.TrimSpace(strings.TrimPrefix(line, "format ")), 10, 64); broken == nil && found > archiveFormat && rest != archiveLine {
		err = newer(dir, found)
	}
	return err
}

// formatRecord is the first record of a new store.
type formatRecord struct {
	Format   uint64 `cbor:"0,keyasint"`
	Identity []byte `cbor:"1,keyasint,omitempty"`
}

// decodeFormat decodes the format record of a store or a backup, and checks that this version can
// read its format, and that it belongs to this node. what names it in errors.
func (o Options) decodeFormat(what string, data []byte) (r formatRecord, err error) {
	o = o.withDefaults()
	var fields map[uint64]any // a later format can have more of them
	if err := codec.Unmarshal(data, &fields); err != nil {
		return r, fmt.Errorf("%w: %w", ErrVersion, err)
	}
	switch found, _ := fields[0].(uint64); {
	case found > archiveFormat:
		return r, newer(what, found)
	case found != format && found != badgerFormat && found != oldFormat:
		return r, fmt.Errorf("%w: no release has written format %d, and this program knows %d", ErrVersion, found, format)
	}
	if err := codec.Unmarshal(data, &r); err != nil {
		return r, fmt.Errorf("%w: %w", ErrVersion, err)
	}
	formerly := o.Formerly != nil && o.Formerly(r.Identity)
	if len(r.Identity) > 0 && len(o.Identity) > 0 && string(r.Identity) != string(o.Identity) && !formerly {
		return r, fmt.Errorf("%w: it is bound to %x, not to %x", ErrIdentity, bft.Sum(r.Identity).Short(), bft.Sum(o.Identity).Short())
	}
	if (r.Format == oldFormat) != (o.format == oldFormat) {
		return r, errOldFormat
	}
	return r, nil
}

func (s *Store) bind(making bool) error {
	var r formatRecord
	data, err := s.get(namedKey(formatName))
	switch {
	case errors.Is(err, ErrNotFound) && making:
	case errors.Is(err, ErrNotFound):
		return damaged(s.records.files[0].name, "it has no format record, which is written first")
	case err != nil:
		return err
	default:
		if r, err = s.options.decodeFormat(s.dir, data); err != nil {
			return err
		}
	}
	mine := s.options.Identity
	if len(r.Identity) > 0 {
		mine = r.Identity
	}
	if s.readOnly || r.Format == s.options.format && len(mine) == len(r.Identity) {
		return nil
	}
	w := write{}
	w.set(namedKey(formatName), codec.Marshal(formatRecord{Format: s.options.format, Identity: mine}))
	return s.write(&w)
}
