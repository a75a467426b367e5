"""Whom to trust at an address."""

import ssl
from collections.abc import Iterable
from datetime import UTC, datetime

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from cryptography.hazmat.primitives.serialization import Encoding


class MemberContext(ssl.SSLContext):
    def set_alpn_protocols(self, alpn_protocols: Iterable[str]) -> None:
        """urllib3 sets its own list. The addition asks for the member's certificate, where a node also has a public one."""
        super().set_alpn_protocols([*alpn_protocols, "abad-member"])


def anchor(key: bytes) -> bytes:
    """Returns a root certificate for a member's key. Nobody checks a root's signature, so any key can sign it."""
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, key.hex())])
    usage = x509.KeyUsage(False, False, False, False, False, key_cert_sign=True, crl_sign=False, encipher_only=False, decipher_only=False)
    return (
        x509.CertificateBuilder(name, name, Ed25519PublicKey.from_public_bytes(key), 1)
        .not_valid_before(datetime(2000, 1, 1, tzinfo=UTC))
        .not_valid_after(datetime(9999, 12, 31, tzinfo=UTC))
        .add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=True)
        .add_extension(usage, critical=True)
        .add_extension(x509.SubjectKeyIdentifier(key[:20]), critical=False)
        .sign(Ed25519PrivateKey.generate(), None)
        .public_bytes(Encoding.DER)
    )


def context(member: bytes | None, ca: str | None) -> ssl.SSLContext:
    """Trusts the certificates in `ca`, or else the system's, and the key of the one member that has this address."""
    tls = (MemberContext if member else ssl.SSLContext)(ssl.PROTOCOL_TLS_CLIENT)
    tls.minimum_version = ssl.TLSVersion.TLSv1_3
    if ca is None:
        tls.load_default_certs()
    else:
        try:
            tls.load_verify_locations(cadata=ca.encode("ascii", "ignore").decode())
        except (ssl.SSLError, ValueError):
            raise ValueError("the file of ca has no certificates in PEM") from None
    if member:
        tls.load_verify_locations(cadata=anchor(member))
    return tls
