import { html } from "htm/preact"
import { useRef, useState } from "preact/hooks"
import { call, patience } from "../api.js"
import { useCall } from "../data.js"
import { keyText, number, split, time } from "../format.js"
import { actorLink, go, link } from "../route.js"
import { KindSelect, Notice, Section, useCluster } from "../parts.js"

const pageSize = 100
const allRows = 100_000
const longestCell = 300 // characters

const readTable = (request, signal) => call("ReadTable", request, signal, patience)

function Filter({ query, field, apply }) {
  const submit = event => {
    event.preventDefault()
    apply()
  }
  return html`<form class="filter" onSubmit=${submit}>
    <${KindSelect} value=${query.kind} all="" change=${kind => go(link(["tables"], { kind }))} />
    <label class="grow">Where <input ref=${field} name="where" type="search" key=${query.kind + query.where} defaultValue=${query.where ?? ""}
      placeholder="cents > 100 and owner like 'Mei%'" autocomplete="off" spellcheck=${false} /></label>
    <button>Filter</button>
  </form>`
}

function Head({ column, query, set }) {
  const style = column.isNumber && "num"
  if (column.isJson) return html`<th scope="col">${column.name}</th>`
  const sorted = query.sort ? query.sort === column.name : column.isKey
  return html`<th scope="col" class=${style} aria-sort=${sorted ? (query.down ? "descending" : "ascending") : undefined}>
    <button class="sort" onClick=${() => set({ sort: column.name, down: sorted && !query.down ? "1" : "" })}>${column.name}</button>
  </th>`
}

function Cell({ kind, column, text }) {
  const short = text.length > longestCell ? `${text.slice(0, longestCell)}…` : text
  const content = column.isKey ? html`<a href=${actorLink(kind, text)}><b>${keyText(text)}</b></a>` : short || null
  return html`<td role="cell" class=${`cut ${column.isNumber ? "num" : ""}`} data-title=${column.name} title=${short}>${content}</td>`
}

function Rows({ reply: { columns, rows = [], total = 0 }, query, set }) {
  const page = Number(query.page ?? 0)
  if (!Number(total)) return html`<p class="empty">No matching actors.</p>`
  if (!rows.length && !page) return html`<${Notice}>You do not have permission to view actor data.<//>`
  if (!rows.length) return html`<p class="empty">This page is past the end. <button onClick=${() => set({})}>First page</button></p>`
  const last = page * pageSize + rows.length
  return html`<div class="scroll" tabindex="0" role="group" aria-label="States"><table role="table" aria-label="States">
    <thead><tr role="row">${columns.map(c => html`<${Head} column=${c} query=${query} set=${set} />`)}</tr></thead>
    <tbody>${rows.map(
      row => html`<tr role="row" key=${row.key}>
        ${columns.map((c, i) => html`<${Cell} kind=${query.kind} column=${c} text=${row.cells[i]} />`)}</tr>`,
    )}</tbody>
  </table></div>
  <nav class="pages" aria-label="Pages">
    <button disabled=${!page} onClick=${() => set({ page: page - 1 })}>Previous</button>
    <span>${number(page * pageSize + 1)} to ${number(last)} of ${number(total)}</span>
    <button disabled=${last >= Math.min(total, allRows)} onClick=${() => set({ page: page + 1 })}>Next</button>
  </nav>`
}

// Download gets the rows for the condition in the field, which apply returns.
function Download({ request, apply }) {
  const { say } = useCluster()
  const [busy, setBusy] = useState(false)
  const download = async () => {
    setBusy(true)
    try {
      const { csv, total } = await readTable({ ...request, where: apply(), limit: allRows, csv: true })
      if (total > allRows) throw new Error(`Downloads are limited to ${number(allRows)} rows. Add a filter, or use SQL.`)
      // With the mark at the beginning, spreadsheets read UTF-8.
      const href = URL.createObjectURL(new Blob(["\uFEFF", csv], { type: "text/csv" }))
      Object.assign(document.createElement("a"), { href, download: `${split(request.kind)[1]}.csv` }).click()
      setTimeout(() => URL.revokeObjectURL(href), 60_000)
    } catch (error) {
      say(error.message)
    }
    setBusy(false)
  }
  return html`<button disabled=${busy} onClick=${download}>Download CSV</button>`
}

// KindTable asks seldom, because each request can read all actors of the kind.
function KindTable({ query, set }) {
  const request = { kind: query.kind, where: query.where, orderBy: query.sort, descending: !!query.down }
  const table = useCall(readTable, { ...request, offset: (query.page ?? 0) * pageSize, limit: pageSize }, 300_000)
  const field = useRef()
  const apply = () => {
    const where = field.current.value.trim()
    const isShown = where === (query.where ?? "") && !query.page
    if (isShown) table.refresh()
    else set({ where })
    return where
  }
  const actions = html`<button onClick=${table.refresh}>Refresh</button><${Download} request=${request} apply=${apply} />`
  return html`<${Section} id="table" title="Actor state" note=${table.data && `As of ${time(table.time)}`} actions=${actions}>
    <${Filter} query=${query} field=${field} apply=${apply} />
    ${table.error && html`<${Notice} tone="bad">${table.error.message}<//>`}
    ${table.data && html`<${Rows} reply=${table.data} query=${query} set=${set} />`}
    ${!table.data && !table.error && html`<p class="empty" aria-busy="true">Loading …</p>`}
  <//>`
}

export function Tables({ query }) {
  const { cluster } = useCluster()
  const kind = query.kind ?? cluster.data?.kinds?.[0]?.name
  const set = change => go(link(["tables"], { ...query, kind, page: "", ...change }))
  if (kind) return html`<${KindTable} query=${{ ...query, kind }} set=${set} />`
  return html`<${Section} id="table" title="Actor state"><p class="empty">The cluster has no actor types yet.</p><//>`
}
