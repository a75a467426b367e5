// Package home reads and writes the home directory of a node. The commands abad init and
// abad card create it, and abad start reads it.
//
//	config.toml   how this node runs: addresses, log, limits     people edit it
//	cluster.toml  the roster: who the nodes are                  the same on all nodes
//	node.key      the node's Ed25519 key, PKCS #8 (RFC 8410)     secret
//	coin.key      its share of the cluster's threshold key       secret
//	tokens.toml   who may use the API: hashes of tokens          optional
//	              tokens.toml.history has those that must not come back
//	token-lists   the member tokens that are not revoked         optional
//	data/         the store
//	first-start   exists until the node runs for the first time; first-start-2 in era 2
//
// While its members found a cluster, a home has no cluster.toml and no coin.key yet, but
//
//	card.txt      the node's own card
//	founders.txt  the cards of all members
//	founding/     what the node has said and heard               secret
//
// A change of the members adds
//
//	next-members.txt  the change that the operator wants
//	next/             what the node has said and heard for it      secret
//	eras              the proofs that lead to the present era
//	left              the node is no longer a member, and has deleted its share
//
// What a member does with all this is in package member.
//
// [Load] reads a home and checks that its parts belong together. Its errors contain the
// file, the line and the key, and say what would be correct. [Create] makes the homes
// of a new cluster.
//
// A file that a newer release has written is refused, see package release. Then nothing in the home changes.
//
// The roster hash covers everything that the nodes must agree on. It is part of every
// block, so nodes with different rosters could not agree on any block. For this reason
// cluster.toml contains the hash, and a file that was damaged or edited is refused.
// Addresses are not covered, because a node can move, and its key identifies it.
package home

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/xrash/smetrics"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/system"
	"abad/internal/base/text"
	"abad/net"
)

// Files and directories in a home.
const (
	ConfigFile  = "config.toml"
	ClusterFile = "cluster.toml"
	NodeKeyFile = "node.key"
	CoinKeyFile = "coin.key"
	DataDir     = "data"
	FirstFile   = "first-start" // exists only until the first start

	AccusationsDir = "accusations" // not in DataDir, because it must outlast the store
)

// Limits for the files that Load reads, in case of a wrong path. 256 nodes with the
// longest addresses need 200 KB, and a key 200 bytes. A share of the threshold key has 90 KB
// if as many members as possible have made it. The roster and the introduction to an era have
// 1 KB for each era before it: that is enough for a new key every day for ten years.
const (
	maxTOML   = 256 << 10
	maxKey    = 4 << 10
	maxShare  = 128 << 10
	maxRoster = 4 << 20
)

// Home is the home of a node with its contents.
type Home struct {
	Dir     string
	Self    bft.ID // the index of this node in the roster
	Config  Config // with defaults for the addresses and the log format
	Roster  Roster
	NodeKey ed25519.PrivateKey
	CoinKey *coin.Key
	First   bool // whether the node has never run in this era

	stale bool // cluster.toml is of another era, see [OwnClusterFile]
}

// Data returns the directory of the store.
func (h *Home) Data() string { return filepath.Join(h.Dir, DataDir) }

// Links returns what package net needs to reach the other nodes.
func (h *Home) Links() net.Config {
	conf := net.Config{
		Self: h.Self, Key: h.NodeKey, Cluster: h.Roster.Cluster, Ended: h.Roster.Ended, Rules: h.Roster.Rules,
		Window: uint64(h.Roster.Window), Listen: h.Config.Listen, NoDuplicates: h.Config.Peers.NoDuplicates, NoWindowFloor: h.Config.Peers.NoWindowFloor,
	}
	for _, n := range h.Roster.Nodes {
		conf.Peers = append(conf.Peers, net.Peer{Key: n.Key, Addr: n.Addr})
	}
	return conf
}

// MarkStarted records that the node has run in this era.
func (h *Home) MarkStarted() error {
	if !h.First {
		return nil
	}
	h.First = false
	if err := os.Remove(h.firstFile()); err != nil {
		return fmt.Errorf("the node must delete this file at its first start: %w", err)
	}
	return system.SyncDir(h.Dir)
}

