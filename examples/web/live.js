// The way to the hosts of an application. One host is one voice: a page believes what more hosts say than
// may be faulty, so that an honest one is among them.

import { me, Places } from "./keys.js";

// site says where the hosts are, and which of them has served this page.
export const site = await (await fetch(new URL("../site", import.meta.url), { cache: "no-store" })).json();

const everybody = site.hosts.map((_, i) => i);
const faulty = Math.floor((site.hosts.length - 1) / 3);
const enough = faulty + 1;

const slow = 1000; // ms after which one more host is asked
const turn = 5000; // ms that a host has to answer at first
const lookEvery = 1000;
const maxReply = 128 << 10; // bytes: twice app.MaxResult
const maxAnswer = (8 << 20) + 1024; // bytes: app.MaxAnswer, and what is around it
const maxAhead = 64; // answers of a host that wait for others to give them too
const minute = 60 * 1000 * 64; // in numbers of commands
const firstHeight = 0xfff * 2 ** 36; // batch.FirstHeight
const heightSlack = 32; // blocks by which hosts can differ that are not behind

// A browser has six connections to a host, and lets further requests wait, for which the host would be blamed.
// Commands leave one for a stream, and one for all else.
const sending = new Places(4);

const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const isCount = (n) => Number.isSafeInteger(n) && n >= 0;

// vouched returns the highest number that an honest host has reached, or undefined.
const vouched = (numbers) => numbers.toSorted((a, b) => b - a)[faulty];

/**
 * heightOf returns the log's height in a host's status. Hosts of release 34f4a9ca name only their last block.
 * @param {{body: {height?: number, block?: number}}} reply
 * @returns {number}
 */
const heightOf = ({ body }) => [body.height, body.block, 0].find(isCount);

// most returns the largest group of voices that say the same.
const most = (voices, says) => [...Map.groupBy(voices, says).values()].reduce((a, b) => (b.length > a.length ? b : a), []);

// now is the time at the hosts, since the clock of a browser can be wrong.
let ahead = 0;
export const now = () => Date.now() - ahead;

// setClock takes the median, which lies between two honest clocks. The browser's stands in for missing ones.
function setClock(differences) {
  while (differences.length <= 2 * faulty) differences.push(0);
  const median = differences.toSorted((a, b) => a - b)[differences.length >> 1];
  if (Math.abs(median - ahead) > 2000) ahead = median; // hosts tell whole seconds
}

// Refused means that a command has had no effect, and never will, or that the application does not take a
// question. If it is because of the command's number, next is one that is free. code is the cause for
// programs, if enough hosts name the same for a command, and otherwise "".
export class Refused extends Error {
  constructor({ error, code = "", next = 0 }) {
    super(error);
    this.code = code;
    this.next = next;
  }
}

// Unknown means that too few hosts have said the same. A command may have counted, or still may: whoever
// signs a new one may pay twice. The same one is sent again until that is known, and again() waits for it
// once more. again is null if there is nothing to wait for.
export class Unknown extends Error {
  constructor(message, again = null) {
    super(message);
    this.again = again;
  }
}

class TooLong extends Error {}

// pieces cuts a body where it has the text end. Without one, it is one piece.
async function* pieces(response, limit, end) {
  const reader = response.body.getReader(), decoder = new TextDecoder();
  let rest = [], size = 0;
  try {
    for (let read; !(read = await reader.read()).done; ) {
      const text = decoder.decode(read.value, { stream: true });
      for (const [i, part] of (end ? text.split(end) : [text]).entries()) {
        if (i > 0) {
          yield rest.join("");
          [rest, size] = [[], 0];
        }
        if ((size += part.length) > limit) throw new TooLong();
        rest.push(part);
      }
    }
    if (!end) yield rest.join("");
  } finally {
    reader.cancel().catch(() => {}); // it has failed before
  }
}

async function documentOf(response) {
  for await (const text of pieces(response, maxReply)) return Object(JSON.parse(text));
}

