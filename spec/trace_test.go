package spec

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"abad/bft"
)

const (
	specFile = "epoch.qnt"
	keptFile = "testdata/traces.json.gz"
	howTo    = "go test ./spec -run TestSamples -update -timeout 1h"
)

// frozenFile has traces of the last specification of protocol versions 0 to 2. They are never recorded again.
const frozenFile, frozenVersion = "testdata/frozen.json.gz", "f6eef9d2bd50"

// releasedVersion is that of the specification of protocol version 3, as release 0.4.0 has it.
const releasedVersion = "10e697d00631"

// New traces would hide a change that is made to both the code and the specification.
func TestVersion3IsFrozen(t *testing.T) {
	if now := version(readFile(t, specFile)); now != releasedVersion {
		t.Errorf("%s is now version %q, but protocol version 3 is released: keep %s as frozen traces before you record new ones", specFile, now, keptFile)
	}
}

// trace is one run of the specification, reduced to its variables setup and last.
type trace struct {
	Name  string
	Setup struct {
		Faulty, Correct []bft.ID
		Heads           [][2]int // slot and round

		// Only in frozenFile.
		Byzantine bft.ID   `json:",omitempty"`
		Suspects  []bft.ID `json:",omitempty"`
	}
	Steps []step
	Rules []string // those that had an effect

	frozen bool
}

type step struct {
	Node    bft.ID
	Input   variant
	Sent    []part
	Outputs []variant
}

type part struct {
	Slot bft.ID
	Msg  variant
}

// variant is a Msg, an Input or an Output of the specification.
type variant struct {
	Tag   string
	Value struct {
		N                  int    `json:",omitempty"` // the value, if it is no record
		H, R, V            int    `json:",omitempty"`
		Vs                 []int  `json:",omitempty"`
		First              bool   `json:",omitempty"`
		Slot, Dest, Sender bft.ID `json:",omitempty"`
		Parts              []part `json:",omitempty"`
	} `json:",omitzero"`
}

// kept is the content of keptFile.
type kept struct {
	Version string
	Traces  []trace
}