// firstFile returns the path of the file that exists until the node runs in this era.
// Each era has its own, so that Reopen can write it while the home is still in the old
// era.
func (h *Home) firstFile() string {
	name := FirstFile
	if era := h.Roster.Ended.Era(); era > 1 {
		name = fmt.Sprintf("%s-%d", name, era)
	}
	return filepath.Join(h.Dir, name)
}

// ErrUnfounded says that a home is well, and waits for its cluster to be founded.
var ErrUnfounded = errors.New("no cluster yet")

// Load reads the home in dir, and checks that its parts belong together.
func Load(dir string) (*Home, error) {
	h := &Home{Dir: dir}
	if _, err := os.Stat(filepath.Join(dir, ClusterFile)); errors.Is(err, fs.ErrNotExist) {
		if _, err := os.Stat(filepath.Join(dir, FoundersFile)); err == nil {
			return nil, fmt.Errorf("%s has %w: abad start bootstraps it together with the other members", dir, ErrUnfounded)
		}
		if _, err := os.Stat(filepath.Join(dir, CardFile)); err == nil {
			return nil, fmt.Errorf("%s has %w: run abad bootstrap with the identities of all members, or abad join, and then abad start", dir, ErrUnfounded)
		}
		return nil, noHome(dir, ClusterFile)
	}
	for _, step := range []func() error{h.checkFormats, h.loadRoster, h.loadNodeKey, h.loadCoinKey, h.loadConfig, h.checkData} {
		if err := step(); err != nil {
			return nil, err
		}
	}
	h.First = exists(h.firstFile())
	return h, nil
}

// noHome is the error for a directory without a file that every home has.
func noHome(dir, file string) error {
	if _, err := os.Stat(dir); err != nil && text.MayBePrivateKey(dir) {
		return errors.New("there is no such directory, and its name looks like a private key")
	}
	if err := system.Reachable(filepath.Join(dir, file)); err != nil {
		return err
	}
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("there is no directory %s", text.Redact(dir))
	}
	if IsFollower(dir) {
		return fmt.Errorf("%s is the home of a follower, not of a node: it has no member keys", dir)
	}
	first := filepath.Join(dir, "node0")
	if _, err := os.Stat(first); err == nil {
		return fmt.Errorf("%s contains the homes of a whole cluster: specify one of them, like %s", dir, first)
	}
	return fmt.Errorf("%s is not the home of a node: it has no %s", dir, file)
}

func (h *Home) loadRoster() (err error) {
	h.Roster, h.stale, err = homeRoster(h.Dir)
	return err
}

// checkData refuses a store on a disk that is not there. The node would take it for lost.
func (h *Home) checkData() error { return system.Reachable(h.Data()) }

func (h *Home) loadConfig() error {
	c, err := ReadConfig(h.Dir)
	h.Config = c.withDefaults(h.Roster.Nodes[h.Self])
	return err
}

// ReadConfig reads only config.toml, for users that cannot read the keys. It sets all
// defaults except for Listen.
func ReadConfig(dir string) (Config, error) {
	path := filepath.Join(dir, ConfigFile)
	data, err := read(path, maxTOML, false)
	if errors.Is(err, fs.ErrNotExist) {
		return Config{}, noHome(dir, ConfigFile)
	}
	if err != nil {
		return Config{}, err
	}
	c, err := ParseConfig(path, data)
	c.Access = c.Access.In(dir)
	return c.withDefaults(Node{}), err
}

func (h *Home) loadNodeKey() error {
	path := filepath.Join(h.Dir, NodeKeyFile)
	data, err := read(path, maxKey, true)
	if err != nil {
		return err
	}
	return h.useNodeKey(path, data)
}

func (h *Home) useNodeKey(path string, data []byte) error {
	key, err := parseNodeKey(tidy(data))
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	h.NodeKey = key
	self, ok := h.Roster.Index(key.Public().(ed25519.PublicKey))
	if !ok {
		return fmt.Errorf("%s: %s does not belong to any node of %s", path, NodeKeyFile, ClusterFile)
	}
	h.Self = self
	return nil
}

func (h *Home) loadCoinKey() error {
	if h.HasLeft() {
		return fmt.Errorf("%s: %w, and has no share of its key", h.Dir, ErrLeft)
	}
	path := filepath.Join(h.Dir, CoinKeyFile)
	data, err := read(path, maxShare, true)
	if err != nil {
		return err
	}
	return h.useCoinKey(path, data)
}

