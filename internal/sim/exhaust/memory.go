package exhaust

import (
	"encoding/binary"
	"hash/maphash"
	"reflect"
	"slices"
	"unsafe"
)

// layout describes how a type lies in memory, so that a machine can be copied and
// hashed from outside, with all its private state. All copies share what interfaces and
// functions hold, and it is not hashed. In the protocols these are keys and names,
// which never change.
type layout struct {
	size  uintptr
	flat  []span    // bytes without pointers and without padding
	refs  []ref     // pointers and slices
	texts []uintptr // offsets of strings
	words []uintptr // offsets of the words of interfaces and functions
}

type span struct{ at, length uintptr }

type ref struct {
	at    uintptr
	slice bool
	typ   reflect.Type // of the slice, or of the target
	elem  *layout
	spare []pool // by number of elements
}

// pool holds the memory of scratch copies.
type pool struct {
	copy, used int // so many blocks are in use by this copy
	blocks     []unsafe.Pointer
}

// layouts holds the layouts by type. It is not safe for concurrent use.
type layouts map[reflect.Type]*layout

func (ls layouts) of(t reflect.Type) *layout {
	if l, ok := ls[t]; ok {
		return l
	}
	l := &layout{size: t.Size()}
	ls[t] = l
	ls.add(l, t, 0)
	return l
}

// add adds a value of type t at this offset to l.
func (ls layouts) add(l *layout, t reflect.Type, at uintptr) {
	switch t.Kind() {
	case reflect.Struct:
		for f := range t.Fields() {
			ls.add(l, f.Type, at+f.Offset)
		}
	case reflect.Array:
		for i := range t.Len() {
			ls.add(l, t.Elem(), at+uintptr(i)*t.Elem().Size())
		}
	case reflect.Pointer, reflect.Slice:
		r := ref{at: at, slice: t.Kind() == reflect.Slice, typ: t.Elem(), elem: ls.of(t.Elem())}
		if r.slice {
			r.typ = t
		}
		l.refs = append(l.refs, r)
	case reflect.String:
		l.texts = append(l.texts, at)
	case reflect.Interface:
		l.words = append(l.words, at, at+t.Size()/2)
	case reflect.Func:
		l.words = append(l.words, at)
	case reflect.Map, reflect.Chan, reflect.UnsafePointer:
		panic("exhaust: a " + t.String() + " in a machine cannot be copied")
	default:
		if last := len(l.flat) - 1; last >= 0 && l.flat[last].at+l.flat[last].length == at {
			l.flat[last].length += t.Size()
		} else {
			l.flat = append(l.flat, span{at, t.Size()})
		}
	}
}

// copier copies and hashes states of one type.
type copier[S any] struct {
	walker
	root  *layout
	spare S
}

type walker struct {
	shared []unsafe.Pointer // see [Node].Shared
	copies int              // scratch copies so far
	buffer []byte
}

func newCopier[S any](shared ...unsafe.Pointer) *copier[S] {
	return &copier[S]{walker: walker{shared: shared}, root: layouts{}.of(reflect.TypeFor[S]())}
}

// fresh returns a copy of *p and of everything that it points to.
func (c *copier[S]) fresh(p *S) *S {
	made := new(S)
	c.copy(c.root, unsafe.Pointer(made), unsafe.Pointer(p), false)
	return made
}

// scratch is like fresh, but the next call reuses the memory. Most events lead to a state
// that is known already.
func (c *copier[S]) scratch(p *S) *S {
	c.copies++
	c.copy(c.root, unsafe.Pointer(&c.spare), unsafe.Pointer(p), true)
	return &c.spare
}

// key is a 128-bit hash. The probability of a collision among a million states is
// 1e-27.
type key [2]uint64

var seeds = [2]maphash.Seed{maphash.MakeSeed(), maphash.MakeSeed()}

// hash returns a hash of said, of *p, and of everything that it points to.
func (c *copier[S]) hash(p *S, said Said) key {
	c.buffer = binary.LittleEndian.AppendUint64(c.buffer[:0], uint64(said))
	c.buffer = c.append(c.root, c.buffer, unsafe.Pointer(p))
	return key{maphash.Bytes(seeds[0], c.buffer), maphash.Bytes(seeds[1], c.buffer)}
}

