package app

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/pace"
	"abad/internal/text"
)

// Session sends a user's commands to hosts. It is safe for concurrent use. Set its fields before the first call.
//
// A host can lie. With 3f+1 hosts or more, a session believes what f+1 of them say: the cluster, the
// result of a command, a refusal, a free number. Two or three hosts cannot outvote a liar. Then the session asks two, and takes
// the word of one if no other answers; [Done].Hosts says so.
type Session struct {
	// Needed is how many hosts have to say the same, also about a question. Then fewer never do. 0: see above.
	Needed int
	// App and Cluster are the name of the application and the id of the cluster, if the user knows them.
	// Then nothing is signed for others, whatever hosts say.
	App, Cluster string

	key     ed25519.PrivateKey
	panel   *panel
	numbers *numbers

	mu     sync.Mutex
	target target
}

// target is what commands are signed for.
type target struct {
	app, cluster string
	sure         bool   // enough hosts have said so
	block        uint64 // enough hosts have applied it
}

// Refused means that a command has had no effect, and never will, or that a question has no answer.
type Refused struct {
	Status int    // 422 if the error is the application's
	Text   string // is the word of one host
	Hint   string
	Hosts  int // how many refuse
}

// Error returns the text in a form that a terminal does not obey.
func (r *Refused) Error() string { return text.Printable(r.Text) }

// Unknown means that a command may have counted, or still may. To do it again could do it twice;
// [Session.Redo] cannot.
type Unknown struct {
	Number uint64
	Body   []byte
	Err    error // why it is not known

	after uint64 // a block that was applied before the command was signed
}

func (u *Unknown) Error() string {
	return fmt.Sprint("it is not known whether the command counts: ", u.Err)
}

func (u *Unknown) Unwrap() error { return u.Err }

// NewSession returns a session of the user with this key. Each host must be of another operator.
func NewSession(key ed25519.PrivateKey, hosts ...string) *Session {
	return &Session{key: key, panel: newPanel(hosts), numbers: newNumbers()}
}

// User returns the user's public key in hexadecimal, as [Command].From has it.
func (s *Session) User() string { return hex.EncodeToString(s.key.Public().(ed25519.PublicKey)) }

// Do has the cluster carry out a command, once. A body that is no []byte becomes JSON. It sends the same command to
// more and more hosts until enough agree, or ctx ends. 64 commands can be under way, and others wait.
//
// There are three answers: done, [*Refused] and [*Unknown]. After any other error nothing was sent.
func (s *Session) Do(ctx context.Context, body any) (Done, error) {
	data, err := bodyOf(body)
	if err != nil {
		return Done{}, err
	}
	slot, err := s.numbers.take(ctx)
	if err != nil {
		return Done{}, notSent(fmt.Errorf("%d others were under way: %w", slots, err))
	}
	defer s.numbers.giveBack(slot)
	for tries := 1; ; tries++ {
		to, err := s.prepare(ctx)
		if err != nil {
			return Done{}, notSent(err)
		}
		done, free, err := s.send(ctx, to, Unknown{Number: s.numbers.next(slot, time.Now()), Body: data, after: to.block}, false)
		if _, refused := errors.AsType[*Refused](err); !s.numbers.skip(free, time.Now()) || !refused || tries == maxNumbers {
			return done, err
		}
	}
}

// maxNumbers is how many numbers a command can have, one after the other. The second is free, unless
// another session of the user is faster.
const maxNumbers = 8

// Redo sends a command again whose fate is not known, of which it needs Number and Body. The command counts once, and
// the answers are those of [Session.Do]. Hosts know the last 64 results of a user, and recent ones before these.
func (s *Session) Redo(ctx context.Context, command *Unknown) (Done, error) {
	c := *command
	to, err := s.prepare(ctx)
	if err != nil {
		c.Err = errors.Join(errors.New(err.Error()), ctx.Err()) // a refusal here says nothing about the command
		return Done{}, &c
	}
	done, _, err := s.send(ctx, to, c, true)
	return done, err
}

func bodyOf(body any) (data []byte, err error) {
	data, raw := body.([]byte)
	if !raw {
		if data, err = json.Marshal(body); err != nil {
			return nil, notSent(err)
		}
	}
	if len(data) > MaxBody {
		return nil, notSent(&Refused{Status: http.StatusRequestEntityTooLarge, Text: fmt.Sprintf("a command has at most %d bytes", MaxBody)})
	}
	return data, nil
}

func notSent(err error) error {
	if refused, ok := err.(*Refused); ok {
		refused.Text = "the command was not sent: " + refused.Text
		return refused
	}
	return fmt.Errorf("the command was not sent: %w", err)
}

// request returns one that needs as many voices as the session does.
func (s *Session) request(method, path string, most int, meaning func(*voice) (string, error)) request {
	r := request{method: method, path: path, most: most, meaning: meaning, needed: s.Needed}
	if n := len(s.panel.hosts()); r.needed <= 0 {
		r.needed, r.lenient = max((n-1)/3+1, min(n, 2), 1), n < 4
	}
	return r
}

