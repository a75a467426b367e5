package topic

import (
	"bytes"
	"encoding/base64"
	"errors"
	"strings"
	"testing"
)

func TestWhoMayWrite(t *testing.T) {
	owner, writer, stranger := Key{1}, Key{2}, Key{3}
	listed, open := Policy{Owner: owner, Writers: []Key{writer}}, Policy{Owner: owner, Anybody: true}
	if !listed.Allows(owner) || !listed.Allows(writer) || listed.Allows(stranger) || !open.Allows(stranger) {
		t.Error("a policy allows the wrong keys")
	}
}

func TestAPolicyHasOneSpelling(t *testing.T) {
	owner, writer := "owner "+public.String()+"\n", "writer "+Key{1}.String()+"\n"
	for _, text := range []string{
		"", writer, writer + owner, owner + owner, owner + "\n", strings.TrimSpace(owner), strings.ReplaceAll(owner, "\n", "\r\n"),
		strings.ReplaceAll(owner, "\n", " me@example.org\n"), "owner anybody\n", "owner " + Key{}.String() + "\n", owner + "reader anybody\n",
		owner + writer + "writer anybody\n", owner + "writer anybody\nwriter anybody\n", owner + strings.Repeat(writer, MaxWriters+1),
	} {
		if _, err := ParsePolicy([]byte(text)); err == nil {
			t.Errorf("%.300q is accepted", text)
		}
	}
}

func TestParseKey(t *testing.T) {
	text := public.String()
	for _, spelled := range []string{text, text + " me@example.org\r\n", "  " + strings.ReplaceAll(text, " ", "\t")} {
		if key, err := ParseKey(spelled); key != public || err != nil {
			t.Errorf("%q: %v, %v", spelled, key, err)
		}
		if err := new(Key).UnmarshalText([]byte(spelled)); (err == nil) != (spelled == text) {
			t.Errorf("%q in JSON: %v", spelled, err)
		}
	}
	line := func(kind string, fields ...[]byte) string {
		return kind + " " + base64.StdEncoding.EncodeToString(appendStrings(appendStrings(nil, []byte(kind)), fields...))
	}
	for _, bad := range []string{"", keyType, text[:len(text)-4], "ssh" + text[len(keyType):], line(keyType, public[1:]), line(keyType, public[:], nil)} {
		if _, err := ParseKey(bad); err == nil || errors.Is(err, ErrKeyType) {
			t.Errorf("%q: %v", bad, err)
		}
	}
	for _, kind := range []string{"ssh-rsa", "sk-ssh-ed25519@openssh.com", "ssh-ed25519-cert-v01@openssh.com"} {
		if _, err := ParseKey(line(kind, public[:])); !errors.Is(err, ErrKeyType) || !strings.Contains(err.Error(), kind) {
			t.Errorf("%s: %v", kind, err)
		}
	}
}

func FuzzParsePolicy(f *testing.F) {
	for _, e := range samples() {
		f.Add(e.Policy.Encode())
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		if p, err := ParsePolicy(text); err == nil && (p.check() != nil || !bytes.Equal(p.Encode(), text)) {
			t.Errorf("%q is accepted", text)
		}
	})
}
