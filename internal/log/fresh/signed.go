package fresh

import (
	"encoding/binary"
	"slices"

	"abad/api"
)

// MaxNonce is the length of a nonce at most, in bytes. It has room for 32 random ones in hexadecimal.
const MaxNonce = 64

// Message is what a node signs with its node key after a fresh read. An address can claim to be any node, so a follower
// counts only these signatures. Its nonce shows that the read began after the question.
func Message(s api.Status, nonce string) []byte {
	numbers := binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, s.Era), s.Height)
	return slices.Concat([]byte("abad/fresh/v1"), s.Cluster[:], numbers, []byte(nonce))
}
