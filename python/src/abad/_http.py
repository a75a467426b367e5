"""Requests to one address, without retries. Every answer is bounded in bytes and in time."""

import http.client
import io
import json
import re
import socket
import ssl
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from threading import Lock
from urllib.parse import urlencode

from urllib3 import HTTPResponse
from urllib3.connection import HTTPConnection, HTTPSConnection
from urllib3.exceptions import HTTPError, ReadTimeoutError

from ._config import Address
from ._errors import ProofError
from ._members import Members

PIECE = 64 << 10
MAX_HEAD = 64 << 10  # of an answer, and of an error's body
MAX_TEXT = 1000  # characters of a node's message
# An element of three bytes can take a hundred in memory. The largest answer is a page of 10,000 objects with up to 8 members.
MAX_COMMAS, MAX_BRACKETS = 1 << 17, 1 << 14
SLOW_LINK = 16 << 10  # a request gets another second for so many bytes
MAX_DRAIN = 10.0  # seconds more for the answer to a large body, which may still be in the kernel's buffers
PASSING = (408, 429, 502, 503, 504, 507)
PROXY_PASSING = (*PASSING, 500, *range(520, 525))  # the last are Cloudflare's for a server that is down
ERROR_MEMBERS = {"error", "hint", "height", "first", "request_id"}  # of the first releases, which send no code
ORIGIN = re.compile(r"(https?://)(?:[^/?#]*@)?([^/?#]+)")  # the rest of a URL can have secrets


@dataclass(eq=False)
class Failure(Exception):
    """Why one node has not done its job. A status is that of the node, or with the code "proxy" that of whoever answers in its place."""

    message: str
    code: str
    status: int = 0
    passing: bool = False  # the same request may succeed later
    sent: bool = True  # the node may have seen the request
    timed_out: bool = False
    retry_after: float = 0
    proof: ProofError | None = None

    def has_status(self, *statuses: int) -> bool:
        """Reports whether the node itself has answered with one of these."""
        return self.status in statuses and self.code != "proxy"


def malformed(reason: str) -> Failure:
    return Failure(f"invalid API response: {reason}", "malformed")


def _seconds(retry_after: str) -> int:
    return int(retry_after) if retry_after.isdecimal() and len(retry_after) < 10 else 0


class Answer(Members):
    @classmethod
    def parse(cls, data: bytes) -> "Answer":
        if data.count(b",") > MAX_COMMAS or data.count(b"[") + data.count(b"{") > MAX_BRACKETS:
            raise malformed("it has too many elements")
        try:
            return cls(json.loads(data.decode()))
        except (ValueError, RecursionError):
            raise malformed("it is not JSON: is a proxy or another service at this address?") from None

    def malformed(self, reason: str) -> Exception:
        return malformed(reason)

    def refusal(self, status: int, retry_after: str = "") -> Failure:
        message, hint, code = self.string("error"), self.string("hint"), self.string("code")[:64]
        if not message:
            raise malformed("an error has no reason")
        passing = status in PASSING or code == "uncertified"
        return Failure(f"{message} ({hint})" if hint else message, code, status, passing, retry_after=_seconds(retry_after))


class Meter(io.RawIOBase):
    """Sits between a socket and the HTTP parser. The parser's own limits apply to each read, which a node could repeat for ever."""

    def __init__(self, sock: socket.socket, wait: float, deadline: float, most: int) -> None:
        self.sock, self.file, self.wait, self.deadline, self.most = sock, sock.makefile("rb", 0), wait, deadline, most
        self.renew()

    def renew(self) -> None:
        self.began, self.size = time.monotonic(), 0

    def readinto(self, buffer: memoryview) -> int:  # type: ignore[override]
        if self.size > self.most:
            raise malformed("it is too large")
        left = min(self.began + self.wait + self.size / SLOW_LINK, self.deadline) - time.monotonic()
        if left <= 0:
            raise TimeoutError
        self.sock.settimeout(min(left, self.wait))
        size = self.file.readinto(buffer) or 0
        self.size += size
        return size

    def readable(self) -> bool:
        return True

    def makefile(self, mode: str) -> io.BufferedReader:
        """Lets it stand in for the socket."""
        return io.BufferedReader(self, PIECE)

    def close(self) -> None:
        self.file.close()
        super().close()


