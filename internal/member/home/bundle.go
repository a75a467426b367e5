package home

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"abad/internal/base/access"
	"abad/internal/base/system"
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
// Tokens that were added or removed in the home stay so, see [history]. If the bundle is wrong, the home does not change.
func Adopt(bundle, dir string) (a Adopted, err error) {
	files, err := readBundle(bundle, "node", requiredFiles, optionalFiles)
	if err == nil {
		err = checkFormats(bundle)
	}
	if err == nil {
		err = FinishEntry(dir) // so that its files belong together
	}
	if err != nil {
		return a, err
	}
	old, err := read(filepath.Join(dir, NodeKeyFile), maxKey, false)
	if a.Made = errors.Is(err, fs.ErrNotExist); err != nil && !a.Made {
		return a, err
	}
	h := &Home{Dir: bundle}
	if h.Roster, err = ParseRoster(filepath.Join(bundle, ClusterFile), files[ClusterFile]); err != nil {
		return a, err
	}
	if !a.Made {
		delete(files, FirstFile)
		changed := keepEra(dir, &h.Roster, files)
		if bundled := files[NodeKeyFile]; !bytes.Equal(tidy(old), tidy(bundled)) && !(changed && replaced(bundled, h.Roster)) {
			return a, fmt.Errorf("%s and %s are homes of different nodes: their %s differ", dir, bundle, NodeKeyFile)
		}
		if changed { // the home has newer keys, or is about to get its share of one
			delete(files, NodeKeyFile)
		}
		if changed || (&Home{Dir: dir, Roster: h.Roster}).HasLeft() {
			delete(files, CoinKeyFile)
		}
	}
	bundled, err := h.checkBundle(files)
	if err != nil {
		return a, err
	}
	a.Barred, err = install(dir, slices.Concat(optionalFiles, requiredFiles), files, bundled)
	return a, err
}

// AdoptFollower is [Adopt] for a follower. Its bundle has config.toml, and can have tokens, a certificate and the keys
// of a transparency log.
func AdoptFollower(bundle, dir string) (a Adopted, err error) {
	if err := errors.Join(checkFollower(bundle), checkFollower(dir)); err != nil {
		return a, err
	}
	names := []string{TokensFile, certificateFile, certificateKeyFile, LogKeyFile, CosignerKeyFile, ConfigFile}
	files, err := readBundle(bundle, "follower", []string{ConfigFile}, names[:len(names)-1])
	if err != nil {
		return a, err
	}
	if _, err := ParseConfig(filepath.Join(bundle, ConfigFile), files[ConfigFile]); err != nil {
		return a, err
	}
	for _, name := range []string{LogKeyFile, CosignerKeyFile} {
		if _, err := parseNodeKey(tidy(files[name])); err != nil && files[name] != nil {
			return a, fmt.Errorf("%s: %w", filepath.Join(bundle, name), err)
		}
	}
	tokens, err := ParseTokens(filepath.Join(bundle, TokensFile), files[TokensFile])
	if err != nil {
		return a, err
	}
	a.Made = !exists(filepath.Join(dir, ConfigFile))
	a.Barred, err = install(dir, names, files, tokens)
	return a, err
}

// install writes the checked files of a bundle into a home, in the order of names. It returns the tokens that stay revoked.
func install(dir string, names []string, files map[string][]byte, bundled access.Grants) (barred access.Grants, err error) {
	if err := makeData(dir); err != nil {
		return nil, err
	}
	tokens := filepath.Join(dir, tokensName(files))
	end, err := begin(tokenDirs(tokens)...)
	if err != nil {
		return nil, err
	}
	defer end()
	var t transaction
	if barred, err = t.adoptTokens(tokens, bundled, files[TokensFile] != nil); err != nil {
		return nil, err
	}
	for _, name := range names {
		if data, ok := files[name]; ok && name != TokensFile {
			t.put(filepath.Join(dir, name), data, modeOf(name)&0o644)
		}
	}
	return barred, t.commit()
}

// Adopted says what [Adopt] has done.
type Adopted struct {
	Made   bool          // the home is new
	Barred access.Grants // tokens of the bundle that were revoked, and stay so
}

// keepEra keeps a home in its era if the roster of the bundle is from an earlier one. A
// log is reopened at its homes, and its members change there, so nobody has to update their
// bundles. changed says that the members or the key have changed since the bundle.
func keepEra(dir string, r *Roster, files map[string][]byte) (changed bool) {
	old, _, err := homeRoster(dir)
	if err != nil || old.Cluster != r.Cluster {
		return false // the bundle may repair a broken roster
	}
	if len(old.Former) > len(r.Former) {
		*r = old
		delete(files, ClusterFile)
		return true
	}
	if len(old.Former) == len(r.Former) && (len(r.Ended) < len(old.Ended) || r.Rules < old.Rules || r.stripped) {
		r.takeRules(old)
		if len(r.Ended) < len(old.Ended) {
			r.Ended = old.Ended
		}
		files[ClusterFile] = r.Encode()
	}
	return false
}

