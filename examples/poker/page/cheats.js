// Ways to cheat, by step and name. Each would pay if nobody checked the proof.

import { faces, keyOf } from "./deck.js";
import { encode, generator, minus, plus, randomScalar, times } from "./ristretto.js";

const aces = [12, 25, 38, 51];

// Nobody learns the card but the cheat, who can take the change back.
const spoil = (shares) => (shares[0] = plus(shares[0], generator));

export const cheats = {
  key: {
    // The sum of all keys becomes the one whose secret he knows.
    master: (key, others) => key.set(encode(minus(keyOf({ key }), plus(...others.map(keyOf))))),
  },
  shuffle: {
    forged: (deck, own) => own.forEach((at, n) => ([deck.a[at], deck.b[at]] = [generator, plus(faces[aces[n]], deck.y)])),
    // Encrypted anew, the copy looks like any card. When it is dealt to him, he knows another's.
    copied(deck, [mine], [theirs]) {
      const mask = randomScalar();
      [deck.a[mine], deck.b[mine]] = [plus(deck.a[theirs], times(mask, generator)), plus(deck.b[theirs], times(mask, deck.y))];
    },
  },
  deal: { share: spoil },
  board: { envelope: spoil },
  show: {
    aces(shares, cards) {
      const wanted = aces.filter((ace) => !cards.includes(ace));
      cards.forEach((card, n) => (shares[n] = plus(shares[n], minus(faces[card], faces[wanted[n]]))));
    },
  },
};
