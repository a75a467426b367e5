// One epoch of abad, under protocol version 3. Every node proposes a header, and the nodes agree on
// a common subset of the headers, although F of them are Byzantine and messages may take any time.
//
// An epoch has a slot for each proposer. A slot is a reliable broadcast of the header (Bracha),
// fused with a binary agreement (Mostéfaoui, Moumen and Raynal) on whether the header is in.
// The shortcuts that no paper proves are marked SHORTCUT.
//
// Every string in this file is the name of a rule. README.md says how to run it.
module epoch {
  type Node = int   // also names the slot in which that node proposes
  type Header = int // stands for a header and for its hash
  type Round = int
  type Bit = int    // 1: the header is in

  pure val N = 4
  pure val F = (N - 1) / 3
  pure val AMPLIFY = F + 1        // one of so many nodes is correct
  pure val ECHO = (N + F) / 2 + 1 // two such sets share a correct node
  pure val DELIVER = 2 * F + 1    // AMPLIFY of so many are correct
  pure val WAIT = N - F           // nobody may wait for more

  pure val NODES = 0.to(N - 1)
  pure val BITS = Set(0, 1)
  pure val VALUES = Set(Set(0), Set(1), BITS)
  pure val HEADERS = 1.to(2)
  pure val PROPOSAL = 1 // the header of a correct proposer

  // ---- Messages, and what a node knows of a slot ----

  type Msg =
    | Val(Header)                       // the proposer: this is my header
    | Pass                              // the proposer: I am too late, and have no header
    | Echo(Header)                      // I have this header, and the batches that it lists
    | Nothing                           // I will never echo a header
    | Ready({ h: Header, first: bool }) // no other can be delivered; first: I have not voted 0
    | Fetch({ h: Header, dest: Node })  // please send me the header with this hash
    | Found({ h: Header, dest: Node })  // here it is
    | BVal({ r: Round, v: Bit })        // I support v
    | Aux({ r: Round, v: Bit })         // v is the first value that I saw DELIVER nodes support
    | Conf({ r: Round, vs: Set[Bit] })  // WAIT nodes sent me AUX, with these values
    | Share(Round)                      // my share of the common coin
    | Decide(Bit)

  pure val PROPOSALS = HEADERS.map(h => Val(h)).union(Set(Pass))
  pure val ECHOES = HEADERS.map(h => Echo(h)).union(Set(Nothing, Pass))
  pure val READY_FOR = HEADERS.mapBy(h => Set(true, false).map(first => Ready({ h: h, first: first })))
  pure val READIES = HEADERS.map(h => READY_FOR.get(h)).flatten()
  pure val FIRST_VOTES = HEADERS.map(h => Ready({ h: h, first: true }))

  // Of these messages a correct node sends only one, and counts only a sender's first.
  pure def rivals(m: Msg): Set[Msg] = match m {
    | Val(_) => PROPOSALS
    | Pass => PROPOSALS.union(ECHOES)
    | Echo(_) => ECHOES
    | Nothing => ECHOES
    | Ready(_) => READIES
    | Fetch(a) => HEADERS.map(h => Fetch({ ...a, h: h }))
    | Found(a) => HEADERS.map(h => Found({ ...a, h: h }))
    | Aux(a) => BITS.map(v => Aux({ ...a, v: v }))
    | Conf(a) => VALUES.map(vs => Conf({ ...a, vs: vs }))
    | Decide(_) => BITS.map(v => Decide(v))
    | _ => Set(m)
  }
  pure def isFor(m: Msg, i: Node): bool =
    match m { | Fetch(a) => a.dest == i | Found(a) => a.dest == i | _ => true }
  pure def roundOf(m: Msg): Round =
    match m { | BVal(a) => a.r | Aux(a) => a.r | Conf(a) => a.r | _ => 0 }

  type Slot = {
    self: Node, proposer: Node,
    heads: Set[Round],       // the random rounds whose coin is 1; only `coin` reads it
    heard: List[Set[Msg]],   // by sender; a node's own messages also come through the network
    latest: List[Round],     // by sender, the latest round in which it voted
    sent: Set[Msg],
    seen: Set[Header], accepted: Set[Header], delivered: Set[Header], decided: Set[Bit], // at most one element each
    held: bool, rejected: bool,
    round: Round, estimate: Set[Bit],
    ends: List[Set[Bit]],    // by round, the values V with which it ended
    fired: Set[str],         // the rules that have had an effect; no rule reads it
  }

