import { html } from "htm/preact"
import { useConfirm } from "../confirm.js"
import { useCall } from "../data.js"
import { date, keyText, seconds, span } from "../format.js"
import { go, link } from "../route.js"
import { Action, List, ActorName, Badge, KindSelect, Section, Until, useCluster, usePages } from "../parts.js"

// changes has the name of each button in a row, the names of the two buttons in its dialog, and the effect.
const changes = {
  PAUSE: ["Pause", "Pause timer", "Keep running", "The timer does not fire until you resume it, even if the application sets it again."],
  RESUME: ["Resume", "Resume timer", "Keep paused", "If the timer is overdue, it fires immediately, once for all missed times. To avoid that, skip it first."],
  SKIP: ["Skip", "Skip this call", "Keep this call", "The timer skips this call, and all that are overdue."],
  RUN: ["Run now", "Run timer now", "Do not run", "The timer fires immediately. Any later calls stay on schedule."],
  REMOVE: ["Remove", "Remove timer", "Keep timer", "The timer is removed, with its calls that wait in a queue. Only the application can set it again."],
}

const change = (timer, to) => {
  const [verb, action, keep, effect] = changes[to]
  const { kind, key, name } = timer
  const addsUp = to === "SKIP" || to === "RUN"
  const removesOnlyCall = !timer.interval && (addsUp || to === "REMOVE")
  const due = to === "SKIP" || removesOnlyCall ? timer.due : undefined
  return {
    title: `${verb}: the timer ${name} of ${keyText(key)}?`,
    text: [
      due && `Its call of ${timer.method} is due at ${date(due)}.`,
      effect,
      addsUp && removesOnlyCall && "That is its only call, so the timer is removed.",
    ],
    action,
    keep,
    danger: to === "REMOVE" || to === "SKIP",
    method: "ChangeTimer",
    request: { kind, key, name, due, change: `TIMER_CHANGE_${to}` },
    once: addsUp && JSON.stringify(["timer", kind, key, name, to]),
    done: reply => (reply.found ? `${verb}: done.` : `${keyText(key)} no longer has the timer ${name}.`),
  }
}

const Actions = ({ timer, ask }) => html`<span class="buttons">
  ${[timer.paused ? "RESUME" : "PAUSE", "SKIP", "RUN", "REMOVE"].map(
    to => html`<${Action} onClick=${() => ask(change(timer, to))}>${changes[to][0]}<//>`,
  )}
</span>`

// timerColumns returns the columns of a table of timers, without their actors.
export const timerColumns = ask => [
  { title: "Timer", cell: t => html`<b>${t.name ?? "(hidden)"}</b> ${t.paused && html`<${Badge} tone="warn">paused<//>`}` },
  { title: "Method", cell: t => t.method },
  { title: "Due", by: t => t.due, cell: t => html`<${Until} time=${t.due} isHeld=${t.paused} />` },
  { title: "Repeats", cell: t => t.calendar || (t.interval ? `every ${span(seconds(t.interval))}` : "once") },
  { title: "Actions", silent: true, cell: t => html`<${Actions} timer=${t} ask=${ask} />` },
]

function TimersOf({ kind }) {
  const [pageToken, pages] = usePages(kind)
  const list = useCall("ListTimers", { kind, pageSize: 100, pageToken }, 15_000)
  const [ask, dialog] = useConfirm(list.refresh)
  const columns = [
    { title: "Actor", cell: t => html`<${ActorName} kind=${t.kind} actorKey=${t.key} short />` },
    ...timerColumns(ask),
  ]
  return html`${dialog}<${List} of=${list} label="Timers" columns=${columns} rows=${list.data?.timers}
      id=${t => t.key && JSON.stringify([t.key, t.name])} empty="No timers for this actor type." />
    ${pages(list.data?.nextPageToken)}`
}

export function Timers({ query }) {
  const { cluster } = useCluster()
  const kind = query.kind ?? cluster.data?.kinds?.[0]?.name
  const select = html`<${KindSelect} value=${kind} all="" change=${name => go(link(["timers"], { kind: name }))} />`
  return html`<${Section} id="timers" title="Timers" actions=${select}>
    ${kind && html`<${TimersOf} kind=${kind} />`}
  <//>`
}
