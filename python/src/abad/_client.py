"""The client, and what it does with plain values."""

import re
import uuid
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from math import inf
from numbers import Real
from time import monotonic
from typing import Any, Self, TypeVar

from . import _tls as tls
from ._arguments import flag, mistyped, trim
from ._block import sha
from ._bls import parse_key
from ._cluster import MAX_STATUS, TURN, Call, Cluster, Exhausted, Node, reading
from ._config import Path, is_loopback, parse_addresses, parse_token, read_cluster, read_text
from ._errors import Refused, need
from ._http import Failure, malformed
from ._listing import ListedTopic, list_topics
from ._log import MAX_PAGE, Position, Reader, Value, parse_item, parse_position
from ._topic import Topic, as_bytes
from ._value import ProvedValue, verify_value

T = TypeVar("T")

MAX_RECEIPT, MAX_PROOF = 4 << 10, 40 << 20  # a proof has its value twice, once in base64 of base64
UNPROVED_INDEX = "the value is proved to be in its block, but not at its index"


@dataclass(frozen=True)
class Receipt:
    """Where a value is in the log, on the word of one node."""

    block: int
    index: int
    id: str

    @property
    def position(self) -> str:
        return f"{self.block}.{self.index}"


def parse_id(key: str | uuid.UUID) -> str:
    """Returns the id for an idempotency key, as the nodes derive it."""
    key = str(key) if isinstance(key, uuid.UUID) else key
    key = trim(key) if isinstance(key, str) and key.endswith("\n") else key  # a line that the command has printed
    key = key[1:-1] if isinstance(key, str) and re.fullmatch('".*"', key) else key
    if not isinstance(key, str) or not re.fullmatch("[ -~]{1,128}", key):
        raise ValueError("an id is a UUID, or 1 to 128 characters of printable ASCII")
    if re.fullmatch("[0-9a-f]{32}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", key.lower()):
        return key.lower().replace("-", "")
    digest = bytearray(sha(b"abad/key/v1", key.encode())[:16])
    digest[6], digest[8] = 0x80 | digest[6] & 0x0F, 0x80 | digest[8] & 0x3F  # a UUID of version 8
    return digest.hex()


def _freshness(fresh: bool) -> dict[str, object]:
    return {"fresh": "true"} if flag("fresh", fresh) else {}


def _is_denial(failure: Failure) -> bool:
    return (failure.status, failure.code) == (404, "not_found")


