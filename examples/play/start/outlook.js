// What to expect of the machines as they are.

import { list } from "../web/frame.js";

const numbers = ["no", "one", "two", "three", "four"];
const name = (what, of) => (of.length === 1 ? what : what + "s") + " " + list(of);

// faulty is how many machines may fail.
export const faulty = (machines) => Math.floor((machines.length - 1) / 3);

// decides says whether enough nodes run to agree on anything.
export const decides = (machines) => machines.filter((m) => m.node).length >= machines.length - faulty(machines);

// outlook returns a mood, a headline and a sentence.
export function outlook(machines) {
  const are = (test) => machines.flatMap((m, i) => (test(m) ? [i] : []));
  const down = are((m) => !m.node), wrong = are((m) => m.host && (m.wrong || m.lies));
  const all = machines.length, most = faulty(machines), is = (of) => (of.length === 1 ? " is" : " are");
  const does = (test, one, many) => (wrong.some((i) => test(machines[i])) ? [wrong.length === 1 ? one : many] : []);
  const compute = [...does((m) => m.wrong, " computes wrongly", " compute wrongly"), ...does((m) => m.lies, " lies", " lie")].join(" or");
  if (!decides(machines))
    return ["bad", name("Machine", down) + is(down) + " down: nothing can be decided",
      "The cluster needs " + numbers[all - most] + " of its " + numbers[all] + " nodes. What you add waits until you have repaired enough machines."];
  if (wrong.length > most)
    return ["bad", name("Host", wrong) + compute + ": do not believe them, nor the majority",
      "At most " + numbers[most] + " of " + numbers[all] + " may be wrong. The log is right all the same, because the nodes are honest. Repair a machine, and its host computes everything again from the log."];
  if (wrong.length && down.length)
    return ["warn", name("Machine", down) + is(down) + " down, machine " + list(wrong) + compute + ", and it still works",
      "Only the host of machine " + list(wrong) + " is wrong. Its node is honest, so " + numbers[all - down.length] + " nodes keep the log growing, and the correct hosts outvote the faulty one."];
  if (wrong.length) return ["warn", name("Host", wrong) + compute, "The others outvote it: pages show, and the cluster signs, only what " + numbers[most + 1] + " of them say."];
  if (down.length) return ["warn", name("Machine", down) + is(down) + " down: no further crash can be tolerated", "The others go on."];
  return ["good", "", ""];
}
