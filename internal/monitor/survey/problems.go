package survey

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"syscall"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/base/text"
	"abad/internal/log/health"
)

// MaxUncertified is the normal limit for blocks without a certificate. Until a block
// has one, the node keeps all of its votes. Milestones are 64 blocks apart, and up to
// 64 epochs can be open at once.
const MaxUncertified = 128

// Problem is one problem, described for the operator.
type Problem struct {
	Nodes []int // nodes that have the problem, ascending; a link has two
	Text  string
}

// String returns the text as a line for a terminal. Parts of it are what nodes say.
func (p Problem) String() string { return text.OneLine(p.Text) }

// Problems lists all problems, the worst first.
func (s *Survey) Problems() []Problem {
	list := append(s.differences(), s.barriers()...)
	for _, a := range s.Answers {
		if a.Err != nil && !a.Barred() {
			list = append(list, Problem{nodes(a.Node), s.unheard(a)})
		}
	}
	list = append(list, s.missing()...)
	list = append(list, s.liars()...)
	for _, a := range s.Answers {
		if a.Err == nil {
			list = append(list, s.unwell(a.Status)...)
		}
	}
	return append(list, s.links()...)
}

// barriers lists the reasons why nodes did not let the command in. The same reason at
// several nodes is one problem.
func (s *Survey) barriers() (list []Problem) {
	var reasons []obstacle
	at := map[obstacle][]string{} // the nodes, by reason
	for _, a := range s.Answers {
		if !a.Barred() {
			continue
		}
		reason := barrier(a.Err)
		if len(at[reason]) == 0 {
			reasons = append(reasons, reason)
		}
		at[reason] = append(at[reason], s.who(a))
	}
	for _, reason := range reasons {
		text := "%s responds, but denies access: %s"
		if reason.untrusted {
			text = "this client does not trust the TLS certificate of %s: %s"
		} else if len(at[reason]) > 1 {
			text = "%s respond, but deny access: %s"
		}
		list = append(list, Problem{nil, fmt.Sprintf(text, strings.Join(at[reason], ", "), reason.text)})
	}
	return list
}

// obstacle is why a command has not got in.
type obstacle struct {
	text      string
	untrusted bool // it is the client that refuses the node
}

func barrier(err error) obstacle {
	if untrusted, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		return obstacle{untrusted.Err.Error(), true}
	}
	return obstacle{text: err.Error()}
}

// untrusted counts the nodes whose certificates this client refuses.
func (s *Survey) untrusted() (count int) {
	for _, a := range s.Answers {
		if a.Err != nil && barrier(a.Err).untrusted {
			count++
		}
	}
	return count
}

func nodes(list ...int) []int {
	return slices.DeleteFunc(list, func(n int) bool { return n < 0 })
}

// differences finds nodes that do not belong together: from different clusters or eras,
// or with different logs.
func (s *Survey) differences() (list []Problem) {
	first := -1
	for i, a := range s.Answers {
		if a.Err != nil {
			continue
		}
		if first < 0 {
			first = i
			continue
		}
		one := s.Answers[first].Status
		switch {
		case a.Status.Cluster != one.Cluster:
			list = append(list, Problem{nodes(a.Node), fmt.Sprintf("%s is in cluster %s, and %s in %s",
				a.Name, a.Status.Cluster.Short(), s.Answers[first].Name, one.Cluster.Short())})
		case a.Status.Era != one.Era:
			list = append(list, Problem{nodes(a.Node), fmt.Sprintf("%s is in era %d, and %s in %d", s.who(a), a.Status.Era, s.who(s.Answers[first]), one.Era)})
		case slices.ContainsFunc(s.Answers[:i], func(b Answer) bool { return b.Err == nil && b.Node == a.Node }):
			list = append(list, Problem{nodes(a.Node), fmt.Sprintf("%s answers twice, also at %s", s.who(a), a.Name)})
		}
	}
	return append(list, s.fork()...)
}

// fork finds two nodes with different logs. This cannot happen with at most f faulty
// nodes, unless one of the two lies.
func (s *Survey) fork() []Problem {
	first := -1
	for i, h := range s.Hashes {
		switch {
		case h.IsZero():
		case first < 0:
			first = i
		case h != s.Hashes[first]:
			return []Problem{{nodes(s.Answers[first].Node, s.Answers[i].Node), fmt.Sprintf(
				"fork detected: block %d is %s at %s and %s at %s; more than f nodes are faulty, or one of these two reports a false hash",
				s.Common, s.Hashes[first].Short(), s.who(s.Answers[first]), h.Short(), s.who(s.Answers[i]))}}
		}
	}
	return nil
}

