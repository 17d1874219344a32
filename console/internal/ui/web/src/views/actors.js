import { html } from "htm/preact"
import { useCall } from "../data.js"
import { keyText, number, span } from "../format.js"
import { actorLink, go, link } from "../route.js"
import { List, Ago, KindSelect, Notice, Section, since, usePages, useCluster } from "../parts.js"
import { busyColumns, isStuck, withoutEffects } from "./busy.js"

const columns = [
  ...busyColumns.slice(0, 1),
  { title: "Node", cell: a => a.node },
  { title: "Shard", num: true, wide: true, cell: a => number(a.shard) },
  {
    title: "Running",
    cell: a =>
      a.running
        ? html`${a.running} <span class="quiet">${span(since(a.runningSince))}</span>`
        : a.inMemory
          ? "–"
          : html`<span class="quiet">not in memory</span>`,
  },
  { title: "Waiting", num: true, cell: a => (a.queued ? number(a.queued) : "–") },
  {
    title: "Last error",
    wide: true,
    style: "breaks",
    cell: a =>
      a.lastError
        ? html`<b>${a.lastError.method}</b>: ${a.lastError.text}
            <span class="quiet"> <${Ago} time=${a.lastError.time} /></span>`
        : "–",
  },
]

function Filter({ query }) {
  const { cluster } = useCluster()
  const set = change => go(link(["actors"], { ...query, ...change }))
  const submit = event => {
    event.preventDefault()
    set({ key: event.target.elements.key.value })
  }
  return html`<form class="filter" onSubmit=${submit}>
    <${KindSelect} value=${query.kind} change=${kind => set({ kind })} />
    <label>Key prefix 
      <input name="key" type="search" key=${query.key} defaultValue=${query.key ?? ""} autocomplete="off" /></label>
    <label>Node <select onChange=${e => set({ node: e.target.value })}>
      <option value="">All nodes</option>
      ${(cluster.data?.members ?? []).map(
        ({ name }) => html`<option value=${name} selected=${name === query.node}>${name}</option>`,
      )}
    </select></label>
    <label class="check"><input type="checkbox" checked=${!!query.busy}
      onChange=${e => set({ busy: e.target.checked ? "1" : "" })} />
      Busy only</label>
    <button>Search</button>
  </form>`
}

// Direct links to the actor with exactly the key, because the list has many pages, and lacks actors that never changed.
function Direct({ query, kinds, actors }) {
  if (!query.key || actors.some(a => a.key === query.key)) return null
  const names = query.kind ? [query.kind] : kinds.map(k => k.name).slice(0, 10)
  return html`<p class="direct">Open the actor with exactly this key: ${names.map(
    (kind, i) => html`${i > 0 && ", "}<a href=${actorLink(kind, query.key)}>${kind} / <b>${keyText(query.key)}</b></a>`,
  )}</p>`
}

export function Actors({ query }) {
  const { cluster } = useCluster()
  const filter = { kind: query.kind, keyPrefix: query.key, node: query.node, busy: !!query.busy, pageSize: 100 }
  const [pageToken, pages] = usePages(JSON.stringify(filter))
  const list = useCall("ListActors", { ...filter, pageToken }, 5000)
  const actors = list.data?.actors ?? []
  return html`<${Section} id="actors" title="Actors"
    actions=${query.kind && html`<a href=${link(["tables"], { kind: query.kind })}>View state as a table</a>`}>
    <${Filter} query=${query} />
    <${Direct} query=${query} kinds=${cluster.data?.kinds ?? []} actors=${actors} />
    ${actors.some(a => !a.key) && html`<${Notice}>You do not have permission to view keys.<//>`}
    ${list.data?.notStored &&
    html`<${Notice}>Only actors in memory are listed: ${list.data.notStored}<//>`}
    <${List} of=${list} label="Actors" columns=${query.busy ? busyColumns : columns} rows=${withoutEffects(actors)}
      id=${a => a.key && a.kind + "/" + a.key} mark=${a => isStuck(a) && "stuck"}
      empty=${query.busy ? "No running or waiting calls." : "No matching actors."} />
    ${pages(list.data?.nextPageToken)}
  <//>`
}
