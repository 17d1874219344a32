// The collections of an actor.
import { html } from "htm/preact"
import { useRef, useState } from "preact/hooks"
import { call } from "../api.js"
import { useCall, useRefresh } from "../data.js"
import { keyText } from "../format.js"
import { Badge, Notice, Section, useCluster } from "../parts.js"

const pageSize = 10
const longestCell = 200 // characters
const largestFile = 256 << 20 // characters

const cut = text => (text.length > longestCell ? `${text.slice(0, longestCell)}…` : text)

const isEmpty = (column, text) => !text || (column.isJson && (text === "{}" || text === "[]"))

// Jump has a field for each part of the key that can be searched.
function Jump({ collection: { keyFields, searchableFields = 0 }, from, jump }) {
  if (!searchableFields) return null
  const submit = event => {
    event.preventDefault()
    const values = [...event.target.querySelectorAll("input")].map(input => input.value)
    jump(values.slice(0, values.findLastIndex(Boolean) + 1))
  }
  return html`<form class="jump" onSubmit=${submit} key=${JSON.stringify(from)}>
    ${keyFields
      .slice(0, searchableFields)
      .map(
        (name, i) =>
          html`<input aria-label=${`From ${name}`} placeholder=${name} defaultValue=${from[i] ?? ""} autocomplete="off" spellcheck=${false} />`,
      )}
    <button>Go to</button>
  </form>`
}

// Whole shows all values of a row without cuts.
function Whole({ columns, row }) {
  const value = (column, text) => (column.isJson && text ? JSON.stringify(JSON.parse(text), null, 2) : text)
  return html`<dl>${columns.map(
    (c, i) => html`<dt>${c.name}</dt><dd><pre>${value(c, row.cells?.[i]) || "–"}</pre></dd>`,
  )}</dl>`
}

function Cell({ column, text = "" }) {
  const style = column.isNumber ? "num" : column.isJson ? "cut json" : "cut"
  const content = column.isKey ? html`<b>${keyText(text)}</b>` : isEmpty(column, text) ? null : cut(text)
  return html`<td role="cell" class=${style} data-title=${column.name} title=${cut(text)}>${content}</td>`
}

