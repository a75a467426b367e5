package store

import (
	"bytes"
	"cmp"
	"fmt"
	"strings"
)

// SetMeta stores a small record under a name. The name has 1 to 255 bytes, and none of
// them is zero.
func (s *Store) SetMeta(name string, data []byte) error { return s.SetMetas([]Meta{{name, data}}) }

// Meta is a small record with its name.
type Meta struct {
	Name string
	Data []byte
}

// SetMetas is [Store.SetMeta] for several records, in one write.
func (s *Store) SetMetas(records []Meta) error {
	if len(records) == 0 {
		return nil
	}
	w, err := setMetas(records)
	if err != nil {
		return err
	}
	if err := s.write(w); err != nil {
		return fmt.Errorf("set meta %q: %w", records[0].Name, err)
	}
	return nil
}

func setMetas(records []Meta) (*write, error) {
	w := new(write)
	for _, r := range records {
		if r.Name == "" || len(r.Name) > 255 || strings.Contains(r.Name, "\x00") {
			return nil, fmt.Errorf("set meta %q: a name has 1 to 255 bytes, none of them zero", r.Name)
		}
		w.set(namedKey(r.Name), r.Data)
	}
	return w, nil
}

// Meta returns the record with this name. The error can be [ErrNotFound].
func (s *Store) Meta(name string) (data []byte, err error) {
	err = s.calls.do(func() error {
		if key := namedKey(name); isNote(key) {
			data, err = s.note(key)
		} else {
			data, err = s.get(key)
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("meta %q: %w", name, err)
	}
	return append([]byte{}, data...), nil
}

// Metas calls fn for all records whose names begin with prefix, ordered by name. If fn
// returns an error, Metas stops and returns it. The data is valid during the call.
// If the prefix can be that of an outcome, it reads all that are archived: see [Store.Archived].
func (s *Store) Metas(prefix string, fn func(name string, data []byte) error) error {
	return s.calls.do(func() error {
		v, err := s.view(namedKey(prefix))
		if err != nil {
			return err
		}
		defer v.close()
		if err := v.addNotes(prefix); err != nil {
			return err
		}
		return v.each(func(key, data []byte) error {
			if key[1] == 0 {
				return nil // a record of the store itself
			}
			return fn(string(key[1:]), data)
		})
	})
}

// DropMeta deletes the record with this name.
func (s *Store) DropMeta(name string) error {
	var w write
	w.remove(namedKey(name))
	if err := s.write(&w); err != nil {
		return fmt.Errorf("drop meta %q: %w", name, err)
	}
	return nil
}

// FilterMetas deletes the records that keep rejects. It takes several writes, and ends if keep returns an error.
func (s *Store) FilterMetas(keep func(name string, data []byte) (bool, error)) error {
	i := importing{store: s}
	visit := func(key, data []byte) error {
		if key[1] == 0 {
			return nil // a record of the store itself
		}
		kept, err := keep(string(key[1:]), data)
		if !kept && err == nil {
			i.remove(bytes.Clone(key))
		}
		return cmp.Or(err, i.flush(false))
	}
	err := s.calls.do(func() error {
		return s.eachNote(0, func(_ uint64, e entry) error { return s.exportNote(e.key, visit) })
	})
	if err == nil {
		err = s.scan([]byte{metaKey}, visit)
	}
	return cmp.Or(err, i.flush(true))
}
