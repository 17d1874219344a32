import { html } from "htm/preact"
import { useConfirm } from "../confirm.js"
import { useCall } from "../data.js"
import { enumName, keyText, number, plural, rate, seconds, span } from "../format.js"
import { go, link } from "../route.js"
import { Action, ActorName, Badge, Kind, KindSelect, List, Section, Table } from "../parts.js"

// changes has the name of each button in a row, the names of the two buttons in its dialog, and the effect.
const changes = {
  RETRY: ["Retry", "Retry element", "Do not retry", "The first failing element is retried as soon as the rate limit allows."],
  SKIP: ["Skip", "Skip element", "Keep element", "The first failing element becomes a non-blocking dead letter. Later elements overtake it."],
  PAUSE: ["Pause", "Pause queue", "Keep running", "No new runs start. Runs in progress continue, and the queue still accepts elements."],
  RESUME: ["Resume", "Resume queue", "Keep paused", "The queue starts processing again."],
}

function change(queue, to) {
  const [verb, action, keep, effect] = changes[to]
  const { kind, key, method } = queue
  // The change is only for the element that the operator has seen.
  const element = to === "RETRY" || to === "SKIP" ? queue.failingElement : undefined
  return {
    title: `${verb}: ${element ? `element ${element} of ` : ""}the queue ${method} of ${keyText(key)}?`,
    text: [effect, `The queue has ${plural(queue.length ?? 0, "element")}.`, element && queue.error],
    action,
    keep,
    danger: to === "SKIP",
    method: "ChangeQueue",
    request: { kind, key, method, element, change: `QUEUE_CHANGE_${to}` },
    once: element && JSON.stringify(["queue", kind, key, method, element, to]),
    done: reply => (reply.changed ? `${verb}: done.` : "Nothing was done because the queue changed in the meantime."),
  }
}

const clear = ({ kind, key, method, waiting }) => ({
  title: `Clear: the queue ${method} of ${keyText(key)}?`,
  text: [
    `This deletes the ${plural(waiting.count, "waiting element")} that the page has shown, and cannot be undone.`,
    "Later elements, started workflows and dead letters are kept.",
  ],
  action: `Delete ${plural(waiting.count, "element")}`,
  keep: "Keep elements",
  danger: true,
  method: "ChangeQueue",
  request: { kind, key, method, shown: waiting, change: "QUEUE_CHANGE_CLEAR" },
  once: JSON.stringify(["queue", kind, key, method]),
  done: reply => `${plural(reply.deleted ?? 0, "element")} deleted.`,
})

function Actions({ queue: q, ask }) {
  const possible = { RETRY: q.failingElement, SKIP: q.failingElement, PAUSE: !q.paused, RESUME: q.paused }
  const hasWaiting = Number(q.waiting?.count ?? 0) > 0
  return html`<span class="buttons">
    ${Object.keys(changes)
      .filter(to => possible[to])
      .map(to => html`<${Action} key=${to} onClick=${() => ask(change(q, to))}>${changes[to][0]}<//>`)}
    ${hasWaiting && html`<${Action} onClick=${() => ask(clear(q))}>Clear<//>`}
  </span>`
}

export const queueStatus = status => enumName(status, "QUEUE_STATUS_")

const tones = { blocked: "bad", failing: "bad", paused: "warn", running: "good" }

function Status({ of: q }) {
  const status = queueStatus(q.status)
  const isFull = q.rules?.maxLength && Number(q.length ?? 0) >= q.rules.maxLength
  const details = [
    q.failingElement && `element ${q.failingElement}, ${plural(q.attempts ?? 0, "failed run")}`,
    q.nextRunIn && `next run in ${span(seconds(q.nextRunIn))}`,
  ].filter(Boolean)
  return html`<${Badge} tone=${tones[status]}>${status}<//>
    ${q.paused && status !== "paused" && html` <${Badge} tone="warn">paused<//>`}${isFull && html` <${Badge} tone="warn">full<//>`}
    ${q.error && ` ${q.error}`}${details.length > 0 && html`<div class="detail">${details.join(", ")}</div>`}`
}

const limit = ({ rateCount, ratePer } = {}) =>
  rateCount && html`<div class="detail">at most ${number(rateCount)} in ${span(seconds(ratePer))}</div>`

const figures = [
  { title: "Length", num: true, by: q => Number(q.length ?? 0), cell: q => number(q.length) },
  { title: "Oldest", num: true, by: q => seconds(q.age), cell: q => (q.age ? span(seconds(q.age)) : "–") },
  { title: "Runs/s", num: true, by: q => q.runsPerSecond ?? 0, cell: q => html`${rate(q.runsPerSecond)}${limit(q.rules)}` },
]

const status = { title: "Status", style: "breaks", cell: q => html`<${Status} of=${q} />` }

// queueColumns returns the columns of a table of queues, without their actors.
export const queueColumns = ask => [
  { title: "Method", cell: q => html`<b>${q.method}</b>` },
  status,
  ...figures,
  { title: "Actions", silent: true, cell: q => html`<${Actions} queue=${q} ask=${ask} />` },
]

const withActors = ask => [
  { title: "Actor", cell: q => html`<${ActorName} kind=${q.kind} actorKey=${q.key} short />` },
  ...queueColumns(ask),
]

const totalColumns = [
  { title: "Actor type", cell: t => html`<${Kind} name=${t.kind} />` },
  { title: "Method", cell: t => html`<b>${t.method}</b>` },
  status,
  { title: "Queues", num: true, by: t => Number(t.queues), cell: t => number(t.queues) },
  ...figures,
]

const idOf = q => q.key && JSON.stringify([q.kind, q.key, q.method])
const countOf = list => (list.data?.totals ?? []).reduce((n, t) => n + Number(t.queues), 0)

// hasFailing reports whether a list of queues has the failures of a method, which then need no row of their own.
export const hasFailing = (list, { kind, method }) =>
  list.data?.queues?.some(q => q.kind === kind && q.method === method && q.attempts > 0)

// UrgentQueues shows the first queues of a list, if there are any.
export function UrgentQueues({ list }) {
  const [ask, dialog] = useConfirm(list.refresh)
  if (!list.data?.queues?.length) return dialog
  return html`${dialog}<${Section} id="queues" title="Queues" note=${`${number(countOf(list))} in total, most urgent first.`}
    actions=${html`<a href="#/queues">All queues</a>`}>
    <${List} of=${list} label="Queues" columns=${withActors(ask)} rows=${list.data.queues} id=${idOf} />
  <//>`
}

export function Queues({ query: { kind } }) {
  const list = useCall("ListQueues", { kind, limit: 100 }, 5000)
  const [ask, dialog] = useConfirm(list.refresh)
  const shown = list.data?.queues?.length ?? 0
  return html`${dialog}<${Section} id="queues" title="Queues" note="Blocked queues first, then paused, failing and oldest."
      actions=${html`<${KindSelect} value=${kind} change=${kind => go(link(["queues"], { kind }))} />`}>
      <${List} of=${list} label="Queues" columns=${withActors(ask)} rows=${list.data?.queues} id=${idOf}
        empty="All queues are empty, and none is paused or blocked." />
      ${countOf(list) > shown && html`<p class="detail">Showing ${number(shown)} of ${number(countOf(list))} queues.</p>`}
    <//>
    ${
      shown > 0 &&
      html`<${Section} id="totals" title="All queues by method">
        <${Table} label="All queues by method" columns=${totalColumns} rows=${list.data.totals} id=${t => t.kind + t.method + t.status} />
      <//>`
    }`
}
