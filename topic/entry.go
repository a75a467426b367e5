// Package topic defines signed entries. A topic is a named sequence of such entries within an abad log. A plain value
// has no author, but a topic tells its readers who wrote what, in which order, and whether that is all. Use topics for
// audit logs and registries.
//
// To write, fill in an [Entry] and pass it to [abad/client.Client.Append] with an Ed25519 key. Package
// [abad/topic/sshkey] loads one from an SSH key file or agent. [abad/client.Client.Entries] reads a topic, and
// [abad/proof.CheckTopic] verifies offline that it is complete. The files client/example_topic_test.go and
// proof/example_test.go show both on a running cluster. [Sign] signs an entry without contacting a node.
//
// The first entry creates a topic, and its writer becomes the owner. The owner can allow other writers with a [Policy].
// An entry counts if the topic accepts it: its signature is valid, its condition holds if it has one, and the policy
// allows its writer. It then gets the topic's next number, starting at 1. docs/topics.md has the exact rules.
//
// # Format
//
// A writer signs a message with an Ed25519 SSH key. The message is a header of text lines, an empty line, and the value:
//
//	abad-entry/v1
//	cluster 5f3a...
//	topic names/example.org
//	nonce 7c1e...
//	if-count 0
//
//	203.0.113.7
//
// The line if-count is optional. A change of the policy has if-version in its place, and the [Policy] as its value. In the
// log, the message follows "\xffabad-entry", the writer's key (32 bytes) and the signature (64 bytes).
package topic

import (
	"bytes"
	"crypto"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"abad/bft"
	"abad/internal/base/text"
)

const (
	// Rules is the first protocol version with topics. In earlier blocks an entry is a plain value.
	Rules bft.Rules = 3
	// MaxName is the length of the longest name in bytes. Any domain name fits.
	MaxName = 255
	// MaxOverhead is the most bytes that an entry takes in the log in addition to its value.
	MaxOverhead = messageAt + maxHeader

	magic     = "\xffabad-entry"
	messageAt = len(magic) + len(Key{}) + ed25519.SignatureSize
	firstLine = "abad-entry/v1"
	maxNonce  = 64
	maxHeader = 512
	// maxCount is the largest integer that all readers of JSON agree on.
	maxCount = 1<<53 - 1
	// indexCost covers what nodes keep for ever of an entry that creates a topic, in bytes.
	indexCost = 1 << 10
)

// ErrOldRules means that the cluster's protocol version is too old for topics, so it would treat an entry as a plain
// value. See docs/upgrading.md.
var ErrOldRules = fmt.Errorf("this cluster has no topics, which need protocol version %d", Rules)

// The reasons why a topic rejects an entry that has a valid signature.
var (
	ErrNotAllowed      = errors.New("the key is not allowed to write this")
	ErrConditionFailed = errors.New("the condition failed")
)

// Entry is what a writer signs. For an ordinary entry, set Topic and Value.
type Entry struct {
	// Cluster is the id of the cluster for which the entry is signed. The Append methods of a client or node fill it in.
	Cluster bft.Hash
	Topic   string
	// Nonce distinguishes the entry from others with the same content: up to 64 letters, digits, - and _. The same entry
	// counts only once, so it is safe to retry with the same nonce. [Sign] picks a random one if it is empty.
	Nonce string
	Value []byte
	// IfCount makes the append a compare-and-set: the entry counts only if the topic has exactly this many entries. With
	// 0, it claims a new topic, and only one writer wins.
	IfCount *uint64

	// Policy turns the entry into a policy change, which replaces the owner and the writers. A change has no Value and
	// gets no number. It counts only if the policy's current version is IfVersion. With IfVersion 0, it creates the topic.
	Policy    *Policy
	IfVersion uint64
}

