// Written for release 0.4.0. It must keep working as it is.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { Client, Refused, Signer, verifyTopic, verifyValue } from "abad-proof";

const client = new Client({ cluster: readFileSync("cluster.toml"), timeout: 120_000 });
const owner = Signer.parse(readFileSync("owner")), writer = Signer.generate();
const names = { [owner.publicKey]: "owner", [writer.publicKey]: "writer" };
const text = ({ value }) => new TextDecoder().decode(value);
const print = (...words) => console.log(words.join(" "));

const receipt = await client.submit("hello", { id: "greeting" });
assert.equal((await client.submit(new TextEncoder().encode("hello"), { id: "greeting" })).block, receipt.block);
assert((await client.status()).height >= receipt.block);
print("get", text(await client.get(receipt.id, { fresh: true })));
for await (const value of client.log({ from: receipt })) print("log", text(value));
print("proved", text(verifyValue(client.key, await client.prove(receipt.id))));

const orders = client.topic("orders");
print("appended", (await orders.append("placed", owner, { ifCount: 0, id: "order-77" })).number);
for (const [signer, ifCount] of [[owner, 0], [writer, 1]]) {
  try {
    await orders.append("refused", signer, { ifCount });
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    print("refused", error.status, error.code);
  }
}
await orders.setWriters([writer.publicKey], owner);
assert.deepEqual((await orders.policy({ fresh: true })).writers, [writer.publicKey]);
print("appended", (await orders.append("shipped", writer)).number);
print("last", text(await orders.last({ fresh: true })));
for await (const entry of orders.entries({ from: 1 })) print("entry", entry.number, names[entry.writer], entry.pruned ? "(pruned)" : text(entry));
assert.equal(await client.topic("absent").last(), null);
const proved = verifyTopic(client.key, await orders.prove());
print("proved", proved.topic, proved.count, proved.complete ? "complete" : "in part");
