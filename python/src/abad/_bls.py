"""The cluster's signatures: BLS12-381, with signatures in G1 and keys in G2."""

import logging  # noqa: F401  # py_ecc's import needs its lock, which a fork must take after ours: later hooks run first
import os
import sys
from functools import lru_cache
from hashlib import sha256
from threading import Lock, RLock

from . import _fork as fork
from ._members import from_hex

KEY_SIZE, SIGNATURE_SIZE = 96, 48


class _Turn:
    """Threads that check the same signature wait for the first one's result."""

    def __init__(self) -> None:
        self._lock = Lock()
        fork.register(self)

    def after_fork(self) -> None:
        self._lock = Lock()

    def lock(self) -> Lock:
        fork.generation()
        return self._lock


_turn, _importing = _Turn(), RLock()
if hasattr(os, "register_at_fork"):  # a child could never finish an import that another thread has begun
    os.register_at_fork(before=_importing.acquire, after_in_parent=_importing.release, after_in_child=_importing.release)


def parse_key(text: str) -> bytes:
    """Checks only the form of a key. From a file, it may have a byte order mark and a line end."""
    key = from_hex(text.removeprefix("\ufeff").strip()) if isinstance(text, str) else None
    if key is None or len(key) != KEY_SIZE:
        raise ValueError(f"the key of a cluster is {2 * KEY_SIZE} hexadecimal digits, which cluster_key reads from a cluster.toml")
    return key


def trusted_key(text: str) -> bytes:
    key = parse_key(text)
    if not is_key(key):
        raise ValueError("this is not the key of a cluster")
    return key


@lru_cache(1)
def _load() -> None:
    """Importing py_ecc takes most of a second, so only programs that verify do it.

    It also raises the recursion limit so far that deeply nested JSON would crash the interpreter.
    """
    with _importing:
        limit = sys.getrecursionlimit()
        try:
            import py_ecc.bls
            import py_ecc.optimized_bls12_381  # noqa: F401
        finally:
            sys.setrecursionlimit(limit)


def is_key(key: bytes) -> bool:
    with _turn.lock():
        return len(key) == KEY_SIZE and _is_key(key)


def signed(key: bytes, message: bytes, signature: bytes) -> bool:
    """The key must be valid."""
    with _turn.lock():
        return len(signature) == SIGNATURE_SIZE and _signed(key, message, signature)


@lru_cache(1024)
def _is_key(key: bytes) -> bool:
    _load()
    from py_ecc.bls import g2_primitives as points

    try:
        point = points.signature_to_G2(key)  # type: ignore[arg-type]  # named for Ethereum, which swaps the groups
    except ValueError:
        return False
    return point[2] != point[2].zero() and points.subgroup_check(point)


@lru_cache(4096)  # the links between keys, and often the head of the topics, are the same from one proof to the next
def _signed(key: bytes, message: bytes, signature: bytes) -> bool:
    _load()
    from py_ecc import optimized_bls12_381 as curve
    from py_ecc.bls import g2_primitives as points
    from py_ecc.bls.hash_to_curve import hash_to_G1

    try:
        point = points.pubkey_to_G1(signature)  # type: ignore[arg-type]
    except ValueError:
        return False
    if point[2] == point[2].zero() or not points.subgroup_check(point):
        return False
    hashed = hash_to_G1(message, b"BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_", sha256)  # type: ignore[arg-type]
    product = curve.pairing(curve.G2, curve.neg(point), final_exponentiate=False)
    product *= curve.pairing(points.signature_to_G2(key), hashed, final_exponentiate=False)  # type: ignore[arg-type]
    return bool(curve.final_exponentiate(product) == product.one())
