// What only JavaScript can get wrong, against a real node: node calls.js URL CLUSTER.TOML. TestLibraries runs it with the installed package.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { execFileSync } from "node:child_process";
import { createPrivateKey, generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import process from "node:process";
import { test } from "node:test";
import { inspect } from "node:util";
import { runInNewContext } from "node:vm";
import { Client, fingerprint, Signer, verifyTopic } from "abad-proof";

const [url, clusterFile] = process.argv.slice(2), cluster = readFileSync(clusterFile);
const client = new Client({ urls: [url], timeout: 300_000 }), signer = Signer.generate(), [a, b] = Array.from({ length: 2 }, Signer.generate);
const prefix = `calls/${Date.now()}/`, topicOf = (name, of = client) => of.topic(prefix + name);
const text = ({ value }) => new TextDecoder().decode(value);
const run = (...args) => execFileSync(args[0], args.slice(1), { encoding: "utf8", stdio: "pipe" });

async function all(items) {
  const list = [];
  for await (const item of items) list.push(item);
  return list;
}

/** Returns the error of a call, whether it throws, rejects or iterates. */
async function errorOf(call) {
  try {
    await (await call())?.next?.();
  } catch (error) {
    return error;
  }
  assert.fail(`${call} succeeds`);
}

async function invalid(call, message = /./) {
  const error = await errorOf(call);
  assert(error instanceof TypeError && message.test(error.message), `${call}: ${error.stack}`);
}

async function listen(t, server) {
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close().closeAllConnections());
  return server.address().port;
}

/** Returns a client of a proxy in front of the node. handle can change the request's url and headers before it calls forward. */
async function proxied(t, handle, options = {}) {
  const port = await listen(t, http.createServer((request, response) => handle(request, response, (receive) => {
    const relay = (answer) => answer.on("error", () => response.destroy()).pipe(response.writeHead(answer.statusCode, answer.headers));
    const sent = http.request(url + request.url, { method: request.method, headers: request.headers }, receive ?? relay);
    request.pipe(sent.on("error", () => response.destroy()));
    response.on("close", () => sent.destroy());
  })));
  return new Client({ urls: [`127.0.0.1:${port}`], timeout: 300_000, ...options });
}

const edited = (response, edit) => async (answer) => response.end(JSON.stringify(edit(JSON.parse(Buffer.concat(await all(answer))))));
const webPage = (response, status) => response.writeHead(status, { "Content-Type": "text/html" }).end("<h1>Later</h1>");

test("no call drops an argument", async () => {
  const topic = topicOf("untouched"), position = { block: 1, index: 0 };
  for (const call of [
    (...rest) => new Client(...rest), (...rest) => client.status(...rest), (...rest) => client.newId(...rest), (...rest) => client.submit("x", ...rest),
    (...rest) => client.get(position, ...rest), (...rest) => client.prove(position, ...rest), (...rest) => client.log(...rest), (...rest) => client.topics("", ...rest),
    (...rest) => topic.append("x", signer, ...rest), (...rest) => topic.setWriters([], signer, ...rest), (...rest) => topic.transfer(a.publicKey, signer, ...rest),
    (...rest) => topic.entries(...rest), (...rest) => topic.last(...rest), (...rest) => topic.policy(...rest), (...rest) => topic.prove(...rest),
  ]) {
    await invalid(() => call({ if_count: 0 }), /unknown option if_count/);
    await invalid(() => call({}, {}), /too many/);
    await invalid(() => call({ signal: new AbortController() }), /signal/);
    for (const options of [0, true, "fresh", null, [], new Map(), Promise.resolve({}), AbortSignal.abort()]) await invalid(() => call(options), /plain object/);
  }
  for (const call of [() => client.topic("a", "b"), () => Signer.parse(signer.export(), "passphrase"), () => Signer.generate("seed"), () => signer.export("passphrase"),
    () => new Signer(new Uint8Array(32), 1), () => fingerprint(a.publicKey, b.publicKey)]) await invalid(call, /too many/);
  for (const options of [{ id: null }, { id: {} }, { id: ["a"] }, { id: true }, { ifCount: null }, { ifCount: "0" }]) await invalid(() => topic.append("x", signer, options));
  for (const options of [{ last: 0 }, { follow: "false" }, { fresh: "true" }, { changes: 1 }, { from: "2" }, { from: 2, last: 1 }, { from: 3, to: 2 }, { last: 1, to: 2 }, { writer: "" },
    { writer: a.publicKey, changes: true }, ...["", "7", "7d", "2027-02-30", new Date(NaN), 1_800_000_000, {}].flatMap((time) => [{ since: time }, { until: time }])]) {
    await invalid(() => topic.entries(options));
  }
  for (const from of [12.1, null, {}, [1, 0], "a"]) await invalid(() => client.log({ from }), /position/);
  for (const options of [{ timeout: "5000" }, { urls: url }, { urls: [null] }, { urls: ["a,b"] }, { token: 7 }, { ca: "ca.pem" }, { cluster: {} }]) {
    await invalid(() => new Client({ urls: [url], ...options }));
  }
  for (const seed of ["x".repeat(32), Array(32), Array(32).fill(256), new Uint32Array(32), 32]) await invalid(() => new Signer(seed), /32 secret bytes/);
  await invalid(() => client.submit("x", { id: null }));
  await invalid(() => client.get({ ...position, fresh: true }), /no options/);
  await invalid(() => client.topics({ prefix: "a" }));
  assert.equal(await topic.policy({ fresh: true }), null);
});

