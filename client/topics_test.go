package client_test

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"abad/api"
	"abad/client"
	"abad/coin"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/proof"
	"abad/topic"
)

func writerNumber(number byte) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(append(make([]byte, 31), number))
}

func topicClient(t *testing.T, conf client.Config, urls ...string) *client.Client {
	t.Helper()
	conf.URL, conf.Others = urls[0], urls[1:]
	c, err := client.New(conf)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return c
}

// doctoring returns the address of a node that changes its answers to one method of the topics.
func doctoring[T any](t *testing.T, node, method string, change func(*T)) string {
	target, _ := url.Parse(node)
	s := httptest.NewServer(&httputil.ReverseProxy{
		Rewrite:      func(r *httputil.ProxyRequest) { r.SetURL(target) },
		ErrorHandler: func(http.ResponseWriter, *http.Request, error) {},
		ModifyResponse: func(resp *http.Response) error {
			if resp.Request.Method != method || !strings.HasPrefix(resp.Request.URL.Path, "/v1/topics") || resp.StatusCode != 200 {
				return nil
			}
			var document T
			err := errors.Join(json.NewDecoder(resp.Body).Decode(&document), resp.Body.Close())
			change(&document)
			data, _ := json.Marshal(document)
			resp.Body, resp.ContentLength = io.NopCloser(bytes.NewReader(data)), -1
			resp.Header.Del("Content-Length")
			return err
		},
	})
	t.Cleanup(s.Close)
	return s.URL
}

func readTopic(ctx context.Context, c *client.Client, q api.TopicQuery) (values string, err error) {
	for e, err := range c.Entries(ctx, q) {
		if err != nil {
			return values, err
		}
		values += string(e.Value)
	}
	return values, nil
}

func serveKey(_ int, conf *server.Config) {
	eras := api.Eras{Era: 1, Key: hex.EncodeToString(conf.Node.PublicKey()), Links: []byte{0xf6}}
	conf.Eras = func() (api.Eras, error) { return eras, nil }
}

// awaitReady is needed before a read with several nodes, which passes over those that are not ready.
func awaitReady(t *testing.T, urls []string) {
	for _, url := range urls {
		c := topicClient(t, client.Config{}, url)
		testnet.Eventually(t, "the node is ready", func() bool { s, _ := c.Status(t.Context()); return s.Ready })
	}
}

