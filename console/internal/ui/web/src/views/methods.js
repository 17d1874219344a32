import { html } from "htm/preact"
import { rate, span, split } from "../format.js"
import { go, link } from "../route.js"
import { KindSelect, List, Section, useCluster } from "../parts.js"
import { Plots } from "./charts.js"

const share = m => (m.rate > 0 ? (100 * m.errors) / m.rate : 0)
const percent = m => (m.errors > 0 ? `${share(m) < 0.1 ? "<0.1" : share(m).toFixed(1)} %` : "0")

// atLeast marks estimates that are above the last limit of the histogram.
const atLeast = (value, { limits }) => (value != null && value === limits?.at(-1) ? `> ${span(value)}` : span(value))

export const methodColumns = [
  {
    title: "Method",
    brief: true,
    by: m => m.kind + m.method,
    cell: m => html`<span title=${m.kind}>${split(m.kind)[1]}.<b>${m.method}</b></span>`,
  },
  { title: "Calls/s", num: true, brief: true, by: m => m.rate, cell: m => rate(m.rate) },
  {
    title: "Errors",
    num: true,
    brief: true,
    by: share,
    cell: m => html`<span class=${share(m) >= 5 ? "bad" : ""}>${percent(m)}</span>`,
  },
  { title: "p50", num: true, brief: true, by: m => m.median, cell: m => atLeast(m.median, m.took) },
  { title: "p99", num: true, brief: true, by: m => m.slow, cell: m => atLeast(m.slow, m.took) },
  { title: "Wait p50", num: true, wide: true, by: m => m.waitedMedian, cell: m => atLeast(m.waitedMedian, m.waited) },
  { title: "Wait p99", num: true, wide: true, by: m => m.waitedSlow, cell: m => atLeast(m.waitedSlow, m.waited) },
  { title: "Errors by code", wide: true, cell: m => codes(m) || "–" },
]

const codes = m =>
  Object.entries(m.codes)
    .filter(([code, n]) => code !== "ok" && n > 0)
    .sort((a, b) => b[1] - a[1])
    .map(([code, n]) => `${code} ${rate(n)}/s`)
    .join(", ")

export function Methods({ query }) {
  const { history, statistics } = useCluster()
  const rows = history.methods.filter(m => !query.kind || m.kind === query.kind)
  return html`
    <${Plots} points=${history.points} />
    <${Section} id="methods" title="Methods" note="Averaged over the last 30 seconds, across all nodes."
      actions=${html`<${KindSelect} value=${query.kind} change=${kind => go(link(["methods"], { kind }))} />`}>
      <${List} of=${statistics} label="Methods" columns=${methodColumns} sortBy="p99" rows=${rows}
        id=${m => m.kind + m.method} empty="No calls recorded yet." />
    <//>`
}
