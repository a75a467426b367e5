// The functions of hand.js run here, so that the page does not stand still for a shuffle.

const loaded = import("./hand.js"); // a message that came during a top-level await would be lost

addEventListener("message", async ({ data: [name, ...args], ports: [port] }) => {
  try {
    port.postMessage({ result: await (await loaded)[name](...args) });
  } catch (error) {
    port.postMessage({ error: error.message });
  }
});
