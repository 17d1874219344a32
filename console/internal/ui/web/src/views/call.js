import { html } from "htm/preact"
import { useState } from "preact/hooks"
import { call, change, patience } from "../api.js"
import { useCall, useWatch } from "../data.js"
import { time } from "../format.js"
import { Action, Badge, Notice, Problem, Section } from "../parts.js"

// Effect shows the changes of a call. The node has written its text, in which only the lines of actors have no indent.
export const Effect = ({ effect }) =>
  html`<pre class="effect" tabindex="0">${effect.text
    .trimEnd()
    .split("\n")
    .map(line => (line.startsWith(" ") || !effect.actors ? `${line}\n` : html`<b>${line}</b>${"\n"}`))}</pre>`

export const changedNotice = html`<${Notice}>Nothing was committed because the changes differ from the dry run. Review them again.<//>`

function Outcome({ state: { reply, request, busy }, send }) {
  const { effect, isStored } = reply
  return html`<div role="status">
    ${request.effectId && !isStored && changedNotice}
    ${!reply.isReplayed && html`<${Effect} effect=${effect} />`}
    <div class="decision">
      <p>${isStored && html`<b>Call committed.</b> `}${reply.replyJson && html`Reply: <code>${reply.replyJson}</code>`}</p>
      ${
        !isStored &&
        effect.id &&
        html`<button type="button" class="primary" disabled=${busy}
          onClick=${() => send({ ...request, effectId: effect.id })}>Commit these changes</button>`
      }
    </div></div>`
}

const longestResult = 20_000 // characters

const Result = ({ of: { at, code, error, replyJson: json = "" } }) =>
  html`<li><span class="quiet">${time(at)}</span>${
    code
      ? html`<span><${Badge} tone="bad">${code}<//> ${error}</span>`
      : html`<code>${json.slice(0, longestResult)}${json.length > longestResult && " …"}</code>`
  }</li>`

// Watch shows the latest results of a method.
function Watch({ request, stop }) {
  const { results, live, ended, error } = useWatch(request)
  return html`<div class="decision">
      <p role="status"><${Badge} tone=${live ? "good" : ended ? "bad" : "warn"}>${live ? "live" : ended ? "ended" : "connecting"}<//>${" "}
        ${error ?? html`<span class="quiet">The actor stays in memory while you watch. New results appear at the top.</span>`}</p>
      <button type="button" onClick=${stop}>Stop</button>
    </div>
    <ol class="results" aria-label="Results" tabindex="0">${results.map(r => html`<${Result} key=${r.id} of=${r} />`)}</ol>`
}

function Form({ kind, name, methods, changed }) {
  const [chosen, choose] = useState(methods[0].name)
  const [state, setState] = useState({})
  const method = methods.find(m => m.name === chosen) ?? methods[0]
  const send = async request => {
    setState(old => ({ ...old, busy: true, error: undefined }))
    try {
      const reply = await (request.effectId ? change("CallActor", request) : call("CallActor", request, undefined, patience))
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
    const request = { kind, key: name, method: method.name, requestJson }
    if (!requestJson.trim())
      setState({ error: new Error("The request is empty, so no call was made. Use {} for a request without fields.") })
    else if (event.submitter?.name === "watch") setState({ watched: request, began: Date.now() })
    else send(request)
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
      <${Action} disabled=${state.busy}>${method.onlyReads ? "Call" : "Dry run"}<//>
      ${method.onlyReads && html`<${Action} name="watch" disabled=${state.busy}>Watch<//>`}
    </div>
    ${state.busy && html`<p class="empty" role="status">Waiting for the handler …</p>`}
    ${state.error && html`<div role="alert"><${Notice} tone="bad">${state.error.message}<//></div>`}
    ${state.watched && html`<${Watch} key=${state.began} request=${state.watched} stop=${() => setState({})} />`}
    ${state.reply && html`<${Outcome} state=${state} send=${send} />`}
  </form>`
}

// Call is the form that calls an actor.
export function Call({ kind, name, changed }) {
  const list = useCall("ListMethods", { kind }, 60_000)
  if (!list.error && !list.data?.methods) return null
  return html`<${Section} id="call" title="Call" note="A dry run commits nothing, but side effects outside actors still happen.">
    <${Problem} of=${list} what="Could not load the methods" />
    ${list.data?.methods && html`<${Form} kind=${kind} name=${name} methods=${list.data.methods} changed=${changed} />`}
  <//>`
}
