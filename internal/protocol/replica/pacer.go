package replica

import (
	"slices"
	"time"

	"abad/bft"
)

const (
	// On a slow network, the rest between two epochs is an eighth of the time that an
	// epoch takes (restParts). So eight epochs are open at a time. The others of
	// [ledger.DefaultEpochs] are left until the peers know of our last block. The rest
	// is at least minRest, to save processor time.
	minRest   = 20 * time.Millisecond
	restParts = 8
	// leastRest holds even if epochs take less. The log's time moves by a millisecond with each block, and must
	// not run ahead of the clocks.
	leastRest = time.Millisecond
	// maxBusyRest limits the rest if it is long because large batches keep processors busy. More
	// than that helps very little. If votes do, the rest grows until one epoch follows the other.
	maxBusyRest = 80 * time.Millisecond
	// minFollow is the least time after which an epoch is opened although the last one has
	// not ended, see [Replica.resting].
	minFollow = time.Second
	// longestEpoch is that time for an epoch that all nodes open. A hundred nodes on two processors
	// may need a quarter of it.
	longestEpoch = time.Minute
	// epochTrips is the number of round trips in an epoch, which has four message
	// delays.
	epochTrips = 2
	// eagerTrip is the round trip from which a message delay costs more than an empty epoch, see [Replica.eager].
	eagerTrip = minRest / 2
	// spareLoad leaves room for empty epochs, which can take half as much processor time again. It is averaged over loadEpochs.
	spareLoad, loadEpochs = someLoad * 2 / 3, 64
	// A block that takes overdueParts times as long as enough of its slots usually do is overdue. That counts for overdueFor.
	overdueParts, overdueFor = 3, 10 * time.Second
	// workParts says how much of an epoch's time processors can explain. Where they are the limit, a node's driver
	// works or waits for them half of the time. Otherwise it is less than a fifth.
	workParts = 3
	// followPart is the part of the rest after which one peer is enough to open the next epoch.
	// Headers are late if nodes do not follow each other. But a faulty node that never rests must
	// not make the others open more epochs than their processors can finish.
	followPart = 4
	// On a busy machine, each further value of a batch adds up to perValue to the rest, see [pacer.gather]: nothing at a
	// load of someLoad, and all of it from fullLoad on.
	perValue           = 4 * time.Millisecond
	someLoad, fullLoad = 0.75, 0.95
)

// pacer decides how long to rest between opening an epoch and opening the next one. An
// epoch costs about the same whatever it contains, so unnecessary epochs take processor
// time away from the others.
//
// On a fast network, an epoch is opened with the last votes of the one before ([Replica.endRest]),
// and takes all values that have arrived in the meantime. If an epoch takes much longer than minRest,
// several are open at a time. They begin a rest apart: one that begins whenever another ends makes
// values wait longer. But if an epoch takes longer because processors are busy, fewer are better,
// see [Replica.resting].
type pacer struct {
	took  median        // from opening an epoch until enough slots are in; f nodes cannot delay this
	first time.Duration // until took is known: how long ago the first epoch had enough headers
	trip  time.Duration // round trip to enough peers for a quorum
	large bool          // the last batch of this node did not fit into a frame

	values    int     // in that batch
	load      float64 // see [Replica.Load]
	usualLoad float64 // its average

	work    median        // how long the driver works for a block, with its waits for processors and disk
	working time.Duration // the same since the last block

	overdue time.Time // when the last block that was so came

	began  time.Time // of the last rest
	next   time.Time // end of the rest; zero: it is over
	follow time.Time // from then on one peer is enough to end the rest; zero: it is so already
}

// rest returns how long to rest while an epoch is open. One that takes twice as long as usual
// probably waits for a node that has died, and the next one had better begin to wait too.
func (p *pacer) rest() time.Duration {
	took, most := p.took.value, maxBusyRest
	if took == 0 {
		return minRest
	}
	if !p.large {
		most = max(most, epochTrips*p.trip)
	}
	return max(p.gather(), min(2*took, max(minRest, took/restParts, min(2*(p.busy()-minRest), most))))
}

// gather returns the least time between two epochs while clients compete with them for processors. Epochs that follow each
// other would take half of the processor time, and leave the requests waiting where this node does not see them.
func (p *pacer) gather() time.Duration {
	short := min(1, (p.load-someLoad)/(fullLoad-someLoad))
	wait := min(perValue*time.Duration(max(0, p.values-1)), maxBusyRest)
	return time.Duration(short*float64(wait)) - epochTrips*p.trip
}

// busy returns the part of an epoch's time that it waits for processors. Round trips do not explain all the rest:
// lost packets and dead nodes take time too. So it is at most workParts times this node's own work.
func (p *pacer) busy() time.Duration {
	unexplained := max(0, max(p.took.value, p.first)-epochTrips*p.trip)
	if p.work.count == 0 {
		return unexplained
	}
	return min(unexplained, workParts*p.work.value)
}

