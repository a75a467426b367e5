"""What users give the client: cluster.toml, addresses and a token."""

import codecs
import ipaddress
import os
import re
import tomllib
from typing import NamedTuple
from urllib.parse import urlsplit

from ._bls import parse_key
from ._members import Members

MAX_FILE = 1 << 20  # a cluster.toml of 256 members has about 100 KiB

Path = str | os.PathLike[str]


def read_text(path: Path) -> str:
    """Reads a file as editors and PowerShell save it."""
    if "\n" in os.fspath(path):  # it may be a private key, which an OSError would repeat
        raise ValueError("expected the path of a file, not its text")
    with open(path, "rb") as file:
        data = file.read(MAX_FILE + 1)
    if len(data) > MAX_FILE:
        raise ValueError(f"{path} is larger than 1 MiB")
    return data.decode("utf-16" if data[:2] in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE) else "utf-8-sig", "replace")


def trim(text: str) -> str:
    return text.removeprefix("\ufeff").strip()


def parse_token(token: str) -> str:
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
    text = trim(text)
    try:
        url = urlsplit(text if "://" in text else "//" + text)
        host, port = (url.hostname or "").encode("idna").decode(), url.port
    except ValueError:
        raise ValueError("an address has an invalid host or port") from None
    plain = host and re.fullmatch("[!-~]*", host + url.path) and "@" not in url.netloc and not re.search(r"[\s?#]", text)
    if not plain or port == 0 or url.scheme not in (("http", "https", "") if port else ("http", "https")):
        raise ValueError("an address is host:port, or an http or https URL with only a host, a port and a path")
    tls = url.scheme == "https" if url.scheme else not is_loopback(host)
    return Address(tls, host, port or (443 if tls else 80), url.path.rstrip("/"))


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
        raise ValueError(f"{path} is not a valid cluster.toml: {error}") from None


def cluster_key(path: Path) -> str:
    """Returns the public key in a cluster.toml, as the verify functions take it."""
    return read_cluster(path).key
