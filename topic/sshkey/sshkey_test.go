package sshkey

import (
	"bufio"
	"crypto"
	"encoding/binary"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"abad/internal/testing/tier"
	"abad/topic"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// begin moves the test to a new directory, and away from the user's agent.
func begin(t *testing.T) {
	for _, program := range []string{"ssh-keygen", "ssh-agent", "ssh-add"} {
		if _, err := exec.LookPath(program); err != nil {
			tier.Lacks(t, program)
		}
	}
	t.Chdir(t.TempDir())
	t.Setenv("SSH_AUTH_SOCK", "")
}

func run(t *testing.T, program string, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), program, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s %q: %v\n%s", program, args, err, out)
	}
	return string(out)
}

func read(path string) string { return string(must(os.ReadFile(path))) }

func write(path, content string) string {
	must(0, os.WriteFile(path, []byte(content), 0o600))
	return path
}

// newKey takes one round to derive the cipher's key, which is quick.
func newKey(t *testing.T, path, passphrase string) topic.Key {
	run(t, "ssh-keygen", "-t", "ed25519", "-a", "1", "-N", passphrase, "-C", "Zoë's key", "-f", path)
	return must(topic.ParseKey(read(path + ".pub")))
}

func typing(passphrase string) func() ([]byte, error) {
	return func() ([]byte, error) { return []byte(passphrase), nil }
}

func sign(signer crypto.Signer) (*topic.Signed, error) {
	return topic.Sign(signer, topic.Entry{Topic: "a", Value: []byte("x")})
}

func signsAs(t *testing.T, key topic.Key, path string, passphrase func() ([]byte, error)) {
	t.Helper()
	signer, err := Load(path, passphrase)
	if err != nil {
		t.Fatal(err)
	}
	if s, err := sign(signer); err != nil || s.Writer != key || s.Verify() != nil {
		t.Errorf("%s does not sign with its key: %v", path, err)
	}
}

func refuses(t *testing.T, path string, passphrase func() ([]byte, error), cause string) {
	t.Helper()
	if _, err := Load(path, passphrase); err == nil || !strings.Contains(err.Error(), cause) || !strings.Contains(err.Error(), path) || strings.Contains(err.Error(), "\n") {
		t.Errorf("%s: the error is %v, want one line with the file and %q", path, err, cause)
	}
}

// copies returns a file, and the same as editors and mail programs save it.
func copies(path string) []string {
	text := read(path)
	windows := "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n")
	return []string{
		path, write(path+"-windows", windows), write(path+"-utf16", string(must(binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune(windows)))))),
		write(path+"-indented", "\n  "+strings.ReplaceAll(text, "\n", " \n  ")), write(path+"-unended", strings.TrimSpace(text)),
	}
}

func TestFilesOfSSHKeygen(t *testing.T) {
	begin(t)
	for name, passphrase := range map[string]func() ([]byte, error){"plain": nil, "locked": typing("sésame")} {
		key := newKey(t, name, map[string]string{"locked": "sésame"}[name])
		for _, path := range copies(name) {
			signsAs(t, key, path, passphrase)
		}
		for _, path := range append(copies(name), copies(name+".pub")...) {
			if keys, err := ReadPublic(path); err != nil || !slices.Equal(keys, []topic.Key{key}) {
				t.Errorf("%s: %v, %v", path, keys, err)
			}
		}
	}
	refuses(t, "locked", typing("sesame"), "the passphrase is wrong")
	refuses(t, "locked", typing(""), "the passphrase is wrong")
	refuses(t, "locked", func() ([]byte, error) { return nil, errors.New("no terminal") }, "no terminal")
	if _, err := Load("locked", nil); !errors.Is(err, ErrPassphrase) {
		t.Errorf("without a passphrase: %v", err)
	}
	refuses(t, write("alone.pub", read("plain.pub")), nil, "no SSH agent is running")
	refuses(t, write("cut", read("plain")[:200]), nil, "truncated")
	refuses(t, write("empty", ""), nil, "not an SSH public key")
	if _, err := Load("missing", nil); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a missing file: %v", err)
	}
}

func TestOtherTypesOfKey(t *testing.T) {
	begin(t)
	for name, options := range map[string][]string{
		"rsa":          {"-t", "rsa", "-b", "1024", "-N", ""},
		"ecdsa":        {"-t", "ecdsa", "-N", ""},
		"ecdsa-locked": {"-t", "ecdsa", "-N", "sesame", "-a", "1"},
		"ecdsa-pem":    {"-t", "ecdsa", "-N", "", "-m", "PEM"},
	} {
		run(t, "ssh-keygen", append(options, "-f", name)...)
		for _, path := range []string{name, name + ".pub"} {
			_, ofLoad := Load(path, func() ([]byte, error) { return nil, errors.New("it has asked for the passphrase") })
			_, ofRead := ReadPublic(path)
			for _, err := range []error{ofLoad, ofRead} {
				if kind, _, _ := strings.Cut(name, "-"); !errors.Is(err, topic.ErrKeyType) || !strings.Contains(strings.TrimPrefix(err.Error(), path), kind) {
					t.Errorf("%s: %v", path, err)
				}
			}
		}
	}
	run(t, "ssh-keygen", "-t", "ecdsa", "-N", "sesame", "-m", "PEM", "-f", "old")
	refuses(t, "old", typing("sesame"), "is encrypted")
}

