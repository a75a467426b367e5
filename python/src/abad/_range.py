"""A part of a topic, and the making of its proof: docs/proofs.md, "A range"."""

from collections.abc import Callable, Iterable
from dataclasses import astuple, dataclass, replace
from datetime import timedelta
from typing import Any, Self

from . import _cbor as cbor
from ._arguments import instant, integer
from ._block import left_of
from ._errors import need
from ._members import Members, to_base64
from ._pages import EPOCH, Entry, Page, Proof, Query

MAX_TIME = 253402300799999  # the end of the year 9999, and of datetime
MEMBERS = ("from", "to", "since", "until")
MILLISECOND = timedelta(milliseconds=1)


def _number(name: str, n: object) -> int:
    return 0 if n is None else integer(name, n, 1)


def _time(name: str, time: object) -> int:
    """Rounds up, which keeps the same blocks on each side of the time."""
    return 0 if time is None else max(1, -((EPOCH - instant(name, time)) // MILLISECOND))


@dataclass(frozen=True)
class Range:
    """The entries from the number `start` or the time `since`, up to the number `to` or before the time `until`.

    Times are in Unix milliseconds, and 0 is no bound.
    """

    start: int = 0
    to: int = 0
    since: int = 0
    until: int = 0

    @classmethod
    def _of(cls, start: object, to: object, since: object, until: object) -> Self:
        """Reads a caller's arguments."""
        bounds = cls(_number("start", start), _number("to", to), _time("since", since), _time("until", until))
        if bounds._fault():
            raise ValueError(bounds._fault())
        return bounds

    @classmethod
    def _stated_by(cls, page: Page) -> Self:
        m = Members(page.document)
        bounds = cls(*map(m.child("range").integer, MEMBERS)) if m.has("range") else cls()
        need(not bounds._fault(), "encoding", bounds._fault())
        return bounds

    def _fault(self) -> str:
        if max(self.since, self.until) > MAX_TIME:
            return "a bound of the range is too large"
        if (self.start and self.since) or (self.to and self.until):
            return "a range begins with either start or since, and ends with either to or until"
        return "the range ends before it begins" if 0 < self.to < self.start or 0 < self.until <= self.since else ""

    def __bool__(self) -> bool:
        return any(astuple(self))

    def _below(self, number: int, time: int) -> bool:
        return number < self.start or time < self.since

    def _beyond(self, e: Entry) -> bool:
        """A change has the number of the entry before it."""
        return 0 < self.until <= e.time or 0 < self.to < e.number + e.change

    def _closed_by(self, e: Entry, changes: bool) -> bool:
        """Whether no later item of the same list can be in the range."""
        return self._beyond(e) or (not changes and 0 < self.to == e.number)

    def _need_ended(self, count: int, time: int) -> None:
        """Raises unless the range has ended by a block with this time, after which the topic has `count` entries."""
        need(count >= self.to, "complete", f"the range has not ended: the topic has only {count} entries")
        need(time >= self.until, "complete", "the range has not ended: the last block is older than until, so entries may follow")


def _encode_hashes(hashes: list[bytes]) -> bytes:
    """Returns the key 2 of a proof, with its value. A list has too few levels for 256 hashes."""
    length = [0x80 + len(hashes)] if len(hashes) < 24 else [0x98, len(hashes)]
    return bytes([2, *length]) + b"".join(b"\x58\x20" + item for item in hashes) if hashes else b""


def _shortened(page: Page, proof: Proof, n: int) -> str:
    """Returns the proof of a page for its first n entries."""
    first, last, before = max(page.offset - 1, 0), page.offset + n, proof.before
    records = ([before] if before else []) + [e._record(page.topic) for e in page.entries]
    subtree = proof.check_range(*proof.look_up(page.list_id()), first, records)

    def outside(begin: int, end: int) -> list[bytes]:
        if end <= first or begin >= last:
            return [subtree(begin, end)]
        if begin >= first and end <= last:
            return []
        middle = begin + left_of(end - begin)
        return outside(begin, middle) + outside(middle, end)

    fewer = outside(0, page.count)
    # The encoding is deterministic: only the key 3 with the record, which has at least 24 bytes, follows the hashes.
    end = len(page.proof) - ((3 if len(before) < 256 else 4) + len(before) if before else 0)
    begin, size = end - len(_encode_hashes(proof.hashes)), page.proof[0] - bool(proof.hashes) + bool(fewer)
    return to_base64(bytes([size]) + page.proof[1:begin] + _encode_hashes(fewer) + page.proof[end:])


def assemble(topic: str, bounds: Range, read: Callable[[Query, int], Iterable[Page]]) -> list[dict[str, Any]]:
    """Returns the pages that prove a range to `verify_topic`, or the whole topic. They have no value from outside the range.

    `read` iterates over the checked pages that answer a query, with proofs that are of the given block or a later one.
    """
    query = Query(topic, start=bounds.start, since=EPOCH + bounds.since * MILLISECOND if bounds.since else None)
    documents: list[dict[str, Any]] = []
    least = 0
    for changes in (False, True):
        for page in read(replace(query, changes=changes), least):
            proof, least = cbor.decode(Proof, page.proof, "encoding"), page.height
            if not changes:
                bounds._need_ended(page.count, proof.header.time)
            document = {name: value for name, value in page.document.items() if name != "range"}  # a node has no say in it
            documents.append(document)
            n = next((n for n, e in enumerate(page.entries, 1) if bounds._closed_by(e, changes)), 0)
            if n:
                *entries, last = document["entries"][:n]
                if bounds._beyond(page.entries[n - 1]):
                    last = {name: value for name, value in last.items() if name not in ("header", "value", "signature")} | {"pruned": True}
                document.update(entries=[*entries, last], proof=_shortened(page, proof, n))
                break
    if bounds:
        documents[0] = {"range": {name: bound for name, bound in zip(MEMBERS, astuple(bounds), strict=True) if bound}} | documents[0]
    return documents
