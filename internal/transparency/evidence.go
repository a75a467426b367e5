package transparency

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/mod/sumdb/tlog"

	"abad/internal/base/pace"
	"abad/internal/base/system"
)

// maxEvidence is how many false checkpoints of one key are kept. One is enough to accuse its owner, who could fill the disk.
const maxEvidence = 16

// evidence keeps checkpoints that are signed and false.
type evidence struct {
	dir   string
	log   *slog.Logger
	count prometheus.Counter

	mu    sync.Mutex
	lines pace.Throttle[string] // by key
}

func newEvidence(state string, log *slog.Logger) *evidence {
	return &evidence{
		dir: filepath.Join(state, "evidence"), log: log, lines: pace.Throttle[string]{Period: time.Minute},
		count: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "abad_tlog_evidence_total", Help: "Times that a member presented a signed checkpoint whose root hash differs from this follower's.",
		}),
	}
}

// compare reports whether a claim has our root. If not, it is evidence.
func (e *evidence) compare(c *claim, ours tlog.Hash) bool {
	if c.Hash == ours {
		return true
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	defer e.count.Inc()
	about := []any{"key", c.by.Key.String(), "url", c.by.URL, "size", c.N, "root", c.Hash.String(), "ours", ours.String()}
	file, err := e.keep(c)
	due, _ := e.lines.Allow(c.by.Key.String(), time.Now())
	switch {
	case file != "":
		about = append(about, "file", file, "request", string(c.request))
	case !due:
		return false
	case err != nil:
		about = append(about, "not_kept", err, "request", string(c.request))
	}
	e.log.Error("evidence: a member has signed a root that differs from this follower's", about...)
	return false
}

// keep writes the request to a file, and returns its name. That is "" if it has the checkpoint already, or enough others.
// Anybody can repeat a request, and change what is not signed.
func (e *evidence) keep(c *claim) (string, error) {
	key, checkpoint := sha256.Sum256([]byte(c.by.Key.String())), sha256.Sum256([]byte(c.String()))
	prefix := fmt.Sprintf("%x-", key[:8])
	name := fmt.Sprintf("%s%d-%x.txt", prefix, c.N, checkpoint[:8])
	if err := os.MkdirAll(e.dir, 0o700); err != nil {
		return "", err
	}
	files, err := os.ReadDir(e.dir)
	if err != nil {
		return "", err
	}
	kept := 0
	for _, f := range files {
		if strings.HasPrefix(f.Name(), prefix) {
			kept++
		}
		if f.Name() == name || kept == maxEvidence {
			return "", nil
		}
	}
	file := filepath.Join(e.dir, name)
	if err := system.WriteAtomically(file, filepath.Dir(e.dir), c.request, 0o600); err != nil {
		return "", err
	}
	return file, errors.Join(system.SyncDir(e.dir), system.SyncDir(filepath.Dir(e.dir)))
}

// files returns how many requests are kept.
func (e *evidence) files() int64 {
	files, _ := os.ReadDir(e.dir) // there is no directory before the first
	return int64(len(files))
}
