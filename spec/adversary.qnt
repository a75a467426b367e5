// A scheduler for epoch.qnt. Uniform choice among all steps hardly ever gets past round 1, so this
// one attacks a slot: it steers one correct node towards each round's coin, and the others away
// from it. It only chooses. Every step is a `take` of the specification.
module adversary {
  import epoch.* from "./epoch"

  var plan: {
    aim: int,       // the slot under attack: below N that slot, otherwise a faulty node's
    victim: Node,   // the node that is steered towards the coin
    late: int,      // so many nodes after the victim get the target's header only when they have given up
    slow: bool,     // the target's echoes wait until the other slots are decided
    echo: int,      // faulty nodes echo the target's header to: 0 all, 1 the victim, 2 nobody; nothing to the rest
    proposes: bool, // faulty nodes send their headers, so that the epoch can do without a correct node's
    passes: bool,   // a correct target proposes late; a faulty one passes to the late nodes, and not to the rest
    patient: bool,  // the victim's timeout lasts until no message is in flight
    rounds: Round,  // the attack ends with this round
    chaos: int,     // so many steps in 100 are left to chance
    early: bool,    // shares of the coin overtake the votes
  }

  // A plan either divides the nodes for some rounds, or has some of them give up on the target, which may pass.
  action start = {
    nondet passes = 0.to(4).oneOf()
    nondet tactic = 0.to(4).oneOf()
    nondet aim = 0.to(N + 1).oneOf()
    nondet victim = NODES.oneOf()
    nondet late = 1.to(N - 1).oneOf()
    nondet slow = BITS.oneOf()
    nondet echo = 0.to(3).oneOf()
    nondet proposes = 0.to(7).oneOf()
    nondet patient = 0.to(2).oneOf()
    nondet rounds = Set(0, 1, 3, 4, 7, 8).oneOf()
    nondet chaos = Set(1, 4, 30).oneOf()
    nondet early = 0.to(2).oneOf()
    val divide = { aim: aim, victim: victim, late: 0, slow: true, echo: 0, proposes: proposes > 0, patient: false,
      rounds: rounds, chaos: chaos, early: early > 0, passes: false }
    val starve = { ...divide, late: late, slow: slow == 1, echo: if (echo == 3) 1 else echo, patient: patient == 0,
      rounds: if (rounds <= 1) rounds else -1 }
    all { init, plan' = if (passes == 1) { ...starve, passes: true } else if (tactic < 3) divide else starve }
  }

  val target = if (plan.aim < N) plan.aim else FAULTY.fold(0, (_, j) => j)
  val victim = range(0, N).foldl(plan.victim, (p, _) => if (FAULTY.contains(p)) (p + 1) % N else p)
  def isLate(p: Node): bool = (p + N - victim - 1) % N < plan.late

  // The victim has left a round with another value than a node decided in it. Only a bug allows that.
  val astray = {
    val s = slot(victim, target)
    CORRECT.exists(p => { val t = slot(p, target)
      t.fired.contains("decide by a constant coin") and t.round <= s.round and t.decided != s.estimate })
  }

  // The value that p should end round r with. The adversary does not know random coins.
  def wanted(p: Node, r: Round): Bit =
    if (astray) slot(victim, target).estimate.getOnlyElement() else if ((p == victim) != (r % 4 == 1)) 1 else 0

  // Packets of the lowest rank arrive first: the other slots, then round by round what is wanted.
  def rank(x: Packet): int = {
    def late(r, v, by) = 4 * r + (if (v == wanted(x.receiver, r)) 1 else by)
    if (x.part.slot != target) 0 else match x.part.msg {
      | Val(_) => if (isLate(x.receiver)) 2 else 0
      | Echo(_) => if (plan.slow) late(0, 1, 2) else 0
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
  action forge(p: Node, i: Node, j: Node, ms: Set[Msg]): bool =
    take(p, Receive({ sender: i, parts: listed(ms.map(m => { slot: j, msg: m })) }))

  // A faulty node supports both values, and votes for the one that is wanted.
  def unbaited(p: Node, i: Node): bool = {
    val s = slot(p, target)
    s.round <= plan.rounds and not(BITS.exists(v => s.heard[i].contains(Aux({ r: s.round, v: v }))))
  }
  def bait(p: Node): Set[Msg] = {
    val r = slot(p, target).round
    val v = wanted(p, r)
    bvals(r, BITS).union(Set(Aux({ r: r, v: v })))
      .union(if (r == 0) Set(Ready({ h: PROPOSAL, first: true })) else Set())
      .union(if (isRandom(r)) Set(Conf({ r: r, vs: if (p == victim) BITS else Set(v) })) else Set())
      .union(if (isRandom(r) and plan.early) Set(Share(r)) else Set())
  }

  // What faulty node i says to p first. If it passes, it also says what contradicts that: only the order differs.
  def passing(p: Node, i: Node): List[Msg] =
    if (not(plan.passes)) []
    else if (i != target or isLate(p)) [Pass, Val(PROPOSAL)]
    else if (plan.echo == 0) [Echo(PROPOSAL), Pass, Val(PROPOSAL)]
    else [Val(PROPOSAL), Pass]
  def opening(p: Node, i: Node): List[Part] =
    passing(p, i).append(if (plan.echo == 0 or (plan.echo == 1 and p == victim)) Echo(PROPOSAL) else Nothing)
      .foldl([], (l, m) => l.append({ slot: target, msg: m }))
      .concat(if (plan.proposes and not(i == target and isLate(p))) [{ slot: i, msg: Val(PROPOSAL) }] else [])
  // A proposer's NOTHING is not recorded, so alone it would be sent for ever.
  def unopened(p: Node, i: Node): bool =
    not(some(slot(p, target).heard[i])) and opening(p, i) != [{ slot: i, msg: Nothing }]

  // A late proposer waits until it would pass, or until nothing else can happen.
  def dawdles(p: Node): bool = plan.passes and p == target and slot(p, p).senders(Nothing).size() < AMPLIFY
    and (some(flight) or CORRECT.exists(q => q != p and some(offered(q))))

  def prompt(p: Node): Set[Input] = offered(p)
    .exclude(if (plan.patient and p == victim and some(flight)) Set(TimedOut) else Set())
    .exclude(if (dawdles(p)) Set(Propose) else Set())

  action attack = {
    val opened = tuples(CORRECT, FAULTY).filter(x => unopened(x._1, x._2))
    val baited = tuples(CORRECT, FAULTY).filter(x => unbaited(x._1, x._2))
    val waiting = CORRECT.filter(p => some(prompt(p)))
    val lowest = flight.fold(1000, (low, x) => { val k = rank(x) if (k < low) k else low })
    if (some(opened)) {
      nondet x = opened.oneOf()
      take(x._1, Receive({ sender: x._2, parts: opening(x._1, x._2) }))
    } else if (some(waiting)) {
      nondet p = waiting.oneOf()
      nondet input = prompt(p).oneOf()
      take(p, input)
    } else if (some(baited)) {
      nondet x = baited.oneOf()
      forge(x._1, x._2, target, bait(x._1))
    } else {
      val due = flight.filter(x => rank(x) == lowest)
      nondet x = due.oneOf()
      take(x.receiver, Receive({ sender: x.sender,
        parts: listed(due.filter(y => y.sender == x.sender and y.receiver == x.receiver).map(y => y.part)) }))
    }
  }

  // What is rare among all steps: a header of a faulty node, and its votes in all slots at once.
  action meddle = {
    nondet p = CORRECT.oneOf()
    nondet i = FAULTY.oneOf()
    nondet h = Set(1, 2, 3).oneOf()
    val header = if (h == 3) 2 else PROPOSAL
    any {
      all { not(some(slot(p, i).seen)), forge(p, i, i, Set(Val(header))) },
      all { slot(p, (target + 1) % N).heard[i].size() < 2, take(p, Receive({ sender: i,
        parts: listed(tuples(NODES, Set(Echo(header), Ready({ h: header, first: true }))).map(x => { slot: x._1, msg: x._2 })) })) },
    }
  }

  action move = {
    nondet die = 1.to(100).oneOf()
    all {
      not(quiescent),
      plan' = plan,
      if (die <= plan.chaos) step else if (die <= 2 * plan.chaos) any { meddle, attack } else attack,
    }
  }

  // Moves, and prints the trace for the replay. With --out-itf, which has the whole state after
  // each step, a sample would take several times as long.
  val fired = tuples(CORRECT, NODES).map(x => slot(x._1, x._2).fired).flatten()
  action printAndMove = all {
    if (last.node < 0) q::debug("setup", setup) == setup else q::debug("step", last) == last,
    quiescent implies q::debug("rules", fired) == fired,
    move,
  }
}