  pure def some(xs) = xs.size() > 0
  pure def senders(s: Slot, m: Msg): Set[Node] = NODES.filter(i => s.heard[i].contains(m))
  pure def sendersOf(s: Slot, ms: Set[Msg]): Set[Node] = NODES.filter(i => ms.exists(m => s.heard[i].contains(m)))
  pure def hasSent(s: Slot, ms: Set[Msg]): bool = ms.exists(m => s.sent.contains(m))
  pure def fire(s: Slot, rule: str): Slot = if (s.fired.contains(rule)) s else { ...s, fired: s.fired.union(Set(rule)) }
  pure def send(s: Slot, rule: str, ms: Set[Msg]): Slot = ms.exclude(s.sent).fold(s, (t, m) =>
    if (t.hasSent(rivals(m))) t else { ...t.fire(rule), sent: t.sent.union(Set(m)) })

  // ---- Binary agreement ----

  // SHORTCUT: READY is the vote BVAL(0,1), whatever its hash. That vote is never sent by itself.
  pure def support(s: Slot, r: Round, v: Bit): int =
    size(if (r == 0 and v == 1) s.sendersOf(READIES) else s.senders(BVal({ r: r, v: v })))
  pure def bvals(r: Round, vs: Set[Bit]): Set[Msg] =
    vs.filter(v => r > 0 or v == 0).map(v => BVal({ r: r, v: v }))

  // SHORTCUT: the coins are 1, 0, 1, random, and so on. The result is empty while a random coin is unknown.
  pure def isRandom(r: Round): bool = r % 4 == 3
  pure def coin(s: Slot, r: Round): Set[Bit] =
    if (not(isRandom(r))) Set(1 - r % 2)
    else if (s.senders(Share(r)).size() < AMPLIFY) Set()
    else Set(if (s.heads.contains(r)) 1 else 0)

  pure def decide(s: Slot, rule: str, vs: Set[Bit]): Slot =
    if (some(s.decided) or not(some(vs))) s else { ...s, decided: vs }.send(rule, vs.map(v => Decide(v)))

  // After WAIT DECIDE, everybody will hear AMPLIFY of them, and needs no other vote of this node.
  pure def halted(s: Slot): bool = s.decided.exists(v => s.senders(Decide(v)).size() >= WAIT)

  pure def relay(s: Slot, r: Round): Slot =
    s.send("relay BVAL", bvals(r, BITS.filter(v => s.support(r, v) >= AMPLIFY)))

  // What WAIT votes within bin add up to: {v} if so many are for v alone, otherwise their union.
  pure def quorum(bin: Set[Bit], votes: Set[{ vs: Set[Bit], by: Set[Node] }]): Set[Bit] = {
    val valid = votes.filter(x => some(x.by) and x.vs.subseteq(bin))
    val alone = valid.filter(x => x.vs.size() == 1 and x.by.size() >= WAIT)
    if (valid.map(x => x.by).flatten().size() < WAIT) Set()
    else (if (some(alone)) alone else valid).map(x => x.vs).flatten()
  }

  // The votes of a round, until its values V are fixed. The coin's share goes out only then.
  pure def vote(s: Slot, r: Round): Slot = {
    val bin = BITS.filter(v => s.support(r, v) >= DELIVER)
    val t = s.send("BVAL", bvals(r, s.estimate)).relay(r)
      .send("AUX", (if (bin == BITS) Set(0) else bin).map(v => Aux({ r: r, v: v })))
    val vals = quorum(bin, BITS.map(v => { vs: Set(v), by: s.senders(Aux({ r: r, v: v })) }))
    if (not(some(bin) and some(vals))) t
    else if (not(isRandom(r))) { ...t, ends: t.ends.append(vals) }
    else {
      val u = t.send(if (vals == bin) "CONF" else "CONF of less than bin", Set(Conf({ r: r, vs: vals })))
      val confirmed = quorum(bin, VALUES.map(vs => { vs: vs, by: s.senders(Conf({ r: r, vs: vs })) }))
      if (some(confirmed)) { ...u, ends: u.ends.append(confirmed) }.send("SHARE", Set(Share(r))) else u
    }
  }

