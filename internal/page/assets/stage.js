// The picture: nodes in a circle, messages between them, and around each node a ring
// that fills with the votes for its proposal. Part k of a ring is the vote of node k.

import { svg } from "./dom.js";
import { count, plural } from "./format.js";
import { last, needed, silent, votes } from "./story.js";

const centre = { x: 210, y: 192 }, radius = 148;
const flight = 900; // ms that a message is on its way
const longestName = 10; // characters that fit under a node
const most = 64; // messages drawn at once: more is a fog

const still = matchMedia("(prefers-reduced-motion: reduce)");
let landing = 0; // when the last message arrives

export const moving = () => performance.now() < landing;

function place(id, all) {
  const angle = (2 * Math.PI * id) / all - Math.PI / 2;
  return { x: centre.x + radius * Math.cos(angle), y: centre.y + radius * Math.sin(angle) };
}

// inside moves the middle of a label so that the picture does not cut it off.
function inside(x, label) {
  const half = label.length * 4;
  return Math.min(Math.max(x, half), 2 * centre.x - half);
}

// draw shows a step of an epoch; without an epoch only the nodes. wrong has a word for
// each node that is down or lies, cut the pairs without a link, heard what a liar told.
export function draw(picture, { all, self, names, epoch, step, thresholds, block, wrong, cut, heard, moves }) {
  const size = Math.min(1, (2 * Math.PI * radius) / all / 84);
  const absent = new Set(epoch ? silent(epoch) : []);
  const nodes = Array.from({ length: all }, (_, id) => node({ id, name: names?.[id], all, self, size, slot: epoch?.slots[id], step, enough: needed(step, thresholds), word: wrong.get(id), absent: absent.has(id), told: step < 2 && heard?.get(id) }));
  const flying = moves && epoch && !still.matches ? messages(epoch, step, self, (id) => absent.has(id) || wrong.get(id) === "down") : [];
  const dots = svg("g", { class: step === last ? "dots agreed" : "dots" });
  picture.replaceChildren(...cables(all, wrong, cut), middle(epoch, step, block), dots, ...nodes.map((n) => n.group));
  const settle = () => nodes.forEach((n) => n.fill());
  if (flying.length === 0 || step === last) settle(); // the last step finds the nodes agreed
  if (flying.length === 0) return;
  for (const [from, to] of flying) {
    const a = place(from, all), b = to < 0 ? centre : place(to, all);
    const lie = step === 0 && epoch.slots[from].conflicting.includes(to);
    const dot = svg("circle", { class: lie ? "lie" : null, r: Math.max(2.5, 5 * size), cx: a.x, cy: a.y });
    dots.append(dot);
    dot.animate([{ transform: "none", opacity: 1 }, { transform: `translate(${b.x - a.x}px, ${b.y - a.y}px)`, opacity: 1, offset: 0.96 }, { transform: `translate(${b.x - a.x}px, ${b.y - a.y}px)`, opacity: 0 }],
      { duration: flight, easing: "ease-in-out", fill: "forwards" });
  }
  landing = performance.now() + flight;
  setTimeout(settle, flight * 0.9);
}

// messages are pairs of nodes: who is known to have spoken, and whom that reaches. A
// disputed proposal went only to those who echo it.
function messages(epoch, step, self, gone) {
  const ids = epoch.slots.map((_, id) => id), here = ids.filter((id) => !gone(id));
  if (step === last) return ids.filter((id) => epoch.slots[id].accepted).slice(0, most).map((id) => [id, -1]);
  const speaks = step === 0 ? (id) => epoch.slots[id].val : (id) => epoch.slots.some((s) => votes(step, s).includes(id));
  const reaches = (from, to) => to !== from && (step > 0 || epoch.slots[from].conflicting.length === 0 || epoch.slots[from].echo.includes(to));
  const pairs = here.filter(speaks).flatMap((from) => here.filter((to) => reaches(from, to)).map((to) => [from, to]));
  return pairs.length <= most ? pairs : pairs.filter(([, to]) => to === self).slice(0, most);
}

function cables(all, wrong, cut) {
  if (all > 16) return [svg("circle", { class: "cable", cx: centre.x, cy: centre.y, r: radius })];
  const lines = [];
  for (let a = 0; a < all; a++) {
    for (let b = a + 1; b < all; b++) {
      const broken = cut.has(`${a} ${b}`);
      if (wrong.get(a) === "down" || wrong.get(b) === "down") continue;
      const from = place(a, all), to = place(b, all);
      lines.push(svg("line", { class: broken ? "cable cut" : "cable", x1: from.x, y1: from.y, x2: to.x, y2: to.y }));
    }
  }
  return lines;
}

function middle(epoch, step, block) {
  if (!epoch) return "";
  const done = step === last;
  return svg("g", { class: done ? "middle agreed" : "middle" },
    svg("rect", { x: centre.x - 46, y: centre.y - 28, width: 92, height: 56, rx: 10 }),
    svg("text", { x: centre.x, y: centre.y - 3, class: "small" }, "block"),
    svg("text", { x: centre.x, y: centre.y + 16, class: "strong" }, count(epoch.epoch)),
    done && block ? svg("text", { x: centre.x, y: centre.y + 45, class: "small" }, plural(block.values, "value")) : "");
}

// node gives a node's drawing, and how its ring fills when the messages have come.
function node({ id, name, all, self, size, slot, step, enough, word, absent, told }) {
  const at = place(id, all), r = 23 * size, around = 33 * size;
  const turn = -90 - 180 / all;
  const ring = (name, set) => svg("circle", {
    class: name, cx: at.x, cy: at.y, r: around, "stroke-width": 7 * size, pathLength: all,
    "stroke-dasharray": dashes(all, set), transform: `rotate(${turn} ${at.x} ${at.y})`,
  });
  const everybody = Array.from({ length: all }, (_, i) => i);
  const conflicting = step === 1 && slot ? slot.conflicting : [];
  const heard = slot ? votes(step, slot).filter((voter) => !conflicting.includes(voter)) : [];
  const decided = slot?.decided && step > 2;
  const mood = word ? "wrong" : absent ? "absent" : "";
  const state = told || word || (absent ? "silent" : id === self ? "this node" : "");
  const label = [name?.length > longestName ? name.slice(0, longestName - 1) + "…" : name, state].filter(Boolean).join(": ");
  const rings = [ring("votes", decided && slot.accepted ? everybody : heard), ring("votes lie", conflicting)];
  const group = svg("g", { class: `node ${mood}` },
    slot ? ring("track", everybody) : "", ...(slot && step > 0 ? rings : []),
    svg("circle", { class: "disc", cx: at.x, cy: at.y, r }),
    size > 0.4 ? svg("text", { class: "number", x: at.x, y: at.y + 6 * size, "font-size": 18 * size }, String(id)) : "",
    size > 0.7 && label ? svg("text", { class: "small label", x: inside(at.x, label), y: at.y + around + 18 }, label) : "");
  const fill = () => {
    for (const r of rings) r.classList.add("in");
    if (step > 0 && heard.length >= enough) group.classList.add("enough");
    if (step === 0 && slot?.val) group.classList.add("proposes");
    if (decided) group.classList.add(slot.accepted ? "agreed" : "out");
  };
  return { group, fill };
}

// dashes make a circle as long as there are nodes show the parts of a set.
function dashes(all, set) {
  const has = new Set(set), gap = all > 1 ? 0.12 : 0;
  return Array.from({ length: all }, (_, id) => (has.has(id) ? `0 ${gap / 2} ${1 - gap} ${gap / 2}` : "0 1")).join(" ");
}
