import { html } from "htm/preact"
import { number, plural, span } from "../format.js"
import { ActorName, Badge, since, stuckAfter } from "../parts.js"

// isStuck reports whether a handler runs, or a call waits, for a long time.
export const isStuck = a => since(a.runningSince) > stuckAfter || since(a.waitingSince) > stuckAfter

// withoutEffects leaves out the actors that wait for another one in the list. The row of that one has their number.
export const withoutEffects = actors => actors?.filter(a => !a.cause)

export const busyColumns = [
  {
    title: "Actor",
    cell: a => html`<${ActorName} kind=${a.kind} actorKey=${a.key} short />
      ${isStuck(a) && html` <${Badge} tone="bad">stuck<//>`}${a.locked && html` <${Badge}>locked<//>`}
      ${a.blocks > 0 && html`<div class="detail bad">blocking ${plural(a.blocks, "actor")}</div>`}
      ${a.remoteShare > 0 && html`<div class="detail bad">Transactions across nodes block it ${Math.round(100 * a.remoteShare)}% of the time.${" "}
        Use a home, or one-way calls.</div>`}
      ${a.waitsFor && html`<div class="detail">waiting for <${ActorName} kind=${a.waitsFor.kind} actorKey=${a.waitsFor.key} short /></div>`}`,
  },
  {
    title: "Running",
    by: a => since(a.runningSince),
    cell: a => (a.running ? html`${a.running} <span class="quiet">${span(since(a.runningSince))}</span>` : "–"),
  },
  { title: "Waiting", num: true, by: a => a.queued, cell: a => number(a.queued) },
  {
    title: "Longest wait",
    num: true,
    by: a => since(a.waitingSince),
    cell: a => (a.waitingSince ? span(since(a.waitingSince)) : "–"),
  },
  { title: "Node", wide: true, cell: a => a.node },
]
