import { html } from "htm/preact"
import { call } from "../api.js"
import { useCall } from "../data.js"
import { keyText, number, plural } from "../format.js"
import { go, link } from "../route.js"
import {
  List,
  ActorName,
  Ago,
  Badge,
  KindSelect,
  Notice,
  Section,
  Until,
  useCluster,
  useConfirm,
  usePages,
} from "../parts.js"

const twice = "A handler may have run even though the sender got no response. In that case, the call takes effect twice."

// inPages makes requests until all selected dead letters are changed. The reply has the sum of one field.
const inPages = field => async (method, request) => {
  let sum = 0
  let pageToken
  do {
    const reply = await call(method, { ...request, inPages: true, pageToken })
    sum += reply[field] ?? 0
    pageToken = reply.nextPageToken
  } while (pageToken)
  return { [field]: sum }
}

const resend = (selection, which, maybe) => ({
  title: `Resend ${which}?`,
  text: ["The cluster retries the calls immediately.", maybe && twice],
  action: "Resend",
  method: "ResendDeadLetters",
  call: inPages("resent"),
  request: { selection },
  done: reply => `${plural(reply.resent ?? 0, "dead letter")} resent.`,
})

const discard = (selection, which) => ({
  title: `Discard ${which}?`,
  text: ["These calls will never be delivered. This cannot be undone."],
  action: "Discard",
  danger: true,
  method: "DiscardDeadLetters",
  call: inPages("discarded"),
  request: { selection },
  done: reply => `${plural(reply.discarded ?? 0, "dead letter")} discarded.`,
})

const one = letter => `the ${letter.method} call to ${letter.toKind} ${keyText(letter.toKey) || "(hidden key)"}`

function Actions({ letter, ask }) {
  const selection = { kind: letter.kind, key: letter.key, id: letter.id }
  const reason = letter.key ? undefined : "You do not have permission to view keys."
  return html`<span class="buttons">
    <button disabled=${!letter.key} title=${reason}
      onClick=${() => ask(resend(selection, one(letter), letter.maybeExecuted))}>Resend</button>
    <button disabled=${!letter.key} title=${reason}
      onClick=${() => ask(discard(selection, one(letter)))}>Discard</button>
  </span>`
}

const columns = ask => [
  {
    title: "Call",
    cell: l => html`<b>${l.method}</b> on <${ActorName} kind=${l.toKind} actorKey=${l.toKey} short />
      <div class="detail">from <${ActorName} kind=${l.kind} actorKey=${l.key} short /></div>`,
  },
  {
    title: "Error",
    style: "breaks",
    cell: l => html`${l.error}${l.maybeExecuted && html` <${Badge} tone="warn">may have run<//>`}
      ${l.blocksQueue && html` <${Badge} tone="bad">blocks its queue<//>`}`,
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
  const list = useCall("ListDeadLetters", { ...filter, pageSize: 100, pageToken, count: !query.method }, 10_000)
  const [ask, dialog] = useConfirm(list.refresh)
  const letters = list.data?.deadLetters ?? []
  const total = Number(list.data?.total ?? 0)
  const set = change => go(link(["dead-letters"], { ...query, ...change }))
  const which = [
    "all dead letters",
    query.method && `for ${query.method}`,
    query.kind && (query.key ? `stored by ${query.kind} ${keyText(query.key)}` : `sent by ${query.kind} actors`),
  ]
    .filter(Boolean)
    .join(" ")
  const actions =
    letters.length > 0 &&
    html`
    <button onClick=${() =>
      ask(
        resend(
          filter,
          which,
          letters.some(l => l.maybeExecuted),
        ),
      )}>Resend all</button>
    <button onClick=${() => ask(discard(filter, which))}>Discard all</button>`
  return html`${dialog}<${Section} id="dead" title="Dead letters" actions=${actions}
    note="Async messages whose handlers failed repeatedly. They may still be retried.">
    <div class="filter">
      <${KindSelect} value=${query.kind} change=${kind => set({ kind, key: undefined })} /><${Method} query=${query} set=${set} />
    </div>
    ${query.key && html`<p>Stored by <${ActorName} kind=${query.kind} actorKey=${query.key} /></p>`}
    ${
      letters.some(l => !l.key) &&
      html`<${Notice}>You do not have permission to view keys, so only bulk actions are available.<//>`
    }
    <${List} of=${list} ...${tableOf(ask)} rows=${letters} empty="No dead letters." />
    ${pages(list.data?.nextPageToken)}
    ${
      total > letters.length &&
      html`<p class="detail">${plural(total, "dead letter")} in total.</p>`
    }
  <//>`
}
