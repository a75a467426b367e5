"""Slices of a BLAKE3 tree, in the format of Bao.

No Python package gives the chaining values of subtrees, so they are computed here (the BLAKE3 paper, sections 2.2 to 2.5).
"""

import struct
from collections import defaultdict
from collections.abc import Sequence

from ._block import left_of

CHUNK, BLOCK, HEAD = 1024, 64, 8
CHUNK_START, CHUNK_END, PARENT, ROOT = 1, 2, 4, 8
IV = (0x6A09E667, 0xBB67AE85, 0x3C6EF372, 0xA54FF53A, 0x510E527F, 0x9B05688C, 0x1F83D9AB, 0x5BE0CD19)
PERMUTATION = (2, 6, 3, 10, 7, 0, 4, 13, 1, 11, 12, 5, 9, 14, 15, 8)
QUARTERS = ((0, 4, 8, 12), (1, 5, 9, 13), (2, 6, 10, 14), (3, 7, 11, 15), (0, 5, 10, 15), (1, 6, 11, 12), (2, 7, 8, 13), (3, 4, 9, 14))
ROUNDS = 7


def _chaining_values(nodes: Sequence[bytes], counters: Sequence[int], first: int, last: int) -> list[bytes]:
    """Hashes nodes of one size at once, each in 64 bits of a large integer. first and last are the flags of the first and last block."""
    lanes, size = struct.Struct(f"<{len(nodes)}Q"), len(nodes[0])

    def packed(words: Sequence[int]) -> int:
        return int.from_bytes(lanes.pack(*words), "little")

    ones = packed([1] * len(nodes))
    mask, iv = 0xFFFFFFFF * ones, [word * ones for word in IV]
    h = iv
    for at in range(0, size, BLOCK):
        blocks = (struct.unpack("<16I", node[at : at + BLOCK].ljust(BLOCK, b"\0")) for node in nodes)
        m = [packed(words) for words in zip(*blocks, strict=True)]
        flags = (first if at == 0 else 0) | (last if at + BLOCK >= size else 0)
        v = [*h, *iv[:4], packed(counters), 0, min(size - at, BLOCK) * ones, flags * ones]
        for _ in range(ROUNDS):
            for (i, j, k, n), x, y in zip(QUARTERS, m[::2], m[1::2], strict=True):
                a, b, c, d = v[i], v[j], v[k], v[n]
                for word, p, q in (x, 16, 12), (y, 8, 7):
                    a = (a + b + word) & mask
                    d ^= a
                    d = (d >> p | d << 32 - p) & mask
                    c = (c + d) & mask
                    b ^= c
                    b = (b >> q | b << 32 - q) & mask
                v[i], v[j], v[k], v[n] = a, b, c, d
            m = [m[i] for i in PERMUTATION]
        h = [v[i] ^ v[i + 8] for i in range(8)]
    return [struct.pack("<8I", *words) for words in zip(*(lanes.unpack(word.to_bytes(lanes.size, "little")) for word in h), strict=True)]


def size_of(piece: bytes) -> int:
    """Returns the size of the whole, according to a slice."""
    return int.from_bytes(piece[:HEAD], "little") if len(piece) >= HEAD else 0


def open_slice(piece: bytes, digest: bytes, start: int, stop: int) -> bytes:
    """Returns a range of the whole, or nothing if the slice does not prove it. The caller has checked start < stop <= size."""
    opened, at = [], HEAD
    claims: defaultdict[tuple[int, int, int], list[tuple[bytes, int, bytes]]] = defaultdict(list)  # by size and flags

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
            claims[size, CHUNK_START, CHUNK_END | flag].append((node, begin // CHUNK, want))
            return True
        claims[size, PARENT, flag].append((node, 0, want))
        middle = begin + left_of(end - begin)
        return subtree(begin, middle, node[:32], 0) and subtree(middle, end, node[32:], 0)

    if not subtree(0, size_of(piece), digest, ROOT) or at != len(piece):
        return b""
    for (_, first, last), alike in claims.items():
        nodes, counters, wanted = zip(*alike, strict=True)
        if _chaining_values(nodes, counters, first, last) != list(wanted):
            return b""
    return b"".join(opened)
