package survey

import (
	"bytes"
	"crypto/tls"
	"errors"
	"fmt"
	"strings"
	"testing"

	"abad/api"
	"abad/bft"
	"abad/client"
)

// healthy returns the survey of a cluster without problems.
func healthy(n int) Survey {
	s := Survey{Hashes: make([]bft.Hash, n), Common: 7}
	for i := range n {
		st := api.Status{Node: bft.ID(i), Nodes: n, Faulty: (n - 1) / 3, Height: 7, Certified: 7, Ready: true, Cluster: bft.Hash{1}, Era: 1}
		for j := range n {
			if j != i {
				st.Peers = append(st.Peers, api.Peer{Node: bft.ID(j), Up: true, RTT: float64(1 + j)})
			}
		}
		s.Hashes[i] = bft.Hash{9}
		s.Answers = append(s.Answers, Answer{Name: fmt.Sprintf("http://node%d", i), Node: i, Status: st})
	}
	return s
}

func (s *Survey) silence(node int) {
	s.Answers[node].Err, s.Answers[node].Status = errors.New("no answer"), api.Status{}
	s.Hashes[node] = bft.Hash{}
	for i := range s.Answers {
		if s.Answers[i].Err == nil {
			s.setPeer(i, node, func(p *api.Peer) { p.Up = false })
		}
	}
}

func (s *Survey) setPeer(of, node int, set func(*api.Peer)) {
	peers := s.Answers[of].Status.Peers
	for i := range peers {
		if int(peers[i].Node) == node {
			set(&peers[i])
		}
	}
}

