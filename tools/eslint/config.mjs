import js from "@eslint/js";
import globals from "globals";

export default [
  { ignores: ["**/abad-proof.js", "js/abad-client.js"] }, // generated
  js.configs.recommended,
  { files: ["js/bundle.js", "js/node.js", "js/test/*.js", "proof/testdata/*.mjs"], languageOptions: { globals: globals.nodeBuiltin } },
  {
    languageOptions: { globals: globals.browser },
    rules: {
      eqeqeq: "error",
      "no-var": "error",
      "prefer-const": ["error", { destructuring: "all" }],
      "no-control-regex": "off", // pages look for controls in what others have written
    },
  },
];
