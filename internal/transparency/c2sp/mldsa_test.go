package c2sp

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/cloudflare/circl/sign/mldsa/mldsa44"
	"golang.org/x/mod/sumdb/note"
)

// The files are the key of tools/tlog/witness, which has another implementation, and its answer for [checkpoint].
func TestMLDSAOfOthers(t *testing.T) {
	vkey, line := strings.TrimSpace(string(must(os.ReadFile("testdata/mldsa.vkey")))), must(os.ReadFile("testdata/mldsa.cosignature"))
	text := fmt.Sprintf("log %s\nwitness pq %s\nquorum pq\n", log1, vkey)
	p := must(ParsePolicy([]byte(text)))
	if _, err := p.Open(append(signedBy(log1), line...)); err != nil || p.String() != text {
		t.Fatalf("%v\n%s", err, p)
	}
	if _, err := p.Open(signedBy(log1)); err == nil {
		t.Error("the quorum does not need it")
	}

	key := p.Witnesses[0].Key
	good := must(base64.StdEncoding.DecodeString(strings.Fields(string(line))[2]))[4:]
	changed := func(at int) []byte { s := slices.Clone(good); s[at] ^= 1; return s }
	for what, signature := range map[string][]byte{
		"another time": changed(7), "a changed byte": changed(100), "too short": good[:len(good)-1], "too long": append(slices.Clone(good), 0), "only a time": good[:8], "nothing": nil,
	} {
		if key.Verify([]byte(checkpoint.String()), signature) {
			t.Errorf("%s passes", what)
		}
	}
	for _, change := range []func(*Checkpoint){
		func(c *Checkpoint) { c.N++ }, func(c *Checkpoint) { c.Hash = left }, func(c *Checkpoint) { c.Origin = "other" }, func(c *Checkpoint) { c.Origin = "" },
	} {
		other := checkpoint
		if change(&other); key.Verify([]byte(other.String()), good) {
			t.Errorf("it passes for %q", other)
		}
	}
	renamed := must(NewKey("other", mldsaKey, []byte(key.public)))
	if renamed.Verify([]byte(checkpoint.String()), good) {
		t.Error("it passes under another name")
	}
	for lines, want := range map[string]string{
		"witness X " + renamed.String(): "is already listed",
		"log " + vkey:                   "is already listed",
		"witness X " + must(NewKey("x", mldsaKey, make([]byte, 32))).String(): "has 32 bytes, and not 1312",
	} {
		if _, err := ParsePolicy([]byte(text + lines)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40q: %v, and not %q", lines, err, want)
		}
	}
}

// mldsaSigned returns a key, and its signature of a checkpoint.
func mldsaSigned(name string, seed byte, c Checkpoint) (Key, note.Signature) {
	public, private := mldsa44.NewKeyFromSeed(&[mldsa44.SeedSize]byte{seed})
	k := must(NewKey(name, mldsaKey, public.Bytes()))
	data := binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint32(nil, k.id), 1)
	data = append(data, must(private.Sign(nil, cosignedTree(name, 1, c), nil))...)
	return k, note.Signature{Name: name, Hash: k.id, Base64: base64.StdEncoding.EncodeToString(data)}
}

// The largest policy, and a proof that all of its witnesses have cosigned, are within the limits.
func TestLargestMLDSAPolicy(t *testing.T) {
	long, address := strings.Repeat("x", maxName), "https://"+strings.Repeat("x", 500)
	s := Signed{Checkpoint: Checkpoint{Origin: long, Tree: checkpoint.Tree}}
	var text bytes.Buffer
	var names []string
	for i := range byte(maxParties) {
		log, byLog := mldsaSigned(long, i, s.Checkpoint)
		witness, byWitness := mldsaSigned(long, maxParties+i, s.Checkpoint)
		if s.Signatures = append(s.Signatures, byWitness); i == 0 {
			s.Signatures = append(s.Signatures, byLog)
		}
		names = append(names, fmt.Sprintf("%0*d", maxName, i))
		fmt.Fprintf(&text, "log %s %s\nwitness %s %s %[2]s\n", log, address, names[i], witness)
	}
	fmt.Fprintf(&text, "group g all %s\nquorum g\n", strings.Join(names, " "))
	if text.Len() > MaxPolicy || len(s.Bytes()) > MaxNote {
		t.Errorf("the policy has %d bytes, and the note %d", text.Len(), len(s.Bytes()))
	}
	p := must(ParseProof(Proof{Index: 1, Hashes: proof.Hashes, Note: s.Bytes()}.Bytes()))
	if _, err := p.Verify(must(ParsePolicy(text.Bytes())), []byte("right")); err != nil {
		t.Error(err)
	}
}

// The signed message has one byte for the length of the origin.
func TestMLDSALongOrigin(t *testing.T) {
	c := Checkpoint{Origin: strings.Repeat("x", maxName+1), Tree: checkpoint.Tree}
	key, signature := mldsaSigned("pq", 0, c)
	if _, err := Open(Signed{c, []note.Signature{signature}}.Bytes(), key); err == nil {
		t.Error("it passes")
	}
}
