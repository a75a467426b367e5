package beacons

import (
	"fmt"
	"maps"
	"slices"

	"abad/coin"
	"abad/internal/log/logstore"
	"abad/store"
)

// MaxGroup is how many beacons are asked for at once. They have 12 KiB, and signing or verifying them takes about 70 ms.
const MaxGroup = 256

// Group is some blocks of one key whose beacons a copy lacks. What it is given is stored at once.
type Group struct {
	Key *coin.PublicKey
	// New says that the blocks have just been added to the log, so others are getting their beacons too.
	New bool
	// Urgent says that somebody waits.
	Urgent bool
	// Due is the last block that the group needs. The others are so new that they can wait for the next group.
	Due uint64

	keeper  *Keeper
	missing []uint64
	grown   bool // it has got some
}

// Missing returns the blocks that still lack their beacons, in order. They are less than [MaxGroup] apart.
func (g *Group) Missing() []uint64 { return slices.Clone(g.missing) }

// Done reports whether no beacon is missing that is due.
func (g *Group) Done() bool { return len(g.missing) == 0 || g.missing[0] > g.Due }

// Offer verifies and takes the missing ones of some beacons, by height. If one is false it takes none, and the error is a
// [coin.ErrBadSignature].
func (g *Group) Offer(beacons map[uint64][]byte) error {
	var msgs, sigs [][]byte
	for _, h := range g.missing {
		if sig, offered := beacons[h]; offered {
			msgs, sigs = append(msgs, coin.BeaconMessage(g.keeper.conf.Keys.Round(h))), append(sigs, sig)
		}
	}
	if err := g.Key.VerifyAll(msgs, sigs); err != nil {
		return fmt.Errorf("the beacons of blocks %d to %d: %w", g.missing[0], g.missing[len(g.missing)-1], err)
	}
	g.Accept(beacons)
	return nil
}

// Accept takes the missing ones of some beacons that are known to be true.
func (g *Group) Accept(beacons map[uint64][]byte) {
	var list []store.Beacon
	var rest []uint64
	for _, h := range g.missing {
		if sig, given := beacons[h]; given {
			list = append(list, store.Beacon{Height: h, Data: sig})
		} else {
			rest = append(rest, h)
		}
	}
	// They stay missing if the disk is full or has failed, which others report.
	if s := g.keeper.conf.Store; len(list) > 0 && logstore.HasRoom(s) && s.PutBeacons(list) == nil {
		g.missing, g.grown = rest, true
		g.keeper.conf.Changed.Signal()
	}
}

// GiveUp records that nobody has the beacons of these blocks. That can be so for a key that an earlier release has retired.
func (g *Group) GiveUp(heights []uint64) {
	if g.Key == g.keeper.conf.Keys.Present {
		return
	}
	none := map[uint64][]byte{}
	for _, h := range heights {
		if _, known := g.keeper.conf.Reader.StoredBeacon(h); !known {
			none[h] = nil
		}
	}
	g.Accept(none)
}

// takeUnverified takes the beacons that the store has elsewhere, as far as they are true.
func (g *Group) takeUnverified() {
	found := map[uint64][]byte{}
	for _, h := range g.missing {
		if sig := logstore.UnverifiedBeacon(g.keeper.conf.Store, h); sig != nil {
			found[h] = sig
		}
	}
	if g.Offer(found) != nil {
		maps.DeleteFunc(found, func(h uint64, sig []byte) bool {
			return g.Key.Verify(coin.BeaconMessage(g.keeper.conf.Keys.Round(h)), sig) != nil
		})
		g.Accept(found)
	}
}
