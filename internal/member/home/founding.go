package home

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/base/names"
	"abad/internal/base/release"
	"abad/internal/base/system"
	"abad/internal/base/text"
)

// Card introduces a member to the others who found a cluster with it. As text it is
// [NAME@]ADDRESS[/API]/KEY, where KEY has 72 hexadecimal digits: the node's public key, and a checksum
// of the whole card.
type Card struct {
	Key  ed25519.PublicKey
	Addr string // host:port (UDP) for peers
	Name string // can be ""
	API  string // host:port (TCP) at which the member serves clients over TLS; can be ""
}

// detailsFormat is the format of a file in which members have names or APIs from their cards.
const detailsFormat = 5

// Detailed reports whether a card has a name or an API. Releases before format 5 cannot read those.
func Detailed(cards []Card) bool {
	return slices.ContainsFunc(cards, func(c Card) bool { return c.Name != "" || c.API != "" })
}

// Names returns the names on cards.
func Names(cards []Card) (list names.List) {
	for _, c := range cards {
		list = append(list, c.Name)
	}
	return list
}

// Who returns the member's address, with its name if it has one: "alice@alice.example:7400".
func (c Card) Who() string {
	if c.Name == "" {
		return c.Addr
	}
	return c.Name + "@" + c.Addr
}

// head returns what comes before the key.
func (c Card) head() string {
	if c.API == "" {
		return c.Who()
	}
	return c.Who() + "/" + c.API
}

// URL returns that of the member's API, or "".
func (c Card) URL() string {
	if c.API == "" {
		return ""
	}
	return cardAPI + c.API
}

// node returns the member's entry in a roster.
func (c Card) node() Node { return Node{Key: c.Key, Addr: c.Addr, Name: c.Name, API: c.URL()} }

// validate checks everything but the key.
func (c Card) validate() error {
	err := checkAddress(c.Addr, false)
	if err == nil && c.Name != "" {
		err = names.Check(c.Name)
	}
	if err == nil && c.API != "" {
		if err = checkAddress(c.API, false); err != nil {
			err = fmt.Errorf("the API address: %w", err)
		}
	}
	return err
}

// MaxFounders is the number of members that can found a cluster. With more, the commitments
// of one member are too large for a broadcast.
const MaxFounders = 108

// cardCheck is the size of the checksum in bytes.
const cardCheck = 4

func (c Card) check() []byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "abad/card/v1/%s/%x", c.head(), []byte(c.Key)))
	return sum[:cardCheck]
}

// String returns the text of the card.
func (c Card) String() string { return fmt.Sprintf("%s/%x%x", c.head(), []byte(c.Key), c.check()) }

// ParseCard reads the text of a card.
func ParseCard(card string) (c Card, err error) {
	if _, err := release.Text("the node identity", []byte(card)); err != nil {
		return c, err
	}
	card = text.Unquote(card)
	cut := strings.LastIndexByte(card, '/')
	data, err := hex.DecodeString(card[cut+1:])
	if cut < 0 || err != nil || len(data) != ed25519.PublicKeySize+cardCheck {
		return c, fmt.Errorf("%.300q is not a node identity: expected ADDRESS/KEY with %d hexadecimal digits in KEY%s", card, 2*(ed25519.PublicKeySize+cardCheck), text.Oddity(card))
	}
	c.Key = data[:ed25519.PublicKeySize]
	c.Addr, c.API, _ = strings.Cut(card[:cut], "/")
	if name, address, named := strings.Cut(c.Addr, "@"); named {
		c.Name, c.Addr = name, address
	}
	if c.head() != card[:cut] || !slices.Equal(c.check(), data[ed25519.PublicKeySize:]) {
		return c, fmt.Errorf("invalid node identity: checksum mismatch: %.300q%s", card, text.Oddity(card))
	}
	return c, c.validate()
}

// cardLines returns the text that [ParseCards] reads.
func cardLines(cards []Card) (lines []byte) {
	if Detailed(cards) {
		lines = fmt.Appendln(lines, "format", detailsFormat)
	}
	for _, c := range cards {
		lines = fmt.Appendln(lines, c)
	}
	return lines
}

// ParseCards reads a file with a card on each line, in any order. It ignores empty lines and
// everything after a #. It returns the cards in the order of the nodes. Errors contain the
// file name and the line.
func ParseCards(file string, data []byte) (cards []Card, err error) {
	cards, err = parseCards(file, data)
	slices.SortFunc(cards, func(a, b Card) int { return cmp.Compare(a.Addr, b.Addr) })
	return cards, err
}

