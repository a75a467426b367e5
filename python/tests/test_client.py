"""What the shared cases cannot show: answers that no Go server gives, host names, and Python's own input."""

import gzip
import io
import json
import pickle
import socket
import ssl
import sys
import tempfile
import unittest
from collections.abc import Callable, Iterable
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import chain, repeat
from pathlib import Path
from threading import Event, Thread
from typing import Any
from unittest.mock import patch

import abad
from abad import _bls, _http
from abad._config import parse_address

ID = "0" * 31 + "1"
STATUS = {"nodes": 4, "cluster": "ab" * 32, "ready": True, "rules": 3}
PAGE = {"values": [{"block": 1, "id": ID, "value": "YQ=="}], "next": "2.0", "height": 1}

Script = Callable[[str], Iterable[bytes]]  # the bytes that answer a request like "GET /v1/log"


def answer(document: object, status: int = 200, headers: str = "") -> list[bytes]:
    body = document if isinstance(document, bytes) else json.dumps(document).encode()
    return [f"HTTP/1.1 {status} X\r\nContent-Length: {len(body)}\r\n{headers}\r\n".encode() + body]


def error(status: int, code: str) -> list[bytes]:
    return answer({"error": "no", "code": code}, status)


def stream(*values: dict[str, object]) -> list[bytes]:
    events = b"".join(b"event: value\ndata: %s\n\n" % json.dumps({"id": ID, "value": "YQ==", **v}).encode() for v in values)
    return answer(events, headers="Content-Type: text/event-stream\r\n")


class Case(unittest.TestCase):
    def serve(self, script: Script, status: dict[str, Any] | Callable[[], list[bytes]] = STATUS) -> str:
        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_GET(self) -> None:
                self.rfile.read(int(self.headers.get("Content-Length", 0)))
                path = self.path.partition("?")[0]
                own = status if callable(status) else lambda: answer(status)
                for piece in own() if path == "/v1/status" else script(f"{self.command} {path}"):
                    self.wfile.write(piece)

            do_POST = do_GET

            def handle(self) -> None:
                with suppress(ConnectionError):
                    super().handle()

        server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}"

    def client(self, *urls: str, **options: Any) -> abad.Client:
        return self.enterContext(abad.Client(urls=urls, **options))


