package data

import (
	"testing"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/coin"
	"abad/internal/testing/apitest"
)

// Other content has got into the log first under the id of a value. Only the true receipt holds.
func TestVerifyProvesThePlaceOfTheReceipt(t *testing.T) {
	cluster := apitest.StartCluster(t, 1, nil)
	n := cluster.Nodes[0]
	key, err := coin.ParsePublicKey(n.PublicKey())
	if err != nil {
		t.Fatal(err)
	}
	c, err := client.New(client.Config{URL: cluster.URLs[0]})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	put := func(id batch.ValueID, payload string) api.Receipt {
		r, err := n.Mempool.Submit(t.Context(), batch.Value{ID: id, Payload: []byte(payload)})
		if err != nil {
			t.Fatal(err)
		}
		return api.Receipt{Block: r.Block, Index: r.Index, ID: id}
	}
	id, s := n.Mempool.NewID(), &submitter{node: c, key: key}
	first, second, copied := put(id, "theirs"), put(id, "mine"), put(n.Mempool.NewID(), "theirs")
	if err := s.verify(t.Context(), second, []byte("mine")); err != nil {
		t.Errorf("the second value under an id: %v", err)
	}
	if err := s.verify(t.Context(), first, []byte("mine")); err == nil {
		t.Error("the receipt of other content holds")
	}
	if copied.ID = id; s.verify(t.Context(), copied, []byte("theirs")) == nil {
		t.Error("a receipt with a false position holds")
	}
}
