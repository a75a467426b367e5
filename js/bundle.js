// Writes each entry point, with the parts of other packages that it needs, as one module into the directory made. scripts/bundle runs it.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { buildSync } from "esbuild";

const { devDependencies } = JSON.parse(readFileSync("package.json", "utf8"));

mkdirSync("made", { recursive: true });
for (const [file, entry] of [["abad-proof.js", "src/index.js"], ["abad-client.js", "src/client/index.js"]]) {
  const { outputFiles, metafile } = buildSync({
    entryPoints: [entry], bundle: true, format: "esm", target: "es2022", minify: true, lineLimit: 160, legalComments: "none", metafile: true, write: false,
  });
  const notices = Object.entries(devDependencies)
    .filter(([name]) => Object.keys(metafile.inputs).some((input) => input.includes(`node_modules/${name}/`)))
    .map(([name, version]) => `${name} ${version}\n\n${readFileSync(`node_modules/${name}/LICENSE`, "utf8").trim()}\n`);
  const banner = `/*! abad-proof, under the Apache License 2.0. Generated from js/src by make bundle; do not edit. It contains:\n\n${notices.join("\n")}*/\n`;
  writeFileSync(`made/${file}`, banner + outputFiles[0].text);
}
