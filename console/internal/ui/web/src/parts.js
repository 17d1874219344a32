// Small parts of all views. Preact writes every value as text, so no value of the cluster becomes HTML.
import { html } from "htm/preact"
import { createContext } from "preact"
import { useContext, useState } from "preact/hooks"
import { clusterNow, now } from "./api.js"
import { date, keyText, number, plural, span, split } from "./format.js"
import { actorLink, link } from "./route.js"

// Cluster contains the data that all views share.
export const Cluster = createContext({})
export const useCluster = () => useContext(Cluster)

// stuckAfter is the time in seconds after which a handler or a waiting call is marked.
export const stuckAfter = 10

// overdueAfter is the time in seconds after which a due time no longer counts as now. Lists can be half as old.
const overdueAfter = 60

export const Kind = ({ name }) => {
  const [prefix, last] = split(name)
  return html`<span class="kind"><span class="quiet">${prefix}</span>${last}</span>`
}

export const Hidden = () => html`<span class="quiet" title="You do not have permission to view keys.">hidden key</span>`

// ActorName links to the page of an actor.
export function ActorName({ kind, actorKey, short }) {
  const name = html`${short ? split(kind)[1] : html`<${Kind} name=${kind} />`}<span class="quiet">${" / "}</span>`
  if (!actorKey) return html`<span>${name}<${Hidden} /></span>`
  return html`<a class="actor" href=${actorLink(kind, actorKey)}>${name}<b>${keyText(actorKey)}</b></a>`
}

export const NodeName = ({ name }) => html`<a href=${link(["nodes"], { node: name })}>${name}</a>`

// since returns the seconds that have passed since a time of a node, or of another clock.
export const since = (text, clock = now) => (text ? (clock() - Date.parse(text)) / 1000 : 0)

// Ago shows how long ago something happened, and Until how long it takes until something happens. The times
// of stored tasks are the cluster's. With isHeld, nothing happens at that time.
export const Ago = ({ time, stored }) =>
  time ? html`<time datetime=${time} title=${date(time)}>${span(since(time, stored ? clusterNow : now))} ago</time>` : "–"
export const Until = ({ time, isHeld }) => {
  if (!time) return "–"
  const left = -since(time, clusterNow)
  const past = isHeld || -left > overdueAfter ? `overdue by ${span(-left)}` : "now"
  return html`<time datetime=${time} title=${date(time)}>${left > 0 ? `in ${span(left)}` : past}</time>`
}

// Value shows a request or a result as text. missing is the reason for a value without text.
export const Value = ({ of: v, missing = "it may contain redacted fields" }) =>
  v.json
    ? html`<code class="value" tabindex="0">${v.json}${v.isCut && "…"}</code>`
    : html`<div class="quiet">${plural(v.size, "byte")}, not shown because ${v.isCut ? "it is too large" : missing}</div>`

export const Badge = ({ tone = "", children }) => html`<span class=${`badge ${tone}`}>${children}</span>`

export const Fact = ({ name, children }) => html`<div><dt>${name}</dt><dd>${children}</dd></div>`

export const Notice = ({ tone = "warn", children }) =>
  html`<div class=${`notice ${tone}`} role="note">${children}</div>`

// Problem shows why data is missing. The old data stays on the page.
export function Problem({ of, what }) {
  const outage = useCluster().cluster.error // the page already shows it
  if (!of.error || outage?.code === of.error.code) return null
  const old = of.data ? ` The data below is ${span((Date.now() - of.time) / 1000)} old.` : ""
  return html`<${Notice} tone="bad">${what}: ${of.error.message}${old}${" "}
    <button onClick=${of.refresh}>Try again</button><//>`
}

// Missing shows which nodes did not answer.
export function Missing({ nodes }) {
  if (!nodes?.length) return null
  return html`<${Notice}>No response from ${nodes.join(", ")}. This list is incomplete.<//>`
}

export function Section({ title, note, actions, id, children }) {
  return html`<section aria-labelledby=${id}>
    <header><h2 id=${id}>${title}</h2>${note && html`<p>${note}</p>`}<div class="actions">${actions}</div></header>
    ${children}
  </section>`
}

function order(rows, column, down) {
  if (!column?.by) return rows
  const sign = down ? -1 : 1
  return [...rows].sort((a, b) => {
    const [x, y] = [column.by(a) ?? -1, column.by(b) ?? -1]
    return x < y ? -sign : x > y ? sign : 0
  })
}

