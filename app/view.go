package app

import (
	"errors"
	"fmt"
	"iter"
)

// view is the state as one call of the application sees it.
type view struct {
	state      *state
	inline     bool // the caller is apart already
	limited    bool // by maxRead
	read       int  // what writeCost counts for each entry that it has read
	unfinished int  // loops that have begun and not ended
	returned   bool // the call

	reopenings uint64 // see [Reopenings]
}

// maxRead is how much a question or a preview can read, which anybody can ask for: two million small entries, or
// some seconds. Tests change it.
var maxRead = 256 << 20

func (v *view) Get(key string) []byte {
	value := v.open().get(ofApp + key)
	v.count(key, value)
	return value
}

func (v *view) Range(prefix, from string) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		v.unfinished++
		defer func() { v.unfinished-- }()
		for key, value := range v.open().scan(ofApp+prefix, ofApp+prefix+from) {
			key = key[len(ofApp):]
			if v.count(key, value); !yield(key, value) {
				return
			}
			v.open() // iter.Pull lets a loop outlive the call
		}
	}
}

func (v *view) count(key string, value []byte) {
	if v.read += writeCost(key, value); v.limited && v.read > maxRead {
		panic(limit(fmt.Sprintf("a question reads at most %d MiB of the state; ask for less", maxRead>>20)))
	}
}

func (v *view) open() *state {
	if v.returned {
		panic("app: a Tx or View was used after the call had returned")
	}
	return v.state
}

// limit is the panic for a call that exceeds a limit. Its text is the answer.
type limit string

var errPanic = errors.New("the application failed")

// call calls the application, and outlives its panics. The error is the answer for the user. What a
// panic says is not in it, because it can differ between hosts; report gets it.
func (v *view) call(fn func() error, report func(cause any)) (err error) {
	guarded := func() {
		defer func() {
			v.returned = true
			cause := recover()
			if over, ok := cause.(limit); ok {
				err = errors.New(string(over))
			} else if err == errPanic {
				report(cause)
			}
		}()
		err = errPanic
		if refused := fn(); refused != nil {
			err = detach(refused)
		} else {
			err = nil
		}
	}
	if v.inline {
		guarded()
	} else {
		apart(guarded)
	}
	return err
}

// detach copies the text and the code of an application's error, whose methods can panic too.
func detach(err error) error {
	if code := codeOf(err); code != "" {
		return &Refused{Code: code, Text: err.Error()}
	}
	return errors.New(err.Error())
}

// apart calls fn in a goroutine of its own, which is all that runtime.Goexit ends then. It reports whether fn has returned.
func apart(fn func()) (returned bool) {
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		fn()
		returned = true
	}()
	<-ended
	return returned
}
