package follow

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"net/http"
	"testing"
	"time"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/testing/apitest"
	"abad/internal/testing/tier"
	"abad/seal"
)

// A follower shows the same texts as the nodes, whatever its first peer says of openings. It keeps them, and gives them
// to other followers.
func TestOpenings(t *testing.T) {
	tier.Slow(t)
	c := apitest.StartCluster(t, 4, nil)
	key, height := config(t, c).Keys.Present, uint64(0)
	for _, text := range texts("bid", 3) {
		id := c.Nodes[0].Mempool.NewID()
		r, err := connect(t, c.URLs[0]).SubmitID(t.Context(), id, seal.New(key, id, []byte(text)))
		if err != nil {
			t.Fatal(err)
		}
		height = r.Block
	}
	saying := func(o api.Opening) lie {
		return func(w http.ResponseWriter, _ *http.Request, _ []byte) {
			json.NewEncoder(w).Encode(api.Openings{Openings: []api.Opening{o, o, o, o, o}})
		}
	}
	cert, err := connect(t, c.URLs[0]).Certificate(t.Context(), height)
	if err != nil {
		t.Fatal(err)
	}
	for name, tell := range map[string]lie{
		"another signature": saying(api.Opening{Signature: cert.Block}),
		"no point":          saying(api.Opening{Signature: hex.EncodeToString(make([]byte, 48))}),
		"lost":              saying(api.Opening{Lost: true}),
		"nothing":           silent,
	} {
		t.Run(name, func(t *testing.T) {
			lies := liar(t, c.URLs[3], func(w http.ResponseWriter, r *http.Request, honest []byte) {
				if r.URL.Path != "/v1/openings" {
					w.Write(honest)
					return
				}
				w.Header().Set("Content-Type", "application/json")
				tell(w, r, honest)
			})
			conf := config(t, c, lies, c.URLs[1])
			f, first, stop := run(t, conf)
			streamed(t, first, "bid", 3)
			same(t, c, f, first, height)
			_, second, _ := run(t, config(t, c, first.URL()))
			streamed(t, second, "bid", 3)
			stop()
			conf.Peers = conf.Peers[:1]
			_, again, _ := run(t, conf)
			streamed(t, again, "bid", 3)
		})
	}
}

func streamed(t *testing.T, from *client.Client, prefix string, n int) {
	t.Helper()
	want := texts(prefix, n)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for e, err := range from.Stream(ctx, api.Position{}) {
		if err != nil || e.Sealed != api.SealedOpen || string(e.Text) != want[0] {
			t.Fatalf("%q %q, %v; want %q", e.Sealed, e.Text, err, want[0])
		}
		if want = want[1:]; len(want) == 0 {
			return
		}
	}
}

// One node's word does not make an opening lost, even if the follower knows no other.
func TestOneNodeCannotLoseAnOpening(t *testing.T) {
	c := apitest.StartCluster(t, 4, nil)
	for peers, want := range map[int]int{1: 2, 2: 2, 4: 4} {
		f := Follower{conf: config(t, c), peers: make([]bft.ID, peers)}
		if got := f.unsealing().LossQuorum; got != want {
			t.Errorf("of %d peers, %d have to say so", peers, got)
		}
	}
}
