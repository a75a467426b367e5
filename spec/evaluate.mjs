// `quint test recorded.qnt` without the type check, which takes far longer than the test on literals of this size.
import quint from "@informalsystems/quint/dist/src/cliCommands.js";

const loaded = await quint.load({ input: "recorded.qnt", backend: "typescript", maxSamples: 1, verbosity: 2 });
const parsed = await loaded.asyncChain(quint.parse);
quint.outputResult(await parsed.asyncChain(quint.runTests));
