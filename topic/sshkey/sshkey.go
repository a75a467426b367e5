// Package sshkey loads and creates the Ed25519 SSH keys that sign the entries of a topic (see [abad/topic]). A key can
// be in an OpenSSH key file, with or without a passphrase, or in an SSH agent.
//
// [Load] returns a signer to pass to [abad/client.Client.Append] or [topic.Sign]. [ReadPublic] reads the public keys
// for a [topic.Policy], and [Create] generates a new key.
package sshkey

import (
	"bytes"
	"context"
	"crypto"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh"

	"abad/internal/base/system"
	"abad/internal/base/text"
	"abad/topic"
)

// maxFile has room for the public keys of all writers of a topic, with long comments.
const maxFile = 256 << 10

// ErrPassphrase says that a key is encrypted, that no agent has it, and that no passphrase was given.
var ErrPassphrase = errors.New("the key has a passphrase, and is not in an SSH agent")

// Load returns a signer for the key file at path, like ssh-keygen -Y sign -f. The file has one key: in OpenSSH's format,
// in PKCS #8 (PEM or DER), or as a JSON Web Key.
//
// If it is a public key, or a private key with a passphrase, Load uses the agent at SSH_AUTH_SOCK if that has the key.
// Otherwise it takes the private key beside a .pub file, and calls passphrase to decrypt it. The function can be nil.
//
// The signer is safe for concurrent use. An agent has 10 seconds to list its keys, and a minute for a signature, which
// may need a confirmation. After that, the error is an [ErrAgentSilent].
func Load(path string, passphrase func() ([]byte, error)) (crypto.Signer, error) {
	return Loader{Passphrase: passphrase}.Load(context.Background(), path)
}

// Loader loads keys for a program that has a user.
type Loader struct {
	// Passphrase asks for the passphrase of a key. It can be nil.
	Passphrase func() ([]byte, error)
	// Waiting is called, in another goroutine, whenever the agent takes more than two seconds to answer. It can be nil.
	Waiting func()
}

// Load is like the function [Load], but stops waiting for the agent when ctx ends. The signer outlives ctx.
func (l Loader) Load(ctx context.Context, path string) (crypto.Signer, error) {
	key, err := readOne(path)
	if err != nil {
		return nil, err
	}
	if key.signer != nil {
		return key.signer, nil
	}
	signer, err := l.fromAgent(ctx, key.public)
	switch {
	case err == nil:
		return signer, nil
	case errors.Is(err, ErrAgentSilent) && (ctx.Err() != nil || key.locked == nil || l.Passphrase == nil):
	case key.locked != nil:
		signer, err = l.unlock(key)
	default:
		signer, err = l.beside(path, key.public, fmt.Errorf("this is a public key, and %w", err))
	}
	if err != nil {
		return nil, inFile(path, err)
	}
	return signer, nil
}

// beside returns the signer of the private key that belongs to a .pub file, or missing if there is none.
func (l Loader) beside(path string, public topic.Key, missing error) (crypto.Signer, error) {
	private, is := strings.CutSuffix(path, ".pub")
	if info, err := os.Stat(private); !is || err != nil || !info.Mode().IsRegular() {
		return nil, missing
	}
	switch key, err := readOne(private); {
	case err != nil:
		return nil, fmt.Errorf("%w; %w", missing, err)
	case key.public != public || !key.private():
		return nil, fmt.Errorf("%w; %s is not its private key", missing, private)
	case key.locked != nil:
		return l.unlock(key)
	default:
		return key.signer, nil
	}
}

func (l Loader) unlock(key found) (crypto.Signer, error) {
	if key.cipher != "aes256-ctr" && key.cipher != "aes256-cbc" {
		return nil, fmt.Errorf("the key is encrypted with the unsupported cipher %.40q: add it to an SSH agent with ssh-add, or encrypt it anew with ssh-keygen -p -Z aes256-ctr", key.cipher)
	}
	if l.Passphrase == nil {
		return nil, ErrPassphrase
	}
	phrase, err := l.Passphrase()
	if err != nil {
		return nil, err
	}
	private, err := ssh.ParseRawPrivateKeyWithPassphrase(pem.EncodeToMemory(key.locked), phrase)
	if errors.Is(err, x509.IncorrectPasswordError) || len(phrase) == 0 {
		return nil, errors.New("the passphrase is wrong")
	} else if err != nil {
		return nil, err
	}
	key, err = fromPrivate(private)
	return key.signer, err
}

