package admin

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/urfave/cli/v2"

	"abad/bft"
	"abad/internal/node/offline"
)

// The advice to operators depends on the state of all nodes.
func TestOutlook(t *testing.T) {
	tip := func(height uint64) bft.Tip {
		return bft.Tip{Height: height, Hash: bft.Sum(fmt.Append(nil, height))}
	}
	at := func(height uint64, silent bool, ended ...bft.Tip) standing {
		st := standing{ended: ended}
		st.StoreState = offline.StoreState{Silent: silent}
		if height > 0 {
			st.Last = tip(height)
		}
		return st
	}
	after := func(st standing) standing { st.eras = len(st.ended); return st } // the last era has ended with another key
	dead := standing{err: errors.New("no answer")}
	line := func(tips ...bft.Tip) string { return bft.Ended(tips).Command("DIR") + "\n" }
	for _, c := range []struct {
		name    string
		nodes   []standing
		unasked []string
		out     string // expected command
		says    string // expected part of the explanation or error
	}{
		{"a new cluster", []standing{at(0, false), at(0, false), at(0, false), at(0, false)}, nil, "", "not needed: no node has lost its store"},
		{"f lost", []standing{at(9, true), at(9, false), at(9, false), at(9, false)}, nil, "", "not needed: 1 of 4"},
		{"f+1 lost", []standing{at(0, true), at(5, true), at(8, false), at(9, false)}, nil, line(tip(9)), "2 of 4 nodes have lost their stores, and the cluster tolerates 1: node 0, node 1\nthe last surviving block is 9, at node 3;"},
		{"all lost", []standing{at(0, true), at(0, true), at(0, true), at(0, true)}, nil, "abad reopen --home DIR --after 0\n", "no block survives"},
		{"one of one lost", []standing{at(4, true)}, nil, line(tip(4)), "1 of 1 nodes"},
		{"one lost, one machine gone for good", []standing{at(0, true), at(9, false), at(9, false)}, nil, line(tip(9)), "1 of 4 nodes have lost their stores, and the cluster tolerates 1; 1 were not asked"},
		{"one lost, one forgotten on the command line", []standing{at(0, true), at(9, false), at(9, false)}, []string{"node 3"}, "", "State unknown for node 3"},
		{"one lost, one does not answer", []standing{at(0, true), at(9, false), at(9, false), dead}, nil, "", "State unknown for node 3 (no answer)"},
		{"nobody answers", []standing{dead, dead, dead, dead}, nil, "", "State unknown for node 0 (no answer), node 1"},
		{"too few are left to go on", []standing{at(0, true), at(9, false)}, nil, "", "; 2 were not asked"},
		{"interrupted", []standing{at(0, false, tip(9)), at(5, true), at(8, false), at(9, false)}, nil, line(tip(9)), "the forced restart after block 9 has not been applied to node 1, node 2, node 3 yet"},
		{"one kept what was given up", []standing{at(12, false, tip(9)), at(12, false, tip(9)), at(12, false, tip(9)), at(40, false)}, nil, line(tip(9)), "not been applied to node 3 yet"},
		{"one missed a change", []standing{after(at(12, false, tip(9))), after(at(12, false, tip(9))), after(at(12, false, tip(9))), at(5, false)}, nil, "", "node 3 missed a membership change. Do not run the command"},
		{"a change, then lost", []standing{after(at(12, true, tip(9))), after(at(12, true, tip(9))), after(at(12, false, tip(9))), at(5, false)}, nil, line(tip(9), tip(12)), "node 3 missed a membership change"},
		{"lost again", []standing{at(0, true, tip(9)), at(5, true, tip(9)), at(12, false, tip(9)), at(40, false)}, nil, line(tip(9), tip(12)), "2 of 4"},
		{"the block is gone", []standing{at(7, false, tip(9)), at(8, false, tip(9)), at(6, false, tip(9)), at(0, false, tip(9))}, nil, line(tip(9), tip(8)), "the log continues after block 9, and no node that was asked has it"},
	} {
		for i := range c.nodes {
			c.nodes[i].name = fmt.Sprint("node ", i)
		}
		all := 4
		if c.name == "one of one lost" {
			all = 1
		}
		q, err := bft.NewQuorum(all)
		if err != nil {
			t.Fatal(err)
		}
		var out, says bytes.Buffer
		if err := newOutlook(q, c.nodes, c.unasked).advise(cli.NewContext(&cli.App{Writer: &out, ErrWriter: &says}, nil, nil)); err != nil {
			fmt.Fprint(&says, err)
		}
		if out.String() != c.out || !strings.Contains(says.String(), c.says) {
			t.Errorf("%s:\n%s%s", c.name, out.String(), says.String())
		}
	}
}

// docs/upgrading.md gives these lines to a shell.
func TestReopenLinesAreForAShell(t *testing.T) {
	var out bytes.Buffer
	c := cli.NewContext(&cli.App{Writer: &out}, nil, nil)
	if err := printLines(c, bft.Ended{{Height: 9}}, []string{"c/node0", "it's mine/node1"}); err != nil {
		t.Fatal(err)
	}
	if got := out.String(); !strings.Contains(got, "--home c/node0 --after") || !strings.Contains(got, `--home 'it'\''s mine/node1' --after`) {
		t.Error(got)
	}
}