// CheckName returns an error if name is not a valid name for a topic. A name consists of up to [MaxName] of the
// characters a-z, 0-9 and / . - _ @ : +. No part between slashes may be empty, "." or "..". Names are lowercase ASCII
// so that none has two spellings, and validity does not depend on a version of Unicode.
func CheckName(name string) error {
	if len(name) > MaxName {
		return fmt.Errorf("the topic name has %d bytes, at most %d are allowed", len(name), MaxName)
	}
	for _, r := range name {
		if (r < 'a' || r > 'z') && (r < '0' || r > '9') && !strings.ContainsRune("/.-_@:+", r) {
			return fmt.Errorf("the topic name %+q contains %+q: so that names cannot look alike, only a-z, 0-9 and / . - _ @ : + are allowed", text.HideKey(name), r)
		}
	}
	for part := range strings.SplitSeq(name, "/") {
		if part == "" || part == "." || part == ".." {
			return fmt.Errorf(`the topic name %q is empty, or has a part between slashes that is empty, "." or ".."`, text.HideKey(name))
		}
	}
	return nil
}

// Message returns the bytes to sign.
func (e Entry) Message() ([]byte, error) {
	if err := e.check(); err != nil {
		return nil, err
	}
	if e.Policy != nil {
		return append(e.header(), e.Policy.Encode()...), nil
	}
	return append(e.header(), e.Value...), nil
}

func (e Entry) check() error {
	const nonceLetters = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-_"
	switch {
	case e.Nonce == "" || len(e.Nonce) > maxNonce || strings.Trim(e.Nonce, nonceLetters) != "":
		return fmt.Errorf("the nonce %.80q is not 1 to %d letters, digits, - and _", text.HideKey(e.Nonce), maxNonce)
	case e.IfCount != nil && *e.IfCount > maxCount, e.IfVersion > maxCount:
		return errors.New("the number in the condition is too large")
	case e.Policy == nil && len(e.Value) == 0:
		return errors.New("the value is empty")
	case e.Policy == nil && e.IfVersion > 0, e.Policy != nil && (len(e.Value) > 0 || e.IfCount != nil):
		return errors.New("an entry has either a value and perhaps if-count, or a policy and if-version")
	case e.Policy != nil:
		if err := e.Policy.check(); err != nil {
			return err
		}
	}
	return CheckName(e.Topic)
}

// HeaderPrefix returns the text with which the header of every entry of a topic begins.
func HeaderPrefix(cluster bft.Hash, name string) string {
	return firstLine + "\ncluster " + cluster.String() + "\ntopic " + name + "\n"
}

func (e Entry) header() []byte {
	h := []byte(HeaderPrefix(e.Cluster, e.Topic) + "nonce " + e.Nonce + "\n")
	if e.Policy != nil {
		h = fmt.Appendf(h, "if-version %d\n", e.IfVersion)
	} else if e.IfCount != nil {
		h = fmt.Appendf(h, "if-count %d\n", *e.IfCount)
	}
	return append(h, '\n')
}

// parseMessage accepts exactly what [Entry.Message] returns.
func parseMessage(message []byte) (e Entry, err error) {
	header, value, _ := bytes.Cut(message, []byte("\n\n"))
	if !bytes.HasPrefix(header, []byte(firstLine+"\n")) || len(header) > maxHeader {
		return e, fmt.Errorf("the message does not begin with the line %s, a header and an empty line, each ending in LF alone", firstLine)
	}
	e.Value = value
	for line := range strings.SplitSeq(string(header[len(firstLine)+1:]), "\n") {
		switch name, text, _ := strings.Cut(line, " "); name {
		case "cluster":
			err = e.Cluster.UnmarshalText([]byte(text))
		case "topic":
			e.Topic = text
		case "nonce":
			e.Nonce = text
		case "if-count":
			e.IfCount = new(uint64)
			*e.IfCount, err = strconv.ParseUint(text, 10, 64)
		case "if-version":
			if e.IfVersion, err = strconv.ParseUint(text, 10, 64); err == nil {
				e.Policy, err = ParsePolicy(value)
				e.Value = nil
			}
		default:
			err = errors.New("it is unknown")
		}
		if err != nil {
			return e, fmt.Errorf("the header line %.80q: %w", line, err)
		}
	}
	if err = e.check(); err == nil && !bytes.HasPrefix(message, e.header()) {
		err = errors.New("the header must have the lines cluster (in lowercase), topic, nonce and perhaps a condition (without leading zeros), once each and in this order")
	}
	return e, err
}

