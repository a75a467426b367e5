package home

import (
	"bytes"
	"crypto/ed25519"
	"encoding/hex"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"abad/bft"
	"abad/coin"
	"abad/internal/testing/tier"
)

// create makes the homes of a cluster. The same seed gives the same homes.
func create(t testing.TB, o CreateOptions) []string {
	t.Helper()
	if o.Dir == "" {
		o.Dir = filepath.Join(t.TempDir(), "cluster")
	}
	o.Rand = rand.NewChaCha8([32]byte{byte(o.Nodes)})
	homes, err := Create(o)
	if err != nil {
		t.Fatal(err)
	}
	return homes
}

func TestRoundTrip(t *testing.T) {
	for _, n := range []int{1, 2, 3, 4, 7} {
		homes := create(t, CreateOptions{Nodes: n})
		if len(homes) != n {
			t.Fatalf("%d homes for %d nodes", len(homes), n)
		}
		q, _ := bft.NewQuorum(n)
		var hash bft.Hash
		var shares []coin.Share
		message := []byte("message")
		var last *Home
		for i, dir := range homes {
			h, err := Load(dir)
			if err != nil {
				t.Fatal(err)
			}
			if hash.IsZero() {
				hash = h.Roster.Hash()
			}
			if h.Self != bft.ID(i) || h.Roster.Hash() != hash || len(h.Roster.Nodes) != n || h.Roster.Ended.Era() != 1 || h.Roster.Window != DefaultWindow {
				t.Errorf("node %d of %d: %d in %v", i, n, h.Self, h.Roster)
			}
			if want := fmt.Sprintf("127.0.0.1:%d", 7400+i); h.Config.Listen != want || h.Roster.Nodes[i].Addr != want {
				t.Errorf("node %d listens at %q, is at %q", i, h.Config.Listen, h.Roster.Nodes[i].Addr)
			}
			if want := fmt.Sprintf("127.0.0.1:%d", 7500+i); h.Config.API != want || h.Roster.Nodes[i].API != want {
				t.Errorf("node %d serves at %q, says %q", i, h.Config.API, h.Roster.Nodes[i].API)
			}
			if info, err := os.Stat(h.Data()); err != nil || !info.IsDir() {
				t.Errorf("data directory: %v", err)
			}
			shares = append(shares, coin.Share{From: h.Self, Sig: h.CoinKey.Sign(message)})
			last = h
		}
		sig, err := last.CoinKey.Combine(message, shares[n-q.Amplify():])
		if err != nil || last.CoinKey.Verify(message, sig) != nil {
			t.Errorf("%d nodes do not have one threshold key of f+1: %v", n, err)
		}
	}
}

func TestRosterHashIsOfEverythingButAddresses(t *testing.T) {
	h, err := Load(create(t, CreateOptions{Nodes: 4})[0])
	if err != nil {
		t.Fatal(err)
	}
	want := h.Roster.Hash()
	other, err := Load(create(t, CreateOptions{Nodes: 7})[0])
	if err != nil {
		t.Fatal(err)
	}
	for name, change := range map[string]func(*Roster){
		"cluster": func(r *Roster) { r.Cluster[0]++ },
		"ended":   func(r *Roster) { r.Ended = bft.Ended{{}} },
		"window":  func(r *Roster) { r.Window++ },
		"keys":    func(r *Roster) { r.Nodes[0], r.Nodes[1] = r.Nodes[1], r.Nodes[0] },
		"fewer":   func(r *Roster) { r.Nodes = r.Nodes[:3] },
		"group":   func(r *Roster) { r.Group = other.Roster.Group },
	} {
		r := h.Roster
		r.Nodes = slices.Clone(r.Nodes)
		if change(&r); r.Hash() == want {
			t.Errorf("%s is not in the hash", name)
		}
	}
	r := h.Roster
	r.Nodes = slices.Clone(r.Nodes)
	r.Nodes[2].Addr, r.Nodes[2].API = "elsewhere:1", ""
	if r.Hash() != want {
		t.Error("an address is in the hash: no node could move")
	}
}

func TestModes(t *testing.T) {
	dir := create(t, CreateOptions{Nodes: 1})[0]
	for name, want := range map[string]os.FileMode{".": 0o700, DataDir: 0o700, NodeKeyFile: 0o600, CoinKeyFile: 0o600, ConfigFile: 0o644, ClusterFile: 0o644, FirstFile: 0o644} {
		info, err := os.Stat(filepath.Join(dir, name))
		if err != nil || info.Mode().Perm() != want {
			t.Errorf("%s: mode %v, %v", name, info.Mode(), err)
		}
	}
}

