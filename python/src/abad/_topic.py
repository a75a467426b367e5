"""Writing and reading a topic."""

import json
import re
import secrets
import time
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from math import inf
from typing import Any

from ._block import sha
from ._cluster import MIN_PAUSE, TURN, Call, Cluster, Exhausted, Node, reading
from ._entry import NONCE, Policy, Signer, is_name, key_bytes, writer_key
from ._errors import Refused
from ._http import Failure, malformed
from ._members import MAX_INTEGER, to_base64
from ._pages import Checker, Entry, Page, Query, verify_topic

MAX_RECEIPTS, MAX_PAGE = 4 << 10, 24 << 20  # a page has about 2 MiB of values, and one entry more


def as_bytes(value: bytes | str) -> bytes:
    data = value.encode() if isinstance(value, str) else bytes(memoryview(value))
    if not data:
        raise Refused("a value has at least one byte", 422, "unprocessable")
    return data


def _count(name: str, n: int, least: int) -> int:
    if type(n) is not int or not least <= n <= MAX_INTEGER:
        raise ValueError(f"{name} is an integer from {least} to 2^53 - 1")
    return n


@dataclass(frozen=True)
class TopicReceipt:
    """An entry counts. `number` is its own, or for a change that of the entry before it."""

    number: int
    block: int
    index: int


