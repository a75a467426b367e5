// What dealers sell, and the pictures of the page.

import { svg } from "../page/dom.js";

const draw = (box, paths) => svg("svg", { class: "drawing", viewBox: box, "aria-hidden": "true" }, paths.map(([name, d]) => svg("path", { class: name, d })));

const ring = (x, y, r) => `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

export const wares = new Map([
  ["Owl of Athens, in silver", [
    ["fill", ring(50, 50, 42)],
    ["", "M33 27l8 5q9-3 18 0l8-5v25c0 14-8 21-17 21s-17-7-17-21z M44 73v6M56 73v6M36 79h28"],
    ["mark", ring(42, 43, 5) + ring(58, 43, 5) + "M47 51l3 4 3-4M42 61l4 3 4-3 4 3 4-3"],
  ]],
  ["Lyre from Lesbos", [
    ["fill", "M26 64h48c0 18-10 27-24 27S26 82 26 64z"],
    ["", "M28 64C12 46 36 30 28 14q-3-5-8-3M72 64c16-18-8-34 0-50q3-5 8-3M24 23h52M38 78h24"],
    ["mark", "M41 23v55M47 23v55M53 23v55M59 23v55"],
  ]],
  ["Helmet from Corinth", [
    ["fill", "M28 56c0-18 9-28 22-28s22 10 22 28l3 26-19 10V64l10-5-1-6-11 3-4 14-4-14-11-3-1 6 10 5v28L25 82z"],
    ["mark", "M36 32L26 18Q50-2 74 18L64 32M42 24l-4-9M50 22V12M58 24l4-9"],
  ]],
]);

const crate = [["fill", "M18 34l32-16 32 16v36L50 86 18 70z"], ["", "M18 34l32 16 32-16M50 50v36"], ["mark", "M34 26l32 16v12"]];

export const pictureOf = (title) => draw("0 0 100 100", wares.get(title) ?? crate);

export const envelope = (opened) =>
  draw("0 0 32 28", opened ? [["fill", "M2 12L16 2l14 10v14H2z"], ["", "M2 12l14 8 14-8"]] : [["fill", "M2 6h28v18H2z"], ["", "M2 6l14 10L30 6"], ["wax", ring(16, 16, 2.5)]]);
