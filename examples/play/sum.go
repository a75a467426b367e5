package play

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"net/url"

	"abad/app"
)

// sum adds up numbers. Every host does, so that one sees it when one of them is wrong.
type sum struct{}

type total struct {
	Sum   int64 `json:"sum"`
	Count int64 `json:"count"` // of the numbers
}

const totals = app.Table[total]("total")

func (sum) Apply(tx *app.Tx, c app.Command) (any, error) {
	var add struct{ Add int }
	if err := c.Decode(&add); err != nil {
		return nil, err
	}
	if add.Add < 1 || add.Add > 9 {
		return nil, errors.New("add 1 to 9")
	}
	t, _ := totals.Get(tx, "all")
	t = total{t.Sum + int64(add.Add), t.Count + 1}
	totals.Put(tx, "all", t)
	tx.Say(fmt.Sprint(t.Count), fmt.Append(nil, t.Sum)) // the cluster signs "sum/COUNT is SUM"
	return t, nil
}

func (sum) Ask(v app.View, _ string, _ url.Values) (any, error) {
	t, _ := totals.Get(v, "all")
	return t, nil
}

//go:embed start
var start embed.FS

// Pages returns the start page.
func (sum) Pages() fs.FS { return under(start, "start") }

func under(files fs.FS, dir string) fs.FS {
	below, err := fs.Sub(files, dir)
	if err != nil {
		panic(err) // dir is a constant
	}
	return below
}
