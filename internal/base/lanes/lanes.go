// Package lanes computes the SHA-256 digests of many messages side by side, one in each lane of the processor's vector
// registers. SHA-256 has no parallelism within a message, so this is several times as fast as one after the other.
//
// It uses AVX-512 or AVX2, and crypto/sha256 on other processors, for few messages, and with the build tag purego.
package lanes

//go:generate go run -C ../../../tools/lanes . -out ../../internal/base/lanes/compress_amd64.s

import (
	"crypto/sha256"
	"encoding"
	"encoding/binary"
	"math/bits"
)

const (
	maxLanes  = 16
	blockSize = sha256.BlockSize
	// maxRun is how many blocks of each lane one call of the assembly gets. The runtime cannot preempt it, and this
	// takes about 0.1 ms.
	maxRun = 256
)

// engine is a way to hash. The zero value has no lanes.
type engine struct {
	lanes int
	least int // with fewer busy lanes, crypto/sha256 is faster
}

// processor says which instructions may be used.
type processor struct{ avx2, avx512, sha bool }

// engine chooses the fastest way.
//
// A block in all lanes takes as long as two or three blocks in crypto/sha256 without SHA instructions. With them, a block
// is a chain of 32 instructions of at least 4 cycles each. AVX-512 needs about 900 cycles for 16 blocks, so it wins if
// most lanes are busy. AVX2 needs about 1,200 for 8, and never wins.
func (p processor) engine() engine {
	switch {
	case p.avx512 && p.sha:
		return engine{lanes: 16, least: 12}
	case p.avx512:
		return engine{lanes: 16, least: 4}
	case p.avx2 && !p.sha:
		return engine{lanes: 8, least: 4}
	}
	return engine{}
}

var fastest = detect().engine()

// Sum256 hashes message(0) to message(n-1), and calls done with each digest. It asks for each message once and in
// order; the digests come in any order. A message must not change until its digest is done.
func Sum256(n int, message func(i int) []byte, done func(i int, digest [sha256.Size]byte)) {
	fastest.sum(n, message, done)
}

func (e engine) sum(n int, message func(int) []byte, done func(int, [sha256.Size]byte)) {
	if e.lanes > 0 && n >= e.least {
		e.sumInLanes(n, message, done)
		return
	}
	for i := range n {
		done(i, sha256.Sum256(message(i)))
	}
}

// state has the eight words of the hash value for each lane.
type state = [8][maxLanes]uint32

// initial is the hash value before the first block (FIPS 180-4, section 5.3.3).
var initial = [8]uint32{0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19}

// lane is a message that is being hashed. Its whole blocks are read in place. The rest is copied and padded, so nothing is
// read past its end.
type lane struct {
	index   int
	message []byte
	at, end int  // the blocks that are left, in bytes of message or tail
	padded  bool // they are in tail
	tail    [2 * blockSize]byte
}

// sumInLanes gives a lane the next message as soon as it is free, so lengths may differ. When too few are left, it hands
// them to crypto/sha256. So a long message among short ones takes no longer than alone.
func (e engine) sumInLanes(n int, message func(int) []byte, done func(int, [sha256.Size]byte)) {
	var (
		words state
		all   [maxLanes]lane
		data  [maxLanes]*byte
		busy  uint // a bit for each lane
	)
	lanes := all[:e.lanes]
	for next := 0; ; {
		run, padded := maxRun*blockSize, false
		for i := range lanes {
			l := &lanes[i]
			if busy&(1<<i) == 0 {
				if next == n {
					continue
				}
				l.begin(next, message(next))
				for w := range words {
					words[w][i] = initial[w]
				}
				next, busy = next+1, busy|1<<i
			}
			if l.at == l.end {
				l.pad()
			}
			if l.padded {
				data[i], padded = &l.tail[l.at], true
			} else {
				data[i] = &l.message[l.at]
			}
			run = min(run, l.end-l.at)
		}
		if bits.OnesCount(busy) < e.least && !padded {
			break
		}
		for i := range lanes {
			if busy&(1<<i) == 0 {
				data[i] = data[bits.TrailingZeros(busy)] // the assembly reads in all lanes
			}
		}
		compress(e.lanes, &words, &data, run/blockSize)
		for rest := busy; rest != 0; rest &= rest - 1 {
			i := bits.TrailingZeros(rest)
			l := &lanes[i]
			if l.at += run; l.padded && l.at == l.end {
				done(l.index, hashValue(&words, i))
				busy &^= 1 << i
			}
		}
	}
	for ; busy != 0; busy &= busy - 1 {
		i := bits.TrailingZeros(busy)
		done(lanes[i].index, resume(hashValue(&words, i), lanes[i].message, lanes[i].at))
	}
}

func (l *lane) begin(index int, message []byte) {
	l.index, l.message, l.at, l.end, l.padded = index, message, 0, len(message)&^(blockSize-1), false
}

// pad makes the last one or two blocks (section 5.1.1).
func (l *lane) pad() {
	l.tail = [2 * blockSize]byte{}
	rest := copy(l.tail[:], l.message[l.end:])
	l.tail[rest] = 0x80
	l.at, l.end, l.padded = 0, blockSize, true
	if rest+1+8 > blockSize {
		l.end += blockSize
	}
	binary.BigEndian.PutUint64(l.tail[l.end-8:], uint64(len(l.message))*8)
}

func hashValue(words *state, lane int) (value [sha256.Size]byte) {
	for w := range words {
		binary.BigEndian.PutUint32(value[4*w:], words[w][lane])
	}
	return value
}

// resume returns the digest of a message whose first bytes, a number of whole blocks, gave this hash value.
func resume(value [sha256.Size]byte, message []byte, hashed int) (digest [sha256.Size]byte) {
	if hashed == 0 {
		return sha256.Sum256(message)
	}
	// Package hash promises that later releases read this encoding of a state.
	const magic = "sha\x03"
	var encoded [len(magic) + sha256.Size + blockSize + 8]byte
	copy(encoded[:], magic)
	copy(encoded[len(magic):], value[:])
	binary.BigEndian.PutUint64(encoded[len(encoded)-8:], uint64(hashed))
	h := sha256.New()
	if err := h.(encoding.BinaryUnmarshaler).UnmarshalBinary(encoded[:]); err != nil {
		panic(err)
	}
	h.Write(message[hashed:])
	h.Sum(digest[:0])
	return digest
}
