package home

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"syscall"

	"abad/internal/base/access"
	"abad/internal/base/system"
	"abad/internal/base/text"
)

// ParseTokens reads the file of tokens. Errors contain the file name.
func ParseTokens(file string, data []byte) (access.Grants, error) {
	var f struct {
		Token []struct{ Name, Role, SHA256 string }
	}
	d := decode(file, data, &f)
	if len(f.Token) > access.MaxGrants {
		d.wrong("token.name", access.MaxGrants, "there are more than %d tokens", access.MaxGrants)
		return nil, d.err
	}
	var grants access.Grants
	for i, t := range f.Token {
		err := access.CheckName(t.Name)
		if err != nil {
			d.wrong("token.name", i, "%w", err)
		}
		g := access.Grant{Name: t.Name}
		if g.Role, err = access.ParseRole(t.Role); err != nil {
			d.wrong("token.role", i, "%w", err)
		}
		if g.Hash, err = access.ParseHash(t.SHA256); err != nil {
			d.wrong("token.sha256", i, "%w", err)
		}
		for _, other := range grants {
			if other.Name == g.Name {
				d.wrong("token.name", i, "%q appears twice", g.Name)
			}
			if other.Hash == g.Hash {
				d.wrong("token.sha256", i, "is also the hash of %q", other.Name)
			}
		}
		grants = append(grants, g)
	}
	if d.err != nil {
		return nil, d.err
	}
	return grants, nil
}

// ReadTokens reads a file of tokens. If it does not exist, the error is an
// [fs.ErrNotExist].
func ReadTokens(path string) (access.Grants, error) {
	data, err := read(path, maxTOML, true)
	if err != nil {
		return nil, err
	}
	return ParseTokens(path, data)
}

// ReadPolicy returns who may use the API by a file of tokens, after old was in force. Once the file has existed, tokens are
// required. With an error it returns the grants of old that the file still has: an edit that revokes a token must
// count even if the file has a mistake elsewhere.
func ReadPolicy(path string, old access.Policy) (access.Policy, error) {
	grants, err := ReadTokens(path)
	if errors.Is(err, fs.ErrNotExist) {
		if err = system.Reachable(path); err == nil {
			_, err = os.Stat(filepath.Dir(path))
		}
		if err != nil { // the API must not be open because a volume is missing
			return access.Policy{Enforced: true, Broken: true}, fmt.Errorf("the tokens: %w", err)
		}
		return access.Policy{Enforced: old.Enforced}, nil
	}
	if err != nil {
		data, _ := read(path, maxTOML, false)
		for _, table := range tokenHeader.Split(string(text.Clean(data)), access.MaxGrants+1) {
			if one, _ := ParseTokens(path, []byte("[[token]]"+table)); len(one) == 1 && slices.Contains(old.Grants, one[0]) {
				grants = append(grants, one[0])
			}
		}
	}
	return access.Policy{Enforced: true, Grants: grants, Broken: err != nil}, err
}

var tokenHeader = regexp.MustCompile(`(?m)^\s*\[\[\s*token\s*\]\]`)

// AddToken makes a new token, and adds its hash to a file, which it creates if
// necessary. The token itself is not stored anywhere.
func AddToken(path, name string, role access.Role) (token access.Token, err error) {
	err = IssueToken(path, name, role, func(t access.Token) error { token = t; return nil })
	return token, err
}

// IssueToken is AddToken, but adds the token only after show has given it to somebody.
func IssueToken(path, name string, role access.Role, show func(access.Token) error) error {
	token := access.NewToken()
	return addGrant(path, name, role, token, func() error { return show(token) })
}

// AcceptToken is AddToken for a token that exists, so that several nodes can accept the same one.
func AcceptToken(path, name string, role access.Role, token access.Token) error {
	return addGrant(path, name, role, token, func() error { return nil })
}