// committed records a block.
func (p *pacer) committed(now time.Time) {
	if p.working > 0 {
		p.work.add(now, p.working)
	}
	p.working = 0
}

// endRest ends the rest as soon as it may.
func (p *pacer) endRest(now time.Time) {
	if least := p.began.Add(max(leastRest, p.gather())); now.Before(least) {
		now = least
	}
	if p.next.After(now) {
		p.follow, p.next = now, now
	}
}

// opened begins a rest.
func (p *pacer) opened(now time.Time, rest time.Duration) {
	p.began, p.follow, p.next = now, now.Add(rest/followPart), now.Add(rest)
	p.usualLoad += (p.load - p.usualLoad) / loadEpochs
}

// over returns true once, after the end of a wait.
func over(end *time.Time, now time.Time) bool {
	if end.IsZero() || now.Before(*end) {
		return false
	}
	*end = time.Time{}
	return true
}

// quorumTrip returns the round trip within which enough peers answer for a quorum.
// trips has the round trips to the peers that are up. If these are not enough, the
// result is 0. Faulty nodes cannot make it longer than the round trip to some correct
// peer.
func quorumTrip(q bft.Quorum, trips []time.Duration) time.Duration {
	others := q.Wait() - 1
	if others == 0 || others > len(trips) {
		return 0
	}
	slices.Sort(trips)
	return trips[others-1]
}

const (
	// Each rest corrects 1/phaseGain of the distance to the others. What a node knows
	// of the others is a message delay old, which can be several epochs. With a larger
	// part, the nodes would oscillate.
	phaseGain = 3
	// phaseEpochs is the number of this node's openings that are remembered. Peers that
	// are further behind do not count.
	phaseEpochs = 32
)

// phase makes the nodes open epochs at the same time. A block waits for the header of
// the last node, so opening early has no advantage, and votes that are due together can
// share a frame.
//
// Each node moves towards the midpoint of the others, without the f first and the f
// last ones (Welch and Lynch, A New Fault-Tolerant Algorithm for Clock Synchronization,
// 1988). Faulty nodes cannot move that midpoint outside the range of the correct nodes.
type phase struct {
	own   [phaseEpochs]opening // by epoch modulo phaseEpochs
	peers []opening            // the latest one of each peer, by this node's clock
}

// opening is the time at which a node opened an epoch.
type opening struct {
	epoch uint64
	at    time.Time
}

// heard records that a peer has opened an epoch.
func (p *phase) heard(peer bft.ID, epoch uint64, at time.Time) {
	if epoch > p.peers[peer].epoch {
		p.peers[peer] = opening{epoch, at}
	}
}

// opened records that this node has opened an epoch. It returns how much longer than
// usual the node should rest before the next one, which can be negative.
func (p *phase) opened(q bft.Quorum, epoch uint64, now time.Time, rest time.Duration) time.Duration {
	p.own[epoch%phaseEpochs] = opening{epoch, now}
	var room [bft.MaxNodes]time.Duration
	late := room[:len(p.peers)] // 0 for this node and for unknown peers
	for i, peer := range p.peers {
		switch own := p.own[peer.epoch%phaseEpochs]; {
		case peer.epoch > epoch:
			late[i] = peer.at.Sub(now) - rest*time.Duration(min(peer.epoch-epoch, phaseEpochs))
		case own.epoch == peer.epoch && peer.epoch > 0:
			late[i] = peer.at.Sub(own.at)
		}
	}
	slices.Sort(late)
	late = late[q.Faulty() : len(late)-q.Faulty()]
	middle := (late[0] + late[len(late)-1]) / 2
	return min(max(middle/phaseGain, -rest/phaseGain), rest/phaseGain)
}

// median is the median of the latest samples of a duration; 0 until there is one. Of waits that
// overlap it takes only the first. So an outage counts once, however many epochs were open in it.
type median struct {
	last  [15]time.Duration
	count int       // of all samples so far
	ended time.Time // of the last one
	value time.Duration
}

// maxSample limits the samples. Waits follow from them, and epochs take longer by some of
// these waits, so without a limit one could lengthen the other for ever.
const maxSample = 10 * time.Second

// add takes a wait that ends now.
func (m *median) add(now time.Time, sample time.Duration) {
	if now.Add(-sample).Before(m.ended) {
		return
	}
	m.last[m.count%len(m.last)] = min(sample, maxSample)
	m.count, m.ended = m.count+1, now
	sorted := m.last
	here := sorted[:min(m.count, len(sorted))]
	slices.Sort(here)
	m.value = here[(len(here)-1)/2]
}
