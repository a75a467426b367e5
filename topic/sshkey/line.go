package sshkey

import (
	"errors"
	"fmt"
	"iter"
	"net/netip"
	"path"
	"regexp"
	"slices"
	"strings"

	"abad/internal/base/text"
	"abad/topic"
)

// keyLine is a line of a .pub file, of authorized_keys (sshd(8)) or of allowed_signers (ssh-keygen(1)).
type keyLine struct {
	principals []string
	key        topic.Key
}

// errNamespace marks a line whose key is meant for other signatures.
var errNamespace = fmt.Errorf("the option namespaces does not allow %s", topic.Namespace)

var (
	// keyStart matches the type of a key, and the start of the key.
	keyStart = regexp.MustCompile(`(?:^|\s)(?:ssh|ecdsa|sk)-[\w@.-]+\s+AAAA`)
	// word and listItem end at a blank and at a comma, unless these are in quotes.
	word     = regexp.MustCompile(`(?:"(?:\\.|[^"\\])*"|\S)+`)
	listItem = regexp.MustCompile(`(?:"(?:\\.|[^"\\])*"|[^,])+`)
	// option tells the options of authorized_keys from the principals of allowed_signers.
	option = regexp.MustCompile(`(?i)^(?:([a-z][a-z-]{0,30})=.*|(restrict|cert-authority|verify-required|` +
		`(?:no-)?(?:pty|user-rc|touch-required|(?:agent|port|x11)-forwarding)))$`)
)

// keyLines iterates over the lines that are neither blank nor comments. Unlike [text.Lines], it leaves a # within a
// line: an option or a second key may follow it.
func keyLines(data []byte) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		for i, line := range strings.Split(string(data), "\n") {
			if line = text.Trim(line); line != "" && line[0] != '#' && !yield(i+1, line) {
				return
			}
		}
	}
}

// parseLine refuses the options that a topic cannot enforce.
func parseLine(line string) (l keyLine, err error) {
	start := keyStart.FindStringIndex(line)
	if start == nil {
		l.key, err = topic.ParseKey(line)
		return l, err
	}
	before, key := word.FindAllString(line[:start[0]], -1), line[start[0]:]
	if keyInProse.MatchString(line[:start[0]]) {
		return l, errors.New("it has several keys on one line")
	}
	if len(before) > 0 && isHost(before[0]) {
		return l, errors.New("it is a line of known_hosts, which has the key of a server, not of a writer")
	}
	if len(before) > 0 && !slices.ContainsFunc(listItem.FindAllString(before[0], -1), option.MatchString) {
		l.principals = listItem.FindAllString(strings.Trim(before[0], `"`), -1)
		before = before[1:]
	}
	restricted := checkOptions(listItem.FindAllString(strings.Join(before, ","), -1))
	if restricted != nil && restricted != errNamespace {
		return l, restricted
	}
	if l.key, err = topic.ParseKey(key); err != nil {
		return l, err
	}
	return l, restricted
}

// isHost reports whether the first word of a line can only be that of known_hosts.
func isHost(first string) bool {
	return first == "@cert-authority" || first == "@revoked" || strings.HasPrefix(first, "|1|") ||
		slices.ContainsFunc(strings.Split(first, ","), func(name string) bool {
			_, err := netip.ParseAddr(name)
			return err == nil || strings.HasPrefix(name, "[") && strings.Contains(name, "]:")
		})
}

func checkOptions(options []string) (err error) {
	for _, o := range options {
		match := option.FindStringSubmatch(o)
		if match == nil { // it is not repeated, since it can be anything
			return errors.New("what stands before the key is neither the principals of allowed_signers nor a known option")
		}
		if name := strings.ToLower(match[1] + match[2]); name != "namespaces" {
			return fmt.Errorf("the option %s of authorized_keys or allowed_signers is not enforced for topics: remove it if the key may count without it", name)
		}
		if _, patterns, _ := strings.Cut(o, "="); !matchList(strings.Trim(patterns, `"`), topic.Namespace) {
			err = errNamespace
		}
	}
	return err
}

// matchList applies a pattern list (ssh_config(5), PATTERNS) to a name without a slash.
func matchList(list, name string) (matches bool) {
	literal := strings.NewReplacer(`[`, `\[`, `\`, `\\`) // OpenSSH knows only * and ?
	for pattern := range strings.SplitSeq(list, ",") {
		pattern, negated := strings.CutPrefix(pattern, "!")
		if is, _ := path.Match(literal.Replace(pattern), name); is && negated {
			return false
		} else if is {
			matches = true
		}
	}
	return matches
}
