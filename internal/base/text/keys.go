package text

import (
	"encoding/base64"
	"encoding/hex"
	"regexp"
	"strconv"
	"strings"
	"sync"
)

const (
	// maxKey has room for an RSA key of 8,192 bits in hexadecimal PEM. Only so much of a text is examined.
	maxKey = 16 << 10
	// maxEncodings allows for a file of PEM, which is base64, in base64 or hexadecimal.
	maxEncodings = 2
	// piece is how many characters of a key must stand together to be recognized in a message.
	piece = 12
)

var (
	// keyMark matches private keys as text: PEM, OpenPGP, PuTTY, age, OpenSSH's binary format and JSON Web Keys.
	keyMark = regexp.MustCompile(`(?:PRIVATE(?: |\+|%20)KEY|KEY SHARE)(?: BLOCK)? ?----|PuTTY-User-Key-File|AGE-SECRET-KEY-|openssh-key-v1\x00|["']d\\?["'] ?: ?\\?["'][\w-]{43}`)
	// keyDER matches the start of PKCS #8, PKCS #1 and SEC 1 in hexadecimal: a sequence, a version, and the next tag.
	keyDER = regexp.MustCompile(`^30(?:[2-7].|81..|82....)02010[01](?:30(?:05|0d|1.)06|028[12]|04[234])`)

	secretRun = regexp.MustCompile(`[\w+/=%-]{20,}`)
	digitRun  = regexp.MustCompile(`[A-Za-z0-9+/]{40,}`)
	byteList  = regexp.MustCompile(`^\D*(?:\d{1,3}[, ]\s*){31,63}\d{1,3}\W*$`)
	pyBytes   = regexp.MustCompile(`^(?:bytearray\()?b['"](?:.*?\\x[0-9a-f]{2}){8}`)
	base32Key = regexp.MustCompile(`^(?:[A-Z2-7]{52}|[A-Z2-7]{103})=*$`)
	keyType   = regexp.MustCompile(`^(?i:ed25519):`)
	lineBreak = strings.NewReplacer(`\n`, "", `\r`, "", "\n", "", "\r", "", " ", "", "\t", "", ":", "", "-", "+", "_", "/")
)

// IsPrivateKey reports whether a text has a private key in a format that says so, also without its armor, or in base64
// or hexadecimal.
func IsPrivateKey(text string) bool { return isPrivateKey(text[:min(len(text), maxKey)], maxEncodings) }

func isPrivateKey(text string, encodings int) bool {
	if keyMark.MatchString(text) || keyDER.MatchString(hex.EncodeToString([]byte(text[:min(len(text), 16)]))) {
		return true
	}
	if encodings == 0 {
		return false
	}
	for _, run := range digitRun.FindAllString(lineBreak.Replace(text), -1) {
		data, err := hex.DecodeString(strings.TrimPrefix(run[:len(run)&^1], "0x"))
		if err != nil {
			data, _ = base64.RawStdEncoding.DecodeString(run[:len(run)&^3]) // it has only valid digits
		}
		if isPrivateKey(string(data), encodings-1) {
			return true
		}
	}
	return false
}

// MayBePrivateKey is like [IsPrivateKey], but also true of 32 or 64 bare bytes, the sizes of an Ed25519 key. Nothing
// tells these from a hash or a public key.
func MayBePrivateKey(text string) bool {
	if IsPrivateKey(text) {
		return true
	}
	if text = keyType.ReplaceAllString(Unquote(text), ""); len(text) > maxKey {
		return false
	}
	data, err := Hex(text)
	if err != nil && random(text) {
		data, _ = base64.RawStdEncoding.DecodeString(strings.TrimRight(lineBreak.Replace(text), "="))
	}
	if len(data) == 32 || len(data) == 64 || byteList.MatchString(text) || pyBytes.MatchString(text) || base32Key.MatchString(text) {
		return true
	}
	return len(data) > 32 && MayBePrivateKey(string(data)) // as in a Kubernetes secret
}

// random tells base64 from a path or a name of the same length. Of 43 random digits, 17 are capitals on average.
func random(text string) bool {
	capitals := 0
	for _, r := range text {
		if 'A' <= r && r <= 'Z' {
			capitals++
		}
	}
	return !strings.ContainsAny(text, ":.") && (capitals > 6 || strings.HasSuffix(text, "="))
}

// HideKey returns a text that is meant for an error, or [Redacted] if it may be a private key.
func HideKey(text string) string {
	if MayBePrivateKey(text) {
		return Redacted
	}
	return text
}

// withheld has all pieces of the keys that were passed to [Withhold], in lowercase.
var withheld struct {
	sync.RWMutex
	pieces map[string]bool
}

// Withhold keeps a text out of all later messages of this process, if it may be a private key. A command calls it with
// what it was given. Unlike a pattern, this works however an error has cut, split or quoted the key.
func Withhold(given string) {
	if !MayBePrivateKey(given) {
		return
	}
	withheld.Lock()
	defer withheld.Unlock()
	if withheld.pieces == nil {
		withheld.pieces = map[string]bool{}
	}
	parts := secretRun.FindAllString(given, -1) // without the words around them, which messages have too
	if parts == nil {
		parts = []string{given, strconv.Quote(given)}
	}
	for _, part := range parts {
		for i := 0; i+piece <= len(part); i++ {
			withheld.pieces[strings.ToLower(part[i:i+piece])] = true
		}
	}
}

// Conceal is [Redact] for the user's own screen: it also removes what was passed to [Withhold]. It is not for answers
// to others, who could guess a key digit by digit from what it removes.
func Conceal(message string) string {
	message = Redact(message)
	withheld.RLock()
	defer withheld.RUnlock()
	if withheld.pieces == nil {
		return message
	}
	var out strings.Builder
	end := -1 // of what is being removed
	for i := range len(message) {
		if i+piece <= len(message) && withheld.pieces[strings.ToLower(message[i:i+piece])] {
			if i > end {
				out.WriteString(Redacted)
			}
			end = i + piece
		}
		if i >= end {
			out.WriteByte(message[i])
		}
	}
	return out.String()
}
