package client

import (
	"bytes"
	"context"
	"encoding/hex"
	"fmt"
	"net/http"

	"abad/api"
	"abad/batch"
	"abad/proof"
	"abad/seal"
)

// ErrIndexUnproved means that a value is proved to be in its block, but not at its index. Nodes of release 34f4a9ca and before
// prove no index, and some blocks of release fb49bce have none that can be proved. It is a [proof.ErrInvalid].
var ErrIndexUnproved = fmt.Errorf("%w for the index, only for the block", proof.ErrInvalid)

// Find returns what has become of a value: it is pending at a node, or the position of the first value with its id. That
// is the word of one node. The errors are those of [Client.Proof].
func (c *Client) Find(ctx context.Context, id batch.ValueID) (api.Value, error) {
	return findDocument(ctx, c, func(ctx context.Context, node *Client) (api.Value, error) { return node.stateOf(ctx, id) })
}

func (c *Client) stateOf(ctx context.Context, id batch.ValueID) (v api.Value, err error) {
	if err = c.get(ctx, c.freshly("/v1/values/"+id.String()), statusBounds, &v); err == nil && v.ID != id {
		err = c.protocol("value %s instead of value %s", v.ID, id)
	}
	return v, err
}

// Get returns the first value with an id. With [Config].Key, its position, its bytes and the text of a sealed one are
// proved; that it is the first one cannot be. The errors are those of [Client.Proof], and [ErrIndexUnproved] beside an
// entry of which all else is proved.
func (c *Client) Get(ctx context.Context, id batch.ValueID) (Entry, error) {
	var unproved Entry
	e, err := findDocument(ctx, c, func(ctx context.Context, node *Client) (Entry, error) {
		p, err := node.proofOf(ctx, id) // it has the value, and all releases serve it
		if err != nil {
			return Entry{}, err
		}
		e, err := node.entryOf(ctx, p)
		if err == ErrIndexUnproved {
			unproved = e
		}
		return e, err
	})
	if err != nil && unproved.Block > 0 {
		return unproved, ErrIndexUnproved
	}
	return e, err
}

// GetAt returns the value at a position. With [Config].Key it is proved, as in [Client.Get].
func (c *Client) GetAt(ctx context.Context, pos Position) (Entry, error) {
	return findDocument(ctx, c, func(ctx context.Context, node *Client) (Entry, error) {
		if c.trusted() == nil {
			return node.entryAt(ctx, pos)
		}
		p, err := node.proofAt(ctx, pos)
		if err != nil {
			return Entry{}, err
		}
		return node.entryOf(ctx, p)
	})
}

// entryAt reads a page, which all releases serve, if the node knows no positions.
func (c *Client) entryAt(ctx context.Context, pos Position) (e Entry, err error) {
	err = c.get(ctx, c.freshly("/v1/log/"+pos.String()), pageBounds, &e)
	if olderNode(err) {
		page, err := c.Page(ctx, pos, 1)
		if err == nil && (len(page.Values) == 0 || page.Values[0].Position() != pos) {
			err = &Error{Status: http.StatusNotFound, Code: api.CodeNotFound, Message: fmt.Sprintf("this node shows no value at %s", pos)}
		}
		if err != nil {
			return e, err
		}
		return page.Values[0], nil
	}
	if err == nil && e.Position() != pos {
		err = c.protocol("value %s instead of value %s", e.Position(), pos)
	}
	return e, err
}

// entryOf returns the entry of a proof that [Client.getProof] has returned.
func (c *Client) entryOf(ctx context.Context, p api.Proof) (Entry, error) {
	e := Entry{Block: p.Block, Index: p.Index, ID: p.ID, Value: p.Value}
	if seal.Is(p.Value) {
		shown, err := c.entryAt(ctx, e.Position())
		if err == nil {
			err = c.checkText(p, shown)
		}
		if err != nil {
			return Entry{}, err
		}
		e.Sealed, e.Text, e.Opening = shown.Sealed, shown.Text, shown.Opening
	}
	if c.trusted() != nil && len(p.IndexProof) == 0 {
		return e, ErrIndexUnproved
	}
	return e, nil
}

// checkText checks the text of a sealed value. That there is none is the node's word.
func (c *Client) checkText(p api.Proof, shown Entry) error {
	if shown.ID != p.ID {
		return c.protocol("value %s at %s, where its proof has value %s", shown.ID, shown.Position(), p.ID)
	}
	if c.trusted() == nil || shown.Sealed != api.SealedOpen && len(shown.Text) == 0 {
		return nil
	}
	opening, _ := hex.DecodeString(shown.Opening) // what is left of a bad one does not hold
	text, err := proof.CheckText(c.trusted(), p, opening)
	if err == nil && !bytes.Equal(text, shown.Text) {
		err = c.protocol("another text than that of sealed value %s", p.ID)
	}
	return err
}
