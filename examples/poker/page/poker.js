import { byID, el, keyed, text } from "../page/dom.js";
import { frame, plain } from "../web/frame.js";
import { me, nameOf, user } from "../web/keys.js";
import { Application } from "../web/live.js";
import { showClock, showFelt } from "./felt.js";
import { Player, secretOf } from "./player.js";
import { robotsOf } from "./robot.js";
import { showTicks } from "./ticks.js";
import { story, verdict } from "./words.js";
import { Work } from "./work.js";

const seats = 9;
const allIn = "All in";
const again = 1000; // ms after which something that has failed is tried again

const poker = new Application("poker");
frame(poker, "Poker");
const you = new Player(poker, me), robots = await robotsOf(poker, seats - 1);

const nowhere = { table: { seats: [] }, hand: { step: "over", number: 0 } }, nothing = { ticks: [], cards: [], board: [] };
let tables = [], game = nowhere; // what the hosts say
let seen = nothing, begun; // what the browser has made of it, and when it has seen the hand begin

const seatOf = ({ id }) => game.table.seats.find((seat) => seat.user === id);
const plays = (player) => Boolean(seatOf(player)) && !seatOf(player).out;
const myIndex = () => you.indexIn(game);

function say(words, look = "") {
  text(byID("said"), words);
  byID("said").className = "note " + look;
}

let shownMove;
function showBets() {
  const { table, hand, work } = game, step = you.isDue(game) && !you.isSilent(game) && hand.step;
  byID("fold").hidden = step !== "bet" && step !== "show";
  byID("show").hidden = step !== "show";
  byID("call").hidden = step !== "bet";
  byID("more").hidden = step !== "bet" || hand.level === hand.limit;
  if (step !== "bet" || shownMove === work.name + hand.move) return;
  shownMove = work.name + hand.move;
  const { stake = 0, seat } = hand.players[myIndex()], call = hand.level - stake, most = hand.limit - hand.floor;
  const least = Math.min(hand.level + hand.raise - hand.floor, most);
  const chips = table.seats[seat].chips ?? 0;
  text(byID("call"), call === chips ? allIn : call === 0 ? "Check" : "Call " + call);
  text(byID("raise"), hand.level === hand.floor ? "Bet" : "Raise to");
  text(byID("most"), hand.limit - stake === chips ? allIn : "The most: " + most);
  Object.assign(byID("amount"), { min: least, max: most, value: least });
}

function showButtons() {
  const running = game.hand.step !== "over", seat = seatOf(you);
  byID("sit").hidden = plays(you);
  text(byID("sit"), !seat ? "Sit down" : seat.chips >= game.bigBlind || running ? "Play again" : "Get new chips");
  byID("start").hidden = running || !plays(you) || game.table.seats.filter((s) => s.user && !s.out).length + robots.filter((r) => seatOf(r)?.out).length < 2;
  byID("invite").hidden = game.table.seats.filter((s) => s.user).length === seats || robots.every(seatOf);
  const here = [you, ...robots].some((player) => seatOf(player) && seatOf(player).out !== "left");
  byID("leave").hidden = byID("stay").hidden = !here;
  byID("open").hidden = byID("tables").inert = here; // the page plays at one table
  for (const button of document.querySelectorAll("[data-cheat]")) button.ariaPressed = String(button.dataset.cheat === you.cheat);
  byID("armed").hidden = !you.cheat;
}

function show() {
  showFelt(game, seen);
  showTicks(game, seen);
  showBets();
  showButtons();
  text(byID("story"), you.isSilent(game) ? "You are silent, and your time runs out." : story(game));
  keyed(byID("faults"), game.hand.faults ?? [], (f) => [f.hand, f.user, f.step], (f) => el("li", { class: f.what }, verdict(f, game.hand)));
  keyed(byID("tables"), tables, (t) => t.id, (t) => el("li", {}, el("a", { href: "#" + t.id }, el("span", {}), el("span", { class: "quiet" }, t.seconds + " s"))), (item, t) => {
    item.firstChild.ariaCurrent = t === game.table ? "true" : null;
    text(item.querySelector("span"), t.seats.filter((s) => s.user).map((s) => (s.user === user ? "you" : nameOf(s.user))).join(", ") || "nobody");
  });
}

// persist does something with the game as it is. If that fails and nothing has changed, it says why and tries again.
async function persist(deed) {
  const before = game;
  try {
    await deed(before);
  } catch (error) {
    setTimeout(() => {
      if (game === before) say(plain(error), "error");
      if (game.work) persist(deed);
    }, again);
  }
}

