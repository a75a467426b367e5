// The part of .ci/clients for JavaScript.
//
//   node clients.mjs open API PROXY   a node without tokens
//   node clients.mjs kept PROXY TOKEN the same, once it has one
import assert from "node:assert/strict";
import { fetchBeacon, fetchBeaconByTime, HttpCachingChain, HttpChainClient, MultiBeaconNode, watch } from "drand-client";
import { EventSource } from "eventsource";

// answered asks until the status is the one that is waited for, a minute at most.
async function answered(status, url, options) {
  for (const end = Date.now() + 60_000; ; ) {
    const response = await fetch(url, options).catch((error) => ({ status: error.cause?.code, text: () => "" }));
    if (response.status === status) return response;
    assert.ok(Date.now() < end, `${url}: ${response.status} ${await response.text()}, want ${status}`);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

async function submit(url, body, headers = {}) {
  const response = await fetch(url + "/v1/values", { method: "POST", body, headers });
  assert.equal(response.status, 200);
  return response.json();
}

async function open(api, proxy) {
  console.log("== drand-client with its defaults");
  await answered(200, api + "/v1/beacon/latest");
  const client = new HttpChainClient(new HttpCachingChain(api));
  assert.equal((await fetchBeacon(client, 1)).round, 1);
  assert.ok((await client.latest()).round >= 1);
  const fresh = new HttpChainClient(new HttpCachingChain(api), { disableBeaconVerification: false, noCache: true });
  assert.equal((await fetchBeacon(fresh, 1)).round, 1);
  const node = new MultiBeaconNode(api);
  assert.equal((await node.health()).status, 200);
  for (const chain of await node.chains()) assert.ok((await new HttpChainClient(chain).latest()).round >= 1);

  console.log("== drand-client cannot compute a round from a time");
  for (const each of [client, ...(await node.chains()).map((chain) => new HttpChainClient(chain))]) {
    await assert.rejects(fetchBeacon(each), /public\/(NaN|\d{10}) - got 400/);
    await assert.rejects(fetchBeaconByTime(each, Date.now() + 600_000), /public\/(NaN|\d{10}) - got 400/);
    await assert.rejects(watch(each, new AbortController()).next(), /NaN|public\/\d{10} - got 400/);
  }
  assert.match(await (await answered(400, api + "/public/NaN")).text(), /rounds follow blocks/);

  console.log("== nginx in front of a node without tokens is refused");
  const refused = await answered(403, proxy + "/v1/status");
  assert.match(await refused.text(), /abad token new/);
  await answered(200, proxy + "/healthz");
}

async function kept(proxy, token) {
  console.log("== the page and EventSource through nginx, logged in by a session");
  await answered(401, proxy + "/v1/status");
  const page = await (await answered(200, proxy + "/")).text();
  const parts = [...page.matchAll(/(?:src|href)="([^":]+)"/g)].map((found) => found[1]);
  assert.ok(parts.length > 0);
  for (const part of parts) await answered(200, new URL(part, proxy + "/"));
  const auth = { Authorization: "Bearer " + token };
  const session = await answered(204, proxy + "/v1/session", { method: "POST", headers: { ...auth, Origin: proxy } });
  const Cookie = session.headers.get("set-cookie").split(";")[0];
  const first = await submit(proxy, "before", auth);
  const source = new EventSource(`${proxy}/v1/log/stream?from=${first.block}`, {
    fetch: (url, options) => fetch(url, { ...options, headers: { ...options.headers, Cookie } }),
  });
  const seen = [];
  const done = new Promise((resolve, reject) => {
    const late = setTimeout(() => reject(new Error("events do not arrive: " + seen)), 60_000);
    source.addEventListener("error", (error) => reject(new Error(`the stream broke: ${error.code} ${error.message}`)));
    source.addEventListener("value", async (event) => {
      seen.push(Buffer.from(JSON.parse(event.data).value, "base64").toString());
      if (seen.length === 1) await submit(proxy, "while it is open", auth).catch(reject);
      if (seen.length === 2) resolve(clearTimeout(late));
    });
  });
  await done;
  source.close();
  assert.deepEqual(seen, ["before", "while it is open"]);
}

const [how, ...rest] = process.argv.slice(2);
await { open, kept }[how](...rest);