// ErrTokenAsName keeps a secret out of files, logs and metrics, which all have the names.
var ErrTokenAsName = errors.New("expected a token's NAME, not the token itself")

func addGrant(path, name string, role access.Role, token access.Token, before func() error) error {
	if access.HasToken(name) {
		return ErrTokenAsName
	}
	if err := access.CheckName(name); err != nil {
		return err
	}
	end, err := begin(tokenDirs(path)...)
	if err != nil {
		return err
	}
	defer end()
	grants, err := ReadTokens(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	g := access.Grant{Name: name, Role: role, Hash: token.Hash()}
	for _, other := range grants {
		switch {
		case other == g:
			return nil
		case other.Name == name:
			return fmt.Errorf("%s already has a token %q", path, name)
		case other.Hash == g.Hash:
			return fmt.Errorf("%s already has this token, under the name %q", path, other.Name)
		}
	}
	if len(grants) == access.MaxGrants {
		return fmt.Errorf("%s has %d tokens already, which is the limit", path, access.MaxGrants)
	}
	if err := replaceable(path); err != nil {
		return err
	}
	if err := before(); err != nil {
		return err
	}
	return writeTokens(path, append(grants, g))
}

// tokenDirs returns what to lock for a file of tokens. Several homes can have links to the same one.
func tokenDirs(path string) []string {
	if to, err := system.Target(path); err == nil && exists(filepath.Dir(to)) {
		return []string{filepath.Dir(path), filepath.Dir(to)}
	}
	return []string{filepath.Dir(path)}
}

// ErrNoToken says that there is nothing to revoke.
var ErrNoToken = errors.New("no token")

// RemoveToken removes the hash of a token from a file, so the token is not valid any
// more. name can also be the token.
func RemoveToken(path, name string) error {
	end, err := begin(tokenDirs(path)...)
	if err != nil {
		return err
	}
	defer end()
	data, err := read(path, maxTOML, false) // a running node accepts the token whatever the mode is
	if err != nil {
		return err
	}
	grants, err := ParseTokens(path, data)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(grants, func(g access.Grant) bool { return g.Name == name || g.Hash == access.Token(name).Hash() })
	if i < 0 && name == "operator" { // the name of operatorToken in earlier releases, and so in people's scripts
		i = slices.IndexFunc(grants, func(g access.Grant) bool {
			return g == access.Grant{Name: operatorToken, Role: access.Submit, Hash: g.Hash}
		})
	}
	if i < 0 {
		return fmt.Errorf("%s has %w %q", path, ErrNoToken, name)
	}
	hash := grants[i].Hash
	grants = slices.Delete(grants, i, i+1)
	err = writeTokens(path, grants)
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) { // who has filled the disk must not keep the token for that
		err = system.Overwrite(path, encodeTokens(grants))
	}
	if err != nil {
		return err
	}
	// This only matters for a token that an earlier release has given, or if the whole file is lost later.
	if h, err := readHistory(path); err == nil {
		h.tokens[hash] = past{revoked: true, bundled: h.tokens[hash].bundled}
		_ = replaceFile(path+historySuffix, h.encode(), 0o600)
	}
	return nil
}

// writeTokens replaces the file atomically, so that a running node reads either the old
// file or the new one.
func writeTokens(path string, grants access.Grants) error {
	return replaceFile(path, encodeTokens(grants), modeOf(TokensFile))
}

func encodeTokens(grants access.Grants) []byte {
	var b bytes.Buffer
	b.WriteString(`# Who may use this node's API, with the SHA-256 of each token. "abad token new" adds a
# token, and "abad token remove" removes it. The node reads this file again when it
# changes. Roles: read, submit (includes read), app (includes submit), operate (includes everything).
`)
	for _, g := range grants {
		fmt.Fprintf(&b, "\n[[token]]\nname = %q\nrole = %q\nsha256 = %q\n", g.Name, g.Role, g.Hash)
	}
	return b.Bytes()
}