// maxBrief limits what a host says about itself or a command. A result has half of it.
const maxBrief = 2 * MaxResult

// prepare finds out what commands are signed for. The first call asks the hosts.
func (s *Session) prepare(ctx context.Context) (target, error) {
	s.mu.Lock()
	to := s.target
	s.mu.Unlock()
	if to.cluster != "" {
		return to, nil
	}
	r := s.request(http.MethodGet, "/status", maxBrief, func(v *voice) (string, error) {
		to, err := s.targetOf(*v)
		return fmt.Sprint(to.app, " ", to.cluster, " ", err == nil), nil
	})
	if n := len(s.panel.hosts()); n < r.needed {
		return to, &Refused{Text: fmt.Sprintf("%d hosts have to say the same, and there are %d", r.needed, n)}
	}
	h, err := s.panel.poll(ctx, r)
	if err != nil || h.agreed == nil && !r.lenient {
		return to, h.explain(err, r.needed)
	}
	if h.agreed != nil {
		h.voices = h.agreed
	}
	for _, v := range h.voices {
		named, refused := s.targetOf(v)
		switch {
		case refused != nil:
			err = cmp.Or(err, refused)
		case to.cluster == "":
			to = named
		default:
			to.block = min(to.block, named.block)
		}
	}
	if to.cluster == "" {
		return to, err
	}
	if to.sure = h.agreed != nil; !to.sure {
		to.block = 0
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.target = to
	return to, nil
}

// targetOf reads a host's status. One that lies here could get the signature on something else.
func (s *Session) targetOf(v voice) (target, error) {
	if v.status != http.StatusOK {
		return target{}, &Refused{Status: v.status, Text: v.host + " is no host: " + v.refusal.Error}
	}
	var status HostStatus
	err := json.Unmarshal(v.body, &status)
	_, wrong := unhex(status.Cluster, len(bft.Hash{}))
	if errors.Join(err, wrong, checkName(status.App)) != nil || cmp.Or(s.App, status.App) != status.App || cmp.Or(s.Cluster, status.Cluster) != status.Cluster {
		return target{}, &Refused{Text: fmt.Sprintf("%s is no host of this application: it has %.40q of cluster %.70q", v.host, status.App, status.Cluster)}
	}
	return target{app: status.App, cluster: status.Cluster, block: status.Block}, nil
}

// send sends a command under one number. Again says that it was sent before. Free is a number that hosts call free, or 0.
func (s *Session) send(ctx context.Context, to target, c Unknown, again bool) (done Done, free uint64, err error) {
	r := s.request(http.MethodPost, fmt.Sprint("/commands?after=", c.after), maxBrief, meaningOfOutcome)
	pause, sent := pace.Backoff{Min: 10 * time.Millisecond, Max: maxPause}, again
	for tries := 1; ; tries++ {
		r.body = Sign(s.key, to.cluster, to.app, c.Number, c.Body)
		h, ended := s.panel.poll(ctx, r)
		again, sent = again || h.doubt, sent || h.reached > 0
		if believed := h.believed(r.lenient && ended == nil, to.sure); believed != nil {
			return s.conclude(believed, len(believed) >= r.needed, c, again)
		}
		again = sent
		stranger := slices.IndexFunc(h.voices, func(v voice) bool { return v.status == http.StatusForbidden || v.status == http.StatusNotFound })
		compare := stranger >= 0 && !to.sure && tries <= len(h.voices)
		if ended == nil && (compare || !h.all && len(h.voices) == 1) {
			ended = pause.Wait(ctx)
			if ended == nil && compare {
				to = s.compare(ctx, to, h.voices[stranger].host)
			}
			if ended == nil {
				continue
			}
		}
		if c.Err = h.explain(ended, r.needed); !sent {
			return done, 0, notSent(c.Err)
		}
		return done, 0, &c
	}
}

// compare asks again what to sign for, since a host refuses what too few have named. It has the first word now.
func (s *Session) compare(ctx context.Context, to target, host string) target {
	s.mu.Lock()
	s.target = target{}
	s.mu.Unlock()
	s.panel.rank(map[string]int{host: -1})
	if other, err := s.prepare(ctx); err == nil {
		return other
	}
	return to
}

// meaningOfOutcome leaves out what honest hosts can differ in: texts, and the last digits of a free number.
func meaningOfOutcome(v *voice) (string, error) {
	if v.status == http.StatusConflict && v.refusal.Outcome != outcomeUnknown {
		return fmt.Sprint(v.status, " ", v.refusal.Next/slots/uint64(clocksDiffer.Milliseconds()), " ", v.refusal.Next > 0), nil
	}
	if v.status != http.StatusOK {
		return fmt.Sprint(v.status), nil
	}
	var done Done
	if err := json.Unmarshal(v.body, &done); err != nil || done.Result == nil {
		return "", errors.New("the answer is no result")
	}
	return fmt.Sprint(done.Block, " ", done.Index, " ", bft.Sum(done.Result)), nil
}

// believed returns the voices that say what became of a command. If one will do, that is the only one that has seen
// the command in the log, or that of the only host which the command has reached.
func (h hearing) believed(oneWillDo, sure bool) []voice {
	if h.agreed != nil && (sure || h.agreed[0].status != http.StatusForbidden) || !oneWillDo {
		return h.agreed
	}
	witnesses := slices.DeleteFunc(slices.Clone(h.voices), func(v voice) bool {
		return v.status != http.StatusOK && v.status != http.StatusUnprocessableEntity
	})
	if len(witnesses) == 0 && h.reached == 1 {
		witnesses = h.voices
	}
	if len(witnesses) != 1 {
		return nil
	}
	return witnesses
}

// conclude makes the answer of voices that agree.
func (s *Session) conclude(voices []voice, enough bool, c Unknown, again bool) (done Done, free uint64, err error) {
	first := voices[0]
	if first.status == http.StatusOK {
		err = json.Unmarshal(first.body, &done)
		done.Hosts = len(voices)
		s.mu.Lock()
		defer s.mu.Unlock()
		if enough && s.target.sure {
			s.target.block = max(s.target.block, done.Block)
		}
		return done, 0, err
	}
	certain := true
	for _, v := range voices {
		free = max(free, v.refusal.Next)
		// A host of release 112e69c, or a proxy, knows nothing of earlier attempts.
		plain := v.refusal.Outcome == "" && !again && (v.status != http.StatusConflict || v.refusal.Next > 0)
		certain = certain && (v.status == http.StatusUnprocessableEntity || v.refusal.Outcome == outcomeRefused || plain)
	}
	if first.status != http.StatusConflict {
		free = 0
	} else if !certain { // they need not agree on it
		free = slices.MinFunc(voices, func(a, b voice) int { return cmp.Compare(a.refusal.Next, b.refusal.Next) }).refusal.Next
	}
	if !certain {
		c.Err = errors.New(text.Printable(first.refusal.Error))
		return done, free, &c
	}
	return done, free, refusedBy(voices)
}

func refusedBy(voices []voice) *Refused {
	return &Refused{Status: voices[0].status, Text: voices[0].refusal.Error, Hint: voices[0].refusal.Hint, Hosts: len(voices)}
}

// Preview returns what a command would do now, and hosts agree on it as in [Session.Ask]. What the user signs for it is no
// command, so no host can carry it out.
func (s *Session) Preview(ctx context.Context, body any) (json.RawMessage, error) {
	data, err := bodyOf(body)
	if err != nil {
		return nil, err
	}
	to, err := s.prepare(ctx)
	if err != nil {
		return nil, err
	}
	r := s.request(http.MethodPost, "/commands?preview=true", maxBrief, meaningOfOutcome)
	r.body = sign(previewFormat, s.key, to.cluster, to.app, uint64(time.Now().UnixMilli())*slots, data)
	var done Done
	_, err = s.read(ctx, r, &done)
	return done.Result, err
}

// Ask asks a question, like "board?round=3", and reads the answer into v. It looks for an answer that as many hosts
// give as a command needs. Honest hosts differ while the state changes, so after three attempts it takes the word of one, and
// also if no other answers. With [Session].Needed it goes on until ctx ends.
func (s *Session) Ask(ctx context.Context, question string, v any) error {
	_, err := s.ask(ctx, question, v)
	return err
}

func (s *Session) ask(ctx context.Context, question string, into any) (hosts int, err error) {
	return s.read(ctx, s.request(http.MethodGet, "/ask/"+question, MaxAnswer+1, func(v *voice) (string, error) {
		if v.status == http.StatusOK && !json.Valid(v.body) {
			return "", errors.New("the answer is no JSON")
		}
		return fmt.Sprint(v.status, " ", bft.Sum(bytes.TrimSpace(v.body))), nil
	}), into)
}

// readTries is how often hosts are asked for the same answer, if one voice will do.
const readTries = 3

// read sends a request that changes nothing, and returns how many hosts give the answer.
func (s *Session) read(ctx context.Context, r request, into any) (hosts int, err error) {
	r.lenient = s.Needed <= 0
	if n := len(s.panel.hosts()); n < r.needed {
		return 0, &Refused{Text: fmt.Sprintf("%d hosts have to say the same, and there are %d", r.needed, n)}
	}
	pause := pace.Backoff{Min: 10 * time.Millisecond, Max: maxPause}
	for tries := 1; ; tries++ {
		h, err := s.panel.poll(ctx, r)
		voices := h.agreed
		if voices == nil && err == nil && r.lenient && (len(h.voices) == 1 || tries == readTries) {
			at := slices.IndexFunc(h.voices, func(v voice) bool { return v.status == http.StatusOK })
			voices = h.voices[max(at, 0):][:1]
		}
		switch {
		case voices != nil && voices[0].status == http.StatusOK:
			return len(voices), json.Unmarshal(voices[0].body, into)
		case voices != nil:
			return len(voices), refusedBy(voices)
		case err == nil:
			err = pause.Wait(ctx)
		}
		if err != nil {
			return 0, h.explain(err, r.needed)
		}
	}
}
