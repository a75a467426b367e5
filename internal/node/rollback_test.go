package node

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/internal/node/peers"

	"abad/batch"
	"abad/bft"
	"abad/internal/node/rollback"
	"abad/internal/node/wire"
	"abad/internal/protocol/attest"
	"abad/internal/protocol/decision"
	"abad/internal/testing/tier"
	"abad/net"
)

// withStamps plays a scene in which every node has spoken. Node 0 is the one whose store goes back.
func withStamps(t *testing.T, play func(scene)) {
	inBubble(t, func(t *testing.T) {
		const delay = 5 * time.Millisecond
		c := newClusterWithDelay(t, 4, delay)
		network := c.network
		s := scene{c, network, delay}
		s.startAll()
		for i := range s.nodes {
			s.submit(i, nil)
		}
		s.rest()
		play(s)
	})
}

// rest lets more time pass than any wait for stamps takes.
func (s scene) rest() {
	time.Sleep(2 * rollback.UnvouchedWait)
	synctest.Wait()
}

func (s scene) set(how absence, nodes ...int) {
	for _, i := range nodes {
		s.network.Set(i, how)
	}
}

// offer gives node 0 a new value, which it proposes at once.
func (s scene) offer() {
	s.accept(0, batch.Value{ID: s.nodes[0].Mempool.NewID(), Payload: []byte("plain")})
}

// snapshot copies the store of a node, which may be running.
func (s scene) snapshot(i int) string {
	s.t.Helper()
	synctest.Wait()
	from, to := os.DirFS(s.confs[i].Dir), s.t.TempDir()
	err := fs.WalkDir(from, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir():
			return os.MkdirAll(filepath.Join(to, name), 0o700)
		}
		return copySparse(filepath.Join(s.confs[i].Dir, name), filepath.Join(to, name))
	})
	if err != nil {
		s.t.Fatal(err)
	}
	return to
}

