// The page: asks the node for what it shows, about once a second while somebody
// looks, and hands it to the parts.

import { get, token, Refused } from "./api.js";
import { byID } from "./dom.js";
import * as decisions from "./decisions.js";
import * as explorer from "./explorer.js";
import * as health from "./health.js";
import * as log from "./log.js";
import * as members from "./members.js";
import * as nodes from "./nodes.js";
import * as player from "./player.js";
import * as rates from "./rates.js";
import * as submit from "./submit.js";

// What is known, each as the API says it, and what nodes.js finds wrong in it.
const known = { status: null, activity: null, epochs: null, links: null, wrong: new Map(), cut: new Set() };

// every calls a task again and again, with a pause between, and not while nobody
// can see the page.
function every(pause, task) {
  const turn = async () => {
    if (!document.hidden) await task();
    setTimeout(turn, pause);
  };
  return turn();
}

// showsCluster is false while the user browses the log, and always at a follower, which has none of these routes.
const showsCluster = () => known.status?.node >= 0 && !health.isDown() && !document.body.classList.contains("browsing");

async function look() {
  try {
    known.status = await get("/v1/status");
    Object.assign(known, nodes.look(known.status, known.links));
    submit.look(known.status);
    health.answered(known.status, nodes.verdict(known.status, known.wrong, known.links));
  } catch (error) {
    health.failed(error);
    if (error instanceof Refused && error.status === 401) askToken();
    return;
  }
  explorer.look(known.status);
  if (!showsCluster()) return;
  await part(async () => {
    [known.activity, known.epochs] = await Promise.all([get("/v1/activity"), get("/v1/epochs")]);
    player.show(known);
    rates.show(known.activity);
    nodes.table(known);
    await log.look(known);
  });
}

// part lets one part of the page fail alone: what it shows stays as it was.
async function part(task) {
  try {
    await task();
  } catch (error) {
    if (!(error instanceof Refused) && !health.isDown()) health.failed(error);
  }
}

let asked = false; // once by itself; then the operator knows

function askToken(again = false) {
  if (asked && !again) return;
  asked = true;
  const dialog = byID("token");
  if (!dialog.open) dialog.showModal();
}

byID("token-open").addEventListener("click", () => askToken(true));
byID("token").addEventListener("submit", () => token.set(byID("token-value").value.trim())); // at once: the next click may need it
byID("token-forget").addEventListener("click", () => {
  token.set("");
  byID("token").close();
});
byID("token-cancel").addEventListener("click", () => byID("token").close());
byID("token").addEventListener("close", () => {
  byID("token-value").value = "";
  look();
});

explorer.start();
addEventListener("hashchange", () => showsCluster() && look()); // it was not kept up to date
player.start();
submit.start(explorer.go);
decisions.start(() => known.status ?? { node: 0 });
every(1000, look).then(() => { // the first status says whether this is a node
  every(2000, () => part(async () => { if (known.status?.node >= 0 && !health.isDown()) known.links = await get("/v1/links"); }));
  every(2000, () => part(async () => { if (showsCluster()) await decisions.look(); }));
  every(2000, () => part(async () => { if (showsCluster()) await members.look(); }));
});
setInterval(health.tick, 1000);
