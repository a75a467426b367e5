"""Fetching the pages of a topic: docs/topics.md, "What a reader accepts"."""

import time
from collections.abc import Iterator
from contextlib import suppress
from math import inf
from typing import NamedTuple

from ._cluster import MIN_PAUSE, TURN, Call, Cluster, Exhausted, Node
from ._errors import ProofError, Refused
from ._http import Answer, Failure, malformed
from ._pages import MAX_ENTRIES, Checker, Page, Query
from ._range import Range
from ._recency import Block, Statuses

MAX_PAGE = 24 << 20  # a page has about 2 MiB of values, and one entry more
WHOLE = Range()


def behind(height: int, least: int) -> Failure:
    return Failure(f"it is behind: its answer is of block {height}, and the log has reached {least}", "unavailable", passing=True)


class Floor:
    """The oldest block that the answers to one read may be of. Only a client with several addresses has one."""

    def __init__(self, cluster: Cluster, fresh: bool) -> None:
        self.cluster, self.fresh = cluster, fresh
        self.statuses = Statuses([], 1)
        self._least, self._asked = 0, -inf

    def expire(self) -> None:
        self._asked = -inf

    def ask(self, call: Call) -> None:
        self.statuses = Statuses([report.standing for report in self.cluster.survey(call, 0)], self.cluster.needed())

    def renew(self, call: Call) -> None:
        """Gets new statuses, unless the last ones will do."""
        if self.cluster.several and time.monotonic() - self._asked > TURN:
            self.ask(call)
            self._asked = time.monotonic()
            self._least = self.cluster.recency.least(self.statuses, lambda: self.linearizable(call))

    def linearizable(self, call: Call) -> int | None:
        with suppress(Exhausted):
            return self.cluster.fresh_height(Call(min(call.turn(), call.left())))
        return None

    def begin(self, call: Call) -> tuple[int, dict[str, object]]:
        """Returns the height and the parameters that make the first answer of a fresh read linearizable."""
        fresh, self.fresh = self.fresh, False
        if fresh and self.cluster.several:
            return self.cluster.fresh_height(call), {}
        return 0, {"fresh": "true"} if fresh else {}

    def block(self) -> Block:
        seen = self.cluster.recency.seen
        return Block(seen.era, max(self._least, seen.height)) if self.cluster.several else Block()


class Checked(NamedTuple):
    page: Page
    after: Checker
    era: int


