import { html } from "htm/preact"
import { useState } from "preact/hooks"
import { change } from "../api.js"
import { useCall } from "../data.js"
import { go, link } from "../route.js"
import { Action, ActorName, Ago, Badge, Notice, Problem, Section, useCluster, usePages } from "../parts.js"
import { Effect, changedNotice } from "./call.js"

const tones = { waiting: "warn", approved: "good", refused: "bad" }

// Approval keeps the changes that the operator reads, also if the list gets newer ones. So a click approves nothing unseen.
function Approval({ listed, decided }) {
  const [state, setState] = useState({ effect: listed.effect })
  const { say } = useCluster()
  const waits = listed.status === "waiting"
  const effect = waits ? state.effect : listed.effect
  const decide = async (event, decision) => {
    const reason = event.target.form.elements.reason.value
    setState({ effect, busy: true })
    try {
      const { approval } = await change("DecideApproval", { id: listed.id, reason, ...decision })
      setState({ effect: approval.effect, changed: approval.status === "waiting" })
      if (approval.status !== "waiting") say(`Call ${approval.status}.`)
    } catch (error) {
      setState({ effect, error })
    }
    decided()
  }
  return html`<article class="approval" aria-label=${listed.id}>
    <header>
      <${Badge} tone=${tones[listed.status]}>${listed.status}<//>
      <span><b>${listed.principal || "An agent"}</b> calls <b>${listed.method}</b> on${" "}
        ${listed.isErased ? listed.kind : html`<${ActorName} kind=${listed.kind} actorKey=${listed.key} short />`}</span>
      <code>${listed.request}</code>
      <span class="quiet end"><${Ago} time=${listed.asked} /> · ${listed.id}</span>
    </header>
    ${state.changed && changedNotice}
    ${state.error && html`<div role="alert"><${Notice} tone="bad">${state.error.message}<//></div>`}
    ${effect && html`<${Effect} effect=${effect} />`}
    <form class="decision" onSubmit=${e => e.preventDefault()}>
      <p>${listed.operator && html`By <b>${listed.operator}</b>, <${Ago} time=${listed.decided} />. `}${listed.reason}
        ${listed.isErased && " Its data was erased because an actor was deleted."}</p>
      ${
        waits &&
        html`<label>Reason <input name="reason" maxlength="500" autocomplete="off" /></label>
        <${Action} type="button" disabled=${state.busy} onClick=${e => decide(e, { refuse: true })}>Refuse<//>
        <${Action} type="button" class="primary" disabled=${state.busy || !effect?.id}
          onClick=${e => decide(e, { effectId: effect.id })}>Approve these changes<//>`
      }
    </form>
  </article>`
}

export function Approvals({ query }) {
  const [pageToken, pages] = usePages(query.all)
  const list = useCall("ListApprovals", { all: !!query.all, pageSize: 20, pageToken }, 5000)
  const approvals = list.data?.approvals ?? []
  const all = html`<label class="check"><input type="checkbox" checked=${!!query.all}
    onChange=${e => go(link(["approvals"], { all: e.target.checked ? "1" : "" }))} />Include decided calls</label>`
  return html`<${Section} id="approvals" title="Approvals" note="Agent calls wait up to 24 hours for approval." actions=${all}>
    <${Problem} of=${list} what="Could not refresh the list" />
    ${list.data && !approvals.length && html`<p class="empty">No pending approvals.</p>`}
    ${approvals.map(a => html`<${Approval} key=${a.id} listed=${a} decided=${list.refresh} />`)}
    ${pages(list.data?.nextPageToken)}
  <//>`
}
