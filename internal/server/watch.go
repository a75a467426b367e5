package server

import (
	"errors"
	"net/http"
	"strconv"

	"abad/internal/logstore"
)

func (s *Server) getEpochs(r *http.Request) (any, error) {
	return inTime(r.Context(), s.conf.Node.Epochs)
}

func (s *Server) getEpoch(r *http.Request) (any, error) {
	epoch, err := strconv.ParseUint(r.PathValue("epoch"), 10, 64)
	if err != nil {
		return nil, problemf(http.StatusBadRequest, "%q is not an epoch", short(r.PathValue("epoch"))).
			withHint("an epoch has the number of its block, like /v1/epochs/12")
	}
	view, err := s.conf.Node.Epoch(epoch)
	if errors.Is(err, logstore.ErrNotFound) {
		return nil, problemf(http.StatusNotFound, "the votes of epoch %d are not remembered", epoch).
			withHint("a node remembers those of its newest blocks, since it started; /v1/epochs has the epochs under way")
	}
	return view, err
}

func (s *Server) getActivity(*http.Request) (any, error) { return s.conf.Node.Activity(), nil }

func (s *Server) getLinks(r *http.Request) (any, error) {
	links, err := inTime(r.Context(), s.conf.Node.Links)
	for i, v := range links.Views {
		links.Views[i].Error = short(v.Error) // a peer may have chosen the words
	}
	return links, err
}
