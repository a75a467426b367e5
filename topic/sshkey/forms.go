package sshkey

import (
	"bytes"
	"crypto"
	"crypto/ed25519"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/crypto/ssh"

	"abad/internal/base/text"
	"abad/topic"
)

// found is a key of a file.
type found struct {
	public topic.Key
	signer crypto.Signer // of a private key without a passphrase
	locked *pem.Block    // of one with a passphrase
	cipher string        // of locked
}

func (f found) private() bool { return f.signer != nil || f.locked != nil }

// opensshMagic begins a private key (PROTOCOL.key of OpenSSH).
const opensshMagic = "openssh-key-v1\x00"

var (
	// foreign matches the formats that are only named.
	foreign = regexp.MustCompile(`BEGIN PGP |PuTTY-User-Key-File|AGE-SECRET-KEY-|BEGIN SSH2 ENCRYPTED`)
	pemText = regexp.MustCompile(`(?s)-----BEGIN .*?-----END [^-]*-----`)
	// ssh2Text and ssh2Header are of RFC 4716, sections 3.2 and 3.3.
	ssh2Text   = regexp.MustCompile(`(?s)---- BEGIN SSH2 PUBLIC KEY ----(.*?)---- END SSH2 PUBLIC KEY ----`)
	ssh2Header = regexp.MustCompile(`(?m)^.*:(?:.*\\ *\n)*.*$`)
	// keyInProse tells a further key from the words around a block, such as those of a mail.
	keyInProse = regexp.MustCompile(`AAAA[A-Za-z0-9+/]{40}|BQYDK2Vw|BEGIN SSH2|"kty"`)
	jsonStart  = regexp.MustCompile(`^\s*(?:\{|\[\s*["{\]])`)
)

// findKeys returns all keys in the bytes of a file. No error repeats any of them.
func findKeys(data []byte) (keys []found, err error) {
	if key, is, err := fromBinary(data); is {
		return []found{key}, err
	}
	if err := text.Check(data); (err != nil || !utf8.Valid(data)) && (len(data) == ed25519.SeedSize || len(data) == ed25519.PrivateKeySize) {
		return nil, fmt.Errorf("it has %d raw bytes, which do not say whether they are a public or a private key: save the key as PEM, or in OpenSSH's format", len(data))
	} else if err != nil {
		return nil, err
	}
	data = text.Clean(data)
	if mark := foreign.Find(data); mark != nil {
		_, err := topic.ParseKey(string(mark)) // it names them
		return nil, err
	}
	if jsonStart.Match(data) {
		return fromJSON(data)
	}
	if decoded, err := text.Base64(strings.Join(strings.Fields(string(data)), "")); err == nil {
		if key, is, err := fromBinary(decoded); is {
			return []found{key}, err
		}
	}
	if keys, data, err = cutBlocks(data); err != nil {
		return nil, err
	}
	prose := len(keys) > 0
	for number, line := range keyLines(data) {
		if prose && !keyInProse.MatchString(line) {
			continue
		}
		l, err := parseLine(text.Unquote(line))
		if err != nil {
			return nil, lineError{number, err}
		}
		keys = append(keys, found{public: l.key})
	}
	return keys, nil
}

// lineError is about one line of a file.
type lineError struct {
	number int
	error
}

func (e lineError) Error() string { return fmt.Sprintf("line %d: %v", e.number, e.error) }
func (e lineError) Unwrap() error { return e.error }

// cutBlocks reads the blocks of PEM and of RFC 4716. In the rest, they have become empty lines.
func cutBlocks(data []byte) (keys []found, rest []byte, err error) {
	blocks, err := text.PEM(data)
	if err != nil {
		return nil, nil, err
	}
	bundle := slices.ContainsFunc(blocks, func(b *pem.Block) bool { return strings.HasSuffix(b.Type, "PRIVATE KEY") })
	for _, block := range blocks {
		if bundle && (block.Type == "CERTIFICATE" || block.Type == "EC PARAMETERS") {
			continue
		}
		key, err := fromPEM(block)
		if err != nil {
			return nil, nil, err
		}
		keys = append(keys, key)
	}
	for _, match := range ssh2Text.FindAllSubmatch(data, -1) {
		blob, err := text.Base64(string(bytes.Join(bytes.Fields(ssh2Header.ReplaceAll(match[1], nil)), nil)))
		if err != nil {
			return nil, nil, fmt.Errorf("the public key in the format of RFC 4716 is damaged: %w", err)
		}
		key, err := fromBlob(blob)
		if err != nil {
			return nil, nil, err
		}
		keys = append(keys, found{public: key})
	}
	blank := func(block []byte) []byte { return bytes.Repeat([]byte("\n"), bytes.Count(block, []byte("\n"))) }
	return keys, ssh2Text.ReplaceAllFunc(pemText.ReplaceAllFunc(data, blank), blank), nil
}

func fromPEM(block *pem.Block) (found, error) {
	if key, is, err := fromBinary(block.Bytes); is {
		return key, err
	}
	switch block.Type {
	case "RSA PRIVATE KEY", "RSA PUBLIC KEY":
		return found{}, otherType("ssh-rsa")
	case "EC PRIVATE KEY":
		return found{}, otherType("ecdsa")
	case "DSA PRIVATE KEY":
		return found{}, otherType("ssh-dss")
	case "OPENSSH PRIVATE KEY", "PRIVATE KEY", "PUBLIC KEY":
		return found{}, fmt.Errorf("the PEM block %s is damaged, or has an unknown type of key", block.Type)
	case "CERTIFICATE", "SSH SIGNATURE":
		_, err := topic.ParseKey("BEGIN " + block.Type) // it names them
		return found{}, err
	}
	return found{}, fmt.Errorf("the PEM block %.30q is not an Ed25519 key", block.Type)
}

