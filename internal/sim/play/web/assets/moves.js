// The moves that are possible at the chosen node.

import { byID, el } from "../page/dom.js";
import { patch } from "./patch.js";

const manners = { honest: "Be honest", yes: "Back its votes" };
const listed = 12; // messages to one node; the others follow when these are gone

let view, chosen;

const name = (id) => view.nodes[id].name.toLowerCase();
const others = () => view.nodes.map((_, id) => id).filter((id) => id !== chosen.node);
const correct = () => others().filter((id) => !view.nodes[id].yours);
const option = (value, label) => el("option", { value, "data-key": value }, label);

// key tells a button from others if its move changes, as that of a switch does.
function button(label, move, { key = move, look = "plain", ...more } = {}) {
  return el("button", { type: "button", class: key === move ? look : `${look} once`, "data-move": move, "data-key": key, ...more }, label);
}

export function start(play) {
  byID("behave").addEventListener("submit", (event) => {
    event.preventDefault();
    play(`act:${chosen.node}:${byID("behaviour").value}`);
  });
  byID("say-kind").addEventListener("change", vote);
  byID("say").addEventListener("submit", (event) => {
    event.preventDefault();
    const value = (part) => byID(`say-${part}`).value;
    play(["say", chosen.node, value("to"), value("kind"), view.decides ? 0 : value("slot"), Number(value("round")), value("value")].join(":"));
  });
}

export function draw(nextView, nextChosen) {
  [view, chosen] = [nextView, nextChosen];
  const n = view.nodes[chosen.node];
  const picked = !view.ending && !view.verdict && view.frames.find((f) => f.id === chosen.frame);
  patch(byID("picked"), picked && message(picked, "picked-frame"));
  byID("latest").hidden = Boolean(picked);
  patch(byID("round"), view.adversaries.some((a) => a.name === "split") && round());
  patch(byID("picker"), view.nodes.map((each, id) => el("button", { type: "button", class: "plain", "data-do": "choose", "data-node": id, "aria-pressed": String(id === chosen.node) },
    each.name, each.yours ? " (you)" : "")));
  patch(byID("options"), n.yours ? lies(n) : [mishaps(n), links(n), messages()]);
  byID("more").hidden = !n.yours;
  byID("behave").hidden = view.decides;
  if (!n.yours) return;
  patch(byID("behaviour"), (view.behaviours ?? []).map((b) => option(b.name, `${b.name}: ${b.says}`)));
  vote();
}

function round() {
  const { round, side } = view.coin, off = { disabled: !view.splits };
  const coin = side ? `The coin of round ${round} shows ${side}.` : `The coin of round ${round} is random, and you cannot know it yet.`;
  return [el("h3", {}, "This round"),
    el("p", { "aria-live": "polite" }, view.splits ? `${coin} Order the votes so that one general sees only one answer:` : "This round cannot be split: the generals have heard each other, all favor the same answer, or are held up. Undo, or run."),
    el("div", { class: "row" }, button("Keep attack alive", "keep:attack", off), button("Keep retreat alive", "keep:retreat", off),
      button("First lure one general ahead", "lure", off),
      round > 3 ? el("button", { type: "button", "data-do": "rest", "data-key": "rest", ...off }, "Play the rest like this") : null)];
}

function lies(n) {
  const me = chosen.node;
  const stories = view.decides ? "“Say” claims that an answer has support, and is decided."
    : `Its proposal ${view.stories.map((s) => `${s.name} has the value ${s.says}`).join(", and ")}.`;
  return [el("p", { class: "quiet small" }, `Your node is silent by itself. ${stories} “Back its votes” tells a peer that you vote as it does.`),
    el("ul", { class: "targets" }, correct().map((to) => el("li", { "data-key": to },
      el("strong", {}, `To ${name(to)}`),
      view.stories.map((s) => button(view.decides ? `Say ${s.name}` : `Propose ${s.name}`, `tell:${me}:${to}:${s.name}`,
        { look: "lie", disabled: n.cut[to] || view.nodes[to].down, "aria-label": `${view.decides ? "Say" : "Propose"} ${s.name} to ${name(to)}` })),
      Object.entries(manners).map(([word, label]) => button(label, `treat:${me}:${to}:${n.manners[to] === word ? "silent" : word}`,
        { key: word, "aria-pressed": String(n.manners[to] === word), "aria-label": `${label}, ${name(to)}` }))))),
    n.behaviour && el("p", { class: "small" }, `It lies by the pattern “${n.behaviour}”, until you change one of these.`),
    links(n)];
}

