import { el, svg, byID, text, keyed } from "../page/dom.js";
import { frame, plain } from "../web/frame.js";
import { user } from "../web/keys.js";
import { Application } from "../web/live.js";
import { Prediction } from "./predict.js";
import { play, rival } from "./rival.js";
import { move } from "./rules.js";

const arena = new Application("arena");
frame(arena, "Arena");

const colours = ["blue", "orange", "green", "pink", "brown", "purple", "teal", "grey"];
const moveTime = 100; // ms
const size = 40; // of a tile
const maxUnderWay = 64; // moves; more would all be made at once when the cluster is back

const walls = await new Promise((resolve) => {
  const stop = arena.follow("walls", (answer) => {
    stop();
    resolve(answer);
  });
});
const mine = (board) => board.players.find((p) => p.key === user);
const prediction = new Prediction((board, command) => {
  const me = mine(board);
  if (me) move(walls, board, me, command.way);
});

// later calls act after half of the additional delay: there is a way to the cluster, and one back.
const delay = byID("delay");
const later = (act) => setTimeout(act, Number(delay.value) / 2);

let shown = null; // the board on the page
let moves = 0, wrong = 0;

let newest = null; // the robot's way to the cluster is not longer
arena.follow("", (board) => {
  newest = board;
  later(() => {
    const last = mine(board)?.last ?? Infinity; // whoever has left has nothing under way
    prediction.confirm(board, (command) => command.move <= last);
    show(true);
  });
});

// send tells what has become of a command, if the next board does not.
let underWay = 0, trouble = "";
async function send(command) {
  const say = (words) => {
    if (words === trouble) return;
    trouble = words;
    show(false);
  };
  underWay++;
  try {
    await arena.insist(command, (doubt) => say(plain(doubt)));
    say("");
  } catch (error) {
    say(command.do === "move" ? "" : plain(error));
  }
  underWay--;
}

function go(way) {
  const me = prediction.confirmed && mine(prediction.confirmed);
  if (!me || underWay >= maxUnderWay) return;
  moves = Math.max(moves, me.last) + 1;
  const command = { do: "move", way, move: moves };
  prediction.add(command);
  later(() => send(command));
  show(false);
}

// show draws the board. If the cluster has just spoken and I am elsewhere now, the guess was wrong.
function show(confirmed) {
  const truth = prediction.confirmed, before = shown && mine(shown);
  shown = byID("predict").checked ? prediction.guess() : truth;
  const me = mine(shown);
  if (confirmed && byID("predict").checked && before && me && (before.x !== me.x || before.y !== me.y)) {
    wrong++;
    cross(before);
  }
  draw(shown, mine(truth));
  byID("join").hidden = Boolean(me);
  byID("pad").hidden = !me;
  text(document.querySelector(".you b"), me ? colours[me.colour] : "a guest");
  text(byID("note"), trouble || (me ? "Use the arrows, here or on your keyboard." : "Players who are idle for a minute are removed."));
  text(byID("moves"), String(moves));
  text(byID("waiting"), String(prediction.underWay));
  text(byID("wrong"), String(wrong));
}

const place = (node, { x, y }) => (node.style.transform = `translate(${x * size}px, ${y * size}px)`);

const board = byID("board");
board.setAttribute("viewBox", `0 0 ${walls[0].length * size} ${walls.length * size}`);
for (const [y, row] of walls.entries()) {
  for (const [x, tile] of [...row].entries()) {
    board.append(svg("rect", { class: tile === "#" ? "wall" : "floor", x: x * size + 1, y: y * size + 1, width: size - 2, height: size - 2, rx: 6 }));
  }
}
const coin = svg("circle", { class: "coin", cx: size / 2, cy: size / 2, r: 9 });
const ring = svg("circle", { class: "ring", cx: size / 2, cy: size / 2, r: 17 });
const people = svg("g"), crosses = svg("g");
board.append(coin, people, ring, crosses);

function draw({ players, coin: at }, me) {
  coin.toggleAttribute("hidden", at.x === 0);
  place(coin, at);
  const make = (p) => svg("g", { class: "player c" + p.colour }, svg("circle", { cx: size / 2, cy: size / 2, r: 13 }), svg("text", { x: size / 2, y: size / 2 + 5 }, p.key === rival ? "R" : p.key === user ? "•" : ""));
  keyed(people, players, (p) => p.key, make, place);
  ring.toggleAttribute("hidden", !me);
  if (me) place(ring, me);
  keyed(byID("scores"), [...players].sort((a, b) => b.coins - a.coins), (p) => p.key,
    (p) => el("li", { class: "c" + p.colour }, el("span", { class: "dot" }), el("span")),
    (li, p) => text(li.lastChild, (p.key === user ? "you" : p.key === rival ? "robot" : colours[p.colour]) + " " + p.coins));
}

function cross(at) {
  const mark = svg("path", { class: "cross", d: "M12 12 L28 28 M28 12 L12 28" });
  place(mark, at);
  crosses.append(mark);
  setTimeout(() => mark.remove(), 1500);
}

// A key or button that is held moves ten times a second.
let held = null, next = 0;
function hold(way) {
  if (held === way) return;
  held = way;
  clearInterval(next);
  if (!way) return;
  go(way);
  next = setInterval(go, moveTime, way);
}
const keys = { ArrowLeft: "left", ArrowRight: "right", ArrowUp: "up", ArrowDown: "down" };
addEventListener("keydown", (event) => {
  if (!keys[event.key] || event.target.matches("[type=range]")) return;
  event.preventDefault();
  hold(keys[event.key]);
});
addEventListener("keyup", (event) => keys[event.key] === held && hold(null));
addEventListener("blur", () => hold(null));
for (const [way, sign] of Object.entries({ left: "←", up: "↑", down: "↓", right: "→" })) {
  byID("pad").append(el("button", { type: "button", class: "plain", "aria-label": way, pointerdown: () => hold(way), pointerup: () => hold(null), pointerleave: () => hold(null) }, sign));
}

byID("join").addEventListener("click", () => send({ do: "join" }));
byID("predict").addEventListener("change", () => show(false));
const says = () => text(byID("delay-says"), delay.value + " ms");
delay.addEventListener("input", says);
delay.addEventListener("pointerup", () => delay.blur()); // the arrow keys are for moves again
says();

// The robot is slower than you can be.
setInterval(() => byID("rival").checked && newest && play(arena, walls, newest), 2.5 * moveTime);
