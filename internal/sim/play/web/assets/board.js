// The picture: nodes in a circle, and on each line the messages that are under way. They keep to the right, and
// the oldest is in front. All that a pointer does here has a button among the moves, too.

import { byID, svg } from "../page/dom.js";
import { patch } from "./patch.js";

const centre = { x: 220, y: 210 };
const still = matchMedia("(prefers-reduced-motion: reduce)");
const flight = 380; // ms
const signs = { attack: "★", retreat: "○" };
const pull = 16; // how far a message must be dragged

let layers, view;
const dots = new Map(); // by the id of their frame: {group, frame, at}

const few = () => view.nodes.length <= 4;
const size = () => (few() ? 1 : 0.75);

function place(id) {
  const all = view.nodes.length;
  const radius = all === 4 ? 206 : all === 3 ? 190 : 168;
  const angle = (2 * Math.PI * id) / all - (all === 4 ? 0.75 : 0.5) * Math.PI;
  return { x: centre.x + radius * Math.cos(angle) * (all === 4 ? 1.14 : 1), y: centre.y + (all === 3 ? 44 : 0) + radius * Math.sin(angle) };
}

// course returns where a line begins, its direction, and its length.
function course(from, to) {
  const a = place(from), b = place(to), length = Math.hypot(b.x - a.x, b.y - a.y);
  return { a, x: (b.x - a.x) / length, y: (b.y - a.y) / length, length };
}

const shift = ({ x, y }) => `translate(${x}px, ${y}px)`;

export function start({ play, choose }) {
  const picture = byID("board");
  layers = { cables: svg("g"), coin: svg("g"), dots: svg("g"), nodes: svg("g") };
  picture.append(...Object.values(layers));
  // A finger on a message must not scroll the page, and touch-action does not work inside a picture.
  picture.addEventListener("touchstart", (e) => e.target.closest(".message") && e.preventDefault(), { passive: false });
  picture.addEventListener("pointerdown", (down) => {
    const dot = dots.get(Number(down.target.closest(".message")?.dataset.id));
    if (!dot || view.ending || view.verdict) return;
    const { id, from, to, held } = dot.frame, way = course(from, to), scale = picture.getScreenCTM().a;
    const along = (e) => ((e.clientX - down.clientX) * way.x + (e.clientY - down.clientY) * way.y) / scale;
    const drag = new AbortController(), until = { signal: drag.signal };
    addEventListener("pointermove", (e) => (dot.group.style.transform = shift({ x: dot.at.x + along(e) * way.x, y: dot.at.y + along(e) * way.y })), until);
    const drop = (e) => {
      drag.abort();
      dot.group.style.transform = shift(dot.at);
      if (e.type !== "pointerup" || !dots.has(id)) return;
      if (along(e) > pull) play(`pass:${id}`);
      else if (along(e) < -pull / 2 && !held) play(`hold:${id}`);
      else choose({ frame: dot.group.matches(".chosen") ? 0 : id });
    };
    addEventListener("pointerup", drop, until);
    addEventListener("pointercancel", drop, until);
  });
}

export function clear() {
  dots.clear();
  layers.dots.replaceChildren();
}

export function draw(next, chosen) {
  view = next;
  patch(layers.cables, view.nodes.flatMap((_, a) => view.nodes.slice(0, a).map((_, b) => cable(b, a))));
  patch(layers.coin, view.coin && !view.verdict && coin(view.coin));
  patch(layers.nodes, view.nodes.map((n, id) => node(n, id, id === chosen.node && !view.verdict)));
  const shown = new Set();
  for (const frames of Map.groupBy(view.frames, (f) => `${f.from} ${f.to}`).values()) {
    for (const [frame, at, look] of line(frames)) {
      shown.add(frame.id);
      move(frame, at, look, frame.id === chosen.frame);
    }
  }
  for (const [id, dot] of dots) if (!shown.has(id)) land(id, dot);
}

function cable(a, b) {
  const ends = { x1: place(a).x, y1: place(a).y, x2: place(b).x, y2: place(b).y };
  const cut = view.nodes[a].cut[b], dead = view.nodes[a].down || view.nodes[b].down;
  return svg("g", { class: "wire once", "data-move": !view.ending && !view.verdict && `${cut ? "heal" : "cut"}:${a}:${b}` },
    svg("title", {}, `${cut ? "Heal" : "Cut"} the link between ${a} and ${b}`),
    svg("line", { ...ends, class: cut ? "cable cut" : dead ? "cable dead" : "cable" }), svg("line", { ...ends, class: "grip" }));
}

function coin({ round, random, side }) {
  const y = centre.y + (view.nodes.length === 3 ? 44 : 0);
  return svg("g", { class: `coin ${side}` },
    svg("circle", { cx: centre.x, cy: y, r: 38 }),
    svg("text", { x: centre.x, y: y - 13, class: "tiny" }, random ? "coin of" : "fixed coin"),
    svg("text", { x: centre.x, y: y - 1, class: "tiny" }, `round ${round}`),
    svg("text", { x: centre.x, y: y + 17, class: "side" }, side || "?"));
}