// header is how a slice lies in memory.
type header struct {
	array    unsafe.Pointer
	len, cap int
}

// target returns what r points to in the value at p, and the number of elements to follow.
func (w *walker) target(r *ref, p unsafe.Pointer) (unsafe.Pointer, int) {
	target := *(*unsafe.Pointer)(unsafe.Add(p, r.at))
	switch {
	case r.slice:
		return target, (*header)(unsafe.Add(p, r.at)).len
	case target == nil || slices.Contains(w.shared, target):
		return target, 0
	}
	return target, 1
}

// copy copies a value and everything that it points to.
func (w *walker) copy(l *layout, to, from unsafe.Pointer, scratch bool) {
	for _, s := range l.flat {
		copy(s.of(to), s.of(from))
	}
	for _, at := range l.texts {
		*(*string)(unsafe.Add(to, at)) = *(*string)(unsafe.Add(from, at))
	}
	for _, at := range l.words {
		*(*unsafe.Pointer)(unsafe.Add(to, at)) = *(*unsafe.Pointer)(unsafe.Add(from, at))
	}
	for i := range l.refs {
		r := &l.refs[i]
		old, count := w.target(r, from)
		made := old
		if count > 0 && scratch {
			made = r.reuse(count, w.copies)
		} else if count > 0 {
			made = r.allocate(count)
		}
		if r.slice {
			*(*header)(unsafe.Add(to, r.at)) = header{made, count, count}
		} else {
			*(*unsafe.Pointer)(unsafe.Add(to, r.at)) = made
		}
		if r.elem.plain() {
			all := span{0, uintptr(count) * r.elem.size}
			copy(all.of(made), all.of(old))
			continue
		}
		for i := range uintptr(count) {
			w.copy(r.elem, unsafe.Add(made, i*r.elem.size), unsafe.Add(old, i*r.elem.size), scratch)
		}
	}
}

// plain reports whether a value has neither pointers nor padding.
func (l *layout) plain() bool { return len(l.flat) == 1 && l.flat[0].length == l.size }

func (s span) of(p unsafe.Pointer) []byte {
	return unsafe.Slice((*byte)(unsafe.Add(p, s.at)), s.length)
}

func (r *ref) allocate(count int) unsafe.Pointer {
	if r.slice {
		return reflect.MakeSlice(r.typ, count, count).UnsafePointer()
	}
	return reflect.New(r.typ).UnsafePointer()
}

// reuse returns memory that this scratch copy has not used yet.
func (r *ref) reuse(count, copy int) unsafe.Pointer {
	for len(r.spare) <= count {
		r.spare = append(r.spare, pool{})
	}
	p := &r.spare[count]
	if p.copy != copy {
		p.copy, p.used = copy, 0
	}
	if p.used == len(p.blocks) {
		p.blocks = append(p.blocks, r.allocate(count))
	}
	p.used++
	return p.blocks[p.used-1]
}

// append appends an unambiguous encoding of the value at p.
func (w *walker) append(l *layout, buffer []byte, p unsafe.Pointer) []byte {
	for _, s := range l.flat {
		buffer = append(buffer, s.of(p)...)
	}
	for _, at := range l.texts {
		text := *(*string)(unsafe.Add(p, at))
		buffer = append(binary.AppendUvarint(buffer, uint64(len(text))), text...)
	}
	for i := range l.refs {
		r := &l.refs[i]
		target, count := w.target(r, p)
		if target == nil {
			buffer = append(buffer, 0) // code can tell nil from empty
			continue
		}
		buffer = binary.AppendUvarint(buffer, uint64(count)+1)
		if r.elem.plain() {
			buffer = append(buffer, span{0, uintptr(count) * r.elem.size}.of(target)...)
			continue
		}
		for i := range uintptr(count) {
			buffer = w.append(r.elem, buffer, unsafe.Add(target, i*r.elem.size))
		}
	}
	return buffer
}
