// What one correct node of the simulator may do in an epoch, across restarts. Package record writes
// its histories as runs of this module.
module history {
  import epoch.* from "./epoch"

  type Event =
    | Takes(Input)     // a call in the journal on its disk, or a message of its own
    | Restarts         // only the journal is left
    | Sends(Set[Part]) // these go to the peers

  type Course = {
    e: Epoch,
    said: Set[Part], // since the last restart
    events: int,     // so far
    extra: Set[Part], missing: Set[Part],
  }

  pure def parts(e: Epoch, pick: Slot => Set[Msg]): Set[Part] =
    NODES.map(j => pick(e.slots[j]).map(m => { slot: j, msg: m })).flatten()

  // A node holds back the messages that only peers behind it need, and drops them if none is.
  pure def mayWait(m: Msg): bool = Set(Decide(0), Decide(1), Aux({ r: 0, v: 1 })).contains(m)

  pure def observe(c: Course, p: Node, event: Event): Course = match event {
    | Takes(input) => {
      val own = match input { | Receive(a) => if (a.sender == p) a.parts else [] | _ => [] }
      own.foldl({ ...c, e: c.e.react(p, input) }, (d, x) => if (c.e.slots[x.slot].sent.contains(x.msg)) d else { ...d, extra: Set(x) })
    }
    | Restarts => { ...c, said: Set() }
    | Sends(xs) => {
      val said = c.said.union(xs)
      val unheard = c.e.parts(s => s.sent.exclude(s.heard[p]).filter(m => m.isFor(p)))
      { ...c, said: said, extra: xs.filter(x => not(c.e.slots[x.slot].sent.contains(x.msg))),
        missing: c.e.parts(s => s.sent).exclude(said).filter(x => not(mayWait(x.msg))).union(unheard) }
    }
  }

  // Whenever the node sends, it has said in this life what `react` makes of its journal, no more and no less.
  pure def allowed(p: Node, heads: Set[(Node, Round)], events: List[Event]): bool = {
    val end = events.foldl({ e: fresh(p, heads), said: Set(), events: 0, extra: Set(), missing: Set() }, (c, event) =>
      if (some(c.extra) or some(c.missing)) c else { ...c.observe(p, event), events: c.events + 1 })
    val departure = { event: end.events, extra: end.extra, missing: end.missing }
    not(some(end.extra) or some(end.missing)) or q::debug("departure", departure) != departure
  }
}