func TestAListOfKeys(t *testing.T) {
	begin(t)
	want := []topic.Key{newKey(t, "a", ""), newKey(t, "b", "")}
	list := "# writers\n" + read("a.pub") + "\n" + read("b.pub")
	full := list + strings.Repeat("\n", maxFile-len(list))
	for _, path := range append(copies(write("list", list)), write("full", full)) {
		if keys, err := ReadPublic(path); err != nil || !slices.Equal(keys, want) {
			t.Errorf("%s: %v, %v", path, keys, err)
		}
	}
	for content, cause := range map[string]string{list + "secret\n": "line 5", "# nobody\n": "has no key", full + "\n": "more than"} {
		if _, err := ReadPublic(write("bad", content)); err == nil || !strings.Contains(err.Error(), cause) || strings.Contains(err.Error(), "secret") {
			t.Errorf("the error is %v, want %q", err, cause)
		}
	}
}

// startAgent runs an agent of the test's own. The path of its socket is relative, because that of the directory can be too long.
func startAgent(t *testing.T) (stop func()) {
	if runtime.GOOS == "windows" {
		tier.Lacks(t, "an SSH agent on a Unix socket")
	}
	agent := exec.Command("ssh-agent", "-D", "-s", "-a", "agent.sock")
	out := must(agent.StdoutPipe())
	must(0, agent.Start())
	stop = func() { _, _ = agent.Process.Kill(), agent.Wait() } // it may have been stopped before
	t.Cleanup(stop)
	if _, err := bufio.NewReader(out).ReadString('\n'); err != nil { // it listens before it prints
		t.Fatal(err)
	}
	t.Setenv("SSH_AUTH_SOCK", "agent.sock")
	return stop
}

func TestAgent(t *testing.T) {
	begin(t)
	stop := startAgent(t)
	held, other := newKey(t, "held", ""), newKey(t, "other", "sesame")
	newKey(t, "first", "")
	run(t, "ssh-add", "first", "held")
	run(t, "ssh-keygen", "-p", "-a", "1", "-P", "", "-N", "sesame", "-f", "held")

	for _, path := range append(copies("held.pub"), "held") {
		signsAs(t, held, path, nil)
	}
	signsAs(t, other, "other", typing("sesame"))
	refuses(t, write("alone.pub", read("other.pub")), nil, "ssh-add")

	signer := must(Load("held.pub", nil))
	run(t, "ssh-add", "-d", "held.pub")
	if _, err := sign(signer); err == nil {
		t.Error("it signs with a key that the agent no longer has")
	}
	stop()
	refuses(t, "alone.pub", nil, "does not respond")
	signsAs(t, held, "held", typing("sesame"))
}

func TestCreate(t *testing.T) {
	begin(t)
	for name, passphrase := range map[string]string{"plain": "", "locked": "sesame"} {
		key := must(Create(name, "billing\nssh-ed25519 AAAA", []byte(passphrase)))
		// ssh-keygen also refuses a private key that others can read.
		if derived := run(t, "ssh-keygen", "-y", "-P", passphrase, "-f", name); !strings.HasPrefix(derived, key.String()) {
			t.Errorf("%s: ssh-keygen reads %q", name, derived)
		}
		if listed := run(t, "ssh-keygen", "-l", "-f", name+".pub"); !strings.Contains(listed, key.Fingerprint()+" billing") || strings.Count(read(name+".pub"), "\n") != 1 {
			t.Errorf("%s: ssh-keygen lists %q", name, listed)
		}
		if _, err := Load(name, nil); errors.Is(err, ErrPassphrase) != (passphrase != "") {
			t.Errorf("%s: %v", name, err)
		}
	}
	for _, existing := range []string{"a", "b.pub"} {
		name := strings.TrimSuffix(write(existing, "precious"), ".pub")
		_, err := Create(name, "", nil)
		if files := must(fs.Glob(os.DirFS("."), name+"*")); !errors.Is(err, fs.ErrExist) || read(existing) != "precious" || len(files) != 1 {
			t.Errorf("%s exists: %v, and now there are %v", existing, err, files)
		}
	}
}
