// The page's way to its worker, and the shuffles that this needs.

const address = (url) => url;
const policy = globalThis.trustedTypes?.createPolicy("worker", { createScriptURL: address }) ?? { createScriptURL: address };
const worker = new Worker(policy.createScriptURL(new URL("worker.js", import.meta.url).href), { type: "module" });

// Work is that on one hand.
export class Work {
  #shuffles = [];

  /** @type {(table: string, hand?: {number: number, reopenings?: number}) => string} the name that only this hand has */
  static nameOf = (table, hand) => table + "/" + hand?.number + (hand?.reopenings ? "/" + hand.reopenings : "");

  constructor(poker, table, hand) {
    this.poker = poker;
    this.name = Work.nameOf(table, hand);
    this.question = "shuffle?table=" + table + "&hand=" + hand.number + "&player=";
  }

  // run calls a function of hand.js.
  async run(name, { rules, players }, ...args) {
    const shuffles = [];
    for (let i = 0; players[i]?.shuffled; i++) shuffles.push(await this.#shuffle(i)); // one by one: each takes a connection to every host
    const { port1, port2 } = new MessageChannel();
    worker.postMessage([name, { name: this.name, rules, players, shuffles }, ...args], [port2]);
    const { data } = await new Promise((resolve) => (port1.onmessage = resolve));
    port1.close();
    if (data.error) throw new Error(data.error);
    return data.result;
  }

  #shuffle(i) {
    return (this.#shuffles[i] ??= this.poker.ask(this.question + i).catch((error) => {
      delete this.#shuffles[i];
      throw error;
    }));
  }
}
