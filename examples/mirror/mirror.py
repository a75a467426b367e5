#!/usr/bin/env python3
"""Counts the words in the log, in SQLite, and has the node attest the counts.

    mirror.py API FILE

Run it beside each node, and again whenever you like: it goes on where it stopped.
"""
import hashlib
import json
import sqlite3
import sys
import urllib.request
from itertools import islice

import abad

api, file = sys.argv[1:]
db = sqlite3.connect(file)
db.execute("CREATE TABLE IF NOT EXISTS words (word TEXT PRIMARY KEY, count INTEGER)")
db.execute("CREATE TABLE IF NOT EXISTS cursor (position TEXT, number INTEGER)")
position, number = db.execute("SELECT * FROM cursor").fetchone() or ("1.0", 0)
db.execute("CREATE TABLE IF NOT EXISTS last (height INTEGER, hash TEXT)")
last = db.execute("SELECT * FROM last").fetchone()


def block_hash(height):
    """It covers the cluster, and all blocks up to this one."""
    with urllib.request.urlopen(f"{api}/v1/blocks/{height}?certificate=false") as answer:
        return json.load(answer)["hash"]


def attest():
    """Says what the counts are after so many values. All nodes count to the same numbers."""
    words = db.execute("SELECT word, count FROM words ORDER BY word").fetchall()
    digest = hashlib.sha256(json.dumps(words).encode()).hexdigest()
    urllib.request.urlopen(f"{api}/v1/attestations/words/{number}", digest.encode()).close()


client = abad.Client(urls=[api])
if last and client.status()["height"] < last[0]:
    sys.exit(f"the node lacks block {last[0]}: try again when it has caught up")
log = client.log(start=position)
while True:
    values = list(islice(log, 100))
    if last and block_hash(last[0]) != last[1]:
        sys.exit(f"the node has another log than the one that was counted: remove {file}, and begin again")
    if not values:
        break
    with db:  # counts and cursor change together, or not at all
        last = (values[-1].block, block_hash(values[-1].block))
        db.execute("DELETE FROM last")
        db.execute("INSERT INTO last VALUES (?, ?)", last)
        for entry in values:
            for word in entry.value.decode(errors="replace").split():
                db.execute("INSERT INTO words VALUES (?, 1) ON CONFLICT DO UPDATE SET count = count + 1", [word])
            number += 1
            if number % 10 == 0:
                attest()
        db.execute("DELETE FROM cursor")
        db.execute("INSERT INTO cursor VALUES (?, ?)", [values[-1].next, number])

for word, count in db.execute("SELECT * FROM words ORDER BY count DESC, word LIMIT 3"):
    print(count, word if word.isprintable() else ascii(word))  # a terminal would obey it
