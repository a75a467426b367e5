package replica

import (
	"time"

	"abad/bft"
)

// signs reports whether this node may sign a block of its log. The last block of an era waits until n-f
// members say that they have it. Its certificate takes members to the next era, even those that do not
// have the block yet. They have to get it from each other there. Of the n-f, up to f can be faulty, and
// up to f others can leave with the change. So one is correct and stays. It also has all openings and beacons, see Claimed.
func (r *Replica) signs(epoch uint64) bool {
	if last, _ := r.log.End(); epoch != last || epoch <= r.log.CertifiedHeight() {
		return true
	}
	having := r.having(epoch)
	if r.Claimed(epoch) == epoch {
		having++
	}
	return having >= r.quorum.Wait()
}

// signEnd has the driver sign the last block of the era, if that has waited and may be signed now.
func (r *Replica) signEnd() {
	if end := r.signing.end; end.Epoch > 0 && r.signs(end.Epoch) {
		r.signing.end = Sign{}
		r.ready.Sign = append(r.ready.Sign, end)
	}
}

// Unsealed says that the openings of all sealed values up to a block are durable. The driver gives its share of
// an opening only for a value that a durable block has taken: before that, a crash could change the block.
// It says so again after a restart, and also for blocks without sealed values. Then it calls [Replica.Ready].
func (r *Replica) Unsealed(now time.Time, height uint64) {
	r.claim(now, height)
	r.unsealed = height
	r.signEnd()
}

// claim has the position sent if this block is the last one of the era, and has lacked openings so far. Peers wait
// for it, and no message may follow that would take it along.
func (r *Replica) claim(now time.Time, height uint64) {
	if last, _ := r.log.End(); height == last && r.unsealed < last {
		r.synced.announce = now
	}
}

// Claimed returns the last block that this node tells its peers it has, given the last durable one. The last block of
// an era counts only with the openings of all sealed values, and the [BeaconsDue]: after the era, nobody may be able to make them.
// Its certificate shows that enough nodes have them, so from then on it counts anyway.
func (r *Replica) Claimed(durable uint64) uint64 {
	if last, _ := r.log.End(); durable == last && r.unsealed < last && r.log.CertifiedHeight() < last {
		return last - 1
	}
	return durable
}

// Stage is how far a node is with the end of its era.
type Stage uint8

// The stages. Only at the last one may the node go on to the next era.
const (
	EndOpen   Stage = iota // its log does not say yet when the era ends
	EndKnown               // its log does
	EndHere                // it has the last block
	EndProved              // it has the certificate of that block
)

// StageOf returns the stage of a node with so many durable blocks and certificates. last is from [ledger.Machine.End].
func StageOf(last, height, certified uint64) Stage {
	switch {
	case last == 0:
		return EndOpen
	case certified >= last:
		return EndProved
	case height >= last:
		return EndHere
	}
	return EndKnown
}

// Dismissed reports whether a member that is not in the next era may stop, when so many peers have gone on without it. One
// of f+1 is correct, and can prove the end of the era to the rest. Until then this member may have the only last certificate.
func Dismissed(q bft.Quorum, gone int) bool { return gone >= q.Amplify() }

// BeaconsDue returns up to which block a driver must have stored all beacons before it calls [Replica.Unsealed] for the last block
// of an era. After the era nobody may be able to make them. That holds for the last block too: a faulty member may be the only
// one with its certificate, and show the others only the half that ends the era.
//
// Nodes of earlier releases give no share for the last block before it is certified. So if f+1 peers are such nodes, its beacon
// cannot be waited for. They sign it when they leave the era.
func BeaconsDue(q bft.Quorum, last uint64, released int) uint64 {
	if released >= q.Amplify() {
		return max(last, 1) - 1
	}
	return last
}
