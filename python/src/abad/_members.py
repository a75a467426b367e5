"""The members of a JSON document: docs/proofs.md, "Conventions"."""

import binascii
from typing import Any, Self, TypeVar

from ._errors import invalid

T = TypeVar("T")

MAX_INTEGER = 2**53 - 1


def from_base64(text: str) -> bytes | None:
    try:
        data = binascii.a2b_base64(text, strict_mode=True)
    except ValueError:
        return None
    return data if len(text) == (len(data) + 2) // 3 * 4 else None  # strict mode allows surplus padding


def to_base64(data: bytes) -> str:
    return binascii.b2a_base64(data, newline=False).decode()


def from_hex(text: str) -> bytes | None:
    try:
        return binascii.a2b_hex(text)
    except ValueError:
        return None


def utf8(text: str) -> bytes:
    """JSON can have lone surrogates. Nobody has signed those, so they fail a later check."""
    return text.encode(errors="surrogatepass")


class Members:
    """A member that is missing or null counts as zero or empty."""

    def __init__(self, document: object) -> None:
        if not isinstance(document, dict):
            raise self.malformed("expected a JSON object")
        self.raw: dict[str, Any] = document

    def malformed(self, reason: str) -> Exception:
        return invalid("encoding", reason)

    def has(self, name: str) -> bool:
        return self.raw.get(name) is not None

    def _get(self, name: str, zero: T) -> T:
        if not self.has(name):
            return zero
        value: T = self.raw[name]
        if type(value) is not type(zero):
            raise self.malformed(f"{name} has the wrong type")
        return value

    def child(self, name: str) -> Self:
        return type(self)(self.raw.get(name))

    def array(self, name: str) -> list[object]:
        return self._get(name, [])

    def children(self, name: str) -> list[Self]:
        return [type(self)({} if item is None else item) for item in self.array(name)]

    def flag(self, name: str) -> bool:
        return self._get(name, False)

    def string(self, name: str) -> str:
        return self._get(name, "")

    def integer(self, name: str) -> int:
        value = self._get(name, 0)
        if not 0 <= value <= MAX_INTEGER:
            raise self.malformed(f"{name} is not an integer from 0 to 2^53 - 1")
        return value

    def base64(self, name: str) -> bytes:
        data = from_base64(self.string(name))
        if data is None:
            raise self.malformed(f"{name} is not base64")
        return data

    def hex(self, name: str, size: int = 0) -> bytes:
        data = from_hex(self.string(name)) if self.has(name) else bytes(size)
        if data is None or size not in (0, len(data)):
            raise self.malformed(f"{name} is not hexadecimal, or has the wrong size")
        return data
