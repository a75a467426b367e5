package c2sp

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func signer(name string, kind Kind, seed string) Signer {
	sum := sha256.Sum256([]byte(seed))
	return must(NewSigner(name, kind, ed25519.NewKeyFromSeed(sum[:])))
}

var (
	log1, log2, otherLog = signer("log", LogKey, "1"), signer("log", LogKey, "2"), signer("other", LogKey, "3")
	a, b, c, w           = signer("a", CosignerKey, "a"), signer("b", CosignerKey, "b"), signer("c", CosignerKey, "c"), signer("w", CosignerKey, "w")

	parties = fmt.Sprintf("log %s https://one.example\nlog %s\nlog %s\nwitness A %s https://a.example\nwitness B %s\nwitness C %s\nwitness W %s\n",
		log1, log2, otherLog, a, b, c, w)
	twoOfThree = parties + "group members 2 A B C\nquorum members\n"

	left, right = tlog.RecordHash([]byte("left")), tlog.RecordHash([]byte("right"))
	checkpoint  = Checkpoint{Origin: "log", Tree: tlog.Tree{N: 2, Hash: tlog.NodeHash(left, right)}}
)

func signedBy(signers ...Signer) []byte {
	s := Signed{Checkpoint: checkpoint}
	for _, by := range signers {
		s.Signatures = append(s.Signatures, by.Sign(checkpoint))
	}
	return s.Bytes()
}

var proof = Proof{Index: 1, Hashes: []tlog.Hash{left}, Note: signedBy(log1, a, b)}

func TestPackageNoteReadsOurs(t *testing.T) {
	if n, err := note.Open(signedBy(log1), note.VerifierList(must(note.NewVerifier(log1.String())))); err != nil || n.Text != checkpoint.String() {
		t.Errorf("%v, %v", n, err)
	}
}

func TestQuorums(t *testing.T) {
	nested := parties + "group members 2 A B C\ngroup both all members W\nquorum both\n"
	for i, tt := range []struct {
		policy  string
		signers []Signer
		want    string
	}{
		{twoOfThree, []Signer{log1, a, b}, ""},
		{twoOfThree, []Signer{c, log2, a}, ""},
		{twoOfThree, []Signer{log1, a, b, signer("stranger", CosignerKey, "s")}, ""},
		{twoOfThree, []Signer{log1}, "cosigned by nobody, and the policy needs 2 of A, B, C"},
		{twoOfThree, []Signer{log1, a, a, w}, "cosigned by A, W, and"},
		{twoOfThree, []Signer{a, b, c}, "no valid signature by a log"},
		{twoOfThree, []Signer{otherLog, a, b}, "no valid signature by a log"},
		{twoOfThree, []Signer{log1, a, b, {c.Key, a.Private}}, `no valid signature by "c"`},
		{nested, []Signer{log1, a, b, w}, ""},
		{nested, []Signer{log1, a, b, c}, "needs 2 of members, W"},
		{nested, []Signer{log1, a, w}, "needs 2 of members, W"},
		{parties + "group g any A B\nquorum g", []Signer{log1, b}, ""},
		{parties + "quorum W", []Signer{log1, w}, ""},
		{parties + "quorum W", []Signer{log1, a}, "needs W"},
		{parties + "quorum none", []Signer{log1}, ""},
	} {
		_, err := must(ParsePolicy([]byte(tt.policy))).Open(signedBy(tt.signers...))
		if (err == nil) != (tt.want == "") || err != nil && !strings.Contains(err.Error(), tt.want) {
			t.Errorf("%d: %v, and not %q", i, err, tt.want)
		}
	}
}

func TestWrongPolicies(t *testing.T) {
	many := ""
	for i := range maxParties - 4 {
		many += fmt.Sprintf("witness %d %s\n", i, signer("many", CosignerKey, fmt.Sprint(i)))
	}
	if _, err := ParsePolicy([]byte(many + twoOfThree)); err != nil {
		t.Error(err)
	}
	for lines, want := range map[string]string{
		"":                             "no line that begins with quorum",
		"quorum A\nquorum B":           "line 9: the quorum is already defined",
		"quorum g\ngroup g any A":      `no earlier line has a witness or a group "g"`,
		"group g any g":                "no earlier line",
		"group g any none":             "no earlier line",
		"group g 2 A A":                "would count twice",
		"group g any A\ngroup h any A": "would count twice",
		"group g 0 A":                  "a number from 1 to 1",
		"group g 2 A":                  "a number from 1 to 1",
		"group A any B":                "is taken",
		"group none any B":             "is taken",
		"group g any":                  "write group",
		"log":                          "write log",
		"witness X":                    "write witness",
		"Log " + log1.String():         "is not one of",
		"log " + log1.String():         "is already listed",
		"log " + a.String():            "has type 4, and a log needs type 1",
		"log " + log1.String()[1:]:     "its id does not match",
		"log " + log1.String()[:53]:    "has 29 bytes",
		"log x":                        "is not a key",
		"witness X " + log1.String():   "has type 1, and a witness needs type 4",
		many + "witness X " + signer("x", CosignerKey, "x").String(): "at most 96",
		"witness X " + signer("x", CosignerKey, "a").String():        "is already listed",
	} {
		if _, err := ParsePolicy([]byte(parties + lines)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.80q: %v, and not %q", lines, err, want)
		}
	}
}

func TestNames(t *testing.T) {
	for name, good := range map[string]bool{
		"bücher.example/log": true, strings.Repeat("x", maxName): true, strings.Repeat("x", maxName+1): false,
		"": false, "a b": false, "a\u00a0b": false, "a+b": false, "a#b": false, "a\nb": false, "a\x1bb": false, "a\u202eb": false, "a\xffb": false,
	} {
		if err := CheckName(name); (err == nil) != good {
			t.Errorf("%q: %v", name, err)
		}
	}
}