test("what correct programs pass is taken", async () => {
  const lenient = new Client({ cluster: Uint8Array.from(cluster).buffer, urls: [new URL(url)], key: null, token: null, ca: "", timeout: Infinity }), topic = topicOf("lenient", lenient);
  assert.equal(new Client({ urls: [url], key: cluster }).key, lenient.key);
  assert.deepEqual([a.export()].map(Signer.parse).map(({ publicKey }) => publicKey).map(fingerprint), [fingerprint(a.publicKey)]);
  assert.equal(new Signer(Array(32).fill(7)).publicKey, new Signer(new Uint8Array(32).fill(7).buffer).publicKey);
  await topic.append(runInNewContext("Uint8Array.of(120)"), signer, runInNewContext("({ id: 7, ifCount: undefined, signal: null })"));
  const { number, block, index } = await topic.append("x", signer, { id: "7" });
  assert.equal(number, 1);
  assert.equal((await topic.append("x", signer, { id: 7n })).number, 1);
  class Condition {
    get ifCount() {
      return 0;
    }
  }
  for (const options of [new Condition(), Object.create({ ifCount: 0 })]) await assert.rejects(topic.append("y", signer, options), { code: "condition_failed" });
  await invalid(() => topic.last(new Condition()), /unknown option ifCount/);
  const { id } = await lenient.submit("x");
  assert.equal((await lenient.get(id + "\r\n")).id, id);
  assert.equal((await all(topic.entries({ from: 0, since: null, writer: null, fresh: true }))).length, 1);
  assert.equal((await lenient.get({ position: `${block}.${index}\n` })).block, block);
});

test("what a library adds to all objects is no option", (t) => {
  Object.defineProperty(Object.prototype, "should", { get: () => ({}), configurable: true }); // as Chai does
  t.after(() => delete Object.prototype.should);
  assert(new Client({ urls: [url] }));
});

test("ranges and times", async () => {
  const topic = topicOf("range"), times = [];
  // Two blocks can have one time.
  while (new Set(times).size < 3) times.push(Number((await topic.append("x", signer)).time));
  const middle = [...new Set(times)][1], first = times.indexOf(middle) + 1, after = times.lastIndexOf(middle) + 2, iso = new Date(middle).toISOString();
  const numbers = async (options) => (await all(topic.entries({ ...options, fresh: true }))).map(({ number }) => number);
  for (const time of [middle, new Date(middle), iso, iso.replace("T", " ").replace("Z", "000+00:00")]) {
    assert.equal((await numbers({ since: time }))[0], first);
    assert.equal((await numbers({ until: time, follow: true })).at(-1), first - 1);
  }
  assert.equal((await numbers({ since: iso.replace("Z", "001Z") }))[0], after);
  assert.deepEqual(await numbers({ from: 2, to: 2 }), [2]);
  assert.equal((await numbers({ to: times.length, follow: true })).length, times.length);
  assert.deepEqual(await numbers({ last: 1, to: times.length, follow: true }), [times.length]);
});

