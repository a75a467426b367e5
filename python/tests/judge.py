"""Reads vectors, one a line, and writes what the library says of each, as verdict in proof/vectors_test.go has it."""

import base64
import json
import sys
from collections.abc import Callable
from dataclasses import asdict, astuple
from datetime import datetime, timedelta
from typing import Any

import abad
from abad._pages import EPOCH, Checker, Page, Query

SIGNED: dict[str, Callable[[str, object], object]] = {
    "decision": abad.verify_decision,
    "attestation": abad.verify_attestation,
    "beacon": abad.verify_beacon,
    "eras": abad.verify_eras,
}


def of_range(topic: abad.ProvedTopic) -> dict[str, object]:
    return {
        "complete": topic.complete,
        "count": topic.count,
        "era": topic.era,
        "range": topic.range and dict(zip(("from", "to", "since", "until"), astuple(topic.range), strict=True)),
        "numbers": [e.number for e in topic.entries],
        "missing": topic.missing,
        "changes": len(topic.changes),
        "initial_policy": topic.initial_policy and asdict(topic.initial_policy),
        "policy": topic.policy and asdict(topic.policy),
    }


def judge(kind: str, key: str, document: Any) -> dict[str, object]:
    if kind == "value":
        return {"index_proved": abad.verify_value(key, document).index_proved}
    if kind == "topic":
        topic = abad.verify_topic(key, document)
        return {"complete": topic.complete, "count": topic.count, "policy": topic.policy and asdict(topic.policy)}
    if kind == "range":
        wanted = document.get("range", {})
        since, until = (EPOCH + timedelta(milliseconds=wanted[name]) if name in wanted else None for name in ("since", "until"))
        return of_range(abad.verify_topic(key, document["pages"], start=wanted.get("from"), to=wanted.get("to"), since=since, until=until))
    if kind == "file":
        return of_range(abad.verify_topic(key, base64.b64decode(document)))
    if kind == "pages":
        query = document["query"]
        start, since = query.pop("from", 0), query.pop("since", None)
        checker = Checker(Query(**query, start=start, since=since and datetime.fromisoformat(since)))
        for page in map(Page, document["pages"]):
            checker = checker.check(key or None, page)
        return {"count": page.count}
    SIGNED[kind](key, document)
    return {}


for line in sys.stdin:
    vector = json.loads(line)
    try:
        verdict = judge(vector["kind"], vector["key"], vector["document"])
    except abad.ProofError as error:
        verdict = {"step": error.step, "other_signer": error.other_signer}
    print(json.dumps(verdict))
