package machine

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

const address, delay = "127.0.0.1:7400", 3 * time.Millisecond

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// echo starts a machine that returns UDP packets with its name.
func echo(t *testing.T, w *World, name string) *Machine {
	m := must(w.Start(name, t.TempDir(), name, func(context.Context, string) error {
		socket := must(w.Current().ListenPacket(address))
		for {
			_, from, err := socket.ReadFrom(nil)
			if err != nil {
				return err
			}
			socket.WriteTo([]byte(name), from)
		}
	}))
	t.Cleanup(func() { m.Kill(); synctest.Wait() })
	synctest.Wait()
	return m
}

func TestPackets(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cut := ""
		w := NewWorld(func(_, to *Machine) (bool, time.Duration, bool) { return to.Owner != cut, delay, false })
		echo(t, w, "first")
		twin, socket := echo(t, w, "twin"), must(w.Outside.ListenPacket("127.0.0.1:0"))
		ask := func(want string, after time.Duration) {
			t.Helper()
			began, answer := time.Now(), make([]byte, 10)
			socket.WriteTo(nil, must(net.ResolveUDPAddr("udp", address)))
			socket.SetReadDeadline(began.Add(time.Second))
			if n, _, err := socket.ReadFrom(answer); string(answer[:n]) != want || time.Since(began) != after {
				t.Errorf("got %q after %v, want %q after %v: %v", answer[:n], time.Since(began), want, after, err)
			}
		}
		ask("first", 2*delay)
		cut = "first"
		ask("twin", 2*delay)
		twin.Freeze()
		ask("", time.Second)
		twin.Thaw()
		ask("twin", delay) // the packet that has waited
	})
}

func TestKill(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, dir := NewWorld(nil), t.TempDir()
		m := must(w.Start("victim", dir, nil, func(ctx context.Context, dir string) error {
			conn := must(must(w.Current().Listen(address)).Accept())
			say := func(text string) {
				conn.Write([]byte(text))
				os.WriteFile(filepath.Join(dir, "file"), []byte(text), 0o600)
			}
			say("running")
			<-ctx.Done()
			say("stopped in order")
			return w.Current().Proceed()
		}))
		conn := must(w.Outside.Dial(t.Context(), address))
		synctest.Wait()
		if err := m.Kill(); err != nil {
			t.Fatal(err)
		}
		if err := m.Wait(); err != ErrKilled {
			t.Errorf("the program ends with %v", err)
		}
		if sent, stored := must(io.ReadAll(conn)), must(os.ReadFile(filepath.Join(dir, "file"))); string(sent) != "running" || string(stored) != "running" {
			t.Errorf("it has sent %q and stored %q", sent, stored)
		}
		if _, err := w.Outside.Dial(t.Context(), address); !errors.Is(err, syscall.ECONNREFUSED) {
			t.Errorf("a dial gives %v", err)
		}
	})
}
