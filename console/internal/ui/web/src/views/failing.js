import { html } from "htm/preact"
import { useState } from "preact/hooks"
import { useCall } from "../data.js"
import { number } from "../format.js"
import { link } from "../route.js"
import { ActorName, Ago, Missing, Problem, Section, Table, useCluster } from "../parts.js"
import { isProcess } from "./processes.js"
import { hasFailing } from "./queues.js"

const mostReasons = 8

// sortOf returns the first words of an error, without those that differ between errors with one reason.
const sortOf = (m, length) =>
  (m.error ?? "")
    .split(/[^\p{L}\p{N}]+/u)
    .filter(word => word && word !== m.key && !/\p{N}/u.test(word))
    .slice(0, length)
    .join(" ")

function groupBy(list, name) {
  const groups = new Map()
  for (const x of list) groups.set(name(x), [...(groups.get(name(x)) ?? []), x])
  return [...groups.values()]
}

// byReason groups the failures of a method like cajun waiting. With too many groups, it compares fewer words.
function byReason(failures, length = 64) {
  const groups = groupBy(failures, m => sortOf(m, length))
  return groups.length > mostReasons ? byReason(failures, length >> 1) : groups
}

// Actors names the first actor of a group. The others are behind a link to their workflows, or else behind a button.
function Actors({ of: [first, ...rest] }) {
  const kinds = useCluster().cluster.data?.kinds ?? []
  const [isOpen, setOpen] = useState(false)
  const name = key => html`<${ActorName} kind=${first.kind} actorKey=${key} short />`
  const others = [...new Set(rest.map(m => m.key))].filter(key => key !== first.key)
  const more = `and ${number(others.length)} more`
  if (!others.length) return name(first.key)
  if (isOpen) return [first.key, ...others].map(key => html`<div>${name(key)}</div>`)
  if (!isProcess(kinds, first)) return html`${name(first.key)} <button onClick=${() => setOpen(true)}>${more}</button>`
  const status = first.isStopped ? "STOPPED" : first.attempts && "FAILING"
  return html`${name(first.key)} <a href=${link(["processes"], { kind: first.kind, status })}>${more}</a>`
}

const actorColumn = { title: "Actor", cell: all => html`<${Actors} of=${all} />` }

const columns = [
  actorColumn,
  { title: "Method", cell: ([first]) => first.method },
  { title: "Waiting", num: true, cell: all => number(all.reduce((n, m) => n + (m.count ?? 0) + (m.leftOut ?? 0), 0)) },
  { title: "First failure", wide: true, cell: ([first]) => html`<${Ago} time=${first.since} />` },
  { title: "Error", style: "breaks", cell: ([first]) => first.error },
]

const count = (title, field) => ({ title, num: true, cell: work => number(Number(work[field] ?? 0)) })

const unservedColumns = [
  { title: "Actor type", style: "breaks", cell: work => work.kind },
  { title: "Method or data", cell: work => work.method || work.data || "" },
  count("Actors", "actors"),
  count("Messages", "messages"),
  count("Timers", "timers"),
  count("Queued", "queued"),
  count("Workflows", "processes"),
  count("Dead letters", "deadLetters"),
]

// Unserved shows the stored work and data that no running node can serve.
function Unserved({ rows }) {
  if (!rows.length) return null
  const note = "No running node can serve these. Deploy a version that declares them, or add the old name as an alias after a rename. cajun drop deletes retired data."
  return html`<${Section} id="unserved" title="Orphaned work and data" note=${note}>
    <${Table} label="Orphaned work and data" columns=${unservedColumns} rows=${rows} />
  <//>`
}

const stalledColumns = [
  { title: "Work", cell: work => work.work },
  { title: "For", style: "breaks", cell: work => work.subject ?? "" },
  { title: "Node", cell: work => work.node },
  { title: "First failure", wide: true, cell: work => html`<${Ago} time=${work.since} />` },
  { title: "Error", style: "breaks", cell: work => work.error ?? "" },
]

// Stalled shows the background work of nodes that keeps failing.
function Stalled({ rows }) {
  if (!rows.length) return null
  return html`<${Section} id="stalled" title="Stalled background work" note="Nodes keep retrying. Calls may still succeed.">
    <${Table} label="Stalled background work" columns=${stalledColumns} rows=${rows} />
  <//>`
}

const slowColumns = [
  actorColumn,
  { title: "Workflow", cell: ([first]) => first.method },
  { title: "Step", style: "breaks", cell: ([first]) => html`<b>${first.step ?? "(hidden)"}</b>` },
  { title: "Steps", num: true, cell: all => number(all.length) },
  { title: "Started", cell: ([first]) => html`<${Ago} stored time=${first.since} />` },
  { title: "Node", cell: ([first]) => first.node },
]

// Slow shows the steps that have run for long, with one row for those of a method that have similar names.
function Slow({ steps }) {
  if (!steps.length) return null
  const note = "Running for more than a minute. A step that hangs ends with its timeout, and delays drains until then."
  return html`<${Section} id="slow-steps" title="Slow workflow steps" note=${note}>
    <${Table} label="Slow workflow steps" columns=${slowColumns} rows=${byMethodAndReason(steps.map(s => ({ ...s, error: s.step })))} />
  <//>`
}

// Failing shows what no node can serve, what hangs, and what fails.
export function Failing({ queues }) {
  const list = useCall("ListFailingMessages", {}, 15_000)
  const reply = list.data
  const known = useCluster().cluster.data?.missing ?? [] // the overview names these already
  return html`<${Problem} of=${list} what="Could not look for failing work" />
    <${Missing} nodes=${reply?.missing?.filter(node => !known.includes(node))} />
    <${Slow} steps=${reply?.slowSteps ?? []} />
    <${Unserved} rows=${reply?.unserved ?? []} />
    <${Stalled} rows=${reply?.stalled ?? []} />
    <${Stopped} messages=${reply?.messages ?? []} />
    <${Failed} messages=${reply?.messages ?? []} queues=${queues} />`
}

const byMethodAndReason = messages => groupBy(messages, m => `${m.kind} ${m.method}`).flatMap(method => byReason(method))

// Stopped shows the processes whose code differs from their stored steps.
function Stopped({ messages }) {
  const stopped = messages.filter(m => m.isStopped)
  if (!stopped.length) return null
  const note = "Their code differs from their recorded steps. They resume when it matches again."
  return html`<${Section} id="stopped" title="Stopped workflows" note=${note}>
    <${Table} label="Stopped workflows" columns=${columns.filter(c => c.title !== "First failure")} rows=${byMethodAndReason(stopped)} />
  <//>`
}

// Failed shows the messages and processes whose handlers have failed, with one row for each reason. It leaves out
// the methods whose failures the list of queues shows.
function Failed({ messages, queues }) {
  const failed = messages.filter(m => m.attempts > 0 && !hasFailing(queues, m))
  if (!failed.length) return null
  const rows = byMethodAndReason(failed)
  return html`<${Section} id="failing" title="Failing messages and workflows" note="These are being retried.">
    <${Table} label="Failing messages and workflows" columns=${columns} rows=${rows} />
  <//>`
}
