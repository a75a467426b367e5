package faults

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	drand "github.com/drand/kyber-bls12381"
	//lint:ignore SA1019 its aggregation is deprecated, which nobody uses here
	"github.com/drand/kyber/sign/bls"

	"abad/api"
	"abad/app"
	"abad/batch"
	"abad/client"
	"abad/internal/member/home"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/net/nettest"
	"abad/proof"
)

// With --keep-key a member is replaced, and then another one is added while a third is offline. Whoever knows
// only the first key notices nothing, also at the new members, which have never had a share of the first era.
func TestNobodyNoticesAKeptKey(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	m := &members{cluster: newCluster(t, 4)}
	m.startAll()
	m.ready(m.all()...)
	key, first := m.roster(0).Group.PublicKey(), m.nodes[3].home
	before := batch.Value{ID: m.nodes[0].client.NewID(), Payload: []byte("before")}
	if _, err := m.nodes[0].client.SubmitID(within(t), before.ID, before.Payload); err != nil {
		t.Fatal(err)
	}
	m.attest("early", 0, 1)
	m.attest("across", 0) // and another member says it after the changes
	early := m.dice(0)
	rolled := []app.Done{roll(t, early)}
	var chain api.Chain
	m.getJSON(0, "/info", &chain)

	m.kill(3)
	card := m.newcomer()
	m.nodes = slices.Delete(m.nodes, 3, 4)
	m.keepKey(2, []int{0, 1, 2}, "replace", "3", card)
	m.ready(m.all()...)
	m.kill(2)
	m.keepKey(3, []int{0, 1, 3}, "add", m.newcomer())
	m.start(2)
	m.inEra(3)
	m.ready(m.all()...)
	m.kill(1) // so the one that was offline and both new ones have to vote
	after := batch.Value{ID: m.nodes[4].client.NewID(), Payload: []byte("after")}
	last, err := m.nodes[4].client.SubmitID(within(t), after.ID, after.Payload)
	if err != nil {
		t.Fatal(err)
	}

	// The subtests share the cluster, and with it the test that its helpers fail.
	t.Run("proofs", func(t *testing.T) {
		for _, v := range []batch.Value{before, after} {
			var document api.Proof
			m.poll("a proof", func() (err error) { document, err = m.nodes[4].client.Proof(within(t), v.ID); return err })
			p, err := proof.Decode(document.Proof)
			if err != nil {
				t.Fatal(err)
			}
			p.Links = nil // as for a contract that knows one key, and nothing of eras
			if err := p.Verify(key, v); err != nil || document.Key != key.String() {
				t.Errorf("%s, by the key %.16s: %v", v.Payload, document.Key, err)
			}
		}
	})
	t.Run("beacons", func(t *testing.T) {
		var now api.Chain
		if m.getJSON(4, "/"+chain.Hash+"/info", &now); now.PublicKey != chain.PublicKey {
			t.Errorf("the chain is %+v, and was %+v", now, chain)
		}
		for round := uint64(1); round <= last.Block; round++ { // without a gap
			var b api.Beacon
			m.getJSON(4, fmt.Sprint("/", chain.Hash, "/public/", round), &b)
			if err := drandVerify(chain.PublicKey, round, b.Signature); err != nil || b.Round != round {
				t.Errorf("round %d is %+v: %v", round, b, err)
			}
		}
	})
	t.Run("attestations", func(t *testing.T) {
		m.attest("across", 4)
		m.attest("late", 3, 4)
		for _, topic := range []string{"early", "across", "late"} {
			at := 4
			if topic == "early" {
				at = 0 // the only one that is left of those who have said it
			}
			a, err := m.nodes[at].client.WaitAttestation(within(t), topic)
			if err == nil {
				err = proof.CheckAttestation(key, a)
			}
			if err != nil {
				t.Errorf("%s: %v", topic, err)
			}
		}
	})
	t.Run("applications", func(t *testing.T) {
		rolled = append(rolled, roll(t, early))
		late := m.dice(4) // which begins with the first block
		rolled = append(rolled, roll(t, late))
		var all []json.RawMessage
		if err := late.Ask(within(t), "rolls", &all); err != nil || len(all) != len(rolled) {
			t.Fatalf("%s, %v", all, err)
		}
		for i, done := range rolled {
			var c api.Certified
			m.getJSON(4, fmt.Sprint("/v1/blocks/", done.Block, "/certificate"), &c)
			want := fmt.Sprintf(`"%x"`, sha256.Sum256(fmt.Appendf(nil, "%s %s 0", c.Randomness, api.Position{Block: done.Block, Index: done.Index})))
			if err := drandVerify(key.String(), done.Block, c.Beacon); err != nil || string(all[i]) != want || string(done.Result) != want {
				t.Errorf("roll %d was %s, is %s at the late host, and %s by its beacon: %v", i, done.Result, all[i], want, err)
			}
		}
	})
	t.Run("followers", func(t *testing.T) {
		port := nettest.FreePorts(t, 1)
		api, err := client.New(client.Config{URL: fmt.Sprint("http://127.0.0.1:", port)})
		if err != nil {
			t.Fatal(err)
		}
		m.nodes[1].client, m.nodes[1].host = api, []string{
			program, "follow", "--home", filepath.Join(m.t.TempDir(), "copy"), "--port", fmt.Sprint(port), "--key", filepath.Join(first, home.ClusterFile), "--api", m.nodes[4].url,
		}
		m.start(1)
		m.oneLog()
	})
	t.Run("operators", func(t *testing.T) {
		want := fmt.Sprintf("the cluster has had the key %.16s... since era 1\n\nno membership change", key)
		if shown := command(t, "member", "--api", m.nodes[4].url); !strings.Contains(shown, want) {
			t.Errorf("abad member shows:\n%s", shown)
		}
		m.kill(2)
		command(t, "inspect", "--home", m.nodes[2].home) // checks all certificates and beacons
	})
}