function Row({ columns, row }) {
  const [isOpen, setOpen] = useState(false)
  const shown = row.error ? columns.filter(c => c.isKey) : columns
  return html`<tr role="row">
      ${shown.map((c, i) => html`<${Cell} column=${c} text=${row.cells?.[i]} />`)}
      ${
        row.error
          ? html`<td role="cell" colspan=${columns.length - shown.length + 1}><${Badge} tone="bad">unreadable<//> ${row.error}</td>`
          : html`<td role="cell" class="more">
            <button aria-expanded=${isOpen} onClick=${() => setOpen(!isOpen)}>${isOpen ? "Close" : "Open"}</button></td>`
      }
    </tr>
    ${
      isOpen &&
      html`<tr role="row" class="whole"><td role="cell" colspan=${columns.length + 1}><${Whole} columns=${columns} row=${row} /></td></tr>`
    }`
}

function Rows({ name, page: { columns = [], rows = [] }, descending, turn }) {
  const head = (c, i) =>
    i === 0 && c.isKey
      ? html`<th scope="col" class=${c.isNumber && "num"} aria-sort=${descending ? "descending" : "ascending"}>
        <button class="sort" onClick=${turn}>${c.name}</button></th>`
      : html`<th scope="col" class=${c.isNumber && "num"}>${c.name}</th>`
  // An open row stays open while others are appended.
  const id = (row, i) => JSON.stringify(row.cells?.filter((_, n) => columns[n].isKey)) + twins(i)
  const twins = i => rows.slice(0, i).filter(r => columns.every((c, n) => !c.isKey || r.cells[n] === rows[i].cells[n])).length
  return html`<div class="scroll rows" tabindex="0" role="group" aria-label=${name}><table role="table" aria-label=${name}>
    <thead><tr role="row">${columns.map(head)}<th scope="col" class="more"><span class="hidden">Full row</span></th></tr></thead>
    <tbody>${rows.map((row, i) => html`<${Row} key=${id(row, i)} columns=${columns} row=${row} />`)}</tbody>
  </table></div>`
}

// Download reads all rows page by page. A browser can keep blobs on its disk.
function Download({ request }) {
  const { say } = useCluster()
  const [busy, setBusy] = useState(false)
  const download = async () => {
    setBusy(true)
    try {
      const parts = ["\uFEFF"] // with this mark, spreadsheets read UTF-8
      let [pageToken, size] = ["", 0]
      do {
        const { csv = "", nextPageToken } = await call("ReadRows", { ...request, format: "FORMAT_CSV", pageSize: 1000, pageToken })
        if ((size += csv.length) > largestFile) throw new Error("Downloads are limited to 256 MiB. Use cajun show with -o csv.")
        parts.push(new Blob([csv]))
        pageToken = nextPageToken
      } while (pageToken)
      const href = URL.createObjectURL(new Blob(parts, { type: "text/csv" }))
      Object.assign(document.createElement("a"), { href, download: `${request.collection}.csv` }).click()
      setTimeout(() => URL.revokeObjectURL(href), 60_000)
    } catch (error) {
      say(error.message)
    }
    setBusy(false)
  }
  return html`<button disabled=${busy} onClick=${download}>Download CSV</button>`
}

function Collection({ kind, actorKey, collection, version }) {
  const { name, keyFields, isLog } = collection
  const [place, setPlace] = useState({ descending: !!isLog, from: [] })
  const request = { kind, key: actorKey, collection: name }
  const got = useCall("ReadRows", { ...request, ...place, pageSize }, 5000)
  useRefresh(got, version)
  const latest = useRef() // stays while the next page is read, so that the buttons do not move
  if (got.data || got.error) latest.current = got.data
  const page = latest.current
  const { rows, previousPageToken, nextPageToken } = page ?? {}
  const jump = from => setPlace({ descending: place.descending, from })
  const button = (text, pageToken) =>
    html`<button disabled=${!pageToken} onClick=${() => setPlace({ ...place, pageToken })}>${text}</button>`
  const actions = html`<${Jump} collection=${collection} from=${place.from} jump=${jump} /><${Download} request=${request} />`
  return html`<${Section} id=${`rows-${name}`} title=${name} note=${`rows by ${keyFields.join(", ")}`} actions=${actions}>
    ${got.error && html`<${Notice} tone="bad">${got.error.message}<//>`}
    ${!page && !got.error && html`<p class="empty" aria-busy="true">Loading …</p>`}
    ${page && !rows && html`<p class="empty">${previousPageToken ? "No more rows." : "No rows."}</p>`}
    ${
      rows &&
      html`<${Rows} name=${name} page=${page} descending=${place.descending}
      turn=${() => setPlace({ descending: !place.descending, from: [] })} />`
    }
    ${
      (previousPageToken || nextPageToken || place.pageToken) &&
      html`<nav class="pages" aria-label=${`Pages of ${name}`}>
      <button disabled=${!place.pageToken && !place.from.length} onClick=${() => jump([])}>First</button>
      ${button("Previous", previousPageToken)}${button("Next", nextPageToken)}
    </nav>`
    }
  <//>`
}

// Collections shows a table for each collection with rows, and names the others.
export function Collections({ kind, actorKey, all = [], version }) {
  const others = all.filter(c => c.isHidden || !c.isUsed)
  return html`${all
    .filter(c => !others.includes(c))
    .map(c => html`<${Collection} key=${`${kind}/${actorKey}/${c.name}`} kind=${kind} actorKey=${actorKey} collection=${c}
      version=${version} />`)}
    ${
      others.length > 0 &&
      html`<dl class="facts">${others.map(
        c => html`<div><dt>${c.name}</dt><dd>${c.isHidden ? "hidden by debug_redact" : "no rows"}</dd></div>`,
      )}</dl>`
    }`
}
