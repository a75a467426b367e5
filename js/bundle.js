// Writes src and the parts of @noble that it needs as one module to standard output. scripts/bundle runs it.

import { readFileSync } from "node:fs";
import { buildSync } from "esbuild";

const { devDependencies } = JSON.parse(readFileSync("package.json", "utf8"));
const notices = Object.entries(devDependencies)
  .filter(([name]) => name.startsWith("@noble/"))
  .map(([name, version]) => `${name} ${version}\n\n${readFileSync(`node_modules/${name}/LICENSE`, "utf8").trim()}\n`);
const banner = `/*! abad-proof, under the Apache License 2.0. Generated from js/src by make bundle; do not edit. It contains:\n\n${notices.join("\n")}*/`;

const { outputFiles } = buildSync({
  entryPoints: ["src/index.js"], bundle: true, format: "esm", target: "es2022", minify: true, lineLimit: 160,
  legalComments: "none", banner: { js: banner }, write: false,
});
process.stdout.write(outputFiles[0].contents);