// Policies and proofs mean the same after an editor, a shell or a mail has had them.
func TestAsPeopleSaveThem(t *testing.T) {
	for name, save := range map[string]func(string) string{
		"CRLF and a mark": func(s string) string { return "\ufeff" + strings.ReplaceAll(s, "\n", "\r\n") },
		"PowerShell":      func(s string) string { return strings.ReplaceAll(s, "—", "ΓÇö") },
		"ANSI":            func(s string) string { return strings.ReplaceAll(s, "—", "\x97") },
		"no last end":     strings.TrimSpace,
		"blanks":          func(s string) string { return "\n  " + strings.ReplaceAll(s, "\n", " \n  ") + "\n\n" },
		"UTF-16": func(s string) string {
			return string(must(binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune("\ufeff"+s)))))
		},
	} {
		if p, err := ParsePolicy([]byte(save("# ours\n" + twoOfThree))); err != nil || p.String() != twoOfThree {
			t.Errorf("%s: %v, %v", name, p, err)
		}
		if p, err := ParseProof([]byte(save(string(proof.Bytes())))); err != nil || !reflect.DeepEqual(p, proof) {
			t.Errorf("%s: %s, %v", name, p.Bytes(), err)
		}
	}
}

func verify(text []byte, leaf string) (Proof, Signed, error) {
	p, err := ParseProof(text)
	if err != nil {
		return p, Signed{}, err
	}
	s, err := p.Verify(must(ParsePolicy([]byte(twoOfThree))), []byte(leaf))
	return p, s, err
}

func TestProof(t *testing.T) {
	text := proof.Bytes()
	for _, good := range [][]byte{text, bytes.Replace(text, []byte("index"), []byte("extra bGVmdA==\nindex"), 1)} {
		if _, _, err := verify(good, "right"); err != nil {
			t.Error(err)
		}
		if _, _, err := verify(good, "left"); !errors.Is(err, ErrLeaf) {
			t.Error(err)
		}
	}
	for at := range text {
		changed := slices.Clone(text)
		changed[at] ^= 0x10
		// The last digit of a signature has bits that mean nothing.
		if _, _, err := verify(changed, "right"); err == nil && !(at > bytes.Index(text, []byte("—")) && text[at+1] == '=') {
			t.Errorf("a change of byte %d passes:\n%s", at, changed)
		}
	}
	if _, _, err := verify(append(text, bytes.Repeat([]byte{' '}, MaxProof-len(text))...), "right"); err != nil {
		t.Error(err)
	}
	if _, _, err := verify(append(text, bytes.Repeat([]byte{' '}, MaxProof-len(text)+1)...), "right"); err == nil {
		t.Error("a proof over the limit passes")
	}
}

func TestRequests(t *testing.T) {
	hashes := func(n int) string { return strings.Repeat(left.String()+"\n", n) }
	for text, good := range map[string]bool{
		"old 0\n\nnote": true, "old 5\n" + hashes(63) + "\nnote": true, fmt.Sprintf("old %d\n\n", maxSize): true,
		"old 5\n" + hashes(64) + "\nnote": false, fmt.Sprintf("old %d\n\n", maxSize+1): false,
		"": false, "old 0\n": false, "old 05\n\n": false, "old +5\n\n": false, "old -1\n\n": false, "old 5\r\n\r\n": false, "old 5\nAAAA\n\n": false,
		"old 5\n" + strings.Repeat("A", 42) + "B=\n\n": false,
	} {
		if r, err := ParseRequest([]byte(text)); (err == nil) != good || good && string(r.Bytes()) != text {
			t.Errorf("%.60q: %v", text, err)
		}
	}
}

// The largest sizes that we read do not make package tlog loop.
func TestLargestTree(t *testing.T) {
	hashes := make([]tlog.Hash, maxHashes)
	if tlog.CheckTree(hashes, maxSize, left, 1, right) == nil || tlog.CheckRecord(hashes, maxSize, left, maxSize-1, right) == nil {
		t.Error("nonsense is proved")
	}
}

func FuzzPolicy(f *testing.F) {
	f.Add([]byte(must(ParsePolicy([]byte(twoOfThree))).String()))
	f.Fuzz(func(t *testing.T, data []byte) {
		p, err := ParsePolicy(data)
		if err != nil {
			return
		}
		if _, err := p.Open(signedBy(signer("log", LogKey, "forger"), a, b)); err == nil {
			t.Errorf("a forger passes:\n%s", p)
		}
	})
}

func FuzzProof(f *testing.F) {
	f.Add(proof.Bytes())
	f.Fuzz(func(t *testing.T, data []byte) {
		if p, s, err := verify(data, "right"); err == nil && (p.Index != 1 || s.Checkpoint != checkpoint) {
			t.Errorf("%q passes", data)
		}
	})
}

func FuzzRequest(f *testing.F) {
	f.Add(Request{Old: 1, Hashes: []tlog.Hash{right}, Note: signedBy(log1)}.Bytes())
	f.Fuzz(func(t *testing.T, data []byte) {
		r, err := ParseRequest(data)
		if err != nil {
			return
		}
		if !bytes.Equal(r.Bytes(), data) {
			t.Errorf("%q is written as %q", data, r.Bytes())
		}
		if c, err := Unsigned(r.Note); err == nil && !bytes.HasPrefix(r.Note, []byte(c.String())) {
			t.Errorf("%q is read as %q", r.Note, c)
		}
	})
}
