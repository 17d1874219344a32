// The dialog that asks before a change, and makes it.
//
// A question has these fields: title, text (paragraphs), action and keep (the names of its two buttons), danger, method, request, and
// done, which returns the text for a reply. send replaces the function that makes the request. once names a change that must
// not take effect twice.
import { html } from "htm/preact"
import { useEffect, useRef, useState } from "preact/hooks"
import { change } from "./api.js"
import { time } from "./format.js"
import { useCluster } from "./parts.js"

// unanswered has the questions whose change may have been made, by their field once. Asking again repeats that request with its
// idempotency key, also if the page shows newer data by then.
const unanswered = new Map()
const rememberFor = 600_000 // ms

function withKey(question) {
  for (const [name, earlier] of unanswered) if (Date.now() - earlier.sent > rememberFor) unanswered.delete(name)
  if (!question.once) return question
  const idempotencyKey = crypto.getRandomValues(new Uint32Array(4)).join("-")
  return unanswered.get(question.once) ?? { ...question, request: { ...question.request, idempotencyKey } }
}

async function send(question) {
  const wasOpen = unanswered.has(question.once)
  if (question.once && !wasOpen) unanswered.set(question.once, { ...question, sent: Date.now() })
  try {
    const reply = await (question.send ?? change)(question.method, question.request)
    unanswered.delete(question.once)
    return question.done(reply)
  } catch (error) {
    if (!error.isOpen && !wasOpen) unanswered.delete(question.once)
    throw error
  }
}

function Confirm({ question, close, changed }) {
  const box = useRef()
  const [{ busy, error }, setState] = useState({})
  const { say } = useCluster()
  useEffect(() => box.current.showModal(), [])
  const run = async event => {
    event.preventDefault()
    const dialog = box.current
    setState({ busy: true })
    try {
      say(await send(question))
      dialog.close()
      close()
    } catch (error) {
      setState({ error })
      if (!dialog.open || !dialog.isConnected) say(`${question.action}: ${error.message}`)
    }
    changed?.()
  }
  const leave = () => {
    if (busy) say(`${question.action}: the request was already sent, and may take effect.`)
  }
  const earlier = !busy && unanswered.get(question.once)
  const isSent = busy || earlier || error?.isOpen
  return html`<dialog ref=${box} aria-labelledby="ask" onCancel=${leave} onClose=${close}><form onSubmit=${run}>
    <h2 id="ask">${question.title}</h2>
    ${question.text.filter(Boolean).map(text => html`<p>${text}</p>`)}
    ${busy && html`<p class="quiet" role="status">The request was sent. Closing this dialog does not take it back.</p>`}
    ${error && html`<p class="bad" role="alert">${error.message}</p>`}
    ${earlier && html`<p class="notice">The request of ${time(earlier.sent)} may have taken effect. Repeating it has no second effect.</p>`}
    <footer>
      <button type="button" autofocus onClick=${() => (leave(), box.current.close())}>${isSent ? "Close" : question.keep}</button>
      <button class=${question.danger ? "danger" : "primary"} disabled=${busy}>${question.action}</button>
    </footer>
  </form></dialog>`
}

// useConfirm returns a function that opens a dialog, and the dialog. changed is called after each request.
export function useConfirm(changed) {
  const [open, setOpen] = useState()
  const ask = question => setOpen({ question: withKey(question), id: Symbol() })
  // A late reply must not close the dialog of another question.
  const close = () => setOpen(present => (present === open ? undefined : present))
  return [ask, open && html`<${Confirm} key=${open.id} question=${open.question} close=${close} changed=${changed} />`]
}
