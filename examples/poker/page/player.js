// A player does by himself whatever a hand needs of him, but for his choices: to bet, and to show. Hosts that lie together could ask for
// his cards at any time, so they are given only for a button that says so.

import { forget, keep } from "../web/keys.js";

const rules = 1; // see ../rules.go
const prefix = "poker/";
const keptFor = 24 * 60 * 60 * 1000; // ms; a hand is over by then

// The secrets stand under their public keys, so that a hand goes on after a reload, or in another tab.
for (const [name, secret] of Object.entries(localStorage)) {
  if (!name.startsWith(prefix) || JSON.parse(secret).made > Date.now() - keptFor) continue;
  localStorage.removeItem(name);
  forget(name);
}

// secretOf returns k, or 0 if this browser has not made the player's key.
export const secretOf = ({ key }) => BigInt(JSON.parse(localStorage.getItem(prefix + key))?.k ?? 0);

const newSecret = () => "0x" + Array.from(crypto.getRandomValues(new Uint8Array(64)), (byte) => byte.toString(16).padStart(2, "0")).join("");

// The step in which each cheat of cheats.js happens. "silent STEP" does nothing in that step.
const stepOf = { master: "key", forged: "shuffle", copied: "shuffle", share: "deal", envelope: "deal", aces: "show" };

const dutyOf = ({ hand, work }) => [work.name, hand.step, hand.step === "bet" && hand.move].join();

export class Player {
  cheat = null; // for the next chance
  #duty; // the last one that he has taken on
  #shirked;

  // choose makes the choices of a robot. It gets the player and the game.
  constructor(poker, signer, choose) {
    Object.assign(this, { poker, signer, choose, id: signer.id });
  }

  send(command) {
    return this.poker.insist({ ...command, rules }, () => {}, this.signer);
  }

  // indexIn returns his place among the players of a game, which is {table, hand, work}, or -1.
  indexIn({ hand }) {
    return (hand.players ?? []).findIndex((p) => p.user === this.id);
  }

  isDue(game) {
    return Boolean(game.hand.due?.includes(this.indexIn(game)));
  }

  // isSilent reports whether he lets his time run out on purpose.
  isSilent(game) {
    return this.isDue(game) && this.#shirked === dutyOf(game);
  }

  // look does what is due, once. If it throws, the next look tries again.
  async look(game) {
    if (!this.isDue(game) || dutyOf(game) === this.#duty) return;
    const { step, due } = game.hand, duty = dutyOf(game);
    if (this.cheat === "master" && step === "key" && due.length > 1) return; // he needs the others' keys
    this.#duty = duty;
    try {
      if (this.cheat === "silent " + step) [this.cheat, this.#shirked] = [null, duty];
      else if (["key", "shuffle", "deal"].includes(step)) await this.#command(game, { do: step, ...(await this.#part(game, step)) });
      else await this.choose?.(this, game);
    } catch (error) {
      if (this.#duty === duty) this.#duty = null;
      throw error;
    }
  }

  // bet puts more chips into the pot. If he says that he is all in, an envelope goes with them, which shows his cards if he is away.
  async bet(game, chips, allIn) {
    return this.#command(game, { do: "bet", move: game.hand.move, chips, ...(allIn && (await this.#part(game, "allIn"))) });
  }

  fold(game) {
    return this.#command(game, { do: "fold", move: game.hand.move });
  }

  async show(game) {
    return this.#command(game, { do: "show", ...(await this.#part(game, "show")) });
  }

  #command({ table, hand }, command) {
    return this.send({ table: table.id, hand: hand.number, ...command });
  }

  async #part(game, step) {
    const { hand, work } = game, i = this.indexIn(game), cheat = stepOf[this.cheat] === step ? this.cheat : null;
    if (cheat) this.cheat = null;
    if (step === "key") {
      const k = newSecret(), part = await work.run(step, hand, i, BigInt(k), cheat);
      localStorage.setItem(prefix + part.data, JSON.stringify({ k, made: Date.now() }));
      return part;
    }
    const k = secretOf(hand.players[i]);
    if (!k) throw new Error("this browser does not have your key for this hand");
    if (step !== "shuffle") {
      // Hosts that lie together could show him a second deck, with his cards where he takes them for another's.
      const place = await work.run("fingerprint", hand, i);
      if ((await keep(prefix + hand.players[i].key, () => place)) !== place) throw new Error("the hosts show a different deck than before, so your browser stops");
    }
    return work.run(step, hand, i, k, cheat, ["deal", "allIn"].includes(step) && (await this.poker.key()));
  }
}
