import { html } from "htm/preact"
import { number, seconds, span } from "../format.js"
import { Badge, Kind, Section, Table } from "../parts.js"

// longWait is the wait for room, in seconds, from which a node counts as overloaded although it refuses nothing.
const longWait = 1

// overloadOf returns the lanes of a member that refuse calls or delay them for long. The worst one is the first.
export const overloadOf = m => (m.load?.lanes ?? []).filter(l => l.refuses || seconds(l.longestWait) >= longWait)

const bottleneck = lane => lane.bottleneck ?? "no bottleneck yet"

const Work = ({ lane }) => html`${lane.kind && html`<${Kind} name=${lane.kind} />.`}${lane.method ?? "new actors"}`

// OverloadProblem says in one line what a node lacks, and what to do.
export const OverloadProblem = ({ node, lane }) => html`<b>${node}</b> is <a href="#/nodes">overloaded</a> (${bottleneck(lane)}).
  ${` It ${lane.refuses ? "rejects" : "delays"} ${lane.method ? "calls to " : ""}`}<${Work} lane=${lane} />, because ${lane.reason}: ${lane.advice}.`

export function OverloadBadge({ member }) {
  const [lane] = overloadOf(member)
  return lane && html` <${Badge} tone=${lane.refuses ? "bad" : "warn"}>overloaded: ${bottleneck(lane)}<//>`
}

// The lane of the memory has no method, and no limit.
const ofMethod = (title, field) => ({ title, num: true, wide: true, cell: l => (l.method ? number(l[field]) : "–") })

const columns = [
  { title: "Node", cell: l => html`<b>${l.node}</b>` },
  { title: "Work", cell: l => html`<${Work} lane=${l} />${l.refuses && html` <${Badge} tone="bad">rejected<//>`}` },
  { title: "Bottleneck", style: "breaks", cell: l => html`${bottleneck(l)}<div class="detail">${l.reason}: ${l.advice}</div>` },
  ofMethod("Running", "running"),
  ofMethod("Limit", "limit"),
  { title: "Waiting", num: true, cell: l => number(l.waiting) },
  { title: "Longest wait", num: true, cell: l => span(seconds(l.longestWait)) },
]

// Overload lists the work that overloaded nodes delay or refuse. It shows nothing if there is none.
export function Overload({ members }) {
  const rows = members.flatMap(m => overloadOf(m).map(lane => ({ ...lane, node: m.name, session: m.session })))
  return (
    rows.length > 0 &&
    html`<${Section} id="overload" title="Overload" note="Backpressure: new work waits until its node has capacity.">
      <${Table} label="Overload" columns=${columns} rows=${rows} id=${l => `${l.session} ${l.kind} ${l.method}`} />
    <//>`
  )
}
