package dkg

import (
	"abad/acs"
	"abad/bft"
	"abad/coin"
)

// settle applies the rules of the package comment.
func (m *Machine) settle(s *Step) {
	for id := range m.cfg.Quorum.IDs() {
		m.vouch(s, id)
	}
	if m.key == nil && m.complete {
		m.sumRows(s)
	}
	if m.key == nil {
		m.learn(s)
	}
	if m.key != nil && !m.ended {
		same := m.same(m.said)
		if m.ended = same.Len() >= m.cfg.Quorum.Deliver(); m.ended {
			s.Emit(End{})
		}
	}
}

// vouch compares a row with the dealer's commitments. If it fits, this node sends ECHO, and tells the
// others what it knows of their rows.
func (m *Machine) vouch(s *Step, id bft.ID) {
	d := &m.dealers[id]
	if d.commitments != nil && d.sent != nil && !d.checked {
		d.checked = true
		row, err := m.cfg.Sharing.ParseRow(d.sent)
		if err != nil || !d.commitments.Fits(m.cfg.Self, row) {
			s.Blame(id, ErrDealing)
			return
		}
		d.row = &row
	}
	if d.row == nil || d.vouched {
		return
	}
	d.vouched = true
	m.inputEpoch(s, acs.Held{Slot: id, Hash: d.hash})
	for to := range m.cfg.Quorum.IDs() {
		if to != m.cfg.Self {
			s.Reply(to, Msg{Kind: Point, Slot: id, Secret: d.row.Point(to)})
		}
	}
}

// sumRows makes the row of the key from the rows of all dealers that are in, if all are here.
func (m *Machine) sumRows(s *Step) {
	var places []bft.ID
	var dealt []coin.Commitments
	var rows []coin.Row
	for id := range m.cfg.Quorum.IDs() {
		d := &m.dealers[id]
		h, holds := m.cfg.holder(id)
		if !d.accepted || m.cfg.Keep != nil && !holds {
			continue
		}
		if d.commitments == nil {
			return // more than f nodes lie
		}
		if d.row == nil {
			if d.row = m.recover(*d.commitments, d.points); d.row == nil {
				return
			}
		}
		places, dealt, rows = append(places, h.Place), append(dealt, *d.commitments), append(rows, *d.row)
	}
	if len(rows) == 0 || m.cfg.Keep != nil && len(rows) < m.cfg.Keep.Threshold {
		return // it joins, and learns the key from the others; or too few holders are members
	}
	key := Key{rows[0], dealt[0]}
	if m.cfg.Keep != nil {
		key.Commitments, key.Row = coin.Interpolate(places, dealt, rows)
	} else {
		for i := 1; i < len(rows); i++ {
			key = Key{key.Row.Add(rows[i]), key.Commitments.Add(dealt[i])}
		}
	}
	m.finish(s, key)
}

// recover makes a row of this node from what others know of it. It forgets the points that do not fit.
// Nobody is to blame for them: a faulty dealer may have told the others something else.
func (m *Machine) recover(c coin.Commitments, points [][]byte) *coin.Row {
	if !m.enough(points) {
		return nil
	}
	row, wrong, ok := c.Recover(m.cfg.Self, points)
	for id := range wrong.All() {
		points[id] = nil
	}
	if !ok {
		return nil
	}
	return &row
}

// enough reports whether so many points are here that they can give a row. What follows is costly.
func (m *Machine) enough(points [][]byte) bool {
	here := 0
	for _, p := range points {
		if p != nil {
			here++
		}
	}
	return here >= m.cfg.Quorum.Amplify()
}

// learn takes the key from others that have it. Of Amplify nodes that say the same, one is correct.
func (m *Machine) learn(s *Step) {
	for _, c := range m.claims {
		if c.commitments == nil {
			continue
		}
		same := m.same(c.commitments)
		if same.Len() < m.cfg.Quorum.Amplify() {
			continue
		}
		points := make([][]byte, len(m.claims))
		for id := range same.All() {
			points[id] = m.claims[id].point
		}
		if !m.enough(points) {
			return
		}
		key, err := m.cfg.Sharing.ParseCommitments(c.commitments)
		if err != nil {
			continue // more than f nodes lie
		}
		if row := m.recover(key, points); row != nil {
			m.finish(s, Key{*row, key})
		}
		for id := range same.All() {
			m.claims[id].point = points[id]
		}
		return
	}
}

// same returns the nodes that say that the key has these commitments.
func (m *Machine) same(commitments []byte) (from bft.IDSet) {
	for id, c := range m.claims {
		if string(c.commitments) == string(commitments) {
			from.Add(bft.ID(id))
		}
	}
	return from
}

// finish tells everybody that this node has its row of the key.
func (m *Machine) finish(s *Step, key Key) {
	m.key, m.said = &key, key.Commitments.Bytes()
	s.Emit(key)
	for to := range m.cfg.Quorum.IDs() {
		s.Reply(to, shared(key.Row, m.said, to))
	}
}

// Done reports that the others can do without this node.
func (m *Machine) Done() bool { return m.ended }

// Member is how far the founding is with one member, as this node sees it.
type Member struct {
	Dealt  bool // its commitments are here
	Held   bool // its row is here, and fits
	Shared bool // it says that it has its row of the key
}

// Members returns the state of all members.
func (m *Machine) Members() []Member {
	list := make([]Member, len(m.dealers))
	for i, d := range m.dealers {
		list[i] = Member{Dealt: d.commitments != nil, Held: d.row != nil, Shared: m.claims[i].commitments != nil}
	}
	return list
}
