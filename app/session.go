package app

import (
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

	"abad/api"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/base/text"
)

// Session sends one user's commands and questions to the hosts of an application. It is safe for concurrent use. Set
// its fields before the first call.
//
// A host can lie. With 3f+1 hosts or more, a session believes only what f+1 of them say, whether that is the cluster's
// id, a result, a refusal or the next free command number. Two or three hosts cannot outvote a liar. The session then
// asks two, and trusts one if no other responds. [Done].Hosts reports how many agreed.
type Session struct {
	// Needed is how many hosts must give the same answer, to a question as well as to a command. If it is set, the session
	// never settles for fewer. The default is described at [Session].
	Needed int
	// App and Cluster are the application's name and the cluster's id, if you know them. If they are set, the session
	// signs nothing for another application or cluster, whatever the hosts say.
	App, Cluster string

	key     ed25519.PrivateKey
	panel   *panel
	numbers *numbers

	mu     sync.Mutex
	target target
}

// Refused means that a command has had no effect, and never will, or that a question has no answer. An [App]
// can return one to give its error a code, which has to be [api.Code.Valid].
type Refused struct {
	Status int // 422 if the error is the application's
	// Code is the cause, for programs: the application's own, or one of package api. It is empty
	// unless all hosts that refuse send the same.
	Code  api.Code
	Text  string // as one host reports it
	Hint  string
	Hosts int // how many refuse
}

// Error returns the text, made safe to print on a terminal.
func (r *Refused) Error() string { return text.Printable(r.Text) }

// codeOf returns the code that an application has given its error, or "".
func codeOf(err error) api.Code {
	if r, ok := errors.AsType[*Refused](err); ok && r.Code.Valid() {
		return r.Code
	}
	return ""
}

// Unknown is the error when a command may have been executed, or still may be. Calling Do again could execute it twice.
// Call [Session.Redo] instead.
type Unknown struct {
	Number uint64
	Body   []byte
	Sealed bool  // Redo seals it, too
	Err    error // why it is not known

	after uint64 // a block that was applied before the command was signed
}

func (u *Unknown) Error() string {
	return fmt.Sprint("it is not known whether the command was executed: ", u.Err)
}

func (u *Unknown) Unwrap() error { return u.Err }

// NewSession returns a session for the user with this key. Each host must belong to a different operator.
func NewSession(key ed25519.PrivateKey, hosts ...string) *Session {
	return &Session{key: key, panel: newPanel(hosts), numbers: newNumbers()}
}

// User returns the user's public key in hexadecimal, as [Command].From has it.
func (s *Session) User() string { return hex.EncodeToString(s.key.Public().(ed25519.PublicKey)) }

// Do has the cluster execute a command once, and returns its result. A body that is not a []byte is encoded as JSON. Do
// sends the same command to more and more hosts, until enough of them agree or ctx ends. Up to 64 commands can be in
// flight, and further calls wait.
//
// The error is nil if the command succeeded, a [*Refused] if it had no effect, and an [*Unknown] if its outcome is not
// known. After any other error, nothing was sent.
func (s *Session) Do(ctx context.Context, body any) (Done, error) { return s.do(ctx, body, false) }

func (s *Session) do(ctx context.Context, body any, sealed bool) (Done, error) {
	data, err := bodyOf(body)
	if err != nil {
		return Done{}, err
	}
	slot, err := s.numbers.take(ctx)
	if err != nil {
		return Done{}, notSent(err)
	}
	defer s.numbers.giveBack(slot)
	for tries := 1; ; tries++ {
		to, err := s.prepare(ctx)
		if err != nil {
			return Done{}, notSent(err)
		}
		done, free, err := s.send(ctx, to, Unknown{Number: s.numbers.next(slot, time.Now()), Body: data, Sealed: sealed, after: to.block}, false)
		if _, refused := errors.AsType[*Refused](err); !s.numbers.skip(free, time.Now()) || !refused || sealed || tries == maxNumbers {
			return done, err
		}
	}
}

// maxNumbers is how many numbers a command can have, one after the other. The second is free, unless
// another session of the user is faster.
const maxNumbers = 8

// Redo resends a command whose outcome is unknown, identified by its Number, Body and Sealed. The command is executed
// at most once, and the results are those of [Session.Do]. Hosts remember each user's last 64 results, and older ones
// for a short while.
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
		return nil, notSent(&Refused{Status: http.StatusRequestEntityTooLarge, Code: api.CodeTooLarge, Text: fmt.Sprintf("a command has at most %d bytes", MaxBody)})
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

func (s *Session) enoughHosts(r request) error {
	if n := len(s.panel.hosts()); n < r.needed {
		return &Refused{Text: fmt.Sprintf("%d hosts must agree, but there are only %d", r.needed, n)}
	}
	return nil
}

// maxBrief limits what a host says about itself or a command. A result has half of it.
const maxBrief = 2 * MaxResult

