import { html } from "htm/preact"
import { useCall } from "../data.js"
import { keyText, seconds, span } from "../format.js"
import { go, link } from "../route.js"
import { List, ActorName, Badge, KindSelect, Section, Until, useCluster, useConfirm, usePages } from "../parts.js"

const changes = {
  PAUSE: ["Pause", "The timer does not fire until you resume it, even if the application sets it again."],
  RESUME: ["Resume", "If the timer is overdue, it fires immediately, once for all missed times. To avoid that, skip it first."],
  SKIP: ["Skip", "The timer skips its next or overdue call. A one-shot timer is removed."],
  RUN: ["Run now", "The timer fires immediately. Later calls stay on schedule. A one-shot timer is removed."],
  REMOVE: ["Remove", "The timer is removed, with its calls that wait in a queue. Only the application can set it again."],
}

const change = (timer, to) => {
  const [action, effect] = changes[to]
  const { kind, key, name } = timer
  return {
    title: `${action}: the timer ${name} of ${keyText(key)}?`,
    text: [effect],
    action,
    danger: to === "REMOVE",
    method: "ChangeTimer",
    request: { kind, key, name, change: `TIMER_CHANGE_${to}` },
    done: reply => (reply.found ? `${action}: done.` : `${keyText(key)} no longer has the timer ${name}.`),
  }
}

const Actions = ({ timer, ask }) => html`<span class="buttons">
  ${[timer.paused ? "RESUME" : "PAUSE", "SKIP", "RUN", "REMOVE"].map(
    to => html`<button disabled=${!timer.key} title=${timer.key ? undefined : "You do not have permission to view keys."}
      onClick=${() => ask(change(timer, to))}>${changes[to][0]}</button>`,
  )}
</span>`

// timerColumns returns the columns of a table of timers, without their actors.
export const timerColumns = ask => [
  { title: "Timer", cell: t => html`<b>${t.name}</b> ${t.paused && html`<${Badge} tone="warn">paused<//>`}` },
  { title: "Method", cell: t => t.method },
  { title: "Due", by: t => t.due, cell: t => html`<${Until} time=${t.due} />` },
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
  const kind = query.kind ?? useCluster().cluster.data?.kinds?.[0]?.name
  const select = html`<${KindSelect} value=${kind} all="" change=${name => go(link(["timers"], { kind: name }))} />`
  return html`<${Section} id="timers" title="Timers" actions=${select}>
    ${kind && html`<${TimersOf} kind=${kind} />`}
  <//>`
}