func (h *Home) useCoinKey(path string, data []byte) error {
	secret, err := parseCoinKey(tidy(data))
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	if secret.ID() != h.Self {
		return fmt.Errorf("%s: the key share belongs to node %d, but %s belongs to node %d", path, secret.ID(), NodeKeyFile, h.Self)
	}
	if h.CoinKey, err = coin.NewKey(h.Roster.Group, secret); err != nil {
		return fmt.Errorf("%s: the key share does not match the group key in %s: %w", path, ClusterFile, err)
	}
	return nil
}

// LoadWithoutShare reads the home of a node that has lost its share of the threshold key. CoinKey
// is nil.
func LoadWithoutShare(dir string) (*Home, error) {
	if _, err := os.Stat(dir); err != nil && dir != "" { // later errors would repeat a key that is given as the name
		return nil, fmt.Errorf("the home %s: %w", text.Redact(text.HideKey(dir)), errors.Unwrap(err))
	}
	h := &Home{Dir: dir}
	for _, step := range []func() error{h.checkFormats, h.loadRoster, h.loadNodeKey, h.loadConfig, h.checkData} {
		if err := step(); err != nil {
			return nil, err
		}
	}
	return h, nil
}

// SetShare writes the node's share.
func (h *Home) SetShare(secret coin.Secret) error {
	key, err := shareFile(secret, h.Roster.Rules)
	if err != nil {
		return err
	}
	if err := replaceFile(filepath.Join(h.Dir, CoinKeyFile), key, 0o600); err != nil {
		return err
	}
	return errors.Join(os.RemoveAll(filepath.Join(h.Dir, leftFile)), system.SyncDir(h.Dir)) // f+1 members have just given it the share
}

// HasShare reports whether the home has a share of the cluster's key.
func (h *Home) HasShare() bool {
	info, err := os.Stat(filepath.Join(h.Dir, CoinKeyFile))
	return !errors.Is(err, fs.ErrNotExist) && (err != nil || info.Size() > 0) // see [system.Remove]
}

// Identity says whose home a directory is, so that a client can notice who else answers.
type Identity struct {
	Cluster bft.Hash // zero: not known
	Node    bft.ID   // -1: not known
}

// Identify returns what the files of a home say, also while its cluster is being founded. Users that cannot
// read the keys do not learn the node's number.
func Identify(dir string) Identity {
	id := Identity{Node: -1}
	var members []Card
	path := filepath.Join(dir, ClusterFile)
	if exists(path) {
		r, _, err := homeRoster(dir)
		if err != nil {
			return id
		}
		id.Cluster = r.Cluster
		members = r.Cards()
	} else {
		path = filepath.Join(dir, FoundersFile)
		data, err := read(path, maxTOML, false)
		if err != nil {
			return id
		}
		cards, rules, err := parseFounders(path, data)
		if err != nil {
			return id
		}
		id.Cluster = clusterOf(cards, rules)
		members = cards
	}
	if own, err := readNodeKey(filepath.Join(dir, NodeKeyFile)); err == nil {
		id.Node = place(members, own)
	}
	return id
}

// Nearest returns the name that was most likely meant, or "" if none is similar. Of keys, it
// ignores the tables, so a correct key in the wrong table is the best match.
func Nearest(given string, names []string) string {
	best, bestEdits := "", 1+min(max(2, len(given)/3), len(given)-1)
	if len(given) > 64 {
		return "" // nobody misspells such a long name, and the time grows with the square of its length
	}
	given = strings.ToLower(given)
	for _, name := range names {
		last := name[strings.LastIndexByte(name, '.')+1:]
		n := smetrics.WagnerFischer(given, last, 1, 1, 1)
		if n == 2 && slices.Equal(slices.Sorted(slices.Values([]byte(given))), slices.Sorted(slices.Values([]byte(last)))) {
			n = 1 // two letters are swapped
		}
		if n < bestEdits {
			best, bestEdits = name, n
		} else if best == "" && given != "" && strings.HasPrefix(last, given) {
			best = name
		}
	}
	return best
}

// Accusations returns the directory with the records of what peers did wrong.
func (h *Home) Accusations() string { return filepath.Join(h.Dir, AccusationsDir) }