test("public keys are all read, or their form is named", async () => {
  const topic = topicOf("writers"), blob = a.publicKey.split(" ")[1];
  const spki = Buffer.concat([Buffer.from("302a300506032b6570032100", "hex"), Buffer.from(blob, "base64").subarray(-32)]);
  writeFileSync("a.pub", a.publicKey);
  for (const form of [`bob@example.org,bob ${a.publicKey} a comment\r\n`, `# keys\n\n${a.publicKey}`, run("ssh-keygen", "-e", "-f", "a.pub"), spki,
    `---- BEGIN SSH2 PUBLIC KEY ----\nComment: "long \\\nlines"\n${blob}\n---- END SSH2 PUBLIC KEY ----`, Buffer.from("\ufeff" + a.publicKey, "utf16le"),
    `-----BEGIN PUBLIC KEY-----\n${spki.toString("base64")}\n-----END PUBLIC KEY-----\n`]) assert.equal(fingerprint(form), fingerprint(a.publicKey));
  for (const [form, message] of [
    [`restrict ${a.publicKey}`, /options/], [`from="10.0.0.1" ${a.publicKey}`, /options/], [`bob valid-before="20300101" ${a.publicKey}`, /options/], [`bob cert-authority ${a.publicKey}`, /options/],
    [`@revoked ${a.publicKey}`, /options/], [`@cert-authority ${a.publicKey}`, /options/],
    [`${a.publicKey} ${b.publicKey}`, /several/], [a.publicKey + b.publicKey, /several/], [`${a.publicKey} bob${b.publicKey}`, /several/], [fingerprint(a.publicKey), /fingerprint/],
    ["ssh-rsa AAAAB3NzaC1yc2E", /ssh-rsa/], ["sk-ssh-ed25519@openssh.com AAAA", /security token/], [a.export(), /private/], [a, /publicKey/], [new Uint8Array(32), /raw/], ["", /empty/],
  ]) await invalid(() => topic.setWriters([form], signer), message);
  const both = `${a.publicKey} alice\n${b.publicKey} bob\n`;
  for (const call of [() => topic.setWriters([], signer, { owner: both }), () => topic.transfer(both, signer), () => topic.entries({ writer: both })]) await invalid(call, /several/);
  await topic.setWriters([both], signer);
  assert.deepEqual((await topic.policy({ fresh: true })).writers, [a.publicKey, b.publicKey]);
});

test("private keys are read, or their form is named", async () => {
  const { privateKey, publicKey } = generateKeyPairSync("ed25519"), pem = privateKey.export({ type: "pkcs8", format: "pem" }), der = privateKey.export({ type: "pkcs8", format: "der" });
  for (const form of [pem, der, Uint8Array.from(der).buffer, pem.replaceAll("\n", "\\n"), Signer.parse(pem).export().replaceAll("\n", " ")]) {
    assert.equal(fingerprint(Signer.parse(form).publicKey), fingerprint(publicKey.export({ type: "spki", format: "der" })));
  }
  const { privateKey: other } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  run("ssh-keygen", "-q", "-t", "ecdsa", "-N", "", "-f", "ecdsa");
  for (const [form, message] of [
    [a.export() + b.export(), /several/], [pem + a.export(), /several/], [Buffer.concat([der, der]), /several/], [readFileSync("ecdsa"), /type ecdsa/], [a.publicKey, /public key/],
    [privateKey.export({ type: "pkcs8", format: "pem", cipher: "aes-128-cbc", passphrase: "word" }), /passphrase/], [other.export({ type: "pkcs8", format: "pem" }), /another type/],
    [other.export({ type: "sec1", format: "pem" }), /another type/], [JSON.stringify(privateKey.export({ format: "jwk" })), /JWK/], [privateKey, /KeyObject/], [btoa(a.export()), /base64/],
    ["PuTTY-User-Key-File-3: ssh-ed25519", /PuTTY/], ["id_ed25519", /path/],
  ]) await invalid(() => Signer.parse(form), message);
});

