package access

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"encoding/asn1"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"sync"
	"time"
	"unicode/utf8"

	"abad/internal/base/text"
)

// File is a value that is read from files, and read again when one of them changes. It
// is safe for concurrent use.
type File[T any] struct {
	paths  []string
	read   func(T) (T, error)
	report func(error)

	mu    sync.Mutex
	value T
	seen  []os.FileInfo // nil for a file that does not exist
	again bool          // the system has refused a file, and may give it without any change that shows
}

// Open reads the value for the first time, and returns the error of read. After each
// later change, report gets the error of read, or nil. read gets the old value, and returns the
// one to use from now on, also with an error.
func Open[T any](read func(old T) (T, error), report func(error), paths ...string) (*File[T], error) {
	f := &File[T]{paths: paths, read: read, report: report}
	f.seen = f.refresh(nil) // before reading, so that a change in between is noticed
	var err error
	f.value, err = read(f.value)
	return f, err
}

// Get returns the latest value. It looks at the files each time: that costs little compared with
// a request, and a script uses a token as soon as it has made it.
func (f *File[T]) Get() T {
	var room [2]os.FileInfo
	now := f.refresh(room[:0]) // without the lock, or all requests would wait for one whose thread is not running
	f.mu.Lock()
	defer f.mu.Unlock()
	if slices.EqualFunc(now, f.seen, same) && !f.again {
		return f.value
	}
	return f.update()
}

// update looks at the files again, because another caller may have seen a later state. The caller holds the lock.
func (f *File[T]) update() T {
	now := f.refresh(nil)
	if changed := !slices.EqualFunc(now, f.seen, same); changed || f.again {
		var err error
		f.seen = now
		f.value, err = f.read(f.value)
		_, f.again = errors.AsType[*fs.PathError](err)
		if changed || !f.again { // an error is reported only once
			f.report(err)
		}
	}
	return f.value
}

func (f *File[T]) refresh(infos []os.FileInfo) []os.FileInfo {
	for _, path := range f.paths {
		info, _ := os.Stat(path) // nil with an error
		infos = append(infos, info)
	}
	return infos
}

// same reports whether a file is unchanged.
func same(a, b os.FileInfo) bool {
	if a == nil || b == nil {
		return a == nil && b == nil
	}
	return os.SameFile(a, b) && a.Size() == b.Size() && a.Mode() == b.Mode() && a.ModTime().Equal(b.ModTime())
}

// ErrCertificate says that a node cannot use its certificate.
var ErrCertificate = errors.New("certificate")

// OpenCertificate is [Open] for [LoadCertificate]. After an error the old certificate remains: a renewal writes one
// file after the other.
func OpenCertificate(chain, key string, report func(error)) (*File[*tls.Certificate], error) {
	return Open(func(old *tls.Certificate) (*tls.Certificate, error) {
		c, err := LoadCertificate(chain, key)
		return cmp.Or(c, old), err
	}, report, chain, key)
}

// LoadCertificate reads a certificate chain and its key from two PEM files. It returns
// an error if the certificate has expired, because clients would refuse it.
func LoadCertificate(chain, key string) (*tls.Certificate, error) {
	c, err := readPair(chain, key)
	if err != nil {
		return nil, fmt.Errorf("%w %s with key %s: %w", ErrCertificate, chain, key, err)
	}
	if time.Now().After(c.Leaf.NotAfter) {
		return nil, fmt.Errorf("%w %s: expired on %s", ErrCertificate, chain, c.Leaf.NotAfter.UTC().Format(time.DateOnly))
	}
	return &c, nil
}

func readPair(chain, key string) (c tls.Certificate, err error) {
	certificates, err := ReadPEM(chain)
	if err != nil {
		return c, err
	}
	secret, err := ReadPEM(key)
	if err != nil {
		return c, err
	}
	if c, err = tls.X509KeyPair(certificates, secret); err != nil {
		for block, rest := pem.Decode(certificates); block != nil; block, rest = pem.Decode(rest) {
			if _, wrong := tls.X509KeyPair(rest, secret); wrong == nil {
				return c, errors.New("the chain is in the wrong order: the certificate of this key has to come first")
			}
		}
	}
	return c, err
}

// ReadPEM returns the blocks in a file as plain PEM, so that no decoder skips one.
func ReadPEM(file string) (plain []byte, err error) {
	data, err := text.ReadBytes(file, maxPEM)
	if err != nil {
		return nil, err
	}
	if !utf8.Valid(data) && isDER(data) {
		return nil, fmt.Errorf("%s is in DER or PKCS #12, not in PEM: openssl converts it", text.FileName(file))
	}
	var blocks []*pem.Block
	if err = text.Check(data); err == nil {
		blocks, err = text.PEM(text.Clean(data))
	}
	for i, block := range blocks {
		if block.Type == "CERTIFICATE" && !isDER(block.Bytes) {
			err = fmt.Errorf("PEM block %d is not a complete certificate: lines are missing or damaged", i+1)
		}
		plain = append(plain, pem.EncodeToMemory(block)...)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", text.FileName(file), err)
	}
	return plain, nil
}

// isDER reports whether data is one whole sequence of ASN.1. That is less than a valid certificate: the bundles of
// systems have some that Go does not take.
func isDER(data []byte) bool {
	var sequence asn1.RawValue
	rest, err := asn1.Unmarshal(data, &sequence)
	return err == nil && len(rest) == 0 && sequence.Tag == asn1.TagSequence
}

// maxPEM is ten times the size of the list of authorities that systems have.
const maxPEM = 4 << 20

// Trusted returns the certificates of the system and those in a file.
func Trusted(file string) (*x509.CertPool, error) {
	pool, err := x509.SystemCertPool()
	if err != nil {
		pool = x509.NewCertPool() // the system has none
	}
	data, err := ReadPEM(file)
	if err == nil && !pool.AppendCertsFromPEM(data) {
		err = fmt.Errorf("%s has no certificate in PEM", file)
		if block, _ := pem.Decode(data); block != nil && block.Type != "CERTIFICATE" {
			err = fmt.Errorf("%w, but a block %.40q", err, block.Type)
		}
	}
	return pool, err
}
