import { html, render } from "htm/preact"
import { useCallback, useEffect, useRef, useState } from "preact/hooks"
import { useConfirm } from "./confirm.js"
import { useCall, useEvents } from "./data.js"
import { time } from "./format.js"
import { decode, go, link, useRoute } from "./route.js"
import { Action, Cluster, Notice } from "./parts.js"
import { History } from "./statistics.js"
import { Actor } from "./views/actor.js"
import { Actors } from "./views/actors.js"
import { Approvals } from "./views/approvals.js"
import { DeadLetters } from "./views/deadletters.js"
import { Events } from "./views/events.js"
import { Methods } from "./views/methods.js"
import { Nodes, wasDrained } from "./views/nodes.js"
import { Overview } from "./views/overview.js"
import { Processes } from "./views/processes.js"
import { Queues } from "./views/queues.js"
import { Tables } from "./views/table.js"
import { Timeline } from "./views/timeline.js"
import { Timers } from "./views/timers.js"

const views = [
  ["", "Overview", Overview],
  ["nodes", "Nodes", Nodes],
  ["methods", "Methods", Methods],
  ["actors", "Actors", Actors],
  ["tables", "Tables", Tables],
  ["approvals", "Approvals", Approvals],
  ["processes", "Workflows", Processes],
  ["queues", "Queues", Queues],
  ["dead-letters", "Dead letters", DeadLetters],
  ["timers", "Timers", Timers],
  ["events", "Events", Events],
]

// find splits "Account/alice" into a kind and the beginning of a key. The kind may lack its package and its capitals. The
// command line writes "Account:alice%0A" if a key has characters that people cannot see.
function find(text, kinds) {
  const [, first, colon, rest] = /^([^/:]*)(?:(:)|\/)(.*)$/s.exec(text) ?? []
  const search = fold => {
    const fits = name => fold(`.${name}`).endsWith(fold(`.${first}`))
    return kinds.find(k => fits(k.name)) ?? kinds.find(k => k.names?.some(fits))
  }
  const kind = first && (search(name => name) ?? search(name => name.toLowerCase()))
  return kind ? { kind: kind.name, key: colon ? decode(rest) : rest } : { key: text }
}

function Search({ kinds }) {
  const field = useRef()
  useEffect(() => {
    const focus = event => {
      if (
        event.key !== "/" ||
        event.ctrlKey ||
        event.metaKey ||
        event.target.closest?.("input, select, textarea, dialog")
      )
        return
      event.preventDefault()
      field.current.focus()
    }
    addEventListener("keydown", focus)
    return () => removeEventListener("keydown", focus)
  }, [])
  const submit = event => {
    event.preventDefault()
    go(link(["actors"], find(field.current.value.trim(), kinds)))
    field.current.value = ""
  }
  return html`<form role="search" onSubmit=${submit}>
    <input ref=${field} type="search" aria-label="Find actors by key or by type/key"
      placeholder="Find actor: type/key" autocomplete="off" />
    <kbd aria-hidden="true">/</kbd>
  </form>`
}

function Header({ view, cluster }) {
  const state = cluster.error ? "bad" : cluster.data ? "good" : ""
  const text = cluster.error ? "not responding" : cluster.data ? `connected to ${cluster.data.answeredBy}` : "connecting"
  return html`<header class="top">
    <a class="brand" href="#/"><img src="assets/icon.svg" alt="" width="20" height="20" />
      ${cluster.data?.name || "Cajun"}</a>
    <span class=${`connection ${state}`} title=${text}><span class="hidden">${text}</span></span>
    <nav aria-label="Views">${views.map(
      ([path, name]) => html`<a href=${link([path])} aria-current=${path === view && "page"}>${name}</a>`,
    )}</nav>
    <${Search} kinds=${cluster.data?.kinds ?? []} />
  </header>`
}

function Outage({ cluster }) {
  if (!cluster.error) return null
  const old = cluster.data && ` The page shows data from ${time(new Date(cluster.time))}.`
  const own = cluster.data?.members?.find(m => m.name === cluster.data.answeredBy)
  const reason = own && wasDrained(own) ? `${own.name} served this page, and was drained. Open the dashboard of another node.` : cluster.error.message
  return html`<div role="alert"><${Notice} tone="bad">${reason}${old} ${" "}
    <button onClick=${cluster.refresh}>Try again</button><//></div>`
}

