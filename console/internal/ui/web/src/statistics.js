// Rates and percentiles from the counters of GetStatistics.

const keepPoints = 240
const window = 30_000 // ms over which the figures of a method are averaged

const number = n => Number(n ?? 0)

// add adds a histogram to a sum. Nodes of different versions may have different limits.
export function add(sum, histogram, sign = 1) {
  const { limits = [], counts = [], sumSeconds = 0 } = histogram ?? {}
  if (!sum.limits) Object.assign(sum, { limits, counts: limits.map(() => 0).concat(0), sumSeconds: 0 })
  counts.forEach((count, i) => {
    const at = limits[i] === sum.limits[i] ? i : sum.limits.findIndex(limit => limit >= (limits[i] ?? Infinity))
    sum.counts[at < 0 ? sum.limits.length : at] += sign * number(count)
  })
  sum.sumSeconds += sign * sumSeconds
  return sum
}

// quantile returns an estimate in seconds, or null without calls. Calls above the last limit count as that limit.
export function quantile({ limits = [], counts = [] }, share) {
  const total = counts.reduce((a, b) => a + b, 0)
  if (total <= 0) return null
  let left = share * total
  for (let i = 0; i < limits.length; i++) {
    if (counts[i] > 0 && left <= counts[i]) {
      const low = i ? limits[i - 1] : 0
      return low + (limits[i] - low) * (left / counts[i])
    }
    left -= counts[i]
  }
  return limits.at(-1) ?? null
}

const identity = m => JSON.stringify([m.node, m.kind, m.method])

function index(reply) {
  const methods = reply.methods ?? []
  return {
    time: Date.parse(reply.time),
    nodes: new Set(methods.map(m => m.node)),
    methods: new Map(methods.map(m => [identity(m), m])),
  }
}

const callsOf = m => Object.values(m?.calls ?? {}).reduce((sum, n) => sum + number(n), 0)

// between returns the calls of each method between two replies, as a sum over the nodes.
export function between(before, after) {
  const sums = new Map()
  const seconds = (after.time - before.time) / 1000
  for (const [id, m] of after.methods) {
    if (!before.nodes.has(m.node)) continue // the counters may be old
    const old = before.methods.get(id)
    const restarted = callsOf(m) < callsOf(old)
    const name = JSON.stringify([m.kind, m.method])
    const sum = sums.get(name) ?? { kind: m.kind, method: m.method, codes: {}, took: {}, waited: {} }
    sums.set(name, sum)
    for (const [code, n] of Object.entries(m.calls ?? {})) {
      const calls = number(n) - (restarted ? 0 : number(old?.calls?.[code]))
      sum.codes[code] = (sum.codes[code] ?? 0) + calls / seconds
    }
    for (const field of ["took", "waited"]) {
      add(sum[field], m[field])
      if (old && !restarted) add(sum[field], old[field], -1)
    }
  }
  return [...sums.values()].map(figures)
}

function figures(sum) {
  const rate = Object.values(sum.codes).reduce((a, b) => a + b, 0)
  return {
    ...sum,
    rate,
    errors: rate - (sum.codes.ok ?? 0),
    median: quantile(sum.took, 0.5),
    slow: quantile(sum.took, 0.99),
    waitedMedian: quantile(sum.waited, 0.5),
    waitedSlow: quantile(sum.waited, 0.99),
  }
}

function total(methods) {
  const sum = { codes: {}, took: {}, waited: {} }
  for (const m of methods) {
    for (const [code, rate] of Object.entries(m.codes)) sum.codes[code] = (sum.codes[code] ?? 0) + rate
    for (const field of ["took", "waited"]) add(sum[field], m[field])
  }
  return figures(sum)
}

// History keeps a point for each reply, and the rates of all methods in the last 30 seconds.
export class History {
  points = []
  methods = []
  #replies = []

  // add returns false for a reply that is not newer than the last one.
  add(reply) {
    const latest = index(reply)
    const last = this.#replies.at(-1)
    if (last && !(latest.time > last.time)) return false
    if (last) {
      this.points = [...this.points, { time: latest.time / 1000, ...total(between(last, latest)) }].slice(-keepPoints)
    }
    this.#replies.push(latest)
    while (this.#replies.length > 2 && this.#replies[1].time <= latest.time - window) this.#replies.shift()
    if (last) this.methods = between(this.#replies[0], latest)
    return true
  }
}
