// Plays agreements in slow motion: the newest as it comes, any that the node still
// remembers, or an example with a lie. One that hangs is shown as it is.

import { get } from "./api.js";
import { byID, el, text } from "./dom.js";
import { label, ms } from "./format.js";
import { lie } from "./lie.js";
import { draw, moving } from "./stage.js";
import * as story from "./story.js";

const pace = 4500; // ms for a step: time to read its sentence
const slow = 2000; // ms after which an epoch is seen as it hangs

let known = null; // what the node said last: status, epochs, activity, wrong, cut
let shown = null; // the epoch on the stage
let step = 0;
let playing = !matchMedia("(prefers-reduced-motion: reduce)").matches;
let live = false; // the epoch on the stage is under way
let timer = 0; // runs while a step is played

export function start() {
  byID("steps").replaceChildren(...story.names.map((name, i) => el("li", {}, el("button", { type: "button", click: () => go(i) }, name))));
  byID("play").addEventListener("click", toggle);
  byID("earlier").addEventListener("click", () => turn(-1));
  byID("later").addEventListener("click", () => turn(1));
  byID("lie").addEventListener("click", () => (shown === lie.epoch ? leave() : tellLie()));
}

// show takes in what the node says now.
export function show(news) {
  const failing = (at) => [...(at?.wrong.keys() ?? [])].join();
  const changed = failing(news) !== failing(known);
  known = news;
  const { open, last, height } = news.epochs;
  const stuck = open.find((e) => e.for_ms > slow && e.epoch === height + 1);
  if (shown === lie.epoch) {
    // It stays until somebody leaves it.
  } else if (stuck && (playing || live || !shown)) {
    stop();
    [shown, live, step] = [stuck, true, story.reached(stuck, news.epochs.thresholds)];
  } else {
    if (live) [shown, live] = [null, false]; // it hangs no more
    if (playing && changed) stop(); // the newest agreement shows what that means
    if (last && (!shown || (playing && timer === 0 && last.epoch > shown.epoch))) {
      shown = last;
      step = playing ? 0 : story.last;
      if (playing) return run();
    }
  }
  if (timer === 0 && !moving()) render(false);
}

// run shows the step that it is at, and goes on after a while.
function run() {
  stop();
  timer = setTimeout(() => {
    timer = 0;
    if (step === story.last) return show(known);
    step++;
    run();
  }, pace);
  render(true);
}

function stop() {
  clearTimeout(timer);
  timer = 0;
}

function go(to) {
  stop();
  playing = false;
  step = to;
  render(true);
}

function toggle() {
  playing = timer === 0;
  if (!playing) {
    stop();
    return render(false);
  }
  if (step === story.last) step = 0;
  run();
}

// turn goes to the agreement before or after, at the step where it is.
async function turn(by) {
  try {
    shown = await get("/v1/epochs/" + (shown.epoch + by));
  } catch {
    return; // forgotten meanwhile, or the node is gone, which is said above
  }
  go(step);
}

function tellLie() {
  [shown, live, step, playing] = [lie.epoch, false, 0, true];
  run();
}

function leave() {
  stop();
  [shown, playing] = [null, true];
  show(known);
}

function render(moves) {
  const { status, epochs, activity, wrong, cut } = known;
  const example = shown === lie.epoch;
  const about = example ? lie : {
    epoch: shown, thresholds: epochs.thresholds, all: status.nodes, self: status.node, names: status.names, wrong, cut,
    block: activity.blocks.find((b) => b.height === shown?.epoch),
  };
  const [headline, sentence] = !shown ? ["How the nodes agree", "Submit a value and watch. After five steps it is in the log of every node."]
    : live ? story.waiting(about) : story.tell(step, about);
  text(byID("stage-headline"), headline);
  text(byID("stage-sentence"), sentence);
  byID("stage-words").setAttribute("aria-live", playing ? "off" : "polite"); // who steps by hand wants to hear it
  text(byID("stage-note"), !shown ? "" : example ? "An example, not this cluster." : live ? `Live. Waiting for ${ms(shown.for_ms)}.` : `Block ${shown.epoch} as ${label(status.node, status.names)} saw it, in slow motion.`);
  byID("steps").hidden = !shown || live;
  byID("controls").hidden = live;
  byID("play").hidden = !shown;
  byID("earlier").hidden = byID("later").hidden = !shown || example;
  byID("lie").hidden = false;
  [...byID("steps").children].forEach((item, i) => {
    item.className = i < step ? "past" : "";
    if (i === step) item.firstElementChild.setAttribute("aria-current", "step");
    else item.firstElementChild.removeAttribute("aria-current");
  });
  text(byID("play"), timer !== 0 ? "Pause" : step === story.last ? "Replay" : "Play");
  const remembered = (height) => activity.blocks.some((b) => b.height === height && b.took_ms > 0);
  byID("earlier").disabled = !remembered(shown?.epoch - 1);
  byID("later").disabled = !remembered(shown?.epoch + 1);
  text(byID("lie"), example ? "Back to this cluster" : "What if a node equivocates?");
  byID("stage").setAttribute("aria-label", shown ? `${about.all} nodes in a circle agree on block ${shown.epoch}, step ${step + 1} of ${story.names.length}: ${headline}` : `${about.all} nodes in a circle`);
  for (const row of byID("log").children) row.classList.toggle("now", !example && step === story.last && row.dataset.key.startsWith(`${shown?.epoch}.`));
  draw(byID("stage"), { ...about, step, moves });
}
