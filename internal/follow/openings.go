package follow

import (
	"context"
	"encoding/hex"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/log/unseal"
)

// unsealing ties the unsealer to the follower's peers.
func (f *Follower) unsealing() unseal.Config {
	return unseal.Config{
		Ask:        f.askOpenings,
		LossQuorum: max(len(f.peers), f.conf.Quorum.Amplify()), // members say so only when all have
		Lied: func(peer bft.ID, why error) {
			if f.view.failed(peer, why, true) {
				f.conf.Log.Warn("a node returned invalid openings", "peer", f.conf.Peers[peer].Name, "err", why)
			}
		},
		Passed: func(_ context.Context, _ uint64, opened int) {
			if opened > 0 {
				f.changed.Signal()
			}
		},
	}
}

func (f *Follower) askOpenings(ctx context.Context, peer bft.ID, names []logstore.OpeningName) (answers []unseal.Answer, err error) {
	var of []string
	for _, name := range names {
		of = append(of, name.String())
	}
	document, err := f.conf.Peers[peer].API.Openings(ctx, of)
	if err != nil {
		return nil, err
	}
	for _, o := range document.Openings {
		signature, err := hex.DecodeString(o.Signature)
		if err != nil {
			return nil, err
		}
		answers = append(answers, unseal.Answer{Opening: signature, Lost: o.Lost})
	}
	return answers, nil
}