func TestProblems(t *testing.T) {
	for _, c := range []struct {
		name    string
		spoil   func(*Survey)
		want    string // beginning of the first problem; "" if there is none
		count   int
		verdict string
	}{
		{"healthy", func(s *Survey) {}, "", 0, "healthy: 1 more node may fail"},
		{"one down", func(s *Survey) { s.silence(3) }, "node 3 does not answer: no answer, and no node is connected to it", 1, "degraded, 1 problem: no further node may fail"},
		{"two down", func(s *Survey) { s.silence(3); s.silence(1) }, "node 1 does not answer", 2, "broken, 2 problems: 2 of 4 nodes are unhealthy, and the cluster tolerates 1"},
		{"API away", func(s *Survey) { s.Answers[2].Err = errors.New("x") }, "node 2 does not answer: x (3 of 3 nodes are connected to it: only its API", 1, "degraded, 1 problem: no further node may fail"},
		{"replaced", func(s *Survey) {
			for i := range s.Answers {
				s.Answers[i].Status.Era = 2
			}
			s.Answers[2].Err = errors.New("x")
		}, "node 2 does not answer: x (3 of 3 nodes are connected to it: only its API is unreachable, it has just gone down, or it was replaced", 1, ""},
		{"cut link", func(s *Survey) {
			s.setPeer(0, 2, func(p *api.Peer) { p.Up, p.Error = false, "time\nout" })
		}, `no connection between nodes 0 and 2: "time\nout"`, 1, "degraded, 1 problem: 1 more node may fail"},
		{"fork", func(s *Survey) { s.Hashes[2] = bft.Hash{8} }, "fork detected: block 7 is 09000000 at node 0 and 08000000 at node 2", 1, "degraded, 1 problem: 1 more node may fail"},
		{"other cluster", func(s *Survey) { s.Answers[3].Status.Cluster = bft.Hash{2} }, "http://node3 is in cluster 02000000, and http://node0 in 01000000", 1, ""},
		{"other era", func(s *Survey) { s.Answers[3].Status.Era = 2 }, "node 3 is in era 2, and node 0 in 1", 1, ""},
		{"twice", func(s *Survey) { s.Answers[3] = s.Answers[0] }, "node 0 answers twice", 1, ""},
		{"not ready", func(s *Survey) {
			s.Answers[1].Status.Ready, s.Answers[1].Status.Unready = false, []string{"the store was lost", "it is behind"}
		}, "node 1 is not ready: the store was lost; it is behind", 1, ""},
		{"lost stores", func(s *Survey) {
			for i := range 2 {
				s.Answers[i].Status.Ready, s.Answers[i].Status.Silent, s.Answers[i].Status.Stuck = false, 12, true
			}
		}, "node 0 is not ready", 2, "broken, 2 problems: 2 of 4 nodes are unhealthy, and the cluster tolerates 1"},
		{"no topics", func(s *Survey) {
			s.Answers[2].Status.Topics = &api.TopicStatus{Trouble: "no records"}
		}, "node 2 has no topics: no records", 1, "degraded, 1 problem: 1 more node may fail"},
		{"uncertified", func(s *Survey) { s.Answers[0].Status.Height += MaxUncertified + 1 }, "node 0 has 129 blocks without a certificate", 1, ""},
		{"uncertified at the limit", func(s *Survey) { s.Answers[0].Status.Height += MaxUncertified }, "", 0, ""},
		{"liar seen by f+1", func(s *Survey) {
			for _, by := range []int{0, 2} {
				s.setPeer(by, 3, func(p *api.Peer) { p.Faults = 5 })
			}
		}, "node 3 violated the protocol: nodes 0, 2 counted 10 invalid messages", 1, "degraded, 1 problem: no further node may fail"},
		{"liar seen by f", func(s *Survey) {
			s.setPeer(0, 3, func(p *api.Peer) { p.Faults = 5 })
		}, "node 3 violated the protocol, or is falsely accused: node 0 counted 5 invalid messages", 1, "degraded, 1 problem: no further node may fail"},
		{"one accuses all", func(s *Survey) {
			for accused := 1; accused < 4; accused++ {
				s.setPeer(0, accused, func(p *api.Peer) { p.Faults = 5 })
			}
		}, "node 1 violated the protocol, or is falsely accused", 3, "degraded, 3 problems: no further node may fail"},
		{"the accused is stopped", func(s *Survey) {
			s.setPeer(0, 3, func(p *api.Peer) { p.Faults = 5 })
			s.silence(3)
		}, "node 3 does not answer", 2, "degraded, 2 problems: no further node may fail"},
		{"an accusation, and a third node is down", func(s *Survey) {
			s.setPeer(0, 1, func(p *api.Peer) { p.Faults = 5 })
			s.silence(3)
		}, "node 3 does not answer", 2, "broken, 2 problems: 2 of 4 nodes are unhealthy, and the cluster tolerates 1"},
		{"an accusation with the numbers of another era", func(s *Survey) {
			s.setPeer(2, 1, func(p *api.Peer) { p.Faults = 5 })
			s.Answers[2].Status.Era++
		}, "node 2 is in era", 1, "degraded, 1 problem: no further node may fail"},
		{"the accused claims to be alone", func(s *Survey) {
			s.setPeer(2, 0, func(p *api.Peer) { p.Faults = 5 })
			s.Answers[0] = healthy(1).Answers[0]
		}, "node 0 violated the protocol", 1, "degraded, 1 problem: no further node may fail"},
		{"the accused claims more members", func(s *Survey) {
			s.setPeer(2, 0, func(p *api.Peer) { p.Faults = 5 })
			s.Answers[0] = healthy(7).Answers[0]
		}, "node 0 violated the protocol", 1, "degraded, 1 problem: no further node may fail"},
		{"a damaged accusation", func(s *Survey) {
			s.Answers[2].Status.AccusationTrouble = "it is damaged"
		}, "node 2 reports: it is damaged", 1, "degraded, 1 problem: 1 more node may fail"},
		{"not asked and gone", func(s *Survey) {
			s.silence(3)
			s.Answers, s.Hashes = s.Answers[:3], s.Hashes[:3]
		}, "node 3 was not queried, and no node is connected to it", 1, "degraded, 1 problem: no further node may fail"},
		{"not asked and there", func(s *Survey) { s.Answers, s.Hashes = s.Answers[:3], s.Hashes[:3] }, "", 0, "healthy: 1 more node may fail"},
		{"two down by URLs", func(s *Survey) {
			s.silence(3)
			s.silence(1)
			s.Answers[1].Node, s.Answers[3].Node = -1, -1
			s.fillIndexes()
		}, "node 1 does not answer", 2, "broken, 2 problems: 2 of 4 nodes are unhealthy, and the cluster tolerates 1"},
		{"two down by URLs in no order", func(s *Survey) {
			s.silence(3)
			s.silence(1)
			s.Answers[1].Node, s.Answers[3].Node = -1, -1
			s.Answers[0], s.Answers[2] = s.Answers[2], s.Answers[0]
			s.fillIndexes()
		}, "http://node1 does not answer", 2, "broken, 2 problems: 2 of 4 nodes are unhealthy, and the cluster tolerates 1"},
		{"the others are short of them", func(s *Survey) {
			s.silence(3)
			s.silence(1)
			s.Answers[0].Status.Ready, s.Answers[2].Status.Ready = false, false
		}, "node 1 does not answer", 4, "broken, 4 problems: 2 of 4 nodes are unhealthy, and the cluster tolerates 1"},
		{"cut off", func(s *Survey) {
			for i := range 3 {
				s.setPeer(i, 3, func(p *api.Peer) { p.Up = false })
				s.setPeer(3, i, func(p *api.Peer) { p.Up = false })
			}
			s.Answers[3].Status.Ready = false
		}, "node 3 is not ready", 4, "degraded, 4 problems: no further node may fail"},
		{"no token", func(s *Survey) {
			s.Answers[2].Err = &client.Error{Status: 401, Message: "a token is required"}
		}, "node 2 responds, but denies access", 1, "partly unknown: 1 of 4 nodes denied access: 1 more node may fail"},
		{"no tokens", func(s *Survey) {
			for i := range s.Answers {
				s.Answers[i].Err = &client.Error{Status: 401, Message: "a token is required"}
			}
		}, "node 0, node 1, node 2, node 3 respond, but deny access: ", 1, "unknown: all nodes deny access"},
		{"no tokens at two", func(s *Survey) {
			for i := range 2 {
				s.Answers[i].Err = &client.Error{Status: 401, Message: "a token is required"}
			}
		}, "node 0, node 1 respond", 1, "partly unknown: 2 of 4 nodes denied access: 1 more node may fail"},
		{"no trust", func(s *Survey) {
			s.Answers[2].Err = fmt.Errorf("get: %w", &tls.CertificateVerificationError{Err: errors.New("x")})
		}, "this client does not trust the TLS certificate of node 2: x", 1, "partly unknown: this client does not trust the TLS certificates of 1 of 4 nodes: 1 more node may fail"},
		{"no trust or token", func(s *Survey) {
			for i := range s.Answers {
				s.Answers[i].Err = &tls.CertificateVerificationError{Err: errors.New("x")}
			}
			s.Answers[3].Err = &client.Error{Status: 401, Message: "a token is required"}
		}, "this client does not trust", 2, "unknown: 1 of 4 nodes denied access, and this client does not trust the TLS certificates of 3 of 4 nodes"},
		{"busy", func(s *Survey) {
			s.Answers[2].Err = &client.Error{Status: 429, Message: "busy"}
		}, "node 2 answers with an error", 1, "degraded, 1 problem: no further node may fail"},
		{"nobody", func(s *Survey) {
			for i := range s.Answers {
				s.Answers[i].Err = errors.New("x")
			}
		}, "node 0 does not answer: x", 4, "no node answers"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := healthy(4)
			c.spoil(&s)
			problems := s.Problems()
			if len(problems) != c.count || c.count > 0 && !strings.HasPrefix(problems[0].Text, c.want) {
				t.Errorf("%d problems, not %d: %v", len(problems), c.count, problems)
			}
			if c.verdict != "" && s.Verdict() != c.verdict {
				t.Errorf("verdict %q, not %q", s.Verdict(), c.verdict)
			}
		})
	}
}