// Signed is an entry with its writer's signature. Parsing does not verify the signature: call [Signed.Verify] or
// [VerifyAll]. Do not modify the fields.
type Signed struct {
	Entry
	Writer  Key
	encoded []byte
	digest  bft.Hash
}

func newSigned(e Entry, writer Key, encoded []byte) *Signed {
	h := sha256.New()
	h.Write(writer[:])
	h.Write(encoded[messageAt:])
	return &Signed{e, writer, encoded, bft.Hash(h.Sum(nil))}
}

// Sign signs an entry. The signer must have an Ed25519 key, like an [ed25519.PrivateKey] or one from package sshkey.
func Sign(signer crypto.Signer, e Entry) (*Signed, error) {
	writer, err := KeyOf(signer)
	if err != nil {
		return nil, err
	}
	if e.Nonce == "" {
		e.Nonce = rand.Text()
	}
	message, err := e.Message()
	if err != nil {
		return nil, err
	}
	signature, err := signer.Sign(rand.Reader, signedData(message), crypto.Hash(0))
	if err != nil {
		return nil, fmt.Errorf("sign the entry: %w", err)
	}
	if len(signature) != ed25519.SignatureSize {
		return nil, fmt.Errorf("sign the entry: the signer has returned %d bytes", len(signature))
	}
	return newSigned(e, writer, encode(writer, signature, message)), nil
}

func encode(writer Key, signature, message []byte) []byte {
	return bytes.Join([][]byte{[]byte(magic), writer[:], signature, message}, nil)
}

// Is reports whether a value of the log claims to be an entry.
func Is(payload []byte) bool {
	return len(payload) >= len(magic) && string(payload[:len(magic)]) == magic
}

// Parse reads an entry as it is in the log. The result shares memory with the payload.
func Parse(payload []byte) (*Signed, error) {
	if !Is(payload) || len(payload) < messageAt {
		return nil, errors.New("it is not a signed entry")
	}
	writer := Key(payload[len(magic):])
	if writer == (Key{}) { // ZIP 215 lets anybody sign with it, and it would create a topic whose policy has no owner
		return nil, errors.New("the writer's key is all zeros")
	}
	e, err := parseMessage(payload[messageAt:])
	if err != nil {
		return nil, err
	}
	return newSigned(e, writer, payload), nil
}

// Encode returns the entry as it is in the log. Do not change the result.
func (s *Signed) Encode() []byte { return s.encoded }

func (s *Signed) message() []byte   { return s.encoded[messageAt:] }
func (s *Signed) signature() []byte { return s.encoded[messageAt-ed25519.SignatureSize : messageAt] }

// Split returns the two parts of the message. The header ends with its empty line.
func (s *Signed) Split() (header string, value []byte) {
	end := bytes.Index(s.message(), []byte("\n\n")) + 2
	return string(s.message()[:end]), s.message()[end:]
}

// Digest identifies the entry. It is the SHA-256 hash of the writer's key and the message, so a different signature on
// the same message is still the same entry.
func (s *Signed) Digest() bft.Hash { return s.digest }

// Cost returns how many bytes a value is charged to quotas in addition to its size. For an entry, that pays for what
// nodes keep after they have pruned it: its record, and its policy or its value while that is current.
func Cost(payload []byte) int64 {
	switch {
	case !Is(payload):
		return 0
	case len(payload) <= MaxOverhead+MaxCurrent: // as every change is
		return indexCost + int64(len(payload))
	}
	return indexCost
}
