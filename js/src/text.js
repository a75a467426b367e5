// Bytes and texts as callers have them.

/**
 * Also takes those of another realm, such as a frame or a test runner's sandbox.
 * @param {unknown} given
 * @returns {Uint8Array | null} null unless it is a Uint8Array or an ArrayBuffer
 */
export function asBytes(given) {
  const kind = Object.prototype.toString.call(given);
  if (kind === "[object ArrayBuffer]") return new Uint8Array(/** @type {ArrayBuffer} */ (given));
  return kind === "[object Uint8Array]" && ArrayBuffer.isView(given) ? new Uint8Array(given.buffer, given.byteOffset, given.byteLength) : null;
}

/** More than a cluster.toml or a file of keys has. */
const maxFile = 1 << 20;

/**
 * @param {unknown} file its text or bytes
 * @param {string} name for errors
 * @returns {string} without a byte order mark
 * @throws {TypeError}
 */
export function textOf(file, name) {
  const content = typeof file === "string" ? file : asBytes(file);
  if (content === null) throw new TypeError(`${name} is neither text nor bytes`);
  if (content.length > maxFile) throw new TypeError(`${name} is too large`);
  if (typeof content === "string") return content.replace(/^\uFEFF/, "");
  return decodeText(content);
}

/** @param {Uint8Array} bytes of a file, as editors and PowerShell save it */
export const decodeText = (bytes) => new TextDecoder(bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8").decode(bytes);

/** The headers of private key files, and how OpenSSH's, PKCS #8 and a whole file of OpenSSH begin in base64. */
const privateKey = /PRIVATE KEY-----|PuTTY-User-Key-File|b3BlbnNzaC1rZXktdj|CAQ[AE]wBQYDK2VwBCIE|LS0tLS1CRUdJTiB(PUEVOU1NI|QUklWQVRF)/;

/** @param {string} text */
export const hasPrivateKey = (text) => privateKey.test(text);
