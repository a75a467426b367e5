package topictree

import (
	"encoding/binary"
	"errors"
	"slices"

	"abad/bft"
)

// The map is a trie of nodes, each named by its SHA-256. A node with at most 16 lists below it is a bucket: the byte 0, and
// the lists in the order of their ids. Any other is a branch: the byte 1, and a hash for each value of the id's next
// hexadecimal digit. An empty node has the hash zero. So the root depends only on the lists, and old roots stay readable.
const (
	bucket, branch = 0, 1
	fanOut         = 16
	hashSize       = len(bft.Hash{})
	listSize       = 2*hashSize + 8
	// MaxDepth is the most nodes on a path.
	MaxDepth = 2*hashSize + 1
)

// List is what the map says of a list.
type List struct {
	ID    ListID
	Count uint64
	Root  bft.Hash
}

// Nodes returns the node with a hash.
type Nodes func(bft.Hash) ([]byte, error)

var errNode = errors.New("a node of the map is malformed")

func (id ListID) digit(depth int) int { return int(id[depth/2] >> (4 - depth%2*4) & 0xf) }

// decodeNode returns the children of a branch, or the lists of a bucket.
func decodeNode(hash bft.Hash, nodes Nodes) (children []bft.Hash, lists []List, err error) {
	if hash.IsZero() {
		return nil, nil, nil
	}
	data, err := nodes(hash)
	switch {
	case err != nil:
	case len(data) == 1+fanOut*hashSize && data[0] == branch:
		children = make([]bft.Hash, 0, fanOut)
		for child := range slices.Chunk(data[1:], hashSize) {
			children = append(children, bft.Hash(child))
		}
	case len(data)%listSize == 1 && data[0] == bucket:
		lists = make([]List, 0, fanOut)
		for l := range slices.Chunk(data[1:], listSize) {
			lists = append(lists, List{ListID(l), binary.BigEndian.Uint64(l[hashSize:]), bft.Hash(l[hashSize+8:])})
		}
	default:
		err = errNode
	}
	return children, lists, err
}

// Lookup returns a list, which is empty if the map does not have it. The nodes that it reads prove that.
func Lookup(root bft.Hash, id ListID, nodes Nodes) (List, error) {
	for depth := 0; ; depth++ {
		children, lists, err := decodeNode(root, nodes)
		if i := slices.IndexFunc(lists, func(l List) bool { return l.ID == id }); i >= 0 {
			return lists[i], nil
		}
		if children == nil {
			return List{ID: id}, err
		}
		if depth == MaxDepth-1 {
			return List{}, errNode
		}
		root = children[id.digit(depth)]
	}
}

// Walk reads all nodes of a map.
func Walk(root bft.Hash, nodes Nodes) error {
	children, _, err := decodeNode(root, nodes)
	for _, child := range children {
		if err := Walk(child, nodes); err != nil {
			return err
		}
	}
	return err
}

// Editor changes a map.
type Editor struct {
	Nodes Nodes
	Drop  func(bft.Hash) // the new root does not need this node, unless Put gets it afterwards
	Put   func(bft.Hash, []byte)
}

// Set returns the root of the map with some lists added or replaced. It sorts them.
func (e Editor) Set(root bft.Hash, lists []List) (bft.Hash, error) {
	slices.SortFunc(lists, compareLists)
	return e.set(root, 0, lists)
}

func compareLists(a, b List) int { return a.ID.compare(b.ID) }

func (e Editor) set(hash bft.Hash, depth int, lists []List) (bft.Hash, error) {
	if len(lists) == 0 {
		return hash, nil
	}
	children, old, err := decodeNode(hash, e.Nodes)
	if err != nil {
		return hash, err
	}
	if !hash.IsZero() {
		e.Drop(hash)
	}
	if len(old) > 0 {
		lists = slices.Concat(lists, old)
		slices.SortStableFunc(lists, compareLists)
		lists = slices.CompactFunc(lists, func(a, b List) bool { return a.ID == b.ID })
	}
	var data []byte
	if children == nil && len(lists) <= fanOut {
		data = append(make([]byte, 0, 1+len(lists)*listSize), bucket)
		for _, l := range lists {
			data = append(binary.BigEndian.AppendUint64(append(data, l.ID[:]...), l.Count), l.Root[:]...)
		}
	} else if data, err = e.setChildren(children, depth, lists); err != nil {
		return hash, err
	}
	hash = bft.Sum(data)
	e.Put(hash, data)
	return hash, nil
}

// setChildren returns a branch. Without children it is a new one.
func (e Editor) setChildren(children []bft.Hash, depth int, lists []List) ([]byte, error) {
	if children == nil {
		children = make([]bft.Hash, fanOut)
	}
	data := append(make([]byte, 0, 1+fanOut*hashSize), branch)
	for digit, child := range children {
		end := 0
		for end < len(lists) && lists[end].ID.digit(depth) == digit {
			end++
		}
		child, err := e.set(child, depth+1, lists[:end])
		if err != nil {
			return nil, err
		}
		data, lists = append(data, child[:]...), lists[end:]
	}
	return data, nil
}