// replace edits a file in a home.
func replace(t testing.TB, dir, file, old, new string) {
	t.Helper()
	path := filepath.Join(dir, file)
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(data), old) {
		t.Fatalf("%s has no %q", file, old)
	}
	if err := os.WriteFile(path, []byte(strings.Replace(string(data), old, new, 1)), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestErrorsSayWhatIsWrong(t *testing.T) {
	tier.Slow(t)
	key := func(i int) string {
		h, err := Load(create(t, CreateOptions{Nodes: 4})[i])
		if err != nil {
			t.Fatal(err)
		}
		return hex.EncodeToString(h.Roster.Nodes[i].Key)
	}
	key0, key2 := key(0), key(2)
	edit := func(file, old, new string) func(string) {
		return func(dir string) { replace(t, dir, file, old, new) }
	}
	foreign := create(t, CreateOptions{Nodes: 3})
	take := func(file, from string) func(string) {
		return func(dir string) {
			data, err := os.ReadFile(filepath.Join(from, file))
			if err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(filepath.Join(dir, file), data, 0o600); err != nil {
				t.Fatal(err)
			}
		}
	}
	siblings := create(t, CreateOptions{Nodes: 4})
	for _, c := range []struct {
		name  string
		spoil func(dir string)
		want  string
	}{
		{"no home", func(dir string) { os.Remove(filepath.Join(dir, ClusterFile)) }, "is not the home of a node: it has no cluster.toml"},
		{"no key", func(dir string) { os.Remove(filepath.Join(dir, NodeKeyFile)) }, "node.key: no such file"},
		{"open mode", func(dir string) { os.Chmod(filepath.Join(dir, NodeKeyFile), 0o640) }, "node.key can be read by others (mode 0640): chmod 600 "},
		{"open coin mode", func(dir string) { os.Chmod(filepath.Join(dir, CoinKeyFile), 0o604) }, "coin.key can be read by others (mode 0604): chmod 600 "},
		{"a directory", func(dir string) {
			os.Remove(filepath.Join(dir, ConfigFile))
			os.Mkdir(filepath.Join(dir, ConfigFile), 0o700)
		}, "config.toml is not a file"},
		{"too long", edit(ConfigFile, "#", strings.Repeat("#", maxTOML)), "config.toml has more than 262144 bytes"},

		{"syntax", edit(ConfigFile, "listen = ", "listen "), "config.toml:6: "},
		{"unknown key", edit(ConfigFile, "listen = ", "lisen = "), `config.toml:6: "lisen": unknown key; did you mean listen, or is it from a newer release?`},
		{"misspelt limit", edit(ConfigFile, "# backlog =", "baklog ="), `config.toml:28: "limits.baklog": unknown key; did you mean limits.backlog, or is it from a newer release?`},
		{"wrong table", edit(ConfigFile, "# level =", "backlog = 100000000 #"), `"log.backlog": unknown key; did you mean limits.backlog, or is it from a newer release?`},
		{"unlike any key", edit(ConfigFile, "listen = ", "zzzzzzzz = "), `config.toml:6: "zzzzzzzz": unknown key; is it from a newer release?`},
		{"unknown table", edit(ConfigFile, "[log]", "[lgo]"), `config.toml:12: "lgo": unknown key; did you mean log, or is it from a newer release?`},
		{"type", edit(ConfigFile, `listen = "127.0.0.1:7401"`, "listen = 7401"), `config.toml: "listen": it is an integer, and must be a string`},
		{"table type", edit(ConfigFile, "[log]", "log = 1\n[lag]"), `"log": type mismatch`},
		{"listen", edit(ConfigFile, "127.0.0.1:7401", "7401"), `config.toml:6: "listen": "7401" is not host:port`},
		{"api port", edit(ConfigFile, "127.0.0.1:7501", "127.0.0.1:0"), `config.toml:10: "api": the port in "127.0.0.1:0" is not a number from 1 to 65535`},
		{"level", edit(ConfigFile, `# level = "info"`, `level = "loud"`), `config.toml:14: "log.level": slog: level string "loud": unknown name`},
		{"format", edit(ConfigFile, `# format = "text"`, `format = "xml"`), `"log.format": "xml" is not one of text, json`},
		{"value limit", edit(ConfigFile, `# max_value = 1048576`, `max_value = 8388608`), `"limits.max_value": 8388608 is not between 1 and 8388568`},
		{"backlog", edit(ConfigFile, `# backlog = 67108864`, `backlog = 33554431`), `"limits.backlog": 33554431 is not between 33554432 and`},

		{"one letter", edit(ConfigFile, "listen = ", "x = "), `config.toml:6: "x": unknown key; is it from a newer release?`},
		{"long line", edit(ConfigFile, "# How", "#"+strings.Repeat("x", maxLine)), "config.toml:1: the line has more than 1024 bytes"},
		{"deep", edit(ConfigFile, "[log]", strings.Repeat("a={", maxBraces+1)), "config.toml:12: more than 2 nested inline tables"},

		{"cluster", edit(ClusterFile, `cluster = "`, `cluster = "00`), `cluster.toml:6: "cluster": a hash has 64 hexadecimal digits, not 66`},
		{"missing", edit(ClusterFile, "era = 1", ""), `cluster.toml: "era": it is 0, but must be 1`},
		{"era", edit(ClusterFile, "era = 1", "era = 0"), `cluster.toml:9: "era": it is 0, but must be 1`},
		{"window", edit(ClusterFile, "window = 24", "window = 65"), `cluster.toml:12: "window": 65 is not between 1 and 64`},
		{"edited", edit(ClusterFile, "window = 24", "window = 5"), `cluster.toml:22: "roster_hash": it is `},
		{"threshold", edit(ClusterFile, "threshold = 2", "threshold = 3"), `"group.threshold": it is 3, but 4 nodes need f+1 = 2`},
		{"commitments", edit(ClusterFile, "commitments = [", `commitments = ["00",`), `"group.commitments": there are 3, but a threshold of 2 needs that many`},
		{"commitment", edit(ClusterFile, "commitments = [\n  \"", "commitments = [\n  \"zz"), `"group.commitments": coin: bad group: commitment 0: `},
		{"order", edit(ClusterFile, "index = 1", "index = 2"), `"node.index": it is 2, expected 1: nodes must be listed in order`},
		{"short key", edit(ClusterFile, key2, key2[2:]), `"node.key": an Ed25519 public key has 64 hexadecimal digits`},
		{"same key", edit(ClusterFile, key2, key0), `"node.key": node 2 has the same key as node 0`},
		{"same address", edit(ClusterFile, ":7403", ":7402"), `"node.address": node 3 has the same address as node 2`},
		{"same address, other spelling", func(dir string) {
			replace(t, dir, ClusterFile, "127.0.0.1:7400", "Host.example:7400")
			replace(t, dir, ClusterFile, "127.0.0.1:7403", "host.EXAMPLE.:7400")
		}, `"node.address": node 3 has the same address as node 0`},
		{"address", edit(ClusterFile, "127.0.0.1:7403", "0.0.0.0:7403"), `"node.address": "0.0.0.0" is a wildcard address`},
		{"port", edit(ClusterFile, ":7403", ":65536"), `the port in "127.0.0.1:65536" is not a number from 1 to 65535`},
		{"host", edit(ClusterFile, "127.0.0.1:7403", "two words:7403"), `"two words" is neither a host name nor an IP address`},
		{"unknown node key", edit(ClusterFile, "address = ", "adress = "), `"node.adress": unknown key; did you mean node.address, or is it from a newer release?`},
		{"rules of a newer release", edit(ClusterFile, "#rules_since = [1]", "#rules_since = [1]\n#rules_since = [1]"), `"rules_since": the log uses protocol version 4, but this release of abad supports only up to 3`},
		{"rules of a later era", edit(ClusterFile, "#rules_since = [1]", "#rules_since = [2]\r"), `"rules_since": "2" is not an era from 1 to 1`},
		{"no address", edit(ClusterFile, "address = \"127.0.0.1:7402\"", ""), `cluster.toml:54: "node.address": "" is not host:port`},
		{"no index", edit(ClusterFile, "index = 3", ""), `"node.index": it is 0, expected 3`},
		{"no nodes", func(dir string) {
			path := filepath.Join(dir, ClusterFile)
			data, _ := os.ReadFile(path)
			os.WriteFile(path, data[:bytes.Index(data, []byte("[[node]]"))], 0o600)
		}, `"node": a membership has 1 to 256 nodes, not 0`},

		{"foreign node key", take(NodeKeyFile, foreign[0]), "node.key: node.key does not belong to any node of cluster.toml"},
		{"foreign coin key", take(CoinKeyFile, foreign[1]), "coin.key: the key share does not match the group key in cluster.toml"},
		{"coin key of a sibling", take(CoinKeyFile, siblings[2]), "coin.key: the key share belongs to node 2, but node.key belongs to node 1"},
		{"coin key for node key", func(dir string) {
			data, _ := os.ReadFile(filepath.Join(dir, CoinKeyFile))
			os.WriteFile(filepath.Join(dir, NodeKeyFile), data, 0o600)
		}, `node.key: found PEM block "ABAD COIN KEY SHARE", expected "PRIVATE KEY"`},
		{"more in a key file", edit(NodeKeyFile, "-----BEGIN", "#\n-----BEGIN"), "node.key: the file must contain exactly one plain PEM block"},
		{"empty key file", edit(CoinKeyFile, "-----BEGIN", ""), `coin.key: no PEM block "ABAD COIN KEY SHARE"`},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := create(t, CreateOptions{Nodes: 4})[1]
			c.spoil(dir)
			h, err := Load(dir)
			if err == nil || h != nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("%v\nwant %s", err, c.want)
			}
		})
	}
}

