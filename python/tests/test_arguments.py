"""Arguments and keys, as people pass them."""

import base64
import json
import tempfile
import traceback
from collections.abc import Callable
from datetime import UTC, date, datetime
from functools import partial
from pathlib import Path
from threading import Event
from typing import Any

from cryptography.hazmat.primitives import serialization as s
from cryptography.hazmat.primitives.asymmetric import ec, ed448, ed25519, rsa, x25519
from test_client import Case, error

import abad
from abad._arguments import instant, parsed
from abad._entry import _strings
from abad._writers import public_keys

PRIVATE = ed25519.Ed25519PrivateKey.generate()
SIGNER = abad.Signer(PRIVATE)
A, B = SIGNER.public_key, abad.Signer.generate().public_key
PKCS8 = PRIVATE.private_bytes(s.Encoding.PEM, s.PrivateFormat.PKCS8, s.NoEncryption())
LOCKED = PRIVATE.private_bytes(s.Encoding.PEM, s.PrivateFormat.PKCS8, s.BestAvailableEncryption(b"word"))


def line(kind: str) -> str:
    return f"{kind} {base64.b64encode(_strings(kind.encode(), bytes(32), b'ssh:')).decode()}"


def openssh(kind: str, cipher: bytes = b"none") -> str:
    """Returns the part of a private key file that is in the clear."""
    data = b"openssh-key-v1\0" + _strings(cipher, b"none", b"") + b"\0\0\0\1" + _strings(_strings(kind.encode(), bytes(32)))
    return f"-----BEGIN OPENSSH PRIVATE KEY-----\n{base64.b64encode(data).decode()}\n-----END OPENSSH PRIVATE KEY-----\n"


