// What stands above and below every application: who you are, which host you use, and whether the
// hosts have the same state.

import { el, byID } from "../page/dom.js";
import { user, nameOf } from "./keys.js";
import { site } from "./live.js";

const words = {
  same: "has the same state as most", outvoted: "was outvoted", gone: "does not answer", lying: "was caught lying",
  unclear: "has a different state from the others, and nobody can tell who is right", "": "has not said anything yet",
};

// list makes "0, 1 and 3" of numbers.
export const list = (numbers) => numbers.join(", ").replace(/, (\d+)$/, " and $1");

// plain makes a sentence of an error.
export const plain = ({ message }) => message.charAt(0).toUpperCase() + message.slice(1) + ".";

// sentence says who agrees, and who does not.
export function sentence(application) {
  const are = (state) => application.states.flatMap((s, i) => (s === state ? [i] : []));
  const say = (hosts, one, many) => (hosts.length === 0 ? "" : hosts.length === 1 ? " Host " + hosts[0] + " " + one + "." : " Hosts " + list(hosts) + " " + many + ".");
  const same = are("same"), after = " after block " + application.block + ".";
  const liars = say(are("lying"), "was caught lying, and the page has left it", "were caught lying, and the page has left them");
  const gone = say(are("gone"), "is gone", "are gone") + liars;
  if (application.block === null) return liars.trim();
  if (application.block === 0 && application.seen > 0) return "The hosts are being compared." + gone;
  if (application.block === 0) return (are("gone").length > 0 ? "Too few hosts answer." : "The log is empty: nobody has done anything yet.") + gone;
  if (are("unclear").length > 0) return "Hosts " + list(are("unclear")) + " have different states" + after + " Nobody can tell who is right." + gone;
  if (same.length === 0) return "Too few hosts answer to compare them." + gone;
  return (
    (same.length === site.hosts.length ? "All " + same.length + " hosts" : "Hosts " + list(same)) + " have the same state" + after +
    say(are("outvoted"), "has another one, and is outvoted", "have others, and are outvoted") + gone
  );
}

// frame fills the page's header and footer.
export function frame(application, title) {
  const hosts = el("nav", { class: "hosts", "aria-label": "Hosts" });
  byID("top").append(
    el("a", { href: "../", class: "home" }, el("img", { src: "../page/icon.svg", alt: "all applications", width: 26, height: 26 })),
    el("h1", {}, title),
    el("p", { class: "you" }, "You are ", el("b", { title: "your public key: " + user }, nameOf(user))),
    hosts,
  );
  const foot = el("p", { class: "quiet", role: "status" });
  byID("foot").append(foot);
  const show = () => {
    hosts.replaceChildren(
      ...site.hosts.map((url, i) => {
        const state = application.states[i], here = application.at === i;
        const says = "Host " + i + " " + words[state] + (here ? ", and you ask it first" : ". Open the page there: you are another user then");
        return el("a", { href: url + "/" + application.name + "/", class: "host " + state, "aria-current": here && "true", title: says, "aria-label": says }, String(i));
      }),
    );
    foot.textContent = sentence(application);
  };
  application.addEventListener("hosts", show);
  show();
}
