package read

import (
	"encoding/hex"
	"testing"

	"abad/bft"
)

// The hash of drand's quicknet follows from its published parameters.
func TestChainHash(t *testing.T) {
	key, err := hex.DecodeString("83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c8c4b450b6a0a6c3ac6a5776a2d1064510d1fec758c921cc22b0e17e63aaf4bcb5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991ef5ece45a")
	if err != nil {
		t.Fatal(err)
	}
	var seed bft.Hash
	if err := seed.UnmarshalText([]byte("f477d5c89f21a17c863a7f937c6a6d15859414d2be09cd448d4279af331c5d3e")); err != nil {
		t.Fatal(err)
	}
	const want = "52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971"
	if got := chainHash(3, 1692803367, key, seed, "quicknet").String(); got != want {
		t.Errorf("%s, want %s", got, want)
	}
}