func TestPlausible(t *testing.T) {
	for i := range 4 {
		if !plausible(healthy(4).Answers[i].Status) {
			t.Errorf("node %d of a healthy cluster is refused", i)
		}
	}
	for name, spoil := range map[string]func(*api.Status){
		"no nodes":       func(s *api.Status) { s.Nodes = 0 },
		"negative":       func(s *api.Status) { s.Nodes = -1 },
		"too many":       func(s *api.Status) { s.Nodes = bft.MaxNodes + 1 },
		"node outside":   func(s *api.Status) { s.Node = 4 },
		"a peer missing": func(s *api.Status) { s.Peers = s.Peers[1:] },
		"itself a peer":  func(s *api.Status) { s.Peers[0].Node = s.Node },
		"other f":        func(s *api.Status) { s.Faulty = 2 },
	} {
		s := healthy(4).Answers[1].Status
		spoil(&s)
		if plausible(s) {
			t.Errorf("%s: taken", name)
		}
	}
}

func TestPrint(t *testing.T) {
	s := healthy(4)
	s.silence(3)
	var out bytes.Buffer
	if err := s.Print(&out); err != nil {
		t.Fatal(err)
	}
	want := `node  state      height  certified  open  rtt    faults  sees 0123  api
0     ready      7       7          0     3.0ms  0            .++-  http://node0
1     ready      7       7          0     3.0ms  0            +.+-  http://node1
2     ready      7       7          0     2.0ms  0            ++.-  http://node2
3     no answer  -       -          -     -      -            ???.  http://node3
`
	if out.String() != want {
		t.Errorf("got\n%swant\n%s", out.String(), want)
	}
}

func BenchmarkProblems(b *testing.B) {
	s := healthy(40)
	s.silence(7)
	b.ReportAllocs()
	for b.Loop() {
		s.Verdict()
	}
}

func TestMilliseconds(t *testing.T) {
	for ms, want := range map[float64]string{0.04: "0.0ms", 23.84: "23.8ms", 1240: "1.24s", 489235.7: "8m9s"} {
		if got := Milliseconds(ms); got != want {
			t.Errorf("%v ms are %s, not %s", ms, got, want)
		}
	}
}

// A faulty node cannot rename the members, and a node of another era does not get the name of its number's new owner.
func TestNames(t *testing.T) {
	s := healthy(4)
	for i := range s.Answers {
		st := &s.Answers[i].Status
		st.Names = []string{"alice", "bob", "", "dave"}
		st.Name = st.Names[i]
	}
	s.Answers[0].Status.Names = []string{"dave", "bob", "", "alice"}
	s.silence(3)
	s.setPeer(0, 2, func(p *api.Peer) { p.Up = false })
	s.fillNames()
	want := "[dave does not answer: no answer, and no node is connected to it no connection between alice and node 2]"
	if got := fmt.Sprint(s.Problems()); got != want || s.Rows()[0].Node != "0 alice" || s.Rows()[2].Node != "2" {
		t.Errorf("%s\n%+v", got, s.Rows())
	}
	s.Answers[0].Status.Era, s.Answers[0].Status.Name = 2, "zoe"
	if s.fillNames(); s.Label(0) != "node 0" || s.Label(1) != "bob" {
		t.Errorf("the names are %q", s.Names)
	}
}
