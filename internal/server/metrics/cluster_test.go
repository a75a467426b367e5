package metrics_test

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"testing"
	"time"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"abad/batch"
	"abad/internal/node"
	"abad/internal/server"
	"abad/internal/server/metrics"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
)

// generous ends a test that hangs. No test depends on timing.
const generous = 2 * time.Minute

// startCluster runs four nodes that serve their metrics, and waits until all are ready.
func startCluster(t *testing.T) *apitest.Cluster {
	t.Helper()
	var all []*metrics.Metrics
	c := apitest.StartClusterWith(t, 4, func(conf *node.Config) {
		all = append(all, metrics.New("1.2.3", "0123456789ab"))
		conf.Observers = all[conf.Self].Observers()
	}, func(i int, conf *server.Config) { conf.Metrics = all[i].Registry })
	for i, n := range c.Nodes {
		all[i].Watch(n)
		testnet.Eventually(t, "ready", func() bool {
			st, err := n.Status(t.Context())
			return err == nil && st.Ready && up(st) == len(c.Nodes)-1
		})
	}
	return c
}

func up(st node.Status) (count int) {
	for _, p := range st.Peers {
		if p.Up {
			count++
		}
	}
	return count
}

func submit(t *testing.T, n *node.Node, text string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), generous)
	defer cancel()
	if _, err := n.Mempool.Submit(ctx, batch.Value{ID: n.Mempool.NewID(), Payload: []byte(text)}); err != nil {
		t.Fatal(err)
	}
}

// page has the metrics of a node, as text and parsed.
type page struct {
	text     []byte
	families map[string]*dto.MetricFamily
}

// scrape reads /metrics through the API.
func scrape(t *testing.T, url string) page {
	t.Helper()
	resp, err := http.Get(url + "/metrics")
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		t.Fatalf("%s %s %v", resp.Status, text, err)
	}
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(bytes.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return page{text, families}
}

// answered scrapes until the driver of the node answers.
func answered(t *testing.T, url string) (p page) {
	t.Helper()
	testnet.Eventually(t, "an answer of the driver", func() bool {
		p = scrape(t, url)
		return p.sum(t, "abad_driver_answers") == 1
	})
	return p
}

// sum adds up all series of a metric that have these labels: name, value, ...
func (p page) sum(t *testing.T, name string, labels ...string) (sum float64) {
	t.Helper()
	f := p.families[name]
	if f == nil {
		t.Errorf("there is no metric %s", name)
	}
series:
	for _, m := range f.GetMetric() {
		has := make(map[string]string)
		for _, l := range m.Label {
			has[l.GetName()] = l.GetValue()
		}
		for i := 0; i < len(labels); i += 2 {
			if has[labels[i]] != labels[i+1] {
				continue series
			}
		}
		sum += m.GetCounter().GetValue() + m.GetGauge().GetValue() + m.GetHistogram().GetSampleSum()
	}
	return sum
}
