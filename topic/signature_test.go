package topic

import (
	"bytes"
	"encoding/base64"
	"errors"
	"os"
	"os/exec"
	"reflect"
	"slices"
	"strings"
	"testing"

	"abad/internal/testing/tier"
)

// keygen returns a way to run ssh-keygen in a new directory, which becomes the test's, and without the user's agent.
func keygen(t *testing.T) func(input []byte, args ...string) ([]byte, error) {
	if _, err := exec.LookPath("ssh-keygen"); err != nil {
		tier.Lacks(t, "ssh-keygen")
	}
	t.Chdir(t.TempDir())
	t.Setenv("SSH_AUTH_SOCK", "")
	return func(input []byte, args ...string) ([]byte, error) {
		cmd := exec.CommandContext(t.Context(), "ssh-keygen", args...)
		cmd.Stdin = bytes.NewReader(input)
		return cmd.Output()
	}
}

func TestSSHKeygenVerifiesOurSignatures(t *testing.T) {
	run := keygen(t)
	must(0, os.WriteFile("allowed", []byte("billing "+public.String()+"\n"), 0o600))
	verify := []string{"-Y", "verify", "-f", "allowed", "-I", "billing", "-n", Namespace, "-s", "signature"}
	for i, e := range samples() {
		must(0, os.WriteFile("signature", []byte(must(Sign(private, e)).Armor()), 0o600))
		if out, err := run(must(e.Message()), verify...); err != nil || !bytes.Contains(out, []byte(public.Fingerprint()+"\n")) {
			t.Errorf("sample %d: %v: %s", i, err, out)
		}
	}
	if _, err := run([]byte("another message"), verify...); err == nil {
		t.Error("ssh-keygen accepts anything")
	}
}

func TestWeVerifyThoseOfSSHKeygen(t *testing.T) {
	run := keygen(t)
	sign := func(key string, message []byte, options ...string) []byte {
		return must(run(message, append([]string{"-Y", "sign", "-f", key}, options...)...))
	}
	must(run(nil, "-t", "ed25519", "-N", "", "-f", "key"))
	writer := must(ParseKey(string(must(os.ReadFile("key.pub")))))
	for i, e := range samples() {
		message := must(e.Message())
		signature := sign("key", message, "-n", Namespace)
		windows := append([]byte("\ufeff"), bytes.ReplaceAll(signature, []byte("\n"), []byte("\r\n"))...)
		for _, saved := range [][]byte{signature, windows, bytes.TrimSpace(signature)} {
			s, err := ParseArmored(slices.Concat(saved, message))
			if err != nil || s.Verify() != nil || s.Writer != writer || !reflect.DeepEqual(s.Entry, e) || s.Armor() != string(signature) {
				t.Errorf("sample %d with %q: %v", i, saved, err)
			}
		}
	}

	message := must(plain().Message())
	_, err := ParseArmored(append(sign("key", message, "-n", "file"), message...))
	refuses(t, err, `namespace "file"`)
	_, err = ParseArmored(append(sign("key", message, "-n", Namespace, "-O", "hashalg=sha256"), message...))
	refuses(t, err, `hash "sha256"`)
	_, err = ParseArmored(message)
	refuses(t, err, "does not begin with a signature")
	for kind, bits := range map[string]string{"rsa": "1024", "ecdsa": "256"} {
		must(run(nil, "-t", kind, "-b", bits, "-N", "", "-f", kind))
		if _, err := ParseArmored(append(sign(kind, message, "-n", Namespace), message...)); !errors.Is(err, ErrKeyType) || !strings.Contains(err.Error(), kind) {
			t.Errorf("%s: %v", kind, err)
		}
	}
}

func TestASignatureHasOneEncoding(t *testing.T) {
	s := must(Sign(private, plain()))
	good := s.blob()
	parse := func(blob []byte) error {
		again, err := ParseArmored([]byte(armorBegin + base64.StdEncoding.EncodeToString(blob) + armorEnd + string(s.message())))
		if err != nil {
			return err
		}
		return again.Verify()
	}
	if err := parse(good); err != nil {
		t.Fatal(err)
	}
	for i := range good {
		flipped := bytes.Clone(good)
		flipped[i] ^= 1
		if parse(flipped) == nil || parse(good[:i]) == nil {
			t.Errorf("byte %d does not matter", i)
		}
	}
	refuses(t, parse(append(good, s.signature()...)), "malformed")
}

func TestTheLongestArmor(t *testing.T) {
	s := must(Sign(private, plain()))
	for past, holds := range []bool{true, false} {
		padding := bytes.Repeat([]byte("\n"), maxArmor+past-len(strings.TrimSpace(s.Armor())))
		if _, err := ParseArmored(append(padding, armored(s)...)); (err == nil) != holds {
			t.Errorf("%d bytes: %v", maxArmor+past, err)
		}
	}
}
