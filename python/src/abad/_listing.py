"""The list of topics."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from ._arguments import mistyped
from ._cluster import Call, Cluster, Node, reading
from ._entry import MAX_NAME, Policy, is_name, key_bytes
from ._http import Answer, Failure, malformed
from ._reading import Floor, behind

# A policy can have 100 writers, so this many topics stay within the bounds of an answer.
PAGE, MAX_LIST = 1000, 16 << 20


@dataclass(frozen=True)
class ListedTopic:
    """A topic on the word of one node. `version` is that of its policy."""

    name: str
    count: int
    version: int
    policy: Policy


def _listed(m: Answer) -> ListedTopic:
    p = m.child("policy")
    owner, writers = p.string("owner"), tuple(map(str, p.array("writers")))
    if not all(map(key_bytes, (owner, *writers))):
        raise malformed("a key of a policy is malformed")
    return ListedTopic(m.string("name"), m.integer("count"), m.integer("version"), Policy(owner, writers, p.flag("anybody")))


def list_topics(cluster: Cluster, prefix: str, fresh: bool) -> Iterator[ListedTopic]:
    if not isinstance(prefix, str):
        raise mistyped("prefix", "a text", prefix)
    if len(prefix) > MAX_NAME or not re.fullmatch("[a-z0-9._@:+/-]*", prefix):
        raise ValueError("no topic can begin with this prefix: a name has up to 255 of a-z 0-9 / . - _ @ : +")
    return _topics(cluster, prefix, Floor(cluster, fresh))


def _topics(cluster: Cluster, prefix: str, floor: Floor) -> Iterator[ListedTopic]:
    after, more = "", True
    while more:
        with reading():
            topics, more = _page(cluster, cluster.call(), floor, prefix, after)
        for topic in topics:
            after = topic.name
            yield topic


def _page(cluster: Cluster, call: Call, floor: Floor, prefix: str, after: str) -> tuple[list[ListedTopic], bool]:
    linearizable, parameters = floor.begin(call)

    def page_at(node: Node) -> tuple[list[ListedTopic], bool]:
        floor.renew(call)
        least = max(floor.block().height, linearizable)
        try:
            answer = cluster.ask(call, node, "/v1/topics", {"prefix": prefix, "after": after, "limit": PAGE, **parameters}, MAX_LIST)
            if answer.integer("height") < least:
                raise behind(answer.integer("height"), least)
        except Failure:
            floor.expire()
            raise
        topics, last = list(map(_listed, answer.children("topics"))), after
        for topic in topics:
            if topic.name <= last or not topic.name.startswith(prefix) or not is_name(topic.name):
                raise malformed("a topic does not belong in the list, or not at its place")
            last = topic.name
        if answer.flag("more") and not topics:
            raise malformed("the list makes no progress")
        return topics, answer.flag("more")

    return cluster.tour(call, page_at)