  // V = {v}: go on with v, and decide it if the coin is v. V = {0,1}: go on with the coin.
  pure def conclude(s: Slot, r: Round): Slot = {
    val on = { ...s, round: r + 1, estimate: s.ends[r] }
    if (s.ends[r] == s.coin(r)) on.decide(if (isRandom(r)) "decide by a random coin" else "decide by a constant coin", s.ends[r])
    else if (s.ends[r] != BITS) on
    else if (not(some(s.coin(r)))) s.fire("wait for the coin")
    else { ...on, estimate: s.coin(r) }.fire(if (isRandom(r)) "follow a random coin" else "follow a constant coin")
  }

  // A node that has decided starts a round only if a correct node is in it, or beyond.
  pure def play(s: Slot, r: Round): Slot =
    if (some(s.decided) and r > 0 and NODES.filter(i => s.latest[i] >= r).size() < AMPLIFY
        and not(s.hasSent(bvals(r, BITS)))) s.fire("pause after the decision")
    else {
      val t = if (s.ends.length() > r) s else s.vote(r)
      if (t.ends.length() > r) t.conclude(r) else t
    }

  pure def agree(s: Slot): Slot = {
    val t = s.decide("decide by DECIDE", BITS.filter(v => s.senders(Decide(v)).size() >= AMPLIFY))
    // SHORTCUT: if all N first votes are 1, no correct node will ever support 0. The same is not
    // true of 0, because a READY may follow it.
    val unanimous = not(some(t.decided)) and s.sendersOf(FIRST_VOTES).size() >= N and s.support(0, 0) == 0
    if (t.halted()) t.fire("halt") else {
      // Past rounds still relay. One that was left with V = {v} may still get its coin.
      val u = range(0, s.round).foldl(t, (x, r) =>
        x.relay(r).decide("decide by a late coin", if (s.ends[r] == s.coin(r)) s.ends[r] else Set()))
      val top = s.latest.foldl(s.round, (a, b) => if (a > b) a else b)
      range(s.round, top + 2).foldl(u.decide("decide by unanimity", if (unanimous) Set(1) else Set()),
        (x, r) => if (x.round == r) x.play(r) else x)
    }
  }

  // A node votes 0 by rejecting the slot, but never after its READY or its decision.
  pure def reject(s: Slot): Slot =
    if (s.rejected or some(s.decided) or s.hasSent(READIES)) s
    else { ...s, rejected: true }.send("reject", bvals(0, Set(0)))

  // ---- Reliable broadcast ----

  // A node votes 1 by sending READY. SHORTCUT: it may do so after a 0 (re-propose).
  pure def ready(s: Slot, rule: str, hs: Set[Header]): Slot =
    if (not(some(hs)) or s.hasSent(READIES)) s else
      (if (s.rejected) s.fire("re-propose") else s)
        .send(rule, hs.map(h => Ready({ h: h, first: not(s.hasSent(bvals(0, Set(0)))) })))

  // The proposer counts as an echo of every header, so it cannot echo nothing as well.
  pure def mayGiveUp(s: Slot, i: Node): bool = i != s.proposer
  pure def giveUp(s: Slot): Slot =
    if (s.hasSent(READIES) or not(s.mayGiveUp(s.self))) s else s.send("NOTHING", Set(Nothing))

  // SHORTCUT: a proposer passes if a correct node has given up on it. That node has accepted WAIT other headers.
  pure def propose(s: Slot): Slot =
    if (s.senders(Nothing).size() >= AMPLIFY) s.send("PASS", Set(Pass)) else s.send("VAL", Set(Val(PROPOSAL)))

  // SHORTCUT: WAIT echoes of nothing, of which PASS can be one, decide the slot out. They leave too few
  // nodes for an ECHO quorum.
  pure def givenUp(s: Slot): Set[Node] = s.sendersOf(Set(Nothing, Pass))
  pure def skip(s: Slot): Slot =
    if (s.givenUp().size() < WAIT) s else s.decide(if (some(s.senders(Pass))) "skip with PASS" else "skip", Set(0))

