// Node.js 18 has no global crypto, and @noble looks for it once, when it is loaded.

import { webcrypto } from "node:crypto";

globalThis.crypto ??= /** @type {Crypto} */ (webcrypto);
