"""The header of a block, and the Merkle trees of RFC 6962: docs/proofs.md, "The tree of a block"."""

from hashlib import sha256
from typing import NamedTuple

from . import _cbor as cbor

ZERO = bytes(32)


def sha(*parts: bytes) -> bytes:
    return sha256(b"".join(parts)).digest()


class Header(NamedTuple):
    cluster: bytes
    era: int
    height: int
    previous: bytes
    time: int
    root: bytes
    values: int
    next: bytes
    last: bool
    hash: bytes

    @property
    def message(self) -> bytes:
        return b"abad/block/v1" + self.hash


def read_header(r: cbor.Reader) -> Header:
    m = cbor.Map(r)
    m.required(cbor.uint16)  # version
    cluster, era, height = m.required(cbor.digest), m.required(cbor.uint64), m.required(cbor.uint64)
    previous, time = m.required(cbor.digest), m.required(cbor.uint64)
    m.required(cbor.array(cbor.skip_int64))  # accepted proposers
    root, values = m.required(cbor.digest), m.required(cbor.uint64)
    m.required(cbor.digest)  # roster
    following, last = m.optional(cbor.digest, ZERO), m.optional(cbor.boolean, False)
    return m.end(Header(cluster, era, height, previous, time, root, values, following, last, sha(m.encoded())))


def left_of(leaves: int) -> int:
    return 1 << (leaves - 1).bit_length() - 1


def root_of(leaves: list[bytes]) -> bytes:
    if len(leaves) == 1:
        return sha(b"\0", leaves[0])
    left = left_of(len(leaves))
    return sha(b"\1", root_of(leaves[:left]), root_of(leaves[left:]))


def climb(leaf: bytes, place: int, leaves: int, path: list[bytes]) -> bytes | None:
    """Returns the root to which a path leads, or None if it has the wrong length."""
    if leaves == 1 or not path:
        return sha(b"\0", leaf) if leaves == 1 and not path else None
    left = left_of(leaves)
    if place < left:
        below = climb(leaf, place, left, path[:-1])
        return below and sha(b"\1", below, path[-1])
    below = climb(leaf, place - left, leaves - left, path[:-1])
    return below and sha(b"\1", path[-1], below)
