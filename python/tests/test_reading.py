"""The corners of docs/topics.md, "What a reader accepts", for which real nodes would need many forced restarts."""

import pickle
import unittest
from threading import Event
from typing import Any

from test_client import STATUS, Case, answer, error

import abad
from abad._http import Answer
from abad._recency import Block, Recency, Statuses, read_standing

WRITER = abad.Signer.generate().public_key


def statuses(*documents: dict[str, Any]) -> Statuses:
    return Statuses([read_standing(Answer({"ready": True, "era": 1, **document})) for document in documents], needed=2)


def page(number: int, block: int, **more: object) -> list[bytes]:
    """Returns a page with the last entry, which has no value and so needs no signature."""
    entry = {"number": number, "block": block, "writer": WRITER, "pruned": True}
    head = {"cluster": STATUS["cluster"], "topic": "a", "height": block, "count": number, "offset": number - 1}
    return answer({**head, "entries": [entry], **more})


class Rule(unittest.TestCase):
    def test_reported(self) -> None:
        self.assertEqual(statuses({"height": 900}, {"height": 9}, {"height": 8}).reported(), 9)
        self.assertEqual(statuses({"height": 900}).reported(), 0)
        for unable in {"node": -1}, {"ready": False}, {"topics": {"signed": 4, "trouble": "damaged"}}:
            self.assertEqual(statuses({"height": 9}, {"height": 9, "topics": {"signed": 4}, **unable}).reported(), 4)
        restarted = {"height": 6, "era": 2, "ended": ["5:ab"]}
        self.assertEqual(statuses({"height": 9}, {"height": 9}, restarted, restarted).reported(), 6)

    def test_dropped(self) -> None:
        back = {"ended": ["20:ab", "5:cd"]}  # the restart went back into the first era
        dropped = statuses(back, back).dropped
        self.assertEqual([dropped(Block(*b)) for b in [(0, 0), (1, 5), (1, 6), (2, 21), (3, 6)]], [False, False, True, True, False])
        self.assertFalse(statuses(back, {}, {}).dropped(Block(1, 6)))

    def test_what_the_client_remembers(self) -> None:
        recency, level = Recency(), statuses({"height": 7}, {"height": 7})
        recency.wrote(1000)
        self.assertEqual(recency.least(level, lambda: None), 1000)

        def with_another_receipt() -> int:
            recency.wrote(9)
            return 8

        self.assertEqual(recency.least(level, with_another_receipt), 8)
        self.assertEqual(recency.least(level, lambda: 9), 9)
        self.assertEqual(recency.least(level, lambda: None), 9)
        recency.saw(Block(1, 50))
        recency.least(statuses({"ended": ["5:ab"]}, {"ended": ["5:ab"]}), lambda: 6)
        self.assertEqual(recency.seen, Block())


class OneAddress(Case):
    def follow(self, second: list[bytes], ended: str, **first: object) -> int:
        status, pages = {**STATUS, "era": 1}, iter([page(1, 10, **first)])
        entries = self.client(self.serve(lambda _: next(pages, second), status)).topic("a").entries(follow=True)
        next(entries)
        status.update(era=2, ended=[ended])
        return next(entries).number

    def test_a_follower_notices_a_forced_restart(self) -> None:
        for name, second, first in (
            ("another era", page(2, 12, era=2), {"era": 1}),
            ("a node of 0.4.0", page(2, 12), {}),
            ("fewer entries", page(1, 9, count=0, entries=[]), {"era": 1}),
            ("another order", page(2, 9, era=2), {"era": 1}),
        ):
            with self.subTest(name), self.assertRaisesRegex(abad.Refused, "forced restart") as caught:
                self.follow(second, "9:ab", **first)
            self.assertEqual(caught.exception.code, "other_log")

    def test_a_follower_outlasts_a_restart_that_drops_nothing_of_it(self) -> None:
        self.assertEqual(self.follow(page(2, 12, era=2), "10:ab", era=1, height=11), 2)

    def test_a_last_value_that_is_gone(self) -> None:
        topic = self.client(self.serve(lambda _: page(1, 10))).topic("a")
        last, (same,) = pickle.loads(pickle.dumps(topic.last())), topic.entries()
        self.assertEqual((last.number, last.pruned, same.value), (1, True, None))
        self.assertEqual((last, repr(last), hash(last)), (same, repr(same), hash(same)))
        with self.assertRaises(abad.Refused) as caught:
            _ = last.value
        self.assertEqual((caught.exception.status, caught.exception.code), (410, "pruned"))


class Listing(Case):
    def node(self, height: int, *pages: list[str], more: bool = False) -> str:
        lists = [
            {"height": height, "more": more or names is not pages[-1], "topics": [{"name": n, "policy": {"owner": WRITER}} for n in names]}
            for names in pages
        ]
        return self.serve(lambda _: answer(lists.pop(0)), {**STATUS, "height": 9, "era": 1})

    def test_an_old_list_is_passed_over(self) -> None:
        client = self.client(self.node(8, []), *(self.node(9, ["a"], ["b"]) for _ in range(3)))
        self.assertEqual([topic.name for topic in client.topics()], ["a", "b"])

    def test_nodes_that_were_down_get_time_for_their_status(self) -> None:
        back, listed = Event(), Event()

        def status() -> list[bytes]:
            if not back.is_set():
                return error(503, "unavailable")
            listed.wait(0.2)  # only a client that does without this status gets a list before it
            return answer({**STATUS, "height": 9, "era": 1})

        def old(_: str) -> list[bytes]:
            listed.set()
            return answer({"height": 8})

        new = answer({"height": 9, "topics": [{"name": "a", "policy": {"owner": WRITER}}]})
        client = self.client(self.serve(old), *(self.serve(lambda _: new, status) for _ in range(3)))
        client.status()
        back.set()
        self.assertEqual([topic.name for topic in client.topics()], ["a"])

    def test_a_list_must_go_forward(self) -> None:
        for url in self.node(9, ["a/1"], ["a/1"]), self.node(9, ["b"]), self.node(9, [], more=True):
            self.assertRaises(abad.Unavailable, list, self.client(url).topics("a/"))
