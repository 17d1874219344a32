// The history of an actor: who has changed which field.
import { html } from "htm/preact"
import { useState } from "preact/hooks"
import { useCall, useRefresh } from "../data.js"
import { date, keyText, number } from "../format.js"
import { Badge, List, Section, usePages } from "../parts.js"

const pageSize = 20
const firstChanges = 8 // of an entry
const firstCharacters = 300 // of a value

// Value shows the beginning of a long text, and the rest on request.
function Value({ text }) {
  const [whole, setWhole] = useState(false)
  if (whole || text.length <= firstCharacters) return text
  return html`${text.slice(0, firstCharacters)}… <button onClick=${() => setWhole(true)}>Show all</button>`
}

function Change({ of: c }) {
  const [hasOld, hasNew] = [c.old !== undefined, c.new !== undefined]
  return html`<li><b>${c.field}</b>${" "}
    ${hasOld && html`<del><${Value} text=${c.old} /></del>`}${hasNew && (hasOld ? " → " : "+ ")}
    ${hasNew && html`<ins><${Value} text=${c.new} /></ins>`}
    ${!hasOld && !hasNew && html`<${Badge}>deleted<//>`}
    ${c.isCut && html` <${Badge} tone="warn">truncated<//>`}</li>`
}

function Changes({ of: entry }) {
  const [whole, setWhole] = useState(false)
  const all = entry.changes ?? []
  if (entry.isDeletion) return html`<${Badge} tone="bad">deleted<//> The actor and its earlier entries were deleted.`
  return html`<ul class="changes">
    ${(whole ? all : all.slice(0, firstChanges)).map(c => html`<${Change} of=${c} />`)}
    ${
      !whole &&
      all.length > firstChanges &&
      html`<li><button onClick=${() => setWhole(true)}>Show all ${number(all.length)} changes</button></li>`
    }</ul>`
}

const Who = ({ of: e }) =>
  html`<div class="who" title=${e.principal}>${e.principal ? keyText(e.principal) : html`<span class="quiet">none</span>`}</div>
    ${e.approver && html`<div class="who quiet" title=${e.approver}>approved by ${keyText(e.approver)}</div>`}`

// Id shows both ends of a long ID, because the calls of one node differ only at the end.
const Id = ({ name, id }) =>
  id &&
  html`<div class="id quiet" title=${id}>${name}${" "}
    <code>${id.length > 14 ? `${id.slice(0, 6)}…${id.slice(-7)}` : id}</code></div>`

const columns = [
  { title: "No.", num: true, cell: e => number(e.number) },
  { title: "Time", style: "plain", cell: e => html`<time datetime=${e.at}>${date(e.at)}</time>` },
  { title: "Principal", cell: e => html`<${Who} of=${e} />` },
  { title: "Method", cell: e => html`<b>${e.method}</b>` },
  { title: "Changes", style: "breaks", cell: e => html`<${Changes} of=${e} />` },
  {
    title: "IDs",
    wide: true,
    cell: e => html`<${Id} name="call" id=${e.callId} /><${Id} name="transaction" id=${e.transaction} />`,
  },
]

export function History({ kind, actorKey: key, version }) {
  const [field, setField] = useState("")
  const [pageToken, buttons] = usePages(field)
  const got = useCall("ReadHistory", { kind, key, field, pageSize, pageToken }, 30_000)
  useRefresh(got, !field && !pageToken && version)
  const next = got.data?.nextPageToken
  const filter = html`<label>Field <input type="search" placeholder="all fields" spellcheck="false"
    onChange=${e => setField(e.target.value.trim())} /></label>`
  const empty = next
    ? "No changes to this field on this page. The next page searches older entries."
    : "No matching audit log entries."
  return html`<${Section} id="history" title="Audit log" actions=${filter}>
    <${List} of=${got} label="Audit log" columns=${columns} rows=${got.data?.entries} id=${e => e.number} empty=${empty} />
    ${buttons(next)}
  <//>`
}
