// What is known of each node, and what is wrong with the cluster.

import { byID, el } from "./dom.js";
import { count, ms, plural } from "./format.js";
import { capital, list, subject } from "./story.js";

// look finds what is wrong: a word for each node that is, and pairs of running nodes
// without a link.
export function look(status, links) {
  const wrong = new Map(), cut = new Set();
  const answers = links ? links.views.filter((v) => !v.error) : [];
  for (const peer of status.peers) {
    const seen = answers.some((v) => v.node !== status.node && v.links[peer.node]?.up);
    if (!peer.up && !seen) wrong.set(peer.node, "down");
    if (!peer.up && seen) cut.add(pair(status.node, peer.node));
  }
  for (const view of answers) {
    view.links.forEach((link, other) => {
      if (other !== view.node && !link.up && wrong.get(other) !== "down") cut.add(pair(view.node, other));
    });
  }
  for (const { node } of accusations(status, links)) if (!wrong.has(node)) wrong.set(node, "accused");
  for (const { node, idle } of links?.views ?? []) if (idle && !wrong.has(node)) wrong.set(node, "not voting");
  return { wrong, cut };
}

// accusations says who accuses whom, in the words of abad status. Until the others have answered, it is what this node saw.
function accusations(status, links) {
  if (links) return links.accusations ?? [];
  return status.peers.filter((p) => p.faults > 0)
    .map((p) => ({ node: p.node, faults: p.faults, text: `this node counted ${plural(p.faults, "invalid message")} from ${list([p.node], status.names)}` }));
}

const noProof = "Votes are not signed, so an accusation proves nothing to a third party.";

const pair = (a, b) => `${Math.min(a, b)} ${Math.max(a, b)}`;

const unready = (status) => status.unready.map((why) => capital(why) + ".").join("\n");

// verdict is how the cluster is, in a headline and a sentence, and whether that is good.
export function verdict(status, wrong, links) {
  const [mood, headline, sentence] = condition(status, wrong, links);
  if (status.node < 0) return [mood, headline, sentence];
  const notes = accusations(status, links).map((a) => a.text.replace(/^(this )?node /, capital) + ".");
  if (notes.length > 0) notes.push(noProof);
  if (status.accusation_trouble) notes.push(capital(status.accusation_trouble) + ".");
  return [mood === "good" && notes.length > 0 ? "warn" : mood, headline, [sentence, ...notes].filter(Boolean).join("\n")];
}

function condition(status, wrong, links) {
  if (status.node < 0) {
    return status.ready ? ["good", "This follower is up to date", "It keeps a verified, read-only copy of the log."] : ["warn", "This follower is not up to date", unready(status)];
  }
  const [down, accused, idle] = ["down", "accused", "not voting"].map((word) => [...wrong.keys()].filter((id) => wrong.get(id) === word));
  const needed = status.nodes - status.faulty, up = 1 + status.peers.filter((p) => p.up).length;
  const are = (ids) => (ids.length > 1 ? "are" : "is");
  if (up < needed) {
    const gone = status.peers.filter((p) => !p.up).map((p) => p.node);
    return ["bad", `${subject(gone, status.names)} ${are(gone)} down: the cluster has no quorum`, `The cluster needs ${needed} of ${status.nodes} nodes. New values wait until enough are back.`];
  }
  if (!status.ready) return [status.stuck ? "bad" : "warn", "This node is not ready yet", unready(status)];
  // The node applies the rule of abad status. Its answer can be a moment older than the news that a peer is down.
  const spare = Math.min(links?.spare ?? status.faulty - Math.min(accused.length, 1), status.faulty - down.length);
  const rest = spare > 0 ? `${plural(spare, "more failure")} can be tolerated`
    : spare === 0 ? "no further failure can be tolerated" : `${status.faulty - spare} nodes are unhealthy, and the cluster tolerates ${status.faulty}`;
  const mood = spare < 0 ? "bad" : "warn";
  if (down.length > 0) return [mood, `${subject(down, status.names)} ${are(down)} down: ${rest}`, "The remaining nodes continue."];
  if (accused.length > 0) return [mood, `${subject(accused, status.names)} ${are(accused)} accused: ${rest}`, ""];
  if (idle.length > 0) return [mood, `${subject(idle, status.names)} ${are(idle)} not voting: ${rest}`, "A node does not vote while it is halted, or recovers from a lost store."];
  const missed = status.peers.filter((p) => !p.up).map((p) => p.node);
  if (missed.length > 0) return ["warn", `This node cannot reach ${list(missed, status.names)}`, "Other nodes can."];
  if (status.nodes === 1) return ["good", "This cluster has one node", "It cannot tolerate a failure."];
  return ["good", `All ${status.nodes} nodes are up`, status.faulty === 0 ? "The cluster needs all of them." : `The cluster works correctly even if ${status.faulty === 1 ? "one of them crashes or acts maliciously" : `any ${status.faulty} of them crash or act maliciously`}.`];
}

// table lists the nodes.
export function table({ status, activity, wrong, links }) {
  const peers = new Map(status.peers.map((p) => [p.node, p]));
  byID("nodes").replaceChildren(...activity.proposers.map(({ node, accepted, blocks }) => {
    const peer = peers.get(node), word = wrong.get(node);
    const behind = peer ? Math.max(0, status.height - peer.height) : status.behind;
    const faults = accusations(status, links).find((a) => a.node === node)?.faults ?? 0;
    const state = word === "down" ? "down" : faults > 0 ? `accused of ${plural(faults, "invalid message")}`
      : word ? word : peer && !peer.up ? "unreachable" : behind > 100 ? `${count(behind)} blocks behind` : "up";
    return el("tr", {},
      el("th", { scope: "row" }, subject([node], status.names), status.names?.[node] ? el("span", { class: "quiet" }, ` node ${node}`) : null, peer ? null : el("span", { class: "quiet" }, " (this)")),
      el("td", { class: state === "up" ? "" : "bad", title: peer?.error }, state),
      el("td", { class: "number" }, peer?.up ? ms(peer.rtt_ms) : "–"),
      el("td", { class: "number" }, blocks === 0 ? "–" : Math.round((100 * accepted) / blocks) + " %"));
  }));
}