func TestFormAtItsLimits(t *testing.T) {
	text := "#" + strings.Repeat("x", maxLine-2) + "\n#" + strings.Repeat("{", maxBraces) + "\n"
	if _, err := ParseConfig("config.toml", []byte(text)); err != nil {
		t.Error(err)
	}
}

func TestRetainHeaders(t *testing.T) {
	for text, want := range map[string]string{
		"retain_headers = 0":                          "",
		"retain_headers = 20000\nretain = 512":        "",
		"retain_headers = 20000\nretain_age = \"1d\"": "",
		"retain_headers = 19999\nretain = 512":        "minimum of 20000",
		"retain_headers = -1\nretain = 512":           "store.retain_headers",
		"retain_headers = \"30d\"\nretain = 512":      "retain_headers",
		"retain_headers = 20000":                      "also set retain",
	} {
		if _, err := ParseConfig("config.toml", []byte("[store]\n"+text)); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v", text, err)
		}
	}
}

// The first release took a smaller number, which endangered peers that are a little behind.
func TestRetainHasALeast(t *testing.T) {
	for retain, want := range map[string]uint64{"0": 0, "1": MinRetain, "512": 512, "513": 513} {
		if c, err := ParseConfig("config.toml", []byte("[store]\nretain = "+retain)); err != nil || c.Store.Retain != want {
			t.Errorf("retain = %s keeps %d blocks: %v", retain, c.Store.Retain, err)
		}
	}
}

