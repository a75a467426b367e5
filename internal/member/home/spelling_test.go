package home

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/BurntSushi/toml"
)

// inline writes a value as libraries do that put each table and array on one line.
func inline(value any) string {
	var parts []string
	switch v := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			parts = append(parts, key+" = "+inline(v[key]))
		}
		return "{ " + strings.Join(parts, ", ") + " }"
	case []map[string]any:
		for _, e := range v {
			parts = append(parts, inline(e))
		}
	case []any:
		for _, e := range v {
			parts = append(parts, inline(e))
		}
	default:
		return fmt.Sprintf("%#v", v)
	}
	return "[" + strings.Join(parts, ", ") + "]"
}

func TestRosterFromALibrary(t *testing.T) {
	data, err := os.ReadFile(filepath.Join(create(t, CreateOptions{Nodes: 16})[0], ClusterFile))
	var tables map[string]any
	if err == nil {
		err = toml.Unmarshal(data, &tables)
	}
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	for line := range strings.Lines(string(data)) {
		if strings.HasPrefix(line, "#") {
			text.WriteString(line)
		}
	}
	for key, value := range tables {
		fmt.Fprintln(&text, key, "=", inline(value))
	}
	if r, err := ParseRoster(ClusterFile, []byte(text.String())); err != nil || !bytes.Equal(r.Encode(), data) {
		t.Errorf("%v", err)
	}
}

// Commas and braces in strings and comments neither count nor hide those that do.
func TestFormLooksPastStrings(t *testing.T) {
	long := strings.Repeat("x,", maxLine/2)
	for text, want := range map[string]bool{
		"a = [" + strings.Repeat("{b = 1}, ", maxLine) + "]":     true,
		`a = ["{{{\"{", '{{{\', """{"{{"""", '''{'{{''']  # {{{`: true,
		`a = {b = {c = 1}}`:                         true,
		`a = {b = {c = {}}}`:                        false,
		`a = {z = "}", b = {z = '}', c = {}}}`:      false,
		`a = {z = """x"""", b = {z = '\', c = {}}}`: false,
		"a = {b = [ # }\n{c = {}}]}":                false,
		`"` + long + `" = 1`:                        false,
		strings.Repeat(`",".`, maxLine/4) + "a = 1": false,
	} {
		if err := checkForm("f", text); (err == nil) != want {
			t.Errorf("%.60s: %v", text, err)
		}
	}
}

func TestConfigErrorsNameTheCause(t *testing.T) {
	for text, want := range map[string]string{
		"api = “127.0.0.1:1”":                 "it has a typographic quote (U+201C)",
		"\n[store]\nretain =\u00a0600":        "it has a no-break space",
		"# f\xfcr uns\n":                      "it is not UTF-8, but perhaps Latin-1",
		"a\x00p\x00i\x00":                     "line 1 has NUL bytes, like UTF-16",
		"\x1f\x8b\x08":                        "it is compressed with gzip",
		`{"api": "127.0.0.1:1"}`:              "the file is JSON, not TOML",
		"[store]\nretain = 1e+06":             `"store.retain": it is a floating-point number, and must be an integer in plain digits`,
		"[store]\nprune_anyway = \"true\"":    "it is a string in quotes, and must be true or false, without quotes",
		"[access]\ntokens = \"tokens.toml \"": "has leading or trailing whitespace",
	} {
		if _, err := ParseConfig(ConfigFile, []byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v", text, err)
		}
	}
	c, err := ParseConfig(ConfigFile, []byte("\ufeffstore.retain_bytes = 5e+10\r\n\ufeffaccess = { origins = ['https://Ops.Example:443', 'http://a:443'] }"))
	if err != nil || c.Store.RetainBytes != 50e9 || !slices.Equal(c.Access.Origins, []string{"https://ops.example", "http://a:443"}) {
		t.Errorf("%+v, %v", c, err)
	}
}

func TestCardsFromASpreadsheet(t *testing.T) {
	a, b := Card{Key: make([]byte, 32), Addr: "a:1"}, Card{Key: bytes.Repeat([]byte{1}, 32), Addr: "b:1"}
	for _, form := range []string{"\"%s\"\r\n\"%s\"", "%s;;\n;;\n%s;;\n", "\ufeff%s\n\ufeff“%s”\n"} {
		if cards, err := ParseCards("f", fmt.Appendf(nil, form, a, b)); err != nil || !bytes.Equal(cardLines(cards), cardLines([]Card{a, b})) {
			t.Errorf("%q: %v, %v", form, cards, err)
		}
	}
	if _, err := ParseCards("f", fmt.Appendf(nil, "%s,%s\n", a, b)); err == nil || !strings.Contains(err.Error(), "f:1: found 2 columns") {
		t.Errorf("two on a line: %v", err)
	}
}

func TestNumbersAreNoHosts(t *testing.T) {
	for _, host := range []string{"192.168.001.010", "10100100101", "10.0.0"} {
		if _, err := bareHost(host); err == nil || !strings.Contains(err.Error(), "not an IP address") {
			t.Errorf("%s: %v", host, err)
		}
	}
}

func TestOperatorFileForDocker(t *testing.T) {
	dir, env := t.TempDir(), []byte("ABAD_API=\"https://a,https://b\"\r\nABAD_TOKEN='secret'\r\n")
	if err := os.WriteFile(filepath.Join(dir, EnvFile), env, 0o600); err != nil {
		t.Fatal(err)
	}
	o, ok := ReadOperator(dir)
	if !ok || o.Token != "secret" || !slices.Equal(o.URLs, []string{"https://a", "https://b"}) {
		t.Fatalf("%+v", o)
	}
	o.URLs = o.URLs[1:]
	if env, err := o.renew(env); err != nil || !bytes.HasPrefix(env, []byte("ABAD_API=https://b\n")) {
		t.Errorf("%s, %v", env, err)
	}
}
