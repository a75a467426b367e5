"""Slices of a BLAKE3 tree, in the format of Bao.

No Python package gives the chaining values of subtrees, so they are computed here (the BLAKE3 paper, sections 2.2 to 2.5).
"""

import struct

CHUNK, BLOCK, HEAD = 1024, 64, 8
CHUNK_START, CHUNK_END, PARENT, ROOT = 1, 2, 4, 8
IV = (0x6A09E667, 0xBB67AE85, 0x3C6EF372, 0xA54FF53A, 0x510E527F, 0x9B05688C, 0x1F83D9AB, 0x5BE0CD19)
PERMUTATION = (2, 6, 3, 10, 7, 0, 4, 13, 1, 11, 12, 5, 9, 14, 15, 8)
QUARTERS = ((0, 4, 8, 12), (1, 5, 9, 13), (2, 6, 10, 14), (3, 7, 11, 15), (0, 5, 10, 15), (1, 6, 11, 12), (2, 7, 8, 13), (3, 4, 9, 14))
ROUNDS, WORD = 7, 0xFFFFFFFF


def _chaining_value(node: bytes, counter: int, first: int, last: int) -> bytes:
    """first and last are the flags of the node's first and last block."""
    h = list(IV)
    for at in range(0, len(node), BLOCK):
        block = node[at : at + BLOCK]
        m = list(struct.unpack("<16I", block.ljust(BLOCK, b"\0")))
        v = [*h, *IV[:4], counter, 0, len(block), (first if at == 0 else 0) | (last if at + BLOCK >= len(node) else 0)]
        for _ in range(ROUNDS):
            for (i, j, k, n), x, y in zip(QUARTERS, m[::2], m[1::2], strict=True):
                a, b, c, d = v[i], v[j], v[k], v[n]
                for word, p, q in (x, 16, 12), (y, 8, 7):
                    a = (a + b + word) & WORD
                    d ^= a
                    d = (d >> p | d << 32 - p) & WORD
                    c = (c + d) & WORD
                    b ^= c
                    b = (b >> q | b << 32 - q) & WORD
                v[i], v[j], v[k], v[n] = a, b, c, d
            m = [m[i] for i in PERMUTATION]
        h = [v[i] ^ v[i + 8] for i in range(8)]
    return struct.pack("<8I", *h)


def size_of(piece: bytes) -> int:
    """Returns the size of the whole, according to a slice."""
    return int.from_bytes(piece[:HEAD], "little") if len(piece) >= HEAD else 0


def open_slice(piece: bytes, digest: bytes, start: int, stop: int) -> bytes:
    """Returns a range of the whole, or nothing if the slice does not prove it. The caller has checked start < stop <= size."""
    opened, at = [], HEAD

    def subtree(begin: int, end: int, want: bytes, flag: int) -> bool:
        nonlocal at
        if end <= start or begin >= stop:
            return True
        is_chunk = end - begin <= CHUNK
        size = end - begin if is_chunk else BLOCK
        node, at = piece[at : at + size], at + size
        if len(node) < size:
            return False
        if is_chunk:
            opened.append(node[max(start - begin, 0) : stop - begin])
            return _chaining_value(node, begin // CHUNK, CHUNK_START, CHUNK_END | flag) == want
        middle = begin + (1 << (end - begin - 1).bit_length() - 1)
        return (
            _chaining_value(node, 0, PARENT, flag) == want and subtree(begin, middle, node[:32], 0) and subtree(middle, end, node[32:], 0)
        )

    return b"".join(opened) if subtree(0, size_of(piece), digest, ROOT) and at == len(piece) else b""
