package sshkey

import (
	"errors"

	"abad/internal/base/text"
	"abad/topic"
)

// maxSigners has room for the keys of a large organization, some 20,000.
const maxSigners = 4 << 20

// ReadSigners returns the principals of each key in an allowed_signers file (see ssh-keygen(1)), in the order of the
// file. They are the file's text, and can have any character.
//
// A line gives no name if its option namespaces excludes [topic.Namespace], or if its key cannot write to topics. Any
// other option, such as cert-authority, valid-after or valid-before, is an error, because it would not be enforced.
func ReadSigners(path string) (map[topic.Key][]string, error) {
	data, err := text.Read(path, maxSigners)
	if err != nil {
		return nil, err
	}
	names, err := parseSigners(data)
	if err != nil {
		return nil, inFile(path, err)
	}
	return names, nil
}

func parseSigners(data []byte) (map[topic.Key][]string, error) {
	type naming struct {
		key  topic.Key
		name string
	}
	names, seen := map[topic.Key][]string{}, map[naming]bool{}
	for number, line := range keyLines(data) {
		l, err := parseLine(line)
		switch {
		case errors.Is(err, errNamespace), errors.Is(err, topic.ErrKeyType) && len(l.principals) > 0:
			continue
		case err == nil && len(l.principals) == 0:
			err = errors.New(`the key has no name before it: a line of allowed_signers is like "alice@example.org ssh-ed25519 AAAA..."`)
		}
		if err != nil {
			return nil, lineError{number, err}
		}
		for _, name := range l.principals {
			if !seen[naming{l.key, name}] {
				seen[naming{l.key, name}] = true
				names[l.key] = append(names[l.key], name)
			}
		}
	}
	return names, nil
}
