import { html } from "htm/preact"
import { enumName, plural, time } from "../format.js"
import { go, link } from "../route.js"
import { ActorName, Badge, Kind, Notice, Section, useCluster } from "../parts.js"

const prefix = "EVENT_TYPE_"
const types = ["MEMBER_JOINED", "MEMBER_LEFT", "LEADER_CHANGED", "SHARD_MOVED", "PANIC", "DEAD_LETTER", "SUSPENDED", "ABANDONED", "OPERATOR"]
const tones = { PANIC: "bad", DEAD_LETTER: "warn", SUSPENDED: "warn", ABANDONED: "bad", MEMBER_LEFT: "warn" }

const Subject = ({ event: { type, kind, key } }) => {
  const seesKeys = useCluster().cluster.data?.permissions?.data
  if (!kind) return null
  if (type === `${prefix}SHARD_MOVED` || (seesKeys && !key)) return html`<${Kind} name=${kind} />: `
  return html`<${ActorName} kind=${kind} actorKey=${key} short />: `
}

export function EventList({ events, empty = "No events yet." }) {
  if (!events.length) return html`<p class="empty">${empty}</p>`
  return html`<ol class="events">${events.map(
    event => html`<li key=${event.id}>
      <time datetime=${event.time}>${time(event.time)}</time>
      <${Badge} tone=${tones[event.type?.replace(prefix, "")]}>${enumName(event.type, prefix) || "event"}<//>
      <span class="node">${event.node}</span>
      <span class="text"><${Subject} event=${event} />${event.text}${event.detail && `: ${event.detail}`}</span>
    </li>`,
  )}</ol>`
}

const shown = 300

export function Events({ query }) {
  const { events, live, error } = useCluster().events
  const chosen = events.filter(event => !query.type || event.type === prefix + query.type)
  const select = html`<label>Type <select onChange=${e => go(link(["events"], { type: e.target.value }))}>
    <option value="">All types</option>
    ${types.map(type => html`<option value=${type} selected=${type === query.type}>${enumName(type)}</option>`)}
  </select></label>`
  const note = `${live ? "New events appear at the top." : "Waiting for events."} ${
    chosen.length > shown ? `The latest ${shown} of ${plural(chosen.length, "event")}.` : ""
  }`
  return html`<${Section} id="events" title="Events" note=${note} actions=${select}>
    ${error && html`<${Notice} tone="bad">Event stream interrupted: ${error.message}<//>`}
    <${EventList} events=${chosen.slice(0, shown)} empty=${query.type ? "No events of this type yet." : undefined} />
  <//>`
}
