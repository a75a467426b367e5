// A scheduler for epoch.qnt. Uniform choice among all steps hardly ever gets past round 1, so this
// one attacks a slot: it steers one correct node towards each round's coin, and the other two away
// from it. It only chooses. Every step is a `take` of the specification.
module adversary {
  import epoch.* from "./epoch"

  var plan: {
    aim: int,      // the slot under attack: below N that slot, N the Byzantine node's, above N the suspect's
    victim: Node,  // the node that is steered towards the coin
    rounds: Round, // the attack ends with this round
    chaos: int,    // so many steps in 100 are left to chance
    hold: int,     // the target's header is held back: 0 never, 1 from some nodes, 2 from all, until they reject
    early: bool,   // shares of the coin overtake the votes
  }

  action start = {
    nondet aim = 0.to(2 * N).oneOf()
    nondet victim = NODES.oneOf()
    nondet rounds = Set(-1, 0, 1, 3, 4, 7).oneOf()
    nondet chaos = Set(2, 8, 40).oneOf()
    nondet hold = 0.to(2).oneOf()
    nondet early = 0.to(2).oneOf()
    all { init, plan' = { aim: aim, victim: victim, rounds: rounds, chaos: chaos, hold: hold, early: early > 0 } }
  }

  val target = if (plan.aim < N) plan.aim else if (plan.aim == N) setup.byzantine else setup.suspects.fold(setup.byzantine, (_, j) => j)
  val victim = if (plan.victim == setup.byzantine) (plan.victim + 1) % N else plan.victim

  // The value that p should end round r with. The adversary does not know random coins.
  def wanted(p: Node, r: Round): Bit =
    if ((p == victim) == (setup.suspects.contains(target) == (r % 4 == 1))) 1 else 0

  // Packets of the lowest rank arrive first: the other slots, then round by round what is wanted.
  def rank(x: Packet): int = {
    def late(r, v, by) = 4 * r + (if (v == wanted(x.receiver, r)) 1 else by)
    if (x.part.slot != target) 0 else match x.part.msg {
      | Val(_) => if (plan.hold == 2 or (plan.hold == 1 and wanted(x.receiver, 0) == 0)) 2 else 0
      | Echo(_) => if (plan.hold == 0) 0 else late(0, 1, 2)
      | Ready(_) => late(0, 1, 2)
      | BVal(a) => late(a.r, a.v, 2)
      | Aux(a) => late(a.r, a.v, 3) + (if (isRandom(a.r)) x.receiver % 2 * 2 else 0)
      | Conf(a) => 4 * a.r + (if (a.vs == Set(wanted(x.receiver, a.r))) 1 else 3)
      | Share(r) => if (plan.early) 0 else 4 * r + 6
      | Decide(_) => 4 * plan.rounds + 8
      | _ => 0
    }
  }

  def listed(xs: Set[Part]): List[Part] = xs.fold([], (l, x) => l.append(x))
  action forge(p: Node, j: Node, ms: Set[Msg]): bool =
    take(p, Receive({ sender: setup.byzantine, parts: listed(ms.map(m => { slot: j, msg: m })) }))

  // The Byzantine node supports both values, and votes for the one that is wanted.
  def unbaited(p: Node): bool = {
    val s = slot(p, target)
    s.round <= plan.rounds and not(BITS.exists(v => s.heard[setup.byzantine].contains(Aux({ r: s.round, v: v }))))
  }
  def bait(p: Node): Set[Msg] = {
    val r = slot(p, target).round
    val v = wanted(p, r)
    bvals(r, BITS).union(Set(Aux({ r: r, v: v })))
      .union(if (r == 0) Set(Ready({ h: PROPOSAL, first: true }), Echo(PROPOSAL)) else Set())
      .union(if (isRandom(r)) Set(Conf({ r: r, vs: if (p == victim) BITS else Set(v) })) else Set())
      .union(if (isRandom(r) and plan.early) Set(Share(r)) else Set())
  }

  action attack = {
    val baited = CORRECT.filter(p => unbaited(p))
    val waiting = CORRECT.filter(p => some(owed(p)))
    val lowest = flight.fold(1000, (low, x) => { val k = rank(x) if (k < low) k else low })
    if (some(waiting)) {
      nondet p = waiting.oneOf()
      nondet input = owed(p).oneOf()
      take(p, input)
    } else if (some(baited)) {
      nondet p = baited.oneOf()
      forge(p, target, bait(p))
    } else {
      val due = flight.filter(x => rank(x) == lowest)
      nondet x = due.oneOf()
      take(x.receiver, Receive({ sender: x.sender,
        parts: listed(due.filter(y => y.sender == x.sender and y.receiver == x.receiver).map(y => y.part)) }))
    }
  }

  // What is rare among all steps: a header of the Byzantine node, its votes in all slots at once,
  // and the owner's optional inputs.
  action meddle = {
    nondet p = CORRECT.oneOf()
    nondet h = Set(1, 2, 3).oneOf()
    val header = if (h == 3) 2 else PROPOSAL
    any {
      all { not(some(slot(p, setup.byzantine).seen)), forge(p, setup.byzantine, Set(Val(header))) },
      all { slot(p, 0).heard[setup.byzantine].size() < 2, take(p, Receive({ sender: setup.byzantine,
        parts: listed(tuples(NODES, Set(Echo(header), Ready({ h: header, first: true }))).map(x => { slot: x._1, msg: x._2 })) })) },
      nondet input = offered(p).oneOf()
      take(p, input),
    }
  }

  action move = {
    nondet die = 1.to(100).oneOf()
    all {
      not(quiescent),
      plan' = plan,
      if (die <= plan.chaos) step
      else if (die <= 85) attack
      else any { meddle, all { CORRECT.forall(p => not(some(offered(p)))), attack } },
    }
  }

  // Moves, and prints the trace for the replay. With --out-itf, which has the whole state after
  // each step, a sample would take several times as long.
  val fired = tuples(CORRECT, NODES).map(x => slot(x._1, x._2).fired).flatten()
  action printAndMove = all {
    if (last.node == setup.byzantine) q::debug("setup", setup) == setup else q::debug("step", last) == last,
    quiescent implies q::debug("rules", fired) == fired,
    move,
  }
}
