package text

import (
	"bytes"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"strings"
	"testing"
)

// outcome is a result as text, or its error.
func outcome(result any, err error) string {
	if err != nil {
		return "error: " + err.Error()
	}
	return fmt.Sprint(result)
}

// expect compares an outcome. Of an error, want has the start.
func expect(t *testing.T, input, got, want string) {
	t.Helper()
	if got != want && !(strings.HasPrefix(want, "error: ") && strings.HasPrefix(got, want)) {
		t.Errorf("%.80q: %s\nwant %s", input, got, want)
	}
}

func TestJoinedFiles(t *testing.T) {
	for who, data := range saved("a\n") {
		if got := Clean(bytes.Repeat(data, 2)); string(got) != "a\na\n" {
			t.Errorf("%s: %q", who, got)
		}
	}
}

func TestJSON(t *testing.T) {
	for data, want := range map[string]string{
		"\ufeff{\r\n \"N\" : 7,\r\n \"s\": \"a:{\\\"\\\\\"\r\n}\r\n": `{7 a:{"\ [] []}`,
		`{"s":"\ud83c\udfb2\\ud83c\ufffd"}`:                          "{0 🎲\\ud83c\ufffd [] []}",
		`{"list":[{"n":1},{"n":2}],"n":3}`:                           "{3  [] [{1} {2}]}",
		`{"n":1,"n":2}`:                                              `error: the member "n" is there twice`,
		`{"n":1,"list":[],"\u004e":2}`:                               `error: the member "N" is there twice`,
		`{"s":"a","ſ":"b"}`:                                          `error: the member "ſ" is there twice`,
		`{"list":[{"n":1,"n":2}]}`:                                   `error: the member "n" is there twice`,
		`{"s":"\ud83c"}`:                                             `error: \ud83c is half a character`,
		`{"s":"\udfb2\ud83c"}`:                                       `error: \udfb2 is half a character`,
		`{"n":1e+06}`:                                                `error: "n" is 1e+06, and must be an integer (uint64) in plain digits`,
		`{"n":1.0}`:                                                  `error: "n" is 1.0, and must be an integer`,
		`{"n":18446744073709552000}`:                                 `error: "n" is 18446744073709552000, and must be an integer (uint64)`,
		`{"n":"1"}`:                                                  `error: "n" is a JSON string, and must be an integer`,
		`{"b":"_-8"}`:                                                `error: a member is not base64 with + and /`,
		`{"list":[{"n":1},2]}`:                                       `error: "list" is a JSON number, and must be one object`,
		`{"list":[{"n":true}]}`:                                      `error: "n" is a JSON bool, and must be an integer`,
		"{\"s\":\"a\n\"}":                                            `error: line 1 is not JSON`,
		`{"m":1}`:                                                    `error: unknown field "m"`,
		`[{"n":1}]`:                                                  `error: it is a JSON array, and must be one object`,
		`"{\"n\":1}"`:                                                `error: it is a JSON string, and must be one object`,
		"{\"n\":1}\n{\"n\":2}\n":                                     `error: it goes on after its end`,
		"{\n“n”:1}":                                                  `error: line 2 is not JSON; it has a typographic quote (U+201C)`,
		"{\u00a0\"n\":1}":                                            `error: line 1 is not JSON; it has a no-break space`,
		`{n:1}`:                                                      `error: line 1 is not JSON: invalid character 'n'`,
		`{"n":1`:                                                     `error: the JSON is cut off`,
		" ":                                                          `error: it is empty`,
		"{\"s\":\"\xe9\"}":                                           `error: it is not UTF-8`,
		"\x1f\x8b\x08":                                               `error: it is compressed with gzip`,
		string(utf16le(`{"n":1}`)):                                   `error: it is in UTF-16`,
		string(utf16le(`{"n":1}`)[2:]):                               `error: line 1 is not JSON; it has a NUL byte, like UTF-16`,
	} {
		var into struct {
			N    uint64 `json:"n"`
			S    string
			B    []byte
			List []struct{ N int }
		}
		err := StrictJSON([]byte(data), &into)
		expect(t, data, outcome(into, err), want)
	}
}

func TestMembersAreBounded(t *testing.T) {
	members := map[int]int{}
	for i := range maxMembers + 1 {
		if members[i] = 0; i >= maxMembers-1 {
			data, _ := json.Marshal(members)
			if err := JSON(data, new(struct{})); (err == nil) != (i < maxMembers) {
				t.Errorf("%d members: %v", i+1, err)
			}
		}
	}
}

func TestHex(t *testing.T) {
	for text, want := range map[string]string{
		"0a1b\n": "[10 27]", "0X0A1B": "[10 27]", `"0a1b"`: "[10 27]", "“0a1b”": "[10 27]", "0a:1b": "[10 27]", "0a\r\n\u00a01b": "[10 27]",
		"0a1": "error: it has an odd number", `{"key":"0a"}`: "error: it is JSON", "-----BEGIN X": "error: it is PEM", "Cg==": "error: it has more than",
	} {
		expect(t, text, outcome(Hex(text)), want)
	}
}

func TestBase64(t *testing.T) {
	for text, want := range map[string]string{
		"+/8=": "[251 255]", "+/\r\n8=\n": "[251 255]", "+/8": "error: it lacks its padding", "-_8=": "error: it has - or _ of base64url",
		" /8=": "error: it contains whitespace", "data:;base64,+/8=": "error: it is a data URL", "+/8=+/8=": "error: illegal base64",
	} {
		expect(t, text, outcome(Base64(text)), want)
	}
}

