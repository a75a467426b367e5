package faults

import (
	"bytes"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/topic"
)

// The checker accepts a good history, and names the promise that each doctored one breaks.
func TestDoctoredHistories(t *testing.T) {
	at := func(block uint64, v *value) client.Entry { return client.Entry{Block: block, Value: v.text} }
	receipt := func(h *history, v *value, block uint64) {
		h.submitted(h.begin("node 0", "node 0"), v, client.Receipt{Block: block}, nil)
	}
	gone := &client.Error{Status: http.StatusGone}
	type log = []client.Entry
	// Each case follows a receipt for a in block 2, and returns the rest of the final log. b was submitted before that receipt.
	for name, c := range map[string]struct {
		broken string
		goOn   func(h *history, a, b *value) log
	}{
		"values that overlap come in any order": {"", func(h *history, _, b *value) log { receipt(h, b, 1); return log{at(1, b)} }},
		"another node is behind":                {"", func(h *history, _, _ *value) log { h.height(h.begin("node 1", "node 1"), 0, false); return nil }},
		"an unsettled value is in the log": {"", func(h *history, _, b *value) log {
			h.submitted(request{}, b, client.Receipt{}, &client.Unsettled{Err: gone})
			return log{at(3, b)}
		}},
		"a value twice":              {"exactly once", func(_ *history, a, _ *value) log { return log{at(3, a)} }},
		"a second receipt elsewhere": {"exactly once", func(h *history, a, _ *value) log { receipt(h, a, 3); return nil }},
		"410 for a value in the log": {"exactly once", func(h *history, a, _ *value) log { h.submitted(request{}, a, client.Receipt{}, gone); return nil }},
		"a refused value in the log": {"exactly once", func(h *history, _, b *value) log {
			h.submitted(request{}, b, client.Receipt{}, errors.New("no"))
			return log{at(3, b)}
		}},
		"two values at one position": {"agreement", func(h *history, _, b *value) log { h.entry("node 1", at(2, b)); return nil }},
		"a page with a gap": {"agreement", func(h *history, _, _ *value) log {
			h.page(request{}, client.Position{Block: 1}, client.Page{Next: client.Position{Block: 3}, Height: 2}, false)
			return nil
		}},
		"a copy forgets what it has shown": {"durability", func(h *history, a, _ *value) log {
			h.page(request{by: "follower"}, client.Position{Block: 1}, client.Page{Values: log{at(2, a)}, Next: client.Position{Block: 3}, Height: 2}, false)
			h.checkKept("follower", nil)
			return nil
		}},
		"a receipt for nothing":   {"durability", func(h *history, _, b *value) log { receipt(h, b, 3); return nil }},
		"a node goes back":        {"durability", func(h *history, _, _ *value) log { h.height(h.begin("node 0", "node 0"), 1, false); return nil }},
		"a stale fresh read":      {"fresh reads", func(h *history, _, _ *value) log { h.height(h.begin("node 1", "node 1"), 1, true); return nil }},
		"a later value overtakes": {"order", func(h *history, _, _ *value) log { v := h.newValue(nil); receipt(h, v, 1); return log{at(1, v)} }},
		"a height from the future": {"order", func(h *history, _, _ *value) log {
			h.height(request{}, 9, true)
			receipt(h, h.newValue(nil), 3)
			return nil
		}},
		"a changed byte":          {"integrity", func(_ *history, _, b *value) log { return log{{Block: 3, Value: append(b.text, '!')}} }},
		"an opening that is lost": {"integrity", func(*history, *value, *value) log { return log{{Block: 3, Sealed: api.SealedLost}} }},
		"an open text that is shut": {"sealed values", func(h *history, _, _ *value) log {
			h.entry("node 1", client.Entry{Block: 2, Sealed: api.SealedExpired})
			return nil
		}},
	} {
		h := newHistory()
		a, b := h.newValue(nil), h.newValue(nil)
		receipt(h, a, 2)
		final := append(c.goOn(h, a, b), at(2, a))
		for _, e := range final {
			h.entry("node 3", e)
		}
		h.conclude(final)
		wantViolation(t, name, h, c.broken)
	}
}

