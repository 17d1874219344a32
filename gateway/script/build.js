// Writes ../watch.js. The same sources and the same lock file give the same bytes.
import { writeFile } from "node:fs/promises";
import { build } from "esbuild";

const banner = `// Code generated from gateway/script/src. DO NOT EDIT.
//
// The client of a Cajun gateway. Each gateway serves this module at /cajun/watch.js, and its types at /cajun/watch.d.ts.
//
//   const live = connect("https://api.example.com", { headers: async () => ({ Authorization: await token() }) });
//   const stop = live.watch("bank.v1.Account/Balance", "alice", {}, (reply, error) => show(reply ?? error));
`;

const { outputFiles: [{ text }] } = await build({
  absWorkingDir: import.meta.dirname,
  entryPoints: ["src/index.js"],
  bundle: true,
  format: "esm",
  target: "es2023",
  banner: { js: banner },
  write: false,
});

// The module declares its export as its types do.
const declared = text.replace("\nfunction connect(", "\nexport function connect(").replace("export {\n  connect\n};\n", "");
await writeFile(new URL("../watch.js", import.meta.url), declared);
