package outcomes

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/protocol/decision"
	"abad/store"
)

const (
	// newestMeta is the prefix of the pages of [newest].
	newestMeta = "newest/"
	// pageNames is how many names a page has at most. Each result writes one page, and a start reads them all.
	pageNames = 64
)

// newest has the names of the newest results, so that a start need not read all results to find them. It is stored only
// once the store has an archive. Until then there are few results, and release 0.4.0 may add some without it.
// An archive from a backup or a state transfer has no pages. Its results are searched when a client first lists them.
type newest struct {
	store    *store.Store
	archived func() bool // [store.Store.Archived]
	keep     int         // how many names it has at least, if there are so many

	pages   []*page // the oldest first. The last one stays even if it is empty
	count   int     // of their names
	last    uint64  // the number of the last result
	stored  bool    // the store has pages, so it must get all changes
	unsaved []*page // an empty one that is not the last is to be deleted

	partial bool            // it lacks the results from before the start, and is not stored
	removed map[string]bool // since their search has begun; otherwise nil
}

type page struct {
	Place uint64   `cbor:"0,keyasint"`
	Last  uint64   `cbor:"1,keyasint"` // the number of the last result that was added
	Names []string `cbor:"2,keyasint,omitempty"`
}

func (p *page) meta() string { return fmt.Sprintf("%s%016x", newestMeta, p.Place) }

// load reads the pages, or the results if they are few. It writes nothing, because the disk may be full.
func (n *newest) load() error {
	err := n.store.Metas(newestMeta, func(meta string, data []byte) error {
		p := new(page)
		if err := codec.Unmarshal(data, p); err != nil {
			return fmt.Errorf("stored %q: %w", meta, err)
		}
		n.pages, n.count, n.last, n.stored = append(n.pages, p), n.count+len(p.Names), p.Last, true
		return nil
	})
	switch {
	case err != nil:
		return err
	case !n.archived(): // pages without an archive come from a backup
		names, last, err := n.search(context.Background())
		n.replace(names, last)
		return err
	case n.stored:
		n.trim()
	default:
		n.partial, n.last = true, uint64(max(0, time.Now().UnixMicro())) // above the numbers so far, which only give the order
	}
	return nil
}

// search reads all results, and returns the newest names and the last number. Those without a number are older than all
// others. It is safe on any goroutine.
func (n *newest) search(ctx context.Context) (names []string, last uint64, err error) {
	type numbered struct {
		number uint64
		name   string
	}
	var list []numbered
	var least uint64 // older ones are too old
	cut := func() {
		slices.SortStableFunc(list, func(a, b numbered) int { return cmp.Compare(a.number, b.number) })
		if len(list) > n.keep {
			list = slices.Delete(list, 0, len(list)-n.keep)
			least = list[0].number
		}
	}
	err = n.store.Metas(decidedMeta, func(meta string, data []byte) error {
		var r decision.Result
		if err := codec.Unmarshal(data, &r); err != nil {
			return fmt.Errorf("stored result %q: %w", meta, err)
		}
		if last = max(last, r.Number); r.Number < least {
			return ctx.Err()
		}
		closed, err := logstore.RawMeta(n.store, closedMeta+r.Name) // a crash can leave both
		if closed == nil {
			list = append(list, numbered{r.Number, r.Name})
		}
		if len(list) > 2*n.keep {
			cut()
		}
		return cmp.Or(err, ctx.Err())
	})
	cut()
	for _, r := range list {
		names = append(names, r.name)
	}
	return names, last, err
}

// replace begins anew with these names.
func (n *newest) replace(names []string, last uint64) {
	for _, p := range n.pages {
		n.empty(p)
	}
	n.last = max(n.last, last)
	n.turnPage()
	for _, name := range names {
		n.add(name)
	}
	n.trim()
}

// complete takes in what a search has found, and returns the names that were lacking.
func (n *newest) complete(found []string, last uint64) (older []string) {
	recent := n.names()
	for _, name := range recent {
		n.removed[name] = true
	}
	older = slices.DeleteFunc(found, func(name string) bool { return n.removed[name] })
	n.partial, n.removed = false, nil
	n.replace(slices.Concat(older, recent), last)
	return older
}

// names returns the newest names, the oldest first.
func (n *newest) names() []string {
	names := make([]string, 0, n.count)
	for _, p := range n.pages {
		names = append(names, p.Names...)
	}
	return names[max(0, len(names)-n.keep):]
}

// number adds the name of a new result, and returns the number of that.
func (n *newest) number(name string) uint64 {
	n.last++
	n.add(name)
	return n.last
}

func (n *newest) add(name string) {
	full := len(n.pages) == 0 || len(n.pages[len(n.pages)-1].Names) >= pageNames
	if full {
		n.turnPage()
	}
	p := n.pages[len(n.pages)-1]
	p.Names, p.Last, n.count = append(p.Names, name), n.last, n.count+1
	if n.change(p); full {
		n.trim()
	}
}

func (n *newest) remove(name string) {
	if n.removed != nil {
		n.removed[name] = true
	}
	for _, p := range n.pages {
		if at := slices.Index(p.Names, name); at >= 0 {
			p.Names, n.count = slices.Delete(p.Names, at, at+1), n.count-1
			n.change(p)
			n.trim()
			return
		}
	}
}

func (n *newest) turnPage() {
	p := &page{Last: n.last}
	if len(n.pages) > 0 {
		p.Place = n.pages[len(n.pages)-1].Place + 1
	}
	n.pages = append(n.pages, p)
	n.change(p)
}

// trim drops the pages that are empty or too old.
func (n *newest) trim() {
	old, last := true, n.pages[len(n.pages)-1]
	n.pages = slices.DeleteFunc(n.pages, func(p *page) bool {
		if old = old && n.count-len(p.Names) >= n.keep; !old && len(p.Names) > 0 || p == last {
			return false
		}
		n.empty(p)
		return true
	})
}

func (n *newest) empty(p *page) {
	p.Names, n.count = nil, n.count-len(p.Names)
	n.change(p)
}

func (n *newest) change(p *page) {
	if n.stored && !slices.Contains(n.unsaved, p) {
		n.unsaved = append(n.unsaved, p)
	}
}

// due reports whether the store lacks something.
func (n *newest) due() bool {
	if !n.stored && !n.partial && n.archived() {
		n.stored, n.unsaved = true, slices.Clone(n.pages)
	}
	return len(n.unsaved) > 0
}

// save writes the changes together with their reasons, all or nothing.
func (n *newest) save(reasons ...store.Meta) error {
	n.due()
	for _, p := range n.unsaved {
		reasons = append(reasons, store.Meta{Name: p.meta(), Data: codec.Marshal(p)})
	}
	err := n.store.SetMetas(reasons)
	for _, p := range n.unsaved {
		if err == nil && len(p.Names) == 0 && p != n.pages[len(n.pages)-1] {
			err = n.store.DropMeta(p.meta())
		}
	}
	n.unsaved = nil
	return err
}

// completeList searches the results once a client wants a list that is partial.
func (s *Service) completeList(ctx context.Context) error {
	select {
	case <-s.listWanted:
	case <-ctx.Done():
		return nil
	}
	n := &s.decider.newest
	if s.conf.Do(ctx, func() { n.removed = map[string]bool{} }) != nil {
		return nil // the node is stopping
	}
	found, last, err := n.search(ctx)
	if err == nil && s.conf.Do(ctx, func() { s.decider.Inform(decision.Listed{Names: n.complete(found, last)}) }) == nil {
		close(s.listComplete)
	}
	return err
}