func readFile(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// code returns the specification without its comments and layout.
func code(spec string) string {
	return strings.Join(strings.Fields(regexp.MustCompile(`//.*`).ReplaceAllString(spec, "")), " ")
}

func version(spec string) string {
	sum := sha256.Sum256([]byte(code(spec)))
	return fmt.Sprintf("%x", sum[:6])
}

// names returns what the pattern's group matches in the specification.
func names(spec, pattern string) (list []string) {
	for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(code(spec), -1) {
		list = append(list, m[1])
	}
	return list
}

func decodeStrictly(data []byte, into any) error {
	d := json.NewDecoder(bytes.NewReader(data))
	d.DisallowUnknownFields()
	return d.Decode(into)
}

func pack(t *testing.T, content any) []byte {
	t.Helper()
	var b bytes.Buffer
	z, _ := gzip.NewWriterLevel(&b, gzip.BestCompression)
	if err := errors.Join(json.NewEncoder(z).Encode(content), z.Close()); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// unpack returns the kept traces, if they are of this version of the specification.
func unpack(data []byte, want string) ([]trace, error) {
	z, err := gzip.NewReader(bytes.NewReader(data))
	if err == nil {
		data, err = io.ReadAll(z)
	}
	// The version is read alone, because another version may have other fields.
	var head struct{ Version string }
	if err == nil {
		err = json.Unmarshal(data, &head)
	}
	if err == nil && head.Version != want {
		return nil, fmt.Errorf("the traces are of version %q of %s, which is now version %q; make new ones with: %s", head.Version, specFile, want, howTo)
	}
	var k kept
	if err == nil {
		err = decodeStrictly(data, &k)
	}
	if err != nil {
		return nil, fmt.Errorf("the traces are malformed: %w", err)
	}
	if len(k.Traces) == 0 {
		return nil, errors.New("there are no traces")
	}
	return k.Traces, nil
}

func keptTraces(t *testing.T) []trace {
	t.Helper()
	traces, err := unpack([]byte(readFile(t, keptFile)), version(readFile(t, specFile)))
	if err != nil {
		t.Fatalf("%s: %v", keptFile, err)
	}
	return traces
}

func frozenTraces(t *testing.T) []trace {
	t.Helper()
	traces, err := unpack([]byte(readFile(t, frozenFile)), frozenVersion)
	if err != nil {
		t.Fatalf("%s: %v", frozenFile, err)
	}
	for i := range traces {
		tr, b := &traces[i], traces[i].Setup.Byzantine
		tr.frozen, tr.Setup.Faulty, tr.Setup.Correct = true, []bft.ID{b}, []bft.ID{(b + 1) % 4, (b + 2) % 4, (b + 3) % 4}
	}
	return traces
}

// parse reads the traces that printAndMove of adversary.qnt has printed. Each is a setup, steps,
// and the rules that have fired.
func parse(printed string) (traces []trace, err error) {
	var tr *trace
	for _, entry := range strings.Split("\n"+printed, "\n> ")[1:] {
		label, text, _ := strings.Cut(entry, " ")
		var into any
		switch {
		case label == "setup" && tr == nil:
			tr = new(trace)
			into = &tr.Setup
		case label == "step" && tr != nil:
			tr.Steps = append(tr.Steps, step{})
			into = &tr.Steps[len(tr.Steps)-1]
		case label == "rules" && tr != nil:
			into = &tr.Rules
		default:
			return nil, fmt.Errorf("trace %d is cut short or malformed: unexpected %q", len(traces)+1, label)
		}
		rest := tokens(token.FindAllString(text, -1))
		data, err := json.Marshal(rest.value())
		if err == nil {
			err = decodeStrictly(data, into)
		}
		if err != nil {
			return nil, fmt.Errorf("trace %d is malformed: %w", len(traces)+1, err)
		}
		if label == "rules" {
			traces, tr = append(traces, *tr), nil
		}
	}
	if tr != nil {
		return nil, fmt.Errorf("trace %d is cut short", len(traces)+1)
	}
	if len(traces) == 0 {
		return nil, errors.New("there are no traces")
	}
	return traces, nil
}

var token = regexp.MustCompile(`"[^"]*"|-?\w+|[][(){}]`)

// tokens is Quint's text of a value, without commas and colons.
type tokens []string

func (ts *tokens) skip(token string) bool {
	found := len(*ts) > 0 && (*ts)[0] == token
	if found {
		*ts = (*ts)[1:]
	}
	return found
}

// value takes one value, and returns it in the shape of its JSON. What is wrong becomes invalid JSON.
func (ts *tokens) value() any {
	if len(*ts) == 0 {
		return json.RawMessage("end")
	}
	first := (*ts)[0]
	*ts = (*ts)[1:]
	switch {
	case first == "Set":
		return ts.value()
	case first == "(" || first == "[":
		list := []any{}
		for !ts.skip(")") && !ts.skip("]") {
			if len(*ts) == 0 {
				return ts.value()
			}
			list = append(list, ts.value())
		}
		return list
	case first == "{":
		record := map[string]any{}
		for !ts.skip("}") {
			if len(*ts) == 0 {
				return ts.value()
			}
			key := (*ts)[0]
			*ts = (*ts)[1:]
			record[key] = ts.value()
		}
		return record
	case first[0] < 'A' || first[0] > 'Z':
		return json.RawMessage(first)
	case !ts.skip("("):
		return map[string]any{"tag": first}
	}
	value := ts.value()
	if _, record := value.(map[string]any); !record {
		value = map[string]any{"n": value}
	}
	ts.skip(")")
	return map[string]any{"tag": first, "value": value}
}

func wantError(t *testing.T, what string, err error, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if err == nil || !strings.Contains(err.Error(), text) {
			t.Errorf("%s: got %v, want an error with %q", what, err, text)
		}
	}
}

func TestOtherVersionIsRefused(t *testing.T) {
	spec, data := readFile(t, specFile), []byte(readFile(t, keptFile))
	other := strings.Replace(spec, ">=", ">", 1)
	_, err := unpack(data, version(other))
	wantError(t, "a changed rule", err, version(spec), version(other), howTo)
	_, err = unpack(pack(t, map[string]any{"Version": "0123", "Traces": "of another shape"}), version(spec))
	wantError(t, "another shape", err, `"0123"`, version(spec), howTo)
	if _, err := unpack(data, version("// A comment changes nothing.\n\n"+spec)); err != nil {
		t.Error(err)
	}
}

func TestMalformedFilesAreRefused(t *testing.T) {
	spec, data := readFile(t, specFile), []byte(readFile(t, keptFile))
	flipped := slices.Clone(data)
	flipped[len(data)/2] ^= 1
	for what, bad := range map[string][]byte{
		"empty": nil, "half": data[:len(data)/2], "a byte short": data[:len(data)-1], "a flipped bit": flipped, "text": []byte(spec),
		"an unknown field": pack(t, map[string]any{"Version": version(spec), "Runs": 1}),
	} {
		_, err := unpack(bad, version(spec))
		wantError(t, what, err, "malformed")
	}
	_, err := unpack(pack(t, kept{Version: version(spec)}), version(spec))
	wantError(t, "no traces", err, "no traces")
}

func TestMalformedOutputIsRefused(t *testing.T) {
	const (
		setup = "> setup { correct: Set(0, 1, 2), faulty: Set(3), heads: Set((0, 7)) }\n"
		step  = "> step {\n  input: Propose,\n  node: 1,\n  outputs: Set(),\n  sent: Set({ msg: Val(2), slot: 1 })\n}\n"
		rules = "> rules Set(\"VAL\")\n"
	)
	traces, err := parse(setup + step + rules + "[ok]")
	if err != nil || traces[0].Setup.Heads[0] != [2]int{0, 7} || traces[0].Steps[0].Sent[0].Msg.Value.N != 2 || traces[0].Rules[0] != "VAL" {
		t.Errorf("got %+v, %v", traces, err)
	}
	for printed, want := range map[string]string{
		"":                                     "no traces",
		"[ok]":                                 "no traces",
		setup + step:                           "cut short",
		setup + step + setup + step + rules:    "cut short",
		step + rules:                           "malformed",
		setup + step[:len(step)-2] + rules:     "malformed",
		setup + step + rules[:len(rules)-2]:    "malformed",
		setup + "> step { who: 1 }\n" + rules:  "malformed",
		setup + "> step { node: x }\n" + rules: "malformed",
	} {
		_, err := parse(printed)
		wantError(t, printed, err, want)
	}
}
