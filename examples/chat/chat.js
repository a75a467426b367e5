import { el, byID, text, keyed } from "../page/dom.js";
import { frame, plain } from "../web/frame.js";
import { user } from "../web/keys.js";
import { Application, Refused, site } from "../web/live.js";
import * as passkey from "./passkey.js";

const chat = new Application("chat");
frame(chat, "Chat");

let lobby = null; // the last answer: who I am, and all rooms
let room, messages; // the name of this room, and its messages by their numbers
let sending = []; // my messages that are not in the room yet

const hereNow = () => lobby?.rooms.find((r) => r.name === room) ?? { owner: "", muted: [], last: 0, changes: 0 };

const keep = (part) => part.messages.forEach((m, i) => messages.set(part.first + i, m));

let leave = () => {};
function enter() {
  leave();
  room = location.hash.slice(1) || "lobby";
  messages = new Map();
  show(); // nobody should write into this room and see another
  leave = chat.follow("?" + new URLSearchParams({ key: user, room }), (answer) => {
    lobby = answer;
    if (!messages.has(answer.here.first - 1)) messages.clear(); // or there would be a gap
    keep(answer.here);
    show();
  });
}
addEventListener("hashchange", enter);

// earlier reads earlier messages, and shows them unless somebody has gone to another room.
async function earlier() {
  const into = messages;
  const part = await chat.ask(encodeURIComponent(room) + "?before=" + Math.min(...messages.keys()));
  if (into !== messages) return;
  keep(part);
  show();
}

const complain = (error) => text(byID("error"), plain(error));

// act sends a command, and says what was wrong with it.
async function act(command) {
  text(byID("error"), "");
  text(byID("done"), "");
  try {
    const done = await chat.insist(await command, complain);
    text(byID("error"), "");
    return done;
  } catch (error) {
    complain(error);
  }
}

// Messages go one after the other, so that they stay in order.
let before = Promise.resolve(), count = 0;
function write(words) {
  const mine = { id: "mine" + ++count, room, text: words, note: "sending" };
  sending.push(mine);
  before = before.then(async () => {
    try {
      const doubt = () => {
        mine.note = "not known yet whether this has arrived; the page keeps checking";
        show();
      };
      mine.number = (await chat.insist({ do: "write", room: mine.room, text: words }, doubt)).result;
    } catch (error) {
      mine.note = (error instanceof Refused ? "not sent: " : "") + error.message;
    }
    show();
  });
  show();
}

function show() {
  const me = lobby?.me.owner ?? "", here = hereNow();
  text(document.querySelector(".you b"), me || "a guest");
  text(byID("room-title"), room);
  text(byID("room-note"), here.owner ? "belongs to " + here.owner : lobby ? "Whoever writes first owns this room." : "");
  byID("write").hidden = !me;
  byID("account").hidden = !me;
  byID("join").hidden = !lobby || me !== "";
  const names = [...new Set(["lobby", room, ...(lobby?.rooms.map((r) => r.name) ?? [])])];
  keyed(byID("rooms"), names, (n) => n, (n) => el("li", {}, el("a", { href: "#" + n }, n)), (li, n) => li.firstChild.toggleAttribute("aria-current", n === room));

  const scroll = byID("scroll"), atEnd = scroll.scrollHeight - scroll.scrollTop - scroll.clientHeight < 40;
  sending = sending.filter((s) => !(s.room === room && s.number <= Math.max(...messages.keys())));
  const numbers = [...messages.keys()].sort((a, b) => a - b);
  byID("earlier").hidden = !(numbers[0] > 1);
  keyed(byID("messages"), [...numbers, ...sending.filter((s) => s.room === room)], (n) => n.id ?? room + n, () => el("li"), (li, n) => {
    const m = messages.get(n) ?? { by: me, text: n.text, note: n.number ? "" : n.note };
    const looks = JSON.stringify([m, here.owner, here.muted, me]);
    if (li.looks === looks) return;
    li.looks = looks;
    li.className = m.note !== undefined ? "sending" : m.hidden ? "hidden" : "";
    li.replaceChildren(face(m.by), el("div", {},
      el("p", { class: "by" }, el("b", {}, el("bdi", {}, m.by)), el("span", { class: "quiet" }, m.time ? new Date(m.time).toLocaleTimeString([], { timeStyle: "short" }) : m.note), ...deeds(n, m, me, here)),
      el("p", { class: "text" }, m.hidden ? "hidden by " + m.hidden : m.text)));
  });
  if (atEnd) scroll.scrollTop = scroll.scrollHeight;
}

function face(name) {
  const sign = el("span", { class: "face", "aria-hidden": "true" }, name.slice(0, 1).toUpperCase());
  sign.style.setProperty("--hue", [...name].reduce((sum, c) => (sum * 31 + c.charCodeAt(0)) % 360, 7));
  return sign;
}

// deeds are what I can do about a message.
function deeds(number, m, me, here) {
  if (!m.time || !me) return [];
  const button = (label, command) => el("button", { type: "button", class: "link", click: () => act(command) }, label);
  const muted = here.muted?.includes(m.by);
  return [
    !m.hidden && (me === m.by || me === here.owner) ? button("Hide", { do: "hide", room, message: number }) : null,
    me === here.owner && me !== m.by ? button(muted ? "Unmute" : "Mute", { do: muted ? "unmute" : "mute", room, name: m.by }) : null,
  ];
}

// on calls use with what was typed.
function on(form, use) {
  byID(form).addEventListener("submit", (event) => {
    event.preventDefault();
    const input = byID(form).querySelector("input"), typed = input.value.trim();
    input.value = "";
    if (typed) use(typed);
  });
}
on("write", write);
on("open", (name) => (location.hash = name.toLowerCase()));
on("join", (name) => act({ do: "join", name: name.toLowerCase() }));
byID("login").addEventListener("click", () => act(passkey.login(user, lobby.me.logins).then((login) => ({ do: "login", login }))));
byID("add").addEventListener("click", async () => {
  const origins = site.hosts.map((url) => new URL(url).origin);
  const done = await act(passkey.makeFor(lobby.me.owner, origins).then((made) => ({ do: "passkey", ...made })));
  if (done) text(byID("done"), "You have a passkey now. Open the page of another host, and log in there.");
});
byID("logout").addEventListener("click", () => act({ do: "logout" }));
byID("earlier").addEventListener("click", () => earlier().catch(complain));

enter();
