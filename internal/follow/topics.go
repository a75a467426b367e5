package follow

import (
	"context"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/log/topics"
	"abad/store"
)

// Topics returns the topics of the log.
func (f *Follower) Topics() *topics.Service { return f.topics }

func (f *Follower) newTopics() *topics.Service {
	c := f.conf
	return topics.New(topics.Config{
		Store: f.store, Reader: f.Reader, Dir: c.Dir, Cluster: c.Rules.Cluster, Keys: c.Keys, Links: c.Links, Log: c.Log, Stopped: store.ErrClosed,
		Plain: func(bft.Hash) bool { return false }, Peers: f.peers, Faulty: c.Quorum.Faulty(),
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
		PruneCurrent: c.PruneCurrentValues,
	})
}