class PageReader:
    """Reads one list of a topic, and looks for no value beyond `bounds`. With a `key`, even one trusted node must prove it."""

    def __init__(
        self,
        cluster: Cluster,
        query: Query,
        bounds: Range = WHOLE,
        *,
        fresh: bool = False,
        follow: bool = False,
        key: str | None = None,
        least: int = 0,
    ) -> None:
        self.cluster, self.checker, self.floor = cluster, Checker(query), Floor(cluster, fresh)
        self.follow, self.key, self.least, self.bounds = follow, key, least, bounds
        self.mark: Block | None = None  # the reader's entries are the log's for as long as this block is
        self._count = 0  # of the last page
        self._failed = False  # an attempt has, since the last statuses
        self._past_since = inf  # since when the cluster is known to work, and to be past the time `until`

    def pages(self, call: Call | None = None) -> Iterator[Page]:
        """Each page has the time of one call, unless all share `call`. Raises Exhausted."""
        wait = self.follow and not self.floor.fresh
        while True:
            page = self._next(call or (Call(inf) if wait else self.cluster.call()), wait)
            yield page
            if page.end and not self.follow:
                return
            wait = wait or page.end
            if page.end and self.bounds.until and (final := self._final_height()) is not None:
                self.follow, wait, self.least = False, False, final

    def _final_height(self) -> int | None:
        """Returns a height that has all blocks before `until`, or None if more may come.

        An idle cluster makes no block that shows the time, and a stalled one finishes its blocks late. So the cluster must have worked
        for a turn after that time, by the nodes' clocks.
        """
        cluster, call = self.cluster, Call(inf)
        past = sum(1000 * (time.time() + report.offset) >= self.bounds.until for report in cluster.survey(Call(TURN)))
        height = self.floor.linearizable(call) if past >= cluster.needed() else None
        self._past_since = inf if height is None else min(self._past_since, time.monotonic())
        return height if call.began - self._past_since >= TURN else None

    def _next(self, call: Call, wait: bool) -> Page:
        cluster = self.cluster
        key = self.key or (cluster.proving_key(call) if cluster.key or cluster.several else None)  # else a node could add entries
        cluster_id = "" if key else cluster.cluster_id(call)
        linearizable, parameters = self.floor.begin(call)
        lacking: list[tuple[int, int, Checked]] = []
        quiet: list[Node] = []

        def page_at(node: Node) -> Checked:
            self._review(call)
            more = parameters | ({"wait": f"{call.turn():.3f}s"} if wait else {})
            try:
                checked = self._fetch(call, node, more, key, cluster_id, linearizable)
            except (Failure, ProofError):
                self._failed = True
                raise
            entries = [] if checked.page.changes else checked.page.entries
            missing = [i for i, entry in enumerate(entries) if entry.pruned and not self.bounds._beyond(entry)]
            if missing and cluster.several:
                lacking.append((missing[0], len(lacking), checked))
                call.deadline = min(call.deadline, time.monotonic() + 2 * TURN)  # this page is better than waiting for a node that is down
                raise Failure("it has pruned the values of some entries", "pruned", 410)
            if wait and not checked.page.entries:  # no node can hold entries back for longer than one turn
                quiet.append(node)
            return checked

        self._review(call)
        try:
            checked = cluster.tour(call, page_at)
        except Exhausted:
            if not lacking:
                if self.mark and not cluster.closed.is_set():
                    self._failed = True
                    self._review(Call(call.turn()))
                raise
            checked = max(lacking)[2]
        for node in quiet:
            cluster.leave(node)
            node.move_on()
            time.sleep(MIN_PAUSE)
        self._accept(checked)
        return checked.page

    def _review(self, call: Call) -> None:
        """Gets the statuses that are due, and ends the reader if they show that its entries may be gone."""
        failed, self._failed = self._failed, False
        if failed:
            self.floor.expire()
        self.floor.renew(call)
        if failed and self.mark and not self.cluster.several:
            self.floor.ask(call)
        self._check_mark()

    def _check_mark(self) -> None:
        if self.mark and self.floor.statuses.dropped(self.mark):
            message = "a forced restart has dropped entries that this reader may have read: read the topic from its beginning"
            raise Refused(message, 412, "other_log")

    def _fetch(self, call: Call, node: Node, more: dict[str, object], key: str | None, cluster_id: str, linearizable: int) -> Checked:
        q, floor = self.checker.query, self.floor.block()
        least = max(floor.height, linearizable, self.least)
        options = {"writer": q.writer, "offset": q.offset, "from": q.start, "since": q.since and q.since.isoformat(), "last": q.last}
        options |= {"limit": self._limit(), "height": least, "changes": q.changes and "true", "proof": key and "true"}
        query = {name: value for name, value in options.items() if value} | more
        answer = self.cluster.ask(call, node, f"/v1/topics/{q.topic}", query, MAX_PAGE)
        page = Page(answer.raw)
        if cluster_id not in ("", page.cluster.hex()):
            raise malformed("the page is of another cluster")
        if page.height < least:
            raise behind(page.height, least)
        if page.count < self.checker.count:
            raise Failure("it has fewer entries than were read already", "unavailable", passing=True)
        after = self.checker.check(key, page)
        if not key:
            return Checked(page, after, self._era_of_unproved(call, answer, page))
        if self.cluster.several:
            block = Block(after.era, page.height)
            if block.era < floor.era or self.floor.statuses.dropped(block):
                raise Failure("its page is of an earlier era, or a forced restart has dropped its block", "unavailable", passing=True)
            self.cluster.recency.saw(block)
        return Checked(page, after, after.era)

    def _limit(self) -> int:
        q, to = self.checker.query, self.bounds.to
        known = to and not (q.writer or q.changes or q.since or q.last)  # where the page begins
        return min(max(to - max(q.offset, q.start - 1), 1), MAX_ENTRIES) if known else 0

    def _era_of_unproved(self, call: Call, answer: Answer, page: Page) -> int:
        era = answer.integer("era")
        first_needs_none = era or (page.end and not self.follow)
        if (era and era == self.mark.era) if self.mark else first_needs_none:
            return era
        self.floor.ask(call)
        if not self.floor.statuses.standings:
            raise Failure("it sends no status, which would show the page's era", "unavailable", passing=True)
        self._check_mark()
        return self.floor.statuses.standings[0].provable.era

    def _accept(self, checked: Checked) -> None:
        page, height = checked.page, checked.page.height
        if page.entries and page.end:
            height = page.entries[-1].block
        elif not page.entries and page.count == self._count:
            height = self.mark.height if self.mark else 0
        self.checker, self.mark, self._count = checked.after, Block(checked.era, height), page.count