// Barred reports whether the node answers, but does not accept this client. The client
// lacks a token, or does not trust the certificate. The node itself may be fine.
func Barred(err error) bool {
	var refused *client.Error
	return errors.As(err, &refused) && !refused.Passing() && refused.Status < http.StatusInternalServerError || errors.As(err, new(*tls.CertificateVerificationError))
}

// Barred calls [Barred] for the error of the answer.
func (a Answer) Barred() bool { return Barred(a.Err) }

// barred counts the nodes that do not accept this client.
func (s *Survey) barred() (count int) {
	for _, a := range s.Answers {
		if a.Barred() {
			count++
		}
	}
	return count
}

func (s *Survey) who(a Answer) string {
	if a.Node >= 0 {
		return s.Label(a.Node)
	}
	return a.Name
}

// unheard says why a node did not answer, and whether its peers have links to it.
func (s *Survey) unheard(a Answer) string {
	what := s.who(a)
	why := a.Err.Error()
	if errors.Is(a.Err, syscall.ECONNREFUSED) {
		why = "nothing listens at " + a.Name
	}
	text := fmt.Sprintf("%s does not answer: %s", what, why)
	if errors.As(a.Err, new(*client.Error)) {
		return fmt.Sprintf("%s answers with an error: %s", what, why)
	}
	if a.Node < 0 {
		return text
	}
	up, of := s.linksTo(a.Node)
	switch {
	case of == 0:
		return text
	case up > 0 && slices.ContainsFunc(s.Answers, func(a Answer) bool { return a.Status.Era > 1 }):
		return text + fmt.Sprintf(" (%d of %d nodes are connected to it: only its API is unreachable, it has just gone down, or it was replaced and this is its old address)", up, of)
	case up > 0:
		return text + fmt.Sprintf(" (%d of %d nodes are connected to it: only its API is unreachable, or it has just gone down)", up, of)
	}
	return text + ", and no node is connected to it"
}

// linksTo counts the answering nodes that have a link to this node.
func (s *Survey) linksTo(node int) (up, of int) {
	for _, a := range s.Answers {
		if a.Err != nil || a.Node == node {
			continue
		}
		if p, ok := peer(a.Status, node); ok {
			of++
			if p.Up {
				up++
			}
		}
	}
	return up, of
}

// nameless counts the nodes that did not answer and whose index is not known.
func (s *Survey) nameless() (count int) {
	for _, a := range s.Answers {
		if a.Node < 0 && !a.Barred() {
			count++
		}
	}
	return count
}

// missing finds nodes of the roster that were not asked, and to which no node has a
// link. Nodes without a known index are among them, but are reported elsewhere.
func (s *Survey) missing() (list []Problem) {
	for n := range s.Nodes() {
		asked := slices.ContainsFunc(s.Answers, func(a Answer) bool { return a.Node == n })
		if up, of := s.linksTo(n); !asked && of > 0 && up == 0 {
			list = append(list, Problem{nodes(n), fmt.Sprintf("%s was not queried, and no node is connected to it", s.Label(n))})
		}
	}
	if len(list) <= s.nameless() {
		return nil
	}
	return list[s.nameless():]
}

// membership is what gives the numbers of nodes their meaning.
type membership struct {
	cluster bft.Hash
	era     uint64
	nodes   int
}

func membershipOf(st api.Status) membership { return membership{st.Cluster, st.Era, st.Nodes} }

// usual returns the membership of most answers, so that a faulty node cannot choose it.
func (s *Survey) usual() (usual membership) {
	votes := map[membership]int{}
	for _, a := range s.Answers {
		if m := membershipOf(a.Status); a.Err == nil {
			if votes[m]++; votes[m] > votes[usual] {
				usual = m
			}
		}
	}
	return usual
}

// Accusations lists who accuses whom. Only nodes of the usual membership count, because elsewhere the numbers are those of
// other members.
func (s *Survey) Accusations() []api.Accusation {
	usual := s.usual()
	q, err := bft.NewQuorum(usual.nodes)
	if err != nil {
		return nil
	}
	seen := make(health.Sightings, q.All())
	for _, a := range s.Answers {
		if a.Err != nil || membershipOf(a.Status) != usual || !q.Valid(bft.ID(a.Node)) {
			continue
		}
		if seen[a.Node] == nil {
			seen[a.Node] = make([]uint64, q.All())
		}
		for _, p := range a.Status.Peers {
			if q.Valid(p.Node) {
				seen[a.Node][p.Node] = max(seen[a.Node][p.Node], p.Faults)
			}
		}
	}
	return seen.Accusations(q, s.Names)
}