def _unreachable(error: BaseException, sent: bool) -> Failure:
    while error.__cause__:
        error = error.__cause__
    if isinstance(error, ssl.SSLCertVerificationError):
        hint = "use the cluster's current cluster.toml, or pass ca="
        return Failure(f"the client does not trust the node's certificate: {error.verify_message} ({hint})", "unreachable", sent=sent)
    alert = str(getattr(error, "reason", "")) if isinstance(error, ssl.SSLError) else ""
    if alert.endswith(("PROTOCOL_VERSION", "UNSUPPORTED_PROTOCOL", "HANDSHAKE_FAILURE")):
        return Failure(f"the TLS handshake fails ({alert}): clients need TLS 1.3, so turn it on at a proxy", "unreachable", sent=sent)
    timed_out = isinstance(error, TimeoutError)
    reason = "timed out" if timed_out else str(error) or type(error).__name__
    return Failure(f"no answer: {reason}", "unreachable", passing=True, sent=sent, timed_out=timed_out)


class Endpoint:
    """An address and its connections. Redirects are not followed, and no compression is asked for or undone."""

    most_idle = 64  # connections

    def __init__(self, address: Address, tls: ssl.SSLContext | None, token: str) -> None:
        self.address, self._tls, self._token = address, tls, token
        self._headers = {"Host": address.authority, "User-Agent": "abad-python", "Abad-Codes": "true"}
        if token:
            self._headers["Authorization"] = "Bearer " + token
        self._lock = Lock()
        self._idle: list[HTTPConnection] = []
        self._left: dict[str, float] = {}  # when the client last moved on from each IP address of the name
        self._ip = ""  # the one in use, if there are several
        self.checked = False  # no connection is newer than the last status
        self.sends_codes = False  # its status is of a release whose errors all have one

    def after_fork(self) -> None:
        self._lock = Lock()
        self.close()  # only this process's descriptors: nothing is sent

    def describe(self, failure: Failure) -> str:
        """Returns a text that is safe in a log and on a terminal."""
        text = failure.message.replace(self._token, "[token]") if self._token else failure.message
        text = "".join(c if c.isprintable() else ascii(c)[1:-1] for c in text[:MAX_TEXT])
        return f"{self.address}: {text}"

    def close(self) -> None:
        with self._lock:
            idle, self._idle = self._idle, []
        for connection in idle:
            connection.close()

    def has_choice(self) -> bool:
        """Reports whether the name has several IP addresses."""
        return bool(self._ip)

    def unchanged(self) -> bool:
        """Reports whether the next request can take a connection that is no newer than the last status."""
        with self._lock:
            return self.checked and any(idle.is_connected for idle in self._idle)

    def _connect(self, wait: float, deadline: float, spare: int) -> HTTPConnection:
        with self._lock:
            while len(self._idle) > spare:
                if (idle := self._idle.pop()).is_connected:
                    return idle
                idle.close()
        try:
            found = socket.getaddrinfo(self.address.host, self.address.port, type=socket.SOCK_STREAM)
        except OSError as error:
            raise _unreachable(error, sent=False) from None
        ips = list(dict.fromkeys(str(info[4][0]) for info in found))
        failure = _unreachable(TimeoutError(), sent=False)
        for ip in sorted(ips, key=lambda ip: self._left.get(ip, 0)):
            timeout = min(wait / min(len(ips), 3), deadline - time.monotonic())
            if timeout <= 0:
                break
            connection = (
                HTTPSConnection(ip, self.address.port, timeout=timeout, ssl_context=self._tls, server_hostname=self.address.host)
                if self._tls
                else HTTPConnection(ip, self.address.port, timeout=timeout)
            )
            try:
                connection.connect()
                self._ip, self.checked = ip if len(ips) > 1 else "", False
                return connection
            except (OSError, HTTPError) as error:
                connection.close()
                self._left[ip] = time.monotonic()
                if failure.passing:  # a certificate says more than that another address is down
                    failure = _unreachable(error, sent=False)
        raise failure

    def move_on(self, ip: str = "") -> None:
        """Makes the next request go to another IP address, if the name has several."""
        if self._ip:
            self._left[ip or self._ip] = time.monotonic()
            self.close()

    @contextmanager
    def open(
        self,
        path: str,
        query: Mapping[str, object],
        headers: Mapping[str, str],
        body: bytes | None,
        most: int,
        wait: float,
        deadline: float,
        spare: int = 0,
    ) -> Iterator[tuple[HTTPResponse, Meter]]:
        """Yields a response of status 200. The node may be silent for `wait` seconds, and send `most` bytes.

        The request leaves `spare` idle connections to others.
        """
        connection, reusable, meters = self._connect(wait, deadline, spare), False, []

        def metered(sock: socket.socket, **options: str) -> http.client.HTTPResponse:
            meters.append(Meter(sock, wait + min(len(body or b"") / SLOW_LINK, MAX_DRAIN), deadline, most + MAX_HEAD))
            return http.client.HTTPResponse(meters[0], method=options["method"])  # type: ignore[arg-type]

        try:
            connection.response_class = metered  # type: ignore[assignment]
            connection.timeout = max(min(wait, deadline - time.monotonic()), 0.001)
            url = self.address.path + path + (f"?{urlencode(query)}" if query else "")
            pieces = _pieces(body, deadline) if body else None
            headers = {**self._headers, **headers, **({"Content-Length": str(len(body))} if body else {})}
            with suppress(BrokenPipeError, ConnectionResetError):  # the node may have answered early
                connection.request("GET" if body is None else "POST", url, pieces, headers, preload_content=False, decode_content=False)
            response = connection.getresponse()
            if response.status != 200:
                refusal, reusable = _refusal(response, self.sends_codes), response.isclosed() and response.length_remaining == 0
                raise refusal
            yield response, meters[0]
            reusable = response.isclosed()
        except (OSError, HTTPError, http.client.HTTPException, ValueError) as error:
            self.move_on(connection.host)
            self.close()  # the others are probably dead too
            raise _unreachable(error, sent=True) from None
        except Failure as failure:
            if not (failure.has_status(404, 409, 422) or failure.status == 429) and self.has_choice():  # these say nothing against it
                self.move_on(connection.host)
                reusable = False
            if failure.status == 412 or failure.status >= 500:  # a balancer may send a new connection to another node
                reusable = False
            raise
        finally:
            with self._lock:
                if reusable and len(self._idle) < self.most_idle:
                    self._idle.append(connection)
                else:
                    connection.close()
                    for meter in meters:
                        meter.close()


