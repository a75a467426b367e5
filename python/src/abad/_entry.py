"""Signed entries and the keys of their writers: docs/proofs.md, "A signed entry"."""

import os
import re
from dataclasses import dataclass
from hashlib import sha512
from typing import Self

from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from ._config import read_text
from ._members import from_base64, to_base64

KEY_TYPE, NAMESPACE = b"ssh-ed25519", b"abad-entry"
ARMOR_BEGIN, ARMOR_END = "-----BEGIN SSH SIGNATURE-----\n", "-----END SSH SIGNATURE-----\n"
MAX_NAME, MAX_WRITERS = 255, 100
NONCE = "[a-zA-Z0-9_-]{1,64}"
HEADER = re.compile(
    "abad-entry/v1\ncluster ([0-9a-f]{64})\ntopic (.{1,255})\nnonce " + NONCE + "\n(?:if-(count|version) (0|[1-9][0-9]{0,15})\n)?\n"
)


def _strings(*parts: bytes) -> bytes:
    """RFC 4251, section 5."""
    return b"".join(len(part).to_bytes(4) + part for part in parts)


def key_text(key: bytes) -> str:
    return "ssh-ed25519 " + to_base64(_strings(KEY_TYPE, key))


NO_KEY = key_text(bytes(32))


def key_bytes(text: str) -> bytes:
    """Returns nothing unless this is exactly a key's text."""
    key = (from_base64(text.partition(" ")[2]) or b"")[-32:]
    return key if len(key) == 32 and key_text(key) == text else b""


def writer_key(line: str) -> str:
    """Returns the key in a line of a .pub file, without its comment."""
    text = " ".join(line.removeprefix("\ufeff").split()[:2]) if isinstance(line, str) else ""
    if not key_bytes(text):
        raise ValueError('a writer is an SSH public key like "ssh-ed25519 AAAA..."')
    return text


def is_name(name: str) -> bool:
    return len(name) <= MAX_NAME and all(re.fullmatch("[a-z0-9._@:+-]+", part) and part not in (".", "..") for part in name.split("/"))


def signed_bytes(message: bytes) -> bytes:
    return b"SSHSIG" + _strings(NAMESPACE, b"", b"sha512", sha512(message).digest())


def parse_armor(armor: str, key: bytes) -> bytes:
    """Returns the Ed25519 signature, or nothing unless this is exactly how ssh-keygen writes one by that key."""
    signature = (from_base64(armor[len(ARMOR_BEGIN) : -len(ARMOR_END)].replace("\n", "")) or b"")[-64:]
    blob = to_base64(b"SSHSIG\0\0\0\1" + _strings(_strings(KEY_TYPE, key), NAMESPACE, b"", b"sha512", _strings(KEY_TYPE, signature)))
    return signature if len(signature) == 64 and armor == ARMOR_BEGIN + re.sub(".{1,70}", "\\g<0>\n", blob) + ARMOR_END else b""


@dataclass(frozen=True)
class Policy:
    """Who may write to a topic. Keys are like "ssh-ed25519 AAAA..."."""

    owner: str
    writers: tuple[str, ...] = ()
    anybody: bool = False

    def text(self) -> bytes:
        writers = [*self.writers, "anybody"] if self.anybody else self.writers
        return (f"owner {self.owner}\n" + "".join(f"writer {writer}\n" for writer in writers)).encode()

    def is_valid(self) -> bool:
        return self.owner != NO_KEY and len(self.writers) <= (0 if self.anybody else MAX_WRITERS)


class Signer:
    """A writer's Ed25519 key. `public_key` is like "ssh-ed25519 AAAA..."."""

    def __init__(self, key: Ed25519PrivateKey) -> None:
        self._key = key
        self.public_key = key_text(key.public_key().public_bytes_raw())

    @classmethod
    def generate(cls) -> Self:
        return cls(Ed25519PrivateKey.generate())

    @classmethod
    def load(cls, path: str | os.PathLike[str], password: bytes | None = None) -> Self:
        """Reads a private key file of ssh-keygen or abad topic keygen."""
        return cls.parse(read_text(path), password)

    @classmethod
    def parse(cls, text: str, password: bytes | None = None) -> Self:
        """Takes the text of such a file. A password needs the package bcrypt."""
        try:
            key = serialization.load_ssh_private_key(text.encode(), password)
        except (ValueError, TypeError, UnsupportedAlgorithm) as error:
            raise ValueError(f"cannot read the OpenSSH private key: {error}") from None
        if not isinstance(key, Ed25519PrivateKey):
            raise ValueError("the key is not an Ed25519 key: ssh-keygen -t ed25519 makes one")
        return cls(key)

    def export(self) -> str:
        """Returns the text of a private key file, without a password."""
        return self._key.private_bytes(
            serialization.Encoding.PEM, serialization.PrivateFormat.OpenSSH, serialization.NoEncryption()
        ).decode()

    def sign(self, message: bytes) -> bytes:
        """Returns the entry with this message, as it is in the log."""
        return b"\xff" + NAMESPACE + key_bytes(self.public_key) + self._key.sign(signed_bytes(message)) + message
