// The package in Node.js, whose fetch can neither trust a member's key nor tell whether a request has left.

/// <reference types="node" />

import { Buffer } from "node:buffer";
import dns from "node:dns";
import http from "node:http";
import https from "node:https";
import tls from "node:tls";
import { atMost } from "./src/arguments.js";
import { textOf } from "./src/text.js";
import { Client as PortableClient } from "./abad-client.js";

export * from "./abad-client.js";

/** Milliseconds for which an idle connection is kept, and for which one IP address is tried before the next. */
const idleTime = 30_000, connectTime = 1000;
const /** @type {tls.SecureVersion} */ minVersion = "TLSv1.3";
/** What OpenSSL says if the other side has only older versions. */
const oldTLS = /alert protocol version|unsupported protocol|alert handshake failure/;
const lacksTLS = "it refuses a handshake of TLS 1.3, which clients need and all nodes have: turn that on at the proxy before the node";

/** @type {(tag: number, ...parts: (Uint8Array | string)[]) => Buffer} A string is hexadecimal. */
function der(tag, ...parts) {
  const body = Buffer.concat(parts.map((part) => (typeof part === "string" ? Buffer.from(part, "hex") : part))), size = body.length;
  return Buffer.concat([Uint8Array.from([tag, ...(size < 128 ? [size] : size < 256 ? [0x81, size] : [0x82, size >> 8, size & 0xff])]), body]);
}

/**
 * Returns the trust anchor (RFC 5280, section 4.1) for the certificates that a member signs with its key. Nobody checks an anchor's own signature.
 * @param {string} key in hexadecimal
 */
function anchor(key) {
  const sequence = der.bind(null, 0x30), oid = der.bind(null, 0x06), octets = der.bind(null, 0x04), yes = "0101ff";
  const ed25519 = sequence(oid("2b6570")), name = sequence(der(0x31, sequence(oid("550403"), der(0x0c, Buffer.from(key)))));
  const validity = sequence(der(0x17, Buffer.from("000101000000Z")), der(0x18, Buffer.from("99991231235959Z")));
  const isCA = sequence(oid("551d13"), yes, octets(sequence(yes))), signsCertificates = sequence(oid("551d0f"), yes, octets("03020204"));
  const keyID = sequence(oid("551d0e"), octets(octets(key.slice(0, 40))));
  const fields = sequence(der(0xa0, "020102"), "020101", ed25519, name, validity, name, sequence(ed25519, der(0x03, "00", key)), der(0xa3, sequence(isCA, signsCertificates, keyID)));
  const certificate = sequence(fields, ed25519, der(0x03, Buffer.alloc(65)));
  return `-----BEGIN CERTIFICATE-----\n${certificate.toString("base64").replace(/.{1,64}/g, "$&\n")}-----END CERTIFICATE-----\n`;
}

/**
 * @param {{url: string, key?: string}} address
 * @param {string} [ca]
 * @returns {ReturnType<import("./abad-client.js").Connect>}
 */
function connect({ url, key }, ca) {
  const secure = url.startsWith("https:"), { Agent, request } = secure ? https : http;
  let /** @type {string[]} */ known = [], /** @type {string[]} those that have failed, the latest last */ left = [], current = "";

  /** @type {import("node:net").LookupFunction} */
  const lookup = (host, options, done) => dns.lookup(host, { ...options, all: true }, (error, all) => {
    if (error) return done(error, "", 0);
    known = all.sort((a, b) => left.indexOf(a.address) - left.indexOf(b.address)).map(({ address }) => address);
    current = known[0];
    return options.all ? done(null, all) : done(null, all[0].address, all[0].family);
  });
  const settings = {
    minVersion, keepAlive: true, timeout: idleTime, lookup, autoSelectFamily: true, autoSelectFamilyAttemptTimeout: connectTime,
    // A list of ours replaces what Node.js trusts by default.
    ...(secure && (key || ca) && { secureContext: tls.createSecureContext({ minVersion, ca: [...tls.getCACertificates(), ...(ca ? [ca] : []), ...(key ? [anchor(key)] : [])] }) }),
    ...(secure && key && { ALPNProtocols: ["http/1.1", "abad-member"] }),
  };
  let agent = new Agent(settings);

  return {
    hasChoice: () => known.length > 1 || left.length > 0,
    leave() {
      if (known.length < 2) return;
      left = [...left.filter((address) => address !== current && known.includes(address)), current];
      [known, agent] = [[], new Agent(settings)];
    },
    send: (path, { headers, body, signal }) => new Promise((resolve, reject) => {
      let unsent = true;
      const sending = request(url + path, { method: body ? "POST" : "GET", headers, agent }, (response) => {
        const chunks = response.on("error", () => {})[Symbol.asyncIterator](); // read has the error
        resolve({ status: response.statusCode ?? 0, header: (name) => String(response.headers[name] ?? ""), read: async () => (await chunks.next()).value });
      });
      signal.addEventListener("abort", () => sending.destroy());
      sending.on("socket", (socket) => {
        if (sending.reusedSocket) unsent = false;
        else socket.once("connect", () => (current = socket.remoteAddress ?? current)).once(secure ? "secureConnect" : "connect", () => (unsent = false));
      });
      sending.on("error", (error) => {
        const untrusted = Boolean(/** @type {tls.TLSSocket | null} */ (sending.socket)?.authorizationError);
        const lasting = oldTLS.test(error.message), message = lasting ? lacksTLS : error.message || /** @type {NodeJS.ErrnoException} */ (error).code;
        reject(Object.assign(new Error(message), { unsent, untrusted, lasting }));
      });
      sending.end(body);
    }),
  };
}

export class Client extends PortableClient {
  /** @param {import("./abad-client.js").Options} options */
  constructor(options) {
    atMost(arguments, 1);
    super(options, (address) => connect(address, options.ca ? textOf(options.ca, "ca") : undefined));
  }
}
