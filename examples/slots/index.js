import { el, byID, text } from "../page/dom.js";
import { frame, list, plain } from "../web/frame.js";
import { hex, nameOf, user } from "../web/keys.js";
import { Application } from "../web/live.js";

const slots = new Application("slots");
frame(slots, "Slot machine");

const symbols = ["α", "β", "γ", "δ", "λ", "π", "ω", "★"];

const question = "table?user=" + user;

function showTable(table) {
  text(byID("jackpot"), String(table.jackpot));
  text(byID("credits"), String(table.credits));
  byID("latest").replaceChildren(
    ...(table.latest ?? []).map((s) =>
      el("li", {}, el("span", { class: "who" }, s.user === user ? "you" : nameOf(s.user)), el("span", { class: "shown" }, s.reels.map((r) => symbols[r]).join("")),
        el("span", { class: s.won ? "good" : "quiet" }, s.won ? "won " + s.won : "nothing"))),
  );
}

// While the reels roll, the table waits: it would tell how they stop.
let spinning = false, newest = { block: 0 };
slots.follow(question, (table, block) => {
  newest = { table, block };
  if (!spinning) showTable(table);
});

const say = (words) => byID("proof").replaceChildren(el("li", { class: "quiet" }, words));

function show(reels, name) {
  byID("reels").className = "reels " + name;
  byID("reels").setAttribute("aria-label", reels.map((r) => symbols[r]).join(" "));
  [...byID("reels").children].forEach((b, i) => text(b, symbols[reels[i]]));
}

// What is on the page belongs to one spin: the proof of the last one goes when the next begins, and the
// reels stop when the table is there.
let spins = 0;
async function spin() {
  spins++;
  byID("spin").disabled = spinning = true;
  text(byID("outcome"), "");
  say("Your bet is on its way into the log.");
  const rolling = setInterval(() => show([0, 0, 0].map(() => Math.floor(Math.random() * 8)), "rolling"), 60);
  let done = null, failed;
  try {
    done = await slots.insist({ bet: 5 }, (doubt) => say(plain(doubt)));
    if (newest.block < done.block) {
      const table = await slots.ask(question);
      if (newest.block < done.block) newest = { table, block: done.block };
    }
  } catch (error) {
    failed = error;
  }
  clearInterval(rolling);
  spinning = false;
  if (newest.table) showTable(newest.table);
  if (done) {
    const { reels, won } = done.result;
    show(reels, won ? "won" : "");
    text(byID("outcome"), won ? "You win " + won + "." : "Nothing this time.");
    say("The hosts are asked for the random number of block " + done.block + ".");
    check(done.result);
  } else {
    show([7, 7, 7], "");
    text(byID("outcome"), plain(failed));
    say("Bet, and see how.");
  }
  byID("spin").disabled = false;
}

// check computes the reels from the beacon, as docs/app-contract.md says.
async function check(result) {
  const mine = spins, block = result.at.split(".")[0];
  const { random, hosts } = await slots.beacon(block);
  const input = random + " " + result.at + " 0";
  const sum = new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(input)));
  const reels = [...sum.subarray(0, 3)].map((byte) => byte % 8);
  const right = String(reels) === String(result.reels);
  const steps = [
    ["Hosts " + list(hosts) + " give the same random number for block " + block + ": ", el("code", {}, random.slice(0, 12) + "…")],
    ["SHA-256 of it and of your bet’s place in the log, " + result.at + ", begins with ", el("code", {}, hex(sum.subarray(0, 3)).replace(/..(?=.)/g, "$& "))],
    ["Each byte stops a reel: ", el("b", {}, reels.map((r) => symbols[r]).join(" "))],
    [el("b", { class: right ? "good" : "bad" }, right ? "That is what the hosts have said." : "The hosts are wrong. They have said " + result.reels.map((r) => symbols[r]).join(" ") + ".")],
  ];
  if (mine === spins) byID("proof").replaceChildren(...steps.map((step) => el("li", {}, step)));
}

byID("spin").addEventListener("click", spin);
byID("spin").disabled = false;
