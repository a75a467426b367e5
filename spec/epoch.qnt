// One epoch of abad. Every node proposes a header, and the nodes agree on a common subset of
// the headers, although one of them is Byzantine and messages may take any time.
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
  pure val F = 1
  pure val AMPLIFY = F + 1        // one of so many nodes is correct
  pure val ECHO = (N + F) / 2 + 1 // two such sets share a correct node
  pure val DELIVER = 2 * F + 1    // AMPLIFY of so many are correct
  pure val WAIT = N - F           // nobody may wait for more

  pure val NODES = 0.to(N - 1)
  pure val BITS = Set(0, 1)
  pure val VALUES = Set(Set(0), Set(1), BITS)
  pure val HEADERS = Set(1, 2)
  pure val PROPOSAL = 1 // the header of a correct proposer

  // ---- Messages, and what a node knows of a slot ----

  type Msg =
    | Val(Header)                       // the proposer: this is my header
    | Echo(Header)                      // I have this header, and the batches that it lists
    | Ready({ h: Header, first: bool }) // no other can be delivered; first: I have not voted 0
    | Fetch({ h: Header, dest: Node })  // please send me the header with this hash
    | Found({ h: Header, dest: Node })  // here it is
    | BVal({ r: Round, v: Bit })        // I support v
    | Aux({ r: Round, v: Bit })         // v is the first value that I saw DELIVER nodes support
    | Conf({ r: Round, vs: Set[Bit] })  // WAIT nodes sent me AUX, with these values
    | Share(Round)                      // my share of the common coin
    | Decide(Bit)

  pure val READY_FOR = HEADERS.mapBy(h => Set(true, false).map(first => Ready({ h: h, first: first })))
  pure val READIES = HEADERS.map(h => READY_FOR.get(h)).flatten()
  pure val FIRST_VOTES = HEADERS.map(h => Ready({ h: h, first: true }))

  // Of these messages a correct node sends only one, and counts only a sender's first.
  pure def rivals(m: Msg): Set[Msg] = match m {
    | Val(_) => HEADERS.map(h => Val(h))
    | Echo(_) => HEADERS.map(h => Echo(h))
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
    self: Node, proposer: Node, suspected: bool,
    heads: Set[Round],       // the random rounds whose coin is 1; only `coin` reads it
    heard: List[Set[Msg]],   // by sender; a node's own messages also come through the network
    latest: List[Round],     // by sender, the latest round in which it voted
    sent: Set[Msg],
    seen: Set[Header], delivered: Set[Header], decided: Set[Bit], // each is empty or has one element
    rejected: bool,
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

  // SHORTCUT: the coins are b, 1-b, b, random, and so on. The bias b is 1, but 0 for a suspect.
  // The result is empty while a random coin is unknown.
  pure def isRandom(r: Round): bool = r % 4 == 3
  pure def coin(s: Slot, r: Round): Set[Bit] = {
    val bias = if (s.suspected) 0 else 1
    if (not(isRandom(r))) Set(if (r % 4 == 1) 1 - bias else bias)
    else if (s.senders(Share(r)).size() < AMPLIFY) Set()
    else Set(if (s.heads.contains(r)) 1 else 0)
  }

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

  // A node votes 0 by rejecting the slot, but never after its READY.
  pure def reject(s: Slot, rule: str): Slot =
    if (s.rejected or s.hasSent(READIES)) s
    else { ...s, rejected: true }.send(rule, if (s.halted()) Set() else bvals(0, Set(0)))

  // ---- Reliable broadcast ----

  // A node votes 1 by sending READY. SHORTCUT: it may do so after a 0 (re-propose).
  // SHORTCUT: AUX(0,1) goes with it, because with F = 1 everybody will then send READY.
  pure def ready(s: Slot, rule: str, hs: Set[Header]): Slot =
    if (not(some(hs)) or s.hasSent(READIES)) s else
      (if (s.rejected) s.fire("re-propose") else s)
        .send(rule, hs.map(h => Ready({ h: h, first: not(s.hasSent(bvals(0, Set(0)))) })))
        .send("AUX with READY", if (F <= 1 and not(s.halted())) Set(Aux({ r: 0, v: 1 })) else Set())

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
    if (some(s.delivered)) t else readied(DELIVER).fold(t, (x, h) =>
      if (s.seen.contains(h)) { ...x, delivered: Set(h) }.fire("deliver")
      else if (some(s.senders(Found({ h: h, dest: s.self })))) { ...x, delivered: Set(h) }.fire("deliver what was fetched")
      else x.fetch(h))
  }

  // A slot takes a message: it records it, and applies its rules.
  pure def handle(s: Slot, i: Node, m: Msg): Slot = {
    val t = { ...s, heard: s.heard.replaceAt(i, s.heard[i].union(Set(m))),
      latest: if (roundOf(m) > s.latest[i]) s.latest.replaceAt(i, roundOf(m)) else s.latest }
    if (rivals(m).exists(x => s.heard[i].contains(x))) s.fire("ignore a second vote") else match m {
      | Val(h) => if (i == s.proposer) { ...t, seen: Set(h) }.broadcast() else s
      | Echo(_) => t.broadcast()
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
    | Reject(Node) // this suspect seems to be down
    | TimedOut     // any time after StartTimeout
    | Receive({ sender: Node, parts: List[Part] })
  type Output =
    | Seen({ slot: Node, h: Header }) | Delivered({ slot: Node, h: Header }) | Decided({ slot: Node, v: Bit })
    | StartTimeout | Complete
    | Done // nobody needs anything more from this node
  type Epoch = { slots: List[Slot], timedOut: bool, signals: Set[Output] }

  pure def update(e: Epoch, j: Node, f: Slot => Slot): Epoch = { ...e, slots: e.slots.replaceAt(j, f(e.slots[j])) }

  // A slot is settled if it is in, or suspected and out. Once WAIT slots are, a node rejects the
  // rest: suspects at once, the others after the timeout.
  pure def settle(e: Epoch): Epoch = {
    def every(p) = e.slots.select(p).length() == N
    val enough = e.slots.select(s => s.decided == Set(1) or (s.suspected and some(s.decided))).length() >= WAIT
    val complete = every(s => s.decided == Set(0) or (s.decided == Set(1) and some(s.delivered)))
    val done = complete and every(s => s.halted() and (s.decided == Set(0) or s.delivered.exists(h => s.senders(Echo(h)).size() == N)))
    if (not(enough)) e else { ...e,
      slots: e.slots.foldl([], (l, s) => l.append(
        if (s.suspected) s.reject("reject a suspect, as enough slots are settled")
        else if (e.timedOut) s.reject("reject after the timeout") else s)),
      signals: Set(StartTimeout).union(if (done) Set(Complete, Done) else if (complete) Set(Complete) else Set()) }
  }

  pure def react(e: Epoch, p: Node, input: Input): Epoch = settle(match input {
    | Propose => e.update(p, s => s.send("VAL", Set(Val(PROPOSAL))))
    | Held(j) => e.update(j, s => s.send("ECHO", s.seen.map(h => Echo(h))))
    | Reject(j) => e.update(j, s => s.reject("reject a suspect early"))
    | TimedOut => { ...e, timedOut: true }
    | Receive(a) => a.parts.foldl(e, (x, part) => x.update(part.slot, s => s.handle(a.sender, part.msg)))
  })

  // The outputs of a step from d to e.
  pure def outputs(d: Epoch, e: Epoch): Set[Output] = NODES.fold(e.signals.exclude(d.signals), (xs, j) => xs
    .union(e.slots[j].seen.exclude(d.slots[j].seen).map(h => Seen({ slot: j, h: h })))
    .union(e.slots[j].delivered.exclude(d.slots[j].delivered).map(h => Delivered({ slot: j, h: h })))
    .union(e.slots[j].decided.exclude(d.slots[j].decided).map(v => Decided({ slot: j, v: v }))))

  // ---- The system: three correct nodes, a Byzantine one, and the network ----

  type Packet = { sender: Node, receiver: Node, part: Part }
  var setup: { byzantine: Node, suspects: Set[Node], heads: Set[(Node, Round)] }
  var nodes: List[Epoch] // the Byzantine node's entry never changes
  var flight: Set[Packet]
  var last: { node: Node, input: Input, sent: Set[Part], outputs: Set[Output] } // what the Go code must do too

  val CORRECT = NODES.exclude(Set(setup.byzantine))
  def slot(p: Node, j: Node): Slot = nodes[p].slots[j]

  action init = {
    nondet byzantine = NODES.oneOf()
    nondet suspects = NODES.powerset().filter(x => x.size() <= F).oneOf()
    nondet heads = tuples(NODES, Set(3, 7, 11)).powerset().oneOf()
    all {
      setup' = { byzantine: byzantine, suspects: suspects, heads: heads },
      nodes' = range(0, N).foldl([], (es, p) => es.append({ timedOut: false, signals: Set(), slots: range(0, N).foldl([], (l, j) => l.append({
        self: p, proposer: j, suspected: suspects.contains(j), heads: heads.filter(x => x._1 == j).map(x => x._2),
        heard: [Set(), Set(), Set(), Set()], latest: [0, 0, 0, 0], sent: Set(), seen: Set(), delivered: Set(), decided: Set(),
        rejected: false, round: 0, estimate: Set(), ends: [], fired: Set() })) })),
      flight' = Set(),
      last' = { node: byzantine, input: Propose, sent: Set(), outputs: Set() },
    }
  }

  // The inputs that node p may get from its owner now, and those that it is sure to get.
  def offered(p: Node): Set[Input] =
    NODES.filter(j => slot(p, j).seen.exists(h => not(slot(p, j).sent.contains(Echo(h))))).map(j => Held(j))
      .union(setup.suspects.filter(j => not(slot(p, j).rejected or slot(p, j).hasSent(READIES))).map(j => Reject(j)))
      .union(if (slot(p, p).sent.contains(Val(PROPOSAL))) Set() else Set(Propose))
      .union(if (nodes[p].signals.contains(StartTimeout) and not(nodes[p].timedOut)) Set(TimedOut) else Set())
  def owed(p: Node): Set[Input] =
    offered(p).filter(x => match x { | Held(j) => j != setup.byzantine | Reject(_) => false | _ => true })

  // Node p takes one input. The Byzantine node may say anything; the others' messages must be in flight.
  action take(p: Node, input: Input): bool = {
    val e = nodes[p].react(p, input)
    val sent = NODES.map(j => e.slots[j].sent.exclude(slot(p, j).sent).map(m => { slot: j, msg: m })).flatten()
    val arrived = match input {
      | Receive(a) => a.parts.foldl(Set(), (xs, x) => xs.union(Set({ sender: a.sender, receiver: p, part: x })))
      | _ => Set()
    }
    all {
      CORRECT.contains(p),
      if (some(arrived)) arrived.forall(x => x.part.msg.isFor(p) and (x.sender == setup.byzantine or flight.contains(x)))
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
      nondet j = NODES.oneOf()
      nondet r = 0.to(slot(p, j).round + 2).oneOf()
      nondet m = messages(p, r).oneOf()
      take(p, Receive({ sender: setup.byzantine, parts: [{ slot: j, msg: m }] })),
    }
  }

  // ---- Invariants ----

  val decisions = NODES.mapBy(j => CORRECT.map(p => slot(p, j).decided).flatten())
  val headers = NODES.mapBy(j => CORRECT.map(p => slot(p, j).delivered).flatten())

  // No two correct nodes decide differently, or deliver different headers.
  invariant agreement = NODES.forall(j => decisions.get(j).size() <= 1 and headers.get(j).size() <= 1)

  // A correct proposer's slot delivers its header only. A slot is out only if a correct node rejected it.
  invariant validity = NODES.forall(j => and {
    CORRECT.contains(j) implies headers.get(j).forall(h => slot(j, j).sent.contains(Val(h))),
    decisions.get(j).contains(0) implies CORRECT.exists(p => slot(p, j).rejected),
  })

  // A header that is in can be delivered: everybody will send READY for it, and a correct node has it.
  invariant deliverable = NODES.forall(j => decisions.get(j).contains(1) implies HEADERS.exists(h => and {
    CORRECT.filter(p => slot(p, j).hasSent(READY_FOR.get(h))).size() >= AMPLIFY,
    CORRECT.exists(p => slot(p, j).sent.contains(Echo(h))),
  }))

  // At least N - 2F slots are in, and N - F if there is no suspect.
  invariant enoughIn = NODES.filter(j => decisions.get(j).contains(0)).size() <= F + setup.suspects.size()

  // When all messages of correct nodes have arrived, the epoch is over, whatever the Byzantine node withholds.
  val quiescent = not(some(flight)) and CORRECT.forall(p => not(some(owed(p))))
  invariant notStuck = quiescent implies CORRECT.forall(p =>
    nodes[p].signals.contains(Complete) and NODES.forall(j => slot(p, j).halted()))
}
