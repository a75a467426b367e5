"""Ed25519 verification by ZIP 215, which is the nodes' rule: docs/proofs.md, "A signed entry"."""

from hashlib import sha512

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

P = 2**255 - 19
ORDER = 2**252 + 27742317777372353535851937790883648493
D = -121665 * pow(121666, -1, P) % P
BASE = (4 * pow(5, -1, P) % P).to_bytes(32, "little")

Point = tuple[int, int, int]  # projective


def verify(key: bytes, message: bytes, signature: bytes) -> bool:
    """OpenSSL's rule is stricter, so what it accepts is valid. Only what it refuses takes the slow way."""
    try:
        Ed25519PublicKey.from_public_bytes(key).verify(signature, message)
    except (InvalidSignature, ValueError):
        return _cofactored(key, message, signature)
    return True


def _cofactored(key: bytes, message: bytes, signature: bytes) -> bool:
    a, r, base, s = _decode(key), _decode(signature[:32]), _decode(BASE), int.from_bytes(signature[32:], "little")
    if not (a and r and base) or s >= ORDER:
        return False
    k = int.from_bytes(sha512(signature[:32] + key + message).digest(), "little") % ORDER
    x, y, z = _multiply(_add(_multiply(base, ORDER - s), _add(r, _multiply(a, k))), 8)
    return x == 0 and y == z


def _decode(data: bytes) -> Point | None:
    """Is RFC 8032, section 5.1.3, but accepts a y that is not reduced, and a set sign bit with x = 0."""
    sign, y = divmod(int.from_bytes(data, "little"), 2**255)
    square = (y * y - 1) * pow(D * y * y + 1, -1, P) % P
    root = pow(square, (P + 3) // 8, P)
    for x in root, root * pow(2, (P - 1) // 4, P) % P:
        if x * x % P == square:
            return (x if x % 2 == sign else -x % P), y % P, 1
    return None


def _add(p: Point, q: Point) -> Point:
    """Is the addition law of the curve, which is complete, with its denominators moved into z."""
    (x1, y1, z1), (x2, y2, z2) = p, q
    z, t = z1 * z2 % P, D * x1 * x2 * y1 * y2 % P
    plus, minus = (z * z + t) % P, (z * z - t) % P
    return z * minus * (x1 * y2 + y1 * x2) % P, z * plus * (y1 * y2 + x1 * x2) % P, plus * minus % P


def _multiply(point: Point, factor: int) -> Point:
    total = (0, 1, 1)
    for bit in f"{factor:b}":
        total = _add(total, total)
        if bit == "1":
            total = _add(total, point)
    return total
