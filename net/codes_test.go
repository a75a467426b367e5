package net

import (
	"context"
	"errors"
	"testing"

	"abad/bft"
)

// declined is the first byte of a refusal by a released node.
const declined = byte(CodeNone)

// Whatever its code, a refusal is one, with all of its text.
func TestRefusalCodes(t *testing.T) {
	c := startCluster(t, 2, func(conf *Config) {
		conf.OnRequest = func(_ context.Context, _ bft.ID, _ byte, body []byte) ([]byte, error) {
			return nil, errors.New(string(body))
		}
		if conf.Self == 1 {
			conf.RefusalCode = func(err error) Code { return Code(err.Error()[0]) }
		}
	})
	for _, node := range c.nodes {
		node.linksUp(t, 1)
	}
	// The numbers are on the wire.
	for sent, want := range map[byte]Code{0: CodeNone, 1: CodeNone, 2: CodeOther, 3: CodeNotFound, 255: 255} {
		text := []byte{sent, 'n', 'o'}
		for to, want := range []Code{CodeNone, want} {
			_, err := c.nodes[1-to].Request(t.Context(), bft.ID(to), 1, text, 0, nil)
			if no, ok := errors.AsType[*AnswerError](err); !ok || no.Code != want || no.Text != string(text) {
				t.Errorf("code %d of node %d: %#v", sent, to, err)
			}
		}
	}
}
