// How a bid is sealed, and how the page checks the end of a lot.

import { hex } from "../web/keys.js";
import { certifies, openEnvelope, sealTo } from "../page/seal.js";

export const bytesOf = (base64) => Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));

export const statementOf = (lot) => ({ topic: "auction/" + lot.id + "/" + lot.round + (lot.reopenings ? "/" + lot.reopenings : ""), value: "closed" });

// ciphertextOf returns what follows the head and the capsule of an envelope, in hexadecimal.
export const ciphertextOf = (envelope) => hex(bytesOf(envelope).subarray(120));

export const bidOf = (lot, envelope) => ({ do: "bid", lot: lot.id, round: lot.round, envelope });

// sealBid returns the command for an amount.
export async function sealBid(auction, lot, bidder, amount) {
  const envelope = await sealTo(await auction.key(), statementOf(lot), bidder, String(amount));
  return bidOf(lot, btoa(String.fromCharCode(...envelope)));
}

// read returns the text of a bid, or null if it stays shut.
export const read = (certificate, { user, envelope }) => openEnvelope(bytesOf(envelope), certificate, user).then((text) => new TextDecoder().decode(text), () => null);

// check opens all bids of a lot that is done. It returns a mood and a sentence.
export async function check(auction, lot) {
  const certificate = hex(bytesOf(lot.certificate));
  if (!(await certifies(await auction.key(), statementOf(lot), certificate))) return ["doubt", "Your browser cannot check it: it does not match the cluster’s current key."];
  for (const bid of lot.bids ?? []) {
    if (bid.void === "senseless") continue;
    if (Number(await read(certificate, bid)) !== (bid.amount ?? 0)) return ["bad", "The hosts are wrong: your browser reads other amounts."];
  }
  return ["good", lot.bids ? "Your browser has checked it, and reads the same amounts with it." : "Your browser has checked it."];
}
