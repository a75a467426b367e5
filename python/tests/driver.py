"""Lets the shared cases call the library: see test/clients/README.md."""

import base64
import json
import sys
import tempfile
import traceback
from collections.abc import Iterator
from dataclasses import asdict
from itertools import islice
from pathlib import Path
from threading import Lock, Thread
from typing import Any

import abad

RANGE = "from", "to", "since", "until"

clients: dict[str, abad.Client] = {}
connecting, printing = Lock(), Lock()


def connect(options: dict[str, Any]) -> abad.Client:
    name = json.dumps(options, sort_keys=True)
    with connecting:
        if name not in clients:
            with tempfile.TemporaryDirectory() as directory:
                if "cluster" in options:
                    file = Path(directory, "cluster.toml")
                    file.write_bytes(options["cluster"].encode())
                    options["cluster"] = file
                clients[name] = abad.Client(**options)
        return clients[name]


def perform(r: dict[str, Any]) -> object:
    def given(*names: str) -> dict[str, Any]:
        return {"start" if name == "from" else name: r[name] for name in names if name in r}

    def signer() -> abad.Signer:
        return abad.Signer.parse(r["signer"]) if "signer" in r else abad.Signer.generate()

    match r["op"]:
        case "verify":
            return abad.verify_value(r["key"], r["proof"])
        case "verify_topic":
            return abad.verify_topic(r["key"], r["proof"], **given(*RANGE))
    client, value = connect(r["client"]), base64.b64decode(r.get("value", ""))
    match r["op"]:
        case "status":
            return client.status()
        case "submit":
            return client.submit(value, **given("id"))
        case "get":
            return client.get(**given("id", "position", "fresh"))
        case "log":
            return client.log(**given("from", "follow", "fresh"))
        case "prove":
            return client.prove(r["id"])
        case "topics":
            return client.topics(**given("prefix", "fresh"))
    topic = client.topic(r["topic"])
    match r["op"]:
        case "append":
            return topic.append(value, signer(), **given("if_count", "id"))
        case "set_writers":
            return topic.set_writers(r["writers"], signer(), **given("anybody", "owner", "if_version", "id"))
        case "transfer":
            return topic.transfer(r["owner"], signer(), **given("if_version", "id"))
        case "policy":
            return topic.policy(**given("fresh"))
        case "entries":
            return topic.entries(**given(*RANGE, "last", "offset", "writer", "changes", "follow", "fresh"))
        case "last":
            return topic.last(**given("fresh"))
        case "prove_topic":
            return topic.prove(**given(*RANGE, "fresh"))
    raise LookupError(r["op"])


def encode(value: Any) -> object:
    if isinstance(value, bytes):
        return base64.b64encode(value).decode()
    try:
        return asdict(value)
    except abad.Refused:  # for the value of a last entry that is pruned
        return {**vars(value), "value": None}


def handle(request: dict[str, Any]) -> None:
    def reply(**members: object) -> None:
        line = json.dumps({"call": request["call"], **members}, default=encode)
        with printing:
            print(line, flush=True)

    try:
        result = perform(request)
        if isinstance(result, Iterator):
            for item in islice(result, request.get("take")):
                reply(item=item)
            result = None
        reply(result=result)
    except abad.Error as error:
        reply(error={"kind": type(error).__name__, "message": str(error), **vars(error)})
    except ValueError as error:
        reply(error={"kind": "Invalid", "message": str(error)})
    except Exception:
        reply(error={"kind": "Bug", "message": traceback.format_exc()})


for line in sys.stdin.buffer:
    Thread(target=handle, args=(json.loads(line),), daemon=True).start()
