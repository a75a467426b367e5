package app

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"strings"
	"time"
)

// Tx is the state as one command sees it. It is valid until Apply returns.
type Tx struct {
	state    *state
	command  Command
	random   func() ([32]byte, error) // the beacon of the block
	drawn    int
	said     []statement
	woken    int
	size     int
	finished bool
}

// statement is what the hosts attest.
type statement struct {
	topic string
	value []byte
}

// limit is the panic for a command that exceeds a limit. Its text is the answer.
type limit string

func (t *Tx) Get(key string) []byte { return t.open().get(ofApp + key) }

func (t *Tx) Range(prefix, from string) iter.Seq2[string, []byte] {
	return rangeOf(t.open(), prefix, from)
}

func rangeOf(s *state, prefix, from string) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		for key, value := range s.scan(ofApp+prefix, ofApp+prefix+from) {
			if !yield(key[len(ofApp):], value) {
				return
			}
		}
	}
}

// Set sets the value of a key.
func (t *Tx) Set(key string, value []byte) { t.write(ofApp+key, append([]byte{}, value...)) }

// Delete removes a key, if it is there.
func (t *Tx) Delete(key string) { t.write(ofApp+key, nil) }

func (t *Tx) write(key string, value []byte) {
	s := t.open()
	if len(key)-len(ofApp) > MaxKey {
		panic(limit(fmt.Sprintf("a key has at most %d bytes, not %d", MaxKey, len(key)-len(ofApp))))
	}
	if t.size += writeCost(key[len(ofApp):], value); t.size > MaxWrites {
		panic(limit(fmt.Sprintf("a command writes at most %d bytes", MaxWrites)))
	}
	s.set(key, value)
}

// Random returns 32 random bytes, which are different at each call. Nobody can know them
// before the block is fixed, not even the nodes, as long as at most f of them are faulty.
// Anybody can compute them afterwards, from the beacon of the block:
//
//	SHA-256("BEACON POSITION CALL")
//
// with the randomness of GET /v1/blocks/HEIGHT/certificate in hexadecimal, [Command].At,
// and the number of calls before: "5f0c... 12.3 0".
func (t *Tx) Random() [32]byte {
	s := t.open()
	beacon, err := t.random()
	if err != nil {
		s.fail(err)
	}
	t.drawn++
	return sha256.Sum256(fmt.Appendf(nil, "%x %s %d", beacon, t.command.At, t.drawn-1))
}

// Wake has [App].Apply called again with this body, once a block is at least that late. A
// body that is no []byte becomes JSON. Such commands come before those of users.
func (t *Tx) Wake(at time.Time, body any) {
	data, raw := body.([]byte)
	if !raw {
		var err error
		if data, err = json.Marshal(body); err != nil {
			panic(err)
		}
	}
	if len(data) > MaxBody {
		panic(limit(fmt.Sprintf("a command has at most %d bytes, not %d", MaxBody, len(data))))
	}
	if t.woken++; t.woken > MaxWakes {
		panic(limit(fmt.Sprintf("a command can ask for %d wake-ups", MaxWakes)))
	}
	place := t.command.At
	key := binary.BigEndian.AppendUint64([]byte(ofWakes), uint64(max(at.UnixMilli(), 0)))
	key = binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(key, place.Block), place.Index)
	t.write(string(append(key, byte(t.woken))), append([]byte{}, data...))
}

// Say makes the hosts attest that APP/topic is value, where APP is the application's
// name. Once f+1 nodes have said so, anybody can get the proof from a node, and check it
// with abad verify. A topic has one value for ever.
func (t *Tx) Say(topic string, value []byte) {
	t.open()
	if len(t.said) == MaxSays {
		panic(limit(fmt.Sprintf("a command can say %d things", MaxSays)))
	}
	if strings.HasPrefix(topic, stateTopics) {
		panic(limit("topics that begin with " + stateTopics + " are the host's"))
	}
	if topic == "" || len(topic) > maxTopic || strings.ContainsFunc(topic, func(r rune) bool { return r <= ' ' || r > '~' }) {
		panic(limit(fmt.Sprintf("a topic has 1 to %d printable ASCII characters", maxTopic)))
	}
	if len(value) == 0 || len(value) > maxSaid {
		panic(limit(fmt.Sprintf("a command can say values of 1 to %d bytes", maxSaid)))
	}
	t.said = append(t.said, statement{topic, bytes.Clone(value)})
}