// parseCards leaves the cards in the order of the file.
func parseCards(file string, data []byte) (cards []Card, err error) {
	if data, err = release.Text(file, data); err != nil {
		return nil, err
	}
	keys, places, apis := map[string]int{}, map[string]int{}, map[string]int{}
	var taken names.List
	for number, line := range text.Lines(data) {
		cells := text.List(line) // a spreadsheet adds empty cells and rows
		if len(cells) == 0 {
			continue
		} else if len(cells) > 1 {
			return nil, fmt.Errorf("%s:%d: found %d columns, expected one node identity per line: %.300q", file, number, len(cells), line)
		}
		c, err := ParseCard(cells[0])
		if err == nil && keys[string(c.Key)] > 0 {
			err = fmt.Errorf("the same member as in line %d", keys[string(c.Key)])
		}
		if err == nil && places[addressKey(c.Addr)] > 0 {
			err = fmt.Errorf("the same address as in line %d: %s", places[addressKey(c.Addr)], c.Addr)
		}
		if err == nil && c.API != "" && apis[addressKey(c.API)] > 0 {
			err = fmt.Errorf("the same API address as in line %d: %s", apis[addressKey(c.API)], c.API)
		}
		if err == nil && len(cards) <= MaxFounders { // a longer list is refused below
			err = taken.Add(c.Name)
		}
		if err != nil {
			return nil, fmt.Errorf("%s:%d: %w", file, number, err)
		}
		keys[string(c.Key)], places[addressKey(c.Addr)], apis[addressKey(c.API)] = number, number, number
		cards = append(cards, c)
	}
	switch {
	case len(cards) == 0:
		return nil, fmt.Errorf("%s: no node identities", file)
	case len(cards) > MaxFounders:
		return nil, fmt.Errorf("%s: %d node identities, but distributed key generation supports at most %d members", file, len(cards), MaxFounders)
	}
	return cards, nil
}

// errNotListed: a founder needs its own card in the list.
var errNotListed = errors.New("this node's own identity is not in the list")

// clusterOf returns the name of the cluster that the members found. It covers everything that
// they must agree on beforehand, so members with different lists cannot connect.
func clusterOf(cards []Card, rules bft.Rules) bft.Hash {
	w := struct {
		Domain string     `cbor:"0,keyasint"`
		Window uint64     `cbor:"1,keyasint"`
		Cards  [][]string `cbor:"2,keyasint"`
		Rules  bft.Rules  `cbor:"3,keyasint,omitempty"`
	}{Domain: "abad/founding/v1", Window: uint64(DefaultWindow), Rules: rules}
	for _, c := range cards {
		w.Cards = append(w.Cards, []string{c.head(), hex.EncodeToString(c.Key)})
	}
	return bft.Sum(codec.Marshal(w))
}

// Files in the home of a node whose cluster is being founded. All of them go when the cluster
// has its key.
const (
	CardFile     = "card.txt"     // the node's own card
	FoundersFile = "founders.txt" // the cards of all members
	foundingDir  = "founding"     // what the node has said and heard, by list: secret
)

// ErrFounded says that the node already has a cluster.
var ErrFounded = errors.New("the node already belongs to a cluster")

