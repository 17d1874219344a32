import assert from "node:assert/strict"
import { test } from "node:test"
import { History, add, quantile } from "./statistics.js"

const histogram = (...counts) => ({ limits: [0.001, 0.01, 0.1], counts: counts.map(String), sumSeconds: 1 })

const reply = (seconds, calls, { node = "a", failed = 0, took = histogram(calls, 0, 0, 0) } = {}) => ({
  time: new Date(seconds * 1000).toISOString(),
  methods: [
    { node, kind: "bank.v1.Account", method: "Get", calls: { ok: String(calls), aborted: String(failed) }, took },
  ],
})

test("quantile interpolates within a bucket", () => {
  const h = add({}, histogram(50, 50, 0, 0))
  assert.equal(quantile(h, 0.5), 0.001)
  assert.ok(Math.abs(quantile(h, 0.75) - 0.0055) < 1e-9)
  assert.equal(quantile(add({}, histogram(0, 0, 0, 5)), 0.5), 0.1)
  assert.equal(quantile(add({}, histogram(0, 0, 0, 0)), 0.5), null)
  assert.equal(quantile({}, 0.5), null)
})

test("add joins histograms with different limits", () => {
  const sum = add(add({}, histogram(1, 1, 1, 1)), { limits: [0.005, 1], counts: ["2", "4", "8"] })
  assert.deepEqual(sum.counts, [1, 3, 1, 13])
})

test("two replies give rates", () => {
  const history = new History()
  history.add(reply(0, 1000, { failed: 5 }))
  assert.equal(history.points.length, 0)
  history.add(reply(10, 1200, { failed: 25 }))
  assert.equal(history.points[0].rate, 22)
  assert.equal(history.points[0].errors, 2)
  assert.equal(history.methods[0].rate, 22)
  assert.equal(history.add(reply(10, 1200)), false)
})

test("a node that starts again has no negative rate", () => {
  const history = new History()
  history.add(reply(0, 1000))
  history.add(reply(10, 50))
  assert.equal(history.points[0].rate, 5)
})

test("the counters of a node that was missing are not new calls", () => {
  const history = new History()
  history.add(reply(0, 1000))
  history.add(reply(10, 90_000, { node: "b" }))
  assert.equal(history.points[0].rate, 0)
})
