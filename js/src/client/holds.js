// Requests that wait at a node. A browser has six connections of HTTP/1.1 to it, for all clients in all tabs, and queues the other requests.

/** Leaves two connections for writes and for those that poll. */
const maxHolds = 4;
/** Milliseconds between the requests of a reader that may not wait at the node. */
export const pollTime = 500;

/** @type {Set<string>} */
const held = new Set();

/**
 * Takes a lock that other tabs and workers see too. Only secure contexts have those.
 * @param {string} name
 * @returns {Promise<(() => void) | null>} what releases it, or null if it is taken
 */
function lock(name) {
  return new Promise((resolve) => {
    const locks = globalThis.navigator?.locks, unlocked = () => resolve(() => {});
    if (!locks) return unlocked();
    locks.request(name, { ifAvailable: true }, (got) => (got ? new Promise((release) => resolve(() => release(null))) : resolve(null))).catch(unlocked);
  });
}

/**
 * @param {string} url of a node
 * @returns {Promise<(() => void) | null>} what ends the hold, or null if there are enough
 */
export async function hold(url) {
  for (let i = 0; i < maxHolds; i++) {
    const name = `abad ${new URL(url).origin} ${i}`;
    if (held.has(name)) continue;
    held.add(name);
    const release = await lock(name);
    if (release) {
      return () => {
        release();
        held.delete(name);
      };
    }
    held.delete(name);
  }
  return null;
}
