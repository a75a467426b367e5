package app_test

import (
	"net/url"
	"testing"

	"abad/app"
	"abad/app/apptest"
)

// locksmith reveals a topic, and checks the certificate with what Lock returns.
type locksmith struct{ t *testing.T }

func (l locksmith) Apply(tx *app.Tx, c app.Command) (any, error) {
	if c.Certificate == nil {
		tx.Reveal(string(c.Body), []byte("due"), c.Body)
		return nil, nil
	}
	key, statement := tx.Lock(string(c.Body), []byte("due"))
	if err := key.Verify(statement.Message(), c.Certificate); err != nil {
		l.t.Errorf("%s: %v", statement.Topic, err)
	}
	tx.Set("last", c.Body)
	return nil, nil
}

func (locksmith) Ask(v app.View, _ string, _ url.Values) (any, error) {
	return string(v.Get("last")), nil
}

func TestLockIsWhatRevealSigns(t *testing.T) {
	run := apptest.New(t, locksmith{t})
	for _, topic := range []string{"first", "second"} {
		if _, err := run.Do("ann", topic); err != nil {
			t.Fatal(err)
		}
		run.Pass(0)
		if last, err := run.Ask("", ""); last != `"`+topic+`"` {
			t.Errorf("%s: %s, %v", topic, last, err)
		}
		run.NewKey()
	}
}
