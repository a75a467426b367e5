package read

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"abad/api"
	"abad/batch"
	"abad/internal/httpio"
	"abad/internal/log/logstore"
	"abad/internal/server/form"
	"abad/ledger"
)

// GetValue returns the state of a value to a client that has its id but no receipt.
func (s *Service) GetValue(r *http.Request) (any, error) {
	id, err := pathID(r)
	if err != nil {
		return nil, err
	}
	place, err := s.find(r, id)
	if err == nil {
		return api.Value{ID: id, State: api.Decided, Block: place.Block, Index: place.Index, Others: place.Others}, nil
	}
	retry := mayBePrunedRetry(id, err)
	switch receipt, known, err := s.submitted(r.Context(), id); {
	case !known:
	case err == nil: // ahead of this node's log, or pruned
		return api.Value{ID: id, State: api.Decided, Block: receipt.Block, Index: receipt.Index}, nil
	case errors.Is(err, context.Canceled) && !retry:
		return api.Value{ID: id, State: api.Undecided}, nil
	}
	return nil, err
}

// mayBePrunedRetry reports whether an accepted value may be in a pruned block already, given the error of [Service.find]. An id
// without a birth counts as new once it is pruned.
func mayBePrunedRetry(id batch.ValueID, notFound error) bool {
	p, is := errors.AsType[*httpio.Problem](notFound)
	_, hasHeight := id.Height()
	return is && p.Code == api.CodePruned && (hasHeight || ledger.TimeOf(id.Birth()) > 0)
}

// find returns the first value with an id, or the answer for a client.
func (s *Service) find(r *http.Request, id batch.ValueID) (logstore.Receipt, error) {
	height := s.source.Height()
	place, err := httpio.InTime(r.Context(), func(ctx context.Context) (logstore.Receipt, error) { return s.source.Find(ctx, id) })
	switch {
	case errors.Is(err, logstore.ErrNotFound):
		return place, notInLog(r, id, height)
	case prunedForGood(err):
		return place, Pruned(s.source, err, fmt.Sprintf("value %s may have been", id)).WithHint("ask a node or follower that keeps all blocks")
	}
	return place, err
}

func pathID(r *http.Request) (id batch.ValueID, err error) {
	if id, err = batch.ParseID(r.PathValue("id")); err != nil {
		return id, httpio.Problemf(http.StatusBadRequest, "%q is not a value id: %s", httpio.Short(r.PathValue("id")), err)
	}
	return id, nil
}

// notInLog says that no block up to a height has a value. That it will never be there takes a 410 too.
func notInLog(r *http.Request, id batch.ValueID, height uint64) error {
	p := httpio.Problemf(http.StatusNotFound, "value %s is not in the log", id).WithHint("it can still be committed: send it again under its id; %s", form.WhenNewID)
	if _, fresh := FreshAt(r); !fresh {
		p.Text = fmt.Sprintf("value %s is not in any block up to %d", id, height)
		p.Hint = "other nodes may have later blocks, which a linearizable read (fresh) includes; " + p.Hint
	}
	p.Height = &height
	return p
}