// review has the worker check the newest state. It never has more than one to do.
let reviewed, reviewing = Promise.resolve();
function review() {
  return (reviewing = reviewing.catch(() => {}).then(async () => {
    const { hand, work } = game, i = myIndex();
    if (reviewed === hand || !hand.players) return;
    const result = await work.run("review", hand, i < 0 ? {} : { [i]: secretOf(hand.players[i]) });
    if (work !== game.work) return;
    [reviewed, seen] = [hand, { ...result, seconds: seen.seconds ?? (result.cards[i] && begun && (performance.now() - begun) / 1000) }];
    show();
  }));
}

function hear(id, room) {
  tables = room.tables.filter((t) => t.seats.some((s) => s.user));
  const table = tables.find((t) => t.id === id), { hand, bigBlind } = room;
  if (!table && tables.length > 0) {
    const [latest] = tables.toSorted((a, b) => Date.parse(b.used) - Date.parse(a.used));
    return location.replace("#" + (tables.find((t) => t.seats.some((s) => s.user === user)) ?? latest).id);
  }
  let { work } = game;
  if (work?.name !== Work.nameOf(id, hand)) [work, seen, begun] = [table && new Work(poker, id, hand), nothing, hand?.step === "key" && performance.now()];
  game = table ? { table, hand, work, bigBlind } : nowhere;
  if (table) [you, ...robots].forEach((player) => persist((game) => player.look(game)));
  persist(review);
  if (byID("said").classList.contains("error")) say("");
  show();
  dispatchEvent(new Event("game"));
}

let stop;
function follow() {
  const id = location.hash.slice(1);
  stop?.();
  // A hidden tab still has to shuffle.
  stop = poker.follow("room?table=" + encodeURIComponent(id), (room) => hear(id, room), { needed: () => [you, ...robots].some(plays) });
}

// until waits for what the hosts say.
async function until(condition) {
  while (!condition()) await new Promise((resolve) => addEventListener("game", resolve, { once: true }));
}

async function open(player) {
  const { result } = await player.send({ do: "open", seconds: byID("seconds").valueAsNumber || 0 });
  location.hash = result;
  await until(() => game.table.id === result);
}

async function sit(player) {
  if (game === nowhere) return open(player);
  if (plays(player)) return;
  const before = game;
  await player.send({ do: "sit", table: game.table.id });
  await until(() => game !== before);
}

// There are few names, so it looks for a robot whose name nobody here has.
function invite() {
  const free = robots.filter((robot) => !seatOf(robot)), names = [user, ...game.table.seats.flatMap((s) => s.user ?? [])].map(nameOf);
  return sit(free.find((robot) => !names.includes(nameOf(robot.id))) ?? free[0]);
}

async function start() {
  for (const robot of robots) if (seatOf(robot)) await sit(robot);
  await you.send({ do: "start", table: game.table.id, hand: game.hand.number + 1 });
}

// attempt runs the deed of a button, which waits meanwhile.
async function attempt(button, deed) {
  button.disabled = true;
  say("");
  try {
    await deed();
  } catch (error) {
    say(plain(error), "error");
  }
  button.disabled = false;
}

const bet = (button, stake) => you.bet(game, stake - (game.hand.players[myIndex()].stake ?? 0), byID(button).textContent === allIn);
const deeds = {
  sit: () => sit(you),
  invite,
  start,
  leave: () => Promise.all([you, ...robots].filter(seatOf).map((player) => player.send({ do: "leave", table: game.table.id }))),
  fold: () => you.fold(game),
  show: () => you.show(game),
  call: () => bet("call", game.hand.level),
  most: () => bet("most", game.hand.limit),
};
for (const [id, deed] of Object.entries(deeds)) byID(id).addEventListener("click", () => attempt(byID(id), deed));
for (const [form, deed] of [["more", () => bet("raise", game.hand.floor + byID("amount").valueAsNumber)], ["open", () => open(you)]]) {
  byID(form).addEventListener("submit", (event) => {
    event.preventDefault();
    attempt(byID(form).querySelector("button"), deed);
  });
}

// A cheat needs a hand, and gets one.
for (const button of document.querySelectorAll("[data-cheat]")) {
  button.addEventListener("click", () => attempt(button, async () => {
    you.cheat = you.cheat === button.dataset.cheat ? null : button.dataset.cheat;
    showButtons();
    if (!you.cheat || game.hand.step !== "over") return;
    byID("felt").scrollIntoView({ block: "nearest" });
    await sit(you);
    if (!robots.some(seatOf) && game.table.seats.filter((s) => s.user && !s.out).length < 2) await invite();
    await start();
  }));
}

addEventListener("hashchange", follow);
setInterval(() => showClock(game), 500);
follow();
