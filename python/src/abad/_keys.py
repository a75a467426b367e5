"""From the trusted key to the one that has signed, and the documents that are one signature: docs/proofs.md, "Changes of key" and on."""

from typing import NamedTuple

from . import _bls as bls
from . import _cbor as cbor
from ._arguments import parsed
from ._block import Header, read_header, sha
from ._errors import ProofError, invalid, need
from ._members import Members, from_hex, utf8


class Link(NamedTuple):
    header: Header
    certificate: bytes
    key: bytes
    members: bytes


def _read_link(r: cbor.Reader) -> Link:
    m = cbor.Map(r)
    return m.end(Link(m.required(read_header), m.required(cbor.blob), m.required(cbor.blob), m.required(cbor.digest)))


read_links = cbor.array(_read_link)


class Signed(NamedTuple):
    named: str  # the key, according to the document
    message: bytes
    certificate: bytes


def _unreached(reason: str, reached: bytes, signed: Signed | None) -> ProofError:
    key = from_hex(signed.named) if signed else None
    if signed and key and key != reached and bls.is_key(key) and bls.signed(key, signed.message, signed.certificate):
        return invalid("key", "it is signed by another key: that of another cluster, or an earlier one", other_signer=True)
    return invalid("key", reason)


def _follow(trusted: bytes, links: list[Link], signed: Signed | None = None) -> bytes:
    era, first = -1, 0
    for i, link in enumerate(links):
        need(link.header.last and link.header.next == sha(b"abad/next/v1", link.key, link.members), "key", "a link does not name its key")
        need(link.header.era > era, "key", "the links are not in the order of their eras")
        era = link.header.era
        if link.key == trusted:
            first = i + 1
    key = trusted
    for i, link in enumerate(links[first:]):
        if not bls.signed(key, link.header.message, link.certificate):
            raise _unreached("the links do not follow from the trusted key", key, signed if i == 0 else None)
        key = link.key
        need(bls.is_key(key), "key", "a link has an invalid key")
    return key


def check_signer(trusted: bytes, links: list[Link], signed: Signed) -> str:
    """Is the steps "key" and "certificate". Returns the key that has signed."""
    key = _follow(trusted, links, signed)
    if signed.named not in ("", key.hex()):
        raise _unreached("the proof names a key that does not follow from the trusted one", key, signed)
    need(bls.signed(key, signed.message, signed.certificate), "certificate", "it is not signed by this key")
    return key.hex()


def verify_eras(key: str, document: object) -> str:
    """Checks the answer of GET /v1/eras, and returns the cluster's newest key."""
    trusted, m = bls.trusted_key(key), Members(parsed(document))
    named, links = m.string("key"), cbor.decode(read_links, m.base64("links"), "encoding")
    need(_follow(trusted, links).hex() == named, "key", "the links do not lead to the named key")
    return named


def verify_decision(key: str, document: object) -> tuple[str, bool]:
    """Checks the answer of GET /v1/decisions/NAME, and returns the name and the outcome."""
    trusted, m = bls.trusted_key(key), Members(parsed(document))
    need(m.has("value"), "encoding", "it has no value")
    name, value, proof = m.string("name"), m.flag("value"), m.child("proof")
    message = b"abad/decided/v1" + proof.hex("cluster", 32) + proof.integer("era").to_bytes(8) + sha(utf8(name)) + bytes([value])
    signed = Signed(proof.string("key"), message, proof.hex("certificate"))
    if bls.signed(trusted, message, signed.certificate):  # old releases can name a later key than the one that has signed
        return name, value
    if signed.named not in ("", trusted.hex()):
        raise _unreached("the decision names another key", trusted, signed)
    raise invalid("certificate", "it is not signed by this key")


def verify_attestation(key: str, document: object) -> tuple[str, bytes]:
    """Checks the answer of GET /v1/attestations/TOPIC, and returns the topic and the value."""
    trusted, m = bls.trusted_key(key), Members(parsed(document))
    topic, value = m.string("topic"), m.base64("value")
    check_signer(trusted, [], Signed("", b"abad/attested/v1" + sha(utf8(topic)) + sha(value), m.hex("certificate")))
    return topic, value


def verify_beacon(key: str, document: object) -> tuple[int, bytes]:
    """Checks the answer of GET /public/ROUND with the key of that round, and returns the round and its randomness."""
    trusted, m = bls.trusted_key(key), Members(parsed(document))
    number, signature = m.integer("round"), m.hex("signature")
    need(m.string("randomness") == sha(signature).hex(), "value", "the randomness is not the hash of the signature")
    check_signer(trusted, [], Signed("", sha(number.to_bytes(8)), signature))
    return number, sha(signature)