  // Asks the first AMPLIFY other nodes that echoed h. One of them is correct.
  pure def fetch(s: Slot, h: Header): Slot = range(0, N).foldl(s, (t, i) =>
    if (i != s.self and s.heard[i].contains(Echo(h))
        and NODES.filter(j => t.sent.contains(Fetch({ h: h, dest: j }))).size() < AMPLIFY)
      t.send("FETCH", Set(Fetch({ h: h, dest: i }))) else t)

  pure def broadcast(s: Slot): Slot = {
    def echoed(h, also) = some(s.senders(Echo(h))) and s.senders(Echo(h)).union(also).size() >= ECHO
    def readied(count) = HEADERS.filter(h => s.sendersOf(READY_FOR.get(h)).size() >= count)
    val t = if (s.hasSent(READIES)) s else s
      .ready("READY on ECHO", HEADERS.filter(h => echoed(h, Set())))
      // SHORTCUT: the proposer counts as an echo of every header.
      .ready("the proposer counts as an echo", HEADERS.filter(h => echoed(h, Set(s.proposer))))
      .ready("READY on READY", readied(AMPLIFY))
    val u = if (some(s.accepted)) t else { ...t, accepted: readied(DELIVER) }
    if (some(s.delivered)) u else u.accepted.fold(u, (x, h) =>
      if (s.seen.contains(h)) { ...x, delivered: Set(h) }.fire("deliver")
      else if (some(s.senders(Found({ h: h, dest: s.self })))) { ...x, delivered: Set(h) }.fire("deliver what was fetched")
      else x.fetch(h))
  }

  // A slot takes a message: it records it, and applies its rules.
  pure def handle(s: Slot, i: Node, m: Msg): Slot = {
    val t = { ...s, heard: s.heard.replaceAt(i, s.heard[i].union(Set(m))),
      latest: if (roundOf(m) > s.latest[i]) s.latest.replaceAt(i, roundOf(m)) else s.latest }
    if (rivals(m).exists(x => s.heard[i].contains(x))) s.fire(
      if (s.heard[i].contains(Pass) == (m == Pass)) "ignore a second vote"
      else if (m == Pass) "ignore PASS after its rival" else "ignore a rival after PASS")
    else match m {
      | Val(h) => if (i == s.proposer) { ...t, seen: Set(h) }.broadcast() else s
      | Pass => if (i == s.proposer) t.skip() else s.fire("ignore PASS of another node")
      | Echo(_) => t.broadcast()
      | Nothing => if (s.mayGiveUp(i)) t.skip() else s.fire("ignore NOTHING of the proposer")
      | Ready(_) => t.broadcast().agree()
      | Fetch(a) => if (s.seen.union(s.delivered).contains(a.h)) t.send("FOUND", Set(Found({ ...a, dest: i }))) else s
      | Found(_) => if (s.hasSent(rivals(Fetch({ h: PROPOSAL, dest: i })))) t.broadcast() else s
      | _ => t.agree()
    }
  }

  // ---- The epoch ----

  type Part = { slot: Node, msg: Msg }
  type Input =
    | Propose
    | Held(Node)   // the batches that this slot's header lists are here
    | TimedOut     // any time after StartTimeout
    | Receive({ sender: Node, parts: List[Part] })
  type Output =
    | Seen({ slot: Node, h: Header }) | Delivered({ slot: Node, h: Header }) | Decided({ slot: Node, v: Bit })
    | StartTimeout | Complete
    | Done // nobody needs anything more from this node
  type Epoch = { slots: List[Slot], timedOut: bool, signals: Set[Output] }

  // Node p before its first input. heads has the slots and rounds whose coin is 1.
  pure def fresh(p: Node, heads: Set[(Node, Round)]): Epoch = {
    def forEach(x) = range(0, N).foldl([], (l, _) => l.append(x))
    { timedOut: false, signals: Set(), slots: range(0, N).foldl([], (l, j) => l.append({
      self: p, proposer: j, heads: heads.filter(x => x._1 == j).map(x => x._2),
      heard: forEach(Set()), latest: forEach(0), sent: Set(), seen: Set(), accepted: Set(), delivered: Set(), decided: Set(),
      held: false, rejected: false, round: 0, estimate: Set(), ends: [], fired: Set() })) }
  }