func otherType(name string) error {
	return fmt.Errorf("the key is of type %.40q: %w", name, topic.ErrKeyType)
}

// fromBinary reads what is inside the armor: OpenSSH's formats, PKCS #8 and SPKI (RFC 8410). WebCrypto exports the last
// two without any.
func fromBinary(data []byte) (key found, is bool, err error) {
	if bytes.HasPrefix(data, []byte(opensshMagic)) {
		key, err = fromOpenSSH(data)
		return key, true, err
	}
	if _, err := ssh.ParsePublicKey(data); err == nil { // it refuses what has more after the key
		key.public, err = fromBlob(data)
		return key, true, err
	}
	if private, err := x509.ParsePKCS8PrivateKey(data); err == nil {
		if rest, _ := asn1.Unmarshal(data, new(asn1.RawValue)); len(bytes.TrimSpace(rest)) > 0 {
			return key, true, errors.New("more follows the private key in DER, perhaps another key")
		}
		key, err = fromPrivate(private)
		return key, true, err
	}
	if public, err := x509.ParsePKIXPublicKey(data); err == nil {
		key.public, err = fromPublic(public)
		return key, true, err
	}
	if encryptedDER(data) {
		return key, true, errors.New("it is an encrypted key in DER (PKCS #8): openssl pkey -inform DER -in FILE prints it without the passphrase")
	}
	if _, err := x509.ParseCertificate(data); err == nil {
		_, err = topic.ParseKey("BEGIN CERTIFICATE") // it names the form
		return key, true, err
	}
	return key, false, nil
}

// encryptedDER reports whether data is an EncryptedPrivateKeyInfo (RFC 5958, section 3).
func encryptedDER(data []byte) bool {
	var info struct {
		Algorithm pkix.AlgorithmIdentifier
		Data      []byte
	}
	_, err := asn1.Unmarshal(data, &info)
	return err == nil
}

func fromOpenSSH(data []byte) (key found, err error) {
	var header struct {
		Cipher, KDF, Options string
		Keys                 uint32
		Public               []byte
		Rest                 []byte `ssh:"rest"`
	}
	if ssh.Unmarshal(data[len(opensshMagic):], &header) != nil {
		return key, errors.New("the private key is truncated or damaged")
	}
	if header.Keys != 1 {
		return key, fmt.Errorf("the private key's block has %d keys, not one", header.Keys)
	}
	if key.public, err = fromBlob(header.Public); err != nil {
		return key, err
	}
	block := &pem.Block{Type: "OPENSSH PRIVATE KEY", Bytes: data}
	if header.Cipher != "none" {
		key.locked, key.cipher = block, header.Cipher
		return key, nil
	}
	private, err := ssh.ParseRawPrivateKey(pem.EncodeToMemory(block))
	if err != nil {
		return key, fmt.Errorf("the private key is truncated or damaged: %w", err)
	}
	return fromPrivate(private)
}

// fromBlob reads a public key as SSH sends it (RFC 4253, section 6.6).
func fromBlob(blob []byte) (topic.Key, error) {
	var key struct {
		Type string
		Rest []byte `ssh:"rest"`
	}
	if ssh.Unmarshal(blob, &key) != nil {
		return topic.Key{}, errors.New("the public key is truncated or damaged")
	}
	return topic.ParseKey(key.Type + " " + base64.StdEncoding.EncodeToString(blob))
}

func fromPrivate(private any) (key found, err error) {
	signer, is := private.(crypto.Signer)
	if !is {
		return key, otherType("X25519") // all others that the libraries know can sign
	}
	key.signer = signer
	key.public, err = fromPublic(signer.Public())
	return key, err
}

func fromPublic(public any) (topic.Key, error) {
	key, err := ssh.NewPublicKey(public)
	if err != nil {
		return topic.Key{}, topic.ErrKeyType
	}
	return fromBlob(key.Marshal())
}

// fromJSON reads a JSON Web Key (RFC 8037), what abad topic keygen --json prints, or an array of these or of strings, such
// as the writers of a policy.
func fromJSON(data []byte) (keys []found, err error) {
	var items []json.RawMessage
	if bytes.TrimSpace(data)[0] == '{' {
		items = append(items, data)
	} else if text.JSON(data, &items) != nil {
		return nil, errJSON
	}
	for _, item := range items {
		key, err := fromJSONItem(item)
		if err != nil {
			return nil, err
		}
		keys = append(keys, key)
	}
	return keys, nil
}

var errJSON = errors.New("it is JSON, but not one JSON Web Key or one array of keys: of a topic, pass policy.owner or policy.writers")

func fromJSONItem(item []byte) (key found, err error) {
	var object struct{ Key, Kty, Crv, X, D string }
	if text.JSON(item, &object.Key) != nil && text.JSON(item, &object) != nil || object.Key == "" && object.Kty == "" {
		return key, errJSON // theirs could quote a key
	}
	if object.Kty == "" {
		l, err := parseLine(object.Key)
		return found{public: l.key}, err
	}
	if object.Crv != "Ed25519" {
		return key, otherType(strings.TrimSpace(fmt.Sprintf("%.3s %.9s", object.Kty, object.Crv)))
	}
	public, _ := base64.RawURLEncoding.DecodeString(object.X)
	seed, _ := base64.RawURLEncoding.DecodeString(object.D)
	if object.D == "" && len(public) == len(key.public) {
		return found{public: topic.Key(public)}, nil
	}
	if len(seed) == ed25519.SeedSize {
		if key, err = fromPrivate(ed25519.NewKeyFromSeed(seed)); bytes.Equal(key.public[:], public) {
			return key, err
		}
	}
	return found{}, errors.New("the JSON Web Key is damaged")
}