// Pause warns that timers and stored messages wait, as after a practice restore.
function Pause({ cluster }) {
  const [ask, dialog] = useConfirm(cluster.refresh)
  if (!cluster.data?.paused) return null
  const question = {
    title: `Resume ${cluster.data.name}?`,
    text: [
      "Overdue timers and all async messages run immediately, including their side effects on other systems.",
      "This cannot be undone while the nodes are running.",
    ],
    action: "Resume",
    keep: "Stay paused",
    danger: true,
    method: "ResumeCluster",
    request: {},
    done: () => "Timers and async messages resumed.",
  }
  return html`<div role="alert"><${Notice} tone="bad"><b>Timers and async messages are paused.</b> Calls are still served.
    <${Action} needsData=${false} onClick=${() => ask(question)}>Resume<//><//></div>${dialog}`
}

function View({ route: { path, query } }) {
  if (path[0] === "actors" && path.length > 2) {
    return html`<${Actor} kind=${path[1]} name=${path.slice(2).join("/")} key=${path.join("/")} />`
  }
  if (path[0] === "processes" && path.length > 2) {
    return html`<${Timeline} kind=${path[1]} name=${path[2]} id=${query.id} key=${path.join("/") + query.id} />`
  }
  if (path[0] === "actors" && path[1]) return html`<h1 class="hidden">Table</h1><${Tables} query=${{ kind: path[1] }} />`
  const [, title, Found] = views.find(([name]) => name === path[0]) ?? []
  return Found
    ? html`<h1 class="hidden">${title}</h1><${Found} query=${query} />`
    : html`<h1>Page not found</h1><p><a href="#/">Go to the overview</a></p>`
}

function useStatistics() {
  const { current: history } = useRef(new History())
  // The first rates need two replies.
  const every = () => (history.points.length < 2 ? 1000 : 5000)
  const statistics = useCall("GetStatistics", {}, every, reply => history.add(reply))
  const { length } = history.points
  return { statistics: { ...statistics, data: length ? statistics.data : undefined }, history }
}

function useMessage() {
  const [message, setMessage] = useState("")
  useEffect(() => {
    if (!message) return
    const timer = setTimeout(() => setMessage(""), 8000)
    return () => clearTimeout(timer)
  }, [message])
  return [message, useCallback(setMessage, [])]
}

// useNewPage moves the focus and the view to the beginning after a click on a link.
function useNewPage(path, main) {
  const last = useRef(path)
  useEffect(() => {
    if (last.current === path) return
    last.current = path
    scrollTo(0, 0)
    if (!document.activeElement?.closest("header.top")) main.current.focus({ preventScroll: true })
  }, [path])
}

// programFirst puts Cajun's own kinds behind those of the program, because the views open on the first kind.
const programFirst = ({ kinds }) => kinds?.sort((a, b) => a.name.startsWith("cajun.") - b.name.startsWith("cajun."))

function App() {
  const route = useRoute()
  const cluster = useCall("GetCluster", {}, 3000, programFirst)
  const events = useEvents(["", "events"].includes(route.path[0]))
  const { statistics, history } = useStatistics()
  const [message, say] = useMessage()
  const main = useRef()
  const view = route.path[0]
  const title = route.path.length > 2 ? route.path.slice(2).join("/") : views.find(([path]) => path === view)?.[1]
  useEffect(() => {
    document.title = [title, cluster.data?.name ?? "Cajun"].filter(Boolean).join(" · ")
  }, [title, cluster.data?.name])
  useNewPage(route.path.join("/"), main)
  const shared = { cluster, events, statistics, history, say }
  return html`<${Cluster.Provider} value=${shared}>
    <a class="skip" href="#main" onClick=${e => (e.preventDefault(), main.current.focus())}>Skip to content</a>
    <${Header} view=${view} cluster=${cluster} />
    <main id="main" tabindex="-1" ref=${main} class=${cluster.error && "old"}>
      <${Outage} cluster=${cluster} /><${Pause} cluster=${cluster} /><${View} route=${route} />
    </main>
    <div class="message" role="status">${message}</div>
  <//>`
}

render(html`<${App} />`, document.body)
