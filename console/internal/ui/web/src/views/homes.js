import { html } from "htm/preact"
import { keyText, rate } from "../format.js"
import { link } from "../route.js"
import { Hidden, NodeName, Section, Table } from "../parts.js"

const mostHomes = 10

// HomeName links to the actors whose keys begin with the home.
function HomeName({ option, home }) {
  const sort = html`<span class="quiet">${option}${" / "}</span>`
  if (!home) return html`<span>${sort}<${Hidden} /></span>`
  return html`<a class="actor" href=${link(["actors"], { key: `${home}/` })}>${sort}<b>${keyText(home)}</b></a>`
}

const columns = [
  { title: "Home", cell: h => html`<${HomeName} option=${h.option} home=${h.home} />` },
  { title: "Node", cell: h => html`<${NodeName} name=${h.node} />` },
  { title: "Calls per second", num: true, cell: h => rate(h.callsPerSecond) },
]

// BusiestHomes lists the homes with the most calls. A home that has just moved has a row for each node. It shows nothing without homes.
export function BusiestHomes({ members = [] }) {
  const rows = members
    .flatMap(m => (m.load?.busiestHomes ?? []).map((h, i) => ({ callsPerSecond: 0, ...h, node: m.name, id: `${m.session} ${h.option} ${h.home ?? i}` })))
    .sort((a, b) => b.callsPerSecond - a.callsPerSecond)
    .slice(0, mostHomes)
  return (
    rows.length > 0 &&
    html`<${Section} id="homes" title="Busiest homes" note="Calls, messages and timers per home (partition key), averaged over up to a minute.">
      <${Table} label="Busiest homes" columns=${columns} rows=${rows} id=${h => h.id} />
    <//>`
  )
}