def _pieces(body: bytes, deadline: float) -> Iterator[bytes]:
    """The socket's timeout applies to each piece, so a slow link is not taken for a node that hangs."""
    for at in range(0, len(body), PIECE):
        if time.monotonic() > deadline:
            raise TimeoutError
        yield body[at : at + PIECE]


def read(response: HTTPResponse, most: int) -> bytes:
    data = bytearray()
    while piece := response.read1(PIECE):
        data += piece
        if len(data) > most:
            raise malformed(f"it exceeds {most} bytes")
    return bytes(data)


def _refusal(response: HTTPResponse, sends_codes: bool) -> Failure:
    status, retry_after = response.status, response.headers.get("Retry-After", "")
    if status == 202:
        return Failure("the value is not in a block yet", "pending", passing=True)
    with suppress(Failure):
        answer = Answer.parse(read(response, MAX_HEAD))
        refusal = answer.refusal(status, retry_after)
        # A proxy's error can be JSON too.
        of_node = re.fullmatch("[a-z][a-z0-9_]*", refusal.code) if refusal.code else not sends_codes and answer.raw.keys() <= ERROR_MEMBERS
        if of_node and status not in (407, 502, 504):
            return refusal
    if status in PROXY_PASSING or status in (401, 403, 407, 413):
        reason = http.client.responses.get(status, "the node is out of its reach")
        message = f"a proxy answers in place of the node, with status {status} ({reason})"
    elif status // 100 == 3:
        to = ORIGIN.match(response.headers.get("Location", ""))
        message = f"a proxy or another service redirects to {to[1] + to[2] if to else 'another address'}, and redirects are not followed"
    else:
        message = f"status {status}, not from abad: is a proxy or another service at this address, or https?"
    return Failure(message, "proxy", status if status >= 300 else 0, passing=status in PROXY_PASSING, retry_after=_seconds(retry_after))


def events(response: HTTPResponse) -> Iterator[tuple[bytes, bytes]]:
    """Yields the name and the data of server-sent events, until the meter's time is up. The meter also bounds their size."""
    if not response.headers.get("Content-Type", "").startswith("text/event-stream"):
        raise malformed("it is not a stream of events")
    name, data, line = b"", bytearray(), bytearray()
    while True:
        try:
            piece = response.read1(PIECE)
        except ReadTimeoutError:
            return
        if not piece:
            raise ConnectionResetError("the stream has ended")
        *ends, rest = piece.split(b"\n")
        for end in ends:
            field, _, value = (line + end).removesuffix(b"\r").partition(b":")
            line.clear()
            if field == b"event":
                name = bytes(value.strip())
            elif field == b"data":
                data += value + b"\n"
            elif not field and not end.strip():
                if data:
                    yield name, bytes(data)
                name, data = b"", bytearray()
        line += rest
