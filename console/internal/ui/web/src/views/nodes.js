import { html } from "htm/preact"
import { useEffect } from "preact/hooks"
import { useConfirm } from "../confirm.js"
import { useCall } from "../data.js"
import { bytes, compact, enumName, number, plural, seconds, span } from "../format.js"
import { go, link } from "../route.js"
import { Action, ActorName, Badge, Kind, KindSelect, Missing, Problem, Section, Table, since, useCluster } from "../parts.js"
import { Overload, OverloadBadge } from "./overload.js"

const tones = { JOINING: "warn", DRAINING: "warn", UNREACHABLE: "bad" }

// drained has the sessions that this page has drained. Such a node may stop before it shows that.
const drained = new Set()
export const wasDrained = m => drained.has(m.session) || m.state === "MEMBER_STATE_DRAINING"

// Handoff says what the drain of a node waits for, or the move of its shards. It is empty if neither waits.
export function Handoff({ member: { state, load } }) {
  const isDraining = state === "MEMBER_STATE_DRAINING"
  if (!load?.awaitedSteps) {
    return isDraining && load && `It still has ${plural(load.shards ?? 0, "shard")} and ${plural(load.running ?? 0, "running handler")}.`
  }
  const { count, longest: s, longestTime } = load.awaitedSteps
  return html`${isDraining ? "The drain" : "The move of its shards"} waits for the step <b>${s.step ?? "(hidden)"}</b> of ${s.method} on${" "}
    <${ActorName} kind=${s.kind} actorKey=${s.key} short />, running for ${span(seconds(longestTime))}
    ${count > 1 && `, and for ${plural(count - 1, "other step")}`}.`
}

function State({ member: m }) {
  const { error, data } = useCluster().cluster
  if (error) return html`<${Badge}>${m.name === data.answeredBy && wasDrained(m) ? "drained" : "unknown"}<//>`
  const state = m.state?.replace("MEMBER_STATE_", "")
  return html`<${Badge} tone=${m.load ? (tones[state] ?? "good") : "bad"}>${m.load ? enumName(state) : "not responding"}<//>
    <${OverloadBadge} member=${m} />
    <div class="detail"><${Handoff} member=${m} /></div>
    ${m.reason && html`<div class="detail">${m.reason}</div>`}
    ${(m.load?.unreachable ?? []).map(
      peer => html`<div class="detail bad">
      cannot reach ${peer.name} for ${span(since(peer.since))}: ${peer.error}</div>`,
    )}`
}

const load = (title, value, field, wide) => ({
  title,
  num: true,
  wide,
  by: m => Number(m.load?.[field] ?? -1),
  cell: m => (m.load ? value(m.load[field] ?? 0) : "–"),
})

const columns = drain => [
  {
    title: "Node",
    by: m => m.name,
    cell: m => html`<b>${m.name}</b>
      ${m.leader && html` <${Badge}>leader<//>`}${m.clientOnly && html` <${Badge}>client<//>`}
      ${[m.address, m.gateway && `gateway ${m.gateway}`, m.version && `version ${m.version}`].map(
        text => text && html`<div class="detail">${text}</div>`,
      )}`,
  },
  { title: "State", cell: m => html`<${State} member=${m} />`, style: "breaks" },
  load("Shards", number, "shards"),
  load("Actors", compact, "actors"),
  load("Running", compact, "running"),
  load("Waiting", compact, "queued"),
  load("Heap", bytes, "heapBytes", true),
  load("Goroutines", compact, "goroutines", true),
  { title: "Lease", num: true, wide: true, cell: m => (m.load?.leaseLeft ? span(seconds(m.load.leaseLeft)) : "–") },
  {
    title: "Uptime",
    num: true,
    wide: true,
    by: m => since(m.load?.started),
    cell: m => (m.load?.started ? span(since(m.load.started)) : "–"),
  },
  {
    title: "Actions",
    silent: true,
    cell: m => html`<${Action} needsData=${false} disabled=${m.state === "MEMBER_STATE_DRAINING"} aria-label=${`Drain ${m.name}`}
      onClick=${() => drain(m)}>Drain<//>`,
  },
]

function question(member, { members, answeredBy }) {
  const hosts = members.filter(m => m !== member && !m.clientOnly && m.state === "MEMBER_STATE_ACTIVE")
  return {
    title: `Drain ${member.name}?`,
    text: [
      `The node hands off ${plural(member.load?.shards ?? 0, "shard")} to other nodes, and then stops.`,
      !member.clientOnly && !hosts.length && "No other node is active, so no node will be left to host the actors.",
      "Running workflow steps delay that for up to 5 minutes. They are then cancelled, and run again on another node.",
      member.name === answeredBy && html`<b class="bad">This node serves this page, so you will need the dashboard of another node.</b>`,
      "This cannot be undone. Start the node again to bring it back.",
    ],
    action: `Drain ${member.name}`,
    keep: "Keep running",
    danger: true,
    method: "DrainNode",
    request: { node: member.session },
    done: reply => {
      drained.add(member.session)
      return `${member.name} ${reply.wasDraining ? "is already draining" : "has started draining"}.`
    },
  }
}

