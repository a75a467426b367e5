"""How old a page may be: docs/topics.md, "What a reader accepts"."""

import re
from collections.abc import Callable
from threading import Lock
from typing import NamedTuple

from ._http import Answer, malformed


class Block(NamedTuple):
    era: int = 0
    height: int = 0


class Standing(NamedTuple):
    """What a status says of the eras, and up to which block its node can prove topics."""

    ended: tuple[int, ...]  # the height of the last block of each earlier era
    provable: Block

    def era_of(self, height: int) -> int:
        return max((i + 2 for i, last in enumerate(self.ended) if height > last), default=1)


def read_standing(status: Answer) -> Standing:
    tips = [re.match("[0-9]{1,16}(?=:)", tip) if isinstance(tip, str) else None for tip in status.array("ended")]
    if not all(tips):
        raise malformed("the end of an era is not like 812:5f3a...")
    topics = status.child("topics") if status.has("topics") else Answer({})
    can_sign = status.raw.get("node") != -1 and status.flag("ready") and not topics.string("trouble")
    height = status.integer("height") if can_sign else topics.integer("signed")
    return Standing(tuple(int(tip[0]) for tip in tips if tip), Block(status.integer("era"), height))


class Statuses(NamedTuple):
    """The statuses of one moment, of which it takes `needed` to include a correct one."""

    standings: list[Standing]
    needed: int

    def dropped(self, block: Block) -> bool:
        """Reports whether a forced restart has given the block's height to a later era."""
        return block.height > 0 and sum(s.era_of(block.height) > block.era for s in self.standings) >= self.needed

    def reported(self) -> int:
        heights = sorted(s.provable.height for s in self.standings if not self.dropped(s.provable))
        return heights[-self.needed] if len(heights) >= self.needed else 0


class Recency:
    """How far one client knows the log to have come."""

    def __init__(self) -> None:
        self.seen = Block()  # by a proof
        self._written, self._receipts = 0, 0
        self._lock = Lock()

    def after_fork(self) -> None:
        self._lock = Lock()

    def saw(self, block: Block) -> None:
        with self._lock:
            self.seen = max(self.seen, block)

    def wrote(self, height: int) -> None:
        with self._lock:
            self._written, self._receipts = max(self._written, height), self._receipts + 1

    def least(self, statuses: Statuses, linearizable: Callable[[], int | None]) -> int:
        """Returns the height that the statuses and the client's own writes demand, and forgets a block that was dropped."""
        with self._lock:
            if statuses.dropped(self.seen):
                self.seen = Block()
            written, receipts = self._written, self._receipts
        reported = statuses.reported()
        if written > max(reported, self.seen.height) and (height := linearizable()) is not None:  # a receipt can be one node's lie
            written = min(written, height)
            with self._lock:
                if self._receipts == receipts:
                    self._written = written
        return max(reported, written)