// checkBundle checks the files that are about to replace those of a home, as [Load] would, and returns their tokens.
func (h *Home) checkBundle(files map[string][]byte) (access.Grants, error) {
	path := func(name string) string { return filepath.Join(h.Dir, name) }
	if len(h.Roster.Former) == 0 {
		h.Roster.takeRulesOfShare(files[CoinKeyFile])
	}
	err := h.Roster.CheckRules(path(ClusterFile))
	if data, ok := files[NodeKeyFile]; ok && err == nil {
		err = h.useNodeKey(path(NodeKeyFile), data)
	}
	if data, ok := files[CoinKeyFile]; ok && err == nil {
		err = h.useCoinKey(path(CoinKeyFile), data)
	}
	if err == nil {
		_, err = ParseConfig(path(ConfigFile), files[ConfigFile])
	}
	if err != nil {
		return nil, err
	}
	return ParseTokens(path(TokensFile), files[TokensFile])
}

// adoptTokens merges the tokens of a bundle into those of a home. given says whether the bundle has a file of them.
func (t *transaction) adoptTokens(path string, bundled access.Grants, given bool) (barred access.Grants, err error) {
	data, err := read(path, maxTOML, false) // an orchestrator may have opened the volume to a group
	lost := errors.Is(err, fs.ErrNotExist)
	if err != nil && !lost {
		return nil, err
	}
	own, err := ParseTokens(path, data)
	if err != nil {
		return nil, err
	}
	h, err := readHistory(path)
	if err != nil {
		return nil, err
	}
	if !h.adopted && !lost { // an earlier release has adopted the home, and wrote config.toml last
		last := own
		if !given || newer(path, filepath.Join(filepath.Dir(path), ConfigFile)) {
			last = bundled
		}
		for _, g := range last {
			h.tokens[g.Hash] = past{h.tokens[g.Hash].revoked, g.Role}
		}
	}
	h.adopted = true
	merged, barred := h.merge(own, bundled, lost)
	if len(merged) > access.MaxGrants {
		return nil, fmt.Errorf("%s would have %d tokens with those of the bundle, and the limit is %d", path, len(merged), access.MaxGrants)
	}
	if lost || !slices.Equal(merged, own) {
		data = encodeTokens(merged)
	}
	if given || !lost || len(h.tokens) > 0 { // otherwise the API has never asked for tokens
		t.put(path, data, 0o600)
	}
	t.put(path+historySuffix, h.encode(), 0o600)
	return barred, nil
}

func newer(path, than string) bool {
	a, err := os.Stat(path)
	b, other := os.Stat(than)
	return err == nil && other == nil && a.ModTime().After(b.ModTime())
}

// makeData makes the directory of the store, and the home around it.
func makeData(dir string) error {
	data := filepath.Join(dir, DataDir)
	if err := system.Reachable(data); err != nil || exists(data) {
		return err
	}
	if err := os.MkdirAll(data, 0o700); err != nil {
		return err
	}
	owner, err := ownerFile(dir)
	if err == nil && os.Geteuid() == 0 {
		err = chownLike(data, owner)
	}
	return err
}

// replaced reports whether no member has the node key of an old bundle any more. Then it can be the one that
// this home had.
func replaced(bundled []byte, r Roster) bool {
	key, err := parseNodeKey(tidy(bundled))
	if err != nil {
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

// readBundle reads the required and the optional files of a bundle. The tokens are under [TokensFile], even if its
// config.toml gives them another name.
func readBundle(bundle, of string, required, optional []string) (map[string][]byte, error) {
	files := map[string][]byte{}
	for _, name := range slices.Concat(required, optional) {
		path := filepath.Join(bundle, name)
		if name == TokensFile {
			path = filepath.Join(bundle, tokensName(files))
		}
		limit := map[string]int64{ConfigFile: maxTOML, TokensFile: maxTOML, NodeKeyFile: maxKey, CoinKeyFile: maxShare}[name]
		data, err := read(path, cmp.Or(limit, maxRoster), false)
		switch {
		case err == nil:
			files[name] = data
		case !errors.Is(err, fs.ErrNotExist):
			return nil, err
		case system.Reachable(path) != nil:
			return nil, system.Reachable(path)
		case slices.Contains(required, name):
			return nil, fmt.Errorf("%s is not the bundle of a %s: it has no %s", bundle, of, name)
		}
	}
	return files, nil
}

func tokensName(files map[string][]byte) string {
	conf, _ := ParseConfig(ConfigFile, files[ConfigFile]) // the caller reports errors
	if name := conf.Access.Tokens; filepath.Base(name) == name {
		return name
	}
	return TokensFile
}