// NewCard makes the home of a node that will found a cluster with others, and returns its
// card. That is the given one with a new key. If the home is there already, it returns its card
// again. api is the port for clients on its own machine.
func NewCard(dir string, card Card, api int, random io.Reader) (Card, error) {
	if err := finishTransaction(dir); err != nil {
		return Card{}, err
	}
	data, err := read(filepath.Join(dir, CardFile), maxKey, false)
	if err == nil {
		c, err := ParseCard(string(data))
		for _, part := range []struct{ what, has, given string }{{"address", c.Addr, card.Addr}, {"name", c.Name, card.Name}, {"API address", c.API, card.API}} {
			if err != nil || part.given == "" || part.given == part.has {
				continue
			}
			has := "the " + part.what + " " + part.has
			if part.has == "" {
				has = "no " + part.what
			}
			err = fmt.Errorf("%s already has a node identity with %s: delete the whole directory %[1]s to create another one", dir, has)
		}
		return c, err
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return Card{}, err
	}
	if err := checkEmpty(dir); err != nil {
		return Card{}, err
	}
	if err := card.validate(); err != nil {
		return Card{}, err
	}
	host, port, _ := net.SplitHostPort(card.Addr)
	apiPort, err := portAbove("API port", api, 0)
	if err != nil {
		return Card{}, err
	}
	private, err := newNodeKey(random)
	if err != nil {
		return Card{}, err
	}
	key, err := encodeNodeKey(private)
	if err != nil {
		return Card{}, err
	}
	at := newSpot(host, port, apiPort, false, false)
	settings := encodeConfig(at.listen, at.api, false)
	if host, _, err := net.SplitHostPort(card.API); err == nil {
		settings = encodeConfig(at.listen, newSpot(host, "", apiPort, true, false).api, false)
		settings = bytes.Replace(settings, []byte("# tls = false"), []byte("tls = true"), 1)
	}
	card.Key = private.Public().(ed25519.PublicKey)
	if err := makeData(dir); err != nil {
		return Card{}, err
	}
	end, err := begin(dir)
	if err != nil {
		return Card{}, err
	}
	defer end()
	if err := checkEmpty(dir); err != nil { // another command may have been faster
		return Card{}, err
	}
	var t transaction
	if ignore := filepath.Join(dir, ".gitignore"); !exists(ignore) {
		t.put(ignore, []byte("*\n"), 0o644) // so that nobody commits keys
	}
	t.put(filepath.Join(dir, ConfigFile), settings, 0o644)
	t.put(filepath.Join(dir, NodeKeyFile), key, 0o600)
	t.put(filepath.Join(dir, FirstFile), []byte(firstText), 0o644)
	t.put(filepath.Join(dir, CardFile), []byte(card.String()+"\n"), 0o644)
	return card, t.commit()
}

// checkEmpty accepts a new volume as a home, also with another one for its store.
func checkEmpty(dir string) error {
	for _, at := range []string{dir, filepath.Join(dir, DataDir)} {
		entries, _ := os.ReadDir(at) // who writes there learns what is wrong
		for _, e := range entries {
			if !stray(e) && (at != dir || e.Name() != DataDir) {
				return fmt.Errorf("%s: %w; refusing to overwrite", dir, fs.ErrExist)
			}
		}
	}
	return nil
}

// Founding is the home of a node whose cluster is being founded.
type Founding struct {
	Dir     string
	Self    bft.ID
	Members []Card // in the order of their bft.ID
	Rules   bft.Rules
	Cluster bft.Hash
	KeepKey bool // see [Change]
	Config  Config
	NodeKey ed25519.PrivateKey

	journals string            // the directory of the journals
	apis     map[string]string // by a member's address, see [apiLines]
}

// Found writes the list of the members into a home. The list can be replaced until the cluster
// has its key: another list is another cluster. The log begins with the newest rules.
func Found(dir string, cards []Card) (*Founding, error) {
	return FoundBy(dir, cards, bft.NewestRules)
}

// FoundBy is Found with older rules, for members whose programs know no newer ones. Other rules make another
// cluster too.
func FoundBy(dir string, cards []Card, rules bft.Rules) (*Founding, error) {
	f, err := newFounding(dir, cards, rules)
	if err != nil {
		return nil, err
	}
	if err := CanEnter(dir); err != nil {
		return nil, err
	}
	return f, replaceFile(filepath.Join(dir, FoundersFile), foundersLines(f.Members, f.Rules), 0o644)
}

// LoadFounding reads the home of a node whose cluster is being founded. It returns nil if there
// is nothing to found.
func LoadFounding(dir string) (*Founding, error) {
	path := filepath.Join(dir, FoundersFile)
	data, err := read(path, maxTOML, false)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	cards, rules, err := parseFounders(path, data)
	if err != nil {
		return nil, err
	}
	f, err := newFounding(dir, cards, rules)
	if errors.Is(err, ErrFounded) { // a crash came before the last step
		return nil, (&Founding{Dir: dir}).clean()
	}
	if err == nil {
		f.apis = parseAPILines(data)
	}
	return f, err
}

const apiLine = "#api %s %s\n"

// apiLines returns comments for founders.txt that carry the nodes' APIs into the roster. Cards cannot, since an API
// on a card has TLS.
func apiLines(nodes []Node) (lines []byte) {
	for _, n := range nodes {
		if n.API != "" {
			lines = fmt.Appendf(lines, apiLine, n.Addr, n.API)
		}
	}
	return lines
}

