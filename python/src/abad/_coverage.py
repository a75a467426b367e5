"""What a sequence of pages proves: docs/proofs.md, "A whole topic, one entry, or absence" and "A range"."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date

from . import _cbor as cbor
from ._arguments import decode_text, mistyped, parsed
from ._bls import trusted_key
from ._entry import Policy
from ._errors import invalid, need
from ._pages import NUMBER_AT, TIME_AT, Checker, Entry, Page, Proof, Query
from ._range import Range

NAME_AT = 98  # in a record


class _Excerpt:
    """The part of one list that a proof has. `before` is the record before it, or empty if the list begins here."""

    def __init__(self, query: Query) -> None:
        self.checker, self.before = Checker(query), b""
        self.pages: list[Page] = []
        self.items: list[Entry] = []

    def add(self, key: str, page: Page) -> None:
        self.checker = self.checker.check(key, page)
        if not self.items:  # an empty page does not bind the next one to its history
            self.before = cbor.decode(Proof, page.proof, "encoding").before
        self.pages.append(page)
        self.items += page.entries

    def spans(self, bounds: Range) -> bool:
        """Whether it reaches both ends of a range, or of the list."""
        number, time = (int.from_bytes(self.before[at : at + 8]) for at in (NUMBER_AT, TIME_AT))
        closed = any(bounds._closed_by(e, self.checker.query.changes) for e in self.items[-1:])
        return (not self.before or bounds._below(number, time)) and (self.pages[-1].end or closed)

    def policy_before(self, bounds: Range) -> Policy | None:
        below = [e.policy for e in self.items if bounds._below(e.number, e.time)]
        if below or not self.before:
            return below[-1] if below else None
        owner, *writers = (line.partition(" ")[2] for line in self.before[NAME_AT + self.before[NAME_AT - 1] :].decode().splitlines())
        return Policy(owner, (), True) if writers == ["anybody"] else Policy(owner, tuple(writers))


def _need_covered(bounds: Range, entries: _Excerpt, changes: _Excerpt | None) -> None:
    last = entries.pages[-1]
    need(entries.spans(bounds), "complete", "entries are left out at the beginning or the end")
    bounds._need_ended(last.count, entries.checker.time)
    if changes:
        need(changes.spans(bounds), "complete", "changes of the policy are left out")
        # A forced restart begins an era, and the changes after it may not be those of the blocks that it has dropped.
        in_step = changes.pages[-1].height >= last.height and (not last.height or changes.checker.era == entries.checker.era)
        need(in_step, "complete", "the changes of the policy are of an earlier block or another era than the entries")


def _documents(proof: object) -> Iterable[object]:
    if hasattr(proof, "read"):
        proof = proof.read()
    if isinstance(proof, bytes | bytearray):
        proof = decode_text(proof)
    if isinstance(proof, str):
        documents = map(parsed, re.split(r"(?<=\})[ \t\r]*\n\s*(?=\{)", proof))  # within one, a comma stands between two objects
        return [page for item in documents for page in (item if isinstance(item, list) else [item])]
    if not isinstance(proof, Iterable):
        raise mistyped("the proof of a topic", "a list of pages, one page, or an open file, its text or its bytes", proof)
    return [proof] if isinstance(proof, dict) else proof


@dataclass(frozen=True)
class ProvedTopic:
    """A topic up to the block `height` of the `era`, whose `time` is in Unix milliseconds.

    If it is `complete`, these are all its entries, and a `policy` of None proves that it does not exist. If it has a `range`, they are all
    entries of that, with the `initial_policy` before it and the `policy` at its end. Otherwise there is one entry.

    `missing` of the entries have no value. A node may have pruned it, or whoever held the proof may have removed it.
    """

    topic: str
    complete: bool
    count: int
    entries: list[Entry]
    changes: list[Entry]
    policy: Policy | None
    height: int
    time: int
    era: int = 0
    missing: int = 0
    range: Range | None = None
    initial_policy: Policy | None = None


def verify_topic(
    key: str,
    pages: Iterable[object],
    *,
    start: int | None = None,
    to: int | None = None,
    since: date | int | str | None = None,
    until: date | int | str | None = None,
) -> ProvedTopic:
    """Checks what `Topic.prove` returns, or the file that `abad proof --topic` prints: open, or as text or bytes.

    The proof must cover the given range. Without one, the result says what the proof's maker has chosen.
    """
    trusted_key(key)  # None would check no proof
    stated = bounds = wanted = Range._of(start, to, since, until)
    of_entries: _Excerpt | None = None
    of_changes: _Excerpt | None = None
    for page in map(Page, _documents(pages)):
        states = Range._stated_by(page)
        if not of_entries:
            stated, bounds, of_entries = states, wanted or states, _Excerpt(Query(page.topic, offset=page.offset))
        elif not of_changes and page.changes and (bounds or of_entries.pages[-1].end):
            of_changes = _Excerpt(Query(of_entries.pages[0].topic, changes=True, offset=page.offset if bounds else 0))
        (of_changes or of_entries).add(key, page)
    if not of_entries:
        raise invalid("complete", "it has no pages")
    single = not bounds and not of_changes and len(of_entries.pages) == len(of_entries.items) == 1
    need(single or of_changes or (wanted and not stated), "complete", "it is not of a single entry, and lacks the changes of the policy")
    if stated:
        _need_covered(stated, of_entries, of_changes)
    if not single:
        _need_covered(bounds, of_entries, of_changes)

    def within(excerpt: _Excerpt | None) -> list[Entry]:
        return [e for e in excerpt.items if not bounds._below(e.number, e.time) and not bounds._beyond(e)] if excerpt else []

    last, entries, initial = of_entries.pages[-1], within(of_entries), of_changes.policy_before(bounds) if of_changes else None
    changes = [e for e in within(of_changes) if e.block <= last.height]
    return ProvedTopic(
        topic=last.topic,
        complete=not bounds and not single,
        count=last.count,
        entries=entries,
        changes=changes,
        policy=changes[-1].policy if changes else initial,
        height=last.height,
        time=of_entries.checker.time,
        era=of_entries.checker.era,
        missing=sum(e.pruned for e in entries),
        range=bounds or None,
        initial_policy=initial,
    )