// whileVisible runs work, which ends with a signal, whenever somebody can see the page or it is needed: all tabs
// share the six connections to a host, and each stream keeps one. It returns a function that ends this.
function whileVisible(work, needed = () => false) {
  const stopped = new AbortController();
  let running;
  const look = () => {
    running?.abort();
    if (!document.hidden || needed()) work(AbortSignal.any([stopped.signal, (running = new AbortController()).signal]));
  };
  document.addEventListener("visibilitychange", look, { signal: stopped.signal });
  look();
  return () => stopped.abort();
}

// Tally finds the answers that enough hosts have given to one question. A host skips answers when the state
// changes fast, and names the block at which it has looked, so honest streams are similar and not the same.
class Tally {
  block = -1; // of the last answer that enough have given
  #text;
  #given = everybody.map(() => []); // after that block
  #proven = {}; // the last answer for which enough have also named the same block

  constructor(show, caught) {
    this.show = show;
    this.caught = caught;
  }

  // add reports whether the host has given more than is kept.
  add(host, block, text) {
    if (block === this.#proven.block && text !== this.#proven.text) this.caught(host);
    if (block <= this.block) return false;
    this.#given[host].push({ block, text });
    const blocks = this.#given.flatMap((list) => list.findLast((a) => a.text === text)?.block ?? []);
    if (blocks.length >= enough) this.#take(vouched(blocks), text);
    const kept = this.#given[host], before = kept.length;
    while (kept.length > maxAhead || kept.reduce((sum, a) => sum + a.text.length, 0) > 2 * maxAnswer) kept.shift();
    return kept.length < before;
  }

  #take(block, text) {
    const there = this.#given.map((list) => list.find((a) => a.block === block)?.text);
    if (there.filter((t) => t === text).length >= enough) {
      this.#proven = { block, text };
      there.forEach((t, host) => t !== undefined && t !== text && this.caught(host));
    }
    this.#given = this.#given.map((list) => list.filter((a) => a.block > block));
    this.block = block;
    if (text !== this.#text) this.show((this.#text = text), block);
  }
}

// refuses says whether a host claims that a command has no effect. Those of release 112e69c give no outcome,
// and also answer 409 to a command that has counted.
const refuses = ({ status, body }) => [400, 403, 404, 409, 413, 422].includes(status) && (body.outcome ?? (status === 409 ? "unknown" : "refused")) === "refused";

// codeOf returns the code that enough of some refusals have, or "". It is no part of what hosts have to agree in,
// because those of release 34f4a9ca send none.
function codeOf(refusals) {
  const same = most(refusals.map((r) => r.body.code).filter((code) => typeof code === "string" && /^[a-z0-9_]{1,64}$/.test(code)), (code) => code);
  return same.length >= enough ? same[0] : "";
}

// ofCommand is what a host says of a command, for Application.#poll.
function ofCommand(reply) {
  const { status, body: { block, index, result, error, next } } = reply;
  if (status === 200) return { fact: { block, index, result } };
  if (!refuses(reply)) return null;
  return { fact: "refused", detail: status === 409 && isCount(next) ? { minute: Math.floor(next / minute) } : { status, block, index, error } };
}

export class Application extends EventTarget {
  // at is the number of the host that is asked first; after a change there is an event "moved". states says of
  // each host whether it has the "same" state as most, is "outvoted", "gone", or was caught "lying". It is
  // "unclear" if hosts differ and nobody can tell who is right; "" means that nothing is known. After a change
  // of either there is an event "hosts".
  at = site.here;
  states = site.hosts.map(() => "");
  block = null; // the last one after which states were compared; 0: there is none yet
  seen = 0; // the last one that an honest host is known to have applied
  patience = 15000; // ms until send and ask say that they do not know

  #order = everybody.map((i) => (site.here + i) % site.hosts.length);
  #compared = site.hosts.map(() => ""); // states, but for lies
  #liars = new Set();
  #begun;
  #streams = new Set(); // {host, block}: the last block that each has named

