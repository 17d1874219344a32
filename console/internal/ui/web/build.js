// Writes the page to ../assets. The same sources and the same lock file give the same bytes.
import { build } from "esbuild"
import { cp, mkdir, readFile, rm, writeFile } from "node:fs/promises"
import { dirname, join } from "node:path"
import { fileURLToPath } from "node:url"

const here = dirname(fileURLToPath(import.meta.url))
const out = join(here, "..", "assets")

// uPlot has features that plot.js does not use. Without these lines, and with constant conditions, the minifier removes them.
const unusedInPlots = [
  [/^\t\(paths\.(stepped|bars|spline) += \w+\);$/gm, ""], // other sorts of charts
  [/\bmode == 1\b/g, "true"],
  [/\bmode == 2\b/g, "false"], // scatter plots
  [/\b(\w+\.)?distr == (2|4|100)\b/g, "false"], // other scales
  [/\baxis\.label != null/g, "false"], // titles of axes
  [/\bselect\.show\b/g, "false"], // selecting and zooming with the mouse
  [/^\t+(onMouse\(|events\.)(mousedown|dblclick)\b.*$|^\tevents\.mouseup =.*$/gm, ""],
  [/^\tuPlot\.(join|tzDate) .*$/gm, ""], // helpers for programs
  [/(?<=\(|&& )(showLegend|multiValLegend|cursorFocus|cursorOnePt)\b(?! =)/g, "false"], // its own legend, and focused lines
]

// smaller removes what the minifier keeps: the white space within templates, and these features.
const smaller = {
  name: "smaller",
  setup: b =>
    b.onLoad({ filter: /\.js$/ }, async ({ path }) => {
      const edit = async edits => ({ contents: edits.reduce((text, [from, to]) => text.replace(from, to), await readFile(path, "utf8")) })
      if (path.endsWith("uPlot.esm.js")) return edit(unusedInPlots)
      if (path.startsWith(join(here, "src"))) return edit([[/^ +/gm, ""], [/\n(?=<)/g, ""]])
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