// wantViolation fails unless a history breaks this promise, or none if that is "".
func wantViolation(t *testing.T, name string, h *history, broken string) {
	t.Helper()
	found := slices.ContainsFunc(h.violations, func(v string) bool { return strings.HasPrefix(v, broken+":") })
	if broken == "" && len(h.violations) > 0 || broken != "" && !found {
		t.Errorf("%s: %q, want %q", name, h.violations, broken)
	}
}

// The checker accepts the true answers about a small log, and no doctored ones.
func TestDoctoredTopics(t *testing.T) {
	type story struct {
		*history
		entries     []*entry // see [workload.script]
		log         []client.Entry
		receipts    []api.TopicReceipt
		page        api.TopicPage
		list        api.TopicList
		lastWithout uint64
	}
	wins := func(s *story, i int, number uint64) {
		s.receipts[i].Outcome, s.receipts[i].Number, s.receipts[i].Count = api.EntryAppended, number, number
	}
	for name, c := range map[string]struct {
		broken string
		doctor func(*story)
	}{
		"nothing is doctored":    {"", func(*story) {}},
		"a replay in the log":    {"", func(s *story) { s.log = append(s.log, client.Entry{Block: 9, Value: s.log[0].Value}) }},
		"an older page":          {"", func(s *story) { s.page.Height, s.page.Count, s.page.Entries = 4, 1, s.page.Entries[:1] }},
		"a gap":                  {"topics", func(s *story) { wins(s, 4, 3) }},
		"two winners":            {"topics", func(s *story) { wins(s, 1, 1) }},
		"no winner":              {"topics", func(s *story) { s.receipts[0].Outcome = api.EntryConditionFailed }},
		"a writer too early":     {"topics", func(s *story) { wins(s, 2, 2) }},
		"a removed writer":       {"topics", func(s *story) { wins(s, 7, 3) }},
		"a change by a writer":   {"topics", func(s *story) { s.receipts[5].Outcome = api.EntryChanged }},
		"a wrong present count":  {"topics", func(s *story) { s.receipts[1].Count = 0 }},
		"a receipt for nothing":  {"topics", func(s *story) { s.log = s.log[:7] }},
		"a forgery counts":       {"topics", func(s *story) { s.entries[0].forged = true }},
		"one before the upgrade": {"topics", func(s *story) { s.lastWithout = 1 }},
		"a retry is judged anew": {"topics", func(s *story) {
			s.log = append(s.log, client.Entry{Block: 9, Value: s.log[2].Value})
			s.appended(request{}, s.entries[2:3], []api.TopicReceipt{s.receipts[2]}, nil)
			s.receipts[2].Block, s.receipts[2].Count = 9, 2
		}},
		"a hidden entry":   {"topics", func(s *story) { s.page.Count, s.page.Entries = 1, s.page.Entries[:1] }},
		"another entry":    {"topics", func(s *story) { s.page.Entries[1].Digest = s.entries[2].Digest() }},
		"another order":    {"topics", func(s *story) { slices.Reverse(s.page.Entries) }},
		"another owner":    {"topics", func(s *story) { s.page.Entries[0].Policy = &topic.Policy{Owner: s.entries[1].Writer} }},
		"a hidden topic":   {"topics", func(s *story) { s.list.Topics = nil }},
		"an older policy":  {"topics", func(s *story) { s.list.Topics[0].Version-- }},
		"another time":     {"agreement", func(s *story) { s.page.Entries[0].Time++ }},
		"a refused entry":  {"exactly once", func(s *story) { s.entries, s.receipts = s.entries[:7], s.receipts[:7] }},
		"a stale read":     {"fresh reads", func(s *story) { s.topicPage(request{end: sighting{end: client.Position{Block: 10}}}, s.page, true) }},
		"an entry too old": {"order", func(s *story) { s.entries[0].after.end.Block = 2 }},
	} {
		s := &story{history: newHistory()}
		s.entries = newWorkload(s.history, bft.Hash{1}).script()[:8]
		const yes, changed, no, failed = api.EntryAppended, api.EntryChanged, api.EntryNotAllowed, api.EntryConditionFailed
		owner := topic.Policy{Owner: s.entries[0].Writer}
		s.page = api.TopicPage{Topic: s.entries[0].Topic, Height: 8, Count: 2}
		s.list = api.TopicList{Height: 8, Topics: []api.Topic{{Name: s.page.Topic, Count: 2, Version: 3, Policy: owner}}}
		for i, outcome := range []api.Outcome{yes, failed, no, changed, yes, no, changed, no} {
			e, r := s.entries[i], api.TopicReceipt{Topic: s.page.Topic, Outcome: outcome, Count: uint64(1 + i/4), Block: uint64(1 + i)}
			if r.Digest = e.Digest(); outcome == yes {
				r.Number = r.Count
				s.page.Entries = append(s.page.Entries, api.TopicEntry{Number: r.Number, Block: r.Block, Writer: e.Writer, Digest: r.Digest})
			}
			s.log, s.receipts = append(s.log, client.Entry{Block: r.Block, Value: e.Encode()}), append(s.receipts, r)
		}
		s.page.Entries[0].Policy = &owner
		c.doctor(s)
		s.appended(request{}, s.entries, s.receipts, nil)
		s.topicPage(request{}, s.page, false)
		s.topicNames(request{}, listAfter{TopicList: s.list})
		s.checkTopics(s.log, s.lastWithout)
		wantViolation(t, name, s.history, c.broken)
	}
}

