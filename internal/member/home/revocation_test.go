package home

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"abad/internal/base/access"
)

func do(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func listed(grants access.Grants) string {
	var list []string
	for _, g := range grants {
		list = append(list, fmt.Sprint(g.Name, ":", g.Role))
	}
	slices.Sort(list)
	return strings.Join(list, " ")
}

func wantTokens(t *testing.T, path, want string) {
	t.Helper()
	if grants, err := ReadTokens(path); listed(grants) != want || err != nil {
		t.Fatalf("the tokens are %q, and not %q: %v", listed(grants), want, err)
	}
}

func TestAdoptKeepsChangesOfBothSides(t *testing.T) {
	bundle, dir := create(t, CreateOptions{Nodes: 1})[0], filepath.Join(t.TempDir(), "home")
	bundled, own := filepath.Join(bundle, TokensFile), filepath.Join(dir, TokensFile)
	tokens := map[string]access.Token{}
	add := func(path, name string, role access.Role) error {
		if tokens[name] == "" {
			tokens[name] = access.NewToken()
		}
		return AcceptToken(path, name, role, tokens[name])
	}
	after := func(want string, changes ...error) {
		t.Helper()
		do(t, changes...)
		for range 2 {
			adopt(t, bundle, dir)
			wantTokens(t, own, want)
		}
	}
	adopt(t, bundle, dir)
	if exists(own) {
		t.Error("the API asks for tokens")
	}
	after("early:read", add(own, "early", access.Read))
	do(t, RemoveToken(own, "early"))
	after("a:operate b:operate c:operate d:operate", add(bundled, "a", access.Operate), add(bundled, "b", access.Operate), add(bundled, "c", access.Operate), add(bundled, "d", access.Operate))
	first, err := os.ReadFile(bundled)
	after("b:operate c:operate d:operate local:read", err, RemoveToken(own, "a"), add(own, "local", access.Read))
	after("c:operate d:operate local:read new:read", RemoveToken(bundled, "b"), add(bundled, "new", access.Read))
	after("c:read d:submit local:read new:read", RemoveToken(own, "c"), add(own, "c", access.Read), RemoveToken(bundled, "d"), add(bundled, "d", access.Submit))
	grants, err := ReadTokens(own)
	after("d:submit local:read new:read", err, writeTokens(own, slices.DeleteFunc(grants, func(g access.Grant) bool { return g.Name == "c" }))) // in an editor
	after("d:operate local:read", os.WriteFile(bundled, first, 0o600))                                                                          // a rollback
	after("d:operate", os.Remove(own))
	after("a:read d:operate", add(own, "a", access.Read))
	after("", os.Remove(bundled))
}

// A bundle whose tokens are not where they usually are does not open the API.
func TestAdoptFindsTheTokens(t *testing.T) {
	bundle, dir := create(t, CreateOptions{Nodes: 1})[0], t.TempDir()
	do(t, os.Symlink("gone", filepath.Join(bundle, TokensFile)))
	if _, err := Adopt(bundle, dir); err == nil || !strings.Contains(err.Error(), "is a link to gone") {
		t.Error(err)
	}
	edit(t, filepath.Join(bundle, ConfigFile), `# tokens = "tokens.toml"`, `tokens = "api.toml"`)
	do(t, AcceptToken(filepath.Join(bundle, "api.toml"), "a", access.Read, access.NewToken()))
	adopt(t, bundle, dir)
	wantTokens(t, filepath.Join(dir, "api.toml"), "a:read")
}

// Earlier releases kept no history, so only the times of the files tell who has changed the tokens.
func TestAdoptAfterAnUpgrade(t *testing.T) {
	for want, inHome := range map[string]bool{"b:read": true, "a:read b:read": false} {
		bundle, dir := create(t, CreateOptions{Nodes: 1})[0], t.TempDir()
		bundled, own := filepath.Join(bundle, TokensFile), filepath.Join(dir, TokensFile)
		do(t, AcceptToken(bundled, "a", access.Read, access.NewToken()), AcceptToken(bundled, "b", access.Read, access.NewToken()))
		adopt(t, bundle, dir)
		earlier := map[bool]string{true: filepath.Join(dir, ConfigFile), false: own}[inHome]
		do(t, RemoveToken(own, "a"), os.Remove(own+historySuffix), os.Chtimes(earlier, time.Time{}, time.Now().Add(-time.Hour)))
		adopt(t, bundle, dir)
		wantTokens(t, own, want)
	}
}

func TestPublishKeepsARevokedTokenOut(t *testing.T) {
	homes, operator := secured(t)
	do(t, RemoveToken(filepath.Join(homes[0], TokensFile), "operator"), writeTokens(filepath.Join(homes[1], TokensFile), nil))
	do(t, os.Remove(filepath.Join(homes[1], TokensFile+historySuffix))) // as in a home of an earlier release
	for _, dir := range homes[:2] {
		if !publish(t, dir, operator).Revoked {
			t.Error("it does not say so")
		}
		wantTokens(t, filepath.Join(dir, TokensFile), "")
	}
}

// An edit that takes a right away counts even if it spoils the file.
func TestPolicyOfABrokenFile(t *testing.T) {
	var grants access.Grants
	for _, name := range []string{"a", "b", "c"} {
		grants = append(grants, access.Grant{Name: name, Role: access.Read, Hash: access.NewToken().Hash()})
	}
	path, old := filepath.Join(t.TempDir(), TokensFile), access.Policy{Enforced: true, Grants: grants}
	without := string(encodeTokens(grants[1:]))
	for _, c := range []struct {
		text string
		mode fs.FileMode
		want string
	}{
		{without, 0o644, "b:read c:read"},
		{without + "oops\n", 0o600, "b:read"},
		{strings.Replace(without, `"read"`, `"operate"`, 1) + "[[token]]\n", 0o600, "c:read"},
	} {
		do(t, os.WriteFile(path, []byte(c.text), 0o600), os.Chmod(path, c.mode))
		if p, err := ReadPolicy(path, old); err == nil || !p.Enforced || listed(p.Grants) != c.want {
			t.Errorf("%q, and not %q: %v", listed(p.Grants), c.want, err)
		}
	}
	do(t, os.Remove(path))
	if p, err := ReadPolicy(path, old); err != nil || !p.Enforced || p.Grants != nil {
		t.Errorf("deleted: %+v, %v", p, err)
	}
	do(t, os.Symlink("gone", path))
	for _, path := range []string{path, filepath.Join(t.TempDir(), "not mounted", TokensFile)} {
		if p, err := ReadPolicy(path, access.Policy{}); err == nil || !p.Enforced {
			t.Errorf("%s opens the API", path)
		}
	}
}

func TestTokenThatNobodyHasSeen(t *testing.T) {
	path := filepath.Join(t.TempDir(), TokensFile)
	if err := IssueToken(path, "a", access.Read, func(access.Token) error { return fs.ErrClosed }); !errors.Is(err, fs.ErrClosed) || exists(path) {
		t.Error(err)
	}
	token, err := AddToken(path, "a", access.Read)
	if wrong := AcceptToken(path, string(token), access.Read, access.NewToken()); !errors.Is(wrong, ErrTokenAsName) {
		t.Error(wrong)
	}
	do(t, err, os.Chmod(path, 0o640), RemoveToken(path, string(token)))
	wantTokens(t, path, "")
}
