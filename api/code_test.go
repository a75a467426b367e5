package api

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"strings"
	"testing"
)

// A code that is not valid is none, and does not spoil the rest of the error.
func TestHostileCodes(t *testing.T) {
	longest := strings.Repeat("x", 64)
	for code, want := range map[string]Code{
		`"of_release_9"`: "of_release_9", `"` + longest + `"`: Code(longest), `"` + longest + `x"`: "",
		`"\u001b[2J"`: "", `"busy\n"`: "", `"Busy"`: "", `""`: "", `7`: "", `null`: "", `["busy"]`: "", `{"a":1}`: "",
	} {
		var e Error
		if err := json.Unmarshal([]byte(`{"code":`+code+`,"error":"no"}`), &e); err != nil || e != (Error{Error: "no", Code: want}) {
			t.Errorf("%s: %+v, %v", code, e, err)
		}
	}
}

func TestCodesInStreams(t *testing.T) {
	for data, want := range map[string]Answer{
		"\x02\x01\x99\x00\x02no":                                {Kind: Refused, Status: 409, Reason: "no"},
		"\x06\x01\x99\x00\x02no\x08id_taken":                    {Kind: Refused, Status: 409, Reason: "no", Code: CodeIDTaken},
		"\x07\x01\xf7\x00\x02no\x08stopping":                    {Kind: Ended, Status: 503, Reason: "no", Code: CodeStopping},
		"\x06\x01\x99\x00\x02no\x01\x1b":                        {Kind: Refused, Status: 409, Reason: "no"},
		"\x06\x01\x99\x00\x02no\xff" + strings.Repeat("x", 255): {Kind: Refused, Status: 409, Reason: "no"},
	} {
		in := bufio.NewReader(strings.NewReader(data))
		if got, err := ReadAnswer(in); err != nil || got != want || in.Buffered() > 0 {
			t.Errorf("%q: %+v, %v", data, got, err)
		}
		if got := want.Append(nil); want.Code != "" && !bytes.Equal(got, []byte(data)) {
			t.Errorf("%+v is written as %q", want, got)
		}
		for cut := 1; cut < len(data); cut++ {
			if _, err := ReadAnswer(bufio.NewReader(strings.NewReader(data[:cut]))); err != io.ErrUnexpectedEOF {
				t.Errorf("%q: %v", data[:cut], err)
			}
		}
	}
}
