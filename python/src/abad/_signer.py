"""A writer's private key. No error here has another as its context, since those of libraries may quote their input."""

import os
import re
from concurrent.futures import Future, wait
from contextvars import copy_context
from threading import TIMEOUT_MAX, Thread
from typing import Any, Self

from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey

from ._arguments import decode_text, mistyped
from ._config import read_bytes
from ._entry import NAMESPACE, key_bytes, key_text, signed_bytes
from ._errors import Refused
from ._members import from_base64, to_base64
from ._writers import BLOB, ssh_type, unsupported

SEED_SIZE, SIGNATURE_SIZE = 32, 64
OPENSSH = b"openssh-key-v1\0"
BEGIN = re.compile("-----BEGIN ([A-Z]* ?)PRIVATE KEY-----")
NATIVE = type(Ed25519PrivateKey.generate())  # this also finishes cryptography's lazy imports, which a fork could interrupt

NO_PASSWORD = "the key is encrypted with a passphrase: pass it as password"
SPARE_PASSWORD = "a password is given, but the key is not encrypted"
WRONG_PASSWORD = "the password is wrong, or the private key is damaged"


class Signer:
    """A writer's Ed25519 key, from an Ed25519PrivateKey or the 32 bytes of its seed. `public_key` is like "ssh-ed25519 AAAA..."."""

    def __init__(self, key: Ed25519PrivateKey | bytes) -> None:
        if isinstance(key, bytes) and len(key) == SEED_SIZE:
            key = Ed25519PrivateKey.from_private_bytes(key)
        is_private = hasattr(key, "sign") or hasattr(key, "private_bytes")  # a certificate has a public_key too
        if isinstance(key, bytes) or not is_private or not callable(getattr(key, "public_key", None)):
            raise mistyped("the key", "an Ed25519PrivateKey or a seed of 32 bytes (Signer.parse and Signer.load read files)", key)
        if not isinstance(public := key.public_key(), Ed25519PublicKey):
            raise unsupported(type(public).__name__)
        self._key = key
        self.public_key = key_text(public.public_bytes_raw())

    @classmethod
    def generate(cls) -> Self:
        return cls(Ed25519PrivateKey.generate())

    @classmethod
    def load(cls, path: str | os.PathLike[str], password: bytes | str | None = None) -> Self:
        """Reads a private key file of ssh-keygen or abad topic keygen, or one in PKCS #8."""
        return cls.parse(read_bytes(path), password)

    @classmethod
    def parse(cls, text: str | bytes, password: bytes | str | None = None) -> Self:
        """Takes the content of such a file, also on one line as in an .env file. A password of OpenSSH needs the package bcrypt."""
        if not isinstance(text, str | bytes | bytearray):
            raise mistyped("the key", "the text or the bytes of a file (Signer.load takes its path)", text)
        if not isinstance(password, str | bytes | bytearray | None):
            raise mistyped("password", "a text or bytes", password)
        secret = password.encode(errors="replace") if isinstance(password, str) else bytes(password or b"")
        if not isinstance(text, str) and text[:1] == b"\x30" and not text.isascii():  # DER
            return cls(_pkcs8(bytes(text), secret))
        data = _unwrap(text if isinstance(text, str) else decode_text(text))
        return cls(_openssh(data, secret) if data.startswith(OPENSSH) else _pkcs8(data, secret))

    def export(self) -> str:
        """Returns the text of a private key file, without a password."""
        return self._key.private_bytes(
            serialization.Encoding.PEM, serialization.PrivateFormat.OpenSSH, serialization.NoEncryption()
        ).decode()

    def sign(self, message: bytes) -> bytes:
        """Returns the entry with this message, as it is in the log."""
        if not isinstance(message, bytes | bytearray | memoryview):
            raise mistyped("message", "bytes", message)
        return b"\xff" + NAMESPACE + key_bytes(self.public_key) + self._key.sign(signed_bytes(message)) + message


def _unwrap(text: str) -> bytes:
    """Returns the content of the one private key in PEM."""
    labels = BEGIN.findall(text)
    if len(labels) > 1:
        raise ValueError(f"there are {len(labels)} private keys, and a signer has one")
    if not labels:
        raise ValueError(f"this is {_form(text)}")
    if labels[0] not in ("", "OPENSSH ", "ENCRYPTED "):
        raise unsupported("ecdsa" if labels[0] == "EC " else labels[0])
    body, end, _ = BEGIN.split(text)[-1].partition("-----END ")
    data = from_base64(re.sub(r"\s|\\+[nr]", "", body))
    if not (data and end):
        raise ValueError("the private key is damaged or cut off")
    return data