func TestALyingNodeIsCaught(t *testing.T) {
	tier.Slow(t)
	cluster := apitest.StartCluster(t, 4, serveKey)
	awaitReady(t, cluster.URLs)
	key, _ := coin.ParsePublicKey(cluster.Nodes[0].PublicKey())
	honest, q := topicClient(t, client.Config{Key: key}, cluster.URLs[0]), api.TopicQuery{Topic: "audit"}
	var old api.TopicPage
	for _, value := range []string{"a", "b", "c"} {
		old, _ = honest.TopicPage(t.Context(), q)
		if _, err := honest.Append(t.Context(), writerNumber(1), topic.Entry{Topic: "audit", Value: []byte(value)}); err != nil {
			t.Fatal(err)
		}
	}
	for _, url := range cluster.URLs { // so that none is behind
		if got, err := readTopic(t.Context(), topicClient(t, client.Config{Fresh: true}, url), q); got != "abc" || err != nil {
			t.Fatal(got, err)
		}
	}
	stranger, _ := honest.Sign(t.Context(), writerNumber(2), topic.Entry{Topic: "audit", Value: []byte("x")})
	renumber := func(p *api.TopicPage) {
		for i := range p.Entries {
			p.Entries[i].Number, p.Entries[i].Block = uint64(i+1), uint64(i+1)
		}
		p.Count = uint64(len(p.Entries))
	}
	for name, lie := range map[string]struct {
		change   func(*api.TopicPage)
		needsKey bool
	}{
		"changes a value":  {change: func(p *api.TopicPage) { p.Entries[1].Value = []byte("x") }},
		"changes a writer": {change: func(p *api.TopicPage) { p.Entries[1].Writer = stranger.Writer }},
		"leaves a gap":     {change: func(p *api.TopicPage) { p.Entries = slices.Delete(p.Entries, 1, 2) }},
		"hides one":        {func(p *api.TopicPage) { p.Entries = slices.Delete(p.Entries, 1, 2); renumber(p) }, true},
		"hides the last":   {func(p *api.TopicPage) { p.Entries = p.Entries[:2]; renumber(p) }, true},
		"hides all":        {func(p *api.TopicPage) { p.Entries = nil; renumber(p) }, true},
		"reorders":         {func(p *api.TopicPage) { slices.Reverse(p.Entries[1:]); renumber(p) }, true},
		"repeats one":      {func(p *api.TopicPage) { p.Entries = append(p.Entries, p.Entries[1]); renumber(p) }, true},
		"adds a pruned one": {func(p *api.TopicPage) {
			p.Entries = append(p.Entries, api.TopicEntry{Writer: p.Entries[0].Writer, Pruned: true})
			renumber(p)
		}, true},
		"adds a stranger's": {func(p *api.TopicPage) {
			e := api.TopicEntry{Writer: stranger.Writer, Digest: stranger.Digest(), Signature: stranger.Armor()}
			e.Header, e.Value = stranger.Split()
			p.Entries = append(p.Entries, e)
			renumber(p)
		}, true},
	} {
		liar := doctoring(t, cluster.URLs[0], http.MethodGet, lie.change)
		if got, err := readTopic(t.Context(), topicClient(t, client.Config{Key: key}, liar), q); got != "" || !errors.Is(err, proof.ErrInvalid) {
			t.Errorf("it %s: %q, %v", name, got, err)
		}
		if got, err := readTopic(t.Context(), topicClient(t, client.Config{}, liar), q); errors.Is(err, proof.ErrInvalid) == lie.needsKey {
			t.Errorf("it %s, without a key: %q, %v", name, got, err)
		}
		several := topicClient(t, client.Config{}, append([]string{liar}, cluster.URLs[1:]...)...)
		if got, err := readTopic(t.Context(), several, q); got != "abc" || err != nil {
			t.Errorf("one of four %s, without a key: %q, %v", name, got, err)
		}
	}
	for name, change := range map[string]func(*api.TopicPage){
		"hides one":          func(p *api.TopicPage) { p.Entries = p.Entries[1:]; renumber(p) },
		"proves an old page": func(p *api.TopicPage) { *p = old },
		"claims to prune": func(p *api.TopicPage) {
			e := &p.Entries[1]
			e.Pruned, e.Header, e.Value, e.Signature = true, "", nil, ""
		},
	} {
		urls := append([]string{doctoring(t, cluster.URLs[0], http.MethodGet, change)}, cluster.URLs[1:]...)
		if got, err := readTopic(t.Context(), topicClient(t, client.Config{Fresh: true}, urls...), q); got != "abc" || err != nil {
			t.Errorf("one of four %s: %q, %v", name, got, err)
		}
	}
}

// One of the two racers asks a node that tells everybody that they have won.
func TestEachRaceHasOneWinner(t *testing.T) {
	tier.Slow(t)
	cluster := apitest.StartCluster(t, 4, serveKey)
	awaitReady(t, cluster.URLs)
	flatterer := doctoring(t, cluster.URLs[0], http.MethodPost, func(a *api.Appended) { a.Receipts[0].Outcome, a.Receipts[0].Number = api.EntryAppended, 1 })
	racers := []*client.Client{topicClient(t, client.Config{}, append([]string{flatterer}, cluster.URLs[1:]...)...), topicClient(t, client.Config{}, cluster.URLs[1])}
	for race := range 30 {
		claim, errs := topic.Entry{Topic: fmt.Sprint("names/", race), Value: []byte("mine"), IfCount: new(uint64)}, make([]error, 2)
		var racing sync.WaitGroup
		for i, c := range racers {
			racing.Go(func() { _, errs[i] = c.Append(t.Context(), writerNumber(byte(i)), claim) })
		}
		racing.Wait()
		winner := slices.Index(errs, nil)
		if winner < 0 || !errors.Is(errs[1-winner], topic.ErrConditionFailed) {
			t.Fatalf("race %d: %v", race, errs)
		}
		owner, _ := topic.KeyOf(writerNumber(byte(winner)))
		if got, err := racers[1].Topic(t.Context(), claim.Topic); err != nil || got.Count != 1 || got.Policy.Owner != owner {
			t.Fatalf("race %d: %+v, %v", race, got, err)
		}
	}
	count := 0
	for _, err := range racers[0].Topics(t.Context(), "names/1") {
		if count++; err != nil {
			t.Fatal(err)
		}
	}
	if _, err := racers[0].Topic(t.Context(), "names"); count != 11 || !errors.Is(err, client.ErrNoTopic) {
		t.Errorf("%d topics, %v", count, err)
	}
}

