package api

// TopicReceipts has the outcomes of the signed entries of all topics, from a position in the log on. It is one node's
// claim. An entry in its range that has no receipt was ignored: it repeats an earlier one, or is invalid.
type TopicReceipts struct {
	Receipts []TopicReceipt `json:"receipts"` // in the order of the log
	More     bool           `json:"more"`     // the range ends with the last receipt, and not with block Height
	Height   uint64         `json:"height"`
}

// Position returns the position of the entry in the log.
func (r TopicReceipt) Position() Position { return Position{r.Block, r.Index} }

// Reaches reports whether the range goes as far as a position.
func (r TopicReceipts) Reaches(at Position) bool {
	if r.More {
		return len(r.Receipts) > 0 && !r.Receipts[len(r.Receipts)-1].Position().Before(at)
	}
	return at.Block <= r.Height
}