  constructor(name) {
    super();
    this.name = name;
    this.#compare();
  }

  // send has the cluster carry out a command, once. It returns {block, index, result}, or throws Refused or
  // Unknown. If it is sealed, no host or node can read it before its place in the log is final.
  send(body, from = me, { sealed = false } = {}) {
    const outcome = from.slots.hold((slot) => this.#carryOut(body, from, slot, sealed));
    const wait = () => this.#inTime(outcome, new Unknown("it is not known yet whether this took effect, and it still may: do not repeat it, the page keeps checking", wait));
    return wait();
  }

  // insist is send without an end to its patience. It calls doubt with the Unknown while it waits.
  async insist(body, doubt, from = me, options = {}) {
    for (let sent = this.send(body, from, options); ; ) {
      try {
        return await sent;
      } catch (error) {
        if (!error.again) throw error;
        doubt(error);
        sent = error.again();
      }
    }
  }

  // ask asks a question once. The answer is not older than what the page has seen. It throws Refused or Unknown.
  async ask(question) {
    const over = new AbortController();
    const answer = new Promise((resolve, reject) => this.#watch(question, new Tally(resolve, this.#caught), over.signal, reject));
    return JSON.parse(await this.#inTime(answer, new Unknown("too few hosts give the same answer")).finally(() => over.abort()));
  }

  // follow calls show with the answer and its block, and again whenever it changes. The blocks never go back.
  // It rests while the page is hidden, unless needed says otherwise then. It returns a function that ends this.
  follow(question, show, { needed } = {}) {
    const tally = new Tally((text, block) => {
      this.#see(block);
      try {
        show(JSON.parse(text), block);
      } catch (error) {
        reportError(error); // it is the page's, and no reason to leave a host
      }
    }, this.#caught);
    return whileVisible((signal) => this.#watch(question, tally, signal), needed);
  }

  // overhear is follow for the word of one host, be it true or not.
  overhear(host, question, show) {
    return whileVisible(async (signal) => {
      for (; !signal.aborted; await pause(lookEvery)) await this.#read(host, question, signal, (_, text) => show(JSON.parse(text)));
    });
  }

  // signed returns what the cluster has signed on a topic, with the certificate. It waits until there is one.
  async signed(topic) {
    const { said } = await this.#agree("/node/attestations/" + this.name + "/" + topic + "?wait=2s", ({ body }) => body.certificate && { fact: body.value, detail: body.certificate });
    return { value: atob(said.fact), certificate: said.detail };
  }

  // key returns the cluster's present key, to seal to. A host that could slip in its own would read everything.
  // Honest hosts differ for a moment when it changes, so nobody is called a liar for it.
  async key() {
    const { said } = await this.#agree(this.#path("status"), ({ status, body }) => status === 200 && typeof body.key === "string" && { fact: "key", detail: body.key });
    return said.detail;
  }

  // beacon returns the random number of a block, and the hosts that have given it. It waits until there is one.
  async beacon(block) {
    const { said, agreed } = await this.#agree("/node/blocks/" + block + "/certificate", ({ body }) => body.randomness && { fact: body.randomness });
    return { random: said.fact, hosts: agreed.map((v) => v.host).sort((a, b) => a - b) };
  }

  // forgive forgets that a host has lied.
  forgive(host) {
    this.#liars.delete(host);
    this.#judge();
  }

  #inTime(promise, late) {
    let timer;
    return Promise.race([promise, new Promise((_, reject) => (timer = setTimeout(reject, this.patience, late)))]).finally(() => clearTimeout(timer));
  }

  // #carryOut returns or throws only when the command has ended, so that its slot is free.
  async #carryOut(body, from, slot, sealed) {
    await (this.#begun ??= this.#begin());
    const seal = sealed && (await this.#sealer());
    for (let tries = 1; ; tries++) {
      const path = this.#path("commands?after=" + this.seen);
      try {
        const command = await from.command(this.cluster, this.name, body, slot);
        return await this.#outcome(path, () => (sealed ? seal(command) : command));
      } catch (error) {
        // A sealed command whose number is refused has been read, so a second one would be no secret.
        if (!from.skip(error.next) || !(error instanceof Refused) || sealed || tries === 4) throw error;
      }
    }
  }

  // #sealer returns what seals a command to the present key. No clock matters for its id.
  async #sealer() {
    const { said } = await this.#agree(this.#path("status"), ({ status, body }) => status === 200 && { fact: "rules", detail: body.rules >= 1 && body.log_rules >= 1 });
    if (!said.detail) throw new Refused({ error: "sealed commands need protocol version 1 and application version 1" });
    const { sealValue } = await import("../page/seal.js");
    return async (command) => sealValue(await this.key(), await this.#newID(), command);
  }

  /**
   * #newID makes a UUID of version 7 with the log's height, as batch.NewIDAfter does, so the log never takes its value
   * twice. Under rules 1 of the log it is one of version 4.
   * @returns {Promise<string>} 32 hexadecimal digits
   */
  async #newID() {
    const random = crypto.randomUUID().replaceAll("-", "");
    const { said, agreed } = await this.#agree(this.#path("status"), ({ status, body }) => status === 200 && { fact: "rules", detail: body.log_rules >= 2 });
    if (!said.detail) return random;
    let heights = agreed.map(heightOf);
    if (Math.max(...heights) - Math.min(...heights) > heightSlack) { // it takes 2f+1 to outvote a liar either way
      const told = (await Promise.all(everybody.map((host) => this.#get(host, this.#path("status"), turn)))).filter(Boolean);
      if (told.length >= enough) heights = told.map(heightOf);
    }
    return (firstHeight + vouched(heights)).toString(16) + "7" + random.slice(13);
  }

  // #begin finds out which cluster this is.
  async #begin() {
    const { said, agreed } = await this.#agree(this.#path("status"), ({ status, body }) => status === 200 && isCount(body.block) && { fact: body.cluster });
    this.cluster = said.fact;
    this.#see(vouched(agreed.map((v) => v.body.block)));
  }

  // #outcome posts what write returns, and the same again until enough hosts say that it has expired. On the word of
  // fewer, a sealed text could get into the log twice.
  async #outcome(path, write) {
    let body;
    for await (const { said, agreed, replies } of this.#polls(path, ofCommand, () => (body ??= write()))) {
      if (!said && replies.filter((r) => r.status === 410).length >= enough) body = undefined;
      if (said?.detail?.minute !== undefined) throw new Refused({ error: "the hosts do not accept this command’s sequence number", code: codeOf(agreed), next: Math.max(...agreed.map((v) => v.body.next)) });
      if (said?.fact === "refused") throw new Refused({ error: said.detail.error, code: codeOf(agreed) });
      if (said) {
        this.#see(said.fact.block);
        return said.fact;
      }
      // Honest hosts can have different words for a refusal. Those of a single one are not shown.
      const refusals = replies.filter((r) => r.status !== 409 && refuses(r) && [r.body.block ?? 0, r.body.index ?? 0].every(isCount));
      const alike = most(refusals, (r) => [r.status, r.body.block, r.body.index].join());
      if (alike.length >= enough) throw new Refused({ error: "the hosts refuse this, and give different reasons", code: codeOf(alike) });
      const forgotten = replies.filter((r) => r.status === 409 && !refuses(r));
      if (forgotten.length >= enough) {
        const next = vouched(forgotten.map((r) => r.body.next).filter(isCount)); // for later commands
        throw Object.assign(new Unknown("the hosts no longer know whether this took effect: check before you repeat it"), { next });
      }
    }
  }

  async #agree(path, claim) {
    for await (const poll of this.#polls(path, claim)) if (poll.said) return poll;
  }

  // #polls polls for ever, with more and more patience: a busy machine answers late. write, if there is one,
  // returns what a poll posts.
  async *#polls(path, claim, write) {
    for (let round = 0; ; round++) {
      const poll = (options) => this.#poll(path, claim, Math.min(round + 1, 6) * turn, options);
      yield await (write ? sending.hold(async () => poll({ method: "POST", body: await write() })) : poll());
      await pause(Math.min(100 * 2 ** round, 2000));
    }
  }

  // #poll asks enough hosts, and further ones if one fails, differs or is slow. claim makes {fact, detail} of a
  // reply, or nothing. Honest hosts never differ in the fact. If enough agree in both, that is returned as said.
  async #poll(path, claim, limit, options) {
    const over = new AbortController(), left = [...this.#order], first = left.slice(0, enough), open = new Map(), replies = [], voices = [];
    const hear = async (host) => {
      const reply = await this.#get(host, path, limit, { ...options, signal: over.signal });
      open.delete(host);
      if (!reply) return;
      replies.push(reply);
      try {
        const claimed = claim(reply);
        if (claimed) voices.push({ ...reply, fact: JSON.stringify(claimed.fact), text: JSON.stringify(claimed) });
      } catch {
        this.#caught(host); // nested too deeply
      }
    };
    const askNext = () => left.length > 0 && open.set(left[0], hear(left.shift()));
    let agreed;
    while ((agreed = most(voices, (v) => v.text)).length < enough) {
      while (agreed.length + open.size < enough && askNext());
      if (open.size === 0) return { replies };
      if (await Promise.race([...open.values(), pause(slow).then(() => true)])) askNext();
    }
    over.abort();
    for (const v of voices) if (v.fact !== agreed[0].fact) this.#caught(v.host);
    this.#leave(first.filter((host) => !agreed.some((v) => v.host === host)));
    return { said: JSON.parse(agreed[0].text), agreed, replies };
  }

  // #get returns a host's reply, or null.
  async #get(host, path, limit, { signal, ...options } = {}) {
    const over = new AbortController(), timer = setTimeout(() => over.abort(), limit);
    signal?.addEventListener("abort", () => over.abort());
    try {
      const response = await fetch(site.hosts[host] + path, { ...options, cache: "no-store", redirect: "error", signal: over.signal });
      const ahead = Date.now() - Date.parse(response.headers.get("Date"));
      return { host, status: response.status, ahead, body: await documentOf(response) };
    } catch (error) {
      if (error instanceof TooLong) this.#caught(host);
      return null;
    } finally {
      clearTimeout(timer);
    }
  }

  // #watch reads the answers of all hosts into a tally, but for those that are known to be wrong.
  #watch(question, tally, signal, refused = () => {}) {
    const errors = [];
    everybody.forEach(async (host) => {
      const wrong = () => ["lying", "outvoted"].includes(this.states[host]);
      for (; !signal.aborted; await pause(lookEvery)) {
        if (wrong()) continue;
        const error = (errors[host] = await this.#read(host, question, signal, async (block, text) => {
          if (tally.add(host, block, text)) await pause(100); // so that no host can keep the page busy
          return wrong();
        }));
        if (error && errors.filter((e) => e === error).length >= enough) refused(new Refused({ error }));
      }
    });
  }

