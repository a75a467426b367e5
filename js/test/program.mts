// A program that compiles with the declarations that TypeScript 5 made, and must with all later ones. scripts/bundle checks it.

import { assembleTopic, Client, type Connect, TopicChecker, verifyTopic } from "../made/types/client/index.js";

// With exactOptionalPropertyTypes an optional member takes undefined only if its type says so.
declare const unset: undefined;
declare const send: ReturnType<Connect>["send"];

new Client({ cluster: unset, urls: unset, key: unset, token: unset, timeout: unset, ca: unset }, () => ({ send, leave: unset, hasChoice: unset, hold: unset }));
new TopicChecker("", { topic: "", writer: unset, changes: unset, offset: unset, from: unset, since: unset, last: unset });

const range = { from: unset, to: unset, since: unset, until: unset };
range satisfies Parameters<typeof assembleTopic>[0];
range satisfies Parameters<typeof verifyTopic>[2];