function mishaps(n) {
  const id = chosen.node, up = { disabled: n.down };
  return el("div", { class: "row", "data-key": "mishaps" },
    button(n.down ? "Start it" : "Kill it", `${n.down ? "start" : "kill"}:${id}`, { key: "power" }),
    n.stalled ? button("Kill it after the write", `kill:${id}:written`) : null,
    view.keys > 0 ? button("Make it a traitor", `take:${id}`, { ...up, look: "lie" }) : null,
    button(n.frozen ? "Restart its clock" : "Stop its clock", `${n.frozen ? "thaw" : "freeze"}:${id}`, { ...up, key: "clock" }),
    button(n.stalled ? "Let its disk write" : "Stall its disk", `${n.stalled ? "flush" : "stall"}:${id}`, { ...up, key: "disk" }),
    view.decides ? null : [button("Give it a new value", `submit:${id}`, up), button(`Give it ${view.again} again`, `again:${id}`, up)]);
}

function links(n) {
  return el("div", { class: "row", "data-key": "links" }, others().map((to) => {
    const verb = n.cut[to] ? "Heal" : "Cut";
    return button(`${verb} link to ${to}`, `${verb.toLowerCase()}:${chosen.node}:${to}`, { key: to, look: n.cut[to] ? "plain severed" : "plain" });
  }));
}

function messages() {
  const frames = view.frames.filter((f) => f.to === chosen.node);
  return [el("h4", {}, frames.length ? `On the way to ${name(chosen.node)}` : `Nothing is on the way to ${name(chosen.node)}.`),
    el("ul", { class: "letters" }, frames.slice(0, listed).map((f) => message(f, `frame-${f.id}`))),
    frames.length > listed && el("p", { class: "quiet small" }, `And ${frames.length - listed} more.`)];
}

function message(f, id) {
  return el("li", { "data-key": f.id },
    el("span", { id }, el("strong", {}, `From ${f.from} to ${f.to}${f.held ? ", held" : ""}: `), f.text),
    el("span", { class: "row" }, [["Let through", "pass"], f.held ? ["Release", "free"] : ["Hold", "hold"], ["Send twice", "twice"]].map(([label, move], i) =>
      button(label, `${move}:${f.id}`, { key: i, "aria-describedby": id }))));
}

// vote fits the form for one vote to its kind.
function vote() {
  patch(byID("say-kind"), [...(view.decides ? [] : ["ECHO", "READY"]), "BVAL", "AUX", "CONF", "SHARE", "DECIDE"].map((kind) => option(kind, kind)));
  const kind = byID("say-kind").value, header = kind === "ECHO" || kind === "READY";
  const bits = view.decides ? [[1, "attack"], [0, "retreat"]] : [[0, "out"], [1, "in"]];
  const values = header ? [["true", "what others echo"], ...view.stories.map((s) => [s.name, `proposal ${s.name}`])] : [...bits, ...(kind === "CONF" ? [["both", "both"]] : [])];
  patch(byID("say-value"), values.map(([value, label]) => option(value, label)));
  patch(byID("say-slot"), view.nodes.map((_, id) => option(id, name(id))));
  patch(byID("say-to"), correct().map((id) => option(id, name(id))));
  byID("say-value").parentNode.hidden = kind === "SHARE";
  byID("say-slot").parentNode.hidden = view.decides;
  byID("say-round").parentNode.hidden = byID("say-round").disabled = header || kind === "DECIDE";
}