  // #read passes a host's answers on, until they end or take returns true. If the application does not take the
  // question, it returns the reason. An EventSource would read without a limit.
  async #read(host, question, signal, take) {
    const url = new URL(site.hosts[host] + this.#path("ask/" + question)), stream = { host, block: 0 };
    url.searchParams.set("at", Math.max(this.seen, Number(url.searchParams.get("at"))));
    this.#streams.add(stream);
    try {
      const response = await fetch(url, { headers: { Accept: "text/event-stream" }, cache: "no-store", redirect: "error", signal });
      if (!response.ok) {
        const { error } = await documentOf(response);
        return response.status === 422 ? String(error) : undefined;
      }
      for await (const line of pieces(response, maxAnswer, "\n")) {
        if (signal.aborted) break;
        if (/^id: \d{1,16}$/.test(line)) stream.block = Number(line.slice(4));
        if (line.startsWith("data: ") && (await take(stream.block, line.slice(6)))) break;
      }
    } catch (error) {
      if (error instanceof TooLong) this.#caught(host);
    } finally {
      this.#streams.delete(stream);
    }
  }

  #path(path) {
    return "/" + this.name + "/" + path;
  }

  #see(block) {
    const first = this.seen === 0 && block > 0;
    this.seen = Math.max(this.seen, block);
    if (first) this.dispatchEvent(new Event("hosts"));
  }

  #caught = (host) => {
    this.#liars.add(host);
    this.#judge();
  };

  // #judge brings states up to date. A host with another state says what it believes, and is no liar.
  #judge(block = this.block) {
    for (const host of this.#liars) if (["outvoted", "unclear"].includes(this.#compared[host])) this.#liars.delete(host);
    const states = this.#compared.map((state, host) => (this.#liars.has(host) ? "lying" : state));
    const changed = String(states) !== String(this.states) || block !== this.block;
    [this.states, this.block] = [states, block];
    this.#leave([]);
    if (changed) this.dispatchEvent(new Event("hosts"));
  }

  // #leave moves hosts to the end of the list, but not behind those that are known to be of no use.
  #leave(hosts) {
    const rank = (host) => (["gone", "outvoted", "lying"].includes(this.states[host]) ? 2 : hosts.includes(host) ? 1 : 0);
    this.#order.sort((a, b) => rank(a) - rank(b));
    if (this.at === this.#order[0]) return;
    this.at = this.#order[0];
    this.dispatchEvent(new Event("moved"));
    this.dispatchEvent(new Event("hosts"));
  }

  // #compare asks all hosts for the hash of their state after the same block, and for their time.
  async #compare() {
    for (; ; await pause(lookEvery)) {
      const reached = this.seen, named = [...this.#streams].map((stream) => [stream, stream.block]);
      const replies = await Promise.all(everybody.map((host) => this.#get(host, this.#path("status"), turn)));
      const told = replies.filter((r) => r?.status === 200 && isCount(r.body.block));
      setClock(replies.map((r) => r?.ahead).filter(Number.isFinite));
      this.#see(vouched(told.map((r) => r.body.block)) ?? 0);

      const cluster = most(told, (r) => r.body.cluster);
      if (cluster.length >= enough) told.filter((r) => !cluster.includes(r)).forEach((r) => this.#caught(r.host));
      for (const [stream, block] of named) { // an answer from a block that the host has not even reached now
        if (this.#streams.has(stream) && told.some((r) => r.host === stream.host && r.body.block < block)) this.#caught(stream.host);
      }

      // Nobody waits for a host that has not reached the block of the last time.
      const block = Math.min(this.seen, ...told.map((r) => r.body.block).filter((b) => b > 0 && b >= reached));
      const hashes = await Promise.all(replies.map(async (r) => {
        if (!told.includes(r) || block === 0 || r.body.block < block) return undefined;
        const { state } = r.body.block === block ? r.body : ((await this.#get(r.host, this.#path("blocks/" + block), turn))?.body ?? {});
        return typeof state === "string" ? state : undefined;
      }));
      const votes = Map.groupBy(hashes.filter(Boolean), (hash) => hash);
      const backed = [...votes.keys()].filter((hash) => votes.get(hash).length >= enough);
      const right = backed.length === 1 ? backed[0] : null; // if there are two, too many are wrong
      this.#compared = hashes.map((hash, host) => (!replies[host] ? "gone" : !hash ? "" : right ? (hash === right ? "same" : "outvoted") : votes.size > 1 ? "unclear" : ""));
      this.#judge(told.length < enough ? 0 : block);
    }
  }
}