const title = (shard, names) =>
  `${shard.kind} shard ${shard.number ?? 0}, epoch ${shard.epoch ?? 0}${
    shard.target ? `, moving to ${names.get(shard.target) ?? shard.target}` : ""
  }`

// Cells draws a square for each shard. A text beside them has the same information for screen readers.
const Cells = ({ shards, names }) =>
  html`<span class="cells" aria-hidden="true">${shards.map(
    s => html`<i key=${s.number ?? 0} class=${s.state} title=${title(s, names)}></i>`,
  )}</span>`

// byOwner returns the shards of each session. A shard that moves appears at both nodes.
function byOwner(shards, moving) {
  const sessions = new Map()
  const put = (session, shard) => {
    if (!sessions.has(session)) sessions.set(session, [])
    sessions.get(session).push(shard)
  }
  const moves = new Map(moving.map(s => [`${s.kind}/${s.number ?? 0}`, s]))
  for (const old of shards) {
    const now = moves.get(`${old.kind}/${old.number ?? 0}`)
    const shard = now ?? { ...old, target: undefined }
    put(shard.owner, { ...shard, state: now ? "leaves" : "" })
    if (now) put(now.target, { ...shard, state: "arrives" })
  }
  return sessions
}

function Shards({ kinds, members, shards, moving }) {
  const names = new Map(members.map(m => [m.session, m.name]))
  const owners = byOwner(shards, moving)
  for (const session of owners.keys()) if (session && !names.has(session)) names.set(session, `former node ${session}`)
  const hosts = [...names].filter(
    ([session]) => owners.has(session) || !members.find(m => m.session === session)?.clientOnly,
  )
  return html`<div class="map">${hosts.map(
    ([session, name]) => html`<div class="host" key=${session}>
    <h3>${name}</h3>
    ${kinds.map(kind => {
      const own = (owners.get(session) ?? []).filter(s => s.kind === kind.name)
      const count = own.filter(s => s.state !== "arrives").length
      return html`<div class="lane" key=${kind.name}><${Kind} name=${kind.name} />
        <span class="num" title=${plural(count, "shard")}>${number(count)}</span>
          <${Cells} shards=${own} names=${names} /></div>`
    })}
  </div>`,
  )}</div>`
}

function Moves({ moving, members }) {
  const name = session => members.find(m => m.session === session)?.name ?? session
  if (!moving.length) return html`<p class="moves quiet">No shards are moving.</p>`
  return html`<p class="moves"><${Badge} tone="warn">${plural(moving.length, "shard")} moving<//> ${moving
    .slice(0, 6)
    .map(
      s =>
        html`<span key=${s.kind + s.number}><${Kind} name=${s.kind} />${" "}
          ${s.number ?? 0}: ${name(s.owner)} → ${name(s.target)}</span>`,
    )}${moving.length > 6 && html`<span>and ${moving.length - 6} more</span>`}</p>`
}

const fewKinds = 4

export function Nodes({ query }) {
  const { cluster } = useCluster()
  // The list of all shards is long, so it is loaded again only when a move begins or ends.
  const map = useCall("GetCluster", { withShards: true }, 30_000)
  const { members = [], kinds = [], shards: moving = [], missing } = cluster.data ?? {}
  const moves = JSON.stringify(moving)
  useEffect(() => {
    if (map.data) map.refresh()
  }, [moves, members.length])
  const [ask, dialog] = useConfirm(cluster.refresh)
  const chosen = query.kind ?? (kinds.length > fewKinds ? kinds[0].name : "")
  const all = map.data?.shards ?? []
  const unowned = kinds.reduce((n, k) => n + (k.shards ?? 0) - (k.owned ?? 0), 0)
  return html`${dialog}
    <${Section} id="nodes" title="Nodes">
      <${Missing} nodes=${missing} />
      <${Table} label="Nodes" columns=${columns(m => ask(question(m, cluster.data)))} rows=${cluster.data && members}
        id=${m => m.session} empty="The cluster has no members." />
    <//>
    <${Overload} members=${members} />
    <${Section} id="shards" title="Shards by owner"
      note=${`Each square is a shard. ${unowned ? `${plural(unowned, "shard")} have never had an actor.` : ""}`}
      actions=${html`<${KindSelect} value=${chosen} all=${kinds.length <= fewKinds && "All types"}
        change=${kind => go(link(["nodes"], { kind }))} />`}>
      <${Problem} of=${map} what="Could not refresh the shard map" />
      <${Moves} moving=${moving} members=${members} />
      ${
        map.data &&
        html`<${Shards} members=${members} moving=${moving}
        kinds=${kinds.filter(k => !chosen || k.name === chosen)}
          shards=${all.filter(s => !chosen || s.kind === chosen)} />`
      }
    <//>`
}
