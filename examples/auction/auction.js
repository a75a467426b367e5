import { el, byID, text, keyed } from "../page/dom.js";
import { frame, plain } from "../web/frame.js";
import { hex, me, nameOf, Signer, user } from "../web/keys.js";
import { Application, now, Refused } from "../web/live.js";
import { bidOf, bytesOf, check, ciphertextOf, read, sealBid, statementOf } from "./bids.js";
import { envelope, pictureOf, wares } from "./drawings.js";
import { watchHosts } from "./known.js";

const auction = new Application("auction");
frame(auction, "Auction");
const askHosts = watchHosts(auction);

// The dealer, rivals and cheats are users like all others, with keys that this page has made.
const dealer = await Signer.fresh();
const sellers = new Map([[user, me], [dealer.id, dealer]]);

let floor = { lots: [] }, lot; // lot is the one that is shown
const amounts = new Map(); // of the user's bids, by envelope

const who = (id) => (id === user ? "you" : nameOf(id));
const drachmas = (n) => n + (n === 1 ? " drachma" : " drachmas");

const reasons = {
  copied: "Caught: a copy. It opens only in the name of its owner.",
  garbled: "Void: it does not open in this bidder’s name.",
  senseless: "Void: there is no amount in it.",
  uncovered: "Void: it is more than the deposit.",
};

function stateOf(l) {
  if (l.state === "done") return l.winner ? "sold for " + l.price : "not sold";
  const s = Math.ceil((Date.parse(l.until) - now()) / 1000);
  return l.state === "open" && s > 0 ? Math.floor(s / 60) + ":" + String(s % 60).padStart(2, "0") + " left" : "closing";
}

function tick() {
  if (lot) text(byID("clock"), stateOf(lot));
  keyed(byID("lots"), floor.lots.toReversed(), (l) => l.id, (l) => el("li", {}, el("a", { href: "#" + l.id, click: () => scrollTo(0, 0) }, el("span", {}, l.title), el("span", { class: "quiet" }))), (item, l) => {
    item.firstChild.ariaCurrent = l === lot ? "true" : null;
    text(item.querySelector(".quiet"), stateOf(l));
  });
}

function bidRow(bid, best) {
  const row = (look, opened, middle, amount) => el("li", { class: look }, envelope(opened), el("span", { class: "who" }, who(bid.user)), middle, el("span", { class: "amount" }, amount));
  if (lot.state !== "done") return row("sealed", false, el("code", {}, ciphertextOf(bid.envelope)), "sealed");
  if (bid.void) return row("void", Boolean(bid.amount), el("span", { class: "why" }, reasons[bid.void]), String(bid.amount ?? ""));
  const bar = el("span", { class: "bar" });
  bar.style.width = (100 * bid.amount) / best + "%";
  return row(bid.user === lot.winner ? "won" : bid.amount === lot.price ? "second" : "", true, bar, String(bid.amount));
}

function showBids(bids) {
  const worth = (bid) => (bid.void ? 0 : (bid.amount ?? 0)), sorted = bids.toSorted((a, b) => worth(b) - worth(a));
  byID("bids").replaceChildren(...sorted.map((bid) => bidRow(bid, worth(sorted[0]))));
  const alone = bids.filter(worth).length === 1;
  text(byID("outcome"),
    lot.state !== "done" ? (bids.length === 0 ? "There are none yet." : "Nobody can read them yet.")
    : !lot.winner ? "No bid counts."
    : (lot.winner === user ? "You win, and pay " : "The " + nameOf(lot.winner) + " wins, and pays ") + drachmas(lot.price) + (alone ? ": there is no second bid." : ": the second bid."));
}

let shownSignature;
async function showSignature() {
  const { topic, value } = statementOf(lot), statement = "“" + topic + " is " + value + "”", mine = topic + lot.state;
  if (shownSignature === mine) return;
  shownSignature = mine;
  byID("signature").classList.toggle("given", lot.state === "done");
  text(byID("checked"), "");
  if (lot.state !== "done") return text(byID("signed"), "The key to these bids is the cluster’s signature on " + statement + ". " + (lot.state === "open" ? "It does not exist yet." : "The nodes are computing it."));
  byID("signed").replaceChildren("The cluster has signed " + statement + ": ", el("code", {}, hex(bytesOf(lot.certificate)).slice(0, 24) + "…"));
  const [mood, sentence] = await check(auction, lot);
  if (shownSignature !== mine) return;
  byID("checked").className = mood;
  text(byID("checked"), sentence);
}

function showPurse(mine) {
  const open = lot.state === "open", deposit = Math.min(floor.purse, floor.maxDeposit), amount = amounts.get(mine?.envelope);
  text(byID("purse"), "You have " + drachmas(floor.purse) + (
    mine && lot.state !== "done" ? ", and " + mine.deposit + " on deposit." + (amount ? " Only this page knows that you bid " + amount + "." : "")
    : open && lot.seller !== user ? ". Every bid puts " + deposit + " on deposit, and a higher one is void."
    : "."));
}

