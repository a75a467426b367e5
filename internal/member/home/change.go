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
	"strings"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/release"
	"abad/internal/base/system"
	"abad/internal/base/text"
)

// Files for a change of the members, in the home of a node.
const (
	// ChangeFile lists the members that the operator wants in the next era. The node of a cluster reads
	// it again whenever it changes.
	ChangeFile = "next-members.txt"
	// changeDir has what the node has said and heard while it makes the next key: secret.
	changeDir = "next"
	// storedChange ends the names of the files in changeDir that have the changes themselves.
	storedChange = ".txt"
	// nextFile is a cluster.toml that is about to replace the old one, nextShare the share of its key, and
	// nextIntroduction its introduction.
	nextFile         = "next-cluster.toml"
	nextShare        = "next-coin.key"
	nextIntroduction = "next-eras"
)

// Change is a new list of members for a cluster. It is for one era only.
type Change struct {
	After   bft.Hash // roster hash of the era that it ends
	Members []Card   // in the order of their bft.ID
	KeepKey bool     // they get new shares of the present key, not of a new one
}

// keepKeyLine is the line of a change with KeepKey.
const keepKeyLine = "keep-key"

// ID names the change. All members that want the same have the same ID.
func (c Change) ID() bft.Hash {
	list := []string{"abad/change/v1", c.After.String()}
	for _, m := range c.Members {
		list = append(list, m.String())
	}
	if c.KeepKey {
		list = append(list, keepKeyLine)
	}
	return bft.Sum(codec.Marshal(list))
}

// Fingerprint returns digits that are the same for all members if they want the same.
func (c Change) Fingerprint() string { return fingerprint(c.ID()) }

// Encode returns the text of the change. A new member needs it too.
func (c Change) Encode() []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, "# The members of the next era, in order. New members need this file for abad join. It has no\n# secrets. To abort the change, delete the file.\n")
	if Detailed(c.Members) {
		fmt.Fprintln(&b, "format", detailsFormat)
	} else if c.KeepKey {
		fmt.Fprintln(&b, "format 2")
	}
	if c.KeepKey {
		fmt.Fprintln(&b, keepKeyLine)
	}
	fmt.Fprintf(&b, "after %s\n", c.After)
	for _, m := range c.Members {
		fmt.Fprintln(&b, m)
	}
	return b.Bytes()
}

// ParseChange reads the text of a change. Errors contain the file name.
func ParseChange(file string, data []byte) (c Change, err error) {
	if data, err = release.Text(file, data); err != nil {
		return c, err
	}
	head, cards := "", []byte(nil)
	for line := range strings.Lines(string(data)) {
		bare, _, _ := strings.Cut(line, "#")
		switch words := strings.Fields(text.Trim(bare)); {
		case head == "" && len(words) == 2 && words[0] == "after":
			head, line = words[1], "\n" // so that errors name the right lines
		case len(words) == 1 && words[0] == keepKeyLine:
			c.KeepKey, line = true, "\n"
		}
		cards = append(cards, line...)
	}
	if err := c.After.UnmarshalText([]byte(head)); err != nil {
		return c, fmt.Errorf("%s: it does not specify which membership it replaces: %w", file, err)
	}
	c.Members, err = parseCards(file, cards)
	return c, err
}

// place returns the index of the card that belongs to a key, or -1.
func place(cards []Card, key ed25519.PrivateKey) bft.ID {
	return bft.ID(slices.IndexFunc(cards, func(c Card) bool { return c.Key.Equal(key.Public()) }))
}

// ReadChange reads the change that the operator of a home wants. It returns nil if there is none.
func ReadChange(dir string) (*Change, error) {
	path := filepath.Join(dir, ChangeFile)
	data, err := read(path, maxTOML, false)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	c, err := ParseChange(path, data)
	return &c, err
}

// WriteChange writes the change that the operator wants. Nil gives it up.
func WriteChange(dir string, c *Change) error {
	path := filepath.Join(dir, ChangeFile)
	if c == nil {
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return system.SyncDir(dir)
	}
	return replaceFile(path, c.Encode(), 0o644)
}

// Store puts a change beside what the node says and hears for it. Once the log has the end of the era, the
// change comes, even if its operator has given it up since.
func (c Change) Store(dir string) error {
	return replaceFile(filepath.Join(dir, changeDir, c.ID().String()+storedChange), c.Encode(), 0o644)
}

// StoredChanges returns the changes of [Change.Store] in this era, as far as they can be read.
func StoredChanges(dir string) (list []Change, err error) {
	files, err := system.WithSuffix(filepath.Join(dir, changeDir), storedChange)
	for _, path := range files {
		data, broken := read(path, maxTOML, false)
		if broken == nil {
			var c Change
			if c, broken = ParseChange(path, data); broken == nil {
				list = append(list, c)
			}
		}
		err = errors.Join(err, broken)
	}
	return list, err
}

// Founding returns what this home needs to make the key of the next era, or nil if its node is not among
// the members.
func (c Change) Founding(dir string, key ed25519.PrivateKey, conf Config) *Founding {
	self := place(c.Members, key)
	if next, err := NextKey(dir); self < 0 && err == nil && next != nil {
		key, self = next, place(c.Members, next)
	}
	if self < 0 {
		return nil
	}
	return &Founding{Dir: dir, Self: self, Members: c.Members, Cluster: c.ID(), KeepKey: c.KeepKey, Config: conf, NodeKey: key, journals: changeDir}
}

// Join writes the change with which the node of a home joins a cluster. The home comes from [NewCard].
func Join(dir string, c Change) error {
	if _, err := os.Stat(filepath.Join(dir, ClusterFile)); err == nil {
		return fmt.Errorf("%s: %w", dir, ErrFounded)
	}
	if _, err := joining(dir, c); err != nil {
		return err
	}
	if err := CanEnter(dir); err != nil {
		return err
	}
	return WriteChange(dir, &c)
}

// LoadJoining reads the home of a node that joins a cluster. It returns nil if the node does not.
func LoadJoining(dir string) (*Founding, error) {
	if _, err := os.Stat(filepath.Join(dir, ClusterFile)); err == nil {
		return nil, nil
	}
	c, err := ReadChange(dir)
	if c == nil || err != nil {
		return nil, err
	}
	return joining(dir, *c)
}

func joining(dir string, c Change) (*Founding, error) {
	if err := checkFormats(dir); err != nil {
		return nil, err
	}
	key, err := readNodeKey(filepath.Join(dir, NodeKeyFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s has no node identity yet: abad identity creates it", dir)
	}
	if err != nil {
		return nil, err
	}
	conf, err := ReadConfig(dir)
	if err != nil {
		return nil, err
	}
	f := c.Founding(dir, key, conf)
	if f == nil {
		return nil, fmt.Errorf("%w: abad identity --home %s prints it", errNotListed, text.Word(dir))
	}
	f.Config = conf.withDefaults(Node{Addr: c.Members[f.Self].Addr})
	return f, nil
}
