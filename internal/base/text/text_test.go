package text

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf16"
)

// utf16le is how PowerShell writes a text with >.
func utf16le(text string) []byte {
	data := []byte{0xff, 0xfe}
	for _, unit := range utf16.Encode([]rune(text)) {
		data = append(data, byte(unit), byte(unit>>8))
	}
	return data
}

// saved returns a text as different programs save it.
func saved(text string) map[string][]byte {
	windows := strings.ReplaceAll(text, "\n", "\r\n")
	big := utf16le(windows)
	for i := 0; i < len(big); i += 2 {
		big[i], big[i+1] = big[i+1], big[i]
	}
	return map[string][]byte{
		"as it is": []byte(text), "Windows": []byte(windows), "old Mac": []byte(strings.ReplaceAll(text, "\n", "\r")),
		"Notepad": []byte("\ufeff" + windows), "PowerShell": utf16le(windows), "big-endian": big,
	}
}

func TestEverySavedTextIsTheSame(t *testing.T) {
	const text = "one\n\nzwei ü\t \n# 三 🎲\n"
	for who, data := range saved(text) {
		if got := Clean(data); string(got) != text {
			t.Errorf("%s: %q", who, got)
		}
		slowly, err := io.ReadAll(NewReader(iotest.OneByteReader(bytes.NewReader(data))))
		if string(slowly) != text || err != nil {
			t.Errorf("%s, byte by byte: %q, %v", who, slowly, err)
		}
	}
}

func TestLines(t *testing.T) {
	for who, data := range saved("# all\n one \n\n\u00a0\ntwo# 2\n\u200bthree\u00a0\t") {
		numbers, lines := []int{}, []string{}
		for number, line := range Lines(data) {
			numbers, lines = append(numbers, number), append(lines, line)
		}
		if !slices.Equal(lines, []string{"one", "two", "three"}) || !slices.Equal(numbers, []int{2, 5, 6}) {
			t.Errorf("%s: %q in lines %d", who, lines, numbers)
		}
	}
}

func TestList(t *testing.T) {
	for text, want := range map[string][]string{
		"": nil, " , ": nil, "a": {"a"}, "a,b": {"a", "b"}, " a, b,\r\n": {"a", "b"}, "a\nb\n": {"a", "b"}, "a b": {"a b"},
		`"a";"b"`: {"a", "b"}, `“a,b”`: {"a", "b"}, `["a", "b"]`: {"a", "b"}, "http://a http://b": {"http://a", "http://b"}, "[::1]": {"[::1]"},
		"\u00a0a\u200b,,b": {"a", "b"},
	} {
		if got := List(text); !slices.Equal(got, want) {
			t.Errorf("%q: %q", text, got)
		}
	}
}

// Who types a line gets an answer to it, however short it is.
func TestReaderWaitsForNoMoreThanItNeeds(t *testing.T) {
	for _, line := range []string{"5\n", "5\r"} {
		typed := io.MultiReader(strings.NewReader(line), iotest.ErrReader(errors.New("waited for more")))
		got := make([]byte, 10)
		if n, err := NewReader(typed).Read(got); string(got[:n]) != "5\n" || err != nil {
			t.Errorf("%q: %q, %v", line, got[:n], err)
		}
	}
}

func TestReadIsBounded(t *testing.T) {
	file := filepath.Join(t.TempDir(), "f")
	if err := os.WriteFile(file, []byte("1234"), 0o600); err != nil {
		t.Fatal(err)
	}
	if data, err := Read(file, 4); string(data) != "1234" || err != nil {
		t.Errorf("%q, %v", data, err)
	}
	if _, err := Read(file, 3); err == nil || err.Error() != file+" has more than 3 bytes" {
		t.Errorf("a byte more: %v", err)
	}
}

