package app

import (
	"fmt"
	"net/url"
	"os"
	"testing"

	"abad"
	"abad/bft"
	"abad/client"
	"abad/internal/member/home"
	"abad/internal/testing/testnet"
)

// stamps counts its commands, and says who has sent each one.
type stamps struct{}

func (stamps) Apply(tx *Tx, c Command) (any, error) {
	tx.Set("seen", fmt.Append(tx.Get("seen"), Reopenings(tx)))
	tx.Say(fmt.Sprint(len(tx.Get("seen")), "/", Reopenings(tx)), c.Body)
	return nil, nil
}

func (stamps) Ask(v View, _ string, _ url.Values) (any, error) {
	return fmt.Sprintf("%s, now %d", v.Get("seen"), Reopenings(v)), nil
}

// A real node is reopened twice: after its last block, and then without any. Each host reads the log from its beginning.
func TestTopicsOfAReopenedLog(t *testing.T) {
	homes, err := abad.NewCluster(t.TempDir(), 1)
	if err != nil {
		t.Fatal(err)
	}
	for i, era := range []struct{ before, after, topic string }{
		{", now 0", "0, now 0", "1/0"},
		{"0, now 1", "01, now 1", "2/1"},
		{", now 2", "2, now 2", "1/2"},
	} {
		var last bft.Tip
		t.Run(fmt.Sprint("era ", i+1), func(t *testing.T) {
			conf := client.Config{URL: runNode(t, homes[0])}
			node, err := client.New(conf)
			if err != nil {
				t.Fatal(err)
			}
			defer node.Close()
			host, _ := startHost(t, stamps{}, Options{Node: conf})
			sees := func(want string) {
				t.Helper()
				testnet.Eventually(t, want, func() bool { return get(t, host+"/ask/") == fmt.Sprintf("200 %q\n", want) })
			}
			sees(era.before)
			do(t, NewSession(newKey(t), host), i)
			sees(era.after)
			if a, err := node.WaitAttestation(t.Context(), "tally/"+era.topic); err != nil || string(a.Value) != fmt.Sprint(i) {
				t.Fatalf("%+v, %v", a, err)
			}
			status, err := node.Status(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			last = bft.Tip{Height: status.Height, Hash: status.Hash}
		})
		h, err := home.Load(homes[0])
		if err == nil && i > 0 {
			last, err = bft.Tip{}, os.RemoveAll(h.Data())
		}
		if err == nil {
			err = h.Reopen(append(h.Roster.Ended, last))
		}
		if err != nil || t.Failed() {
			t.Fatal(err)
		}
	}
}
