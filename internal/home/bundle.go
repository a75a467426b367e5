package home

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// Adopt copies a bundle into a home, and creates the home if it does not exist.
// Orchestrators provide files that others can read or nobody can write, while a home
// belongs to its owner. Adopt can be called before every start. It then updates
// addresses and settings, but it refuses the keys of another node. If the members or the
// key have changed since the bundle was made, the home keeps its roster and its keys.
//
// The file which says that the node has never run is copied only into a new home. If a
// bundle can live longer than the home, remove this file from the bundle after the
// first start. Otherwise a home that was lost would look new, and the node could
// contradict what it has said before.
//
// made reports whether the home is new.
func Adopt(bundle, dir string) (made bool, err error) {
	files, err := readBundle(bundle)
	if err == nil {
		err = checkFormats(bundle)
	}
	if err != nil {
		return false, err
	}
	if err := FinishEntry(dir); err != nil { // so that its files belong together
		return false, err
	}
	old, err := os.ReadFile(filepath.Join(dir, NodeKeyFile))
	if made = errors.Is(err, fs.ErrNotExist); err != nil && !made {
		return false, err
	}
	if made {
		if err := os.MkdirAll(filepath.Join(dir, DataDir), 0o700); err != nil {
			return false, err
		}
		like, err := os.Stat(dir)
		if err == nil {
			err = chownLike(filepath.Join(dir, DataDir), like)
		}
		if err != nil {
			return false, err
		}
	}
	changed := false
	if !made {
		bundled := files[NodeKeyFile]
		if files[ClusterFile], changed, err = sameEra(filepath.Join(dir, ClusterFile), files[ClusterFile]); err != nil {
			return false, err
		}
		if !bytes.Equal(old, bundled) && !(changed && replaced(bundled, files[ClusterFile])) {
			return false, fmt.Errorf("%s is the home of another node than %s: their %s differ", dir, bundle, NodeKeyFile)
		}
		if changed { // the home has newer keys, or is about to get its share of one
			delete(files, NodeKeyFile)
			delete(files, CoinKeyFile)
		}
		if h := (&Home{Dir: dir}); h.loadRoster() == nil && h.HasLeft() {
			delete(files, CoinKeyFile)
			changed = true
		}
	}
	for _, name := range slices.Concat(optionalFiles, requiredFiles) {
		data, ok := files[name]
		if !ok || name == FirstFile && !made {
			continue
		}
		if err := replaceFile(filepath.Join(dir, name), data, modeOf(name)); err != nil {
			return false, err
		}
	}
	if changed { // the share may be missing until the next start
		_, err = LoadWithoutShare(dir)
		return made, err
	}
	_, err = Load(dir)
	return made, err
}

// sameEra keeps a home in its era if the roster of the bundle is from an earlier one. A
// log is reopened at its homes, and its members change there, so nobody has to update their
// bundles. changed says that the members or the key have changed since the bundle.
func sameEra(path string, bundled []byte) (roster []byte, changed bool, err error) {
	data, err := read(path, maxRoster, false)
	if err != nil {
		return nil, false, err
	}
	old, err := ParseRoster(path, data)
	if err != nil {
		return bundled, false, nil // the bundle may repair a broken roster
	}
	r, err := ParseRoster(ClusterFile, bundled)
	if err != nil || len(r.Ended) >= len(old.Ended) {
		return bundled, false, err
	}
	if len(old.Former) > len(r.Former) && old.Cluster == r.Cluster {
		return data, true, nil
	}
	r.Ended = old.Ended
	return r.Encode(), false, nil
}

// replaced reports whether no member has the node key of an old bundle any more. Then it can be the one that
// this home had.
func replaced(bundled, roster []byte) bool {
	key, err := parseNodeKey(tidy(bundled))
	r, wrong := ParseRoster(ClusterFile, roster)
	if err != nil || wrong != nil {
		return false
	}
	_, member := r.Index(key.Public().(ed25519.PublicKey))
	return !member
}

// Files of a bundle, in the order in which Adopt writes them. The node's key comes last,
// because it makes the directory a home.
var (
	optionalFiles = []string{FirstFile, TokensFile, certificateFile, certificateKeyFile}
	requiredFiles = []string{ConfigFile, ClusterFile, CoinKeyFile, NodeKeyFile}
)

// readBundle reads the required and the optional files of a bundle.
func readBundle(bundle string) (map[string][]byte, error) {
	files := map[string][]byte{}
	for _, name := range slices.Concat(optionalFiles, requiredFiles) {
		data, err := read(filepath.Join(bundle, name), maxRoster, false)
		switch {
		case err == nil:
			files[name] = data
		case errors.Is(err, fs.ErrNotExist) && slices.Contains(optionalFiles, name):
		case errors.Is(err, fs.ErrNotExist):
			return nil, fmt.Errorf("%s is not the bundle of a node: it has no %s", bundle, name)
		default:
			return nil, err
		}
	}
	return files, nil
}
