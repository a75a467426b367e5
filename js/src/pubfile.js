// Public keys in the forms in which people have them. No error repeats the input, which can be a private key.

import { fromBase64, join, same, toBase64 } from "./bytes.js";
import { asBytes, hasPrivateKey, textOf } from "./text.js";

const keySize = 32;
/** What precedes an Ed25519 key in SSH (RFC 8709, section 4), and in a SubjectPublicKeyInfo (RFC 8410, section 4). */
const sshHead = join("\0\0\0\x0bssh-ed25519\0\0\0\x20"), infoHead = Uint8Array.of(0x30, 0x2a, 0x30, 5, 6, 3, 0x2b, 0x65, 0x70, 3, 0x21, 0);
/** The first and last lines of RFC 4716 and of PEM. */
const blockBegin = /^(---- BEGIN SSH2 PUBLIC KEY ----|-----BEGIN PUBLIC KEY-----)$/, blockEnd = /^(---- END SSH2 PUBLIC KEY ----|-----END PUBLIC KEY-----)$/;
const keyTypes = /^(sk-)?(ssh-(ed25519|rsa|dss)|ecdsa-sha2-nistp\d{3})(-cert-v01)?(@openssh\.com)?$/;
/** Those of sshd(8) and ssh-keygen(1), and markers like @revoked. Any other word before a key is a principal. */
const option = /^@|=|(^|,)(restrict|cert-authority|verify-required|no-touch-required|(no-)?(pty|user-rc|(agent|port|x11)-forwarding))(,|$)/i;
const sshKey = /AAAA[A-Za-z0-9+/]{60}/;

const wanted = 'a public key like "ssh-ed25519 AAAA..."';

/** @param {string} type one of keyTypes */
const otherType = (type) => new TypeError(`this key has the type ${type}: writers have plain Ed25519 keys, not certificates or keys on a security token`);

/** @type {(head: Uint8Array, data: Uint8Array | null) => Uint8Array | null} */
const keyAfter = (head, data) => (data?.length === head.length + keySize && same(data.subarray(0, head.length), head) ? data.slice(head.length) : null);

/** @param {string} line of a .pub file, authorized_keys or allowed_signers */
function keyOfLine(line) {
  const words = line.split(/\s+/), at = words.findIndex((word) => keyTypes.test(word));
  if (line.startsWith("SHA256:")) throw new TypeError(`this is a fingerprint, and not ${wanted}`);
  if (line.startsWith("{")) throw new TypeError(`this is JSON, such as a JWK, and not ${wanted}`);
  if (line.startsWith("-----BEGIN ")) throw new TypeError(`this is a certificate or another kind of PEM, and not ${wanted}`);
  if (at < 0) throw new TypeError(`this is not ${wanted}, or the content of a file with one`);
  if (sshKey.test(words.slice(at + 2).join(" ")) || (words[at + 1] ?? "").includes("ssh-")) throw new TypeError("one line has several keys: give each a line of its own");
  if (words[at] !== "ssh-ed25519") throw otherType(words[at]);
  if (at > 1 || (at === 1 && option.test(words[0]))) {
    throw new TypeError("this line of authorized_keys or allowed_signers has options before the key, which a topic cannot enforce: remove them");
  }
  const key = keyAfter(sshHead, fromBase64(words[at + 1] ?? ""));
  if (!key) throw new TypeError("this public key is damaged");
  return key;
}

/** @param {string[]} lines between the first and the last of a block */
function keyOfBlock(lines) {
  // A header has a colon, and continues after a backslash: RFC 4716, section 3.3.
  const body = lines.filter((line, i) => !line.includes(":") && !lines[i - 1]?.endsWith("\\")), data = fromBase64(body.join(""));
  const key = keyAfter(sshHead, data) ?? keyAfter(infoHead, data);
  if (!key) throw new TypeError("this public key of RFC 4716 or PEM is damaged, or is not an Ed25519 key");
  return key;
}

/**
 * Returns all keys in the text or bytes of a file, and at least one.
 * @param {unknown} file
 * @returns {Uint8Array[]}
 * @throws {TypeError}
 */
export function publicKeys(file) {
  const bytes = asBytes(file), exported = keyAfter(infoHead, bytes);
  if (exported) return [exported];
  if (bytes?.length === keySize) throw new TypeError(`32 raw bytes could be a private key: pass ${wanted}, or its export as "spki"`);
  if (!bytes && typeof file !== "string") throw new TypeError(`this is not ${wanted}: pass the publicKey of a signer, or the export of a CryptoKey or KeyObject as "spki"`);
  const text = textOf(file, "the key");
  if (hasPrivateKey(text) || (bytes && hasPrivateKey(toBase64(bytes)))) throw new TypeError(`this is a private key, and not ${wanted}`);
  const keys = [];
  let /** @type {string[] | null} */ block = null;
  for (const line of text.split(/[\r\n]+/).map((line) => line.trim())) {
    if (block && blockEnd.test(line)) {
      keys.push(keyOfBlock(block));
      block = null;
    } else if (block) block.push(line);
    else if (blockBegin.test(line)) block = [];
    else if (line !== "" && !line.startsWith("#")) keys.push(keyOfLine(line));
  }
  if (block) throw new TypeError("this public key of RFC 4716 or PEM lacks its last line");
  if (keys.length === 0) throw new TypeError(`this is empty, and not ${wanted}`);
  return keys;
}
