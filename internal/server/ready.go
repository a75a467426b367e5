package server

import (
	"context"
	"net/http"
	"strings"

	"abad/api"
	"abad/internal/node"
)

// getHealth answers as long as the process works, whatever the state of the node. Supervisors
// restart the process by this, and must not do so when peers are down.
func (s *Server) getHealth(w *reply, r *http.Request) error {
	answer(w, http.StatusOK, map[string]bool{"alive": true})
	return nil
}

// getReady says whether the node can decide, and otherwise why not. It never asks peers, because
// frequent probes should not cost them anything.
//
// It has no limit, so a probe gets its answer however much others ask. Simultaneous requests share
// one status.
func (s *Server) getReady(w *reply, r *http.Request) error {
	looked := s.probes.DoChan("", func() (any, error) { return s.status(context.WithoutCancel(r.Context())) })
	var st node.Status
	var err error
	select {
	case look := <-looked:
		st, err = look.Val.(node.Status), look.Err
	case <-r.Context().Done():
		err = r.Context().Err()
	}
	if err != nil {
		p := explain(err)
		if p == nil {
			return err // for instance because the client has gone
		}
		answerUnready(w, api.Ready{Checks: []api.ReadyCheck{{Name: "driver", Text: p.text}}}, p.text, p.hint)
		return nil
	}
	document := api.Ready{Ready: st.Ready, Checks: append([]api.ReadyCheck{{Name: "driver", OK: true, Text: "the node answers"}}, st.Checks...)}
	if document.Ready {
		answer(w, http.StatusOK, document)
		return nil
	}
	answerUnready(w, document, "not ready: "+strings.Join(st.Unready, "; "),
		"it becomes ready by itself once enough nodes see each other; abad status says who is missing")
	return nil
}

func answerUnready(w *reply, document api.Ready, text, hint string) {
	document.Error = &api.Error{Error: text, Hint: hint, RequestID: w.id}
	answer(w, http.StatusServiceUnavailable, document)
}
