package server

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"os"
	"runtime/metrics"
	"strconv"
	"strings"

	"golang.org/x/sync/singleflight"

	"abad/api"
	"abad/internal/httpio"
	"abad/internal/log/fresh"
	"abad/internal/log/logstore"
	"abad/internal/node"
	"abad/internal/server/read"
)

// reports serves what a node or a follower says about itself.
type reports struct {
	conf    Config
	source  read.Source
	explain func(error) *httpio.Problem
	probes  singleflight.Group // shared by simultaneous probes
}

func (s *reports) getStatus(w *httpio.Reply, r *http.Request) error {
	q, err := httpio.QueryOrNumber(r, "nonce")
	if err != nil {
		return err
	}
	nonce := q.Get("nonce")
	if _, isFresh := read.FreshAt(r); q.Has("nonce") && (!isFresh || nonce == "" || len(nonce) > fresh.MaxNonce) {
		return httpio.Problemf(http.StatusBadRequest, "a nonce has 1 to %d bytes, and needs fresh=true", fresh.MaxNonce)
	}
	st, err := httpio.InTime(r.Context(), s.source.Status)
	if err != nil {
		return err
	}
	if nonce != "" && s.conf.Node != nil {
		st.Signature = s.conf.Node.SignHeight(st.Status, nonce)
	}
	httpio.Answer(w, http.StatusOK, st.Status)
	return nil
}

// getHealth answers as long as the process works, whatever the state of the node. Supervisors
// restart the process by this, and must not do so when peers are down.
func (s *reports) getHealth(w *httpio.Reply, r *http.Request) error {
	httpio.Answer(w, http.StatusOK, map[string]bool{"alive": true})
	return nil
}

// getReady says whether the node can decide, and otherwise why not. It never asks peers, because
// frequent probes should not cost them anything.
//
// It has no limit, so a probe gets its answer however much others ask. Simultaneous requests share
// one status.
func (s *reports) getReady(w *httpio.Reply, r *http.Request) error {
	looked := s.probes.DoChan("", func() (any, error) { return httpio.InTime(context.WithoutCancel(r.Context()), s.source.Status) })
	var st node.Status
	var err error
	select {
	case look := <-looked:
		st, err = look.Val.(node.Status), look.Err
	case <-r.Context().Done():
		err = r.Context().Err()
	}
	if err != nil {
		p := s.explain(err)
		if p == nil {
			return err // for instance because the client has gone
		}
		answerUnready(w, api.Ready{Checks: []api.ReadyCheck{{Name: "driver", Text: p.Text}}}, p)
		return nil
	}
	document := api.Ready{Ready: st.Ready, Checks: append([]api.ReadyCheck{{Name: "driver", OK: true, Text: "the node answers"}}, st.Checks...)}
	if document.Ready {
		httpio.Answer(w, http.StatusOK, document)
		return nil
	}
	answerUnready(w, document, httpio.Problemf(http.StatusServiceUnavailable, "not ready: %s", strings.Join(st.Unready, "; ")).WithCode(api.CodeNotReady).
		WithHint("it becomes ready automatically once enough nodes are connected; abad status shows which are missing"))
	return nil
}

func answerUnready(w *httpio.Reply, document api.Ready, p *httpio.Problem) {
	document.Error = p.Document(w)
	httpio.Answer(w, http.StatusServiceUnavailable, document)
}

// getMembers shows the members. They change only by the files in their homes: whoever could do that here,
// at n-f nodes, would own the cluster.
func (s *reports) getMembers(r *http.Request) (any, error) {
	return httpio.InTime(r.Context(), s.conf.Members)
}

func (s *reports) getEras(*http.Request) (any, error) { return s.conf.Eras() }

func (s *reports) getEpochs(r *http.Request) (any, error) {
	return httpio.InTime(r.Context(), s.conf.Node.Epochs)
}

func (s *reports) getEpoch(r *http.Request) (any, error) {
	epoch, err := strconv.ParseUint(r.PathValue("epoch"), 10, 64)
	if err != nil {
		return nil, httpio.Problemf(http.StatusBadRequest, "%q is not an epoch", httpio.Short(r.PathValue("epoch"))).
			WithHint("an epoch has the number of its block, like /v1/epochs/12")
	}
	view, err := s.conf.Node.Epoch(epoch)
	if errors.Is(err, logstore.ErrNotFound) {
		return nil, httpio.Problemf(http.StatusNotFound, "the votes of epoch %d are not retained", epoch).
			WithHint("a node retains those of its newest blocks since it started; /v1/epochs lists the epochs in progress")
	}
	return view, err
}

func (s *reports) getActivity(*http.Request) (any, error) { return s.conf.Node.Activity(), nil }

func (s *reports) getLinks(r *http.Request) (any, error) {
	links, err := httpio.InTime(r.Context(), s.conf.Node.Links)
	for i, v := range links.Views {
		links.Views[i].Error = httpio.Short(v.Error) // a peer may have chosen the words
	}
	return links, err
}

// getStats returns counters for benchmarks.
func (s *reports) getStats(r *http.Request) (any, error) {
	stats := s.conf.Node.Stats()
	stats.CPU, stats.RSS = cpu(), resident()
	stats.Allocations, stats.Allocated = allocated()
	return stats, nil
}

// resident returns the memory of this process in bytes (proc(5)), or 0 if unknown.
func resident() int64 {
	data, err := os.ReadFile("/proc/self/statm")
	if err != nil {
		return 0
	}
	fields := bytes.Fields(data)
	if len(fields) < 2 {
		return 0
	}
	pages, err := strconv.ParseInt(string(fields[1]), 10, 64)
	if err != nil {
		return 0
	}
	return pages * int64(os.Getpagesize())
}

func allocated() (count, size uint64) {
	sample := []metrics.Sample{{Name: "/gc/heap/allocs:objects"}, {Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64(), sample[1].Value.Uint64()
}
