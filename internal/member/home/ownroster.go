package home

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"abad/internal/base/system"
)

// OwnClusterFile is a copy of cluster.toml, in a home where that is a link, a mount or read-only. Such a file may not
// change with the share, or another node may change it. So if the two are of different eras, the copy counts.
const OwnClusterFile = "own-cluster.toml"

// homeRoster returns the roster that counts in a home. stale says that cluster.toml has another.
func homeRoster(dir string) (r Roster, stale bool, err error) {
	r, err = rosterIn(filepath.Join(dir, ClusterFile))
	if err != nil {
		return r, false, err
	}
	switch own, err := rosterIn(filepath.Join(dir, OwnClusterFile)); {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return r, false, err
	case own.Cluster == r.Cluster && !slices.Equal(own.Ended, r.Ended):
		r, stale = own, true
	}
	r.restoreRules(dir)
	return r, stale, r.CheckRules(filepath.Join(dir, ClusterFile))
}

func rosterIn(path string) (Roster, error) {
	data, err := read(path, maxRoster, false)
	if err != nil {
		return Roster{}, err
	}
	return ParseRoster(path, data)
}

// restoreRules takes the rules from other files of a home. In cluster.toml they are in comments, see [rulesComment], and
// tools drop those.
func (r *Roster) restoreRules(dir string) {
	if data, err := read(filepath.Join(dir, introductionFile), maxRoster, false); err == nil {
		i, err := ParseIntroduction(data)
		if known := i.Roster; err == nil && len(known.Former) == len(r.Former) && slices.Equal(known.Group.Commitments(), r.Group.Commitments()) {
			r.takeRules(known)
		}
	}
	if share, _ := read(filepath.Join(dir, CoinKeyFile), maxShare, false); len(r.Former) == 0 {
		r.takeRulesOfShare(share)
	}
}

// takeRules is for a roster of the same members and key.
func (r *Roster) takeRules(from Roster) {
	r.Former, r.Rules, r.Group, r.stripped = from.Former, from.Rules, from.Group, false
}

func (r *Roster) takeRulesOfShare(share []byte) {
	if rules := rulesOfShare(tidy(share)); r.Rules < rules {
		r.Rules, r.stripped = rules, false
	}
}

// CheckRules returns an error if the file of a roster has lost the rules of the log. Its keys are good all the same.
func (r Roster) CheckRules(file string) error {
	if !r.stripped {
		return nil
	}
	return fmt.Errorf("%s has lost its comments, which record the protocol version: copy it from a node again, or add the key rules_since before all tables, "+
		"with the numbers of all lines #rules_since and #later_rules_since there, like rules_since = [1, 1, 1], or [] if there are none", file)
}

// writeRoster replaces the roster of a home.
func writeRoster(dir string, data []byte) error {
	path, own := filepath.Join(dir, ClusterFile), filepath.Join(dir, OwnClusterFile)
	if ours(path) && !exists(own) {
		if err := replaceFile(path, data, modeOf(ClusterFile)); !errors.Is(err, fs.ErrPermission) { // as in a sticky directory
			return err
		}
	}
	if err := replaceFile(own, data, modeOf(ClusterFile)); err != nil {
		return err
	}
	_ = replaceFile(path, data, modeOf(ClusterFile)) // the node warns if it is stale
	return nil
}

func ours(path string) bool { return system.Plain(path) && replaceable(path) == nil }

// KeepRoster makes, renews or deletes [OwnClusterFile] before a node runs. An error is no reason not to run it.
func (h *Home) KeepRoster() error {
	path, own := filepath.Join(h.Dir, ClusterFile), filepath.Join(h.Dir, OwnClusterFile)
	switch {
	case h.stale:
		return fmt.Errorf("%s is from a different era than this home, so %s is used until they agree: edit addresses there, or delete it if the other one is correct", path, own)
	case !ours(path):
		return replaceFile(own, h.Roster.Encode(), modeOf(ClusterFile))
	case exists(own):
		return os.Remove(own)
	}
	return nil
}
