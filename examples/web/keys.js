// The user's key. The browser makes it once and keeps it. No page can read it, but pages from the
// same address can sign with it.

const db = await new Promise((resolve, reject) => {
  const open = indexedDB.open("abad", 1);
  open.onupgradeneeded = () => open.result.createObjectStore("keys");
  open.onsuccess = () => resolve(open.result);
  open.onerror = () => reject(open.error);
});

function stored(mode, use) {
  return new Promise((resolve, reject) => {
    const transaction = db.transaction("keys", mode);
    const request = use(transaction.objectStore("keys"));
    transaction.oncomplete = () => resolve(request.result);
    transaction.onerror = () => reject(transaction.error);
  });
}

const newKey = () => crypto.subtle.generateKey("Ed25519", false, ["sign", "verify"]);

// keep returns what the browser keeps under a name, and makes it if there is nothing. If two tabs do this at once, the first one's stays.
export async function keep(name, make) {
  const kept = () => stored("readonly", (keys) => keys.get(name)), known = await kept();
  if (known) return known;
  const made = await make();
  await stored("readwrite", (keys) => keys.add(made, name)).catch(() => {});
  return kept();
}

export const forget = (name) => stored("readwrite", (keys) => keys.delete(name));

export const hex = (bytes) => [...new Uint8Array(bytes)].map((b) => b.toString(16).padStart(2, "0")).join("");

const maxAhead = 100 * 365 * 24 * 60 * 60 * 1000; // ms

const slots = 64; // see docs/users.md

// Places are few, and whoever finds none waits in line.
export class Places {
  #free; // the one that is free for longest comes first
  #waiting = [];

  // They are numbered from 0, and the first to be taken is first.
  constructor(count, first = 0) {
    this.#free = Array.from({ length: count }, (_, i) => (first + i) % count);
  }

  // hold calls use with a place that nobody else has until use has ended.
  async hold(use) {
    const place = this.#free.shift() ?? (await new Promise((resolve) => this.#waiting.push(resolve)));
    try {
      return await use(place);
    } finally {
      if (this.#waiting.length > 0) this.#waiting.shift()(place);
      else this.#free.push(place);
    }
  }
}

// Signer makes a user's commands.
export class Signer {
  #key;
  #last = 0; // number

  // A command holds its slot until it has ended: a later one there would keep it from counting. The first is
  // random, since another tab has the same key.
  slots = new Places(slots, Math.floor(Math.random() * slots));

  // id is the public key, by which applications know the user.
  constructor(key, id) {
    this.#key = key;
    this.id = id;
  }

  static async of(key) {
    return new Signer(key, hex(await crypto.subtle.exportKey("raw", key.publicKey)));
  }

  // fresh returns a user whom nobody knows yet.
  static fresh = async () => Signer.of(await newKey());

  // kept returns the user whom this browser keeps under a name.
  static kept = async (name) => Signer.of(await keep(name, newKey));

  // command signs a command. Without a slot it takes the next, and does not hold it.
  async command(cluster, application, body, slot) {
    if (slot === undefined) return this.slots.hold((free) => this.command(cluster, application, body, free));
    const text = JSON.stringify(body), number = this.#number(slot);
    const signed = new TextEncoder().encode(["abad/command/v1", cluster, application, number, text].join("\n"));
    const signature = hex(await crypto.subtle.sign("Ed25519", this.#key.privateKey, signed));
    return ["abad/command/v1", application, this.id, number, signature, text].join("\n");
  }

  // Each number counts once.
  #number(slot) {
    const least = Math.max(this.#last + 1, Date.now() * slots);
    this.#last = least + ((slot - (least % slots) + slots) % slots);
    return this.#last;
  }

  // skip goes on with a number that hosts call free: some clock was ahead. Not even all of them can
  // lead the user to the last number there is.
  skip(next) {
    if (!next || next > (Date.now() + maxAhead) * slots) return false;
    this.#last = Math.max(this.#last, next - 1);
    return true;
  }
}

export const me = await Signer.kept("user");
export const user = me.id;

const colours = ["amber", "black", "blue", "copper", "golden", "green", "grey", "ivory", "orange", "pink", "purple", "red", "silver", "teal", "white", "yellow"];
const animals = ["badger", "bear", "crane", "crow", "deer", "duck", "fox", "goose", "hare", "heron", "lynx", "mole", "otter", "owl", "seal", "wolf"];

// nameOf gives a user a name that people can remember. Two users can have the same.
export const nameOf = (id) => colours[parseInt(id[0], 16)] + " " + animals[parseInt(id[1], 16)];