class Answers(Case):
    def test_entry_as_a_value(self) -> None:
        """Correct nodes say bad_entry of a valid entry that comes as a plain value. A faulty one can log it."""
        urls = [self.serve(lambda _: error(422, "bad_entry")) for _ in range(4)]
        with self.assertRaises(abad.Unknown):
            self.client(*urls).submit(b"\xffabad-entry")

    def test_bounds(self) -> None:
        page = json.dumps(PAGE).encode()
        chunked = b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
        hostile: dict[str, tuple[Iterable[bytes], str]] = {
            "one byte too many": (answer(page.ljust((16 << 20) + 1)), "exceeds"),
            "compressed": (answer(gzip.compress(page), headers="Content-Encoding: gzip\r\n"), "not JSON"),
            "many elements": (answer({**PAGE, "more": [0] * _http.MAX_COMMAS}), "too many elements"),
            "many arrays": (answer({**PAGE, "more": [[[]]] * (_http.MAX_BRACKETS // 2)}), "too many elements"),
            "deep": (answer(b"[" * _http.MAX_BRACKETS), "not JSON"),
            "endless framing": (chain([chunked], repeat(b"1;" + b"b" * 60_000 + b"\r\n \r\n")), "too large"),
            "a gap": (answer({**PAGE, "values": [{"block": 1, "index": 1, "id": ID, "value": "YQ=="}]}), "where 1.0 is next"),
            "no progress": (answer({**PAGE, "values": [], "next": "1.0"}), "continues at 1.0"),
        }
        for name, (pieces, reason) in hostile.items():
            with self.subTest(name), self.assertRaisesRegex(abad.Unavailable, reason):
                list(self.client(self.serve(lambda _, pieces=pieces: pieces)).log())  # type: ignore[misc]
        largest = self.client(self.serve(lambda _: answer(page.ljust(16 << 20))))
        self.assertEqual([v.value for v in largest.log()], [b"a"])

    def test_a_trickle_is_cut_off_but_a_slow_link_is_not(self) -> None:
        for size, survives in (1, False), (_http.SLOW_LINK, True):
            with self.subTest(size), patch("time.monotonic", return_value=0) as clock:
                near, far = map(self.enterContext, socket.socketpair())
                meter = self.enterContext(_http.Meter(near, wait=5, deadline=100, most=1 << 30))
                with self.assertRaises(TimeoutError):
                    while True:
                        far.sendall(bytes(size))
                        io.RawIOBase.read(meter, size)
                        clock.return_value += 1
                self.assertEqual(clock.return_value, 100 if survives else 6)

    def test_messages_are_printable_and_lack_the_token(self) -> None:
        url = self.serve(lambda _: answer({"error": "s3cret\x1b[2J has expired", "code": "unauthorized"}, 401))
        with self.assertRaises(abad.Refused) as caught:
            self.client(url, token="\ufeffs3cret\r\n").submit(b"a")
        self.assertEqual(str(caught.exception), rf"{url}: [token]\x1b[2J has expired")
        self.assertEqual(vars(pickle.loads(pickle.dumps(caught.exception))), {"status": 401, "code": "unauthorized", "retry_after": 0})

    def test_a_stream_ends_in_another_log(self) -> None:
        answers = iter([stream({"block": 1}), stream({"block": 1, "value": "Yg=="}, {"block": 2})])
        values = self.client(self.serve(lambda _: next(answers))).log(follow=True)
        self.assertEqual(next(values).value, b"a")
        with self.assertRaises(abad.Refused) as caught:
            next(values)
        self.assertEqual(caught.exception.code, "other_log")


class Nodes(Case):
    def test_an_expired_id(self) -> None:
        def node(lookup: list[bytes]) -> str:
            routes = {"POST /v1/values": error(410, "id_expired"), "GET /v1/log/7.0": answer({"block": 7, "id": ID, "value": "YQ=="})}
            return self.serve(lambda request: routes.get(request, lookup))

        denies, pruned, has = node(error(404, "not_found")), node(error(410, "pruned")), node(answer({"state": "decided", "block": 7}))
        self.assertEqual(self.client(denies, has).submit(b"a", id=ID).position, "7.0")
        self.assertRaises(abad.Unknown, self.client(denies, pruned).submit, b"a", id=ID)
        self.assertRaises(abad.Refused, self.client(denies, node(error(404, "not_found"))).submit, b"a", id=ID)

    def test_a_refused_retry_leaves_the_outcome_unknown(self) -> None:
        first = iter([error(503, "unavailable")])
        client = self.client(self.serve(lambda _: next(first, error(401, "unauthorized"))))
        self.assertRaises(abad.Unknown, client.submit, b"a")
        self.assertRaises(abad.Refused, client.submit, b"b")

    def test_the_last_address_is_the_archive(self) -> None:
        urls = [self.serve(lambda _: error(410, "pruned")) for _ in range(3)] + [self.serve(lambda _: answer(PAGE))]
        self.assertEqual([v.position for v in self.client(*urls).log()], ["1.0"])

    def test_two_addresses_of_seven_nodes_confirm_nothing(self) -> None:
        client = self.client(*(self.serve(lambda _: error(413, "too_large"), {**STATUS, "nodes": 7}) for _ in range(2)))
        self.assertRaises(abad.Unknown, client.submit, b"a")
        with self.assertRaisesRegex(abad.Unavailable, "3 nodes must confirm this, but the client knows 2"):
            client.get(ID, fresh=True)

    def test_an_address_of_another_cluster_gets_no_value(self) -> None:
        asked = Event()

        def stranger(_: str) -> list[bytes]:
            asked.set()
            return answer({"block": 9, "id": ID})

        ours = [self.serve(lambda _: answer({"block": 1, "id": ID})) for _ in range(2)]
        other = self.serve(stranger, {**STATUS, "cluster": "cd" * 32})
        self.assertEqual(self.client(other, *ours).submit(b"a", id=ID).block, 1)
        self.assertRaises(abad.Refused, self.client(other, ours[0]).submit, b"a")
        self.assertFalse(asked.is_set())

    def test_addresses_that_change_hands_get_no_value(self) -> None:
        """Two addresses of seven nodes never confirm the cluster's id."""
        for addresses, nodes in (1, 4), (4, 4), (2, 7):
            with self.subTest(addresses):
                status = {**STATUS, "nodes": nodes}
                client = self.client(*(self.serve(lambda _: answer({"block": 1, "id": ID}), status) for _ in range(addresses)))
                client.submit(b"a", id=ID)
                for node in client._cluster.nodes:
                    with client._cluster._changed:
                        client._cluster._changed.wait_for(lambda node=node: node.asked is None)  # type: ignore[misc]
                    node.came -= 60
                status["cluster"] = "cd" * 32
                with self.assertRaises(abad.Refused) as caught:
                    client.submit(b"a", id=ID)
                self.assertEqual(caught.exception.code, "other_cluster")

    def test_one_address_with_another_key_gets_no_value(self) -> None:
        url = self.serve(lambda request: answer({"key": "ab" * 96} if request == "GET /v1/eras" else {"block": 1, "id": ID}))
        self.assertEqual(self.client(url, key="ab" * 96).submit(b"a", id=ID).block, 1)
        self.assertRaisesRegex(abad.Refused, "its key does not follow", self.client(url, key="cd" * 96).submit, b"a", id=ID)

    def balance(self, backends: list[str]) -> str:
        """Returns an address whose new connections go to the last of the backends."""
        self.enterContext(patch("socket.getaddrinfo", lambda *_, **__: [(socket.AF_INET, socket.SOCK_STREAM, 0, "", at())]))

        def at() -> tuple[str, int]:
            return "127.0.0.1", parse_address(backends[-1]).port

        return backends[0]

    def test_a_retry_gives_a_balancer_another_choice(self) -> None:
        def unready(_: str) -> list[bytes]:
            backends.append(self.serve(lambda _: answer({"block": 1, "id": ID})))
            return error(503, "not_ready") if len(backends) == 2 else error(400, "asked_again")

        backends = [self.serve(unready)]
        self.assertEqual(self.client(self.balance(backends)).submit(b"a", id=ID).block, 1)

    def test_a_read_on_a_new_connection_checks_the_cluster(self) -> None:
        """Nodes of 0.1.1 ignore the cluster in a request."""
        backends = [self.serve(lambda _: answer(PAGE, headers="Connection: close\r\n"))]
        client = self.client(self.balance(backends))
        self.assertEqual(len(list(client.log())), 1)
        backends.append(self.serve(lambda _: answer(PAGE), {**STATUS, "cluster": "cd" * 32}))
        client._cluster.nodes[0].came -= 60
        with self.assertRaisesRegex(abad.Error, "it is in cluster cdcdcdcd"):
            list(client.log())

    def test_a_name_with_several_addresses(self) -> None:
        """The first refuses connections, the second values, and the third works."""
        closed = self.enterContext(socket.socket())
        closed.bind(("127.0.0.1", 0))
        ports = {
            "127.0.0.2": closed.getsockname()[1],
            "127.0.0.3": parse_address(self.serve(lambda _: error(503, "not_ready"))).port,
            "127.0.0.4": parse_address(self.serve(lambda _: answer({"block": 1, "id": ID}))).port,
        }

        def resolve(host: str, *_: object, **__: object) -> list[Any]:
            found = [(ip, 0) for ip in ports] if host == "nodes.test" else [("127.0.0.1", ports[host])]
            return [(socket.AF_INET, socket.SOCK_STREAM, 0, "", address) for address in found]

        with patch("socket.getaddrinfo", resolve):
            self.assertEqual(self.client("http://nodes.test:7500").submit(b"a", id=ID).block, 1)


class Proxies(Case):
    def once(self, first: list[bytes], then: list[bytes]) -> abad.Client:
        answers = iter([first])
        return self.client(self.serve(lambda _: next(answers, then)))

    def test_a_passing_refusal_is_retried(self) -> None:
        for status, body in (429, b""), (500, b"<html>"), (502, {"error": "no", "code": "upstream"}), (503, b"<html>"), (504, b"\xff"):
            with self.subTest(status):
                busy = answer(body, status)
                self.assertEqual(self.once(busy, answer({"block": 1, "id": ID})).submit(b"a", id=ID).block, 1)
                self.assertEqual(len(list(self.once(busy, answer(PAGE)).log())), 1)
                self.assertEqual(next(self.once(busy, stream({"block": 1})).log(follow=True)).block, 1)

    def test_a_refusal_is_named_and_does_not_speak_for_the_node(self) -> None:
        vague, refused = (abad.Unknown, abad.Unavailable), (abad.Refused, abad.Refused)
        errors = {200: vague, 302: refused, 404: refused, 409: refused, 410: (abad.Unknown, abad.Refused), 503: vague}
        for status, (of_write, of_read) in errors.items():
            for body in b"<html>", *([{"error": "Forbidden"}] if status != 200 else []):
                with self.subTest(status, body=body):
                    refusal = answer(body, status, "Retry-After: 3600\r\n")
                    client = self.once(refusal, refusal)
                    self.assertRaisesRegex(of_write, "a proxy", client.submit, b"a")
                    self.assertRaisesRegex(of_read, "a proxy", client.get, ID)

    def test_a_refused_retry_leaves_the_outcome_unknown(self) -> None:
        self.assertRaisesRegex(abad.Unknown, "a proxy", self.once(answer(b"", 504), answer(b"", 403)).submit, b"a")

    def test_an_old_node_refuses_without_a_code(self) -> None:
        url = self.serve(lambda _: answer({"error": "too large"}, 413), {**STATUS, "rules": 1})
        self.assertRaisesRegex(abad.Refused, "too large$", self.client(url).submit, b"a")

    def test_an_older_version_of_tls_is_named(self) -> None:
        tls, listener = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), self.enterContext(socket.create_server(("127.0.0.1", 0)))
        tls.maximum_version = ssl.TLSVersion.TLSv1_2

        def accept() -> None:
            with suppress(ssl.SSLError):
                tls.wrap_socket(listener.accept()[0], server_side=True)

        Thread(target=accept, daemon=True).start()
        client = self.client(f"https://127.0.0.1:{listener.getsockname()[1]}")
        self.assertRaisesRegex(abad.Refused, "need TLS 1.3, so turn it on at a proxy", client.submit, b"a")


class Input(Case):
    def test_addresses(self) -> None:
        for text, url in {
            "localhost:7500": "http://localhost:7500",
            "[::1]:7500": "http://[::1]:7500",
            "A.example:7500": "https://a.example:7500",
            " https://a.example/abad/\r\n": "https://a.example:443/abad",
        }.items():
            self.assertEqual(str(parse_address(text)), url)
        for text in "", "a.example", "a:0", "a:65536", "http://u:s3cret@a", "http://a?s3cret", "http://a\nb", "http://[::1", "file:///a":
            with self.subTest(text), self.assertRaises(ValueError) as caught:
                parse_address(text)
            self.assertNotIn("s3cret", str(caught.exception))
        with self.assertRaisesRegex(ValueError, "a token requires https"):
            abad.Client(urls=["http://a.example"], token="s3cret")

    def test_a_key_file_from_powershell(self) -> None:
        signer, file = abad.Signer.generate(), Path(self.enterContext(tempfile.TemporaryDirectory()), "key")
        file.write_text(signer.export(), "utf-16", newline="\r\n")
        self.assertEqual(abad.Signer.load(file).public_key, signer.public_key)
        with self.assertRaisesRegex(ValueError, "^expected the path of a file, not its text$"):
            abad.Signer.load(signer.export())

    def test_verifying_leaves_the_recursion_limit_alone(self) -> None:
        limit = sys.getrecursionlimit()
        self.assertFalse(_bls.is_key(b"\xc0" + bytes(95)))
        self.assertEqual(sys.getrecursionlimit(), limit)
