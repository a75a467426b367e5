// A player does by himself whatever a hand needs of him, but for his bets.

const prefix = "poker/";
const keptFor = 24 * 60 * 60 * 1000; // ms; a hand is over by then

// The secrets stand under their public keys, so that a hand goes on after a reload, or in another tab.
const recall = (key) => JSON.parse(localStorage.getItem(prefix + key));
const keep = (key, secret) => localStorage.setItem(prefix + key, JSON.stringify(secret));
for (const name of Object.keys(localStorage)) {
  if (name.startsWith(prefix) && recall(name.slice(prefix.length)).made < Date.now() - keptFor) localStorage.removeItem(name);
}

// secretOf returns k, if this browser has made the player's key.
export const secretOf = ({ key }) => BigInt(recall(key)?.k ?? 0);

const newSecret = () => "0x" + Array.from(crypto.getRandomValues(new Uint8Array(64)), (byte) => byte.toString(16).padStart(2, "0")).join("");

// The step in which each cheat of cheats.js happens. "silent STEP" does nothing in that step.
const stepOf = { master: "key", forged: "shuffle", copied: "shuffle", share: "deal", envelope: "deal", aces: "show" };

const dutyOf = ({ hand, work }) => [work.name, hand.step, hand.step === "bet" && hand.move].join();

export class Player {
  cheat = null; // for the next chance
  #duty; // the last one that he has taken on
  #shirked;

  // choose, if there is one, gets the game and his index, and returns his bet.
  constructor(poker, signer, choose) {
    Object.assign(this, { poker, signer, choose, id: signer.id });
  }

  send(command) {
    return this.poker.insist(command, () => {}, this.signer);
  }

  // look does what is due, once. game is {table, hand, work}. If it throws, the next look tries again.
  async look(game) {
    const { step, players = [], due = [] } = game.hand, i = players.findIndex((p) => p.user === this.id), duty = dutyOf(game);
    if (!due.includes(i) || duty === this.#duty) return;
    if (this.cheat === "master" && step === "key" && due.length > 1) return; // he needs the others' keys
    this.#duty = duty;
    const cheat = stepOf[this.cheat] === step || this.cheat === "silent " + step ? this.cheat : null;
    if (cheat) this.cheat = null;
    if (cheat?.startsWith("silent")) return void (this.#shirked = duty);
    try {
      if (step !== "bet") await this.#command(game, { do: step, ...(await this.#part(game, i, step, cheat)) });
      else if (this.choose) await this.bet(game, await this.choose(game, i));
    } catch (error) {
      if (this.#duty === duty) this.#duty = null;
      throw error;
    }
  }

  // isSilent reports whether he lets his time run out on purpose.
  isSilent(game) {
    return this.#shirked === dutyOf(game);
  }

  // bet puts more chips into the pot; null folds. With his last ones goes the envelope that shows his cards if he is away.
  async bet(game, chips) {
    const { table, hand } = game, i = hand.players.findIndex((p) => p.user === this.id);
    if (chips === null) return this.#command(game, { do: "fold", move: hand.move });
    const last = chips === (table.seats[hand.players[i].seat].chips ?? 0);
    return this.#command(game, { do: "bet", move: hand.move, chips, ...(last && (await this.#part(game, i, "allIn"))) });
  }

  #command({ table, hand }, command) {
    return this.send({ table: table.id, hand: hand.number, ...command });
  }

  async #part({ hand, work }, i, step, cheat) {
    if (step === "key") {
      const k = newSecret(), part = await work.run(step, hand, i, BigInt(k), cheat);
      keep(part.data, { k, made: Date.now() });
      return part;
    }
    const { key } = hand.players[i];
    if (!recall(key)) throw new Error("this browser does not have your key for this hand");
    if (step !== "shuffle") {
      // Hosts that lie together could show him a second deck, with his cards where he takes them for another's.
      const place = await work.run("fingerprint", hand, i), secret = recall(key);
      if ((secret.place ??= place) !== place) throw new Error("the hosts show another deck than before, so your browser does not go on");
      keep(key, secret);
    }
    return work.run(step, hand, i, secretOf({ key }), cheat, ["deal", "allIn"].includes(step) && (await this.poker.key()));
  }
}