// keepKey has some members want a change in which the last one joins, and waits until they are in the next era.
func (m *members) keepKey(era uint64, want []int, change string, args ...string) {
	m.t.Helper()
	joins := len(m.nodes) - 1
	there := &members{cluster: &cluster{t: m.t, nodes: []*daemon{m.nodes[joins]}}}
	for _, i := range want {
		command(m.t, append([]string{"member", change, "--home", m.nodes[i].home, "--keep-key"}, args...)...)
		there.nodes = append(there.nodes, m.nodes[i])
	}
	command(m.t, "join", "--home", m.nodes[joins].home, filepath.Join(m.nodes[want[0]].home, home.ChangeFile))
	m.start(joins)
	there.inEra(era)
}

// attest has some nodes say the same on a topic. If they are enough, it waits for the certificate.
func (c *cluster) attest(topic string, nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		if _, err := c.nodes[i].client.Attest(within(c.t), topic, []byte("so it is")); err != nil {
			c.t.Fatal(err)
		}
	}
	if len(nodes) > 1 {
		if _, err := c.nodes[nodes[0]].client.WaitAttestation(within(c.t), topic); err != nil {
			c.t.Fatal(err)
		}
	}
}

// getJSON waits for a document of a node.
func (c *cluster) getJSON(i int, path string, document any) {
	c.t.Helper()
	c.poll(path, func() error {
		resp, err := http.Get(c.nodes[i].url + path)
		if err != nil {
			return err
		}
		defer resp.Body.Close()
		if resp.StatusCode != http.StatusOK {
			return fmt.Errorf("status %s", resp.Status)
		}
		return json.NewDecoder(resp.Body).Decode(document)
	})
}

// drandVerify checks a beacon with drand's own code.
func drandVerify(key string, round uint64, signature string) error {
	both, err := hex.DecodeString(key + signature)
	if err != nil {
		return err
	}
	suite := drand.NewBLS12381SuiteWithDST([]byte("BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_"), nil)
	public := suite.G2().Point()
	if err := public.UnmarshalBinary(both[:len(key)/2]); err != nil {
		return err
	}
	digest := sha256.Sum256(binary.BigEndian.AppendUint64(nil, round))
	return bls.NewSchemeOnG1(suite).Verify(public, digest[:], both[len(key)/2:])
}

// dice is an application that keeps what it has rolled.
type dice struct{}

const rolls = app.Table[[]string]("rolls")

func (dice) Apply(tx *app.Tx, _ app.Command) (any, error) {
	all, _ := rolls.Get(tx, "all")
	rolled := fmt.Sprintf("%x", tx.Random())
	rolls.Put(tx, "all", append(all, rolled))
	return rolled, nil
}

func (dice) Ask(v app.View, _ string, _ url.Values) (any, error) {
	all, _ := rolls.Get(v, "all")
	return all, nil
}

// dice runs a host beside a node until the test ends, and returns the session of a user.
func (c *cluster) dice(i int) *app.Session {
	t := c.t
	t.Helper()
	host, err := app.NewHost(dice{}, app.Options{Name: "dice", Dir: t.TempDir(), Node: client.Config{URL: c.nodes[i].url}, Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	served := httptest.NewServer(host)
	t.Cleanup(func() { served.CloseClientConnections(); served.Close() })
	testnet.Go(t, host.Run)
	_, user, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	return app.NewSession(user, served.URL)
}

func roll(t *testing.T, user *app.Session) app.Done {
	t.Helper()
	done, err := user.Do(within(t), struct{}{})
	if err != nil {
		t.Fatal(err)
	}
	return done
}
