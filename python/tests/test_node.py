"""Python's own forms of the calls on topics, at the real node whose address is in ABAD_TEST_URL."""

import json
import os
from typing import Any

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from test_client import Case

import abad


class Node(Case):
    def setUp(self) -> None:
        self.node = self.client(os.environ["ABAD_TEST_URL"])
        self.owner, self.other = abad.Signer.generate(), abad.Signer.generate()
        self.topic = self.node.topic(os.urandom(8).hex())

    def test_a_repeated_change_counts_once(self) -> None:
        topic, owner, other = self.topic, self.owner, self.other
        self.assertRaisesRegex(abad.Refused, "no topic", topic.transfer, other.public_key, owner)
        created = topic.set_writers(f"{owner.public_key} a\n{other.public_key} b\n", owner, id="create")
        self.assertRaisesRegex(abad.Refused, "has version 1", topic.transfer, other.public_key, owner, if_version=2)
        handed = topic.transfer(other.public_key, owner, id="hand")
        self.assertEqual(topic.policy(), abad.TopicPolicy(other.public_key, (owner.public_key, other.public_key), False, 2))
        topic.set_writers([], other, anybody=True, if_version=2)
        self.assertEqual(topic.transfer(other.public_key, owner, id="hand"), handed)
        self.assertEqual(topic.set_writers([owner.public_key, other.public_key], owner, id="create"), created)
        self.assertEqual(list(self.node.topics(topic.name)), [abad.ListedTopic(topic.name, 0, 3, abad.Policy(other.public_key, (), True))])

    def test_ranges_by_the_times_of_entries(self) -> None:
        for value in "abcd":
            self.topic.append(value, self.owner)
        entries = list(self.topic.entries())
        since, until = entries[1].time, entries[3].time
        within = [e for e in entries if since <= e.time < until]  # blocks can have the same time
        ranges: list[tuple[dict[str, Any], list[abad.Entry]]] = [
            ({"start": 2, "to": 3}, entries[1:3]),
            ({"to": 4, "follow": True}, entries),
            ({"to": 9}, entries),
            ({"last": 3, "to": 2, "follow": True}, entries[1:2]),
            ({"offset": 3}, entries[3:]),
            ({"since": since}, [e for e in entries if since <= e.time]),
            ({"until": until, "follow": True}, [e for e in entries if e.time < until]),
        ]
        for options, wanted in ranges:
            self.assertEqual(list(self.topic.entries(**options)), wanted, options)
        self.assertRaisesRegex(ValueError, "last counts from the end", self.topic.entries, last=3, to=2)
        key = self.node._cluster.proving_key(self.node._cluster.call())
        if within:
            proof = json.dumps(self.topic.prove(since=since, until=until, fresh=True))
            self.assertEqual(abad.verify_topic(key, proof, since=since, until=until).entries, within)

    def test_an_id_that_is_stored_first(self) -> None:
        stored = self.node.new_id()
        receipt = self.node.submit("a", id=stored)
        self.assertEqual(self.node.submit("a", id=stored), receipt)
        self.assertGreaterEqual(self.node.status(fresh=True)["height"], receipt.block)
        self.assertEqual(self.node.prove(stored, fresh=True)["id"], stored)

    def test_signers_of_other_kinds(self) -> None:
        owner = self.owner

        class Remote:
            public_key = owner.public_key

            def sign(self, message: bytes) -> bytes:
                return owner.sign(message)

        class Bare(Remote):
            def sign(self, message: bytes) -> bytes:
                return bytes(64)

        signers: list[Any] = [Remote(), Ed25519PrivateKey.generate()]
        self.topic.set_writers([], owner, anybody=True)
        self.assertEqual([self.topic.append("a", signer).number for signer in signers], [1, 2])
        self.assertRaisesRegex(ValueError, "has not returned the entry", self.topic.append, "a", Bare())
