"""A forked child has its parent's sockets and locks, but none of the threads that would read or release them."""

import os
from threading import Lock
from typing import Protocol
from weakref import WeakSet


class Inherited(Protocol):
    def after_fork(self) -> None:
        """Replaces what belongs to the parent."""


_inherited: WeakSet[Inherited] = WeakSet()
_locks: dict[int, Lock] = {}  # by process, since the parent's may be held
_pid, _generation = os.getpid(), 0


def register(inherited: Inherited) -> None:
    generation()
    _inherited.add(inherited)


def generation() -> int:
    """Returns how many forks have led to this process, once all that is registered is its own.

    Calls begin with it, because servers in C, like uWSGI, fork without Python's hooks.
    """
    global _pid, _generation
    if (pid := os.getpid()) != _pid:
        with _locks.setdefault(pid, Lock()):
            if pid != _pid:
                for inherited in list(_inherited):
                    inherited.after_fork()
                _pid, _generation = pid, _generation + 1
    return _generation


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=generation)