// copySparse leaves holes for the zeros that fill most files of an open store.
func copySparse(from, to string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close()
	out, err := os.OpenFile(to, os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer out.Close()
	part, zeros := make([]byte, 1<<16), make([]byte, 1<<16)
	for at := int64(0); ; {
		n, err := in.Read(part)
		if err == io.EOF {
			return out.Truncate(at)
		}
		if err == nil && !bytes.Equal(part[:n], zeros[:n]) {
			_, err = out.WriteAt(part[:n], at)
		}
		if err != nil {
			return err
		}
		at += int64(n)
	}
}

// putBack starts node 0 with a copy of its store. noticed waits until it has ended for that.
func (s scene) putBack(dir string) (noticed func()) {
	s.t.Helper()
	s.kill(0)
	s.confs[0].Dir = dir
	n, err := New(s.confs[0])
	if err != nil {
		s.t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(within(s.t))
	ended := background(ctx, n.Run)
	s.nodes[0], s.stop[0] = n, func() { cancel(); <-n.head.Stopped() }
	return func() {
		s.t.Helper()
		if err := ended(ctx); !errors.Is(err, rollback.ErrForgotten) {
			s.t.Fatalf("the node does not notice its old store: %v", err)
		}
	}
}

// saidNothing fails if node 0 has sent a message since its start.
func (s scene) saidNothing() {
	s.t.Helper()
	for id, p := range s.nodes[0].peers.Stats().Peers {
		if p.MessagesOut > 0 {
			s.t.Errorf("node 0 has sent %d messages to node %d", p.MessagesOut, id)
		}
	}
}

// takesPart fails unless node 0 is ready, and the cluster decides although it needs that node.
func (s scene) takesPart() {
	s.t.Helper()
	eventually(s.t, "a ready node", func() bool {
		st, err := s.nodes[0].Status(within(s.t))
		if err != nil {
			s.t.Fatal(err)
		}
		return st.Ready
	})
	s.set(frozen, 3)
	s.submit(0, nil)
	s.set(present, 3)
	s.rest()
}

// show makes a node answer a peer with this stamp, and returns the one that it had.
func show(n *Node, peer bft.ID, stamp []byte) []byte {
	return locked(n.rollback, "keeper.mu", func() (had []byte) {
		stamps := *inside[[][]byte](n.rollback, "keeper.stamps")
		had, stamps[peer] = stamps[peer], stamp
		return had
	})
}

// Only node 1 hears what node 0 says after the copy. While node 1 is away, node 0 is asked to say the opposite.
func TestStoreThatWentBack(t *testing.T) {
	tier.Slow(t)
	for name, say := range map[string]func(s scene, yes bool){
		"a header": func(s scene, _ bool) { s.offer() },
		"a vote":   func(s scene, yes bool) { s.cluster.vote("x", yes, 0) },
		"a statement": func(s scene, yes bool) {
			s.says("x", fmt.Sprint(yes), 0)
			if st, err := s.nodes[2].Attester.Attestation(within(s.t), "x"); !errors.Is(err, attest.ErrUnknown) {
				s.t.Errorf("node 2 hears %+v, %v", st, err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			withStamps(t, func(s scene) {
				s.set(cutOff, 2, 3)
				old := s.snapshot(0)
				say(s, true)
				time.Sleep(10 * s.delay)
				s.kill(0)
				s.set(cutOff, 1)
				s.set(present, 2)
				noticed := s.putBack(old)
				s.rest()
				say(s, false)
				s.rest()
				s.set(present, 1)
				noticed()
				s.saidNothing()

				s.start(0)
				if err := s.nodes[0].Outcomes.Vote(within(s.t), "y", true); !errors.Is(err, decision.ErrSilent) {
					s.t.Errorf("it votes: %v", err)
				}
				s.set(present, 3)
				s.takesPart()
				s.noFaults(0, 1, 2, 3)
			})
		})
	}
}

// Nodes 0 and 1 go back, and start together with node 3, which has missed the last blocks. Node 2 has them, but starts late.
func TestTheOnlyKeeperStartsLate(t *testing.T) {
	withStamps(t, func(s scene) {
		s.kill(3)
		s.rest()
		old := []string{s.snapshot(0), s.snapshot(1)}
		s.submit(0, nil)
		time.Sleep(rollback.KeepPause / 2) // so that the last stamps are written at the stop
		s.killAll()
		s.confs[1].Dir = old[1]
		s.start(3)
		other, err := New(s.confs[1])
		if err != nil {
			s.t.Fatal(err)
		}
		ended := background(within(s.t), other.Run)
		noticed := s.putBack(old[0])
		s.offer()
		time.Sleep(rollback.UnvouchedWait * 3 / 4)
		s.start(2)
		noticed()
		s.saidNothing()
		if err := ended(within(s.t)); !errors.Is(err, rollback.ErrForgotten) {
			s.t.Errorf("node 1: %v", err)
		}
	})
}

// A stamp is on the disk of a peer that crashes.
func TestKeeperThatCrashes(t *testing.T) {
	tier.Slow(t)
	withStamps(t, func(s scene) {
		old := s.snapshot(0)
		s.says("x", "v", 0) // the log would give a header away
		s.rest()
		crashed := s.snapshot(1)
		s.killAll()
		s.confs[1].Dir = crashed
		s.start(1)
		proof := show(s.nodes[1], 0, nil)
		show(s.nodes[1], 0, proof)
		s.putBack(old)()
		if !bytes.Equal(show(s.nodes[1], 0, nil), proof) {
			s.t.Error("the question has replaced the proof, though the answer could have been lost")
		}
	})
}

// The others vouch for node 0, which then writes far more than it has lost. It still notices when its keeper is back.
func TestKeeperThatComesBack(t *testing.T) {
	tier.Slow(t)
	withStamps(t, func(s scene) {
		s.set(cutOff, 2, 3)
		old := s.snapshot(0)
		s.says("x", "v", 0)
		s.rest()
		s.kill(0)
		s.set(cutOff, 1)
		s.set(present, 2, 3)
		s.confs[0].Dir = old
		s.start(0)
		s.submit(0, nil)
		noticed := s.putBack(old)
		s.submit(0, nil)
		s.set(present, 1)
		noticed()
	})
}

// A home from before the first start is noticed although only one peer has heard the node.
func TestNewStoreWithOneKeeper(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		network := c.network
		s := scene{c, network, time.Millisecond}
		s.startAll()
		s.rest()
		s.set(cutOff, 2, 3)
		s.offer()
		s.rest()
		s.kill(0)
		show(s.nodes[2], 0, nil)
		show(s.nodes[3], 0, nil)
		s.set(present, 2, 3)
		s.putBack(t.TempDir())()
		s.saidNothing()
	})
}

// Node 1 shows the last stamp of a store that is gone, again at each start.
func TestOldStampsSilenceNobody(t *testing.T) {
	tier.Slow(t)
	for name, replace := range map[string]func(s scene, old string, backup []byte){
		"gone back": func(s scene, old string, _ []byte) { s.putBack(old)() },
		"lost":      func(s scene, _ string, _ []byte) { s.lose(0, nil) },
		"restored":  func(s scene, _ string, backup []byte) { s.lose(0, backup) },
		"new era": func(s scene, _ string, _ []byte) {
			s.killAll()
			s.lose(0, nil)
			s.reopen()
			for i := 1; i < 4; i++ {
				s.start(i)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			withStamps(t, func(s scene) {
				var backup bytes.Buffer
				if err := s.nodes[0].Backup(&backup); err != nil {
					s.t.Fatal(err)
				}
				old := s.snapshot(0)
				s.submit(0, nil)
				s.rest()
				last := show(s.nodes[1], 0, nil)
				s.kill(0)
				replace(s, old, backup.Bytes())
				for range 2 {
					show(s.nodes[1], 0, last)
					if s.start(0); s.nodes[0].Halted() != nil {
						s.transferred(0)
					}
					s.takesPart()
					s.kill(0)
				}
			})
		})
	}
}

// A silence is no excuse for what is lost after it.
func TestStoreThatGoesBackTwice(t *testing.T) {
	tier.Slow(t)
	withStamps(t, func(s scene) {
		s.kill(0)
		s.lose(0, nil)
		s.start(0)
		s.takesPart()
		old := s.snapshot(0)
		s.says("x", "v", 0) // the log would give a header away
		s.rest()
		s.putBack(old)()
	})
}

// impostor takes the place of node 3, and answers requests for stamps like this. It returns how many there were.
func (s scene) impostor(answer func(context.Context) ([]byte, error)) *atomic.Int64 {
	s.kill(3)
	conf, requests := s.confs[3], new(atomic.Int64)
	links, err := net.New(net.Config{
		Self: 3, Key: conf.NodeKey, Peers: conf.Peers, Cluster: conf.Cluster, Rules: conf.Rules, Conn: conf.hooks.socket(),
		OnRequest: func(ctx context.Context, from bft.ID, kind byte, _ []byte) ([]byte, error) {
			if from != 0 || kind != wire.SwapStamp {
				return nil, errors.New("unknown request")
			}
			requests.Add(1)
			return answer(ctx)
		},
	})
	if err != nil {
		s.t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	ended := background(ctx, links.Run)
	s.stop[3] = func() { stop(); s.stop[3] = nil; _ = ended(ctx) }
	s.rest()
	return requests
}

// Whatever node 3 does, a restart costs a few message delays.
func TestNoPeerHoldsUpARestart(t *testing.T) {
	tier.Slow(t)
	answers := func(answer func(context.Context) ([]byte, error)) func(scene) {
		return func(s scene) { s.impostor(answer) }
	}
	for name, fault := range map[string]func(scene){
		"nothing":  func(scene) {},
		"frozen":   func(s scene) { s.set(frozen, 3) },
		"mute":     answers(func(ctx context.Context) ([]byte, error) { <-ctx.Done(); return nil, ctx.Err() }),
		"nonsense": answers(func(context.Context) ([]byte, error) { return []byte("nonsense"), nil }),
		"frozen after the others have restarted": func(s scene) {
			for i := 1; i < 3; i++ {
				s.kill(i)
				s.start(i)
				s.rest()
			}
			s.set(frozen, 3)
		},
		"forged": func(s scene) {
			s.kill(0)
			forged := show(s.nodes[3], 0, nil)
			forged[0]++
			show(s.nodes[3], 0, forged)
		},
	} {
		t.Run(name, func(t *testing.T) {
			withStamps(t, func(s scene) {
				fault(s)
				s.kill(0)
				s.start(0)
				s.takes(16, "the restart", func(ctx context.Context) error {
					return s.nodes[0].head.Await(ctx, s.nodes[0].rollback.Cleared())
				})
			})
		})
	}
}

// Nobody can vouch for anybody, and one node stays down. What was said before and during the wait counts in the end.
func TestRestartWithoutVouchers(t *testing.T) {
	withStamps(t, func(s scene) {
		s.says("x", "v", 0)
		s.killAll()
		s.start(0)
		s.says("y", "v", 0)
		attested := background(within(s.t), s.awaitAttested(0))
		s.start(1)
		s.start(2)
		s.says("x", "v", 1)
		s.says("y", "v", 1)
		s.submit(0, nil)
		if err := attested(within(s.t)); err != nil {
			s.t.Error(err)
		}
		s.attested(within(s.t), "y", "v", 2)
	})
}

// A node makes no requests for the stamps of its votes, few for its attestations, and hardly any to a peer of release 34f4a9c.
func TestStampsAreRare(t *testing.T) {
	tier.Slow(t)
	const busy = 2 * time.Second
	votes, attests := func(s scene) { s.submit(0, nil) }, func(s scene) {
		s.says(time.Now().Format("t150405.000"), "v", 0)
		time.Sleep(10 * time.Millisecond)
	}
	for name, c := range map[string]struct {
		speak   func(scene)
		refusal error
		most    int64
	}{
		"votes":           {votes, nil, 2},
		"attestations":    {attests, nil, int64((busy+rollback.StampBurst)/(4*rollback.StampCost)) + 2},
		"release 34f4a9c": {attests, errors.New("unknown request"), 1},
	} {
		withStamps(t, func(s scene) {
			requests := s.impostor(func(context.Context) ([]byte, error) { return []byte{0xa0}, c.refusal })
			for began := time.Now(); time.Since(began) < busy; {
				c.speak(s)
			}
			if got := requests.Load(); got == 0 || got > c.most {
				s.t.Errorf("%s: %d requests, want 1 to %d", name, got, c.most)
			}
		})
	}
}

// However busy a node is, a peer has a stamp for the votes that have reached it. It would vouch for an older one, so
// that holds even if its driver stands still.
func TestStampsComeWithTheVotes(t *testing.T) {
	withStamps(t, func(s scene) {
		stalled := make(chan struct{})
		defer close(stalled)
		for i := range 40 {
			if i == 30 {
				go s.nodes[1].driver.do(within(s.t), func() { <-stalled })
			}
			before := s.nodes[0].store.Transactions()
			s.submit(0, nil)
			kept, err := peers.SwapStamp.Ask(within(s.t), loopback(s.nodes[1]), 1, nil)
			if err != nil || binary.BigEndian.Uint64(kept.Stamp[8:]) <= before { // its count of writes
				s.t.Fatalf("after block %d the peer has %x; before it the store had %d writes: %v", i, kept.Stamp, before, err)
			}
		}
	})
}
