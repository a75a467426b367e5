"""Signed entries and the keys of their writers: docs/proofs.md, "A signed entry"."""

import re
from dataclasses import dataclass
from hashlib import sha512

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
