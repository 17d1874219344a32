import { html } from "htm/preact"
import { useCall } from "../data.js"
import { compact, plural, rate, span } from "../format.js"
import { link } from "../route.js"
import { List, Section, since, useCluster } from "../parts.js"
import { busyColumns, withoutEffects } from "./busy.js"
import { Plots } from "./charts.js"
import { EventList } from "./events.js"
import { Failing } from "./failing.js"
import { BusiestHomes } from "./homes.js"
import { methodColumns } from "./methods.js"
import { Handoff } from "./nodes.js"
import { OverloadProblem, overloadOf } from "./overload.js"
import { UrgentQueues } from "./queues.js"

const sum = (members, field) => (members ? compact(members.reduce((n, m) => n + Number(m.load?.[field] ?? 0), 0)) : "–")

const Figure = ({ name, value, tone = "", href }) => html`<a class=${`figure ${tone}`} href=${href}>
  <span>${name}</span><strong>${value}</strong></a>`

function Figures({ members, latest, dead }) {
  const letters = Number(dead?.total ?? dead?.deadLetters?.length ?? 0)
  return html`<div class="figures">
    <${Figure} name="Calls per second" value=${latest ? rate(latest.rate) : "–"} href="#/methods" />
    <${Figure} name="Errors per second" value=${latest ? rate(latest.errors) : "–"} href="#/methods" />
    <${Figure} name="Latency p99" value=${span(latest?.slow)} href="#/methods" />
    <${Figure} name="Actors in memory" value=${sum(members, "actors")} href="#/actors" />
    <${Figure} name="Handlers running" value=${sum(members, "running")} href="#/actors?busy=1" />
    <${Figure} name="Calls waiting" value=${sum(members, "queued")} href="#/actors?busy=1" />
    <${Figure} name="Dead letters" value=${dead ? `${letters}${dead.nextPageToken && !dead.total ? "+" : ""}` : "–"}
      tone=${letters ? "warn" : ""} href="#/dead-letters" />
  </div>`
}

function problems({ members = [], missing = [] }) {
  const list = missing.map(name => html`No response from node <b>${name}</b>. The metrics below exclude it.`)
  for (const m of members) {
    const [lane] = overloadOf(m)
    if (lane) list.push(html`<${OverloadProblem} node=${m.name} lane=${lane} />`)
  }
  for (const m of members) {
    if (m.state === "MEMBER_STATE_UNREACHABLE") {
      list.push(html`Most nodes cannot reach <b>${m.name}</b>, so it hosts no actors. ${m.reason}`)
    }
    if (m.state === "MEMBER_STATE_DRAINING") {
      list.push(html`<b>${m.name}</b> is draining: it hands off its actors and then stops. <${Handoff} member=${m} />`)
    }
    for (const peer of m.load?.unreachable ?? []) {
      list.push(html`<b>${m.name}</b> cannot reach <b>${peer.name}</b> for ${span(since(peer.since))}: ${peer.error}`)
    }
  }
  return list
}

const mostProblems = 5

export function Overview() {
  const { cluster, history, statistics, events } = useCluster()
  const busy = useCall("ListActors", { busy: true, pageSize: 8 }, 5000)
  const dead = useCall("ListDeadLetters", { pageSize: 100, count: true }, 15_000)
  const queues = useCall("ListQueues", { limit: 5 }, 15_000)
  const found = problems(cluster.data ?? {})
  return html`
    ${
      found.length > 0 &&
      html`<ul class="problems" aria-label="Problems">
      ${found.slice(0, mostProblems).map(text => html`<li>${text}</li>`)}
      ${
        found.length > mostProblems &&
        html`<li><a href="#/nodes">${plural(found.length - mostProblems, "more problem")}</a></li>`
      }
    </ul>`
    }
    <${Figures} members=${cluster.data?.members} latest=${history.points.at(-1)} dead=${dead.data} />
    <${UrgentQueues} list=${queues} />
    <${Failing} queues=${queues} />
    <${Plots} points=${history.points} />
    <div class="columns">
      <${Section} id="slow" title="Slowest methods" actions=${html`<a href="#/methods">All methods</a>`}>
        <${List} of=${statistics} label="Slowest methods" columns=${methodColumns.filter(c => c.brief)} sortBy="p99"
          rows=${slowest(history.methods)} id=${m => m.kind + m.method} empty="No calls in the last 30 seconds." />
      <//>
      <${Section} id="busy" title="Hot actors"
        actions=${html`<a href=${link(["actors"], { busy: "1" })}>All busy actors</a>`}>
        <${List} of=${busy} label="Hot actors" columns=${busyColumns} rows=${withoutEffects(busy.data?.actors)}
          id=${a => a.kind + a.key + a.session + a.waitingSince} empty="No running or waiting calls." />
      <//>
    </div>
    <${BusiestHomes} members=${cluster.data?.members} />
    <${Section} id="recent" title="Recent events" actions=${html`<a href="#/events">All events</a>`}>
      <${EventList} events=${events.events.slice(0, 8)} empty=${events.error && "The event stream is unavailable."} />
    <//>`
}

const slowest = methods =>
  methods
    .filter(m => m.rate > 0)
    .sort((a, b) => b.slow - a.slow)
    .slice(0, 8)
