import { html } from "htm/preact"
import { useState } from "preact/hooks"
import { call } from "../api.js"
import { useCall } from "../data.js"
import { Notice, Problem, Section } from "../parts.js"

// Effect shows the changes of a call. The node has written its text, in which only the lines of actors have no indent.
export const Effect = ({ effect }) =>
  html`<pre class="effect" tabindex="0">${effect.text
    .trimEnd()
    .split("\n")
    .map(line => (line.startsWith(" ") || !effect.actors ? `${line}\n` : html`<b>${line}</b>${"\n"}`))}</pre>`

export const changedNotice = html`<${Notice}>Nothing was stored, because the changes are different now. Read them again.<//>`

function Outcome({ state: { reply, request, busy }, send }) {
  const { effect, isStored } = reply
  return html`<div role="status">
    ${request.effectId && !isStored && changedNotice}
    ${!reply.isReplayed && html`<${Effect} effect=${effect} />`}
    <div class="decision">
      <p>${isStored && html`<b>The call is stored.</b> `}${reply.replyJson && html`Reply: <code>${reply.replyJson}</code>`}</p>
      ${
        !isStored &&
        effect.id &&
        html`<button type="button" class="primary" disabled=${busy}
          onClick=${() => send({ ...request, effectId: effect.id })}>Store exactly these changes</button>`
      }
    </div></div>`
}

function Form({ kind, name, methods, changed }) {
  const [chosen, choose] = useState(methods[0].name)
  const [state, setState] = useState({})
  const method = methods.find(m => m.name === chosen) ?? methods[0]
  const send = async request => {
    setState(old => ({ ...old, busy: true, error: undefined }))
    try {
      const reply = await call("CallActor", request)
      setState({ request, reply })
      if (reply.isStored) changed()
    } catch (error) {
      // An approval works once, so its button stays for another attempt.
      setState(old => (request.effectId ? { ...old, busy: false, error } : { error }))
    }
  }
  const preview = event => {
    event.preventDefault()
    const requestJson = event.target.elements.request.value
    if (requestJson.trim()) send({ kind, key: name, method: method.name, requestJson })
    else setState({ error: new Error("Nothing was called, because the request is empty. Write {} for a request without fields.") })
  }
  return html`<form onSubmit=${preview} onInput=${() => setState({})}>
    <div class="filter">
      <label>Method <select disabled=${state.busy} onChange=${e => choose(e.target.value)}>
        ${methods.map(m => html`<option value=${m.name} selected=${m === method}>${m.name}</option>`)}</select></label>
      <span class="quiet">${method.comment}</span>
    </div>
    <div class="filter">
      <label class="grow">Request <textarea name="request" key=${method.name} rows="3" spellcheck=${false} readonly=${state.busy}
        defaultValue=${method.requestTemplate} /></label>
      <button disabled=${state.busy}>${method.onlyReads ? "Call" : "Preview"}</button>
    </div>
    ${state.error && html`<div role="alert"><${Notice} tone="bad">${state.error.message}<//></div>`}
    ${state.reply && html`<${Outcome} state=${state} send=${send} />`}
  </form>`
}

// Call is the form that calls an actor.
export function Call({ kind, name, changed }) {
  const list = useCall("ListMethods", { kind }, 60_000)
  if (!list.error && !list.data?.methods) return null
  return html`<${Section} id="call" title="Call" note="A preview stores nothing. What its handlers do outside of actors really happens.">
    <${Problem} of=${list} what="The methods are unknown" />
    ${list.data?.methods && html`<${Form} kind=${kind} name=${name} methods=${list.data.methods} changed=${changed} />`}
  <//>`
}