// node draws a node. Part k of its ring is how far it is with the proposal of node k.
function node(n, id, chosen) {
  const at = place(id), r = 22 * size(), all = view.nodes.length;
  const parts = view.decides ? [] : n.rows.map((row, slot) => svg("circle", {
    class: `part ${row.state}`, cx: at.x, cy: at.y, r: r + 7 * size(), "stroke-width": 6 * size(), pathLength: all,
    "stroke-dasharray": `0 ${slot + 0.06} 0.88 ${all}`, transform: `rotate(${-90 - 180 / all} ${at.x} ${at.y})`,
  }));
  const doing = view.decides ? `${n.decided ? "decided:" : "for"} ${n.for}` : `${n.height} ${n.height === 1 ? "block" : "blocks"}`;
  const label = n.yours ? "you" : n.down ? "down" : n.stalled ? "disk stalls" : n.frozen ? "clock stands" : doing;
  const mood = n.yours ? "yours" : n.down ? "down" : n.blocks.some((b) => b.differs) ? "forked" : n.decided ? `${n.for} decided` : n.for;
  return svg("g", { class: `peer ${mood} ${chosen ? "chosen" : ""}`, "data-do": "choose", "data-node": id },
    svg("circle", { class: "halo", cx: at.x, cy: at.y, r: r + 14 * size() }), parts,
    svg("circle", { class: "body", cx: at.x, cy: at.y, r }),
    svg("text", { class: "id", x: at.x, y: at.y + 6 }, String(id)),
    svg("text", { class: "caption", x: at.x, y: at.y + (at.y < centre.y - 60 ? -r - 5 - 14 * size() : r + 15 + 14 * size()) }, label));
}

// line places the frames of one direction of a link: as arrows with words if there is room, or else as dots.
function line(frames) {
  const way = course(frames[0].from, frames[0].to), from = 40 * size();
  const crosses = view.nodes.length === 4 && Math.abs(frames[0].from - frames[0].to) === 2;
  const room = crosses ? way.length / 2 - from - 36 : way.length - 2 * from;
  const worded = few() && frames.length * 68 <= room, width = worded ? 68 : 19 * size();
  const list = frames.slice(0, Math.floor(room / width)), aside = 11 * size();
  const free = Math.min(room - list.length * width, 40);
  return list.map((frame, i) => {
    const along = from + free + (list.length - i - 0.5) * width - (frame.held && i === list.length - 1 ? free : 0);
    const at = { x: way.a.x + along * way.x - aside * way.y, y: way.a.y + along * way.y + aside * way.x };
    return [frame, at, { worded, way, more: i === list.length - 1 && list.length < frames.length }];
  });
}

function shape(frame, { worded, way, more }) {
  const title = svg("title", {}, `From ${frame.from} to ${frame.to}: ${frame.text}`);
  const mark = signs[frame.mark] ?? frame.mark;
  if (!worded) return [title, svg("circle", { r: 8.5 * size() }), svg("text", { y: 3.4, class: few() ? null : "tiny" }, more ? "+" : mark)];
  const angle = (Math.atan2(way.y, way.x) * 180) / Math.PI, upright = way.x < -0.01 ? angle + 180 : angle;
  const words = `${frame.label} ${mark}`.trim();
  return [title, svg("path", { d: "M-32 -9H25L33 0L25 9H-32Z", transform: `rotate(${angle})` }),
    svg("text", { y: 3.4, x: way.x < -0.01 ? 2 : -2, textLength: words.length > 8 && 54, lengthAdjust: "spacingAndGlyphs", transform: `rotate(${upright})` }, words)];
}

function move(frame, at, look, chosen) {
  const dot = dots.get(frame.id) ?? { group: layers.dots.appendChild(svg("g", { "data-id": frame.id })), at: place(frame.from) };
  const colour = view.nodes[frame.from].yours ? "lie" : view.decides ? frame.mark || "neither" : "";
  dot.group.setAttribute("class", `message ${colour} ${frame.held ? "held" : ""} ${chosen ? "chosen" : ""}`);
  patch(dot.group, shape(frame, look));
  if (!still.matches && shift(dot.at) !== shift(at)) {
    const fresh = !dots.has(frame.id); // it leaves when those that have caused it have arrived
    dot.group.animate([{ transform: shift(dot.at), opacity: fresh ? 0 : 1 }, { transform: shift(at), opacity: 1 }],
      { duration: flight, delay: fresh && view.moving && !view.ending && !view.splits ? flight / 2 : 0, fill: "backwards", easing: "ease-out" });
  }
  dot.group.style.transform = shift(at);
  dots.set(frame.id, Object.assign(dot, { frame, at }));
}

// land lets a message arrive, or fade if its link is gone.
function land(id, { group, frame, at }) {
  dots.delete(id);
  if (still.matches) return group.remove();
  const lost = view.nodes[frame.from].cut[frame.to] || view.nodes[frame.from].down || view.nodes[frame.to].down;
  group.animate([{ transform: shift(at) }, { transform: shift(lost ? at : place(frame.to)), opacity: lost ? 0 : 0.3 }], { duration: flight, easing: "ease-in", fill: "forwards" })
    .finished.then(() => group.remove(), () => {});
}
