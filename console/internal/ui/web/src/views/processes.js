import { html } from "htm/preact"
import { useRef } from "preact/hooks"
import { call, clusterNow } from "../api.js"
import { useCall } from "../data.js"
import { keyText, number, plural, span, split } from "../format.js"
import { go, link } from "../route.js"
import { Action, ActorName, Ago, Badge, KindSelect, List, Section, Until, since, useCluster, usePages } from "../parts.js"
import { queueStatus } from "./queues.js"

// changes has the name of each button on the page, that of its dialog's other button, and the effect.
const changes = {
  RETRY: ["Retry now", "Do not retry", "The workflow resumes at the failed step."],
  ALLOW_STEPS: ["Allow new steps", "Keep stopped", "The workflow runs all steps that were added at points it has already passed, so they run late. If it stopped before its compensations, it skips those missing from its code."],
  SKIP_WAIT: ["Skip wait", "Keep waiting", "The workflow's next wait ends as if it had timed out."],
  COMPENSATE: ["Cancel and compensate", "Keep workflow", "The workflow starts no new attempts, and ends when its compensations have run."],
  CANCEL: ["Cancel without compensation", "Keep workflow", "The workflow ends for good, and its compensations do not run. A running step may already have taken effect."],
}

const change = ({ kind, key, id, method }, to) => {
  const [action, keep, effect] = changes[to]
  return {
    title: `${action}: workflow ${method} (ID ${id}) of ${keyText(key)}?`,
    text: [effect],
    action,
    keep,
    danger: to === "CANCEL" || to === "COMPENSATE",
    method: "ChangeProcess",
    request: { kind, key, id, change: `PROCESS_CHANGE_${to}` },
    once: JSON.stringify(["process", kind, key, id, to]),
    done: reply => (reply.found ? `${action}: done.` : `Workflow ${method} has already ended.`),
  }
}

const isAhead = time => since(time, clusterNow) < 0

export function ProcessActions({ of: p, ask }) {
  if (!p || p.ended) return html`<span></span>`
  const possible = {
    RETRY: p.status === "STATUS_DEAD" || isAhead(p.nextRun) || p.steps?.some(s => s.nextAttempt),
    ALLOW_STEPS: p.canAllowSteps,
    SKIP_WAIT: p.canSkipWait,
    COMPENSATE: !p.cancelled,
    CANCEL: true,
  }
  return html`<span class="buttons">
    ${Object.keys(changes)
      .filter(to => possible[to])
      .map(to => html`<${Action} onClick=${() => ask(change(p, to))}>${changes[to][0]}<//>`)}
  </span>`
}

export const timelineLink = p => link(["processes", p.kind, p.key], { id: p.number })

// ProcessName links to the timeline of a process.
export const ProcessName = ({ of: p }) =>
  p.key && p.number ? html`<a href=${timelineLink(p)}><b>${p.method}</b></a>` : html`<b>${p.method}</b>`

const statuses = {
  RUNNING: ["good", "running"],
  WAITING: ["", "waiting"],
  QUEUED: ["", "queued"],
  HELD: ["warn", "held"],
  FAILING: ["bad", "failing"],
  STOPPED: ["bad", "stopped"],
  CANCELLING: ["warn", "cancelling"],
  DEAD: ["bad", "dead letter"],
  ENDED: ["", "ended"],
  CANCELLED: ["warn", "cancelled"],
}

// word returns the value of an enum without its first word.
export const word = (value = "") => `${value}`.replace(/^\w+?_/, "")

// slowAfter is the time in seconds after which a running step is marked, as in the overview.
const slowAfter = 60

const runTime = step => (word(step.status) === "RUNNING" ? since(step.began, clusterNow) : 0)

export function ProcessNow({ of: p }) {
  const [tone, text] = statuses[word(p.status)] ?? ["", p.status]
  const longest = Math.max(0, ...(p.steps ?? []).map(runTime))
  const isSlow = p.status === "STATUS_RUNNING" && longest > slowAfter
  return html`<${Badge} tone=${isSlow ? "warn" : tone}>${text}<//>
    ${isSlow && ` in one step for ${span(longest)}`}
    ${p.heldBy && ` Its queue is ${queueStatus(p.heldBy)}.`}
    ${p.ended && html` <${Ago} stored time=${p.ended} />${p.error && ` with an error: ${p.error}`}`}
    ${p.status === "STATUS_STOPPED" ? ` ${p.error ?? ""}` : p.attempts > 0 && html` ${number(p.attempts)} × ${p.error}${isAhead(p.nextRun) && html`, next run <${Until} time=${p.nextRun} />`}`}`
}

function stepText(s) {
  const text = { TIME_OVER: "timed out", NOT_NEEDED: "not needed", UNFINISHED: "unfinished", RUNNING: "running" }
  const status = word(s.status)
  if (status === "FAILED") return html`<${Badge} tone="bad">failed<//> ${s.error}`
  if (status === "NOT_NEEDED" && s.type === "TYPE_STEP") return "cancelled; it may have taken effect"
  if (status === "DONE") return html`done <${Ago} stored time=${s.ended} />`
  if (status === "FAILING") {
    const next = s.nextAttempt && html`, next attempt <${Until} time=${s.nextAttempt} />`
    return html`<${Badge} tone="bad">failing<//> ${s.failures} × ${s.latestError}${next}`
  }
  if (text[status] || !s.due) return text[status] ?? "waiting"
  if (s.due.startsWith("2262-04-11T23:47:16")) return "waiting, no timeout" // the last time that nodes can store
  return html`waiting, deadline <${Until} time=${s.due} />`
}

