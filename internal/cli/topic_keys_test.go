package cli

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"abad/client"
	"abad/topic"
	"abad/topic/sshkey"
)

func TestPrintedKeysAreTaken(t *testing.T) {
	topicNode(t, nil)
	take := func(want string, args ...string) {
		t.Helper()
		if out, errs, err := runInProcess(t, append([]string{"topic"}, args...)...); err != nil || !strings.Contains(out, want) {
			t.Fatalf("abad topic %q: %v\n%s%s", args, err, out, errs)
		}
	}
	ann := strings.TrimSpace(succeed(t, "topic keygen ann"))
	take("writer   "+ann, "create", "a", "--writer", ann)
	printed := succeed(t, "topic keygen bob --json")
	var bob struct{ Fingerprint, Key string }
	if err := errors.Join(json.Unmarshal([]byte(printed), &bob), os.Remove("ann.pub"), os.Remove("bob.pub")); err != nil {
		t.Fatal(err)
	}
	fail(t, "topic create b --writer "+bob.Fingerprint, "no known key has the fingerprint")
	take("writer   "+bob.Fingerprint, "create", "b", "--writer", printed)

	line := regexp.MustCompile("writer .*").FindString(succeed(t, "topic show a"))
	take("writer   "+ann, "writers", "b", "--add", line) // of another topic
	take("version  2", "writers", "a", "--remove", ann)
	writers := regexp.MustCompile(`\[.*?\]`).FindString(succeed(t, "topic show b --json"))
	take("version  3", "writers", "b", "--remove", writers)
	take("owner    "+ann, "transfer", "a", ann) // of an earlier policy

	take("version  4", "writers", "b", "--add", bob.Key)
	refused(t, "in both --add and --remove", "topic", "writers", "b", "--add", bob.Key, "--remove", bob.Key)
	_, _, err := runInProcess(t, "topic", "transfer", "b", writers)
	if err == nil || !strings.Contains(err.Error(), "has 2 keys") {
		t.Errorf("two new owners: %v", err)
	}
}

// Somebody who was to be removed could still write.
func TestNoKeyBesideAFingerprintIsDropped(t *testing.T) {
	topicNode(t, nil)
	ann, bob := strings.TrimSpace(succeed(t, "topic keygen ann")), strings.TrimSpace(succeed(t, "topic keygen bob"))
	for i, other := range []string{",bob.pub", " bob.pub", "\nbob", " " + bob[:30], "," + bob[len("SHA256:"):], " MD5:" + strings.Repeat("0a:", 15) + "0a"} {
		name := fmt.Sprint("t", i)
		succeed(t, "topic create --writer ann.pub --writer bob.pub "+name)
		if out, _, err := runInProcess(t, "topic", "writers", name, "--remove", ann+other); err == nil {
			t.Errorf("%q is dropped:\n%s", other, out)
		}
	}
	for i, both := range []string{ann + "," + bob, ann + ", " + bob + "=", "256 " + ann + " ann (ED25519)\n256 " + bob + " Bob, Inc. (ED25519)\n"} {
		name := fmt.Sprint("u", i)
		succeed(t, "topic create --writer ann.pub --writer bob.pub "+name)
		if out, _, err := runInProcess(t, "topic", "writers", name, "--remove", both); err != nil || strings.Contains(out, "writer") {
			t.Errorf("%q: %v\n%s", both, err, out)
		}
	}
}

func TestLogTakesAPrintedWriter(t *testing.T) {
	topicNode(t, nil)
	ann := strings.TrimSpace(succeed(t, "topic keygen ann"))
	succeed(t, "topic create t --writer ann.pub")
	succeed(t, "submit --topic t --sign ann paid")
	if err := os.Remove("ann.pub"); err != nil {
		t.Fatal(err)
	}
	for _, printed := range []string{"writer   " + ann, ann + " ann@example.org", "256 " + ann + " ann (ED25519)"} {
		if out, _, err := runInProcess(t, "log", "--topic", "t", "--writer", printed); err != nil || !strings.HasSuffix(out, " paid\n") {
			t.Errorf("%q: %v\n%s", printed, err, out)
		}
	}
}

func TestSignersNameWriters(t *testing.T) {
	topicNode(t, nil)
	eve := strings.TrimSpace(succeed(t, "topic keygen eve"))
	succeed(t, "topic create t --writer eve.pub")
	mine, _ := os.ReadFile("me.pub")
	hers, _ := os.ReadFile("eve.pub")
	for name, want := range map[string]string{"eve": "eve", "\"Eve \x1b[2J\u202e\"": `Eve\u0020\u001b[2J\u202e`, "SHA256:other": `"SHA256:other"`} {
		if err := os.WriteFile("signers", []byte("me@example.org,admin "+string(mine)+name+" "+string(hers)), 0o600); err != nil {
			t.Fatal(err)
		}
		if said := succeed(t, "topic show t --signers signers"); !strings.Contains(said, "\nwriter   "+eve+" "+want+"\n") {
			t.Error(said)
		}
	}
	if said := succeed(t, "topic list --signers signers"); said != "t 0 me@example.org,admin\n" {
		t.Error(said)
	}
}

func TestNonce(t *testing.T) {
	topicNode(t, nil)
	signer, err := sshkey.Load("me", nil)
	if err != nil {
		t.Fatal(err)
	}
	node, err := client.New(client.Config{URL: os.Getenv("ABAD_API")})
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	if _, err := node.Append(t.Context(), signer, topic.Entry{Topic: "t", Nonce: "pay-10", Value: []byte("paid")}); err != nil {
		t.Fatal(err)
	}
	for flag, number := range map[string]string{"--nonce": "1\n", "--id": "2\n"} {
		if got := succeed(t, "submit --topic t paid "+flag+" pay-10"); got != number {
			t.Errorf("with %s the entry has the number %s", flag, got)
		}
	}
	if first, again := succeed(t, "topic create new --nonce n --json"), succeed(t, "topic create new --nonce n --json"); first != again {
		t.Errorf("the receipts differ: %s%s", first, again)
	}
	for line, want := range map[string]string{
		"--nonce n x": "needs --topic", "--topic t --nonce n x y": "single value", "--topic t --nonce n --id n x": "cannot be combined", "--topic t --nonce a.b x": "letters, digits",
	} {
		refused(t, want, strings.Fields("submit "+line)...)
	}
	succeed(t, "topic keygen other")
	for _, line := range []string{"--if-count 0 x", "--sign other x", "--sign other x y"} {
		fail(t, "submit --topic t "+line, "in the log all the same")
	}
}
