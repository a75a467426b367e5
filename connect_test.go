package abad_test

import (
	"crypto/ed25519"
	"crypto/x509"
	"encoding/base64"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"abad"
	"abad/client"
)

func TestOpeningAClientRepeatsNoSecret(t *testing.T) {
	homes, err := abad.NewCluster(t.TempDir(), 1)
	if err != nil {
		t.Fatal(err)
	}
	roster, saved := filepath.Join(homes[0], "cluster.toml"), filepath.Join(t.TempDir(), "saved")
	key := ed25519.NewKeyFromSeed([]byte("Thirty-two bytes that are secret"))
	der, _ := x509.MarshalPKCS8PrivateKey(key)
	check := func(place, secret string, err error) {
		t.Helper()
		if middle := len(secret) / 2; err == nil || strings.Contains(err.Error(), secret[middle:middle+12]) {
			t.Errorf("%.20q as %s: %v", secret, place, err)
		}
	}
	for _, secret := range []string{
		string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der})), base64.StdEncoding.EncodeToString(der), hex.EncodeToString(der),
		base64.StdEncoding.EncodeToString(key.Seed()), hex.EncodeToString(key.Seed()), "abad_" + base64.RawURLEncoding.EncodeToString(key.Seed()),
	} {
		_, err := abad.OpenClient(secret, roster)
		check("the path", secret, err)
		_, err = client.New(client.Config{URL: secret})
		check("the URL", secret, err)
		_, err = abad.Open(secret, abad.Options{})
		check("the home", secret, err)
		check("the home to run", secret, abad.Run(t.Context(), secret, 0, abad.Options{}, nil))
		check("the home to recover", secret, abad.Recover(t.Context(), secret))
		check("a follower's roster", secret, abad.Follow(t.Context(), abad.FollowConfig{Dir: t.TempDir(), Roster: secret}, abad.Options{}))
		_, err = client.ParsePosition(secret)
		check("a position", secret, err)
		if err := os.WriteFile(saved, []byte(secret), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err = abad.OpenClient(saved, "")
		check("the file", secret, err)
	}
	secret := base64.StdEncoding.EncodeToString(der)
	_, err = abad.OpenClient(roster, secret) // every node would get it
	check("the token", secret, err)
}

func TestRecoverSaysThatAHomeDoesNotExist(t *testing.T) {
	if err := abad.Recover(t.Context(), filepath.Join(t.TempDir(), "absent")); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("got %v, want fs.ErrNotExist", err)
	}
}