def _form(text: str) -> str:
    if "PuTTY-User-Key-File" in text:
        return "a key of PuTTY: puttygen KEY.ppk -O private-openssh-new -o KEY converts it"
    if "SSH2 ENCRYPTED PRIVATE KEY" in text:
        return "a key of ssh.com: ssh-keygen -i converts it"
    if "CERTIFICATE-----" in text or "-cert-v01@" in text:
        return "a certificate, not a private key"
    if "PUBLIC KEY" in text or (re.search("ssh-|ecdsa-", text) and BLOB.search(text)):
        return "a public key, not a private one"
    if '"kty"' in text:
        return "a JSON Web Key: pass the bytes of its d to Signer"
    if any(from_base64("".join(text.split())[:20]) == start for start in (OPENSSH, b"-----BEGIN OPEN", b"-----BEGIN PRIV")):
        return "a private key in plain base64: pass the file's own text, with its BEGIN and END lines"
    return "not a private key of OpenSSH or in PKCS #8: Signer.load takes a path, and Signer a seed"


def _openssh(data: bytes, password: bytes) -> Any:
    """The type and the cipher are in the clear (PROTOCOL.key in OpenSSH's source), so they are named before any password is asked for."""
    at, fields = len(OPENSSH), []
    for _ in "cipher", "kdf", "options":
        size = int.from_bytes(data[at : at + 4])
        fields.append(data[at + 4 : at + 4 + size])
        at += 4 + size
    kind = ssh_type(data[at + 8 :])  # after the number of keys, and the size of the first
    if not kind or int.from_bytes(data[at : at + 4]) != 1:
        raise ValueError("the private key is damaged, or its file has several")
    if kind != "ssh-ed25519":
        raise unsupported(kind)
    if (fields[0] != b"none") != bool(password):
        raise ValueError(SPARE_PASSWORD if password else NO_PASSWORD)
    pem = f"-----BEGIN OPENSSH PRIVATE KEY-----\n{to_base64(data)}\n-----END OPENSSH PRIVATE KEY-----\n"
    try:
        return serialization.load_ssh_private_key(pem.encode(), password or None)
    except UnsupportedAlgorithm:
        reason = "the key is encrypted, and the package bcrypt is missing or its cipher is unknown: ssh-keygen -p changes the passphrase"
    except Exception:  # a wrong password is an InvalidTag with some ciphers
        reason = WRONG_PASSWORD if password else "the private key is damaged"
    raise ValueError(reason)


def _pkcs8(data: bytes, password: bytes) -> Any:
    try:
        return serialization.load_der_private_key(data, password or None)
    except TypeError:
        reason = SPARE_PASSWORD if password else NO_PASSWORD
    except (ValueError, UnsupportedAlgorithm):
        reason = WRONG_PASSWORD if password else "the private key is damaged, or is not in PKCS #8"
    raise ValueError(reason)


def as_signer(signer: Any) -> Signer:
    """An object with the `public_key` and the `sign` of a Signer may stand in for one."""
    if callable(getattr(signer, "public_key", None)):
        return Signer(signer)
    if not isinstance(getattr(signer, "public_key", None), str) or not callable(getattr(signer, "sign", None)):
        raise mistyped("signer", "a Signer, which Signer.load makes of a file", signer)
    if not key_bytes(signer.public_key):
        raise ValueError('the public_key of a signer is like "ssh-ed25519 AAAA...", without a comment')
    return signer  # type: ignore[no-any-return]


def sign_within(seconds: float, signer: Signer, message: bytes) -> bytes:
    """A signer that is not the library's own may wait for a device or a service, so it gets a thread that can be left behind."""
    if type(signer) is Signer and type(signer._key) is NATIVE and "sign" not in vars(signer):
        return signer.sign(message)
    result: Future[bytes] = Future()

    def sign() -> None:
        try:
            result.set_result(signer.sign(message))
        except BaseException as error:
            result.set_exception(error)

    Thread(target=copy_context().run, args=(sign,), name="abad signer", daemon=True).start()
    if not wait([result], min(seconds, TIMEOUT_MAX)).done:
        raise Refused("the signer has not answered within the timeout, so nothing was sent", code="unreachable")
    signed, head = result.result(), b"\xff" + NAMESPACE + key_bytes(signer.public_key)
    if not isinstance(signed, bytes | bytearray) or signed[: len(head)] != head or signed[len(head) + SIGNATURE_SIZE :] != message:
        raise ValueError("the signer has not returned the entry with this message, as Signer.sign does")
    return signed
