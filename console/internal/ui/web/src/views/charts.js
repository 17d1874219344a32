import { html } from "htm/preact"
import { enumName, rate, span } from "../format.js"
import { Plot } from "../plot.js"

const codeColors = ["c1", "c2", "c3", "c5"]

// errorLines returns a line for each of the most frequent codes, and one for all others.
export function errorLines(points) {
  const sums = {}
  for (const { codes } of points) {
    for (const [code, n] of Object.entries(codes)) if (code !== "ok") sums[code] = (sums[code] ?? 0) + n
  }
  const codes = Object.keys(sums)
    .filter(code => sums[code] > 0)
    .sort((a, b) => sums[b] - sums[a])
  const first = codes.slice(0, codeColors.length - 1).sort()
  const lines = first.map((name, i) => ({ name: enumName(name), color: codeColors[i], value: p => p.codes[name] ?? 0 }))
  const others = codes.slice(codeColors.length - 1)
  const rest = p => others.reduce((n, code) => n + (p.codes[code] ?? 0), 0)
  if (others.length) lines.push({ name: "others", color: codeColors.at(-1), value: rest })
  return lines.length ? lines : [{ name: "errors", color: "c1", value: () => 0 }]
}

const calls = [{ name: "all", color: "accent", fill: true, value: p => p.rate }]
const latency = [
  { name: "p50", color: "accent", value: p => p.median },
  { name: "p99", color: "c1", value: p => p.slow },
]
const waiting = [
  { name: "p50", color: "accent", value: p => p.waitedMedian },
  { name: "p99", color: "c1", value: p => p.waitedSlow },
]

export const Plots = ({ points }) => html`<div class="plots">
  <${Plot} title="Calls per second" points=${points} lines=${calls} format=${rate} />
  <${Plot} title="Errors per second" points=${points} lines=${errorLines(points)} format=${rate} />
  <${Plot} title="Latency" points=${points} lines=${latency} format=${span} log />
  <${Plot} title="Mailbox wait" points=${points} lines=${waiting} format=${span} log />
</div>`
