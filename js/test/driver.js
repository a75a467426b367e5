// Calls the installed package for the shared cases: internal/clientcases/README.md.

import { Buffer } from "node:buffer";
import process from "node:process";
import { createInterface } from "node:readline";
import { Client, Signer, verifyTopic, verifyValue } from "abad-proof";

const bytes = (r) => Buffer.from(r.value, "base64");
const signer = (r) => (r.signer === undefined ? Signer.parse(Signer.generate().export()) : Signer.parse(r.signer));
const position = (text) => ({ block: Number(text.split(".")[0]), index: Number(text.split(".")[1]) });

const ops = {
  status: (r, c) => c.status(),
  submit: (r, c) => c.submit(bytes(r), { id: r.id }),
  get: (r, c) => c.get(r.id ?? position(r.position), r),
  log: (r, c) => c.log(r),
  prove: (r, c) => c.prove(r.id),
  verify: (r) => verifyValue(r.key, r.proof),
  append: (r, c) => c.topic(r.topic).append(bytes(r), signer(r), { ifCount: r.if_count }),
  set_writers: (r, c) => c.topic(r.topic).setWriters(r.writers, signer(r)),
  entries: (r, c) => c.topic(r.topic).entries(r),
  last: (r, c) => c.topic(r.topic).last(r),
  prove_topic: (r, c) => c.topic(r.topic).prove(),
  verify_topic: (r) => verifyTopic(r.key, r.proof),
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