func TestTheLineIsThatOfTheRightNode(t *testing.T) {
	dir := create(t, CreateOptions{Nodes: 4})[0]
	replace(t, dir, ClusterFile, ":7402", ":none")
	data, err := os.ReadFile(filepath.Join(dir, ClusterFile))
	if err != nil {
		t.Fatal(err)
	}
	line := 1 + strings.Count(string(data[:bytes.Index(data, []byte(":none"))]), "\n")
	if _, err := Load(dir); err == nil || !strings.Contains(err.Error(), fmt.Sprintf("cluster.toml:%d: ", line)) {
		t.Errorf("it is in line %d: %v", line, err)
	}
}

func TestAFlippedByte(t *testing.T) {
	tier.Slow(t)
	// Damage causes an error, unless it is in a comment, an address or something else
	// that the nodes need not agree on. It never causes a panic or gives another
	// roster.
	dir := create(t, CreateOptions{Nodes: 4})[1]
	good, err := Load(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range []string{ClusterFile, ConfigFile, NodeKeyFile, CoinKeyFile} {
		data, err := os.ReadFile(filepath.Join(dir, file))
		if err != nil {
			t.Fatal(err)
		}
		refused := 0
		for i := range data {
			for _, flip := range []byte{1, 0x20, 0x80} {
				bad := slices.Clone(data)
				bad[i] ^= flip
				if flipped(t, good, file, bad) != nil {
					refused++
				} else if file == NodeKeyFile || file == CoinKeyFile {
					t.Errorf("%s: byte %d with %#x flipped: accepted", file, i, flip)
				}
			}
		}
		if refused < len(data)/2 {
			t.Errorf("%s: only %d errors for %d bytes", file, refused, len(data))
		}
	}
}

// flipped checks the result of damage to one file of a correct home.
func flipped(t *testing.T, good *Home, file string, bad []byte) error {
	t.Helper()
	switch file {
	case ClusterFile:
		r, err := ParseRoster(file, bad)
		if err == nil && r.Hash() != good.Roster.Hash() {
			t.Errorf("damage made another roster: %s", r)
		}
		return err
	case ConfigFile:
		_, err := ParseConfig(file, bad)
		return err
	case NodeKeyFile:
		key, err := parseNodeKey(bad)
		if err != nil {
			return err
		}
		if _, ok := good.Roster.Index(key.Public().(ed25519.PublicKey)); !ok {
			return errors.New("not in the membership")
		}
		return nil
	default:
		secret, err := parseCoinKey(bad)
		if err != nil {
			return err
		}
		if secret.ID() != good.Self {
			return errors.New("another node's")
		}
		_, err = coin.NewKey(good.Roster.Group, secret)
		return err
	}
}

// Files can pass through other tools, which change how lines end, and more.
func TestFilesOfOtherTools(t *testing.T) {
	for name, change := range map[string]func(string) string{
		"Windows": func(s string) string { return "\ufeff" + strings.ReplaceAll(s, "\n", "\r\n") },
		"PowerShell": func(s string) string {
			data := []byte{0xff, 0xfe}
			for _, unit := range utf16.Encode([]rune(s)) {
				data = append(data, byte(unit), byte(unit>>8))
			}
			return string(data)
		},
		"$(cat FILE)":        func(s string) string { return strings.TrimRight(s, "\n") },
		"blanks at the ends": func(s string) string { return strings.ReplaceAll(s, "\n", " \t\n") },
		"lines around them":  func(s string) string { return "\n" + s + "\n \n" },
	} {
		dir := create(t, CreateOptions{Nodes: 1, TLS: true})[0]
		operator := filepath.Join("..", OperatorDir)
		given, _ := ReadOperator(filepath.Join(dir, operator))
		for _, file := range []string{
			ConfigFile, ClusterFile, NodeKeyFile, CoinKeyFile, TokensFile, certificateFile, certificateKeyFile,
			filepath.Join(operator, EnvFile), filepath.Join(operator, caFile),
		} {
			path := filepath.Join(dir, file)
			data, err := os.ReadFile(path)
			if err == nil {
				err = os.WriteFile(path, []byte(change(string(data))), 0o600)
			}
			if err != nil {
				t.Fatal(err)
			}
			if _, err := Load(dir); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
		o, _ := ReadOperator(filepath.Join(dir, operator))
		if !reflect.DeepEqual(o, given) || o.Token == "" {
			t.Errorf("%s: clients get %+v", name, o)
		}
		if _, err := ReadTokens(filepath.Join(dir, TokensFile)); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		accepted(t, dir, filepath.Join(dir, operator), "127.0.0.1")
	}
}

func TestErrorsKeepSecrets(t *testing.T) {
	dir := create(t, CreateOptions{Nodes: 1})[0]
	for _, file := range []string{NodeKeyFile, CoinKeyFile} {
		data, err := os.ReadFile(filepath.Join(dir, file))
		if err != nil {
			t.Fatal(err)
		}
		for i := range data {
			bad := slices.Clone(data)
			bad[i] ^= 1
			_, err1 := parseNodeKey(bad)
			_, err2 := parseCoinKey(bad)
			for _, err := range []error{err1, err2} {
				if err != nil && len(err.Error()) > 170 {
					t.Fatalf("an error that may quote the key: %v", err)
				}
			}
		}
	}
}

// A node is new until its first start, and never again.
func TestFirstStart(t *testing.T) {
	homes, err := Create(CreateOptions{Dir: t.TempDir(), Nodes: 1})
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []bool{true, true, false, false} {
		h, err := Load(homes[0])
		if err != nil {
			t.Fatal(err)
		}
		if h.First != want {
			t.Errorf("load %d: first %v, want %v", i, h.First, want)
		}
		if i == 0 {
			continue // loading a home does not start the node
		}
		if err := h.MarkStarted(); err != nil {
			t.Fatal(err)
		}
	}
}

func TestNearest(t *testing.T) {
	names := []string{"init", "start", "submit", "log", "status"}
	for given, want := range map[string]string{
		"statsu": "status", "stauts": "status", "Submit": "submit", "sub": "submit", "lg": "log", "int": "init",
		"frobnicate": "", "logarithm": "", "xyz": "", "x": "", "l": "log",
	} {
		if got := Nearest(given, names); got != want {
			t.Errorf("%q is near to %q, not %q", given, got, want)
		}
	}
}
