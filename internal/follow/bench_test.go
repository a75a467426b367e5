package follow

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"os"
	"path/filepath"
	"testing"
	"time"

	"golang.org/x/mod/sumdb/tlog"
	"golang.org/x/sync/errgroup"

	"abad/batch"
	"abad/client"
	"abad/internal/base/pace"
	"abad/internal/testing/apitest"
	"abad/internal/transparency"
	"abad/internal/transparency/tiles"
)

// BenchmarkTiles measures how fast a new follower takes a log of a million values of 250 bytes, without tiles and with
// them by turns. The four nodes that send it are in the same process.
func BenchmarkTiles(b *testing.B) {
	const lists, each = 1000, 1000
	c := apitest.StartCluster(b, 4, nil)
	var submitting errgroup.Group
	for _, url := range c.URLs {
		node := connect(b, url)
		submitting.Go(func() error {
			for range lists / len(c.URLs) {
				values := make([]batch.Value, each)
				for i := range values {
					values[i] = batch.Value{ID: client.NewID(), Payload: make([]byte, 250)}
					rand.Read(values[i].Payload)
				}
				if _, err := node.SubmitOrdered(b.Context(), values); err != nil {
					return err
				}
			}
			return nil
		})
	}
	if err := submitting.Wait(); err != nil {
		b.Fatal(err)
	}
	height := uint64(0)
	for _, n := range c.Nodes {
		height = max(height, n.Height())
	}
	var took [2]time.Duration
	for b.Loop() {
		for with := range took {
			conf := config(b, c, c.URLs...)
			began := time.Now()
			f, _, stop := run(b, conf)
			if with == 1 {
				writeTiles(b, f, filepath.Join(conf.Dir, "public"), lists*each)
			}
			if err := f.WaitHeight(b.Context(), height); err != nil {
				b.Fatal(err)
			}
			took[with] += time.Since(began)
			stop()
		}
	}
	b.ReportMetric(float64(b.N*lists*each)/took[0].Seconds(), "values/s-without")
	b.ReportMetric(float64(b.N*lists*each)/took[1].Seconds(), "values/s-with-tiles")
}

// writeTiles returns when the last full bundle is on the disk. The checkpoint would add a pause, whatever the speed.
func writeTiles(b *testing.B, f *Follower, dir string, values int64) {
	_, logKey, _ := ed25519.GenerateKey(nil)
	_, cosignerKey, _ := ed25519.GenerateKey(nil)
	l, err := transparency.Open(transparency.Config{Tiles: dir, State: b.TempDir(), Origin: "bench", LogKey: logKey, CosignerKey: cosignerKey, Log: f.conf.Log})
	if err != nil {
		b.Fatal(err)
	}
	defer l.Close()
	ctx, written := context.WithCancel(b.Context())
	defer written()
	go func() {
		last := filepath.Join(dir, tiles.Path(tlog.Tile{H: 8, L: -1, N: values/tiles.Width - 1, W: tiles.Width}))
		for pace.Sleep(ctx, 10*time.Millisecond) == nil {
			if _, err := os.Stat(last); err == nil {
				written()
			}
		}
	}()
	if err := l.Run(ctx, f); err != nil {
		b.Fatal(err)
	}
}
