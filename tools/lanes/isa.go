package main

//lint:file-ignore ST1001 instructions should read as they do in assembly

import (
	. "github.com/mmcloughlin/avo/build"
	. "github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

type vector = reg.VecPhysical

// isa has what differs between the instruction sets. The functions of section 4.1.2 write to out, and may overwrite temp.
type isa interface {
	register(i int) vector
	move(from, to Op)
	insert(part int, from Mem, to vector) // 128 bits
	choose(out, x, y, z vector)
	majority(out, x, y, z vector, temp []vector)
	sigma(out, x vector, temp []vector, terms ...term) // the exclusive or of three terms
}

// term is a word that is rotated or shifted to the right.
type term struct {
	bits    U8
	rotated bool
}

func rotate(bits U8) term { return term{bits, true} }
func shift(bits U8) term  { return term{bits, false} }

type avx512 struct{}

// The columns of a truth table for VPTERNLOGD, whose first input is also its output.
const first, second, third = 0xf0, 0xcc, 0xaa

func (avx512) register(i int) vector {
	return [...]vector{
		reg.Z0, reg.Z1, reg.Z2, reg.Z3, reg.Z4, reg.Z5, reg.Z6, reg.Z7,
		reg.Z8, reg.Z9, reg.Z10, reg.Z11, reg.Z12, reg.Z13, reg.Z14, reg.Z15,
	}[i]
}

func (avx512) move(from, to Op) { VMOVDQU32(from, to) }

func (avx512) insert(part int, from Mem, to vector) { VINSERTI32X4(U8(part), from, to, to) }

func (avx512) choose(out, x, y, z vector) {
	VMOVDQA32(x, out)
	VPTERNLOGD(U8(first&second|third&^first), z, y, out)
}

func (avx512) majority(out, x, y, z vector, _ []vector) {
	VMOVDQA32(x, out)
	VPTERNLOGD(U8(first&second|first&third|second&third), z, y, out)
}

func (avx512) sigma(out, x vector, temp []vector, terms ...term) {
	for i, to := range []vector{out, temp[0], temp[1]} {
		if terms[i].rotated {
			VPRORD(terms[i].bits, x, to)
		} else {
			VPSRLD(terms[i].bits, x, to)
		}
	}
	VPTERNLOGD(U8(first^second^third), temp[1], temp[0], out)
}

type avx2 struct{}

func (avx2) register(i int) vector { return avx512{}.register(i).AsY().(vector) }

func (avx2) move(from, to Op) { VMOVDQU(from, to) }

func (avx2) insert(part int, from Mem, to vector) { VINSERTI128(U8(part), from, to, to) }

func (avx2) choose(out, x, y, z vector) {
	VPXOR(y, z, out)
	VPAND(x, out, out)
	VPXOR(z, out, out)
}

// majority takes z where x and y differ.
func (set avx2) majority(out, x, y, z vector, temp []vector) {
	VPXOR(x, y, temp[0])
	set.choose(out, temp[0], z, y)
}

// sigma makes each rotation of two shifts.
func (avx2) sigma(out, x vector, temp []vector, terms ...term) {
	for i, to := range []vector{out, temp[0], temp[1]} {
		VPSRLD(terms[i].bits, x, to)
		if terms[i].rotated {
			VPSLLD(32-terms[i].bits, x, temp[2])
			VPXOR(temp[2], to, to)
		}
	}
	VPXOR(temp[0], out, out)
	VPXOR(temp[1], out, out)
}
