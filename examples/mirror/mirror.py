#!/usr/bin/env python3
"""Counts the words in the log, in SQLite, and has the node attest the counts.

    mirror.py API FILE

Run it beside each node, and again whenever you like: it goes on where it stopped.
"""
import base64
import hashlib
import json
import sqlite3
import sys
import urllib.request

api, file = sys.argv[1:]
db = sqlite3.connect(file)
db.execute("CREATE TABLE IF NOT EXISTS words (word TEXT PRIMARY KEY, count INTEGER)")
db.execute("CREATE TABLE IF NOT EXISTS cursor (position TEXT, number INTEGER)")
position, number = db.execute("SELECT * FROM cursor").fetchone() or ("1.0", 0)
db.execute("CREATE TABLE IF NOT EXISTS last (height INTEGER, hash TEXT)")
last = db.execute("SELECT * FROM last").fetchone()


def get(path):
    with urllib.request.urlopen(f"{api}/v1/{path}") as answer:
        return json.load(answer)


def block_hash(height):
    """It covers the cluster, and all blocks up to this one."""
    return get(f"blocks/{height}?certificate=false")["hash"]


def attest():
    """Says what the counts are after so many values. All nodes count to the same numbers."""
    words = db.execute("SELECT word, count FROM words ORDER BY word").fetchall()
    digest = hashlib.sha256(json.dumps(words).encode()).hexdigest()
    urllib.request.urlopen(f"{api}/v1/attestations/words/{number}", digest.encode()).close()


while True:
    page = get(f"log?from={position}")
    if last and page["height"] < last[0]:
        sys.exit(f"the node lacks block {last[0]}: try again when it has caught up")
    if last and block_hash(last[0]) != last[1]:
        sys.exit(f"the node has another log than the one that was counted: remove {file}, and begin again")
    with db:  # counts and cursor change together, or not at all
        if page["values"]:
            height = page["values"][-1]["block"]
            last = (height, block_hash(height))
            db.execute("DELETE FROM last")
            db.execute("INSERT INTO last VALUES (?, ?)", last)
        for entry in page["values"]:
            for word in base64.b64decode(entry["value"]).decode(errors="replace").split():
                db.execute("INSERT INTO words VALUES (?, 1) ON CONFLICT DO UPDATE SET count = count + 1", [word])
            number += 1
            if number % 10 == 0:
                attest()
        position = page["next"]
        db.execute("DELETE FROM cursor")
        db.execute("INSERT INTO cursor VALUES (?, ?)", [position, number])
    if int(position.split(".")[0]) > page["height"]:
        break

for word, count in db.execute("SELECT * FROM words ORDER BY count DESC, word LIMIT 3"):
    print(count, word if word.isprintable() else ascii(word))  # a terminal would obey it