  pure def update(e: Epoch, j: Node, f: Slot => Slot): Epoch = { ...e, slots: e.slots.replaceAt(j, f(e.slots[j])) }

  // A node that has accepted WAIT headers gives up on the late slots after the timeout. Once WAIT
  // slots are in, it rejects those that are still open.
  pure def settle(e: Epoch): Epoch = {
    def count(p) = e.slots.select(p).length()
    val enough = count(s => some(s.accepted)) >= WAIT
    val rejects = count(s => s.decided.contains(1)) >= WAIT
    val complete = count(s => s.decided == Set(0) or (s.decided == Set(1) and some(s.delivered))) == N
    val done = complete and count(s => s.halted() and (s.decided == Set(0) or s.delivered.exists(h => s.senders(Echo(h)).size() == N))) == N
    if (not(enough)) e else { ...e,
      slots: if (e.timedOut) e.slots.foldl([], (l, s) => l.append(if (rejects) s.giveUp().reject() else s.giveUp())) else e.slots,
      signals: Set(StartTimeout).union(if (done) Set(Complete, Done) else if (complete) Set(Complete) else Set()) }
  }

  pure def react(e: Epoch, p: Node, input: Input): Epoch = settle(match input {
    | Propose => e.update(p, s => s.propose())
    | Held(j) => e.update(j, s =>
        if (s.sent.contains(Nothing)) { ...s, held: true }.fire("no ECHO after NOTHING")
        else { ...s, held: true }.send("ECHO", s.seen.map(h => Echo(h))))
    | TimedOut => { ...e, timedOut: true }
    | Receive(a) => a.parts.foldl(e, (x, part) => x.update(part.slot, s => s.handle(a.sender, part.msg)))
  })

  // The outputs of a step from d to e.
  pure def outputs(d: Epoch, e: Epoch): Set[Output] = NODES.fold(e.signals.exclude(d.signals), (xs, j) => xs
    .union(e.slots[j].seen.exclude(d.slots[j].seen).map(h => Seen({ slot: j, h: h })))
    .union(e.slots[j].delivered.exclude(d.slots[j].delivered).map(h => Delivered({ slot: j, h: h })))
    .union(e.slots[j].decided.exclude(d.slots[j].decided).map(v => Decided({ slot: j, v: v }))))

  // ---- The system: the correct nodes, the Byzantine ones, and the network ----

  type Packet = { sender: Node, receiver: Node, part: Part }
  var setup: { faulty: Set[Node], correct: Set[Node], heads: Set[(Node, Round)] }
  var nodes: List[Epoch] // the entries of faulty nodes never change
  var flight: Set[Packet]
  var last: { node: Node, input: Input, sent: Set[Part], outputs: Set[Output] } // what the Go code must do too

  val FAULTY = setup.faulty
  val CORRECT = setup.correct
  def slot(p: Node, j: Node): Slot = nodes[p].slots[j]

  action init = {
    nondet faulty = NODES.powerset().filter(x => x.size() == F).oneOf()
    nondet heads = tuples(NODES, Set(3, 7, 11)).powerset().oneOf()
    all {
      setup' = { faulty: faulty, correct: NODES.exclude(faulty), heads: heads },
      nodes' = range(0, N).foldl([], (es, p) => es.append(fresh(p, heads))),
      flight' = Set(),
      last' = { node: -1, input: Propose, sent: Set(), outputs: Set() },
    }
  }

  // The inputs that node p may get from its owner now, and those that it is sure to get.
  def offered(p: Node): Set[Input] =
    NODES.filter(j => some(slot(p, j).seen) and not(slot(p, j).held)).map(j => Held(j))
      .union(if (slot(p, p).hasSent(PROPOSALS)) Set() else Set(Propose))
      .union(if (nodes[p].signals.contains(StartTimeout) and not(nodes[p].timedOut)) Set(TimedOut) else Set())
  def owed(p: Node): Set[Input] = offered(p).exclude(FAULTY.map(j => Held(j)))

