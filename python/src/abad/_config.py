"""What users give the client: cluster.toml, addresses and a token."""

import ipaddress
import os
import re
import tomllib
from collections.abc import Iterable
from typing import NamedTuple
from urllib.parse import urlsplit

from ._arguments import SECRET_SIZE, decode_text, mistyped, trim
from ._bls import parse_key
from ._members import Members

MAX_FILE = 1 << 20  # a cluster.toml of 256 members has about 100 KiB

Path = str | os.PathLike[str]


def _shown_path(path: str) -> str:
    """Leaves out the part that does not exist, if it could be a private key."""
    known = path
    while known != os.path.dirname(known) and not os.path.lexists(known):
        known = os.path.dirname(known)
    return path if len(path) - len(known) < SECRET_SIZE else os.path.join(known, "[not repeated: is it a key in place of a path?]")


def read_bytes(path: Path) -> bytes:
    if not isinstance(path, str | os.PathLike):
        raise mistyped("the path of a file", "a text or a pathlib.Path", path)
    name = os.fsdecode(path)
    if "\n" in name or "-----BEGIN" in name:
        raise ValueError("expected the path of a file, not its text")
    failure: Exception
    try:
        with open(name, "rb") as file:
            data = file.read(MAX_FILE + 1)
        if len(data) <= MAX_FILE:
            return data
        failure = ValueError(f"{name} is larger than 1 MiB")
    except OSError as error:
        failure = OSError(error.errno, error.strerror, _shown_path(name))
    except ValueError:
        failure = ValueError("no file can have this path")
    raise failure  # here it has no context, which would have the whole path


def read_text(path: Path) -> str:
    return decode_text(read_bytes(path))


def parse_token(token: str | None) -> str:
    if token is None:
        return ""
    if not isinstance(token, str):
        raise mistyped("token", "a text", token)
    if not re.fullmatch("[!-~]*", trim(token)):
        raise ValueError("the token has a space, or a character that is not printable ASCII")
    return trim(token)


def is_loopback(host: str) -> bool:
    try:
        return host == "localhost" or ipaddress.ip_address(host).is_loopback
    except ValueError:
        return False


class Address(NamedTuple):
    """Two spellings of an address are equal, so that a node has one voice."""

    tls: bool
    host: str
    port: int
    path: str

    @property
    def authority(self) -> str:
        return f"[{self.host}]:{self.port}" if ":" in self.host else f"{self.host}:{self.port}"

    def __str__(self) -> str:
        return f"{'https' if self.tls else 'http'}://{self.authority}{self.path}"


def parse_address(text: str) -> Address:
    """Takes a URL, or host:port, which means https unless the host is loopback. Errors do not repeat it: it may have a secret."""
    if not isinstance(text, str):
        raise mistyped("an address", "a text", text)
    text = trim(text)
    try:
        url = urlsplit(text if "://" in text else "//" + text)
        host, port = (url.hostname or "").encode("idna").decode(), url.port
    except ValueError:
        host = None
    if host is None:
        raise ValueError("an address has an invalid host or port")
    if re.search(r"://|,[^/]*:[0-9]", url.path):
        raise ValueError("an address has a second one in its path: pass each as an item of the list")
    plain = host and re.fullmatch("[!-~]*", host + url.path) and "@" not in url.netloc and not re.search(r"[\s?#]", text)
    if not plain or port == 0 or url.scheme not in (("http", "https", "") if port else ("http", "https")):
        raise ValueError("an address is host:port, or an http or https URL with only a host, a port and a path")
    tls = url.scheme == "https" if url.scheme else not is_loopback(host)
    return Address(tls, host, port or (443 if tls else 80), url.path.rstrip("/"))


def parse_addresses(urls: str | Iterable[str]) -> list[Address]:
    if isinstance(urls, bytes) or not isinstance(urls, Iterable):
        raise mistyped("urls", "a list of addresses, or a text with commas between them", urls)
    return list(dict.fromkeys(map(parse_address, urls.split(",") if isinstance(urls, str) else urls)))


class Table(Members):
    def malformed(self, reason: str) -> Exception:
        return ValueError(reason)


class ClusterFile(NamedTuple):
    id: str
    key: str
    size: int
    members: dict[Address, bytes]  # the Ed25519 key of each member that has an API address


def read_cluster(path: Path) -> ClusterFile:
    text = read_text(path)
    try:
        file = Table(tomllib.loads(text))
        nodes = file.children("node")
        if not (file.has("cluster") and file.has("group") and nodes and all(node.has("key") for node in nodes)):
            raise ValueError("it lacks the cluster's id, its key, or its nodes")
        key = parse_key(str([*file.child("group").array("commitments"), ""][0]))
        members = {parse_address(n.string("api")): n.hex("new_key" if n.string("new_key") else "key", 32) for n in nodes if n.string("api")}
        return ClusterFile(file.hex("cluster", 32).hex(), key.hex(), len(nodes), members)
    except (ValueError, RecursionError) as error:
        reason = str(error)
    raise ValueError(f"{path} is not a valid cluster.toml: {reason}")  # without a context, which may have the file's text


def cluster_key(path: Path) -> str:
    """Returns the public key in a cluster.toml, as the verify functions take it."""
    return read_cluster(path).key
