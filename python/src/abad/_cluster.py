"""Several addresses as one cluster: whom to ask, when to ask again, and how many must agree. The rules are those of the Go client."""

import logging
import random
import secrets
import time
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager
from email.utils import parsedate_to_datetime
from math import inf
from queue import Empty, SimpleQueue
from threading import Condition, Event, Thread
from time import monotonic
from typing import Any, NamedTuple, NoReturn, TypeVar

from urllib3 import HTTPResponse

from . import _fork as fork
from ._bls import KEY_SIZE, is_key, trusted_key
from ._errors import Error, ProofError, Refused, Unavailable, Unknown
from ._http import Answer, Endpoint, Failure, Meter, malformed, read
from ._keys import verify_eras
from ._recency import Recency, Standing, read_standing

T = TypeVar("T")

# Seconds.
TURN = 5.0  # for one node: longer than a block takes under load, and short enough to leave one that hangs
LEAST_TURN = 0.4  # more than a round trip between continents
STRAGGLE = 2.0  # for a status, once another node has sent one
REPORT_AGE, KEY_AGE = 1.0, 10.0
MIN_PAUSE, MAX_PAUSE = 0.05, 2.0
MAX_RETRY_AFTER = 30.0  # for a call without an end, which a faulty node could otherwise keep from the node for good

MAX_STATUS, MAX_ERAS = 1 << 20, 8 << 20  # bytes
FIRST_HEIGHT = 0xFFF << 36  # the time in an id that stands for height 0
TOPIC_RULES = 3  # the first protocol version with topics
HEIGHT_SLACK = 32  # blocks by which nodes can differ that are not behind
CLOCK_SLACK, TIME_ZONES = 2, 15 * 3600  # seconds by which a clock may be wrong, and how far nodes that can all be faulty correct it

log = logging.getLogger("abad")


class Report(NamedTuple):
    """What a node's status says."""

    cluster: str
    nodes: int
    height: int
    ready: bool
    follower: bool
    id_height: int | None  # for new ids, if the log takes heights
    offset: float  # seconds to add to this machine's clock otherwise
    rules: int
    max_value: int
    standing: Standing


class Node(Endpoint):
    report: Report | Failure | None = None
    came = -inf
    asked: float | None = None  # when the request for its status began that is under way
    size = 0  # of the cluster, as it has last said
    cluster = ""  # the last that the client has believed it to be in


class Call:
    """The time of one call."""

    def __init__(self, timeout: float) -> None:
        fork.generation()
        self.began = monotonic()
        self.deadline = self.began + timeout
        self.timeouts: Counter[Node] = Counter()

    def left(self) -> float:
        return self.deadline - monotonic()

    def turn(self) -> float:
        """Returns how long to wait for one node, which leaves time for others."""
        return min(TURN, max(self.left() / 4, LEAST_TURN))


class Exhausted(Exception):
    """No node has done a job. With `sent`, one may have seen it, and with `held`, one may still work on it."""

    def __init__(self, failures: Mapping[Node, Failure], sent: bool = False, held: bool = False, why: str = "") -> None:
        self.failures, self.sent, self.held, self.why = dict(failures), sent, held, why

    def cause(self) -> Failure:
        """Returns the failure that says most."""
        votes = Counter(f.status for f in self.failures.values())
        ranked = sorted(self.failures.values(), key=lambda f: (not f.passing and not _outsider(f), f.status > 0, votes[f.status]))
        return ranked[-1] if ranked else Failure("", "unreachable", passing=True)

    def facts(self) -> tuple[str, int, str, float]:
        cause = self.cause()
        distinct = {failure.message: (node, failure) for node, failure in self.failures.items()}
        first = sorted(distinct.values(), key=lambda item: item[1].message != cause.message)[:4]
        message = "; ".join(([self.why] if self.why else []) + [node.describe(failure) for node, failure in first])
        return message or "timed out", cause.status, cause.code, cause.retry_after

    def of_read(self) -> Error:
        cause = self.cause()
        for failure in self.failures.values():
            if failure.proof:
                return ProofError(self.facts()[0], failure.proof.step, failure.proof.other_signer)
        refused = 300 <= cause.status < 500 and (cause.status == 429 or not cause.passing) and cause.code != "not_found"
        if cause.code == "proxy" and len(self.failures) > 1:  # one address does not speak for those that are down
            refused &= sum(failure.status == cause.status for failure in self.failures.values()) > 1
        return (Refused if refused else Unavailable)(*self.facts())


