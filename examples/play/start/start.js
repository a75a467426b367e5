import { el, byID, text, keyed } from "../page/dom.js";
import { frame, plain } from "../web/frame.js";
import { Application, site } from "../web/live.js";
import { decides, outlook } from "./outlook.js";

const sum = new Application("sum");
frame(sum, "abad play");

// What each host says, whether it is right or not.
const sums = site.hosts.map(() => null);
let machines = site.hosts.map(() => ({ node: 1, host: 1, wrong: false }));

// What is said about the last number that was added.
let said = () => "";

async function add(n) {
  let doubted = "";
  const mine = (said = () => (decides(machines) ? "Adding " + n + " …" : "Adding " + n + " has to wait.") + doubted);
  text(byID("signed"), "");
  show();
  try {
    const done = await sum.insist({ add: n }, (doubt) => {
      doubted = " " + plain(doubt);
      show();
    });
    if (said === mine) said = () => "Block " + done.block + " adds " + n + ".";
    showSigned(done.result);
  } catch (error) {
    if (said === mine) said = () => "Adding " + n + ": " + error.message + ".";
  }
  show();
}
byID("add").append(...[1, 2, 5].map((n) => el("button", { type: "button", click: () => add(n) }, "Add " + n)));

let newest = 0; // count of the last sum that was to be signed
async function showSigned({ count }) {
  newest = Math.max(newest, count);
  const { value, certificate } = await sum.signed(String(count));
  if (count < newest) return;
  text(byID("signed"), "Signed by at least two of the four nodes: after " + count + (count === 1 ? " number" : " numbers") + " the sum is " + value + " (" + certificate.slice(0, 12) + "…).");
}

async function deed(i, name) {
  const answer = await fetch(site.machines + "/" + i + "/" + name, { method: "POST" });
  learn(await answer.json());
}

// learn takes in how the machines are. A host that was started again is not the one that has lied.
function learn(now) {
  const before = machines;
  machines = now;
  now.forEach((m, i) => m.host !== before[i].host && !m.lies && sum.forgive(i));
  show();
}

function says(i) {
  const m = machines[i];
  if (!m.node && !m.host) return "Killed with kill -9." + (site.here === i ? " abad play still serves this page." : decides(machines) ? " The others go on." : "");
  if (!m.host) return "The host has crashed.";
  if (sum.states[i] === "outvoted") return "Outvoted: the others have another sum.";
  if (m.lies) return sum.states[i] === "lying" ? "Caught lying. Its state is correct, but its answers are not." : "Lies to its users from now on.";
  if (m.wrong && sum.states[i] === "unclear") return "Carries out every command twice.";
  if (m.wrong) return "Carries out every command twice from now on. Add something.";
  if (sum.states[i] === "gone") return "Is starting.";
  return sum.at === i ? "You ask this host first." : "";
}

function show() {
  const [mood, headline, sentence] = outlook(machines);
  byID("outlook").className = "outlook " + mood;
  text(byID("outlook-headline"), headline);
  text(byID("outlook-sentence"), sentence);
  text(byID("said"), said());
  keyed(
    byID("machines"),
    site.hosts.map((_, i) => i),
    (i) => i,
    (i) => {
      const button = (name, label) => el("button", { type: "button", class: "plain " + name, click: () => deed(i, name) }, label);
      return el("li", {}, el("h3", {}, "Machine " + i, el("a", { href: site.nodes[i] }, "its node")), el("p", { class: "big" }), el("p", { class: "says" }),
        el("div", { class: "row" }, button("crash", "Crash it"), button("err", "Make it wrong"), button("lie", "Make it lie"), button("start", "Repair it")));
    },
    (item, i) => {
      const m = machines[i], well = m.node && m.host && !m.wrong && !m.lies;
      item.className = "machine " + (m.host ? sum.states[i] : "gone");
      text(item.querySelector(".big"), m.host && sums[i] !== null ? String(sums[i]) : "–");
      text(item.querySelector(".says"), says(i));
      item.querySelector("a").hidden = !m.node;
      item.querySelector(".crash").hidden = !m.node;
      item.querySelector(".err").hidden = !well;
      item.querySelector(".lie").hidden = !well;
      item.querySelector(".start").hidden = well;
    },
  );
}

site.hosts.forEach((_, i) =>
  sum.overhear(i, "total", (total) => {
    sums[i] = total.sum;
    show();
  }),
);
sum.addEventListener("hosts", show);
show();

async function look() {
  try {
    learn(await (await fetch(site.machines + "/")).json());
  } catch {
    said = () => "abad play has ended.";
  }
  show();
  setTimeout(look, 1000);
}
look();

const applications = await (await fetch("../applications")).json();
byID("applications").append(
  ...applications.filter((a) => a.title).map((a) => el("li", {}, el("a", { class: "panel", href: "../" + a.name + "/" }, el("h2", {}, a.title), el("p", { class: "quiet" }, a.about)))),
);