// What a node attests is limited, see docs/api.md.
const (
	stateTopics = "state/" // see stateTopic
	maxTopic    = 96       // leaves 32 of 128 bytes for the name of the application
	maxSaid     = 1024
)

func (t *Tx) open() *state {
	if t.finished {
		panic("app: a Tx was used after Apply had returned")
	}
	return t.state
}

var (
	errPanic  = errors.New("the application failed")
	errResult = fmt.Errorf("the result is no JSON of at most %d bytes", MaxResult)
)

// call calls Apply. The error is the application's answer. What a panic says is not in
// it, because it can differ between hosts; report gets it.
func (t *Tx) call(a App, report func(cause any)) (result []byte, err error) {
	defer func() {
		t.finished = true
		if cause := recover(); cause != nil {
			if over, ok := cause.(limit); ok {
				result, err = nil, errors.New(string(over))
				return
			}
			report(cause)
			result, err = nil, errPanic
		}
	}()
	answer, err := a.Apply(t, t.command)
	if err != nil {
		return nil, errors.New(err.Error()) // Error can panic too
	}
	result, err = json.Marshal(answer)
	if err != nil || len(result) > MaxResult {
		report(err)
		return nil, errResult
	}
	return result, nil
}

// unforeseen is the beacon of a block that does not exist yet.
func unforeseen() ([32]byte, error) { return [32]byte{}, ErrChance }

// ErrChance means that nobody can know the result before the command is in the log,
// because it depends on [Tx.Random].
var ErrChance = errors.New("the result depends on chance")

// asOf is a call's View.
type asOf struct{ *state }

func (v asOf) Get(key string) []byte { return v.get(ofApp + key) }

func (v asOf) Range(prefix, from string) iter.Seq2[string, []byte] {
	return rangeOf(v.state, prefix, from)
}

// Table keeps values of one type in the state, as JSON under the keys NAME/ID:
//
//	const items = app.Table[Item]("item")
//
// All sorts by id, and "10" comes before "9". Write numbers with leading zeros.
type Table[T any] string

// Get returns the value with this id. ok is false if there is none.
func (t Table[T]) Get(v View, id string) (value T, ok bool) {
	data := v.Get(t.key(id))
	if data == nil {
		return value, false
	}
	return t.decode(data), true
}

// Put sets the value with this id.
func (t Table[T]) Put(tx *Tx, id string, value T) {
	data, err := json.Marshal(value)
	if err != nil {
		panic(fmt.Sprintf("table %s: %v", string(t), err)) // T cannot be JSON
	}
	tx.Set(t.key(id), data)
}

// Delete removes the value with this id, if there is one.
func (t Table[T]) Delete(tx *Tx, id string) { tx.Delete(t.key(id)) }

// All iterates over the table, sorted by id.
func (t Table[T]) All(v View) iter.Seq2[string, T] { return t.From(v, "") }

// From is All without the ids before this one.
func (t Table[T]) From(v View, id string) iter.Seq2[string, T] {
	return func(yield func(string, T) bool) {
		prefix := t.key("")
		for key, data := range v.Range(prefix, id) {
			if !yield(key[len(prefix):], t.decode(data)) {
				return
			}
		}
	}
}

// In returns the part of the table that belongs to one owner, room or the like. Use it for keys of several parts:
//
//	keys.In(name).Put(tx, id, key)
//	for id, key := range keys.In(name).All(tx) { ... }
//
// Texts that are joined get mixed up: "a/b" and "c" would be "a" and "b/c". Here no part reaches into the next,
// as long as all keys of a table have the same number of parts. They are NAME/PART/ID, where / and % in PART are
// written as in a URL.
func (t Table[T]) In(part string) Table[T] { return Table[T](t.key(escapePart.Replace(part))) }

var escapePart = strings.NewReplacer("%", "%25", "/", "%2F")

func (t Table[T]) key(id string) string { return string(t) + "/" + id }

func (t Table[T]) decode(data []byte) (value T) {
	if err := json.Unmarshal(data, &value); err != nil {
		panic(fmt.Sprintf("table %s: %v", string(t), err)) // something else was written there
	}
	return value
}
