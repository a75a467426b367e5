package follow

import (
	"context"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/log/topics"
	"abad/store"
)

// Topics returns the topics of the log.
func (f *Follower) Topics() *topics.Service { return f.copy.Topics }

// topicsConfig ties the topics to the follower's peers.
func (f *Follower) topicsConfig() topics.Config {
	c := f.conf
	return topics.Config{
		Stopped: store.ErrClosed, PruneCurrent: c.PruneCurrentValues,
		Ask: func(ctx context.Context, peer bft.ID, r topics.Request) (a topics.Answer, err error) {
			data, err := c.Peers[peer].API.RawTopicRecords(ctx, r.Height, r.From)
			if err == nil {
				err = codec.Unmarshal(data, &a)
			}
			return a, err
		},
		AskValues: func(ctx context.Context, peer bft.ID, places []uint64) (entries [][]byte, err error) {
			data, err := c.Peers[peer].API.RawTopicValues(ctx, places)
			if err == nil {
				err = codec.Unmarshal(data, &entries)
			}
			return entries, err
		},
	}
}