def _outsider(failure: Failure) -> bool:
    """An address that is no member does not speak for those that are."""
    return failure.code in ("read_only", "other_cluster")


def _match_key(key: str, eras: Answer) -> None:
    try:
        if eras.string("key") != key:
            verify_eras(key, eras.raw)
    except (ProofError, ValueError) as error:
        proof = error if isinstance(error, ProofError) else None
        raise Failure(f"its key does not follow from the client's: {error}", "other_cluster", 412, proof=proof) from None


def _pause(tries: int) -> float:
    return min(MIN_PAUSE * 2.0 ** min(tries, 10), MAX_PAUSE) * random.uniform(1, 1.25)


@contextmanager
def reading() -> Iterator[None]:
    try:
        yield
    except Exhausted as exhausted:
        raise exhausted.of_read() from None


class Cluster:
    def __init__(self, nodes: list[Node], cluster_id: str, size: int, key: str | None, timeout: float, has_token: bool) -> None:
        self.nodes, self.key, self.timeout, self.several = nodes, key, timeout, len(nodes) > 1
        self._faulty = (len(nodes) - 1) // 3
        self.liars = min(len(nodes) - 1, max(1, self._faulty))  # a client with one address trusts it
        self._most = max(len(nodes) - self.liars, self.liars + 1)  # so many can be waited for, and one of them is correct
        self._id, self._size = cluster_id, size
        self._learned_key, self._key_came = "", -inf
        self._unmatched_key = None if cluster_id or self.several else key  # only this says which cluster the one address must be of
        self._has_token = has_token
        self._may_submit = False  # a node has confirmed the token's role
        self._first = 0  # where the next tour begins
        self._changed, self.closed = Condition(), Event()
        self.recency = Recency()
        fork.register(self)

    def after_fork(self) -> None:
        was_closed, self._changed, self.closed = self.closed.is_set(), Condition(), Event()
        if was_closed:
            self.closed.set()
        self.recency.after_fork()
        for node in self.nodes:
            node.asked = None
            node.after_fork()

    def __reduce__(self) -> NoReturn:
        raise TypeError("cannot pickle an abad.Client or its topics, which have connections and a token: make a client in each process")

    def close(self) -> None:
        fork.generation()
        self.closed.set()
        for node in self.nodes:
            node.most_idle = 0  # also for requests that are under way
            node.close()

    def call(self) -> Call:
        return Call(self.timeout)

    # Requests to one node

    def open(
        self, call: Call, node: Node, path: str, query: Mapping[str, object], most: int, body: bytes | None = None, **headers: str
    ) -> AbstractContextManager[tuple[HTTPResponse, Meter]]:
        if cluster := self._id or self._usual_id():
            headers["Abad-Cluster"] = cluster
        held = min(call.turn(), STRAGGLE) if query.keys() & {"timeout", "wait", "fresh"} else 0  # the node takes a turn itself
        wait = (call.turn() + held) * 2 ** min(call.timeouts[node], 3)  # a node that is only slow gets its time in the end
        return node.open(path, query, headers, body, most, wait, call.deadline)

    def ask(
        self, call: Call, node: Node, path: str, query: Mapping[str, object], most: int, body: bytes | None = None, **headers: str
    ) -> Answer:
        with self.open(call, node, path, query, most, body, **headers) as (response, _):
            return Answer.parse(read(response, most))

    # What the nodes say about themselves

    def _report(self, node: Node, early: bool) -> Report:
        wait = 3 * TURN if isinstance(node.report, Failure) and node.report.timed_out else TURN
        # Nobody waits for an early one, so it leaves the open connection to the caller's request.
        with node.open("/v1/status", {}, {}, None, MAX_STATUS, wait, monotonic() + 4 * TURN, spare=int(early)) as (response, _):
            s = Answer.parse(read(response, MAX_STATUS))
            if not s.integer("nodes"):
                raise malformed("it is not a node's status")
        node.checked = True
        if not s.flag("ready"):
            node.move_on()
        if self.key and self.several and not self._id:  # the key tells which addresses are of the right cluster
            with node.open("/v1/eras", {}, {}, None, MAX_ERAS, wait, monotonic() + 4 * TURN) as (eras, _):
                document = Answer.parse(read(eras, MAX_ERAS))
            _match_key(self.key, document)
        height, id_time, skew = s.integer("height"), s.integer("id_time"), s.raw.get("skew_s", 0)
        try:
            now = id_time / 1000 or parsedate_to_datetime(response.headers.get("Date", "")).timestamp() - skew
        except (ValueError, TypeError, OverflowError):
            now = time.time()
        offset = now - time.time() if CLOCK_SLACK < abs(now - time.time()) < FIRST_HEIGHT else 0
        rules = s.integer("rules")
        id_height = height + s.integer("behind") if rules >= 2 and not id_time else None
        cluster, follower = s.hex("cluster", 32).hex(), s.raw.get("node") == -1
        node.sends_codes, nodes = rules >= TOPIC_RULES, s.integer("nodes")
        return Report(cluster, nodes, height, s.flag("ready"), follower, id_height, offset, rules, s.integer("max_value"), read_standing(s))

    def _refresh(self, node: Node, early: bool) -> None:
        report: Report | Failure
        try:
            report = self._report(node, early)
        except Failure as failure:
            report = failure
        with self._changed:
            if isinstance(report, Report) and node.cluster and report.cluster not in (node.cluster, self._id or self._usual_id()):
                # It gets no vote, or a client that is not sure of its cluster yet would follow the addresses to another one.
                report = Failure(f"it is in cluster {report.cluster[:8]}, and was in {node.cluster[:8]}", "other_cluster", 412)
            node.cluster = report.cluster if isinstance(report, Report) else node.cluster
            node.report, node.came, node.asked = report, monotonic(), None
            node.size = report.nodes if isinstance(report, Report) else node.size
            usual = self._usual_id()
            if not self._id and sum(r.cluster == usual for r in self._reports()) >= max(len(self.nodes) // 2 + 1, self.needed()):
                self._id = usual  # addresses change hands, so the client stays with this cluster
            self._changed.notify_all()

    def _reports(self, since: float = -inf) -> list[Report]:
        return [report for node in self.nodes if isinstance(report := node.report, Report) and node.came > since]

    def _usual_id(self) -> str:
        """Returns the cluster of most addresses, or nothing for a tie."""
        (usual, votes), (_, rival), *_ = [*Counter(r.cluster for r in self._reports()).most_common(), ("", 0), ("", 0)]
        return usual if votes > rival else ""

    def survey(self, call: Call, age: float = REPORT_AGE) -> list[Report]:
        """Returns the reports of this cluster's nodes that are no older than `age`. All callers share the requests."""
        since = monotonic() - age
        with self._changed:
            for node in self.nodes:
                if node.asked is None and node.came <= since + age / 2:  # a busy client never has to wait
                    node.asked = monotonic()
                    Thread(target=self._refresh, args=(node, node.came > since), name="abad status", daemon=True).start()
            while True:
                heard = self._reports(since)
                awaited = [n for n in self.nodes if n.came <= since]
                alike = len(heard) >= len(self.nodes) - self._faulty and len({(r.cluster, r.nodes) for r in heard}) == 1
                ends = [n.asked + STRAGGLE for n in awaited if n.asked is not None and not isinstance(n.report, Failure)]
                if not age and len(heard) < self._most:  # or a faulty node could pass off an old answer by being the first
                    hopeful = [n for n in awaited if not (isinstance(n.report, Failure) and n.report.timed_out)]
                    ends += [n.asked + call.turn() for n in hopeful if n.asked is not None]
                wait = min(call.left(), max(ends, default=0) - monotonic() if heard else TURN)
                if alike or not awaited or wait <= 0:
                    return [r for r in heard if r.cluster == (self._id or self._usual_id())]
                self._changed.wait(wait)

    def needed(self) -> int:
        """Returns f+1 of the cluster, which can have more nodes than the client knows."""
        size = max(self._size, sorted((node.size for node in self.nodes), reverse=True)[self._faulty])
        return 1 + max(self.liars, (size - 1) // 3) if self.several else 1

    def _vet(self, call: Call, node: Node) -> None:
        """Keeps a job from a node whose status gives a reason."""
        with self._changed:
            if (asked := node.asked) is not None and not isinstance(node.report, Report):
                self._changed.wait_for(lambda: node.asked != asked, min(asked + STRAGGLE - monotonic(), call.turn()))
        report = node.report
        if report is None:
            raise Failure("no answer: timed out", "unreachable", passing=True, sent=False)
        if isinstance(report, Failure):
            raise Failure(**{**vars(report), "sent": False})
        if report.cluster != (self._id or self._usual_id()):
            message = f"it is in cluster {report.cluster[:8]}, and the client or its other addresses are not"
            raise Failure(message, "other_cluster", 412, sent=False)

    def _attempt(self, call: Call, node: Node, job: Callable[[Node], T]) -> T:
        self._vet(call, node)
        try:
            return job(node)
        except Failure as failure:
            call.timeouts[node] += failure.timed_out
            raise
        except ProofError as error:
            raise Failure(str(error), "invalid_proof", proof=error) from None

    def new_id(self, call: Call) -> str:
        """Returns a version 7 UUID with the log's height or the nodes' time, which faulty nodes cannot move past the correct ones'."""
        heard = self.survey(call) or self._reports()
        heights = sorted(r.id_height for r in heard if r.id_height is not None)
        height = heights[-1 - self.liars] if len(heights) > self.liars else None
        agreed = height is not None and len(heights) == len(heard) and heights[-1] <= height + HEIGHT_SLACK
        if height is not None and (agreed or len(heard) > 2 * self.liars):
            born = FIRST_HEIGHT + min(height, 2**36 - 1)
        else:
            offsets = sorted([r.offset for r in heard] + ([0] if not heard or self.liars < len(heard) <= 2 * self.liars else []))
            offset = offsets[len(offsets) // 2]
            now = time.time() + (offset if len(heard) > self.liars or abs(offset) <= TIME_ZONES else 0)
            born = min(max(int(1000 * now), 1), FIRST_HEIGHT - 1)
        return f"{born << 80 | 7 << 76 | secrets.randbits(12) << 64 | 2 << 62 | secrets.randbits(62):032x}"

    # One node after the other

    def leave(self, node: Node) -> None:
        if self.nodes[self._first] is node:
            self._first = (self.nodes.index(node) + 1) % len(self.nodes)

    def _unfit(self, node: Node, writing: bool) -> bool:
        report, asked = node.report, node.asked
        hangs = asked is not None and monotonic() - asked > STRAGGLE
        return not isinstance(report, Report) or not report.ready or hangs or (writing and report.follower)

    def _settled(self) -> bool:
        """Reports whether a read needs no new status: there is no other address to choose, and this one has not changed hands."""
        node, report = self.nodes[0], self.nodes[0].report
        alone = not self.several and not node.has_choice()
        return alone and isinstance(report, Report) and report.cluster == self._id and node.unchanged()

    def tour(self, call: Call, job: Callable[[Node], T], writing: bool = False) -> T:
        """Takes a job to one node after the other, in rounds, until one does it, enough refuse it, or the time is up."""
        failures: dict[Node, Failure] = {}
        due = dict.fromkeys(self.nodes, 0.0)  # of the nodes that may still do it
        tries: Counter[Node] = Counter()
        sent, held, alive, why = False, False, monotonic(), ""
        while due and max(min(due.values()), monotonic()) < call.deadline:
            if self.closed.wait(max(min(due.values()) - monotonic(), 0)):
                why = "the client is closed"
                break
            if writing or failures or not self._settled():
                self.survey(call)
            began, order = monotonic(), self.nodes[self._first :] + self.nodes[: self._first]
            node = min((n for n in order if n in due), key=lambda n: (max(due[n], began), tries[n], self._unfit(n, writing)))
            if began >= call.deadline and failures:
                break
            try:
                result = self._attempt(call, node, job)
            except Failure as f:
                log.info("%s", node.describe(f))
                self.leave(node)
                if not f.timed_out or node not in failures or call.left() > 0:  # the call's end says nothing of the node
                    failures[node] = f
                sent, tries[node] = sent or f.sent, tries[node] + 1
                held = held or (f.sent and (not 300 <= f.status < 500 or f.status in (408, 425)))
                alive = monotonic() if f.code == "pending" or f.status == 429 else alive
                asked = f.retry_after if call.deadline < inf else min(f.retry_after, MAX_RETRY_AFTER)
                due[node] = max(began + _pause(tries[node] - 1), monotonic() + asked)
                if not f.passing:
                    del due[node]
                # A faulty node can refuse anything, so a few refusals end the job only if the others stay silent.
                refusals = sum(n not in due and not _outsider(failures[n]) for n in failures)
                late = call.deadline < inf and monotonic() - alive > TURN
                if len(failures) == len(self.nodes) and (refusals >= self._most or (refusals and late)):
                    break
            else:
                self._first = self.nodes.index(node)
                return result
        raise Exhausted(failures, sent, held, why)

    def screen(self, call: Call, node: Node, size: int, entry: bool = False) -> None:
        """Keeps a write from a node that is known to refuse it, so that the usual mistakes have a certain outcome."""
        if key := self._unmatched_key:
            try:
                _match_key(key, self.ask(call, node, "/v1/eras", {}, MAX_ERAS))
            except Failure as failure:
                failure.sent = False
                raise
            self._unmatched_key = None
        report = node.report
        if not self.several or not isinstance(report, Report):
            return
        if report.follower:
            raise Failure("it is a read-only follower", "read_only", 403, sent=False)
        if entry and report.rules < TOPIC_RULES:
            raise Failure(f"this cluster has no topics, which need protocol version {TOPIC_RULES}", "no_topics", 501, sent=False)
        if 0 < report.max_value < size:
            raise Failure(f"the write is too large: {size} bytes, and the limit is {report.max_value}", "too_large", 413, sent=False)
        if not self._has_token or self._may_submit:
            return
        try:  # the status does not show the token's role. An empty value finds that out, and no block can have it
            self.ask(call, node, "/v1/values", {}, MAX_STATUS, b"", **{"Content-Type": "application/octet-stream"})
        except Failure as failure:
            if failure.status in (0, 401, 403, 407) or (failure.code == "proxy" and failure.passing):
                failure.sent = False
                raise
            self._may_submit |= failure.has_status(422)

    def of_write(self, failed: Exhausted, write_id: str, entry: bool = False) -> Error:
        """Of several nodes, a faulty one can log a write that it has seen, whatever all answer, unless the log rules it out."""
        message, status, code, retry_after = failed.facts()
        if status == 403:
            self._may_submit = False
        invalid = entry and sum(f.code == "bad_entry" for f in failed.failures.values()) >= self.needed()
        certain = invalid if self.several else not failed.held and status != 410
        if not failed.sent or certain:
            return Refused(message, status, code, retry_after)
        return Unknown(f"the write with the id {write_id!r} may or may not be in the log: {message}", status, code, retry_after, write_id)

    def latest(self, call: Call) -> Callable[[Node], dict[str, object]]:
        """Returns the parameters for reading the end of the log at a node: one that may be behind has to catch up first."""
        if not self.several:
            return lambda _: {}
        began, heard = monotonic(), self.survey(call, 0)

        def parameters(node: Node) -> dict[str, object]:
            report = node.report
            level = isinstance(report, Report) and report.ready and all(report.height >= r.height for r in heard)
            return {} if level and node.came > began and sum(r.ready for r in heard) > 1 else {"fresh": "true"}

        return parameters

    # All nodes at once

    def canvass(self, call: Call, job: Callable[[Node], T], enough: Callable[[dict[Node, T], int], bool]) -> None:
        """Asks all nodes until their last answers are enough, given how many it takes to include a correct one."""
        self.survey(call)
        replies: SimpleQueue[tuple[Node, Any]] = SimpleQueue()
        answers: dict[Node, T] = {}
        failures: dict[Node, Failure] = {}
        tries: Counter[Node] = Counter()
        busy, idle, over = set(), [], Event()

        def visit(node: Node, pause: float) -> None:
            if not over.wait(pause):
                try:
                    if isinstance(node.report, Failure):
                        self.survey(call)
                    replies.put((node, self._attempt(call, node, job)))
                except Exception as error:
                    replies.put((node, error))

        def start(node: Node, retry_after: float = 0) -> None:
            pause = max(_pause(tries[node] - 1), retry_after) if tries[node] else 0
            if pause < call.left():
                tries[node] += 1
                busy.add(node)
                Thread(target=visit, args=(node, min(pause, 86400)), name="abad read", daemon=True).start()

        try:
            for node in self.nodes:
                start(node)
            while len(busy | answers.keys()) >= self.needed() and busy and call.left() > 0 and not self.closed.is_set():
                try:
                    node, reply = replies.get(timeout=min(max(call.left(), 0), TURN))
                except Empty:
                    continue
                busy.remove(node)
                if isinstance(reply, Failure):
                    log.info("%s", node.describe(reply))
                    failures[node] = reply
                    if reply.passing:
                        start(node, reply.retry_after)
                    continue
                if isinstance(reply, Exception):
                    raise reply
                answers[node] = reply
                failures.pop(node, None)
                if enough(answers, self.needed()):
                    return
                idle.append(node)
                while idle and len(answers) >= self.needed():  # correct nodes differ only for a moment
                    start(idle.pop())
        finally:
            over.set()
        if self.needed() > len(self.nodes):
            why = f"{self.needed()} nodes must confirm this, but the client knows {len(self.nodes)}: list more, or one that you trust"
            raise Exhausted({}, why=why)
        raise Exhausted(failures, why=f"{self.needed()} nodes must agree, and {len(answers)} have answered" if self.several else "")

    def confirm(self, call: Call, job: Callable[[Node], T]) -> T:
        """Returns an answer that f+1 nodes give."""
        if not self.several:
            return self.tour(call, job)
        agreed: list[T] = []

        def enough(answers: dict[Node, T], needed: int) -> bool:
            said = list(answers.values())
            agreed.extend(answer for answer in said if said.count(answer) >= needed)
            return bool(agreed)

        self.canvass(call, job, enough)
        return agreed[0]

    def fresh_height(self, call: Call) -> int:
        """Returns a height that the log has had during the call: f+1 nodes have said at most that, and f+1 at least that."""
        firsts: dict[Node, int] = {}
        found: list[int] = []

        def enough(lasts: dict[Node, int], needed: int) -> bool:
            for node, height in lasts.items():
                firsts.setdefault(node, height)
            found[:] = sorted(firsts.values())[needed - 1 : needed]
            return bool(found) and found[0] <= sorted(lasts.values())[-needed]

        self.canvass(call, lambda node: self.ask(call, node, "/v1/status", {"fresh": "true"}, MAX_STATUS).integer("height"), enough)
        return found[0]

    def cluster_id(self, call: Call) -> str:
        """One node's word is not enough, or it could have entries signed for another cluster."""
        if not self._id:
            self.survey(call)  # the statuses usually settle it
        self._id = self._id or self.confirm(call, lambda node: self.ask(call, node, "/v1/status", {}, MAX_STATUS).hex("cluster", 32).hex())
        return self._id

    def proving_key(self, call: Call) -> str:
        """Returns the caller's key, or else the one that f+1 nodes name."""

        def key_of(node: Node) -> str:
            key = self.ask(call, node, "/v1/eras", {}, MAX_ERAS).hex("key", KEY_SIZE)
            if not is_key(key):
                raise malformed("its key is invalid")
            return key.hex()

        if self.key:
            return trusted_key(self.key).hex()
        if monotonic() - self._key_came > KEY_AGE:
            try:
                self._learned_key = self.confirm(Call(call.turn()) if self._learned_key else call, key_of)
            except Exhausted:
                if not self._learned_key:  # proofs have the links from that to any later one
                    raise
            self._key_came = monotonic()
        return self._learned_key
