// The page keeps nothing but the trace, in its address. It sends that and a move to the engine, and draws the
// view that comes back. A button says what it does: data-move is a move, data-do one of the deeds below.

import { byID, el, text } from "../page/dom.js";
import * as board from "./board.js";
import { cards } from "./cards.js";
import { ask } from "./engine.js";
import { home, remember, result } from "./levels.js";
import * as moves from "./moves.js";
import { patch } from "./patch.js";

const pace = { step: 750, ending: 350, split: 110 }; // ms between two steps of a run
const runBlocks = 3; // after so many a run pauses: a traitor can keep the nodes making empty ones

let levels = [];
let view = null; // null: the list of levels is shown
let address = ""; // as this page has last read or written it
let chosen = { node: 0, frame: 0 };
let hints = 0; // how many are shown
let running = false;
let began = 0; // the height at which the run began
let timer = 0;
let turn = Promise.resolve(); // requests wait for each other: each needs the trace of the last answer

const level = () => levels.find((l) => l.name === view.level);

function inTurn(work) {
  turn = turn.then(work).catch((error) => {
    pause();
    text(byID("problem"), error.message);
    if (view) draw();
  });
}

async function request(body) {
  const answer = await ask(body);
  if (answer.error) throw new Error(answer.error);
  text(byID("problem"), "");
  return answer;
}

// open shows what the address names: all levels, one level, or a game.
async function open() {
  pause();
  address = location.hash;
  const name = address.slice(1), first = levels.length === 0;
  try {
    if (first) levels = (await request({})).levels;
    text(byID("problem"), "");
    view = null;
    if (name) await begin(name.includes(",") || name.includes("%2C") ? { trace: name } : { level: name.toLowerCase() });
    [hints, byID("words").open] = [0, false];
  } finally {
    byID("loading").hidden = true;
    byID("home").hidden = view !== null || levels.length === 0;
    byID("game").hidden = byID("back").hidden = view === null;
    document.title = view ? `${level().title}: you are the adversary` : "You are the adversary";
    if (view) draw();
    else home(levels);
    scrollTo(0, 0);
    if (!first) byID(view ? "title" : "home-title").focus();
    if (view?.ending && view.moving) deeds.run();
  }
}

async function begin(from) {
  const seed = crypto.getRandomValues(new Uint16Array(1))[0];
  take((await request(from.level ? { ...from, seed } : from)).view);
  chosen = { node: Math.max(0, view.nodes.findIndex((n) => n.yours)), frame: 0 };
  byID("strategy").value = "";
  board.clear();
}

function take(next) {
  view = next;
  if (view.verdict) remember(view.level, view.verdict.outcome);
  if (location.hash !== address) return; // the player has gone elsewhere meanwhile
  history.replaceState(null, "", `#${view.moves > 0 ? view.trace : view.level}`);
  address = location.hash;
}

// play makes moves, one after the other.
function play(...list) {
  inTurn(async () => {
    if (list[0] === "undo") pause();
    for (const move of list) if (view && (!view.verdict || move === "undo")) take((await request({ trace: view.trace, move })).view);
    if (!view) return;
    if (list[0] === "end") running = true;
    if (running && ((!view.moving && !splitting()) || (!view.ending && height() >= began + runBlocks))) pause();
    if (running && timer === 0) timer = setTimeout(next, view.ending ? pace.ending : splitting() ? pace.split : pace.step);
    draw();
    if (view.verdict) byID("outcome").focus();
  });
}

const height = () => Math.max(...view.nodes.map((n) => n.height));
const splitting = () => byID("strategy").value === "split" && view.splits && !view.verdict && !view.ending;

function step() {
  const strategy = view.ending ? "" : byID("strategy").value;
  play(strategy ? `step:${strategy}` : "step");
}

function next() {
  timer = 0;
  step();
}

function pause() {
  clearTimeout(timer);
  [running, timer] = [false, 0];
}

function choose(part) {
  chosen = { ...chosen, ...part };
  draw();
}

