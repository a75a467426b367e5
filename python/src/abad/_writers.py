"""Public keys in the forms that people have. Every key of the input is used, or the input is refused."""

import os
import re
from collections.abc import Iterable
from contextlib import suppress
from itertools import takewhile

from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey
from cryptography.hazmat.primitives.serialization import load_der_public_key

from ._arguments import decode_text, mistyped
from ._config import read_bytes
from ._entry import key_bytes, key_text
from ._members import from_base64

PublicKey = str | bytes | os.PathLike[str] | Ed25519PublicKey

# The blob of an SSH key begins with the length of its type, whose first three bytes are zero.
BLOB = re.compile("AAAA[A-Za-z0-9+/]{40,}")
# The options of authorized_keys and allowed_signers that have no value, and would otherwise look like a principal.
OPTION = re.compile("restrict|cert-authority|verify-required|(no-)?(pty|user-rc|touch-required|(agent|port|x11)-forwarding)", re.IGNORECASE)
ENDS = {"---- BEGIN SSH2 PUBLIC KEY ----": "---- END SSH2 PUBLIC KEY ----", "-----BEGIN PUBLIC KEY-----": "-----END PUBLIC KEY-----"}
SPKI = bytes.fromhex("302a300506032b6570032100")  # precedes an Ed25519 key in DER (RFC 8410, section 4)
EXPECTED = 'a public key is like "ssh-ed25519 AAAA...", or a pathlib.Path of a file with such lines'


def unsupported(kind: str) -> ValueError:
    """Names a type of key, given as SSH or cryptography calls it."""
    names = {
        "-cert-": "an SSH certificate, whose conditions topics would not enforce",
        "sk-": "a key on a security token",
        "rsa": "an RSA key",
        "ecdsa": "an ECDSA key",
        "ecp": "an ECDSA key",
        "dss": "a DSA key",
        "dsa": "a DSA key",
        "ed448": "an Ed448 key",
        "x25519": "an X25519 key",
    }
    name = next((name for part, name in names.items() if part in kind.lower()), "a key of another type")
    return ValueError(f"this is {name}: topics take plain Ed25519 keys, which ssh-keygen -t ed25519 makes")


def ssh_type(blob: bytes) -> str:
    match = re.fullmatch(rb"(ssh|sk|ecdsa)-[a-z0-9@.-]+", blob[4 : 4 + int.from_bytes(blob[:4])])
    return match[0].decode() if match else ""


def _of_blob(text: str) -> str:
    kind = ssh_type(from_base64(text) or b"")
    if kind not in ("", "ssh-ed25519"):
        raise unsupported(kind)
    if not key_bytes("ssh-ed25519 " + text):
        raise ValueError(f"the key is damaged or cut off: {EXPECTED}")
    return "ssh-ed25519 " + text


def _of_object(key: object) -> str:
    if isinstance(key, Ed25519PublicKey):
        return key_text(key.public_bytes_raw())
    if type(key).__name__.endswith("PublicKey") and hasattr(key, "public_bytes"):
        raise unsupported(type(key).__name__)
    raise mistyped("a public key", "a text, a pathlib.Path or an Ed25519PublicKey", key)


def _of_block(begin: str, lines: list[str]) -> str:
    if any(line.startswith("----") for line in lines):
        raise ValueError("a key's block lacks its last line")
    if "SSH2" in begin:  # RFC 4716, section 3.3: a header has a colon, and a backslash continues it
        unfolded = "\n".join(lines).replace("\\\n", "").split("\n")
        return _of_blob("".join(line for line in unfolded if ":" not in line))
    key = None
    with suppress(ValueError, UnsupportedAlgorithm):
        key = load_der_public_key(from_base64("".join(lines)) or b"")
    if key is None:
        raise ValueError("the public key in PEM is damaged")
    return _of_object(key)


def _of_line(line: str) -> str:
    """Takes a line of a .pub file, of authorized_keys or of allowed_signers."""
    if len(BLOB.findall(line)) > 1:
        raise ValueError("a line has several keys: put each on a line of its own")
    words = line.split()
    at = next((i for i in range(len(words) - 1) if re.match("(ssh|sk|ecdsa)-", words[i]) and words[i + 1].startswith("AAAA")), None)
    if at is None:
        forms = {
            "SHA256:": "a fingerprint",
            "-----BEGIN CERTIFICATE": "an X.509 certificate",
            "AAAA": "a key without its type",
            "{": "JSON, such as a JSON Web Key",
        }
        raise ValueError(next((f"this is {form}: " for start, form in forms.items() if line.startswith(start)), "") + EXPECTED)
    key, before = _of_blob(words[at + 1]), " ".join(words[:at])
    if words[at] != "ssh-ed25519":
        raise ValueError(f"the key is not of the type that its line names: {EXPECTED}")
    if not re.fullmatch('"[^"]*"|([^@ ="][^ ="]*)?', before) or any(map(OPTION.fullmatch, before.split(","))):
        raise ValueError("the line has options of authorized_keys or allowed_signers before the key, which topics would not enforce")
    return key


def _of_text(text: str) -> list[str]:
    if "PRIVATE KEY--" in text or "PRIVATE KEY --" in text or "PuTTY-User-Key-File" in text:
        form = "a private key of PuTTY" if "PuTTY-User-Key-File" in text else "a private key"
        raise ValueError(f"this is {form}, where its public key belongs")
    keys, lines = [], iter([line.strip().lstrip("\ufeff") for line in text.splitlines()])
    for line in lines:
        if line in ENDS:
            keys.append(_of_block(line, list(takewhile(ENDS[line].__ne__, lines))))
        elif line and not line.startswith("#"):
            keys.append(_of_line(line))
    if not keys:  # an empty variable or file must not remove all writers
        raise ValueError(f"there is no key: {EXPECTED}")
    return keys


def _of_any(given: object) -> list[str]:
    if isinstance(given, os.PathLike):
        given = read_bytes(given)
    if isinstance(given, bytes | bytearray):
        if given[:-32] == SPKI:
            return [key_text(bytes(given[-32:]))]
        return _of_text(decode_text(given))
    return _of_text(given) if isinstance(given, str) else [_of_object(given)]


def public_keys(given: PublicKey | Iterable[PublicKey]) -> tuple[str, ...]:
    """Returns each key once, like "ssh-ed25519 AAAA...". A text or a file may have several."""
    items = given if isinstance(given, Iterable) and not isinstance(given, str | bytes | bytearray) else [given]
    return tuple(dict.fromkeys(key for item in items for key in _of_any(item)))


def public_key(name: str, given: PublicKey) -> str:
    keys = public_keys(given)
    if len(keys) != 1:
        raise ValueError(f"{name} is one key, but {len(keys)} are given")
    return keys[0]
