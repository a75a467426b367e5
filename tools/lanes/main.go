// Lanes writes the assembly of package internal/base/lanes: the compression function of SHA-256 (FIPS 180-4, section 6.2.2)
// for 16 messages at once with AVX-512, and for 8 with AVX2. A register holds the same word of all messages, so the
// rounds are those of the standard.
//
// This is a module of its own, so that users of abad do not download avo. Run go generate ./internal/base/lanes.
package main

//lint:file-ignore ST1001 instructions should read as they do in assembly

import (
	"math/big"

	. "github.com/mmcloughlin/avo/build"
	. "github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

const (
	blockSize = 64
	stateRow  = 64 // bytes from one word of the state to the next, also if only 8 lanes are used
)

func main() {
	ConstraintExpr("!purego")
	constants := GLOBL("roundConstants", RODATA|NOPTR)
	for i, k := range roundConstants() {
		DATA(4*i, U32(k))
	}
	swap := GLOBL("byteSwap", RODATA|NOPTR) // for VPSHUFB: words are big-endian
	for i := range 16 {
		DATA(4*i, U32(0x00010203+0x04040404*(i%4)))
	}
	compress("compressAVX512", avx512{}, constants, swap)
	compress("compressAVX2", avx2{}, constants, swap)
	Generate()
}

// roundConstants returns the first 32 bits of the fractions of the cube roots of the first 64 primes (section 4.2.2).
func roundConstants() (list []uint32) {
	for p := int64(2); len(list) < 64; p++ {
		if !big.NewInt(p).ProbablyPrime(0) {
			continue
		}
		scaled, root := new(big.Int).Lsh(big.NewInt(p), 3*32), new(big.Int)
		for bit := 34; bit >= 0; bit-- {
			if root.SetBit(root, bit, 1); new(big.Int).Exp(root, big.NewInt(3), nil).Cmp(scaled) > 0 {
				root.SetBit(root, bit, 0)
			}
		}
		list = append(list, uint32(root.Uint64()))
	}
	return list
}

// kernel has the registers of one function.
type kernel struct {
	isa
	vars     [8]reg.VecPhysical // the working variables a to h
	temp     [8]reg.VecPhysical
	schedule Mem // the last 16 words of the message schedule
}

func compress(name string, set isa, constants, swap Mem) {
	TEXT(name, 0, "func(state *[8][16]uint32, data *[16]*byte, blocks int)")
	k := kernel{isa: set, schedule: Mem{Base: GP64()}}
	for i := range 8 {
		k.vars[i], k.temp[i] = set.register(i), set.register(8+i)
	}
	state, data := Mem{Base: Load(Param("state"), GP64())}, Mem{Base: Load(Param("data"), GP64())}
	blocks := Load(Param("blocks"), GP64())

	Comment("Go does not align frames to cache lines.")
	LEAQ(AllocLocal(16*k.size()+64).Offset(63), k.schedule.Base)
	ANDQ(I8(-64), k.schedule.Base)
	offset := GP64()
	XORQ(offset, offset)

	Label("block")
	k.load(data, offset, swap)
	for i, v := range k.vars {
		k.move(state.Offset(i*stateRow), v)
	}
	constant, passes := Mem{Base: GP64()}, GP64()
	LEAQ(constants, constant.Base)
	MOVQ(U32(3), passes)

	Comment("Rounds 0 to 47 also extend the schedule. A loop fits the cache of decoded instructions.")
	Label("rounds")
	for t := range 16 {
		k.round(t, constant)
		k.extend(t)
	}
	ADDQ(U8(16*4), constant.Base)
	DECQ(passes)
	JNZ(LabelRef("rounds"))
	for t := range 16 {
		k.round(t, constant)
	}

	Comment("Add the block's result to the state.")
	for i, v := range k.vars {
		VPADDD(state.Offset(i*stateRow), v, v)
		k.move(v, state.Offset(i*stateRow))
	}
	ADDQ(U8(blockSize), offset)
	DECQ(blocks)
	JNZ(LabelRef("block"))
	VZEROUPPER()
	RET()
}

// size is that of a register in bytes.
func (k kernel) size() int { return int(k.register(0).Size()) }

// word returns word t of the schedule.
func (k kernel) word(t int) Mem { return k.schedule.Offset(t % 16 * k.size()) }

// load fills the schedule with a block of each message, four words at a time. Each 128 bits of four registers get these
// words of four messages, and are transposed.
func (k kernel) load(data Mem, offset reg.Register, swap Mem) {
	rows, pairs, order := k.temp[:4], k.temp[4:], k.vars[0]
	k.move(swap, order)
	for t := 0; t < 16; t += 4 {
		Commentf("Load words %d to %d.", t, t+3)
		for lane := range k.size() / 4 {
			message := GP64()
			MOVQ(data.Offset(8*lane), message)
			from, row := Mem{Base: message, Index: offset, Scale: 1, Disp: 4 * t}, rows[lane%4]
			if lane < 4 {
				VMOVDQU(from, row.AsX())
			} else {
				k.insert(lane/4, from, row)
			}
		}
		for i := 0; i < 4; i += 2 {
			VPUNPCKLDQ(rows[i+1], rows[i], pairs[i/2])
			VPUNPCKHDQ(rows[i+1], rows[i], pairs[i/2+2])
		}
		for i := 0; i < 4; i += 2 {
			VPUNPCKLQDQ(pairs[i+1], pairs[i], rows[i])
			VPUNPCKHQDQ(pairs[i+1], pairs[i], rows[i+1])
		}
		for i, row := range rows {
			VPSHUFB(order, row, row)
			k.move(row, k.word(t+i))
		}
	}
}

// round is step 3 of section 6.2.2. The variables change their names, so nothing is moved.
func (k kernel) round(t int, constant Mem) {
	Commentf("Round %d of 16.", t)
	v := func(i int) reg.VecPhysical { return k.vars[(i+16-t)%8] }
	a, b, c, d, e, f, g, h := v(0), v(1), v(2), v(3), v(4), v(5), v(6), v(7)
	term, temp := k.temp[0], k.temp[1:]
	VPBROADCASTD(constant.Offset(4*t), term)
	VPADDD(k.word(t), term, term)
	VPADDD(term, h, h)
	k.choose(term, e, f, g)
	VPADDD(term, h, h)
	k.sigma(term, e, temp, rotate(6), rotate(11), rotate(25))
	VPADDD(term, h, h)
	VPADDD(h, d, d)
	k.majority(term, a, b, c, temp)
	VPADDD(term, h, h)
	k.sigma(term, a, temp, rotate(2), rotate(13), rotate(22))
	VPADDD(term, h, h)
}

// extend is step 1: it replaces word t of the schedule by word t+16.
func (k kernel) extend(t int) {
	sum, term, x, temp := k.temp[0], k.temp[1], k.temp[2], k.temp[3:]
	k.move(k.word(t+1), x)
	k.sigma(sum, x, temp, rotate(7), rotate(18), shift(3))
	VPADDD(k.word(t), sum, sum)
	VPADDD(k.word(t+9), sum, sum)
	k.move(k.word(t+14), x)
	k.sigma(term, x, temp, rotate(17), rotate(19), shift(10))
	VPADDD(term, sum, sum)
	k.move(sum, k.word(t))
}
