"""Reading the log, by pages and as a stream."""

import re
from collections.abc import Generator, Iterator
from contextlib import closing
from dataclasses import dataclass
from math import inf
from typing import NamedTuple

from . import _fork as fork
from ._arguments import mistyped, shown, trim
from ._cluster import Call, Cluster, Node, reading
from ._http import Answer, Failure, events, malformed

MAX_PAGE, MAX_EVENT = 16 << 20, 12 << 20  # the largest value has 8 MiB, and is in base64


class Position(NamedTuple):
    block: int
    place: int

    def __str__(self) -> str:
        return f"{self.block}.{self.place}"

    def allows(self, found: "Position") -> bool:
        """Tells whether a reader that expects this position can be given that one. Blocks can be empty."""
        return found == self or (found.block > self.block and found.place == 0)


def parse_position(text: str | int) -> Position:
    if isinstance(text, bool) or not isinstance(text, str | int):
        raise mistyped("a position", 'a block, or a text like "12.3"', text)
    match = re.fullmatch(r"([0-9]{1,15})(?:\.([0-9]{1,15}))?", trim(str(text)))
    if not match or not int(match[1]):
        raise ValueError(f'a position is a block from 1 on, and perhaps an index, like "12.3", not {shown(str(text))}')
    return Position(int(match[1]), int(match[2] or 0))


@dataclass(frozen=True)
class Value:
    """A value in the log."""

    block: int
    index: int
    id: str
    value: bytes

    @property
    def position(self) -> str:
        return f"{self.block}.{self.index}"

    @property
    def next(self) -> str:
        """Where to start in order to resume after this value."""
        return f"{self.block}.{self.index + 1}"


class Item(NamedTuple):
    """Readers ask for the nodes' own records too, or those would look like gaps."""

    at: Position
    value: Value
    is_record: bool

    def after(self) -> Position:
        return Position(self.at.block, self.at.place + 1)


def parse_item(m: Answer) -> Item:
    value = Value(m.integer("block"), m.integer("index"), m.hex("id", 16).hex(), m.base64("value"))
    if not value.value:
        raise malformed("a value is empty")
    return Item(Position(value.block, value.index), value, bool(m.string("type")))


def _step(expected: Position, item: Item) -> Position:
    if not expected.allows(item.at):
        raise malformed(f"it has the value at {item.at}, where {expected} is next")
    return item.after()


class Reader:
    def __init__(self, cluster: Cluster, start: Position) -> None:
        self.cluster, self.next = cluster, start
        self.last: Item | None = None

    def _advance(self, item: Item) -> Iterator[Value]:
        self.next, self.last = item.after(), item
        if not item.is_record:
            yield item.value

    def pages(self, fresh: bool) -> Iterator[Value]:
        cluster, height, end = self.cluster, None, False
        with reading():
            if fresh and cluster.several:
                height = cluster.fresh_height(cluster.call())
            while not end:
                items, following, end = self._page(cluster.call(), fresh, height)
                for item in items:
                    yield from self._advance(item)
                self.next = following

    def _page(self, call: Call, fresh: bool, height: int | None) -> tuple[list[Item], Position, bool]:
        start = self.next
        parameters = (lambda _: {"fresh": "true"}) if fresh else self.cluster.latest(call)

        def page_at(node: Node) -> tuple[list[Item], Position, bool]:
            query = {"from": start, "records": "true", "limit": 10_000, **parameters(node)}
            page = self.cluster.ask(call, node, "/v1/log", query, MAX_PAGE)
            items, expected, last = list(map(parse_item, page.children("values"))), start, page.integer("height")
            for item in items:
                expected = _step(expected, item)
            try:
                following = parse_position(page.string("next"))
            except ValueError:
                raise malformed("the page does not say where it continues") from None
            if not expected.allows(following) or (following == start and start.block <= last):
                raise malformed(f"the page from {start} continues at {following}")
            if height is not None:  # on a busy log each node has another end
                items, last = [item for item in items if item.at.block <= height], height
                following = min(following, max(Position(height + 1, 0), start))
            return items, following, following.block > last

        return self.cluster.confirm(call, page_at) if fresh else self.cluster.tour(call, page_at)

    def follow(self, fresh: bool) -> Iterator[Value]:
        """A stream that has been quiet for a while moves to the next node, so that none can hold values back."""
        if fresh:
            yield from self.pages(fresh)
        while True:
            with reading():
                node, stream, item = self.cluster.tour(Call(inf), self._open)
            generation = fork.generation()
            with closing(stream):
                try:
                    while item and not self.cluster.closed.is_set():
                        yield from self._advance(item)
                        item = next(stream, None) if fork.generation() == generation else None  # the stream is the parent's
                except Failure:
                    pass  # if it lasts, it is the first thing that the next stream meets
            self.cluster.leave(node)
            node.move_on()

    def _open(self, node: Node) -> tuple[Node, Generator[Item, None, None], Item | None]:
        try:
            try:
                stream = self._stream(node, self.last)
                return node, stream, next(stream, None)
            except Failure as failure:
                if not failure.has_status(410) or not self.last:
                    raise
                stream = self._stream(node, None)  # the last block has gone, but perhaps not the next one
                return node, stream, next(stream, None)
        except Failure as failure:
            failure.passing |= failure.code == "not_found"  # the node will have that block too
            raise

    def _stream(self, node: Node, again: Item | None) -> Generator[Item, None, None]:
        """Begins with a value that the caller has, to see that it is still the same log. Ends if the node is quiet."""
        query = {"from": again.at if again else self.next, "records": "true"}
        with self.cluster.open(Call(inf), node, "/v1/log/stream", query, MAX_EVENT) as (response, meter):
            for name, data in events(response):
                if name == b"gap":
                    raise Answer.parse(data).refusal(410)
                if name != b"value":
                    continue
                item = parse_item(Answer.parse(data))
                if again and item != again:
                    message = f"it has another value at {again.at}: the cluster went on from a backup, so read the log from its beginning"
                    raise Failure(message, "other_log", 412)
                if not again:
                    _step(self.next, item)
                    yield item
                again = None
                meter.renew()
