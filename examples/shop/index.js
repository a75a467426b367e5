import { el, svg, byID, text, keyed } from "../page/dom.js";
import { frame, plain } from "../web/frame.js";
import { user } from "../web/keys.js";
import { Application, now } from "../web/live.js";

const shop = new Application("shop");
frame(shop, "Shop");

const pictures = {
  oil: [["fill", "M40 38h20l6 14v36a4 4 0 0 1-4 4H38a4 4 0 0 1-4-4V52z"], ["", "M43 38V20h14v18M41 14h18v6H41z"], ["mark", "M50 58c-9 11-9 20 0 20s9-9 0-20z"]],
  honey: [["fill", "M26 34h48v50a8 8 0 0 1-8 8H34a8 8 0 0 1-8-8z"], ["", "M23 22h54v12H23z"], ["mark", "M50 46l12 7v14l-12 7-12-7V53z"]],
  amphora: [["fill", "M41 30c-22 12-20 34 3 54h12c23-20 25-42 3-54z"], ["", "M40 12h20M43 12v18M57 12v18M42 15C26 14 22 28 28 40M58 15c16-1 20 13 14 25M40 92h20M46 84l-2 8M54 84l2 8"], ["mark", "M29 50h42M30 58l5-5 5 5 5-5 5 5 5-5 5 5 5-5 5 5M30 63h40"]],
};

let until = 0;
let offers = [];

let latest; // the command of which the page speaks

async function send(command) {
  const say = (words, look = "error") => {
    if (latest !== command) return;
    text(byID("said"), words);
    byID("said").className = look;
  };
  latest = command;
  say("");
  try {
    await shop.insist(command, (doubt) => say(plain(doubt), "doubt"));
    say("");
  } catch (error) {
    latest = command;
    say(plain(error));
  }
}

const list = (items) => items.flatMap((n, i) => (n > 0 ? [n + " × " + offers[i].name] : [])).join(", ");

shop.follow("shelves?user=" + user, (answer) => {
  offers = answer.offers;
  keyed(
    byID("offers"),
    offers,
    (o) => o.id,
    (o) =>
      el("li", { class: "panel offer" },
        svg("svg", { viewBox: "0 0 100 104", "aria-hidden": "true" }, pictures[o.id].map(([name, d]) => svg("path", { class: name, d }))),
        el("h2", {}, o.name), el("p", { class: "quiet" }, o.price + " drachmas"), el("p", { class: "left" }),
        el("button", { type: "button", id: "take-" + o.id, click: () => send({ do: "take", item: o.id }) }, "Take")),
    (item, o) => {
      item.classList.toggle("out", o.left === 0);
      text(item.querySelector(".left"), o.left > 0 ? o.left + " left" : o.held > 0 ? "in somebody’s cart" : "sold; more in a minute");
    },
  );
  const mine = list(answer.cart.items);
  text(byID("cart"), mine || "It is empty.");
  byID("buy").hidden = byID("return").hidden = !mine;
  until = mine ? Date.parse(answer.cart.until) : 0;
  tick();
  keyed(byID("sales"), (answer.sales ?? []).toReversed(), JSON.stringify, (s) => {
    const receipt = el("span", { class: "quiet" });
    shop.signed("sale/" + s.at).then((a) => text(receipt, "The cluster has signed the receipt: " + a.certificate.slice(0, 16) + "…"));
    return el("li", {}, el("b", {}, "Bought: " + list(s.items) + ", " + s.price + " drachmas. "), receipt);
  });
});

function tick() {
  const s = Math.max(0, Math.round((until - now()) / 1000));
  text(byID("until"), until ? "yours for " + Math.floor(s / 60) + ":" + String(s % 60).padStart(2, "0") : "");
}
setInterval(tick, 1000);

byID("buy").addEventListener("click", () => send({ do: "buy" }));
byID("return").addEventListener("click", () => send({ do: "return" }));