test("no error repeats a private key", async () => {
  const pem = generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" }), { d } = createPrivateKey(pem).export({ format: "jwk" });
  const own = Signer.parse(pem), file = own.export(), seed = Buffer.from(d, "base64url"), topic = topicOf("secret");
  const forms = [file, pem, file.replaceAll("\n", "\\n"), btoa(file), file.split("\n").slice(1, -2).join(""), pem.split("\n")[1], d, seed.toString("base64"), seed.toString("hex")];
  const silent = (shown) => {
    const said = inspect(shown, { showHidden: true, depth: null }).toLowerCase();
    for (const form of [...forms, seed.join(", ")]) assert(!said.includes(form.slice(form.length / 2, form.length / 2 + 16).toLowerCase()), said);
  };
  for (const key of forms) {
    for (const call of [
      () => new Client(key), () => new Client({ [key]: 1 }), () => new Client({ urls: [key] }), () => new Client({ cluster: key }), () => new Client({ urls: [url], key }),
      () => new Client({ urls: [url], ca: key }), () => new Signer(key), () => fingerprint(key), () => topic.append("x", key), () => topic.append("x", { publicKey: key, sign() {} }),
      () => topic.setWriters([key], own), () => topic.transfer(key, own), () => topic.entries({ since: key }), () => topic.last({ signal: key }), () => client.log({ from: key }),
    ]) {
      await invalid(call);
      silent(await errorOf(call));
    }
  }
  for (const call of [() => new Client({ urls: [url], token: btoa(file) }), () => client.submit("x", { id: pem.split("\n")[1] })]) await invalid(call, /private key/);
  silent(own);
});