function show() {
  const before = lot?.id, named = (id) => floor.lots.find((l) => l.id === id);
  lot = named(location.hash.slice(1)) ?? named(before) ?? floor.lots.findLast((l) => l.state === "open") ?? floor.lots.at(-1);
  byID("sale").hidden = !lot;
  tick();
  if (!lot) return;
  if (lot.id !== before) {
    byID("picture").replaceChildren(pictureOf(lot.title));
    text(byID("said"), "");
  }
  const bids = lot.bids ?? [], open = lot.state === "open", mine = bids.find((b) => b.user === user);
  text(byID("title"), lot.title);
  text(byID("seller"), lot.seller === user ? "your own lot" : "from the " + nameOf(lot.seller));
  text(byID("seal"), !open ? "Bid too late" : mine ? "Bid anew" : "Seal and bid");
  byID("seal").className = open ? "" : "plain";
  byID("again").hidden = lot.round === 1;
  byID("bid").hidden = lot.seller === user;
  byID("rivals").hidden = !open;
  byID("cheat").hidden = !open || bids.length === 0;
  byID("close").hidden = !open || !sellers.has(lot.seller);
  showPurse(mine);
  showBids(bids);
  showSignature();
  askHosts(lot.id);
}

// attempt runs a deed, and says in an element how it goes. The deed gets a function that sends a command, and
// returns its last words. Its button waits meanwhile.
async function attempt(button, where, deed) {
  const say = (words, look = "") => {
    text(byID(where), words);
    byID(where).className = "note " + look;
  };
  button.disabled = true;
  say("");
  try {
    say((await deed((body, from) => auction.insist(body, (doubt) => say(plain(doubt), "doubt"), from))) ?? "");
  } catch (error) {
    say(plain(error), "error");
  }
  button.disabled = false;
}

// onLot gives a button a deed, which keeps to the lot that was shown when it began.
const onLot = (id, deed) => byID(id).addEventListener("click", () => attempt(byID(id), "said", deed.bind(null, lot)));

// Hosts of release 34f4a9ca send no code, so their text stands in for it.
const codeOrReleasedText = ({ code, message }) => code || (message.startsWith("too late") ? "too_late" : "");

async function bid(lot, amount, send) {
  const command = await sealBid(auction, lot, user, amount);
  amounts.set(command.envelope, amount);
  try {
    await send(command);
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    const warning = error.message + ". The hosts have your bid all the same, and ";
    if (codeOrReleasedText(error) !== "too_late") throw new Error(warning + "can read it when the lot is closed", { cause: error });
    const { certificate } = await auction.signed(lot.id + "/" + lot.round), seen = await read(certificate, { user, envelope: command.envelope });
    throw seen === null ? error : new Error(warning + "can read it with the signature: " + seen);
  }
}

byID("bid").addEventListener("submit", (event) => {
  event.preventDefault();
  attempt(byID("seal"), "said", (send) => bid(lot, byID("amount").valueAsNumber, send));
});

onLot("rivals", async (lot, send) => {
  for (let i = 0; i < 3; i++) {
    const rival = await Signer.fresh();
    await send(await sealBid(auction, lot, rival.id, 50 + Math.floor(Math.random() * 350)), rival);
  }
});

onLot("cheat", async (lot, send) => {
  const cheat = await Signer.fresh(), victim = lot.bids.find((b) => b.user !== user) ?? lot.bids[0];
  await send(bidOf(lot, victim.envelope), cheat);
  return "Under a second name, " + nameOf(cheat.id) + ", you have submitted a copy of " + (victim.user === user ? "your" : "the " + nameOf(victim.user) + "’s") + " envelope.";
});

onLot("close", async (lot, send) => {
  await send({ do: "close", lot: lot.id, round: lot.round }, sellers.get(lot.seller));
});

const offer = (button, title, seller) => attempt(button, "offered", async (send) => {
  const { result } = await send({ do: "offer", title, seconds: byID("seconds").valueAsNumber }, seller);
  location.hash = result;
  scrollTo(0, 0);
});

byID("wares").append(...[...wares.keys()].map((title) => el("button", { type: "button", class: "plain", click: (event) => offer(event.currentTarget, title, dealer) }, pictureOf(title), title)));
byID("offer").addEventListener("submit", (event) => {
  event.preventDefault();
  offer(byID("offer").querySelector("button"), byID("own").value, me);
});

addEventListener("hashchange", show);
setInterval(tick, 500);
auction.follow("floor?user=" + user, (answer) => {
  floor = answer;
  show();
});