func TestPEM(t *testing.T) {
	block := string(pem.EncodeToMemory(&pem.Block{Type: "A B", Bytes: bytes.Repeat([]byte("x"), 100)}))
	both := block + block
	for data, want := range map[string]string{
		both: both, "Subject: a\n" + block + "Bag Attributes\n" + block + "end": both,
		strings.TrimSpace(block) + bom + block:                        both,
		strings.ReplaceAll(both, "\n", "\u00a0\n\n    "):              both,
		strings.ReplaceAll(both, "\n", " "):                           both,
		strings.ReplaceAll(both, "\n", `\n`):                          both,
		"# " + strings.ReplaceAll(block, "\n", "\n# ") + "\n" + block: block,
		block[:40] + "\n" + block:                                     "error: the PEM block in line 1 has no END line",
		block + strings.Replace(block, "eHh4", "eH*4", 1):             "error: the PEM block in line 6 is damaged",
		strings.ReplaceAll(block, "A B", "ENCRYPTED KEY"):             "error: the PEM block in line 1 is encrypted",
		"LS0tLS1CRUdJTiBB":                                            "error: it is base64-encoded PEM",
	} {
		blocks, err := PEM([]byte(data))
		var plain []byte
		for _, b := range blocks {
			plain = append(plain, pem.EncodeToMemory(b)...)
		}
		expect(t, data, outcome(string(plain), err), want)
	}
}

func TestExportedColumn(t *testing.T) {
	const both = "[a.example 10.0.0.2]"
	for data, want := range map[string]string{
		"\"a.example\"\r\n\"10.0.0.2\"\r\n":        both,
		"a.example;;\n;;\n10.0.0.2;;\n":            both,
		"a.example\t10.0.0.2\n":                    both,
		"[\n  \"a.example\",\n  \"10.0.0.2\"\n]\n": both,
		"[::1]\n[::2]\n":                           "[[::1] [::2]]",
		"alpha\nbeta\n":                            "[alpha beta]",
		"localhost\n10.0.0.2\n":                    "[localhost 10.0.0.2]",
		"7500\n10.0.0.2:7500\n":                    "[7500 10.0.0.2:7500]",
		"host,10.0.0.2\n":                          "[host 10.0.0.2]",
		"#TYPE x\n\"HostName\"\nalpha\nbeta\n":     `error: line 2, "HostName", looks like a header`,
		"Rechner\na.example\n10.0.0.2\n":           `error: line 1, "Rechner", looks like a header`,
		"ann;a.example\nbob;10.0.0.2\n":            "error: it contains a table",
		`[{"host":"a.example"}]`:                   "error: it contains JSON objects",
	} {
		expect(t, data, outcome(Column([]byte(data))), want)
	}
}

func TestTable(t *testing.T) {
	for data, want := range map[string]string{
		"# c\n,a\n\n,\n a , \"1\"\n":     "[{2 [ a]} {5 [a 1]}]",
		"sep=;\r\n;a;b\r\na;1,5;2,5\r\n": "[{2 [ a b]} {3 [a 1,5 2,5]}]",
		"\ta\n\"a, b\"\t1\t\n":           "[{1 [ a]} {2 [a, b 1 ]}]",
		",\"a;b\"\n\"a;b\",1\n":          "[{1 [ a;b]} {2 [a;b 1]}]",
		"a;1,5\nb;2\nsee a, b\n":         "[{1 [a 1,5]} {2 [b 2]} {3 [see a, b]}]",
		"a,1\nb,2\nnote; more\n":         "[{1 [a 1]} {2 [b 2]} {3 [note; more]}]",
		"a\t1,5\n":                       "[{1 [a 1,5]}]",
		"a,\t1\n":                        "[{1 [a 1]}]",
		"sep=,\na;b,1\n":                 "[{2 [a;b 1]}]",
		"\"sep=|\"\na|1,5\n":             "[{2 [a 1,5]}]",
		"a,\"b\n":                        "error: parse error on line 1",
	} {
		expect(t, data, outcome(Table([]byte(data))), want)
	}
	for _, n := range []int{maxSeparators, maxSeparators + 1} {
		if _, err := Table(bytes.Repeat([]byte(","), n)); (err != nil) != (n > maxSeparators) {
			t.Errorf("%d separators: %v", n, err)
		}
	}
	for _, n := range []int{maxRows, maxRows + 1} {
		if _, err := Table(bytes.Repeat([]byte("a\n"), n)); (err != nil) != (n > maxRows) {
			t.Errorf("%d rows: %v", n, err)
		}
	}
}

// No input makes a reader panic, and what JSON takes is JSON.
func FuzzFormats(f *testing.F) {
	for _, seed := range []string{`{"a":["\ud83c\udfb2",{"b\\":1}]}`, "-----BEGIN A-----\neA==\n-----END A-----", "0x0a", "a;\"b\"\n", "sep=|\na|1,5\n"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if JSON(data, new(any)) == nil && !json.Valid(bytes.TrimPrefix(data, []byte(bom))) {
			t.Fatal("taken")
		}
		PEM(data)
		Hex(string(data))
		Column(data)
		Table(data)
	})
}