test("signers", async () => {
  const topic = topicOf("signers"), { subtle } = crypto, pair = await subtle.generateKey("Ed25519", false, ["sign", "verify"]);
  await topic.append("pair", pair);
  for (const publicKey of [pair.publicKey, await subtle.exportKey("raw", pair.publicKey), await subtle.exportKey("spki", pair.publicKey)]) {
    await topic.append("sign", { publicKey, sign: (data) => subtle.sign("Ed25519", pair.privateKey, data) });
  }
  for (const sign of [() => {}, () => "signed", () => new Uint8Array(63), (data) => b.sign(data)]) await invalid(() => topic.append("x", { publicKey: a.publicKey, sign }), /signer's sign/);

  const stop = new AbortController(), hangs = { publicKey: a.publicKey, sign: () => new Promise(() => stop.abort("enough")) };
  assert.equal(await errorOf(() => topic.append("x", hangs, { signal: stop.signal })), "enough");
  const brief = topicOf("signers", new Client({ cluster, urls: [url], timeout: 500 }));
  await assert.rejects(brief.append("x", hangs), { name: "Refused", message: /the signer has not signed in time/ });
});

test("a transfer can be repeated", async () => {
  const topic = topicOf("transfer");
  await assert.rejects(topic.transfer(a.publicKey, signer), { name: "Refused", code: "not_found" });
  await topic.setWriters([b.publicKey], signer);
  const receipt = await topic.transfer(a.publicKey, signer, { id: "sale" });
  assert.deepEqual(await topic.policy({ fresh: true }), { owner: a.publicKey, writers: [b.publicKey], anybody: false, version: 2 });
  await topic.setWriters("anybody", a);
  for (const ifVersion of [1, undefined]) assert.deepEqual(await topic.transfer(a.publicKey, signer, { id: "sale", ifVersion }), receipt);
  await assert.rejects(topic.transfer(a.publicKey, signer, { id: "another" }), { name: "Refused", code: "not_allowed" });
  for (const ifVersion of [2, 4]) await assert.rejects(topic.transfer(b.publicKey, a, { ifVersion }), { name: "Refused", code: "condition_failed" });
});

test("a list of topics has all pages, and must advance", async (t) => {
  for (const name of ["a", "b", "c"]) await topicOf("list/" + name).append("x", signer);
  const short = await proxied(t, (request, _, forward) => {
    if (request.url.startsWith("/v1/topics?")) request.url += "&limit=2";
    forward();
  });
  const policy = { owner: signer.publicKey, writers: [], anybody: false };
  assert.deepEqual(await all(short.topics(prefix + "list/", { fresh: true })), ["a", "b", "c"].map((name) => ({ name: `${prefix}list/${name}`, count: 1, version: 1, policy })));
  const stuck = await proxied(t, (request, _, forward) => {
    if (request.url.startsWith("/v1/topics?")) request.url = request.url.replace(/&after=[^&]*/, "") + "&limit=2";
    forward();
  });
  await assert.rejects(all(stuck.topics(prefix + "list/")), { name: "Unavailable" });
});

test("a last value that is gone is an error", async (t) => {
  await topicOf("gone").append("x", signer);
  const prune = (page) => ({ ...page, entries: page.entries?.map((entry) => ({ ...entry, pruned: true, header: "", value: "", signature: "" })) });
  const last = await topicOf("gone", await proxied(t, (_, response, forward) => forward(edited(response, prune)))).last({ fresh: true });
  assert.equal(last.number, 1);
  assert.throws(() => last.value, { name: "Refused", status: 410, code: "pruned" });
  assert.equal(JSON.parse(JSON.stringify(last)).value, null);
});

test("a proxy's passing refusal is retried", async (t) => {
  await Promise.all([429, 500, 502, 503, 504].map(async (status) => {
    const refused = new Set(), busy = await proxied(t, (request, response, forward) => {
      const path = request.url.split("?")[0];
      return refused.has(path) ? forward() : webPage(response, refused.add(path) && status);
    });
    const topic = topicOf("busy" + status, busy), receipt = await busy.submit("through"), followed = busy.log({ from: receipt, follow: true });
    assert.equal(text((await followed.next()).value), "through");
    await followed.return();
    await topic.append("through", signer);
    assert.equal(text((await topic.entries({ follow: true }).next()).value), "through");
  }));
});

test("a proxy's refusal is named", async (t) => {
  let answer;
  const behind = await proxied(t, (request, response, forward) => (request.url === "/v1/status" ? forward() : answer(response, forward))), named = { code: "proxy", message: /a proxy/ };
  for (const status of [401, 403, 407, 413]) {
    answer = (response) => webPage(response, status);
    for (const call of [() => behind.submit("x"), () => behind.get("id"), () => behind.log({ follow: true }).next()]) await assert.rejects(call, { name: "Refused", status, ...named });
  }
  answer = (response) => response.writeHead(404).end('{"error": "no such route"}');
  await assert.rejects(behind.get("id"), { name: "Refused", ...named });
  answer = (response) => webPage(response, 200);
  await assert.rejects(behind.log({ follow: true }).next(), { name: "Unavailable", message: /a proxy/ });
  answer = (response, forward) => forward(() => {
    webPage(response, 504);
    answer = (response) => webPage(response, 403);
  });
  await assert.rejects(topicOf("arrived", behind).setWriters([], signer, { ifVersion: 0 }), { name: "Unknown", ifVersion: 0, ...named });
});

test("a proxy without TLS 1.3 is named", async (t) => {
  run("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-keyout", "tls.key", "-out", "tls.crt", "-subj", "/CN=proxy");
  const port = await listen(t, https.createServer({ key: readFileSync("tls.key"), cert: readFileSync("tls.crt"), maxVersion: "TLSv1.2" }));
  await assert.rejects(new Client({ urls: [`https://127.0.0.1:${port}`], ca: readFileSync("tls.crt") }).submit("x"), { name: "Refused", message: /TLS 1\.3.*proxy/ });
});

test("an old node of another cluster gets no write", async (t) => {
  let foreign = false, writes = 0;
  const moved = await proxied(t, (request, response, forward) => {
    delete request.headers["abad-cluster"];
    if (request.method === "GET") return forward(edited(response, (status) => (foreign ? { ...status, cluster: "ab".repeat(32) } : status)));
    if (foreign) writes++;
    if (foreign) return forward();
    foreign = true;
    response.destroy();
  });
  await assert.rejects(moved.submit("x"), { name: "Unknown", code: "other_cluster" });
  await assert.rejects(moved.submit("x"), { name: "Refused", code: "other_cluster" });
  assert.equal(writes, 0);
});

test("a node's proof is an object", async (t) => {
  const quoting = await proxied(t, (request, response, forward) => forward(request.url.endsWith("/proof") ? edited(response, JSON.stringify) : undefined), { cluster });
  await assert.rejects(quoting.prove(await client.submit("x")), { name: "ProofError", step: "encoding" });
});

test("a range is proved", async () => {
  const topic = topicOf("proved"), { key } = new Client({ cluster });
  for (const value of ["a", "b", "c"]) await topic.append(value, signer);
  const range = { from: 2, to: 2 }, proof = await topic.prove({ ...range, fresh: true });
  assert.deepEqual(verifyTopic(key, JSON.stringify(proof), range).entries.map(text), ["b"]);
  await invalid(() => topic.prove({ from: 2, to: 1 }));
});
