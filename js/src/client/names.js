// Listing topics by the beginning of their names.

import { isName } from "../entry.js";
import { Members } from "../members.js";
import { decodePolicy } from "../page.js";
import { Failure, malformed } from "./errors.js";
import { statusesOf } from "./floor.js";
import { decoded } from "./http.js";
import { maxPage, searchOf } from "./pages.js";

/** @typedef {{name: string, count: number, version: number, policy: import("../entry.js").Policy}} Listed */

/** @type {(m: Members) => Listed} */
const decodeListed = (m) => ({ name: m.string("name"), count: m.integer("count"), version: m.integer("version"), policy: decodePolicy(m.object("policy")) });

/** @param {Members} m */
const decodeList = (m) => ({ topics: m.array("topics").map((topic) => decodeListed(new Members(topic))), more: m.flag("more"), height: m.integer("height") });

/**
 * @param {import("./nodes.js").Nodes} nodes
 * @param {import("./floor.js").Floor} floor
 * @param {string} prefix
 * @param {import("./client.js").Read} options
 * @returns {AsyncGenerator<Listed, void>}
 */
export async function* listTopics(nodes, floor, prefix, { fresh, signal }) {
  let call = nodes.call({ signal }), { heard, least } = await floor.begin(call, fresh);
  for (let after = "", more = true; more; call = nodes.call({ signal })) {
    const list = await nodes.tour(call, async (node, heard) => {
      const height = Math.max(least, floor.height(statusesOf(heard)));
      const list = decoded(await nodes.request(node, call, `/v1/topics?${searchOf({ prefix, after, fresh: fresh && !nodes.several })}`, maxPage), decodeList);
      if (list.height < height) throw new Failure("it is behind");
      const inOrder = list.topics.every(({ name }, i) => isName(name) && name.startsWith(prefix) && name > (list.topics[i - 1]?.name ?? after));
      if (!inOrder || (list.more && list.topics.length === 0)) throw malformed("the names are not those that come next");
      return list;
    }, { heard });
    [after, more, heard] = [list.topics.at(-1)?.name ?? after, list.more, undefined];
    yield* list.topics;
  }
}
