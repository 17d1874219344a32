import { html } from "htm/preact"
import { useState } from "preact/hooks"
import { useConfirm } from "../confirm.js"
import { useCall, useCommits } from "../data.js"
import { keyText, number, seconds, span, time } from "../format.js"
import { link } from "../route.js"
import { Action, ActorName, Ago, Badge, Fact, Problem, Section, Table, Until, since, usePages } from "../parts.js"
import { Call } from "./call.js"
import { tableOf } from "./deadletters.js"
import { History } from "./history.js"
import { isStuck } from "./busy.js"
import { ProcessActions, ProcessName, ProcessNow, StepNow } from "./processes.js"
import { queueColumns } from "./queues.js"
import { Collections } from "./rows.js"
import { timerColumns } from "./timers.js"

const For = ({ time }) => html`<span class="quiet">for ${span(since(time))}</span>`

function Facts({ reply, actor: a }) {
  return html`<dl class="facts">
    <${Fact} name="Node">${a.node ? html`<a href=${link(["nodes"])}>${a.node}</a>` : "–"}<//>
    <${Fact} name="Shard">${number(a.shard)}<//>
    <${Fact} name="Running">${a.running ? html`${a.running} <${For} time=${a.runningSince} />` : "–"}<//>
    <${Fact} name="Calls waiting">${number(a.queued)}${a.queued > 0 && html` <${For} time=${a.waitingSince} />`}<//>
    <${Fact} name="Streams">${number(a.streams)}<//>
    <${Fact} name="Commits">${number(reply.version)}<//>
    <${Fact} name="Deduplication records">${reply.mayRememberMore && "at least "}${number(reply.rememberedCalls)}<//>
  </dl>`
}

const largest = 100_000 // characters

function pretty(json) {
  try {
    return JSON.stringify(JSON.parse(json), null, 2)
  } catch {
    return json
  }
}

function State({ json }) {
  const [copied, setCopied] = useState("")
  if (!json) return html`<p class="empty">No state. The actor type has none, or you do not have permission to view it.</p>`
  const text = pretty(json)
  const copy = async () => {
    const done = navigator.clipboard?.writeText(text).then(
      () => "Copied",
      () => "The browser blocked copying",
    )
    setCopied((await done) ?? "Copying requires HTTPS or localhost")
  }
  return html`<div class="state"><button onClick=${copy}>${copied || "Copy"}</button>
    <pre tabindex="0">${text.slice(0, largest)}${text.length > largest && "\n…"}</pre>
    ${
      text.length > largest && html`<p class="quiet">The button copies all ${number(text.length)} characters.</p>`
    }</div>`
}

const callColumns = [
  { title: "Started", style: "plain", cell: c => time(c.began) },
  { title: "Method", style: "plain", cell: c => html`<b>${c.method}</b>` },
  {
    title: "Result",
    style: "breaks",
    cell: c => html`<${Badge} tone=${c.code === "ok" ? "good" : "bad"}>${c.code}<//> ${c.error}`,
  },
  { title: "Wait", num: true, by: c => seconds(c.waited), cell: c => span(seconds(c.waited)) },
  { title: "Duration", num: true, by: c => seconds(c.took), cell: c => span(seconds(c.took)) },
  { title: "Caller", wide: true, cell: c => c.caller || "–" },
  { title: "Call ID", wide: true, cell: c => html`<code>${c.callId}</code>` },
]

const messageColumns = [
  {
    title: "Call",
    cell: m =>
      m.receivers
        ? html`<b>${m.method}</b> on ${m.receivers}, ${number(m.passed)} done`
        : html`<b>${m.method}</b>${m.sent ? html` on <${ActorName} kind=${m.kind} actorKey=${m.key} short />` : " (received)"}`,
  },
  { title: "Attempts", num: true, cell: m => number(m.attempts) },
  { title: "Error", style: "breaks", cell: m => m.error || "–" },
  { title: "Next attempt", cell: m => html`<${Until} time=${m.nextAttempt} />` },
]

const processColumns = (kind, key, ask) => [
  {
    title: "Workflow",
    cell: r => (r.step ? html`<span class="step">${r.step.name}</span>` : html`<${ProcessName} of=${{ ...r.process, kind, key }} />`),
  },
  { title: "Started", cell: r => html`<${Ago} stored time=${r.step ? r.step.began : r.process.started} />` },
  { title: "Status", style: "breaks", cell: r => html`<${r.step ? StepNow : ProcessNow} of=${r.step ?? r.process} />` },
  { title: "Actions", silent: true, cell: r => html`<${ProcessActions} of=${r.process && { ...r.process, kind, key }} ask=${ask} />` },
]

// processRows returns a row for each process, and one for each of its steps.
const processRows = processes =>
  processes
    .toReversed()
    .flatMap((process, n) => [{ id: `${n}`, process }, ...(process.steps ?? []).map(step => ({ id: `${n} ${step.name}`, step }))])

const passivate = (kind, key) => ({
  title: `Passivate ${keyText(key)}?`,
  text: [
    "The node removes the actor from memory once its queued calls finish. The next call activates it again.",
    "A handler that has passed its deadline is abandoned, and its message or workflow becomes a dead letter.",
    "The persisted state, messages and timers are kept.",
  ],
  action: "Passivate",
  keep: "Keep in memory",
  method: "PassivateActor",
  request: { kind, key },
  done: reply => `${keyText(key)} ${reply.wasInMemory ? "is being passivated" : "was not in memory"}.`,
})