// liars lists the accusations. Which of their nodes count as failed is for [Survey.Spare] to say.
func (s *Survey) liars() (list []Problem) {
	for _, a := range s.Accusations() {
		p := Problem{nodes(int(a.Node)), a.Text}
		for _, by := range a.By {
			p.Nodes = append(p.Nodes, int(by))
		}
		slices.Sort(p.Nodes)
		list = append(list, p)
	}
	return list
}

// unwell lists the problems that a node reports about itself. If it has too few links,
// only the nodes that are down are to blame, unless one of the missing nodes answers
// here.
func (s *Survey) unwell(st api.Status) (list []Problem) {
	say := func(format string, args ...any) {
		list = append(list, Problem{nodes(int(st.Node)), s.Label(int(st.Node)) + " " + fmt.Sprintf(format, args...)})
	}
	if !st.Ready {
		say("is not ready: %s", strings.Join(st.Unready, "; "))
		if st.Silent == 0 && linked(st) < st.Nodes-st.Faulty {
			list[0].Nodes = append(list[0].Nodes, s.away(st)...)
		}
	}
	if i := st.Integrity; i != nil && i.Corrupt > 0 {
		say("has %d corrupt records, and no intact copy so far: blocks %v", i.Corrupt, i.Blocks[:min(len(i.Blocks), 10)])
	}
	if t := st.Topics; t != nil && t.Trouble != "" && st.Ready { // it still votes, so it is not one of the f
		list = append(list, Problem{nil, fmt.Sprintf("%s has no topics: %s", s.Label(int(st.Node)), t.Trouble)})
	}
	if st.AccusationTrouble != "" {
		list = append(list, Problem{nil, fmt.Sprintf("%s reports: %s", s.Label(int(st.Node)), st.AccusationTrouble)})
	}
	if st.Height > st.Certified+MaxUncertified {
		say("has %d blocks without a certificate", st.Height-st.Certified)
	}
	return list
}

// away returns the nodes to which a node has no link. It returns none if any of them
// answers here.
func (s *Survey) away(st api.Status) (list []int) {
	for _, p := range st.Peers {
		if p.Up {
			continue
		}
		if slices.ContainsFunc(s.Answers, func(a Answer) bool { return a.Err == nil && a.Node == int(p.Node) }) {
			return nil
		}
		list = append(list, int(p.Node))
	}
	return list
}

// links finds missing links between answering nodes. Nodes that do not answer are
// reported elsewhere.
func (s *Survey) links() (list []Problem) {
	for i, a := range s.Answers {
		for _, b := range s.Answers[i+1:] {
			if a.Err != nil || b.Err != nil || a.Node == b.Node {
				continue
			}
			there, ok1 := peer(a.Status, b.Node)
			back, ok2 := peer(b.Status, a.Node)
			if !ok1 || !ok2 || there.Up && back.Up {
				continue
			}
			text := fmt.Sprintf("no connection between nodes %d and %d", a.Node, b.Node)
			if s.Names.Any() {
				text = fmt.Sprintf("no connection between %s and %s", s.who(a), s.who(b))
			}
			if why := cmp.Or(there.Error, back.Error); why != "" {
				text += fmt.Sprintf(": %q", why)
			}
			list = append(list, Problem{nodes(a.Node, b.Node), text})
		}
	}
	return list
}

// Nodes returns the number of nodes in the cluster, or 0 if no node answered.
func (s *Survey) Nodes() int { return s.usual().nodes }

// Spare returns how many more nodes can fail before the cluster stops. It is negative
// if too many have failed already. A node has failed if it has a problem of its own. A
// missing link does not count, because either end may be the cause.
func (s *Survey) Spare() int {
	q, err := bft.NewQuorum(s.Nodes())
	if err != nil {
		return 0
	}
	var failed bft.IDSet
	for _, p := range s.Problems() {
		if len(p.Nodes) == 1 && p.Nodes[0] < bft.MaxNodes {
			failed.Add(bft.ID(p.Nodes[0]))
		}
	}
	accusations, nameless := s.Accusations(), s.nameless()
	for _, a := range accusations { // it may be one of the nameless, and must not count twice
		if nameless > 0 && !slices.ContainsFunc(s.Answers, func(b Answer) bool { return b.Node == int(a.Node) }) && failed.Add(a.Node) {
			nameless--
		}
	}
	return health.Spare(q, failed, accusations) - nameless
}

func peer(s api.Status, node int) (api.Peer, bool) {
	for _, p := range s.Peers {
		if int(p.Node) == node {
			return p, true
		}
	}
	return api.Peer{}, false
}

// linked counts the nodes that a node sees, with itself.
func linked(s api.Status) int {
	up := 1
	for _, p := range s.Peers {
		if p.Up {
			up++
		}
	}
	return up
}
