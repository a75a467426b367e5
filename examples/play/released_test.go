package play_test

import (
	"context"
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"abad/api"
	"abad/app"
	"abad/examples/chat"
	"abad/examples/play"
	"abad/internal/testing/tier"
)

// oldBlocks is enough for each fault of rules 0 to show.
const oldBlocks = 600

// Hosts that read an old log again come to the states that release 112e69c has attested. The hashes are what
// this test prints there.
func TestOldLogsGiveTheOldStates(t *testing.T) {
	tier.Slow(t)
	want := map[string]string{
		"sum":   "79066d9da492fb93d5ed5ab59ffc30faffcb1f52d9c278169f2dc2afce53cf00",
		"shop":  "d85c2273c8b35688c00a5b14a66fa3367d8cbbc7edf45992fcedbd02ecad30a6",
		"slots": "5e11577f800af8c040af6e224cb7df8b9c23110d24e29c2fbb46b2daf3c09b86",
		"chat":  "f4c28366274d85aaa987784fa69871cf01771f094b48552910cfdbaf115509a3",
		"arena": "eab6a5cac18b6af586a7881a1c83ea65eabfe5aa9a71bde83d0b0835cb1c85a7",
	}
	for _, a := range play.Applications {
		if want[a.Name] == "" { // it came later
			continue
		}
		m, err := app.Open(a.App, app.Config{Name: a.Name, Log: slog.New(slog.DiscardHandler), RulesFrom: oldBlocks + 1})
		if err != nil {
			t.Fatal(err)
		}
		defer m.Close()
		random, now := rand.New(rand.NewPCG(1, 2)), time.UnixMilli(1_800_000_000_000).UTC()
		for height := uint64(1); height <= oldBlocks; height++ {
			now = now.Add(time.Duration(random.IntN(4000)) * time.Millisecond)
			if random.IntN(150) == 0 {
				now = now.Add(11 * time.Minute)
			}
			b := app.Block{Height: height, Time: now, Values: 8, Beacon: func(context.Context) ([32]byte, error) { return [32]byte{byte(height)}, nil }}
			for i := range b.Values {
				from := fmt.Sprint("u", random.IntN(12))
				body := oldCommand(t, random, a.Name, from)
				b.Commands = append(b.Commands, app.Command{From: from, Number: height*8 + i, Body: body, At: api.Position{Block: height, Index: i}})
			}
			if err := m.Apply(t.Context(), b); err != nil {
				t.Fatal(err)
			}
			// A later command would take the place of a result, so each block counts.
			hash, _ := m.Hash(height)
			random = rand.New(rand.NewChaCha8(hash))
		}
		if hash, _ := m.Hash(oldBlocks); hash.String() != want[a.Name] {
			t.Errorf("%s: %s", a.Name, hash)
		}
	}
}

// oldCommand makes up a command. Many are senseless, or are refused only under rules 1.
func oldCommand(t *testing.T, r *rand.Rand, name, from string) []byte {
	type object = map[string]any
	one := func(of ...any) any { return of[r.IntN(len(of))] }
	number := one(1, 2, 5, 5, 5, r.IntN(3000), int64(1)<<40, "five")
	var body any
	switch name {
	case "sum":
		body = object{"add": number}
	case "slots":
		body = object{"bet": number}
	case "shop":
		body = object{"do": one("take", "take", "take", "buy", "buy", "return", "sweep", "expire"), "item": one("oil", "honey", "amphora", 1)}
	case "arena":
		body = object{"do": one("join", "move", "move", "look"), "way": one("left", "right", "up", "down"), "move": number}
	case "chat":
		body = object{
			"do":   one("join", "write", "write", "write", "hide", "hide", "mute", "unmute", "passkey", "login", "login", one("login", "login", "write", "write", "logout")),
			"name": fmt.Sprint("p", one(r.IntN(8), r.IntN(100))), "room": one("tea", "tea", one("tea", "a/b"), fmt.Sprint("r", r.IntN(2000)), fmt.Sprint("r", r.IntN(2000))), "text": "hello", "message": number,
			"passkey": oldPasskey(t, one("a", "a/b").(string), r.IntN(4) == 0),
			"login":   oldLogin(t, fmt.Sprint("p", r.IntN(8), one("", "/a")), one("a", "b").(string), from, 1+r.IntN(4)),
		}
	}
	if r.IntN(20) == 0 {
		body = one(object{"making": object{}}, []int{1})
	}
	data, err := json.Marshal(body)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

var oldKey, _ = ecdsa.ParseRawPrivateKey(elliptic.P256(), slices.Repeat([]byte{7}, 32))

func oldPasskey(t *testing.T, id string, broken bool) chat.Passkey {
	der, err := x509.MarshalPKIXPublicKey(&oldKey.PublicKey)
	if err != nil {
		t.Fatal(err)
	}
	if broken {
		der = der[1:]
	}
	return chat.Passkey{ID: id, Key: der, Domain: "localhost"}
}

// oldLogin names no origin.
func oldLogin(t *testing.T, name, id, device string, count int) chat.Login {
	client := fmt.Appendf(nil, `{"type":"webauthn.get","challenge":%q}`, base64.RawURLEncoding.EncodeToString(fmt.Appendf(nil, "chat login %s %d", device, count)))
	domain, text := sha256.Sum256([]byte("localhost")), sha256.Sum256(client)
	authenticator := append(domain[:], 5, 0, 0, 0, 1)
	signed := sha256.Sum256(slices.Concat(authenticator, text[:]))
	signature, err := oldKey.Sign(nil, signed[:], crypto.SHA256) // always the same (RFC 6979)
	if err != nil {
		t.Fatal(err)
	}
	return chat.Login{Name: name, ID: id, Client: client, Authenticator: authenticator, Signature: signature}
}
