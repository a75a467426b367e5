"""The pages of a topic: docs/proofs.md, from "Records and lists" to "A page"."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from functools import cache

from . import _cbor as cbor
from . import _ed25519 as ed25519
from ._block import ZERO, left_of, read_header, sha
from ._bls import trusted_key
from ._entry import HEADER, NO_KEY, Policy, is_name, key_bytes, parse_armor, signed_bytes
from ._errors import invalid, need
from ._keys import Signed, check_signer, read_links
from ._members import MAX_INTEGER, Members, utf8

MAX_ENTRIES = 1000
LIST, BRANCH = 72, 1 + 16 * 32  # sizes in the map
TIME_AT, NUMBER_AT = 80, 88  # in a record
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


@dataclass(frozen=True)
class Entry:
    """An entry of a topic. `time` is in Unix milliseconds. If it is `pruned`, its value is gone, and `value` is None.

    `policy` is the one that it has set, and a `change` does nothing else.
    """

    number: int
    value: bytes | None
    writer: str
    pruned: bool
    block: int
    index: int
    time: int
    digest: str
    change: bool
    policy: Policy | None

    def _record(self, topic: str) -> bytes:
        numbers = b"".join(n.to_bytes(8) for n in (self.block, self.index, self.time, self.number))
        tail = bytes([self.change, len(topic)]) + topic.encode() + (self.policy.text() if self.policy else b"")
        return bytes.fromhex(self.digest) + key_bytes(self.writer) + numbers + tail


def _key(text: object) -> str:
    if text is None:
        return NO_KEY
    if not isinstance(text, str) or not key_bytes(text):
        raise invalid("encoding", "a writer's key is malformed")
    return text


def _policy(m: Members) -> Policy:
    return Policy(_key(m.raw.get("owner")), tuple(map(_key, m.array("writers"))), m.flag("anybody"))


def _entry(m: Members) -> Entry:
    return Entry(
        number=m.integer("number"),
        value=m.base64("value") or (None if m.flag("pruned") else b""),
        writer=_key(m.raw.get("writer")),
        pruned=m.flag("pruned"),
        block=m.integer("block"),
        index=m.integer("index"),
        time=m.integer("time"),
        digest=m.hex("digest", 32).hex(),
        change=m.flag("change"),
        policy=_policy(m.child("policy")) if m.has("policy") else None,
    )


class Page:
    """A page as a node has sent it. Only a `Checker` says whether it is true."""

    def __init__(self, document: object) -> None:
        m = Members(document)
        need(len(m.array("entries")) <= MAX_ENTRIES, "encoding", f"the page has more than {MAX_ENTRIES} entries")
        self.document, self.cluster, self.topic = m.raw, m.hex("cluster", 32), m.string("topic")
        self.writer, self.changes = _key(m.raw["writer"]) if m.has("writer") else None, m.flag("changes")
        self.height, self.count, self.offset = m.integer("height"), m.integer("count"), m.integer("offset")
        self.named, self.proof = m.string("key"), m.base64("proof")
        self.entries = [_entry(e) for e in m.children("entries")]
        self.signatures = [(e.string("header"), e.string("signature")) for e in m.children("entries")]
        self.next = self.offset + len(self.entries)
        self.end = self.next >= self.count
        need(is_name(self.topic), "encoding", "no topic can have this name")
        need(not (self.changes and self.writer), "encoding", "the page is of two lists")

    def check_entry(self, e: Entry, header: str, armor: str) -> None:
        what = f"entry {e.number}"
        need(e.change or not e.policy or (e.number == 1 and e.policy == Policy(e.writer)), "entry", f"{what} cannot have set this policy")
        if e.pruned and not (header or e.value or armor):
            return
        key, message, lines = key_bytes(e.writer), utf8(header) + (e.value or b""), HEADER.fullmatch(header)
        signature = parse_armor(armor, key)
        if not (lines and signature and e.value and e.writer != NO_KEY and int(lines[4] or 0) <= MAX_INTEGER):
            raise invalid("entry", f"{what} is malformed")
        cluster, topic, condition, number = lines.groups()
        need(not e.pruned and sha(key, message).hex() == e.digest, "entry", f"{what} does not match its digest")
        need(cluster == self.cluster.hex() and topic == self.topic, "entry", f"{what} is signed for another cluster or topic")
        sets_policy = e.policy and e.policy.is_valid() and e.value == e.policy.text()
        need(e.change == (condition == "version") and (sets_policy or not e.change), "entry", f"{what} is not the change that is signed")
        need(condition != "count" or int(number) + 1 == e.number, "entry", f"{what} is signed for another number")
        need(ed25519.verify(key, signed_bytes(message), signature), "entry", f"{what} is not signed by its writer")

    def list_id(self) -> bytes:
        kind, name = b"c" if self.changes else b"w" if self.writer else b"e", self.topic.encode()
        return sha(name)[:3] + sha(kind, key_bytes(self.writer or NO_KEY), name)[3:]


class Proof:
    def __init__(self, r: cbor.Reader) -> None:
        m = cbor.Map(r)
        head = m.required(cbor.Map)
        self.header, self.root, self.certificate = head.required(read_header), head.required(cbor.digest), head.required(cbor.blob)
        self.links = head.end(head.optional_array(read_links))
        self.nodes, self.hashes = m.optional_array(cbor.array(cbor.blob)), m.optional_array(cbor.array(cbor.digest))
        self.before = m.end(m.optional(cbor.blob, b""))

    def look_up(self, list_id: bytes) -> tuple[int, bytes]:
        """Returns the length and the root of a list."""
        found, want, digits = (0, ZERO), self.root, list_id.hex()
        for depth, node in enumerate(self.nodes):
            need(want != ZERO and sha(node) == want, "list", "the path does not lead from the signed root")
            if node[:1] == b"\1" and len(node) == BRANCH and depth < len(digits):
                want = node[1 + 32 * int(digits[depth], 16) :][:32]
                continue
            need(node[:1] == b"\0" and len(node) % LIST == 1, "list", "a node of the map is malformed")
            lists = (node[at : at + LIST] for at in range(1, len(node), LIST))
            found, want = next(((int.from_bytes(item[32:40]), item[40:]) for item in lists if item[:32] == list_id), found), ZERO
        need(want == ZERO, "list", "the path is too short")
        return found

    def check_range(self, count: int, root: bytes, first: int, records: list[bytes]) -> Callable[[int, int], bytes]:
        """Checks that a list has these records from index `first` on. Returns the function that hashes its subtrees."""
        hashes = iter(self.hashes)

        @cache
        def subtree(begin: int, end: int) -> bytes:
            if begin == end:
                return ZERO
            if end <= first or begin >= first + len(records):
                given = next(hashes, b"")
                need(given, "range", "hashes are missing")
                return given
            if end - begin == 1:
                return sha(b"\0", records[begin - first])
            middle = begin + left_of(end - begin)
            return sha(b"\1", subtree(begin, middle), subtree(middle, end))

        need(subtree(0, count) == root and next(hashes, None) is None, "range", "the entries are not those of the signed list")
        return subtree


@dataclass(frozen=True)
class Query:
    """The parameters of GET /v1/topics/NAME, where `start` is "from". At most one of the last four is set."""

    topic: str
    writer: str | None = None
    changes: bool = False
    offset: int = 0
    start: int = 0
    since: datetime | None = None
    last: int = 0

    def skips(self, number: int, time: int) -> bool:
        return number < self.start or (self.since is not None and 1000 * time < (self.since - EPOCH) // timedelta(microseconds=1))


@dataclass(frozen=True)
class Checker:
    """What the next page must answer, and what the earlier ones have shown. Era and time are those of the last proof."""

    query: Query
    count: int = 0
    position: tuple[int, int] = (-1, -1)
    root: bytes = b""
    era: int = 0
    time: int = 0

    def check(self, key: str | None, page: Page) -> "Checker":
        """Returns the checker for the page after this one. Without a key it checks only the numbers and the writers' signatures."""
        trusted = b"" if key is None else trusted_key(key)
        proof = cbor.decode(Proof, page.proof, "encoding") if trusted else None
        self._check_order(page)
        for entry, (header, armor) in zip(page.entries, page.signatures, strict=True):
            page.check_entry(entry, header, armor)
        after = self._check_proof(trusted, page, proof) if proof else self
        if page.entries:
            after = replace(after, count=max(after.count, page.next), position=(page.entries[-1].block, page.entries[-1].index))
        if page.entries or self.query.last:
            after = replace(after, query=Query(page.topic, page.writer, page.changes, page.next))
        return after

    def _check_order(self, page: Page) -> None:
        q, whole = self.query, not page.writer and not page.changes
        need((page.topic, page.writer, page.changes) == (q.topic, q.writer, q.changes), "order", "the page is of another topic or list")
        need(page.count >= self.count, "order", f"the list has shrunk from {self.count} entries to {page.count}")
        if q.last:
            begin = max(page.count - q.last, 0)
        elif q.start and whole:
            begin = min(q.start - 1, page.count)
        else:
            begin = page.offset if q.start or q.since else min(q.offset, page.count)
        need(page.offset == begin and page.next <= page.count and (page.entries or page.end), "order", "the page has another range")
        position = self.position
        for place, e in enumerate(page.entries, page.offset + 1):
            belongs = (e.number == place or not whole) and page.writer in (None, e.writer) and (e.policy if page.changes else not e.change)
            need(belongs and not q.skips(e.number, e.time), "order", f"entry {e.number} does not belong at place {place} of the list")
            need(position < (e.block, e.index), "order", f"entry {e.number} is not after the one before it in the log")
            position = e.block, e.index

    def _check_proof(self, trusted: bytes, page: Page, proof: Proof) -> "Checker":
        q, header, before = self.query, proof.header, proof.before
        need((header.height, header.cluster) == (page.height, page.cluster), "block", "the head is of another block or cluster")
        count, root = proof.look_up(page.list_id())
        need(count == page.count, "range", f"the list has {count} entries, not {page.count}")
        need(bool(page.offset) == bool(before), "range", "the record before the entries is missing, or there can be none")
        records = ([before] if before else []) + [e._record(page.topic) for e in page.entries]
        subtree = proof.check_range(count, root, max(page.offset - 1, 0), records)
        need(self.root in (b"", subtree(0, page.offset)), "range", "the page continues other entries: has there been a forced restart?")
        if before and (q.start or q.since):
            number, time = (int.from_bytes(before[at : at + 8]) for at in (NUMBER_AT, TIME_AT))
            need(q.skips(number, time), "range", "the page leaves out the entry before it")
        check_signer(trusted, proof.links, Signed(page.named, b"abad/topics/v1" + header.hash + proof.root, proof.certificate))
        return replace(self, count=count, root=subtree(0, page.next) if page.entries else self.root, era=header.era, time=header.time)
