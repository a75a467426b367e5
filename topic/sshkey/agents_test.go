package sshkey

import (
	"context"
	"crypto"
	"errors"
	"net"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/internal/testing/tier"
)

// The queue of OpenSSH's agent has 128 places.
func TestSignersShareAnAgent(t *testing.T) {
	tier.Slow(t)
	begin(t)
	startAgent(t)
	newKey(t, "key", "")
	run(t, "ssh-add", "key")
	path := write("alone.pub", read("key.pub"))
	shared := must(Load(path, nil))
	var all sync.WaitGroup
	for i := range 600 {
		all.Go(func() {
			signer, err := shared, error(nil)
			if i%2 == 0 {
				signer, err = Load(path, nil)
			}
			if err == nil {
				_, err = sign(signer)
			}
			if err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
}

func TestSilentAgent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var notices, connections atomic.Int32
		key := newPair("a").Key
		k := &agentKey{public: key[:], turns: make(chan struct{}, maxConnections), waiting: func() { notices.Add(1) }}
		k.dial = func(context.Context) (net.Conn, error) {
			connections.Add(1)
			conn, _ := net.Pipe()
			return conn, nil
		}
		began := time.Now()
		if err := k.find(t.Context()); !errors.Is(err, ErrAgentSilent) || time.Since(began) != listLimit || notices.Load() != 1 {
			t.Errorf("the list ends after %v and %d notices: %v", time.Since(began), notices.Load(), err)
		}
		began = time.Now()
		var all sync.WaitGroup
		for range 3 * maxConnections {
			all.Go(func() {
				if _, err := k.Sign(nil, nil, crypto.Hash(0)); !errors.Is(err, ErrAgentSilent) || time.Since(began) != signLimit {
					t.Errorf("a signature ends after %v: %v", time.Since(began), err)
				}
			})
		}
		if synctest.Wait(); connections.Load() != 1+maxConnections {
			t.Errorf("%d connections", connections.Load())
		}
		all.Wait()
	})
}

// A silent agent is reported, although the private key is beside the public one.
func TestLoadEndsWithItsContext(t *testing.T) {
	if runtime.GOOS == "windows" {
		tier.Lacks(t, "an SSH agent on a Unix socket")
	}
	t.Chdir(t.TempDir())
	must(Create("key", "", nil))
	silent := must(net.Listen("unix", "agent.sock"))
	defer silent.Close()
	t.Setenv("SSH_AUTH_SOCK", "agent.sock")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() {
		if conn, err := silent.Accept(); err == nil {
			defer conn.Close()
			cancel()
			<-t.Context().Done()
		}
	}()
	if _, err := new(Loader).Load(ctx, "key.pub"); !errors.Is(err, ErrAgentSilent) || !errors.Is(err, context.Canceled) {
		t.Error(err)
	}
}
