package app

import "errors"

// rollBack returns to the last attested state that the log still leads to, and reports whether there
// is one. A crash changes nothing: progress is written last, and says which version counts.
func (m *Machine) rollBack(leads func(point) bool) (bool, error) {
	for _, to := range m.at.Points {
		if to.Block > 0 && leads(to) {
			err := m.rollBackTo(to)
			m.unsaid.said.Store(0) // reload knows what was said then
			return true, errors.Join(err, m.reload())
		}
	}
	return false, nil
}

func (m *Machine) rollBackTo(to point) error {
	p, err := readProgress(m.db, to.Version)
	if err != nil {
		return err
	}
	then, now := m.db.at(to.Version), m.db.at(m.at.Version)
	defer then.Discard()
	defer now.Discard()
	version := m.at.Version + 1
	out := m.db.inBulk(version)
	err = compareKeys(now, then, func(key string, value, old []byte) error {
		if same(value, old) {
			return nil
		}
		return out.set(key, value, old)
	})
	if err == nil {
		err = compareKeys(then, now, func(key string, old, value []byte) error {
			if value != nil {
				return nil
			}
			return out.set(key, nil, old)
		})
	}
	if err == nil {
		err = out.commit()
	}
	if err != nil {
		return err
	}
	p.Version, p.Whole, p.Points = version, version, [2]point{{to.Block, version, to.Era}}
	return m.db.atomically(version).finish(p)
}

// compareKeys calls fn for each record of a but the progress and the total, with what b has under its key.
func compareKeys(a, b *version, fn func(key string, inA, inB []byte) error) error {
	records := a.cursor("", "")
	defer records.close()
	for {
		key, inA, err := records.next()
		if err != nil || key == "" {
			return err
		}
		inB, err := b.get(key)
		if err == nil && key != progressKey && key != totalKey {
			err = fn(key, inA, inB)
		}
		if err != nil {
			return err
		}
	}
}
