// A rival who runs for the coin. He is a user like all others, with a key of his own.

import { Signer } from "../web/keys.js";
import { free, ways } from "./rules.js";

const signer = await Signer.fresh();
export const rival = signer.id;

let busy = false, moves = 0;

// play makes his next move, once the last one has arrived.
export async function play(arena, walls, board) {
  if (busy) return;
  busy = true;
  const me = board.players.find((p) => p.key === rival);
  if (me) moves = Math.max(moves, me.last) + 1;
  const body = me ? { do: "move", way: towards(walls, board, me), move: moves } : { do: "join" };
  await arena.insist(body, () => {}, signer).catch(() => {}); // he tries again anyway
  busy = false;
}

// towards returns the first step of the shortest way to the coin.
function towards(walls, board, me) {
  const seen = new Set([me.x + " " + me.y]), queue = [{ x: me.x, y: me.y }];
  for (const at of queue) {
    if (at.x === board.coin.x && at.y === board.coin.y) return at.first;
    for (const [way, [x, y]] of Object.entries(ways)) {
      const to = { x: at.x + x, y: at.y + y, first: at.first ?? way }, name = to.x + " " + to.y;
      if (seen.has(name) || !free(walls, board, to)) continue;
      seen.add(name);
      queue.push(to);
    }
  }
  return "up"; // somebody is in the way
}
