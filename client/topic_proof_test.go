package client_test

import (
	"net/http"
	"testing"

	"abad/api"
	"abad/client"
	"abad/coin"
	"abad/internal/testing/apitest"
	"abad/proof"
	"abad/topic"
)

func TestProveTopicWithOneNodeAndNoKey(t *testing.T) {
	cluster := apitest.StartCluster(t, 1, nil)
	awaitReady(t, cluster.URLs)
	key, err := coin.ParsePublicKey(cluster.Nodes[0].PublicKey())
	if err != nil {
		t.Fatal(err)
	}
	c := topicClient(t, client.Config{}, cluster.URLs...)
	for _, value := range []string{"a", "b", "c"} {
		if _, err := c.Append(t.Context(), writerNumber(1), topic.Entry{Topic: "audit", Value: []byte(value)}); err != nil {
			t.Fatal(err)
		}
	}
	r, values := proof.Range{From: 2}, ""
	if _, err := proof.CheckRange(key, r, c.ProveTopic(t.Context(), "audit", r), func(page api.TopicPage, _ proof.ProvedTopic) error {
		for _, e := range page.Entries {
			values += string(e.Value)
		}
		return nil
	}); err != nil || values != "bc" {
		t.Errorf("%q, %v", values, err)
	}

	forging := doctoring(t, cluster.URLs[0], http.MethodGet, func(p *api.TopicPage) { p.Height++ })
	for _, err := range topicClient(t, client.Config{}, forging).ProveTopic(t.Context(), "audit", r) {
		if proof.StepOf(err) != proof.StepBlock {
			t.Errorf("a page that does not fit its proof: %v", err)
		}
	}
}