func TestDoctoredAcceptances(t *testing.T) {
	for name, c := range map[string]struct {
		broken                             string
		logged, probed, expired, lostStore bool
	}{
		"it is in the log":                         {logged: true, probed: true},
		"its node is cut off until it has expired": {expired: true},
		"its node loses the store":                 {probed: true, lostStore: true},
		"it vanishes":                              {broken: "liveness"},
		"it expires at a node that is in touch":    {broken: "liveness", probed: true, expired: true},
	} {
		h := newHistory()
		a := &acceptance{value: h.newValue(nil), by: &target{store: "first"}, store: "first", probes: []*value{h.newValue(nil)}, expired: c.expired}
		if h.accepted = append(h.accepted, a); c.lostStore {
			a.by.store = "second"
		}
		var final []client.Entry
		for v, logged := range map[*value]bool{a.value: c.logged, a.probes[0]: c.probed} {
			if v.possible = true; logged {
				final = append(final, client.Entry{Block: 1, Index: uint64(len(final)), Value: v.text})
				h.entry("node 3", final[len(final)-1])
			}
		}
		h.conclude(final)
		wantViolation(t, name, h, c.broken)
	}
}

func TestDoctoredVotes(t *testing.T) {
	q, node := voteOn(1), request{by: "node 0", store: "first"}
	vote := func(h *history, r request, told, cast, beforeUpgrade bool) {
		h.voted(r, q, told, api.Decision{Vote: &cast}, beforeUpgrade)
	}
	// Each case follows an offer of yes.
	for name, c := range map[string]struct {
		broken string
		goOn   func(h *history)
	}{
		"a vote is repeated":             {"", func(h *history) { vote(h, node, true, true, true); vote(h, node, true, true, false) }},
		"a later vote ends with its era": {"", func(h *history) { vote(h, node, true, true, false); vote(h, node, false, false, false) }},
		"a vote is lost with the store": {"", func(h *history) {
			vote(h, node, true, true, true)
			vote(h, request{by: "node 0", store: "second"}, false, false, false)
		}},
		"a vote is turned around":          {"final votes", func(h *history) { vote(h, node, false, true, false) }},
		"another vote after the upgrade":   {"final votes", func(h *history) { vote(h, node, true, true, true); vote(h, node, false, false, false) }},
		"a status with another vote":       {"final votes", func(h *history) { vote(h, node, true, true, true); h.ballot(node, q, false, false) }},
		"an outcome that was offered":      {"", func(h *history) { h.outcome("node 0", q, "true") }},
		"an outcome that nobody voted for": {"validity", func(h *history) { h.outcome("node 0", q, "false") }},
		"two outcomes": {"one outcome", func(h *history) {
			h.offers[offer{q, "false"}]++
			h.outcome("node 0", q, "true")
			h.outcome("node 1", q, "false")
		}},
	} {
		h := newHistory()
		h.offers[offer{q, "true"}]++
		c.goOn(h)
		wantViolation(t, name, h, c.broken)
	}
}

