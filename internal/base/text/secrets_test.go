package text_test

import (
	"fmt"
	"strings"
	"testing"

	"abad/internal/base/text"
)

func TestRedact(t *testing.T) {
	const token = "abad_Zm9vYmFyZm9vYmFyZm9vYmFyZm9vYmFy-m9vYmFy_m9"
	const key = "-----BEGIN PRIVATE KEY-----\nMC4CAQAwBQYDK2VwBCIEIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA\n-----END PRIVATE KEY-----"
	const share = "-----BEGIN ABAD COIN KEY SHARE-----\nAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA\nAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA\nAAAA==\n-----END ABAD COIN KEY SHARE-----"
	for given, want := range map[string]string{
		"open " + token + ": no such file":          "open abad_[redacted]: no such file",
		fmt.Sprintf("%.30q is wrong", token):        `"abad_[redacted]" is wrong`,
		`"https://me:hunter2@a:1,http://b:2"`:       `"https://[redacted]@a:1,http://b:2"`,
		"https://me:hun/t@r2@a:1":                   "https://[redacted]@a:1",
		"https://me:/hunter,2@a":                    "https://[redacted]@a",
		`{"err":"\"a?token=x\" is wrong"}`:          `{"err":"\"a?token=[redacted]\" is wrong"}`,
		"https://hunter2@a":                         "https://[redacted]@a",
		`--api: "me:hunter2@a:1" is wrong`:          `--api: "[redacted]@a:1" is wrong`,
		"http://a:1/?x=1&access_token=hunter2 is":   "http://a:1/?x=1&access_token=[redacted] is",
		`"Authorization: Bearer hunter2hunter2" is`: `"Authorization: Bearer [redacted]" is`,
		fmt.Sprintf("%q", key):                      `"-----BEGIN PRIVATE KEY-----[redacted]\n-----END PRIVATE KEY-----"`,
		text.OneLine(share):                         "-----BEGIN ABAD COIN KEY SHARE-----[redacted]; -----END ABAD COIN KEY SHARE-----",
		strings.Fields(key)[3] + " is no host":      "[redacted] is no host",
	} {
		if got := text.Redact(given); got != want {
			t.Errorf("%s\nbecomes %s\nand not %s", given, got, want)
		}
	}
	for _, harmless := range []string{
		"abad_peer_wire_lost_packets_total", `token "ops@example.org" has the role read`, "http://a:1/v1/decisions/ops@example.org", "http://a:1,ops@example.org",
		`send "Authorization: Bearer TOKEN"`, `{"level":"INFO","token":"ops@example.org","key":"a1b2"}`, "go get example.com/abad@main", "?from=3&limit=1",
	} {
		if got := text.Redact(harmless); got != harmless {
			t.Errorf("%s becomes %s", harmless, got)
		}
	}
}

func TestHide(t *testing.T) {
	most := "abad_" + strings.Repeat("a", 32)
	for _, c := range [][2]string{
		{text.Hide("is hunter22 or "+most+"?", "hunter22"), "is xxxxx or xxxxx?"},
		{text.Hide("hunter2 "+most[:36], "hunter2"), "hunter2 " + most[:36]},
		{text.HideInURL("https://me:hunter2@a:1/b?token=x"), "https://xxxxx@a:1/b?xxxxx"},
		{text.HideInURL("https://me:hun?ter2@a"), "https://xxxxx"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %s, want %s", c[0], c[1])
		}
	}
}