// Cell leaves a cell without a value empty, so that narrow screens can leave it out.
function Cell({ column: c, row }) {
  const value = c.cell(row)
  const style = `${c.num ? "num " : ""}${c.wide ? "wide " : ""}${c.style ?? ""}`
  return html`<td role="cell" class=${style} data-title=${c.title}>${value === "–" ? null : value}</td>`
}

function Head({ column, sorted, sort }) {
  const style = `${column.num ? "num " : ""}${column.wide ? "wide" : ""}`
  const title = column.silent ? html`<span class="hidden">${column.title}</span>` : column.title
  if (!column.by) return html`<th scope="col" class=${style}>${title}</th>`
  const direction = sorted ? (sorted.down ? "descending" : "ascending") : undefined
  return html`<th scope="col" class=${style} aria-sort=${direction}>
    <button class="sort" onClick=${() => sort(column.title)}>${column.title}</button>
  </th>`
}

// Table shows rows. A column has a title and a function cell, and can be sorted if it has a function by. Narrow screens
// do not show columns with the mark wide. Only screen readers show the title of columns with the mark silent.
export function Table({ label, columns, rows, id, empty, sortBy, mark }) {
  const [sorted, setSorted] = useState({ title: sortBy, down: true })
  if (!rows) return html`<p class="empty" aria-busy="true">Loading …</p>`
  if (!rows.length) return html`<p class="empty">${empty}</p>`
  const sort = title => setSorted(old => ({ title, down: old.title === title ? !old.down : true }))
  const column = columns.find(c => c.title === sorted.title)
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${label}><table role="table" aria-label=${label}>
    <thead><tr role="row">${columns.map(
      c => html`<${Head} column=${c} sorted=${c === column && sorted} sort=${sort} />`,
    )}</tr></thead>
    <tbody>${order(rows, column, sorted.down).map(
      row =>
        html`<tr role="row" key=${id?.(row)} class=${mark?.(row)}>
          ${columns.map(c => html`<${Cell} column=${c} row=${row} />`)}</tr>`,
    )}</tbody>
  </table></div>`
}

// List shows the rows of a reply, and why they are missing or not complete. Table describes the other fields.
export const List = ({ of, rows, empty, ...table }) => html`
  <${Problem} of=${of} what="Could not refresh the list" />
  <${Missing} nodes=${of.data?.missing} />
  ${(of.data || !of.error) && html`<${Table} ...${table} rows=${of.data && (rows ?? [])}
    empty=${of.error || of.data?.missing?.length ? "Unknown, because not all nodes have responded." : empty} />`}`

// useRefusal returns why the operator cannot make a change, or nothing. Most changes need both permissions.
export function useRefusal(needsData = true) {
  const permissions = useCluster().cluster.data?.permissions
  if (permissions && !permissions.changes) return "You do not have the permission Changes."
  if (permissions && needsData && !permissions.data) return "You do not have the permission Data."
}

// Action is a button for a change. It is disabled without the permissions.
export function Action({ needsData, disabled, ...button }) {
  const reason = useRefusal(needsData)
  return html`<button ...${button} disabled=${disabled || !!reason} title=${reason || undefined} />`
}

// KindSelect is a field for the kind of actors.
export function KindSelect({ value, change, all = "All types" }) {
  const { cluster } = useCluster()
  const names = (cluster.data?.kinds ?? []).map(k => k.name)
  if (value && !names.includes(value)) names.push(value)
  return html`<label>Actor type <select value=${value ?? ""} onChange=${e => change(e.target.value)}>
    ${all && html`<option value="">${all}</option>`}
    ${names.map(name => html`<option value=${name} selected=${name === value}>${name}</option>`)}
  </select></label>`
}

// usePages returns the token of the present page, and buttons for the pages of a list.
export function usePages(reset) {
  const [pages, setPages] = useState({ reset, tokens: [""] })
  const tokens = pages.reset === reset ? pages.tokens : [""]
  const buttons = next =>
    html`${
      (tokens.length > 1 || next) &&
      html`<nav class="pages" aria-label="Pages">
    <button disabled=${tokens.length === 1}
      onClick=${() => setPages({ reset, tokens: tokens.slice(0, -1) })}>Previous</button>
    <span>Page ${number(tokens.length)}</span>
    <button disabled=${!next} onClick=${() => setPages({ reset, tokens: [...tokens, next] })}>Next</button>
  </nav>`
    }`
  return [tokens.at(-1), buttons]
}
