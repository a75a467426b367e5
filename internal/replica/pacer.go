package replica

import (
	"slices"
	"time"

	"abad/bft"
	"abad/ledger"
)

const (
	// On a slow network, the rest between two epochs is an eighth of the time that an
	// epoch takes (restParts). So eight epochs are open at a time. The others of
	// [ledger.DefaultEpochs] are left until the peers know of our last block. The rest
	// is at least minRest, to save processor time.
	minRest   = 20 * time.Millisecond
	restParts = 8
	// maxBusyRest limits the rest if it is long because processors are slow. More than
	// that helps very little.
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
	// followPart is the part of the rest after which one peer is enough to open the next epoch.
	// Headers are late if nodes do not follow each other. But a faulty node that never rests must
	// not make the others open more epochs than their processors can finish.
	followPart = 4
)

// pacer decides how long to rest between opening an epoch and opening the next one. An
// epoch costs about the same whatever it contains, so unnecessary epochs take processor
// time away from the others.
//
// On a fast network, one epoch follows the other, and each takes all values that have
// arrived in the meantime. If an epoch takes longer than minRest, several are open at a
// time. They begin a rest apart: one that begins whenever another ends makes values wait
// longer. But if an epoch takes longer because processors are busy, fewer are better, see
// [Replica.resting].
type pacer struct {
	took  median        // from opening an epoch until enough slots are in; f nodes cannot delay this
	first time.Duration // until took is known: how long ago the first epoch had enough headers
	trip  time.Duration // round trip to enough peers for a quorum
	next  time.Time     // end of the rest; zero: it is over

	follow time.Time // from then on one peer is enough to end the rest; zero: it is so already
}

// rest returns how long to rest. It is minRest until it is known how long epochs take.
func (p *pacer) rest() time.Duration {
	took := p.took.value
	if took == 0 {
		return minRest
	}
	busy := p.busy()
	return min(took*5/4, max(minRest, took/restParts, min(2*(busy-minRest), maxBusyRest)))
}

// busy returns the part of an epoch's time that the network does not explain.
func (p *pacer) busy() time.Duration {
	return max(0, max(p.took.value, p.first)-epochTrips*p.trip)
}

// opened begins a rest.
func (p *pacer) opened(now time.Time, rest time.Duration) {
	p.follow, p.next = now.Add(rest/followPart), now.Add(rest)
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

// median is the median of the latest samples of a duration; 0 until there is one. While
// the network is down, at most K epochs can be open. So most samples of a node that has
// run for a while always come from times when it is up.
type median struct {
	last  [2*ledger.DefaultEpochs + 1]time.Duration
	count int // of all samples so far
	value time.Duration
}

// maxSample limits the samples. Waits follow from them, and epochs take longer by some of
// these waits, so without a limit one could lengthen the other for ever.
const maxSample = 10 * time.Second

func (m *median) add(sample time.Duration) {
	m.last[m.count%len(m.last)] = min(sample, maxSample)
	m.count++
	sorted := m.last
	here := sorted[:min(m.count, len(sorted))]
	slices.Sort(here)
	m.value = here[len(here)/2]
}