export const StepNow = ({ of: s }) => html`${s.isCompensation && html`<${Badge} tone="warn">compensation<//> `}${stepText(s)}
  ${s.failures > 0 && word(s.status) !== "FAILING" && `, after ${plural(s.failures, "failed attempt")}`}
  ${s.child && html` · ${s.child.method} of <${ActorName} kind=${s.child.kind} actorKey=${s.child.key} short />`}`

const columns = [
  { title: "Actor", cell: p => html`<${ActorName} kind=${p.kind} actorKey=${p.key} short />` },
  { title: "Workflow", cell: p => html`<${ProcessName} of=${p} />` },
  { title: "Version", num: true, cell: p => String(p.version ?? 0) },
  { title: "Started", by: p => p.started, cell: p => html`<${Ago} stored time=${p.started} />` },
  { title: "Steps", style: "cut", cell: p => p.steps?.map(s => s.name ?? "(hidden)").join(", ") },
  { title: "Status", style: "breaks", cell: p => html`<${ProcessNow} of=${p} />` },
]

// countedPages bounds the pages of the list that one count reads.
const countedPages = 10

// count returns a row for each method and version of a kind, with the numbers of its open processes by status.
async function count(request, signal) {
  const rows = new Map()
  let [pageToken, isPartial] = ["", false]
  for (let pages = 0; pages === 0 || (pageToken && pages < countedPages); pages++) {
    const page = await call("ListProcesses", { ...request, pageSize: 1000, pageToken }, signal)
    for (const { method, version = 0, status } of page.processes ?? []) {
      const id = `${method} ${version}`
      const row = rows.get(id) ?? { id, method, version }
      row[word(status)] = (row[word(status)] ?? 0) + 1
      rows.set(id, row)
    }
    pageToken = page.nextPageToken
    isPartial ||= Boolean(page.skipped)
  }
  const sorted = [...rows.values()].sort((x, y) => x.method.localeCompare(y.method) || x.version - y.version)
  return { rows: sorted, isPartial: isPartial || Boolean(pageToken) }
}

function Counts({ kind }) {
  const counts = useCall(count, { kind }, 30_000)
  const rows = counts.data?.rows
  const filtered = status => link(["processes"], { kind, status: /QUEUED|HELD/.test(status) ? "QUEUED,HELD" : status })
  const columns = [
    { title: "Workflow", cell: r => html`<b>${r.method}</b>` },
    { title: "Version", num: true, cell: r => String(r.version) },
    ...Object.entries(statuses)
      .filter(([status]) => !/ENDED|CANCELLED/.test(status))
      .map(([status, [, text]]) => ({
        title: text[0].toUpperCase() + text.slice(1),
        num: true,
        cell: r => (r[status] ? html`<a href=${filtered(status)}>${number(r[status])}</a>` : "–"),
      })),
  ]
  const note = counts.data?.isPartial && "Not all actors are counted. Run cajun processes versions for the totals."
  return html`<${Section} id="counts" title=${`Open workflows of ${split(kind)[1]}`} note=${note}>
    <${List} of=${counts} label="Counts" columns=${columns} rows=${rows} empty="No open workflows." />
  <//>`
}

function ProcessesOf({ kind, status }) {
  const [pageToken, pages] = usePages(kind + status)
  const wanted = status ? status.split(",").map(s => `STATUS_${s}`) : []
  const list = useCall("ListProcesses", { kind, statuses: wanted, pageToken }, 30_000)
  const next = list.data?.nextPageToken
  return html`<${List} of=${list} label="Workflows" columns=${columns} rows=${list.data?.processes}
      empty=${next || pageToken ? "No matching workflows among the actors on this page." : "No matching workflows."} />
    ${list.data?.skipped?.map(a => html`<p><${Badge} tone="bad">unreadable<//> ${keyText(a.key)} ${a.error}</p>`)}
    ${pages(next)}`
}

// filters has the statuses of each choice, with its text.
const filters = [
  ["", "open"],
  ...Object.entries(statuses)
    .filter(([name]) => name !== "HELD")
    .map(([name, [, text]]) => (name === "QUEUED" ? ["QUEUED,HELD", "queued or held"] : [name, text])),
]

// isProcess reports whether the method of a failure or a step is a process.
export const isProcess = (kinds, { kind, method }) => kinds.some(k => k.name === kind && k.processes?.includes(method))

// Processes opens on a kind whose processes have trouble, and otherwise on the first one with processes. It then stays there.
export function Processes({ query }) {
  const kinds = useCluster().cluster.data?.kinds
  const first = useRef()
  const isChosen = Boolean(query.kind || first.current)
  const trouble = useCall(async (request, signal) => (request.isChosen ? {} : call("ListFailingMessages", {}, signal)), { isChosen }, 60_000)
  if (!isChosen && kinds && (trouble.data || trouble.error)) {
    const { messages = [], slowSteps = [] } = trouble.data ?? {}
    const urgent = [...messages, ...slowSteps].find(work => isProcess(kinds, work))
    first.current = urgent?.kind ?? (kinds.find(k => k.hasProcesses) ?? kinds[0]).name
  }
  return html`<${OfKind} kind=${query.kind ?? first.current} status=${query.status ?? ""} />`
}

function OfKind({ kind, status }) {
  const show = other => go(link(["processes"], { kind, status, ...other }))
  const selects = html`<${KindSelect} value=${kind} all="" change=${kind => show({ kind })} />
    <label>Status <select value=${status} onChange=${e => show({ status: e.target.value })}>
      ${filters.map(([value, text]) => html`<option value=${value}>${text}</option>`)}
    </select></label>`
  return html`${kind && html`<${Counts} kind=${kind} />`}
  <${Section} id="processes" title="Workflows" actions=${selects}>
    ${kind && html`<${ProcessesOf} kind=${kind} status=${status} />`}
  <//>`
}