func TestEnvironment(t *testing.T) {
	t.Setenv("TEXT_A", "x y\r")
	t.Setenv("TEXT_B", `"x's" `)
	t.Setenv("TEXT_C", `"`)
	t.Setenv("TEXT_D", `"a","b"`)
	t.Setenv("OTHER_A", "x\r")
	Environment("TEXT_")
	if b, c := os.Getenv("TEXT_B"), os.Getenv("TEXT_C"); b != "x's" || c != `"` {
		t.Errorf("%q, %q", b, c)
	}
	if d := os.Getenv("TEXT_D"); d != `"a","b"` {
		t.Errorf("%q", d)
	}
	if a, other := os.Getenv("TEXT_A"), os.Getenv("OTHER_A"); a != "x y" || other != "x\r" {
		t.Errorf("%q, %q", a, other)
	}
}

// No text has a \r afterwards, and none makes Clean panic.
func FuzzClean(f *testing.F) {
	for _, data := range saved("a\n\r\nb") {
		f.Add(data)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		clean := Clean(data)
		if bytes.ContainsRune(clean, '\r') {
			t.Fatalf("%q", clean)
		}
		if Check(data) != nil || bytes.Contains(clean, []byte(bom)) || bytes.ContainsRune(data, endOfFile) {
			return
		}
		again, err := io.ReadAll(NewReader(iotest.HalfReader(bytes.NewReader(data))))
		if again = bytes.ReplaceAll(again, []byte(bom), nil); err != nil || !bytes.Equal(again, clean) {
			t.Fatalf("%q, in parts %q, %v", clean, again, err)
		}
	})
}

func TestNormal(t *testing.T) {
	for name, want := range map[string]string{
		"Café": "Café", "Cafe\u0301": "Café", " go \t live\r\n": "go live", "go\u00a0live\u200b": "go live", "go\u3000live": "go live",
		"Ｇｏ １": "Go 1", "ｶﾞ": "ガ", "❤\ufe0f": "❤", "x²": "x²", "A a": "A a", "": "", "\u00a0": "",
		"می\u200cخواهم": "میخواهم", "pay\u200b \u200frent\u200e": "pay rent", "co\u00adop": "coop", "Caf\xe9 ": "Caf\xe9 ",
		"it’s “on” – 2026‑27…": `it's "on" - 2026-27...`, "oﬃce": "office", "Go": "Go", "p\u0430y": "p\u0430y",
		"\U0001f3f4\U000e0067\U000e007f": "\U0001f3f4\U000e0067\U000e007f", "\u06001": "\u06001",
	} {
		if got := Normal(name); got != want {
			t.Errorf("%q becomes %q", name, got)
		}
	}
}

func FuzzNormal(f *testing.F) {
	f.Add(" Cafe\u0301 \u200b ｶﾞ ’…\u2011ﬃ")
	f.Add("a\u200b\ufe0f") // one that cannot be seen hides another
	f.Fuzz(func(t *testing.T, name string) {
		if once := Normal(name); Normal(once) != once {
			t.Fatalf("%q becomes %q, and that %q", name, once, Normal(once))
		}
	})
}

func TestColumn(t *testing.T) {
	for file, want := range map[string]string{"a\r\nb,\r\n": "a b", "a, b\n# c\n": "a b", "": ""} {
		if got, err := Column([]byte(file)); err != nil || strings.Join(got, " ") != want {
			t.Errorf("%q has %q, %v", file, got, err)
		}
	}
	if got, err := Column([]byte("name,host\nann,10.0.0.1\n")); err == nil {
		t.Errorf("a table has %q", got)
	}
}

func TestWord(t *testing.T) {
	for path, want := range map[string]string{
		"/var/lib/abad": "/var/lib/abad", "Café-1": "Café-1", "er in": "'er in'", "it's": `'it'\''s'`, "$HOME": "'$HOME'", "": "''", "a;b": "'a;b'",
	} {
		if got := Word(path); got != want {
			t.Errorf("%q: %s, want %s", path, got, want)
		}
	}
}
