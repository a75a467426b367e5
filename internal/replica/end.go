package replica

import "time"

// signs reports whether this node may sign a block of its log. The last block of an era waits until n-f
// members say that they have it. Its certificate takes members to the next era, even those that do not
// have the block yet. They have to get it from each other there. Of the n-f, up to f can be faulty, and
// up to f others can leave with the change. So one is correct and stays. It also has all openings, see Claimed.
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
// an era counts only with the openings of all sealed values: after the era, nobody may be able to make them.
// Its certificate shows that enough nodes have them, so from then on it counts anyway.
func (r *Replica) Claimed(durable uint64) uint64 {
	if last, _ := r.log.End(); durable == last && r.unsealed < last && r.log.CertifiedHeight() < last {
		return last - 1
	}
	return durable
}
