import { html } from "htm/preact"
import { change } from "../api.js"
import { useConfirm } from "../confirm.js"
import { useCall } from "../data.js"
import { date, keyText, number, plural, split } from "../format.js"
import { go, link } from "../route.js"
import { Action, List, ActorName, Ago, Badge, KindSelect, Notice, Section, Until, Value, useCluster, usePages } from "../parts.js"

const twice = "A handler may have run even though the sender got no response. In that case, the call takes effect twice."
const blocked = "While a message is retried, the later messages of its sender to that actor wait. Fix the cause, or discard the message."

// inPages makes requests until all selected dead letters are changed. The reply has the sum of one field.
const inPages = field => async (method, request) => {
  let sum = 0
  let pageToken
  do {
    const reply = await change(method, { ...request, inPages: true, pageToken })
    sum += reply[field] ?? 0
    pageToken = reply.nextPageToken
  } while (pageToken)
  return { [field]: sum }
}

// A choice has the selection of a request, and the letters that the page shows of it. name stands for it in titles, and short in
// buttons. details describes it. With hasMore, it has letters on other pages.
const resend = ({ selection, letters, name, short, details, hasMore }) => ({
  title: `Resend ${name}?`,
  text: [details, "The cluster retries immediately. A workflow resumes at its failed step.", (hasMore || letters.some(l => l.maybeExecuted)) && twice],
  action: `Resend ${short}`,
  keep: "Do not resend",
  method: "ResendDeadLetters",
  send: inPages("resent"),
  request: { selection },
  done: reply => `${plural(reply.resent ?? 0, "dead letter")} resent.`,
})

const discard = ({ selection, letters, name, short, details, hasMore }) => ({
  title: `Discard ${name}?`,
  text: [
    details,
    (hasMore || letters.some(l => !l.isProcess)) && "A discarded message is never delivered.",
    letters.some(l => l.blocksSender) && "The later messages of its sender then go on.",
    (hasMore || letters.some(l => l.isProcess)) && "A discarded workflow is cancelled, and its compensations do not run.",
    "This cannot be undone.",
  ],
  action: `Discard ${short}`,
  keep: "Keep",
  danger: true,
  method: "DiscardDeadLetters",
  send: inPages("discarded"),
  request: { selection },
  done: reply => `${plural(reply.discarded ?? 0, "dead letter")} discarded.`,
})

const receiver = l => `${split(l.toKind)[1]} / ${keyText(l.toKey) || "(hidden key)"}`

const Request = ({ of: l }) => l.request && html`<${Value} of=${l.request} missing="its type is unknown" />`

function Actions({ letter: l, ask }) {
  const short = l.isProcess ? "workflow" : "message"
  const choice = {
    selection: { kind: l.kind, key: l.key, id: l.id },
    letters: [l],
    name: `the ${short} ${l.method} (ID ${l.id}) ${l.isProcess ? "of" : "to"} ${receiver(l)}`,
    short,
    details: l.request && html`<${Request} of=${l} />`,
  }
  return html`<span class="buttons">
    <${Action} onClick=${() => ask(resend(choice))}>Resend<//>
    <${Action} onClick=${() => ask(discard(choice))}>Discard<//>
  </span>`
}

const columns = ask => [
  {
    title: "Stored by",
    cell: l => html`<${ActorName} kind=${l.kind} actorKey=${l.key} short /><div class="detail">ID ${l.id}</div>`,
  },
  {
    title: "Call",
    style: "breaks",
    cell: l => html`<b>${l.method}</b> ${l.isProcess ? html`<${Badge}>workflow<//>` : `to ${receiver(l)}`}<${Request} of=${l} />`,
  },
  {
    title: "Error",
    style: "breaks",
    cell: l => html`${l.error}${l.maybeExecuted && html` <${Badge} tone="warn">may have run<//>`}
      ${l.blocksQueue && html` <${Badge} tone="bad">blocks its queue<//>`}
      ${l.blocksSender && html` <${Badge} tone="bad">blocks its sender<//>`}`,
  },
  { title: "Attempts", num: true, by: l => l.attempts, cell: l => number(l.attempts) },
  { title: "Since", by: l => l.since, cell: l => html`<${Ago} stored time=${l.since} />` },
  { title: "Next attempt", by: l => l.nextAttempt, cell: l => html`<${Until} time=${l.nextAttempt} />` },
  { title: "Actions", silent: true, cell: l => html`<${Actions} letter=${l} ask=${ask} />` },
]

// tableOf returns the fields of a Table of dead letters.
export const tableOf = ask => ({
  label: "Dead letters",
  columns: columns(ask),
  id: l => l.key && `${l.kind}/${l.key}/${l.id}`,
})

const Method = ({ query, set }) => {
  const { kinds = [] } = useCluster().cluster.data ?? {}
  const methods = [...new Set(kinds.flatMap(k => k.methods ?? []))].sort()
  return html`<label>Method <select onChange=${e => set({ method: e.target.value })}>
    <option value="">All methods</option>
    ${methods.map(name => html`<option value=${name} selected=${name === query.method}>${name}</option>`)}
  </select></label>`
}

export function DeadLetters({ query }) {
  const filter = { kind: query.kind, key: query.key, method: query.method }
  const [pageToken, pages] = usePages(JSON.stringify(filter))
  const list = useCall("ListDeadLetters", { ...filter, pageSize: 100, pageToken, count: !query.method, withRequests: true }, 10_000)
  const [ask, dialog] = useConfirm(list.refresh)
  const letters = list.data?.deadLetters ?? []
  const total = Number(list.data?.total ?? 0)
  const set = change => go(link(["dead-letters"], { ...query, ...change }))
  const hasMore = Boolean(pageToken || list.data?.nextPageToken)
  const count = hasMore ? total : letters.length // 0 if it is unknown
  const short = count ? plural(count, "dead letter") : "all dead letters"
  const until = list.data?.listed
  const name = [
    short,
    query.method && `for ${query.method}`,
    query.kind && (query.key ? `stored by ${query.kind} ${keyText(query.key)}` : `stored by ${query.kind} actors`),
  ]
    .filter(Boolean)
    .join(" ")
  const details = `${hasMore ? "That includes the other pages. " : ""}Dead letters from after ${date(until)} are left alone.`
  const all = { selection: { ...filter, until }, letters, name, short, details, hasMore }
  const actions =
    letters.length > 0 &&
    html`<${Action} needsData=${false} onClick=${() => ask(resend(all))}>Resend all<//>
    <${Action} onClick=${() => ask(discard(all))}>Discard all<//>`
  return html`${dialog}<${Section} id="dead" title="Dead letters" actions=${actions}
    note="Async messages whose handlers failed repeatedly. They may still be retried.">
    <div class="filter">
      <${KindSelect} value=${query.kind} change=${kind => set({ kind, key: undefined })} /><${Method} query=${query} set=${set} />
    </div>
    ${query.key && html`<p>Stored by <${ActorName} kind=${query.kind} actorKey=${query.key} /></p>`}
    ${
      letters.some(l => !l.key) &&
      html`<${Notice}>You do not have permission to view keys and requests.<//>`
    }
    ${letters.some(l => l.blocksSender) && html`<${Notice}>${blocked}<//>`}
    <${List} of=${list} ...${tableOf(ask)} rows=${letters} empty="No dead letters." />
    ${pages(list.data?.nextPageToken)}
    ${
      total > letters.length &&
      html`<p class="detail">${plural(total, "dead letter")} in total.</p>`
    }
  <//>`
}
