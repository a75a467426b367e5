package keygen

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/coin"
	"abad/internal/node/wire"
	"abad/internal/protocol/dkg"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/net"
	"abad/net/nettest"
)

// members returns the configurations of a founding on this machine.
func members(t testing.TB, n int) []Config {
	t.Helper()
	list, peers, addrs := make([]Config, n), make([]net.Peer, n), nettest.FreeAddrs(t, n)
	for i := range list {
		list[i] = Config{Self: bft.ID(i), Key: ed25519.NewKeyFromSeed(bytes.Repeat([]byte{byte(i + 1)}, 32)), Cluster: bft.Sum([]byte(t.Name())),
			Dir: filepath.Join(t.TempDir(), "journal"), Log: slog.New(slog.NewTextHandler(trusting{t}, nil))}
		peers[i] = net.Peer{Key: list[i].Key.Public().(ed25519.PublicKey), Addr: addrs[i]}
		list[i].Listen = addrs[i]
	}
	for i := range list {
		list[i].Peers = peers
	}
	return list
}

// trusting fails the test if a member blames another one: all are correct.
type trusting struct{ t testing.TB }

func (w trusting) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte("violated the protocol")) {
		w.t.Errorf("%s", line)
	}
	return w.t.Output().Write(line)
}

// made is the result of one member.
type made struct {
	group  coin.Group
	secret coin.Secret
	err    error
}

// check requires that the members have shares of one key that sign together.
func check(t testing.TB, all []made) {
	t.Helper()
	var shares []coin.Share
	for i, m := range all {
		if m.err != nil {
			t.Fatalf("member %d: %v", i, m.err)
		}
		if m.group.PublicKey().String() != all[0].group.PublicKey().String() {
			t.Fatalf("member %d has another key", i)
		}
		key, err := coin.NewKey(m.group, m.secret)
		if err != nil {
			t.Fatal(err)
		}
		shares = append(shares, coin.Share{From: key.ID(), Sig: key.Sign([]byte("m"))})
	}
	for i := 0; i+all[0].group.Threshold() <= len(shares); i++ {
		if _, err := all[0].group.Combine([]byte("m"), shares[i:i+all[0].group.Threshold()]); err != nil {
			t.Fatal(err)
		}
	}
}

// work stands in for the node that a member runs after the founding: it helps others to their shares.
func work(ctx context.Context, conf Config, secret coin.Secret) error {
	links, err := net.New(net.Config{Self: conf.Self, Key: conf.Key, Peers: conf.Peers, Cluster: conf.Cluster, Listen: conf.Listen,
		OnRequest: func(_ context.Context, from bft.ID, kind byte, _ []byte) ([]byte, error) {
			if msg, ok := dkg.Answer(secret, from); ok && kind == wire.AskKey {
				return msg.Encode(), nil
			}
			return nil, errors.New("what?")
		}})
	if err != nil {
		return err
	}
	return links.Run(ctx)
}

// found runs all members. The last ones begin when the others have finished.
func found(t testing.TB, list []Config, late int) []made {
	t.Helper()
	all := make([]made, len(list))
	ctx, stop := context.WithCancel(t.Context())
	var early, founding, working sync.WaitGroup
	early.Add(len(list) - late)
	for i, conf := range list {
		founding.Add(1)
		working.Go(func() {
			m := &all[i]
			if i >= len(list)-late {
				early.Wait()
			}
			for m.err = errCrash; errors.Is(m.err, errCrash); {
				m.group, m.secret, m.err = Run(ctx, conf)
			}
			founding.Done()
			if i < len(list)-late {
				early.Done()
			}
			if m.err == nil {
				if err := work(ctx, conf, m.secret); err != nil {
					t.Error(err)
				}
			}
		})
	}
	founding.Wait()
	stop()
	working.Wait()
	return all
}

var errCrash = errors.New("the disk fails")

// Four members found a cluster. The disk of one of them fails after every single write, and it goes on
// where it was.
func TestFoundingWithCrashes(t *testing.T) {
	list := members(t, 4)
	writes, lives := 0, 1
	list[1].disk.BeforeWrite = func() error {
		if writes++; writes > 1 {
			writes, lives = 0, lives+1
			return errCrash
		}
		return nil
	}
	check(t, found(t, list, 0))
	if lives < 3 {
		t.Errorf("the member had only %d lives", lives)
	}
	t.Logf("%d lives", lives)
}

// One member comes when the others have left, and their nodes run. It gets its share from them.
func TestLateMember(t *testing.T) {
	list := members(t, 4)
	for i := range list {
		list[i].Patience = time.Nanosecond
	}
	check(t, found(t, list, 1))
}

// A member says the same for ever, and more in a second than the others can read in one. They found
// their cluster nevertheless.
func TestFloodStopsNobody(t *testing.T) {
	tier.Slow(t)
	list := members(t, 4)
	for i := range list {
		list[i].Patience = time.Nanosecond
	}
	votes := make(acs.Set, 0, acs.MaxSet)
	for i := range cap(votes) {
		votes = append(votes, acs.Msg{ABA: aba.Msg{Kind: aba.Aux, Round: uint32(i % 2), Values: aba.One}})
	}
	said := net.Outgoing{Topic: topic, To: bft.Everyone, Msg: wire.Frame(wire.FoundingMsg, dkg.Msg{Kind: dkg.Votes, Votes: votes}.Encode())}
	flooder := list[3]
	links, err := net.New(net.Config{Self: flooder.Self, Key: flooder.Key, Peers: flooder.Peers, Cluster: flooder.Cluster, Listen: flooder.Listen})
	if err != nil {
		t.Fatal(err)
	}
	links.Send(slices.Repeat([]net.Outgoing{said}, 1_000_000)...)
	testnet.Go(t, links.Run)
	check(t, found(t, list[:3], 0))
}

// A member loses its journal when the others already have its secret, and begins anew. It contradicts
// itself, so it is the one that may be faulty. But it gets its share.
func TestLostJournal(t *testing.T) {
	list := members(t, 4)
	var dealt atomic.Bool
	for i := range list {
		list[i].Log = nil // they blame it
		list[i].Changed = func(m []Member) { dealt.Store(dealt.Load() || i > 0 && m[0].Held) }
	}
	lost := false
	list[0].disk.BeforeWrite = func() error {
		if lost || !dealt.Load() {
			return nil
		}
		lost = true
		return errors.Join(errCrash, os.RemoveAll(list[0].Dir))
	}
	check(t, found(t, list, 0))
	if !lost {
		t.Error("the member has lost nothing")
	}
}

// Nobody has patience with a member that is known to be down.
func TestMemberThatIsAway(t *testing.T) {
	list := members(t, 4)
	for i := range list {
		list[i].Patience, list[i].Away = 1000*time.Hour, func(id bft.ID) bool { return id == 3 }
	}
	check(t, found(t, list, 1))
}
