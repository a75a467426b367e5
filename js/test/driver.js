// Calls the installed package for the shared cases: test/clients/README.md.

import { Buffer } from "node:buffer";
import process from "node:process";
import { createInterface } from "node:readline";
import { Client, Signer, verifyTopic, verifyValue } from "abad-proof";

const bytes = (r) => Buffer.from(r.value, "base64");
const signer = (r) => (r.signer === undefined ? Signer.parse(Signer.generate().export()) : Signer.parse(r.signer));

/** Returns the options of a request with these names, as JavaScript spells them. */
function options(r, ...names) {
  return Object.fromEntries(names.filter((name) => name in r).map((name) => [name.replace(/_(.)/, (_, letter) => letter.toUpperCase()), r[name]]));
}

const range = ["from", "to", "since", "until"], named = (r) => r.id ?? { position: r.position };

const ops = {
  status: (r, c) => c.status(),
  submit: (r, c) => c.submit(bytes(r), options(r, "id")),
  get: (r, c) => c.get(named(r), options(r, "fresh")),
  log: (r, c) => c.log(options(r, "from", "follow", "fresh")),
  prove: (r, c) => c.prove(named(r)),
  verify: (r) => verifyValue(r.key, r.proof),
  append: (r, c) => c.topic(r.topic).append(bytes(r), signer(r), options(r, "if_count", "id")),
  set_writers: (r, c) => c.topic(r.topic).setWriters(r.writers, signer(r), options(r, "owner", "if_version", "id")),
  transfer: (r, c) => c.topic(r.topic).transfer(r.owner, signer(r), options(r, "if_version", "id")),
  policy: (r, c) => c.topic(r.topic).policy(options(r, "fresh")),
  entries: (r, c) => c.topic(r.topic).entries(options(r, ...range, "last", "offset", "writer", "changes", "follow", "fresh")),
  last: (r, c) => c.topic(r.topic).last(options(r, "fresh")),
  topics: (r, c) => c.topics(r.prefix, options(r, "fresh")),
  prove_topic: (r, c) => c.topic(r.topic).prove(options(r, ...range, "fresh")),
  verify_topic: (r) => verifyTopic(r.key, r.proof, options(r, ...range)),
};

const clients = new Map();

function clientOf(options) {
  const name = JSON.stringify(options);
  if (!clients.has(name)) clients.set(name, new Client({ ...options, timeout: options.timeout && 1000 * options.timeout }));
  return clients.get(name);
}

const write = (reply) => console.log(JSON.stringify(reply, (_, value) => (value instanceof Uint8Array ? Buffer.from(value).toString("base64") : value)));

createInterface({ input: process.stdin }).on("close", process.exit).on("line", async (line) => {
  const request = JSON.parse(line), { call } = request;
  try {
    const result = await ops[request.op](request, request.client && clientOf(request.client));
    if (!result?.[Symbol.asyncIterator]) return write({ call, result });
    let count = 0;
    for await (const item of result) {
      write({ call, item });
      if (++count === request.take) break;
    }
    write({ call, result: null });
  } catch (error) {
    const { name, message, status, code, id } = error;
    write({ call, error: { kind: name === "TypeError" ? "Invalid" : name, message, status, code, id } });
  }
});
