import { html } from "htm/preact"
import { clusterNow } from "../api.js"
import { useConfirm } from "../confirm.js"
import { useCall, useCommits } from "../data.js"
import { date, keyText, plural, span, split } from "../format.js"
import { ActorName, Ago, Fact, Problem, Section, Table, Value, usePages } from "../parts.js"
import { ProcessActions, ProcessNow, StepNow, timelineLink, word } from "./processes.js"

const tones = { FAILING: "bad", FAILED: "bad", NOT_NEEDED: "quiet", UNFINISHED: "quiet" }

// columns returns the columns for the steps of a process. The bars cover the time from the first of them to the end, or until now.
function columns(p) {
  const end = s => (s.ended || p.ended ? Date.parse(s.ended ?? p.ended) : clusterNow())
  const took = s => end(s) - Date.parse(s.began)
  const isLost = s => !s.ended && tones[word(s.status)] === "quiet" // its end is unknown
  const from = Math.min(...(p.steps ?? []).map(s => Date.parse(s.began)))
  const share = ms => `${(99.5 * ms) / Math.max(end(p) - from, 1)}%`
  return [
    {
      title: "Step",
      cell: s => html`<span style=${{ paddingLeft: `${16 * (s.depth ?? 0)}px` }}>
        ${s.parent && html`<span class="quiet" title=${`a branch of ${s.parent}`}>[${s.branch ?? 0}] </span>`}<b>${s.name}</b></span>`,
    },
    { title: "Type", cell: s => word(s.type).toLowerCase() },
    {
      title: "Start offset",
      num: true,
      cell: s => html`<time title=${date(s.began)}>${span((Date.parse(s.began) - Date.parse(p.started)) / 1000)}</time>`,
    },
    { title: "Duration", num: true, cell: s => (isLost(s) ? "–" : span(took(s) / 1000)) },
    {
      title: "Time",
      wide: true,
      cell: s => html`<div class="track"><i class=${tones[word(s.status)] ?? (/STEP|TURN|^$/.test(word(s.type)) ? "" : "rests")}
        style=${{ marginLeft: share(Date.parse(s.began) - from), width: isLost(s) ? 0 : share(took(s)) }} /></div>`,
    },
    {
      title: "Status and result",
      style: "breaks",
      cell: s => html`<${StepNow} of=${s} />
        ${s.decidingBranch != null && ` · branch ${s.decidingBranch} ${s.type === "TYPE_ALL" ? "failed" : "finished first"}`}
        ${s.result && html`<${Value} of=${s.result} />`}`,
    },
  ]
}

function Details({ reply: { process: p, request }, pages }) {
  const { parent, omittedSteps } = p
  return html`<dl class="facts">
      <${Fact} name="Started"><${Ago} stored time=${p.started} /><//>
      <${Fact} name="Status"><${ProcessNow} of=${p} /><//>
      <${Fact} name="Version">${String(p.version ?? 0)}<//>
      ${p.continuations && html`<${Fact} name="Continued as new">${plural(p.continuations, "time")}<//>`}
      ${parent && html`<${Fact} name="Parent"><a href=${timelineLink(parent)}>${split(parent.kind)[1]} / ${keyText(parent.key)}</a>, step ${parent.step}<//>`}
      ${p.hasCaller && html`<${Fact} name="Reply">for a caller<//>`}
      ${request && html`<${Fact} name="Request"><${Value} of=${request} /><//>`}
    </dl>
    <div class="timeline"><${Section} id="steps" title="Steps" note=${omittedSteps && `${plural(omittedSteps, "earlier step")} not shown`}>
      <${Table} label="Steps" columns=${columns(p)} rows=${p.steps ?? []} id=${s => s.name} empty="No steps have started." />
      ${pages(!p.ended && omittedSteps)}
    <//></div>`
}

// Timeline is the page of one process.
export function Timeline({ kind, name: key, id }) {
  const [before, pages] = usePages(id)
  const got = useCall("GetProcess", { kind, key, number: id, stepsBefore: before || 0 }, 3000)
  useCommits(kind, key, got.refresh)
  const [ask, dialog] = useConfirm(got.refresh)
  const p = got.data?.process
  return html`${dialog}
    <header class="title">
      <p><${ActorName} kind=${kind} actorKey=${key} /></p>
      <h1>${p?.method ?? "Workflow"}</h1><span class="quiet">ID ${id}</span>
      <div class="actions"><${ProcessActions} of=${p} ask=${ask} /></div>
    </header>
    <${Problem} of=${got} what="Could not load the workflow" />
    ${p && html`<${Details} reply=${got.data} pages=${pages} />`}`
}
