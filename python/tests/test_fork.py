"""A client that a child process inherits."""

import ctypes
import os
import pickle
import signal
import subprocess
import sys
import traceback
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from threading import Event, Thread, get_ident

from test_client import ID, PAGE, STATUS, Case, answer, stream

from abad import _bls

# It needs an interpreter that has not verified anything yet.
FORK_DURING_IMPORT = """
import os, signal, sys, threading
from abad import _bls

importing, forking = threading.Event(), threading.Event()

class Pause:
    def find_spec(self, name, *_):
        if name == "py_ecc.bls":
            importing.set()
            forking.wait()

sys.meta_path.insert(0, Pause())
os.register_at_fork(before=forking.set)
threading.Thread(target=_bls.is_key, args=(bytes(96),)).start()
importing.wait()
signal.alarm(60)
if not os.fork():
    signal.alarm(60)
    os._exit(_bls.is_key(bytes(96)))
sys.exit(os.wait()[1] != 0)
"""


class Fork(Case):
    def in_child(self, work: Callable[[], object], fork: Callable[[], int] = os.fork) -> None:
        if not (pid := fork()):
            signal.alarm(60)  # ends a deadlock
            try:
                work()
                os._exit(0)
            except BaseException:
                traceback.print_exc()
                os._exit(1)
        self.assertEqual(os.waitpid(pid, 0)[1], 0)

    def test_a_child_has_its_own_connections(self) -> None:
        for name, fork in ("Python", os.fork), ("C", ctypes.PyDLL(None).fork):
            with self.subTest(name):
                self.connections(fork)

    def connections(self, fork: Callable[[], int]) -> None:
        handlers = []  # the server has a thread for each connection

        def script(_: str) -> list[bytes]:
            handlers.append(get_ident())
            return answer(PAGE)

        client = self.client(self.serve(script))
        list(client.log())
        self.in_child(lambda: list(client.log()), fork)
        list(client.log())
        self.assertNotEqual(handlers[0], handlers[1])
        self.assertEqual(handlers[0], handlers[2])

    def test_a_fork_while_another_thread_has_the_locks(self) -> None:
        client = self.client(self.serve(lambda _: answer({"block": 1, "id": ID})), timeout=20)
        cluster, held, over = client._cluster, Event(), Event()

        def hold() -> None:
            with ExitStack() as stack:
                for lock in cluster._changed, cluster.nodes[0]._lock, cluster.recency._lock, _bls._turn.lock():
                    stack.enter_context(lock)
                held.set()
                over.wait()

        def work() -> None:
            self.assertEqual(client.submit(b"a", id=ID).block, 1)
            cluster.recency.wrote(1)
            self.assertFalse(_bls.is_key(b""))

        self.addCleanup(over.set)
        Thread(target=hold).start()
        held.wait()
        self.in_child(work)

    def test_a_fork_while_a_status_is_under_way(self) -> None:
        asked, over = Event(), Event()

        def status() -> list[bytes]:
            if not asked.is_set():
                asked.set()
                over.wait()
            return answer(STATUS)

        client = self.client(self.serve(lambda _: answer(PAGE), status), timeout=20)
        thread = Thread(target=client.status)
        self.addCleanup(thread.join)
        self.addCleanup(over.set)
        thread.start()
        asked.wait()
        self.in_child(lambda: list(client.log()))

    def test_a_fork_while_another_thread_imports_the_verifier(self) -> None:
        subprocess.run([sys.executable, "-B", "-c", FORK_DURING_IMPORT], check=True)

    def test_parent_and_child_both_go_on_following(self) -> None:
        begun, sent, streams = Event(), Event(), []

        def script(request: str) -> Iterator[bytes]:
            streams.append(request)
            whole = stream({"block": 1}, {"block": 2})[0]
            middle = whole.rindex(b"event:")
            yield whole[:middle]
            begun.wait()
            yield whole[middle:]
            sent.set()

        self.addCleanup(begun.set)
        values = self.client(self.serve(script)).log(follow=True)
        self.assertEqual(next(values).block, 1)

        begun.set()
        sent.wait()  # the second value is in the socket that both have, and only one can take it from there
        self.in_child(lambda: self.assertEqual(next(values).block, 2))
        self.assertEqual(len(streams), 2)
        self.assertEqual((next(values).block, len(streams)), (2, 2))

    def test_pickling_is_refused(self) -> None:
        client = self.client("127.0.0.1:1")
        for thing in client, client.topic("a"):
            self.assertRaisesRegex(TypeError, "make a client in each process", pickle.dumps, thing)