class Topic:
    """A named sequence of signed entries. `Client.topic` returns one.

    Reads check the writers' signatures. With a key or several addresses, they also check a proof that no entry is missing or added.
    A `fresh` read misses nothing that was acknowledged before it.
    """

    def __init__(self, cluster: Cluster, name: str) -> None:
        if not isinstance(name, str) or not is_name(name):
            raise ValueError(
                f'{name!r:.300} is no topic: use up to 255 of a-z 0-9 . - _ @ : +, in parts between "/" that are not "." or ".."'
            )
        self._cluster, self.name = cluster, name

    def append(self, value: bytes | str, signer: Signer, *, if_count: int | None = None, id: str | None = None) -> TopicReceipt:
        """Signs an entry and appends it, if the topic has `if_count` entries. With the same `id`, a repeated call is the same entry.

        Raises `Refused` if it does not count, with codes like "condition_failed" and "not_allowed", and `Unknown` if it may.
        """
        condition = "" if if_count is None else f"if-count {_count('if_count', if_count, 0)}\n"
        return self._write(self._cluster.call(), signer, condition, as_bytes(value), id)

    def set_writers(self, writers: Iterable[str], signer: Signer, *, anybody: bool = False) -> TopicReceipt:
        """Replaces the keys that may write besides the owner, who must sign. It creates the topic if there is none."""
        policy = Policy(
            signer.public_key, tuple(dict.fromkeys(map(writer_key, [writers] if isinstance(writers, str) else writers))), anybody
        )
        if not policy.is_valid():
            raise ValueError("a topic has up to 100 writers, or else anybody")
        call = self._cluster.call()
        try:
            changes, _ = self._page(call, Checker(Query(self.name, changes=True, last=1)), fresh=True)
        except Exhausted as failed:
            raise Refused(*failed.facts()) from None
        return self._write(call, signer, f"if-version {changes.count}\n", policy.text(), None)

    def _write(self, call: Call, signer: Signer, condition: str, value: bytes, nonce: str | None) -> TopicReceipt:
        cluster, nonce = self._cluster, secrets.token_hex(16) if nonce is None else nonce
        if not isinstance(nonce, str) or not re.fullmatch(NONCE, nonce):
            raise ValueError("the id of an entry has 1 to 64 of a-z A-Z 0-9 - _")
        try:
            message = f"abad-entry/v1\ncluster {cluster.cluster_id(call)}\ntopic {self.name}\nnonce {nonce}\n{condition}\n".encode() + value
        except Exhausted as failed:
            raise Refused(*failed.facts()) from None
        signed = signer.sign(message)
        entry, digest = to_base64(signed), sha(key_bytes(signer.public_key), message)
        counts = "changed" if condition.startswith("if-version") else "appended"

        def send(node: Node, after: int = 0) -> tuple[str, TopicReceipt]:
            body, query = json.dumps({"entries": [entry], "after": after}).encode(), {"timeout": f"{call.turn():.3f}s"}
            answer = cluster.ask(call, node, "/v1/topics", query, MAX_RECEIPTS, body, **{"Content-Type": "application/json"})
            for r in answer.children("receipts")[:1]:
                if r.string("outcome") == "pending":
                    raise Failure("the entry is not in a block yet", "pending", passing=True)
                if r.hex("digest", 32) == digest and r.string("outcome") in (counts, "condition_failed", "not_allowed"):
                    return r.string("outcome"), TopicReceipt(r.integer("count"), r.integer("block"), r.integer("index"))
            raise malformed("the receipt is not one for this entry")

        def offer(node: Node) -> tuple[str, TopicReceipt]:
            cluster.screen(call, node, len(signed), entry=True)
            return send(node)

        outcome = ""
        try:
            outcome, receipt = cluster.tour(call, offer, writing=True)
            if cluster.several and (condition or outcome != counts):  # one node's lie could make two writers win, or one write twice
                block = receipt.block
                outcome, receipt = cluster.confirm(call, lambda node: send(node, block))
        except Exhausted as failed:
            if outcome:
                failed.sent = failed.held = True
            raise cluster.of_write(failed, nonce, entry=True) from None
        if outcome != counts:
            why = "the condition failed" if outcome == "condition_failed" else "this key is not allowed to write that"
            raise Refused(f"{why}: the topic {self.name!r} has {receipt.number} entries", 409, outcome)
        return receipt

    def entries(
        self, start: int = 1, *, since: datetime | None = None, writer: str | None = None, follow: bool = False, fresh: bool = False
    ) -> Iterator[Entry]:
        """Iterates over the entries from a number or a time on, perhaps of one writer. With `follow` it waits for new ones."""
        if _count("start", start, 1) > 1 and since:
            raise ValueError("start and since cannot be combined")
        key = None if writer is None else writer_key(writer)
        query = Query(self.name, key, start=start if start > 1 else 0, since=since and since.astimezone(UTC))
        return (entry for page in self._pages(query, fresh, follow) for entry in page.entries)

    def last(self, *, fresh: bool = False) -> Entry | None:
        """Returns the last entry, whose number is the topic's count, or None if there is none."""
        entries = next(self._pages(Query(self.name, last=1), fresh)).entries
        return entries[-1] if entries else None

    def prove(self) -> list[dict[str, Any]]:
        """Returns the checked proof of the whole topic or its absence, for `verify_topic`."""
        with reading():
            key = self._cluster.proving_key(self._cluster.call())
        pages = list(self._pages(Query(self.name), key=key))
        pages += self._pages(Query(self.name, changes=True), key=key, least=pages[-1].height)
        documents = [page.document for page in pages]
        verify_topic(key, documents)
        return documents

    def _pages(self, query: Query, fresh: bool = False, follow: bool = False, key: str | None = None, least: int = 0) -> Iterator[Page]:
        checker, wait = Checker(query), follow and not fresh
        while True:
            with reading():
                page, checker = self._page(Call(inf) if wait else self._cluster.call(), checker, fresh and not wait, wait, key, least)
            yield page
            if page.end and not follow:
                return
            wait = wait or page.end

    def _page(
        self, call: Call, checker: Checker, fresh: bool, wait: bool = False, key: str | None = None, least: int = 0
    ) -> tuple[Page, Checker]:
        cluster, q = self._cluster, checker.query
        if not key and (cluster.key or cluster.several):  # else a node could show an entry of its own, or a claim that has lost
            key = cluster.proving_key(call)
        cluster_id = "" if key else cluster.cluster_id(call)
        if fresh and cluster.several:  # the proof then shows that one node's page is up to date
            least = cluster.fresh_height(call)
        latest = (lambda _: {}) if fresh or wait else cluster.latest(call)
        since = q.since and q.since.isoformat()
        options = {"writer": q.writer, "offset": q.offset, "from": q.start, "since": since, "last": q.last, "height": least}
        flags = {"changes": q.changes, "proof": key, "fresh": fresh and not cluster.several}
        query = {name: value for name, value in options.items() if value} | {name: "true" for name, on in flags.items() if on}
        pruned: dict[Node, tuple[int, Page, Checker]] = {}

        def page_at(node: Node) -> tuple[Page, Checker]:
            more = {"wait": f"{call.turn():.3f}s"} if wait else latest(node)
            page = Page(cluster.ask(call, node, f"/v1/topics/{self.name}", {**query, **more}, MAX_PAGE).raw)
            if page.height < least or cluster_id not in ("", page.cluster.hex()):
                raise malformed(f"the page is of another cluster, or of a block before {least}")
            if page.count < checker.count:
                raise Failure("it has fewer entries than were read already", "unavailable", passing=True)
            after = checker.check(key, page)
            missing = [i for i, entry in enumerate(page.entries) if entry.pruned and not q.changes]
            if missing and cluster.several:
                pruned[node] = missing[0], page, after
                call.deadline = min(call.deadline, time.monotonic() + 2 * TURN)  # this page is better than waiting for a node that is down
                raise Failure("it has pruned the values of some entries", "pruned", 410)
            if wait and not page.entries:  # no node can hold entries back for longer than one turn
                quiet.append(node)
            return page, after

        quiet: list[Node] = []
        try:
            found = cluster.tour(call, page_at)
        except Exhausted:
            if not pruned:
                raise
            return max(pruned.values(), key=lambda item: item[0])[1:]
        for node in quiet:
            cluster.leave(node)
            node.move_on()
            time.sleep(MIN_PAUSE)
        return found
