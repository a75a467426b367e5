//go:build browser

package page_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"abad/api"
	"abad/coin"
	"abad/internal/node"
	"abad/internal/testing/apitest"
	"abad/internal/testing/browser"
	"abad/proof"
	"abad/topic"
)

// downloaded checks the file of the page as abad verify does, and returns the values that it proves.
func downloaded(t *testing.T, p *browser.Tab, name string, c *apitest.Cluster, r proof.Range) (proved proof.ProvedTopic, values []string) {
	t.Helper()
	pages := func(yield func(proof.Page, error) bool) {
		for line := range bytes.Lines(p.Download("#download", name)) {
			var page proof.Page
			if err := json.Unmarshal(line, &page); !yield(page, err) {
				return
			}
		}
	}
	key := must(coin.ParsePublicKey(c.Nodes[0].PublicKey()))
	proved, err := proof.CheckRange(key, r, pages, func(page api.TopicPage, _ proof.ProvedTopic) error {
		for _, e := range page.Entries {
			if !page.Changes {
				values = append(values, string(e.Value))
			}
		}
		return nil
	})
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return proved, values
}

func TestDatesAndDownloads(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	var ahead atomic.Int64
	today := time.Now().UTC().Truncate(day)
	midnight := func(days int) time.Time { return today.Add(time.Duration(days) * day) }
	date := func(days int) string { return midnight(days).Format(time.DateOnly) }
	setDay := func(days int) { ahead.Store(int64(time.Until(midnight(days).Add(day / 2)))) }
	setDay(1)
	c, to := single(t, func(conf *node.Config) {
		conf.SetClock(func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) })
	})
	number := 0
	for i, count := range []int{3, 25, 180} { // together more than the page reads at once
		setDay(1 + i)
		var entries []*topic.Signed
		for range count {
			number++
			entries = append(entries, must(to.Sign(t.Context(), ann, topic.Entry{Topic: "firm/audit", Value: fmt.Appendf(nil, "invoice %d", number)})))
		}
		must(to.AppendSigned(t.Context(), entries...))
	}

	p := browser.Open(t, c.URLs[0]+"/#/topics/firm/audit")
	p.Zone("Europe/Berlin") // its abbreviation is one that only its own machines know
	if proved, values := downloaded(t, p, "firm_audit.proof.jsonl", c, proof.Range{}); !proved.Complete || len(values) != number {
		t.Errorf("the file has %d of %d entries; complete: %v", len(values), number, proved.Complete)
	}
	says(p, "the whole topic: 208 entries")
	says(p, "No value is missing from it")

	p.Eval(fmt.Sprintf(`document.querySelector("#since").value = %q, document.querySelector("#until").value = %q`, date(2), date(3)))
	p.Click(".dates button")
	shows(t, p, values, downFrom("invoice %d", 28, 9)...)
	shows(t, p, newer)
	if got := p.Eval(`document.querySelector("#found time").textContent`); !strings.HasPrefix(got, date(2)) || !strings.Contains(got, " GMT+") {
		t.Errorf("an entry of %s has the time %s", date(2), got)
	}
	p.Click("#prove")
	says(p, "(era 1) this list has 25 entries between these dates, and this page shows 20 of them without a gap. No value is missing")
	name, want := fmt.Sprintf("firm_audit-since-%s-until-%s.proof.jsonl", date(2), date(3)), downFrom("invoice %d", 28, 4)
	slices.Reverse(want)
	if _, values := downloaded(t, p, name, c, proof.Range{Since: midnight(2), Until: midnight(3)}); !slices.Equal(values, want) {
		t.Errorf("the file has %q", values)
	}
	says(p, "before "+date(3)+": 25 entries")
	pictures(t, p, "dates")
	p.Accessible("a topic between dates", 360)
	p.Click(older)
	shows(t, p, values, downFrom("invoice %d", 8, 4)...)
	shows(t, p, older)
	p.Click(newest)
	shows(t, p, values, downFrom("invoice %d", 28, 9)...)
	p.Click(oldest)
	shows(t, p, values, downFrom("invoice %d", 23, 4)...)

	for _, dates := range []string{"until=" + date(1), "since=" + date(4)} {
		visit(p, "#/topics/firm/audit?entry=7")
		shows(t, p, "#found .whole", "invoice 7")
		visit(p, "#/topics/firm/audit?"+dates)
		says(p, "There is no entry between these dates")
	}
	visit(p, "#/topics/firm/audit?until="+date(9))
	shows(t, p, values, downFrom("invoice %d", 208, 189)...)
	p.Click("#download")
	says(p, "the proof is not downloaded: the range has not ended")
	visit(p, "#/topics/firm/audit?entry=7")
	shows(t, p, "#found .whole", "invoice 7")
	if _, values := downloaded(t, p, "firm_audit-7.proof.jsonl", c, proof.Range{}); !slices.Equal(values, []string{"invoice 7"}) {
		t.Errorf("the file has %q", values)
	}
	p.Quiet()
}