func TestFollowTopicThroughAKill(t *testing.T) {
	cluster := apitest.StartCluster(t, 4, nil)
	key, _ := coin.ParsePublicKey(cluster.Nodes[0].PublicKey())
	c := topicClient(t, client.Config{Key: key}, cluster.URLs...)
	write := func(count int) {
		var entries []*topic.Signed
		for i := range count {
			e, _ := c.Sign(t.Context(), writerNumber(1), topic.Entry{Topic: "audit", Value: fmt.Append(nil, i)})
			entries = append(entries, e)
		}
		receipts, err := c.AppendSigned(t.Context(), entries...)
		if err != nil || receipts[count-1].Number != receipts[0].Number+uint64(count-1) {
			t.Fatal(receipts, err)
		}
	}
	write(40)
	next := uint64(3)
	for e, err := range c.FollowTopic(t.Context(), api.TopicQuery{Topic: "audit", From: next, Limit: 17}) {
		if err != nil || e.Number != next {
			t.Fatalf("entry %d: %d, %v", next, e.Number, err)
		}
		switch next++; e.Number {
		case 40:
			cluster.Kill(0)
			write(5)
		case 45:
			return
		}
	}
}

// The first address says that it is of another cluster, where the writer's key may count too.
func TestOneNodeCannotChooseTheCluster(t *testing.T) {
	cluster := apitest.StartCluster(t, 4, nil)
	other := apitest.StartCluster(t, 1, nil)
	c := topicClient(t, client.Config{}, append([]string{other.URLs[0]}, cluster.URLs[1:]...)...)
	e := topic.Entry{Topic: "audit", Value: []byte("x")}
	if signed, err := c.Sign(t.Context(), writerNumber(1), e); err != nil || signed.Cluster != cluster.Nodes[0].Cluster() {
		t.Fatal(signed, err)
	}
	alone := topicClient(t, client.Config{Attempts: 1}, other.URLs[0], "http://127.0.0.1:1")
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if signed, err := alone.Sign(ctx, writerNumber(1), e); err == nil {
		t.Errorf("it is signed for cluster %s, on the word of one node", signed.Cluster.Short())
	}
}

// The first address reports a key of its own. Later only the last one responds, like an archive.
func TestOneNodeCannotChooseTheKeyOfPages(t *testing.T) {
	other := apitest.StartCluster(t, 1, nil)
	cluster := apitest.StartCluster(t, 4, func(i int, conf *server.Config) {
		if serveKey(i, conf); i == 0 {
			conf.Eras = func() (api.Eras, error) {
				return api.Eras{Era: 1, Key: hex.EncodeToString(other.Nodes[0].PublicKey())}, nil
			}
		}
	})
	awaitReady(t, cluster.URLs)
	q, key := api.TopicQuery{Topic: "audit"}, hex.EncodeToString(cluster.Nodes[0].PublicKey())
	if page, err := topicClient(t, client.Config{}, cluster.URLs...).TopicPage(t.Context(), q); err != nil || page.Key != key {
		t.Fatal(page, err)
	}
	boasting := doctoring(t, cluster.URLs[0], http.MethodGet, func(p *api.TopicPage) { p.Proof = []byte("proof") })
	if page, err := topicClient(t, client.Config{}, boasting).TopicPage(t.Context(), q); err != nil || page.Proof != nil {
		t.Errorf("a page has a proof that nobody has checked: %+v, %v", page, err)
	}
	for i := range 3 {
		cluster.Kill(i)
	}
	if _, err := topicClient(t, client.Config{}, cluster.URLs...).TopicPage(t.Context(), q); !strings.Contains(client.Hint(err), "supply the key") {
		t.Errorf("with one node of four: %v", err)
	}
}

// Nodes of 0.4.0 name no era in their pages.
func TestFollowTopicPagesWithoutEras(t *testing.T) {
	cluster := apitest.StartCluster(t, 1, nil)
	awaitReady(t, cluster.URLs)
	c := topicClient(t, client.Config{}, doctoring(t, cluster.URLs[0], http.MethodGet, func(p *api.TopicPage) { p.Era = 0 }))
	write := func() {
		if _, err := c.Append(t.Context(), writerNumber(1), topic.Entry{Topic: "audit", Value: []byte("paid")}); err != nil {
			t.Fatal(err)
		}
	}
	write()
	for page, err := range c.FollowTopicPages(t.Context(), api.TopicQuery{Topic: "audit"}) {
		if err != nil {
			t.Fatal(err)
		} else if page.Count > 1 {
			return
		}
		write()
	}
}