// send sends a command under one number. Again says that it was sent before. Free is a number that hosts call free, or 0.
func (s *Session) send(ctx context.Context, to target, c Unknown, again bool) (done Done, free uint64, err error) {
	r := s.request(http.MethodPost, fmt.Sprint("/commands?after=", c.after), maxBrief, meaningOfOutcome)
	pause, sent := pace.Backoff{Min: 10 * time.Millisecond, Max: maxPause}, again
	fail := func(why error) error {
		if !sent {
			return notSent(why)
		}
		if c.Err = why; errors.As(why, new(*Refused)) { // of the key, which says nothing about the command
			c.Err = errors.New(why.Error())
		}
		return &c
	}
	for sealings := 0; ; r.round++ {
		if !c.Sealed {
			r.body = Sign(s.key, to.cluster, to.app, c.Number, c.Body)
		} else if r.body == nil {
			if r.body, err = s.seal(ctx, c); err != nil {
				return done, 0, fail(err)
			}
			sealings++
		}
		h, ended := s.panel.poll(ctx, r)
		again, sent = again || h.doubt, sent || h.reached > 0
		believed := h.believed(r.lenient && ended == nil, to.sure)
		if c.Sealed && believed != nil && believed[0].stale() { // on one host's word, the log could get the text twice
			if r.body, again = nil, true; sealings == maxSealings || pause.Wait(ctx) != nil {
				return done, 0, fail(h.explain(ctx.Err(), r.needed))
			}
			continue
		}
		if believed != nil && !believed[0].forgotten() {
			return s.conclude(believed, len(believed) >= r.needed, c, again)
		}
		again = sent
		if lost := h.byNext(voice.forgotten); len(lost) >= r.needed {
			c.Err = errors.New(text.Printable(lost[0].refusal.Error))
			return done, lost[r.needed-1].refusal.Next, &c
		}
		compare := !to.sure && r.round < len(h.voices) && slices.ContainsFunc(h.voices, voice.foreign)
		if ended == nil && (compare || !h.all && (!r.lenient || len(h.voices) == 1)) {
			if ended = pause.Wait(ctx); ended == nil {
				if compare {
					to = s.compare(ctx, to)
				}
				continue
			}
		}
		if used := h.byNext(voice.renumbers); len(used) >= r.needed { // they differ only in which number is free
			return done, used[r.needed-1].refusal.Next, refusedBy(used)
		}
		return done, 0, fail(h.explain(ended, r.needed))
	}
}

// byNext returns the voices of a kind, the highest free number first. So f liars cannot raise that of voice f+1.
func (h hearing) byNext(kind func(voice) bool) []voice {
	list := slices.DeleteFunc(slices.Clone(h.voices), func(v voice) bool { return !kind(v) })
	slices.SortFunc(list, func(a, b voice) int { return cmp.Compare(b.refusal.Next, a.refusal.Next) })
	return list
}

// renumbers reports whether a host says that the command never counts with its number.
func (v voice) renumbers() bool { return v.status == http.StatusConflict && !v.forgotten() }

// forgotten reports whether a host cannot tell if the command has had its slot. One of release 112e69c never says.
func (v voice) forgotten() bool {
	return v.status == http.StatusConflict && v.refusal.Outcome != outcomeRefused
}

// foreign reports whether a host takes a command for one of another cluster or application.
func (v voice) foreign() bool {
	return v.status == http.StatusForbidden || v.status == http.StatusNotFound
}

// meaningOfOutcome leaves out what honest hosts can differ in: texts, and the last digits of a free number.
func meaningOfOutcome(v *voice) (string, error) {
	if v.forgotten() {
		return v.host, nil // another one may know
	}
	if v.status == http.StatusConflict {
		return fmt.Sprint(v.status, " ", roughly(v.refusal.Next)), nil
	}
	if v.status != http.StatusOK {
		return fmt.Sprint(v.status), nil
	}
	var done Done
	if err := json.Unmarshal(v.body, &done); err != nil || done.Result == nil {
		return "", errors.New("the response is not a result")
	}
	return fmt.Sprint(done.Block, " ", done.Index, " ", bft.Sum(done.Result)), nil
}

// believed returns the voices that say what became of a command. If one will do, that is the only one that has seen
// the command in the log, or that of the only host which the command has reached. But one voice among several never gets it another number.
func (h hearing) believed(oneWillDo, sure bool) []voice {
	if h.agreed != nil && (sure || !h.agreed[0].foreign()) || !oneWillDo {
		return h.agreed
	}
	informed := slices.DeleteFunc(slices.Clone(h.voices), func(v voice) bool {
		return v.status != http.StatusOK && v.status != http.StatusUnprocessableEntity
	})
	if len(informed) == 0 && h.reached == 1 && len(h.voices) == 1 && h.voices[0].status != http.StatusConflict {
		informed = h.voices
	}
	if len(informed) != 1 {
		return nil
	}
	return informed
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
	if first.status == http.StatusConflict {
		return done, slices.MaxFunc(voices, func(a, b voice) int { return cmp.Compare(a.refusal.Next, b.refusal.Next) }).refusal.Next, refusedBy(voices)
	}
	// A proxy knows nothing of earlier attempts.
	if again && first.status != http.StatusUnprocessableEntity && slices.ContainsFunc(voices, func(v voice) bool { return v.refusal.Outcome != outcomeRefused }) {
		c.Err = errors.New(text.Printable(first.refusal.Error))
		return done, 0, &c
	}
	return done, 0, refusedBy(voices)
}

func refusedBy(voices []voice) *Refused {
	first := voices[0].refusal
	if slices.ContainsFunc(voices, func(v voice) bool { return v.refusal.Code != first.Code }) {
		first.Code = "" // programs act on it, so one host must not choose it
	}
	return &Refused{Status: voices[0].status, Code: first.Code, Text: first.Error, Hint: first.Hint, Hosts: len(voices)}
}