const shownLetters = 100

function Letters({ reply, kind, actorKey, ask }) {
  const total = Math.max(Number(reply.deadLetterCount ?? 0), reply.deadLetters.length)
  return html`<${Section} id="dead" title="Dead letters">
    <${Table} ...${tableOf(ask)} rows=${reply.deadLetters.slice(0, shownLetters)} />
    ${
      total > shownLetters &&
      html`<p><a href=${link(["dead-letters"], { kind, key: actorKey })}>Show all ${number(total)}</a></p>`
    }<//>`
}

const ProcessTable = ({ reply, kind, actorKey, ask, pages }) => html`
  <${Table} label="Workflows" columns=${processColumns(kind, actorKey, ask)} rows=${processRows(reply?.processes ?? [])}
    id=${r => r.id} empty=${reply ? "No workflows." : "Loading …"} />
  ${pages(reply?.earlierProcesses)}`

function EarlierProcesses({ token, ...rest }) {
  const got = useCall("GetActor", { kind: rest.kind, key: rest.actorKey, earlierProcesses: token }, 30_000)
  return html`<${Problem} of=${got} what="Could not load the workflows" /><${ProcessTable} ...${rest} reply=${got.data} />`
}

function Processes(props) {
  const [token, pages] = usePages(`${props.kind}/${props.actorKey}`)
  return html`<${Section} id="processes" title="Workflows">
    <${token ? EarlierProcesses : ProcessTable} ...${props} token=${token} pages=${pages} /><//>`
}

function Details({ reply, kind, actorKey, ask }) {
  const messages = [...(reply.received ?? []), ...(reply.sent ?? []).map(m => ({ ...m, sent: true }))]
  return html`
    ${
      reply.queues?.length > 0 &&
      html`<${Section} id="queues" title="Queues">
      <${Table} label="Queues" columns=${queueColumns(ask)} rows=${reply.queues} id=${q => q.method} /><//>`
    }
    ${reply.deadLetters?.length > 0 && html`<${Letters} reply=${reply} kind=${kind} actorKey=${actorKey} ask=${ask} />`}
    ${reply.processes?.length > 0 && html`<${Processes} reply=${reply} kind=${kind} actorKey=${actorKey} ask=${ask} />`}
    <div class="columns uneven">
      <${Section} id="calls" title="Recent calls">
        <${Table} label="Recent calls" columns=${callColumns} rows=${reply.recentCalls ?? []}
          id=${c => c.callId + c.began} empty="The node has no recent calls for this actor." />
      <//>
      <${Section} id="state" title="State"><${State} json=${reply.stateJson} /><//>
    </div>
    <${Collections} kind=${kind} actorKey=${actorKey} all=${reply.collections} version=${reply.version} />
    ${
      messages.length > 0 &&
      html`<${Section} id="messages" title="Async messages">
      <${Table} label="Async messages" columns=${messageColumns} rows=${messages} /><//>`
    }
    ${
      reply.timers?.length > 0 &&
      html`<${Section} id="timers" title="Timers">
      <${Table} label="Timers" columns=${timerColumns(ask)} rows=${reply.timers} id=${t => t.name} /><//>`
    }`
}

const LastError = ({ error }) =>
  error && html`<p class="notice bad"><b>${error.method}</b> failed <${Ago} time=${error.time} />: ${error.text}</p>`

export function Actor({ kind, name: key }) {
  const got = useCall("GetActor", { kind, key }, 3000) // for what no commit changes, such as the calls that wait
  useCommits(kind, key, got.refresh)
  const [ask, dialog] = useConfirm(got.refresh)
  const actor = got.data?.actor ?? {}
  return html`${dialog}
    <header class="title">
      <p><a href=${link(["actors"], { kind })}>${kind}</a></p>
      <h1>${keyText(key)}</h1>
      ${got.data && (actor.inMemory ? html`<${Badge} tone="good">in memory<//>` : html`<${Badge}>not in memory<//>`)}
      ${isStuck(actor) && html`<${Badge} tone="bad">stuck<//>`}
      ${actor.locked && html`<${Badge} tone="warn">locked by a transaction<//>`}
      <div class="actions">
        <${Action} disabled=${!actor.inMemory} onClick=${() => ask(passivate(kind, key))}>Passivate<//>
      </div>
    </header>
    <${Problem} of=${got} what="Could not load the actor" />
    ${!got.data && !got.error && html`<p class="empty" aria-busy="true">Loading …</p>`}
    ${got.data && html`<${Facts} reply=${got.data} actor=${actor} />`}
    <${LastError} error=${actor.lastError} />
    ${got.data && html`<${Details} reply=${got.data} kind=${kind} actorKey=${key} ask=${ask} />`}
    ${got.data?.hasHistory && html`<${History} key=${kind + "/" + key} kind=${kind} actorKey=${key} version=${got.data.version} />`}
    <${Call} kind=${kind} name=${key} changed=${got.refresh} />`
}