class Client:
    """A cluster, at one address or several. Threads can share a client. It connects when it is first used.

    `cluster` is the path of a cluster.toml, which has the addresses, the key and the members' TLS keys. `urls` and `key` stand in for
    it, or override it. `ca` is the path of certificates to trust in place of the system's. `timeout` is in seconds, for one call, or
    for one page of an iterator.
    """

    def __init__(
        self,
        cluster: Path | None = None,
        *,
        urls: str | Iterable[str] | None = None,
        key: str | None = None,
        token: str | None = None,
        ca: Path | None = None,
        timeout: float = 60,
    ) -> None:
        file = None if cluster is None else read_cluster(cluster)
        members, token, roots = file.members if file else {}, parse_token(token), None if ca is None or ca == "" else read_text(ca)
        addresses = list(members) if urls is None else parse_addresses(urls)
        if not addresses:
            raise ValueError("no address: pass urls, or a cluster.toml whose nodes have an api")
        if isinstance(timeout, bool) or not isinstance(timeout, int | float | Real):
            raise mistyped("timeout", "a number of seconds", timeout)
        if not 0 < timeout < inf:
            raise ValueError("the timeout is a positive number of seconds")
        for address in addresses:
            if token and not address.tls and not is_loopback(address.host):
                raise ValueError(f"{address}: a token requires https: over http, anyone on the network path could read it")
        nodes = [Node(a, tls.context(members.get(a), roots) if a.tls else None, token) for a in addresses]
        key = parse_key(key).hex() if key is not None else file.key if file else None
        self._cluster = Cluster(nodes, file.id if file else "", file.size if file else 0, key, timeout, bool(token))

    def close(self) -> None:
        """Closes the connections. Calls and iterators in other threads fail within seconds."""
        self._cluster.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def topic(self, name: str) -> Topic:
        return Topic(self._cluster, name)

    def topics(self, prefix: str = "", *, fresh: bool = False) -> Iterator[ListedTopic]:
        """Iterates over the topics whose names begin with `prefix`, in the order of their names. The list is not proved."""
        return list_topics(self._cluster, prefix, flag("fresh", fresh))

    def status(self, *, fresh: bool = False) -> dict[str, Any]:
        """Returns the status of one node, which is ready if any is."""
        cluster, call, query = self._cluster, self._cluster.call(), _freshness(fresh)
        with reading():
            return cluster.tour(call, lambda node: cluster.ask(call, node, "/v1/status", query, MAX_STATUS).raw)

    def new_id(self) -> str:
        """Returns an id for a value that is submitted soon. Store it first if a retry must survive a crash."""
        cluster, call = self._cluster, self._cluster.call()
        with reading():
            return cluster.tour(call, lambda _: cluster.new_id(call))

    def submit(self, value: bytes | str, *, id: str | uuid.UUID | None = None) -> Receipt:
        """Puts a value into the log once, and waits until it is there. All attempts have one id.

        Raises `Refused` if the value is not in the log and will not be, and `Unknown` if it may be.
        """
        cluster, call, body = self._cluster, self._cluster.call(), as_bytes(value)
        value_id = "" if id is None else parse_id(id)
        headers = {"Content-Type": "application/octet-stream"} | ({"Abad-Own-Id": "true"} if id is None else {})
        deniers: set[Node] = set()

        def send(node: Node) -> Receipt:
            nonlocal value_id
            cluster.screen(call, node, len(body))
            value_id = headers["Idempotency-Key"] = value_id or cluster.new_id(call)  # by now a node has sent its status
            try:
                answer = cluster.ask(call, node, "/v1/values", {"timeout": f"{call.turn():.3f}s"}, MAX_RECEIPT, body, **headers)
            except Failure as failure:
                if failure.has_status(425):  # the node may reach the id's height in a moment
                    failure.passing = monotonic() < call.began + TURN
                if failure.has_status(410):
                    with suppress(Failure):
                        found = self._value_at(call, node, value_id, {"fresh": "true"})
                        if found and found.value == body:
                            return Receipt(found.block, found.index, value_id)
                        deniers.update([] if found else [node])
                    if len(deniers) >= cluster.needed():
                        raise Refused("the id is too old, and the log does not have it: use a new one", 410, failure.code) from None
                if failure.has_status(409) and id is not None and cluster.several and self._has_other(call, value_id, body):
                    raise Exhausted({node: failure}, sent=True) from None  # another node might take a second value with this id
                raise
            receipt = Receipt(answer.integer("block"), answer.integer("index"), answer.hex("id", 16).hex())
            if receipt.id != value_id or not receipt.block:
                raise malformed("the receipt is not one for this value")
            return receipt

        try:
            return cluster.tour(call, send, writing=True)
        except Exhausted as failed:
            raise cluster.of_write(failed, value_id) from None

    def _has_other(self, call: Call, value_id: str, body: bytes) -> bool:
        short = Call(min(call.turn(), call.left()))
        with suppress(Exhausted):
            found = self._cluster.confirm(short, lambda node: self._value_at(short, node, value_id, {"fresh": "true"}))
            return found is not None and found.value != body
        return False

    def get(self, id: str | uuid.UUID | None = None, *, position: str | None = None, fresh: bool = False) -> Value | None:
        """Returns the first value with an id, or the one at a position. With a key, it is proved.

        None takes the word of f+1 nodes. So does all of a `fresh` read, which misses nothing that was acknowledged before it.
        """
        cluster, call, name = self._cluster, self._cluster.call(), self._name(id, position)
        fresh, key = flag("fresh", fresh), cluster.key and cluster.proving_key(call)

        def value_at(node: Node, query: dict[str, object]) -> Value | None:
            if not key:
                return self._value_at(call, node, name, query)
            found = self._proof_at(call, node, name, query, key)
            if not found:
                return None
            _, proved = found
            need(proved.index_proved, "index", UNPROVED_INDEX)
            return Value(proved.block, proved.index, proved.id, proved.value)

        return self._find(call, value_at, fresh)

    def prove(self, id: str | uuid.UUID | None = None, *, position: str | None = None, fresh: bool = False) -> dict[str, Any]:
        """Returns the checked proof of a value, which `json.dump` can save for `verify_value` and `abad verify`."""
        call, name, more = self._cluster.call(), self._name(id, position), _freshness(fresh)
        with reading():
            key = self._cluster.proving_key(call)
        # A proof needs no second node to agree with it.
        proved = self._find(call, lambda node, query: self._proof_at(call, node, name, query | more, key), fresh=False)
        if not proved:
            raise Refused(f"the log has no value {name}", 404, "not_found")
        return proved[0]

    def log(self, start: str | int = 1, *, follow: bool = False, fresh: bool = False) -> Iterator[Value]:
        """Iterates over the log from a position like "12.3", without a gap or a repeat.

        With `follow` it waits for new values, and for nodes that are down, without a time limit. With `fresh`, f+1 nodes confirm all up to
        the end that the log has when the iteration begins.
        """
        reader, fresh = Reader(self._cluster, parse_position(start)), flag("fresh", fresh)
        return reader.follow(fresh) if flag("follow", follow) else reader.pages(fresh)

    @staticmethod
    def _name(id: str | uuid.UUID | None, position: str | None) -> str | Position:
        if position is None and id is not None:
            return parse_id(id)
        if id is None and position is not None:
            return parse_position(position)
        raise ValueError("pass either an id or a position")

    def _find(self, call: Call, look: Callable[[Node, dict[str, object]], T | None], fresh: bool) -> T | None:
        cluster, deniers = self._cluster, set()
        with reading():
            if fresh:
                return cluster.confirm(call, lambda node: look(node, {"fresh": "true"}))

            def look_at(node: Node) -> T | None:
                found = look(node, {})
                if found is None and cluster.several:  # only a node that is up to date can deny it
                    found = look(node, cluster.latest(call)(node))
                if found is None:
                    deniers.add(node)
                    if len(deniers) < cluster.needed():
                        raise Failure(f"it lacks the value, which {cluster.needed()} nodes must confirm", "unsure", passing=True)
                return found

            return cluster.tour(call, look_at)

    def _value_at(self, call: Call, node: Node, name: str | Position, query: dict[str, object]) -> Value | None:
        try:
            at = name
            if not isinstance(at, Position):
                state = self._cluster.ask(call, node, f"/v1/values/{name}", query, MAX_RECEIPT)
                if state.string("state") == "pending":
                    return None
                at = Position(state.integer("block"), state.integer("index"))
                # The node has that block now. Only another one behind the same address can lack it.
                if query and (found := self._value_at(call, node, at, {})):
                    if found.id != name:
                        raise malformed("it is another value")
                    return found
            item = parse_item(self._cluster.ask(call, node, f"/v1/log/{at}", query, MAX_PAGE))
        except Failure as failure:
            if _is_denial(failure):
                return None
            raise
        if item.at != at or name not in (item.at, item.value.id):
            raise malformed("it is another value")
        return item.value

    def _proof_at(
        self, call: Call, node: Node, name: str | Position, query: dict[str, object], key: str
    ) -> tuple[dict[str, Any], ProvedValue] | None:
        by_position = isinstance(name, Position)
        try:
            document = self._cluster.ask(call, node, f"/v1/{'log' if by_position else 'values'}/{name}/proof", query, MAX_PROOF).raw
        except Failure as failure:
            if _is_denial(failure):
                return None
            raise
        proved = verify_value(key, document)
        need(name in (proved.id, (proved.block, proved.index)), "value", "the proof is of another value")
        need(proved.index_proved or not by_position, "index", UNPROVED_INDEX)
        return document, proved