class Arguments(Case):
    def setUp(self) -> None:
        self.requests: list[str] = []
        self.url = self.serve(self.refuse)
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def refuse(self, request: str) -> list[bytes]:
        self.requests.append(request)
        return error(400, "bad_request")

    def calls(self) -> dict[str, Callable[[Any], object]]:
        """Has a call for each argument of the library, under a name that ends with that of the argument."""
        client, key = self.client(self.url), "00" * 96
        topic = client.topic("a")
        ranges = "start to since until"
        usual: list[tuple[Callable[..., object], dict[str, object], str]] = [
            (abad.Client, {"urls": self.url}, "cluster urls key token ca timeout"),
            (client.submit, {"value": "a"}, "value id"),
            (client.get, {"id": "a"}, "id fresh"),
            (client.get, {}, "position"),
            (client.prove, {}, "id position"),
            (client.log, {}, "start follow fresh"),
            (client.topic, {}, "name"),
            (client.topics, {}, "prefix fresh"),
            (topic.append, {"value": "a", "signer": SIGNER}, "value signer if_count id"),
            (topic.set_writers, {"writers": [], "signer": SIGNER}, "writers signer anybody owner if_version id"),
            (topic.transfer, {"owner": B, "signer": SIGNER}, "owner signer if_version id"),
            (topic.entries, {}, ranges + " last offset writer changes follow fresh"),
            (topic.last, {}, "fresh"),
            (topic.policy, {}, "fresh"),
            (topic.prove, {}, ranges + " fresh"),
            (abad.Signer, {}, "key"),
            (abad.Signer.load, {}, "path"),
            (abad.Signer.parse, {"text": LOCKED}, "text password"),
            (abad.cluster_key, {}, "path"),
            (abad.verify_value, {"key": key, "document": {}}, "key"),
        ]

        def call(function: Callable[..., object], others: dict[str, object], name: str, value: object) -> object:
            return function(**{**others, name: value})

        return {f"{f.__qualname__} {name}": partial(call, f, others, name) for f, others, names in usual for name in names.split()}

    def test_wrong_types_are_refused_before_any_request(self) -> None:
        for name, call in self.calls().items():
            is_flag = name.split()[1] in ("fresh", "follow", "anybody", "changes")
            for value in object(), [object()], *(("false", "", 2) if is_flag else (True, False)):
                with self.subTest(name, value=value), self.assertRaises(ValueError):
                    call(value)
        self.assertEqual(self.requests, [])

    def test_arguments_that_contradict_each_other(self) -> None:
        topic = self.client(self.url).topic("a")
        options: dict[str, Any]
        for options in (
            {"start": 2, "last": 1},
            {"offset": 2, "since": "2026-01-01"},
            {"start": 3, "to": 2},
            {"since": "2026-01-02", "until": "2026-01-01"},
            {"changes": True, "writer": A},
            {"writer": f"{A}\n{B}"},
            {"last": 0},
        ):
            with self.subTest(options), self.assertRaises(ValueError):
                topic.entries(**options)
        self.assertRaisesRegex(ValueError, "one key, but 2", topic.transfer, f"{A}\n{B}", SIGNER)
        self.assertRaisesRegex(ValueError, "second one", self.client, f"{self.url}/,{self.url}")
        self.assertEqual(self.requests, [])

    def test_times(self) -> None:
        midnight = datetime(2026, 1, 31, tzinfo=UTC)
        local = midnight.astimezone().replace(tzinfo=None)
        for time in 1769817600000, "2026-01-31", "2026-01-31T00:00:00.000Z\r\n", "2026-01-31T01:00:00+01:00", date(2026, 1, 31), local:
            self.assertEqual(instant("since", time), midnight)
        for wrong in 1769817600, 1769817600.0, "2026-01-31T00:00:00", 10**30, -1:  # seconds would select everything
            self.assertRaisesRegex(ValueError, "^since is", instant, "since", wrong)

    def test_saved_documents(self) -> None:
        for saved in '\ufeff{"a": 1}\r\n', '{"a": 1}'.encode("utf-16"):
            self.assertEqual(parsed(saved), {"a": 1})
        self.assertRaises(abad.ProofError, parsed, "{}\n{}")

    def test_no_error_repeats_a_private_key(self) -> None:
        text, seed = SIGNER.export(), PRIVATE.private_bytes_raw()
        body = "".join(text.splitlines()[1:-1])
        forms = [text, text.replace("\n", "\\n"), text.replace("\n", " "), body, base64.b64encode(text.encode()).decode(), PKCS8.decode()]
        forms += [base64.b64encode(seed).decode(), seed.hex(":"), seed.hex().upper() + "!", json.dumps(list(seed)), body + "\udc80"]
        for form in forms:
            pieces = {form[at : at + 16] for at in range(len(form) - 15) if not set(form[at : at + 16]) & set("- ")} or {form[:16]}
            for name, call in self.calls().items():
                if name == "Signer.parse password":  # each try is slow on purpose
                    continue
                for value in form, form.encode(errors="replace"), [form], Path(form):
                    said = ""
                    try:
                        call(value)
                    except Exception as caught:
                        link: BaseException | None = caught
                        while link:
                            said += f"{link!r} {traceback.format_exception_only(link)} {vars(link)} {getattr(link, 'filename', '')}"
                            link = link.__context__
                    self.assertFalse([piece for piece in pieces if piece in said], f"{name}: {said}")
        missing = self.directory / "missing.key"
        with self.assertRaises(FileNotFoundError) as absent:
            abad.Signer.load(missing)
        self.assertEqual(absent.exception.filename, str(missing))

    def test_public_keys(self) -> None:
        blob, file = A.split()[1], self.directory / "keys"
        rfc4716 = f'---- BEGIN SSH2 PUBLIC KEY ----\nComment: "a \\\nb"\n{blob[:40]}\n{blob[40:]}\n---- END SSH2 PUBLIC KEY ----\n'
        pem = PRIVATE.public_key().public_bytes(s.Encoding.PEM, s.PublicFormat.SubjectPublicKeyInfo)
        for form in f"\ufeff{A} a b\r\n", f"a@example.org,b {A}", f'"a b" {A}', rfc4716, pem, A.encode("utf-16"), PRIVATE.public_key():
            self.assertEqual(public_keys([form]), (A,))
        file.write_bytes(PRIVATE.public_key().public_bytes(s.Encoding.DER, s.PublicFormat.SubjectPublicKeyInfo))
        self.assertEqual(public_keys([file, file.read_bytes()]), (A,))
        file.write_text(f"# both\n{rfc4716}\n{B}\n{A}", "utf-16", newline="\r\n")
        self.assertEqual(public_keys(file), (A, B))
        self.assertEqual(public_keys(f"{A} a\n{B} b"), (A, B))
        for wrong, named in (
            (f"{A} a@b{B}", "several keys"),
            (f"{A},{B}", "several keys"),
            (f"{A}\\n{B}", "several keys"),
            (f"restrict {A}", "options"),
            (f"a cert-authority {A}", "options"),
            (f'from="10.0.0.1" {A}', "options"),
            (f'a valid-before="20200101" {A}', "options"),
            (f"@revoked {A}", "options"),
            (line("sk-ssh-ed25519@openssh.com"), "security token"),
            (line("ssh-ed25519-cert-v01@openssh.com"), "certificate"),
            (f"{A}\n{line('ssh-rsa')}", "RSA"),
            (ec.generate_private_key(ec.SECP256R1()).public_key(), "ECDSA"),
            (rfc4716.replace("---- END", "# END") + rfc4716, "last line"),
            (SIGNER.export(), "private key"),
            ('{"kty": "OKP", "crv": "Ed25519"}', "JSON Web Key"),
            ("SHA256:abc", "fingerprint"),
            (A[:-4], "cut off"),
            ("\n", "no key"),
        ):
            with self.subTest(named), self.assertRaisesRegex(ValueError, named):
                public_keys([wrong])  # type: ignore[list-item]

    def test_private_keys(self) -> None:
        text, der = SIGNER.export(), PRIVATE.private_bytes(s.Encoding.DER, s.PrivateFormat.PKCS8, s.NoEncryption())
        for form in text.encode("utf-16"), text.replace("\n", "\\n"), text.replace("\n", " "), PKCS8, der:
            self.assertEqual(abad.Signer.parse(form).public_key, A)
        self.assertEqual(abad.Signer.parse(LOCKED, "word").public_key, A)
        self.assertEqual(abad.Signer(PRIVATE.private_bytes_raw()).public_key, A)
        other = rsa.generate_private_key(65537, 1024)
        for wrong, password, named in (
            (text + PKCS8.decode(), None, "2 private keys"),
            (text[:200], None, "cut off"),
            (text, "word", "not encrypted"),
            (LOCKED, None, "encrypted with a passphrase"),
            (LOCKED, "other", "password is wrong"),
            (openssh("ssh-ed25519", b"aes256-ctr"), None, "encrypted with a passphrase"),
            (openssh("sk-ssh-ed25519@openssh.com"), None, "security token"),
            (openssh("ssh-rsa", b"aes256-ctr"), None, "RSA"),
            (other.private_bytes(s.Encoding.PEM, s.PrivateFormat.TraditionalOpenSSL, s.NoEncryption()), None, "RSA"),
            (other.private_bytes(s.Encoding.PEM, s.PrivateFormat.PKCS8, s.NoEncryption()), None, "RSA"),
            ("PuTTY-User-Key-File-3: ssh-ed25519\n", None, "PuTTY"),
            (A, None, "public key"),
            (line("ssh-ed25519-cert-v01@openssh.com"), None, "certificate"),
            (base64.b64encode(text.encode()), None, "base64"),
        ):
            with self.subTest(named), self.assertRaisesRegex(ValueError, named):
                abad.Signer.parse(wrong, password)
        self.assertRaisesRegex(ValueError, "Ed448", abad.Signer, ed448.Ed448PrivateKey.generate())
        self.assertRaisesRegex(ValueError, "X25519 key", abad.Signer, x25519.X25519PrivateKey.generate())

    def test_the_timeout_covers_signing(self) -> None:
        over = Event()
        self.addCleanup(over.set)

        class Hanging(abad.Signer):
            def sign(self, message: bytes) -> bytes:
                over.wait()
                return super().sign(message)

        client = self.client(self.url)
        client.status()
        client._cluster.timeout = 0.01
        with self.assertRaisesRegex(abad.Refused, "the signer has not answered"):
            client.topic("a").append("a", Hanging(PRIVATE))
        self.assertEqual(self.requests, [])