const deeds = {
  step() {
    pause();
    step();
  },
  run() {
    if (running) pause();
    else {
      [running, began] = [true, height()];
      step();
    }
    draw();
  },
  rest() {
    byID("strategy").value = "split";
    if (!running) deeds.run();
  },
  end(button) {
    button.disabled = true; // a second click would be refused
    pause();
    play("end");
  },
  again() {
    pause();
    inTurn(async () => {
      await begin({ level: view.level });
      draw();
    });
  },
  hint() {
    hints++;
    draw();
  },
  choose: (button) => choose({ node: Number(button.dataset.node), frame: 0 }),
  down: () => byID("moves").scrollIntoView(),
  async copy(button) {
    const copied = await navigator.clipboard?.writeText(location.href).then(() => true, () => false);
    const label = button.textContent;
    text(button, copied ? "Copied" : "Copy it from the address bar");
    setTimeout(() => text(button, label), 2000);
  },
};

function status() {
  const under = view.frames.length + view.hidden, held = view.frames.filter((f) => f.held).length;
  const kinds = [...new Set(view.frames.map((f) => f.label))].slice(0, 3).join(", ");
  const messages = `${under} ${under === 1 ? "message is" : "messages are"} in flight (${kinds})${held ? `, ${held} held` : ""}.`;
  if (view.verdict) return "The game is over.";
  if (view.ending) return "Everything is repaired. Do the nodes recover?";
  if (view.splits) return `${messages} Plain steps would let the generals decide.`;
  if (view.moving) return messages;
  return `${held ? `${messages} Nothing else` : "Nothing"} moves. Make a move, or finish to see the result.`;
}

function draw() {
  const l = level(), focused = document.activeElement, over = view.verdict !== null;
  text(byID("kind"), l.without ? `Without the defense: ${l.without}` : "With all defenses");
  byID("kind").className = l.without ? "flawed" : "";
  text(byID("title"), l.title);
  patch(byID("goal"), el("strong", {}, "Your goal: "), l.goal);
  text(byID("setting"), l.setting);
  patch(byID("hints"), l.hints.slice(0, hints).map((hint) => el("li", {}, hint)));
  text(byID("hint"), hints === 0 ? "Give me a hint" : "Another hint");
  byID("hint").hidden = hints >= l.hints.length;

  byID("log-words").hidden = view.decides;
  byID("decision-words").hidden = !view.decides;

  text(byID("status"), status());
  text(byID("latest"), view.moves > 0 && !over ? view.story.at(-1)?.text ?? "" : "");
  byID("status").setAttribute("aria-live", running ? "off" : "polite");
  text(byID("run"), running ? "Pause" : "Run");
  byID("step").disabled = byID("run").disabled = !view.moving && !splitting();
  byID("end").disabled = byID("strategy").disabled = over || view.ending;
  byID("undo").disabled = view.moves === 0;
  patch(byID("strategy"), el("option", { value: "", "data-key": "" }, "none: all messages arrive"),
    view.adversaries.map((a) => el("option", { value: a.name, "data-key": a.name }, `${a.name}: ${a.says}`)));

  board.draw(view, chosen);
  byID("moves").hidden = byID("down").hidden = over;
  byID("moves").inert = view.ending;
  moves.draw(view, chosen);
  byID("result").hidden = !over;
  if (over) result(view, l, levels);
  patch(byID("cards"), cards(view));
  patch(byID("story"), view.story.toReversed().map((line) => el("li", { class: line.kind, "data-key": line.number }, line.text)));
  // The keyboard must not lose its place when a button goes.
  if (!focused.isConnected || focused.disabled || !focused.checkVisibility()) byID(over || view.ending || byID("field").contains(focused) ? "status" : "moves-title").focus({ preventScroll: true });
}

document.addEventListener("click", ({ target, detail }) => {
  const button = target.closest("[data-move], [data-do]");
  if (detail > 1 && button?.matches(".once")) return; // it has become another button after the first click
  if (button?.dataset.move) play(...button.dataset.move.split(" "));
  else if (button) deeds[button.dataset.do](button);
});
byID("strategy").addEventListener("change", draw);
board.start({ play, choose });
moves.start(play);
addEventListener("hashchange", () => inTurn(open));
inTurn(open);
