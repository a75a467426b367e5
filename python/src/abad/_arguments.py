"""Checks of what callers pass. Any argument may be a private key in the wrong place, so errors repeat only what is too short to be one."""

import codecs
import json
import operator
import re
from contextlib import suppress
from datetime import UTC, date, datetime, timedelta
from typing import Any

from ._errors import invalid
from ._members import MAX_INTEGER

SECRET_SIZE = 32  # no encoding of a private key has fewer characters
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
LEAST_TIME = 10**11  # milliseconds, in 1973. A smaller number is in seconds


class Mistyped(ValueError, TypeError):
    """Every bad argument is a ValueError, but a program may also expect what Python raises for a wrong type."""


def mistyped(name: str, wanted: str, value: object) -> Mistyped:
    return Mistyped(f"{name} is {wanted}, not {type(value).__name__}")


def shown(text: str) -> str:
    return repr(text) if len(text) < SECRET_SIZE else f"a text of {len(text)} characters"


def trim(text: str) -> str:
    return text.removeprefix("\ufeff").strip()


def decode_text(data: bytes | bytearray) -> str:
    """Decodes a file as editors and PowerShell save it."""
    return data.decode("utf-16" if data[:2] in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE) else "utf-8-sig", "replace")


def parsed(document: object) -> object:
    """Takes parsed JSON, or a file with it: open, or as text or bytes."""
    content = document.read() if hasattr(document, "read") else document
    if not isinstance(content, str | bytes | bytearray):
        return content
    with suppress(ValueError, RecursionError):  # a JSONDecodeError has the text
        return json.loads(trim(content if isinstance(content, str) else decode_text(content)))
    raise invalid("encoding", "the text is not one JSON document")


def flag(name: str, value: object) -> bool:
    """Takes None, 0 and 1 too, but no text: "false" would be true."""
    if value not in (True, False, None):
        raise mistyped(name, "True or False", value)
    return bool(value)


def integer(name: str, value: Any, least: int) -> int:
    if isinstance(value, bool) or not hasattr(value, "__index__"):
        raise mistyped(name, "an integer", value)
    if not least <= operator.index(value) <= MAX_INTEGER:
        raise ValueError(f"{name} is an integer from {least} to 2^53 - 1")
    return operator.index(value)


def instant(name: str, value: object) -> datetime:
    """Takes a datetime, Unix milliseconds, RFC 3339, or a day, which begins in UTC. As always in Python, a naive datetime is local."""
    with suppress(ValueError, OverflowError, OSError):
        if isinstance(value, datetime):
            return value.astimezone(UTC)
        if isinstance(value, date):
            return datetime(value.year, value.month, value.day, tzinfo=UTC)
        if type(value) is int and (value == 0 or value >= LEAST_TIME):
            return EPOCH + timedelta(milliseconds=value)
        if isinstance(value, str) and re.fullmatch(r"\d{4}-\d\d-\d\d", trim(value)):
            return datetime.fromisoformat(trim(value)).replace(tzinfo=UTC)
        if isinstance(value, str) and (time := datetime.fromisoformat(trim(value).upper())).tzinfo:
            return time.astimezone(UTC)
    raise Mistyped(f'{name} is a datetime, a date, an integer of Unix milliseconds, or a text like "2026-01-31" or "2026-01-31T12:00:00Z"')
