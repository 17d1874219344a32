import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import globals from "globals";

export default defineConfig([
  js.configs.recommended,
  {
    rules: {
      "eqeqeq": "error",
      "no-multi-assign": "error",
      "no-return-assign": ["error", "always"],
      "no-sequences": ["error", { allowInParentheses: false }],
      "one-var": ["error", "never"],
      "prefer-const": "error",
    },
  },
  { files: ["src/**"], languageOptions: { ecmaVersion: 2023, globals: globals.browser } },
  { ignores: ["src/**"], languageOptions: { globals: globals.node } },
]);