// readOne reads a file that must have one key. It may have both halves of it.
func readOne(path string) (found, error) {
	keys, err := readKeys(path)
	if err != nil {
		return found{}, err
	}
	if len(keys) == 0 {
		return found{}, inFile(path, errors.New("it is empty, and so not an SSH public key or private key"))
	}
	if n := len(publicKeys(keys)); n > 1 {
		return found{}, fmt.Errorf("%s has %d keys, and only one can sign", text.FileName(path), n)
	}
	return keys[max(0, slices.IndexFunc(keys, found.private))], nil
}

func readKeys(path string) ([]found, error) {
	data, err := text.ReadBytes(path, maxFile)
	if err != nil {
		return nil, err
	}
	keys, err := findKeys(data)
	if err != nil {
		return nil, inFile(path, err)
	}
	return keys, nil
}

func inFile(path string, err error) error {
	if _, is := err.(lineError); is {
		return fmt.Errorf("%s, %w", text.FileName(path), err)
	}
	return fmt.Errorf("%s: %w", text.FileName(path), err)
}

// publicKeys returns each key once.
func publicKeys(list []found) (keys []topic.Key) {
	seen := map[topic.Key]bool{}
	for _, key := range list {
		if !seen[key.public] {
			seen[key.public], keys = true, append(keys, key.public)
		}
	}
	return keys
}

// ReadPublic returns all public keys in a file, as [ParsePublic] does.
func ReadPublic(path string) (keys []topic.Key, err error) {
	list, err := readKeys(path)
	if err == nil && len(list) == 0 {
		err = fmt.Errorf("%s has no key", text.FileName(path))
	}
	return publicKeys(list), err
}

// ParsePublic returns all public keys in data, each once, or fails if it cannot use one of them. It reads the lines of
// .pub files, authorized_keys and allowed_signers, RFC 4716, SPKI (PEM or DER), JSON Web Keys, a JSON array of keys, and
// the private keys that [Load] reads. Of the options before a key, it accepts only namespaces that allow
// [topic.Namespace], because a topic would not enforce the others.
func ParsePublic(data []byte) ([]topic.Key, error) {
	if len(data) > maxFile {
		return nil, fmt.Errorf("the keys have more than %d bytes", maxFile)
	}
	list, err := findKeys(data)
	if line, is := err.(lineError); is && !bytes.Contains(bytes.TrimSpace(data), []byte("\n")) {
		err = line.error
	} else if err == nil && len(list) == 0 {
		err = errors.New("the text has no key")
	}
	if err != nil {
		return nil, err
	}
	return publicKeys(list), nil
}

// Create writes a new key to a file, and its public key to that path with .pub, as ssh-keygen does. An empty passphrase leaves it
// unencrypted. If either file exists, the error is an [fs.ErrExist].
func Create(path, comment string, passphrase []byte) (topic.Key, error) {
	if text.IsPrivateKey(path) {
		return topic.Key{}, errors.New("the path is a private key, not the name of a file")
	}
	public, private, _ := ed25519.GenerateKey(rand.Reader) // never fails
	block, err := ssh.MarshalPrivateKey(private, comment)
	if len(passphrase) > 0 {
		block, err = ssh.MarshalPrivateKeyWithPassphrase(private, comment, passphrase)
	}
	if err != nil {
		return topic.Key{}, err
	}
	if _, err := os.Lstat(path + ".pub"); err == nil {
		return topic.Key{}, &fs.PathError{Op: "create", Path: path + ".pub", Err: fs.ErrExist}
	}
	if err := system.Create(path, pem.EncodeToMemory(block), 0o600); err != nil {
		return topic.Key{}, err
	}
	line := strings.TrimSpace(topic.Key(public).String() + " " + text.OneLine(comment))
	return topic.Key(public), system.Create(path+".pub", []byte(line+"\n"), 0o644)
}