// parseAPILines takes a malformed line for the comment that it looks like.
func parseAPILines(data []byte) map[string]string {
	apis := map[string]string{}
	for line := range strings.Lines(string(text.Clean(data))) {
		var address, api string
		if _, err := fmt.Sscanf(line, apiLine, &address, &api); err == nil && checkAddress(api, false) == nil {
			apis[address] = api
		}
	}
	return apis
}

// rulesLine begins the line of founders.txt with the rules of the log.
const rulesLine = "rules "

// foundersLines returns founders.txt. The members have to begin with the same rules, also those whose
// programs are newer by the time when they start.
func foundersLines(cards []Card, rules bft.Rules) []byte {
	return append(fmt.Appendln(nil, rulesLine+strconv.Itoa(int(rules))), cardLines(cards)...)
}

func parseFounders(file string, data []byte) (cards []Card, rules bft.Rules, err error) {
	data = text.Clean(data)
	if begun, found := bytes.CutPrefix(data, []byte(rulesLine)); found {
		line, rest, _ := bytes.Cut(begun, []byte("\n"))
		number, err := strconv.Atoi(string(bytes.TrimSpace(line)))
		if err != nil || number < 0 || number > int(bft.NewestRules) {
			return nil, 0, fmt.Errorf("%s: the cluster starts with protocol version %.20q, but this release of abad supports only up to %d", file, line, bft.NewestRules)
		}
		rules, data = bft.Rules(number), rest
	}
	cards, err = ParseCards(file, data)
	return cards, rules, err
}

func newFounding(dir string, cards []Card, rules bft.Rules) (*Founding, error) {
	if err := checkFormats(dir); err != nil {
		return nil, err
	}
	if _, err := os.Stat(filepath.Join(dir, ClusterFile)); err == nil {
		return nil, fmt.Errorf("%s: %w", dir, ErrFounded)
	}
	key, err := readNodeKey(filepath.Join(dir, NodeKeyFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s has no node identity yet", dir)
	}
	if err != nil {
		return nil, err
	}
	f := &Founding{Dir: dir, Self: place(cards, key), Members: cards, Rules: rules, Cluster: clusterOf(cards, rules), NodeKey: key, journals: foundingDir}
	if f.Self < 0 {
		return nil, fmt.Errorf("%w: abad identity --home %s prints it", errNotListed, text.Word(dir))
	}
	f.Config, err = ReadConfig(dir)
	f.Config = f.Config.withDefaults(Node{Addr: cards[f.Self].Addr})
	return f, err
}

// Journal returns the directory for what the node says and hears. Each list has its own.
func (f *Founding) Journal() string {
	return filepath.Join(f.Dir, f.journals, f.Cluster.String())
}

// fingerprintSize is the number of digits that operators compare. Who forges cards on their way needs two
// lists with the same ones, which is the work of 2^80 hashes.
const fingerprintSize = 40

// Fingerprint returns digits that are the same for all members if their lists are the same.
func (f *Founding) Fingerprint() string { return fingerprint(f.Cluster) }

func fingerprint(list bft.Hash) string {
	var groups []string
	for group := range slices.Chunk([]byte(list.String()[:fingerprintSize]), 4) {
		groups = append(groups, string(group))
	}
	return strings.Join(groups, " ")
}

// Finish makes the home that of a node of the new cluster. The roster comes last: with it the
// home is complete, after a crash too.
func (f *Founding) Finish(group coin.Group, secret coin.Secret) error {
	r := Roster{Cluster: f.Cluster, Window: DefaultWindow, Group: group, Rules: f.Rules}
	for _, c := range f.Members {
		n := c.node()
		n.API = cmp.Or(n.API, f.apis[n.Addr])
		r.Nodes = append(r.Nodes, n)
	}
	if err := (&Home{Dir: f.Dir, Roster: r}).SetShare(secret); err != nil {
		return err
	}
	roster := filepath.Join(f.Dir, ClusterFile)
	if err := replaceFile(roster, r.Encode(), 0o644); err != nil {
		return err
	}
	if err := os.Chmod(roster, 0o644); err != nil { // everybody may read it, as after abad init
		return err
	}
	return f.clean()
}

// clean deletes what only the founding needed. Its secrets would give away the node's share.
func (f *Founding) clean() error {
	if err := os.RemoveAll(filepath.Join(f.Dir, foundingDir)); err != nil {
		return err
	}
	for _, name := range []string{FoundersFile, CardFile} {
		if err := discard(filepath.Join(f.Dir, name)); err != nil {
			return err
		}
	}
	return system.SyncDir(f.Dir)
}
