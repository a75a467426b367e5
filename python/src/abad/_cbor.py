"""Deterministic CBOR (RFC 8949, section 4.2.1), read by a schema.

A general decoder would let the input choose tags, the depth, and how much memory each byte becomes.
"""

from collections.abc import Callable
from typing import TypeVar

from ._errors import need

T = TypeVar("T")

MAX_SIZE, MAX_ELEMENTS = 16 << 20, 65536
UNSIGNED, NEGATIVE, BYTES, ARRAY, MAP = 0, 1, 2, 4, 5
FALSE, TRUE, NULL = 0xF4, 0xF5, 0xF6
FORMAT_KEY = 0x20  # -1
LATER_FORMAT = "a later format, which needs a newer verifier"


class Reader:
    def __init__(self, data: bytes, step: str) -> None:
        self.data, self.step, self.at = data, step, 0

    def need(self, condition: object, fault: str) -> None:
        if not condition:
            need(False, self.step, f"CBOR at byte {self.at}: {fault}")

    def peek(self) -> int:
        return self.data[self.at] if self.at < len(self.data) else -1

    def accept(self, byte: int) -> bool:
        found = self.peek() == byte
        self.at += found
        return found

    def take(self, size: int) -> bytes:
        self.need(size <= len(self.data) - self.at, "cut short")
        self.at += size
        return self.data[self.at - size : self.at]

    def head(self, major: int) -> int:
        kind, short = divmod(self.take(1)[0], 32)
        self.need(kind == major and short < 28, "wrong type")
        if short < 24:
            return short
        size = 1 << short - 24
        n = int.from_bytes(self.take(size))
        self.need(n >= (24 if size == 1 else 1 << 4 * size), "a number is longer than needed")
        return n


def decode(read: Callable[[Reader], T], data: bytes, step: str) -> T:
    r = Reader(data, step)
    r.need(len(data) <= MAX_SIZE, "more than 16 MiB")
    value = read(r)
    r.need(r.at == len(data), "bytes are left over")
    return value


def uint(bits: int) -> Callable[[Reader], int]:
    def read(r: Reader) -> int:
        n = r.head(UNSIGNED)
        r.need(n >> bits == 0, "a number is too large")
        return n

    return read


uint16, uint32, uint64 = uint(16), uint(32), uint(64)


def skip_int64(r: Reader) -> None:
    r.need(r.head(NEGATIVE if r.peek() >> 5 == NEGATIVE else UNSIGNED) >> 63 == 0, "a number is too large")


def boolean(r: Reader) -> bool:
    value = r.accept(TRUE)
    r.need(value or r.accept(FALSE), "wrong type")
    return value


def blob(r: Reader) -> bytes:
    return b"" if r.accept(NULL) else r.take(r.head(BYTES))


def digest(r: Reader) -> bytes:
    value = blob(r)
    r.need(len(value) == 32, "a hash does not have 32 bytes")
    return value


def array(element: Callable[[Reader], T], most: int = MAX_ELEMENTS) -> Callable[[Reader], list[T]]:
    def read(r: Reader) -> list[T]:
        count = 0 if r.accept(NULL) else r.head(ARRAY)
        r.need(count <= most, "too many elements")
        return [element(r) for _ in range(count)]

    return read


class Map:
    """Reads the fields of a map in their order. Their keys count from 0."""

    def __init__(self, r: Reader) -> None:
        self.r, self.begin, self.key = r, r.at, 0
        self.left = r.head(MAP)

    def _has(self, key: int) -> bool:
        found = self.left > 0 and self.r.accept(key)
        self.left -= found
        self.key += 1
        return found

    def required(self, read: Callable[[Reader], T]) -> T:
        self.r.need(self._has(self.key), "a key is missing")
        return read(self.r)

    def optional(self, read: Callable[[Reader], T], empty: T, key: int | None = None) -> T:
        if not self._has(self.key if key is None else key):
            return empty
        value = read(self.r)
        self.r.need(value != empty, "an empty value is not left out")
        return value

    def optional_array(self, read: Callable[[Reader], list[T]]) -> list[T]:
        return self.optional(read, [])

    def end(self, value: T) -> T:
        self.r.need(self.left == 0, LATER_FORMAT if self.r.peek() == FORMAT_KEY else "unknown key")
        return value

    def encoded(self) -> bytes:
        return self.r.data[self.begin : self.r.at]
