// Writes the page to ../assets. The same sources and the same lock file give the same bytes.
import { build } from "esbuild"
import { cp, mkdir, readFile, rm, writeFile } from "node:fs/promises"
import { dirname, join } from "node:path"
import { fileURLToPath } from "node:url"

const here = dirname(fileURLToPath(import.meta.url))
const out = join(here, "..", "assets")

// smaller removes what the minifier keeps: the indentation within templates, and sorts of charts that the page does not have.
const smaller = {
  name: "smaller",
  setup: b =>
    b.onLoad({ filter: /\.js$/ }, async ({ path }) => {
      const without = async unused => ({ contents: (await readFile(path, "utf8")).replace(unused, "") })
      if (path.endsWith("uPlot.esm.js")) return without(/^\t\(paths\.(stepped|bars|spline) += \w+\);$/gm)
      if (path.startsWith(join(here, "src"))) return without(/^ +/gm)
    }),
}

await rm(out, { recursive: true, force: true })
await mkdir(out)
await build({
  absWorkingDir: here,
  entryPoints: { app: "src/app.js", style: "src/style.css" },
  outdir: out,
  bundle: true,
  minify: true,
  plugins: [smaller],
  format: "esm",
  target: ["chrome116", "firefox124", "safari17.4"],
  charset: "utf8",
  legalComments: "none", // LICENSES.txt has them
  logLevel: "warning",
})
for (const name of ["index.html", "icon.svg"]) await cp(join(here, "src", name), join(out, name))

const { dependencies } = JSON.parse(await readFile(join(here, "package.json"), "utf8"))
const licenses = ["The console contains these packages.\n"]
for (const name of Object.keys(dependencies).sort()) {
  const folder = join(here, "node_modules", name)
  const { version } = JSON.parse(await readFile(join(folder, "package.json"), "utf8"))
  const text = (await readFile(join(folder, "LICENSE"), "utf8")).trim()
  licenses.push(`==== ${name} ${version} ====\n\n${text}\n`)
}
await writeFile(join(out, "LICENSES.txt"), licenses.join("\n"))
