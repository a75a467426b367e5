package chat

import (
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"
	"testing"

	"abad/app"
	"abad/app/apptest"
)

type object = map[string]any

// phone makes and uses passkeys.
type phone struct{ key *ecdsa.PrivateKey }

func newPhone(t *testing.T) phone {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return phone{key}
}

func der(t *testing.T, key any) []byte {
	data, err := x509.MarshalPKIXPublicKey(key)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func (p phone) passkey(t *testing.T) object {
	return object{"do": "passkey", "passkey": Passkey{ID: "phone", Key: der(t, &p.key.PublicKey), Domain: "localhost"}}
}

func authenticator(domain string, flags byte, count uint32) []byte {
	hash := sha256.Sum256([]byte(domain))
	return binary.BigEndian.AppendUint32(append(hash[:], flags), count)
}

// login signs what a browser would have signed for a page that wants to log this key in.
func (p phone) login(t *testing.T, key, domain, kind string, flags byte) object {
	return p.sign(t, key, Login{Name: "alice", ID: "phone", Authenticator: authenticator(domain, flags, 0)}, object{"type": kind})
}

// sign completes a log-in. The browser says what is usual, and more.
func (p phone) sign(t *testing.T, key string, l Login, more object) object {
	client := object{"type": "webauthn.get", "challenge": base64.RawURLEncoding.EncodeToString([]byte(challenge(key, Device{}))), "origin": "http://localhost:7601"}
	maps.Copy(client, more)
	var err error
	if l.Client, err = json.Marshal(client); err != nil {
		t.Fatal(err)
	}
	text := sha256.Sum256(l.Client)
	signed := sha256.Sum256(slices.Concat(l.Authenticator, text[:]))
	if l.Signature, err = ecdsa.SignASN1(rand.Reader, p.key, signed[:]); err != nil {
		t.Fatal(err)
	}
	return object{"do": "login", "login": l}
}

func TestPasskey(t *testing.T) {
	run := apptest.New(t, Chat{})
	phone, thief := newPhone(t), newPhone(t)
	run.Do("laptop", `{"do":"join","name":"alice"}`)
	if _, err := run.Do("laptop", phone.passkey(t)); err != nil {
		t.Fatal(err)
	}
	good := phone.login(t, "tablet", "localhost", "webauthn.get", 5)
	for what, body := range map[string]any{
		"another passkey":         thief.login(t, "tablet", "localhost", "webauthn.get", 5),
		"for another key":         phone.login(t, "laptop", "localhost", "webauthn.get", 5),
		"on a page of others":     phone.login(t, "tablet", "evil.example", "webauthn.get", 5),
		"made, not used":          phone.login(t, "tablet", "localhost", "webauthn.create", 5),
		"nobody was recognized":   phone.login(t, "tablet", "localhost", "webauthn.get", 1),
		"nothing":                 `{"do":"login","login":{}}`,
		"only the passkey's name": `{"do":"login","login":{"id":"phone"}}`,
	} {
		if got, err := run.Do("tablet", body); err == nil {
			t.Errorf("%s: logged in as %s", what, got)
		}
	}
	if got, err := run.Do("copycat", good); err == nil {
		t.Errorf("somebody copied a log-in, and is %s", got)
	}
	if got, err := run.Do("tablet", good); got != `"alice"` || err != nil {
		t.Errorf("%s %v", got, err)
	}
	run.Do("thief", `{"do":"join","name":"mallory"}`)
	if _, err := run.Do("thief", phone.passkey(t)); err != nil {
		t.Error(err)
	}
	if got, err := run.Do("watch", phone.login(t, "watch", "localhost", "webauthn.get", 5)); got != `"alice"` {
		t.Errorf("mallory has claimed alice's passkey, and alice is %s %v", got, err)
	}
	run.Do("tablet", `{"do":"logout"}`)
	if got, err := run.Do("tablet", good); err == nil {
		t.Errorf("a log-in was repeated after the log-out: %s", got)
	}
}

// oldRules has an application carry out the commands of one user under rules 0.
type oldRules struct {
	Chat
	of string
}

func (o oldRules) Apply(tx *app.Tx, c app.Command) (any, error) {
	if c.From == o.of {
		c.Rules = 0
	}
	return o.Chat.Apply(tx, c)
}

// The steps of WebAuthn 7.2, for a passkey that names its origins, one that does not, and one of rules 0.
func TestLogIn(t *testing.T) {
	const usual = present | verified
	for _, kind := range []string{"origins", "none", "old"} {
		run, phone := apptest.New(t, oldRules{of: "old"}), newPhone(t)
		made := phone.passkey(t)
		if kind == "origins" {
			made["making"] = making{Origins: []string{"http://localhost:7600", "http://localhost:7601"}}
		}
		must(t, run, kind, order{Do: "join", Name: "alice"})
		must(t, run, kind, made)
		for i, c := range []struct {
			what   string
			client object
			flags  byte
			count  uint32
			tail   string
			counts bool
		}{
			{"no origin", object{"origin": nil}, usual, 0, "", false},
			{"another site", object{"origin": "https://evil.example"}, usual, 0, "", false},
			{"another site of the domain", object{"origin": "https://evil.localhost"}, usual, 0, "", false},
			{"a site that begins alike", object{"origin": "http://localhost:7601@evil.example"}, usual, 0, "", false},
			{"another scheme", object{"origin": "ftp://localhost:7601"}, usual, 0, "", false},
			{"another member", object{"origin": nil, "ORIGIN": "http://localhost:7601"}, usual, 0, "", false},
			{"a frame", object{"crossOrigin": true}, usual, 0, "", false},
			{"a frame, in other words", object{"crossOrigin": "true"}, usual, 0, "", false},
			{"a page around it", object{"topOrigin": "https://evil.example"}, usual, 0, "", false},
			{"nobody was there", nil, verified, 0, "", false},
			{"a backup that cannot be", nil, usual | isCopied, 0, "", false},
			{"a new key", nil, usual | hasKey, 0, "", false},
			{"something follows", nil, usual, 0, "\xa0", false},
			{"nothing follows", nil, usual | extensions, 0, "", false},
			{"another port", object{"origin": "http://localhost:1"}, usual, 0, "", kind != "origins"},
			{"a device that does not count", object{"crossOrigin": false}, usual, 0, "", true},
			{"extensions", nil, usual | extensions, 0, "\xa0", true},
			{"suddenly it may have a backup", nil, usual | mayCopy, 0, "", false},
			{"a count", nil, usual, 7, "", true},
			{"the same count", nil, usual, 7, "", false},
			{"no count any more", nil, usual, 0, "", false},
			{"the next count", nil, usual, 8, "", true},
		} {
			device := fmt.Sprint("device", i)
			l := Login{Name: "alice", ID: "phone", Authenticator: append(authenticator("localhost", c.flags, c.count), c.tail...)}
			if _, err := run.Do(device, phone.sign(t, device, l, c.client)); (err == nil) != c.counts {
				t.Errorf("%s: %s: %v", kind, c.what, err)
			}
		}
	}
}

func TestNewPasskeysAreChecked(t *testing.T) {
	run, good := apptest.New(t, Chat{}), der(t, &newPhone(t).key.PublicKey)
	must(t, run, "laptop", order{Do: "join", Name: "alice"})
	p224, err := ecdsa.GenerateKey(elliptic.P224(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	withRSA := func(bits, e int) []byte {
		return der(t, &rsa.PublicKey{N: new(big.Int).SetBit(big.NewInt(1), bits-1, 1), E: e})
	}
	origins := func(n int, origin string) making { return making{Origins: slices.Repeat([]string{origin}, n)} }
	for _, c := range []struct {
		id     string
		key    []byte
		domain string
		making making
		counts bool
	}{
		{"good", good, "example.org", origins(maxOrigins, "https://a.example.org:8443"), true},
		{"good", good, "example.org", making{}, false}, // it would forget its count
		{"many origins", good, "example.org", origins(maxOrigins+1, "https://example.org"), false},
		{"no TLS", good, "example.org", origins(1, "http://example.org"), false},
		{"elsewhere", good, "example.org", origins(1, "https://badexample.org"), false},
		{"no domain", good, "", making{}, false},
		{"no key", []byte("key"), "localhost", making{}, false},
		{"a weak curve", der(t, &p224.PublicKey), "localhost", making{}, false},
		{"not asked for", der(t, make(ed25519.PublicKey, ed25519.PublicKeySize)), "localhost", making{}, false},
		{"RSA", withRSA(minRSA, 65537), "localhost", making{}, true},
		{"short RSA", withRSA(minRSA-1, 65537), "localhost", making{}, false},
		{"RSA that anybody can sign", withRSA(minRSA, 1), "localhost", making{}, false},
		{"recognized", good, "localhost", making{Authenticator: authenticator("localhost", present|verified|hasKey, 0)}, true},
		{"not recognized", good, "localhost", making{Authenticator: authenticator("localhost", present|hasKey, 0)}, false},
		{"a backup that cannot be", good, "localhost", making{Authenticator: authenticator("localhost", present|verified|isCopied, 0)}, false},
		{strings.Repeat("i", maxID), good, "localhost", making{}, true},
		{strings.Repeat("i", maxID+1), good, "localhost", making{}, false},
	} {
		if _, err := run.Do("laptop", object{"do": "passkey", "passkey": Passkey{c.id, c.key, c.domain}, "making": c.making}); (err == nil) != c.counts {
			t.Errorf("%.30s: %v", c.id, err)
		}
	}
}

// The passkey "evil/x" of m is not the passkey "x" of "m/evil", whom nobody could mute. Whoever has become
// that under rules 0 is logged out.
func TestNobodyIsMadeUp(t *testing.T) {
	phone := newPhone(t)
	chat := &oldRules{of: "early"}
	run := apptest.New(t, chat)
	must(t, run, "laptop", order{Do: "join", Name: "m"})
	must(t, run, "laptop", order{Do: "passkey", Passkey: &Passkey{"\x1b[2J\u202ealice/x", der(t, &phone.key.PublicKey), "localhost"}})
	forged := Login{Name: "m/\x1b[2J\u202ealice", ID: "x", Authenticator: authenticator("localhost", present|verified, 0)}
	if got, err := run.Do("late", phone.sign(t, "late", forged, nil)); err == nil {
		t.Errorf("logged in as %s", got)
	}
	must(t, run, "early", phone.sign(t, "early", forged, nil))
	chat.of = ""
	if _, err := run.Do("early", order{Do: "write", Room: "tea", Text: "spam"}); err == nil || lobbyOf(t, run, "key=early").Me.Owner != "" {
		t.Error("he is still logged in")
	}
	must(t, run, "laptop", order{Do: "write", Room: "tea", Text: "hello"})
	must(t, run, "laptop", order{Do: "mute", Room: "tea", Name: forged.Name})
}
