package doctor

import (
	"context"
	"encoding/hex"
	"slices"

	"abad/api"
	"abad/internal/base/text"
	"abad/internal/log/health"
	"abad/internal/member/home"
	"abad/internal/node/accusation"
)

// accusations reports this node's records. If it runs, it also reports what all nodes say, as its page does.
func (e *examination) accusations(ctx context.Context) {
	const check, runbook = "accusations", "see AbadPeerLies in docs/runbook.md"
	show := "abad member accusations --home " + text.Word(e.Dir)
	files, err := accusation.List(e.home.Accusations())
	if err != nil {
		e.warn(check, "check the disk and the permissions", "they cannot be listed: %v", err)
	}
	told := map[string]bool{}
	for _, f := range files {
		if f.Err != nil {
			e.warn(check, "check the disk; "+show+" --clear "+f.Key+" deletes it", "%v", f.Err)
			told[f.Err.Error()] = true
		}
		if told[f.Key] {
			continue
		}
		told[f.Key] = true
		who := "a former member or key"
		for id := range e.home.Roster.Quorum().IDs() {
			if has(e.home.Roster.Nodes[id], f.Key) {
				who = e.home.Roster.Label(id)
			}
		}
		e.warn(check, show+" shows the records, and clears them", "this node saw %s violate the protocol; %s", who, health.NoProof)
	}
	if trouble := e.status.AccusationTrouble; trouble != "" && !told[trouble] && err == nil {
		e.warn(check, "check the disk and the permissions before you restart the node", "%s", text.Printable(trouble))
	}
	if !e.running {
		return
	}
	links, err := e.askLinks(ctx)
	if err != nil {
		e.warn(check, "abad status --cluster asks each node", "what the other nodes saw is not known: %v", err)
	}
	for _, a := range links.Accusations {
		e.warn(check, runbook, "%s", text.Printable(a.Text))
	}
	if len(links.Accusations) > 0 && links.Spare != nil {
		e.warn(check, runbook, "%s; %s", health.SpareText(e.home.Roster.Quorum(), *links.Spare), health.NoProof)
	}
	for _, p := range e.status.Peers { // a node of an older release does not judge
		if p.Faults > 0 && !slices.ContainsFunc(links.Accusations, func(a api.Accusation) bool { return a.Node == p.Node }) {
			e.warn(check, runbook, "this node counted %d invalid messages from %s; %s", p.Faults, e.home.Roster.Label(p.Node), health.NoProof)
		}
	}
}

func has(n home.Node, key string) bool { return hex.EncodeToString(n.Key) == key }

func (e *examination) askLinks(ctx context.Context) (api.Links, error) {
	node, err := e.Client(e.home)
	if err != nil {
		return api.Links{}, err
	}
	defer node.Close()
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	return node.Links(ctx)
}