// withLog returns a process that has written something.
func withLog(t *testing.T, log string) *process {
	p := &process{daemon: &daemon{log: filepath.Join(t.TempDir(), "log")}, target: &target{}, role: fragile}
	if err := os.WriteFile(p.log, []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	return p
}

// A damaged store is no excuse.
func TestDoctoredExits(t *testing.T) {
	for name, c := range map[string]struct{ broken, log string }{
		"a panic":           {"limits", "panic: index\n"},
		"a fatal error":     {"limits", "fatal error: fault\n"},
		"the node gives up": {"recovery", "abad: error: the store is damaged\n"},
	} {
		trial, p := &trial{h: newHistory()}, withLog(t, c.log)
		p.damaged = true
		trial.ended(p, errors.New("exit status 2"))
		wantViolation(t, name, trial.h, c.broken)
	}
}

func TestDoctoredContradictions(t *testing.T) {
	for name, c := range map[string]struct {
		broken              string
		rolledBack, wasAway bool
	}{
		"a rollback while the accuser is away": {"", true, true},
		"a rollback before its eyes":           {"recovery", true, false},
		"no rollback since all were back":      {"recovery", false, true},
	} {
		blamed, accuser := withLog(t, ""), withLog(t, "WARN peer misbehaves peer=0\n")
		blamed.rolledBack, accuser.wasAway = c.rolledBack, c.wasAway
		accuser.place = 1
		both := []*process{blamed, accuser}
		trial := &trial{h: newHistory(), processes: both, members: both}
		trial.checkLogs()
		wantViolation(t, name, trial.h, c.broken)
	}
}

func TestDoctoredRepairs(t *testing.T) {
	const rebuilt, lost = `level=WARN msg="building the index of topics again"`, `level=WARN msg="the store was rolled back: a peer has seen messages"`
	for name, c := range map[string]struct {
		broken, line        string
		damaged, recovering bool
	}{
		"a rebuilt index":       {broken: "integrity", line: rebuilt},
		"one after rot":         {line: rebuilt, damaged: true},
		"a store taken as lost": {broken: "integrity", line: lost},
		"one that was put back": {line: lost, recovering: true},
		"a peer's damage":       {line: `level=WARN msg="cannot fetch the log from a node" err="the store is damaged"`},
		"a panic after rot":     {broken: "integrity", line: `level=ERROR msg="api handler panicked"`, damaged: true},
	} {
		p := withLog(t, c.line+"\n")
		p.damaged, p.recovering = c.damaged, c.recovering
		trial := &trial{h: newHistory(), processes: []*process{p}}
		trial.checkLogs()
		wantViolation(t, name, trial.h, c.broken)
	}
}

// A reworded message would pass the checker unseen.
func TestTheDaemonStillLogsTheseTexts(t *testing.T) {
	binary := must(os.ReadFile(program))
	for _, text := range slices.Concat(repairs, alarms, accusations) {
		if !bytes.Contains(binary, []byte(text)) {
			t.Errorf("the daemon never says %q", text)
		}
	}
}
