// An agreement in five steps, told in plain words from the votes that this node has
// heard. Nothing here touches the page.

import { count, label, ms, plural } from "./format.js";

// A step has the name of its button, the votes that fill the rings, and its sentence.
const steps = [
  { name: "Propose", votes: () => [], tell: proposing },
  { name: "Echo", votes: (slot) => slot.echo, tell: echoing },
  { name: "Ready", votes: (slot) => slot.ready, tell: readying },
  { name: "Vote", votes: (slot) => slot.ready, tell: voting },
  { name: "Commit", votes: (slot) => slot.ready, tell: committed },
];

export const names = steps.map((s) => s.name);
export const last = steps.length - 1;
export const needed = (step, { echo, deliver }) => (step < 2 ? echo : deliver);
export const votes = (step, slot) => steps[step].votes(slot);

// tell gives a step's headline and sentence. about has the epoch, the thresholds, the
// names, the block once there is one, and an opening if the story is an example.
export const tell = (step, about) => (step === 0 && about.opening) || steps[step].tell(about);

// reached is how far an epoch under way has come: the first step that lacks votes.
export function reached(epoch, thresholds) {
  const enough = (of, needed) => epoch.slots.filter((s) => s[of].length >= needed).length >= thresholds.wait;
  if (!enough("echo", thresholds.echo)) return 1;
  return enough("ready", thresholds.deliver) ? 3 : 2;
}

// silent are the nodes that this node did not hear at all in an epoch.
export function silent(epoch) {
  const heard = new Set(epoch.slots.flatMap((s) => [...s.echo, ...s.ready, ...s.aux]));
  return where(epoch, (slot, id) => !heard.has(id) && !slot.val);
}

// list is "node 3", "nodes 2 and 3", "alice and node 3", or so many nodes where they are many.
export function list(ids, names = []) {
  if (ids.length > 5) return `${ids.length} nodes`;
  if (ids.length < 2) return label(ids[0], names);
  const named = ids.some((id) => names[id]), words = named ? ids.map((id) => label(id, names)) : ids;
  return `${named ? "" : "nodes "}${words.slice(0, -1).join(", ")} and ${words[words.length - 1]}`;
}

// subject is a list that begins a sentence. A name keeps its spelling.
export const subject = (ids, names = []) => (names[ids[0]] ? list(ids, names) : capital(list(ids, names)));

export const capital = (words) => words[0].toUpperCase() + words.slice(1);

const where = (epoch, test) => epoch.slots.map((_, id) => id).filter((id) => test(epoch.slots[id], id));
const disputed = (epoch) => where(epoch, (s) => s.conflicting.length > 0);

function proposing({ epoch, names }) {
  const absent = silent(epoch);
  return ["Every node proposes",
    "There is no leader. Each node sends its clients’ values to all the others, at the same time." +
    (absent.length ? ` ${subject(absent, names)} ${absent.length > 1 ? "are" : "is"} silent, and the others do not wait.` : "")];
}

function echoing({ epoch, names, thresholds }) {
  const split = disputed(epoch), enough = `${thresholds.echo} of ${epoch.slots.length}`;
  if (split.length) {
    return ["The equivocation is exposed", `Each node tells the others what it received. They received different things from ${list(split, names)}. A proposal needs ${enough} echoes, so two versions can never both win.`];
  }
  return ["Nodes compare what they received", `Each node echoes the proposals it received. Once ${enough} echo the same proposal, no other version of it can win, even if its proposer equivocates.`];
}

function readying({ epoch, names, thresholds }) {
  const dropped = disputed(epoch).filter((id) => epoch.slots[id].ready.length === 0);
  return ["Nodes confirm what they heard",
    `A node that counts ${thresholds.echo} echoes of a proposal says it is ready. ` +
    (dropped.length ? `No node is ready for the proposal of ${list(dropped, names)}.` : `With ${thresholds.deliver} of ${epoch.slots.length} ready, the proposal is certain to reach every node.`)];
}

function voting({ epoch, names }) {
  const out = where(epoch, (s) => s.decided && !s.accepted), coins = where(epoch, (s) => s.coins > 0);
  const toss = coins.length ? ` The votes on ${list(coins, names)} were split, so a shared random coin broke the tie.` : "";
  if (out.length === 0) return ["In or out?", "The nodes vote on each proposal. All of them are in." + toss];
  const split = disputed(epoch);
  const why = out.every((id) => !epoch.slots[id].val) ? "never arrived" : out.every((id) => split.includes(id)) ? "had no single version" : "arrived too late";
  return ["In or out?", `The nodes vote on each proposal. ${subject(out, names)} ${out.length > 1 ? "are" : "is"} out: the proposal ${why}. The other nodes continue.` + toss];
}

function committed({ epoch, names, block }) {
  const what = block ? `It adds ${plural(block.values, "value")} to the log` : `It has the proposals of ${list(where(epoch, (s) => s.accepted), names)}`;
  const took = epoch.for_ms > 0 ? `, ${ms(epoch.for_ms)} after the first step` : "";
  return [`Block ${count(epoch.epoch)} is committed`, `${what}${took}. Every correct node has the same block, and nobody can change it.`];
}

// waiting tells of an epoch that hangs.
export function waiting({ epoch, thresholds }) {
  return [`Block ${count(epoch.epoch)} is waiting for more votes`,
    `It needs ${thresholds.wait} of ${epoch.slots.length} nodes, and continues automatically as soon as they respond.`];
}
