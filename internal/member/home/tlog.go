package home

import (
	"crypto/ed25519"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"abad/internal/base/system"
)

// What a follower with tiles has in its home.
const (
	LogKeyFile      = "tlog.key"     // signs checkpoints as the log
	CosignerKeyFile = "cosigner.key" // cosigns them
	TlogDir         = "tlog"         // what it has signed, and evidence
)

// TlogKeys returns the keys of a follower for the transparency log. It makes those that are missing from random, and the
// home too. If random is nil, they must be there.
func TlogKeys(dir string, random io.Reader) (log, cosigner ed25519.PrivateKey, err error) {
	if err := checkFollower(dir); err != nil {
		return nil, nil, err
	}
	if random != nil {
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return nil, nil, err
		}
	}
	unlock, err := system.Lock(dir)
	if err != nil {
		return nil, nil, err
	}
	defer unlock()
	if log, err = keyIn(filepath.Join(dir, LogKeyFile), random); err == nil {
		cosigner, err = keyIn(filepath.Join(dir, CosignerKeyFile), random)
	}
	return log, cosigner, err
}

// IsFollower reports whether a directory has settings, and nothing that only a member has.
func IsFollower(dir string) bool {
	for _, name := range []string{NodeKeyFile, CoinKeyFile, CardFile, FoundersFile, FirstFile} {
		if _, err := os.Lstat(filepath.Join(dir, name)); !errors.Is(err, fs.ErrNotExist) {
			return false
		}
	}
	return exists(filepath.Join(dir, ConfigFile))
}
