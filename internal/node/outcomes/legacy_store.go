package outcomes

import (
	"errors"
	"fmt"
	"strings"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/store"
)

// Convert copies the votes and agreements from a store of the first release.
func Convert(from, to *store.Store) error {
	return errors.Join(copyDecisions(from, to), copyMetas(from, to))
}

// copyDecisions copies the journals of open decisions.
func copyDecisions(from, to *store.Store) error {
	for _, topic := range from.Epochs() {
		if topic < FirstJournal {
			continue
		}
		var records []store.Record
		err := from.Journal(topic, func(data []byte) error {
			records = append(records, store.Record{Epoch: topic, Data: append([]byte(nil), data...)})
			return nil
		})
		if err == nil {
			err = to.Commit(nil, records)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// copyMetas copies the results of decisions and agreements. The first release made all of them in the first era. Its
// proposals mean nothing today, so the present book begins after the log.
func copyMetas(from, to *store.Store) error {
	err := from.Metas(decidedMeta, func(name string, data []byte) error {
		var r decision.Result
		if err := codec.Unmarshal(data, &r); err != nil {
			return fmt.Errorf("stored result %q: %w", strings.TrimPrefix(name, decidedMeta), err)
		}
		r.Era = bft.Ended(nil).Era()
		return to.SetMeta(name, codec.Marshal(r))
	})
	if book, broken := logstore.RawMeta(from, agreedMeta); book != nil && err == nil {
		err = to.SetMeta(formerMeta, book)
	} else {
		err = errors.Join(err, broken)
	}
	if err == nil {
		err = to.SetMeta(agreedMeta, agree.New(agree.Config{After: from.Height()}).Encode())
	}
	return err
}