  // Node p takes one input. Faulty nodes may say anything; the others' messages must be in flight.
  action take(p: Node, input: Input): bool = {
    val e = nodes[p].react(p, input)
    val sent = NODES.map(j => e.slots[j].sent.exclude(slot(p, j).sent).map(m => { slot: j, msg: m })).flatten()
    val arrived = match input {
      | Receive(a) => a.parts.foldl(Set(), (xs, x) => xs.union(Set({ sender: a.sender, receiver: p, part: x })))
      | _ => Set()
    }
    all {
      CORRECT.contains(p),
      if (some(arrived)) arrived.forall(x => x.part.msg.isFor(p) and (FAULTY.contains(x.sender) or flight.contains(x)))
      else offered(p).contains(input),
      setup' = setup,
      nodes' = nodes.replaceAt(p, e),
      flight' = flight.exclude(arrived).union(
        sent.map(x => CORRECT.filter(q => x.msg.isFor(q)).map(q => { sender: p, receiver: q, part: x })).flatten()),
      last' = { node: p, input: input, sent: sent, outputs: outputs(nodes[p], e) },
    }
  }

  // Every well-formed message to node p, of round r or of none.
  pure def messages(p: Node, r: Round): Set[Msg] =
    Set(Val(1), Echo(1), Fetch({ h: 1, dest: p }), Found({ h: 1, dest: p }), Aux({ r: r, v: 0 }), Decide(0))
      .union(if (isRandom(r)) Set(Conf({ r: r, vs: BITS }), Share(r)) else Set())
      .map(m => rivals(m)).flatten().union(READIES).union(bvals(r, BITS))

  action step = {
    nondet p = CORRECT.oneOf()
    any {
      nondet input = offered(p).oneOf()
      take(p, input),
      nondet x = flight.filter(x => x.receiver == p).oneOf()
      take(p, Receive({ sender: x.sender, parts: [x.part] })),
      nondet i = FAULTY.oneOf()
      nondet j = NODES.oneOf()
      nondet r = 0.to(slot(p, j).round + 2).oneOf()
      nondet m = messages(p, r).oneOf()
      take(p, Receive({ sender: i, parts: [{ slot: j, msg: m }] })),
    }
  }

  // ---- Invariants ----

  val decisions = NODES.mapBy(j => CORRECT.map(p => slot(p, j).decided).flatten())
  val skipped = NODES.filter(j => CORRECT.exists(p => slot(p, j).givenUp().size() >= WAIT))
  val headers = NODES.mapBy(j => CORRECT.map(p => slot(p, j).delivered).flatten())

  // No two correct nodes decide differently, or deliver different headers.
  invariant agreement = NODES.forall(j => decisions.get(j).size() <= 1 and headers.get(j).size() <= 1)

  // A correct proposer's slot delivers its header only. A slot is out only if a correct node rejected
  // it, or has heard WAIT nodes echo nothing or pass.
  invariant validity = NODES.forall(j => and {
    CORRECT.contains(j) implies headers.get(j).forall(h => slot(j, j).sent.contains(Val(h))),
    decisions.get(j).contains(0) implies (skipped.contains(j) or CORRECT.exists(p => slot(p, j).rejected)),
  })

  // A header that is in can be delivered: everybody will send READY for it, and a correct node has it.
  invariant deliverable = NODES.forall(j => decisions.get(j).contains(1) implies HEADERS.exists(h => and {
    CORRECT.filter(p => slot(p, j).hasSent(READY_FOR.get(h))).size() >= AMPLIFY,
    CORRECT.exists(p => slot(p, j).sent.contains(Echo(h))),
  }))

  // No correct node sends READY in a skipped slot, before or afterwards.
  invariant skipIsSafe = skipped.forall(j => CORRECT.forall(p => not(slot(p, j).hasSent(READIES))))

  // At least N - F slots are in.
  invariant enoughIn = NODES.filter(j => decisions.get(j).contains(0)).size() <= F

  // When all messages of correct nodes have arrived, the epoch is over, whatever the faulty nodes withhold.
  val quiescent = not(some(flight)) and CORRECT.forall(p => not(some(owed(p))))
  invariant notStuck = quiescent implies CORRECT.forall(p =>
    nodes[p].signals.contains(Complete) and NODES.forall(j => slot(p, j).halted()))
}
