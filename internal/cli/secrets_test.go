package cli

import (
	"crypto/ed25519"
	"crypto/x509"
	"encoding/base64"
	"encoding/hex"
	"encoding/pem"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/urfave/cli/v2"
	"golang.org/x/crypto/ssh"

	"abad/internal/base/text"
	"abad/internal/testing/tier"
)

// privateKeyForms returns new keys in many encodings. They are different keys, so that hiding one does not hide another.
func privateKeyForms() map[string]string {
	private := func() ed25519.PrivateKey { _, key, _ := ed25519.GenerateKey(nil); return key }
	pkcs8 := func() []byte { der, _ := x509.MarshalPKCS8PrivateKey(private()); return der }
	openssh := func() *pem.Block { block, _ := ssh.MarshalPrivateKey(private(), ""); return block }
	file := func() string { return string(pem.EncodeToMemory(openssh())) }
	return map[string]string{
		"PEM":            file(),
		"PKCS #8":        string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: pkcs8()})),
		"one line":       strings.ReplaceAll(file(), "\n", " "),
		"escaped":        strings.ReplaceAll(file(), "\n", `\n`),
		"body":           base64.StdEncoding.EncodeToString(openssh().Bytes),
		"wrapped body":   strings.Split(file(), "-----")[2],
		"base64 of file": base64.StdEncoding.EncodeToString([]byte(file())),
		"hex of file":    hex.EncodeToString([]byte(file())),
		"hex of DER":     hex.EncodeToString(pkcs8()),
		"hex seed":       hex.EncodeToString(private().Seed()),
		"hex pair":       "0x" + strings.ToUpper(hex.EncodeToString(private())),
		"base64 seed":    base64.StdEncoding.EncodeToString(private().Seed()),
		"JSON Web Key":   `{"kty":"OKP","crv":"Ed25519","d":"` + base64.RawURLEncoding.EncodeToString(private().Seed()) + `"}`,
	}
}

// repeats reports whether a message has 16 digits of a key in a row.
func repeats(message, key string) bool {
	for i := 0; i+16 <= len(key); i++ {
		if piece := key[i : i+16]; !strings.ContainsAny(piece, " \"") && strings.Contains(strings.ToLower(message), strings.ToLower(piece)) {
			return true
		}
	}
	return false
}

func TestNoPrivateKeyIsRepeated(t *testing.T) {
	tier.Slow(t)
	topicNode(t, nil)
	try := func(t *testing.T, form, key string, args ...string) {
		if said := speak(t, args...); repeats(said, key) {
			t.Errorf("abad %.50q repeats the key (%s): %s", args, form, said)
		}
	}
	for form, key := range privateKeyForms() {
		for _, line := range []string{
			"KEY", "topic KEY", "log KEY", "log --KEY", "get KEY", "topic show KEY", "topic transfer t KEY", "topic create t --writer KEY", "topic create t --sign=KEY",
			"submit --topic t --if-count KEY x", "submit --topic t --nonce KEY", "submit --file KEY", "log --topic t --writer KEY", "log --topic t --since KEY",
			"topic list --signers KEY", "verify --key KEY --proof KEY", "doctor --home KEY", "sim explain KEY",
		} {
			args := strings.Fields(line)
			for i := range args {
				args[i] = strings.Replace(args[i], "KEY", key, 1)
			}
			try(t, form, key, args...)
		}
	}
	for _, variable := range []string{"ABAD_SIGN", "ABAD_KEY", "ABAD_CA", "ABAD_CLUSTER"} {
		t.Run(variable, func(t *testing.T) {
			for form, key := range privateKeyForms() {
				t.Setenv(variable, key)
				try(t, form, key, "topic", "create", "t")
			}
		})
	}
	for form, key := range privateKeyForms() {
		if err := os.WriteFile("key", []byte(key), 0o600); err != nil {
			t.Fatal(err)
		}
		for _, line := range []string{"log --cluster key", "get --key key x", "tlog policy --key key key", "bench --matrix key", "sim explain key", "topic list --signers key", "verify --policy key --proof key x"} {
			try(t, form+" in a file", key, strings.Fields(line)...)
		}
	}
}

func TestAPrivateKeyIsNoFlag(t *testing.T) {
	app, key := NewApp(), privateKeyForms()["base64 of file"]
	everyCommand(func(names []string, command *cli.Command) {
		for _, f := range command.Flags {
			err := checkFlags(app, slices.Concat([]string{"abad"}, names, []string{"--" + f.Names()[0] + "=" + key}))
			if err == nil || !strings.Contains(err.Error(), "is a private key") {
				t.Errorf("abad %s --%s: %v", names, f.Names()[0], err)
			}
		}
	})
	refused(t, "an argument is a private key", "submit", privateKeyForms()["PEM"])
	t.Setenv("ABAD_SIGN", key)
	refused(t, "ABAD_SIGN is a private key", "submit", "--topic", "t", "x")
	t.Setenv("ABAD_TOKEN", key)
	refused(t, "ABAD_TOKEN is a private key", "log")
}

func TestAFileIsNoKey(t *testing.T) {
	t.Chdir(t.TempDir())
	name := strings.Repeat("5f3a", 16) // as in a store that names files by their hashes
	if err := os.WriteFile(name, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if withholdKeys([]string{"abad", "verify", "--proof", name}); text.Conceal(name) != name {
		t.Error("errors cannot name the file")
	}
}
