import assert from "node:assert/strict";
import { test } from "node:test";
import { STATES } from "../src/states.js";
import { OUTAGES, SOCKET_FAULTS } from "./network.js";
import { World } from "./world.js";

test("each state but closed leads back to a socket", () => {
  for (const start of Object.keys(STATES).filter((name) => name !== "closed")) {
    const reached = new Set([/** @type {keyof typeof STATES} */ (start)]);
    for (const name of reached) Object.values(STATES[name].on).forEach((next) => reached.add(next));
    assert(reached.has("socket") && reached.has("closed"), start);
  }
});

for (const fault of SOCKET_FAULTS) {
  test(`the fault "${fault}" leads to HTTP, and its end back to a socket`, async (t) => {
    const w = new World(t);
    w.tokenMs = 1e9;
    w.network.fault = fault;
    const { got } = w.stream();
    const first = w.call({});
    await w.clock.pass(9000);
    assert.equal(first.outcome, "OK");

    got.length = 0;
    await w.clock.pass(120_000);
    const slow = w.call({ ms: 100_000 });
    await w.clock.pass(100);
    assert.deepEqual(got, [2], "failed trials interrupt no stream");

    w.network.fault = "";
    await w.clock.pass(100_000);
    w.gateway.append();
    await w.clock.pass(100);
    assert.deepEqual([slow.outcome, got, w.network.sockets.size, w.network.responses.size], ["OK", [2, "missed", 3], 1, 0]);
  });
}

for (const fault of OUTAGES) {
  test(`the answer "${fault}" ends nothing, and leads to no fallback`, async (t) => {
    const w = new World(t);
    const { got } = w.stream();
    await w.clock.pass(5000);
    w.network.fault = fault;
    w.network.cut();
    await w.clock.pass(100);
    const call = w.call({});
    await w.clock.pass(60_000);

    w.network.fault = "";
    await w.clock.pass(30_000);
    w.gateway.append();
    await w.clock.pass(100);
    assert.deepEqual([call.outcome, got.slice(1), w.statuses], ["NOT_EXECUTED", ["missed", 1], ["online", "offline", "online"]]);
    assert.match(String(got[0]), /^un\w+$/);
  });
}

test("a quiet stream loses no event at an expiry, even while the page has no token for 20 s", async (t) => {
  const w = new World(t);
  w.tokenMs = 2000;
  const { got } = w.stream();
  w.watch();
  await w.clock.pass(40_000);
  w.gateway.append();
  await w.clock.pass(5000);

  w.hasTokens = false;
  w.gateway.append();
  await w.clock.pass(20_000);
  w.hasTokens = true;
  await w.clock.pass(40_000);
  assert.deepEqual([got, w.network.handshakes], [[1, 2], 1]);
});

test("at a gateway that asks for no token, the callback learns of the lost event", async (t) => {
  const w = new World(t);
  w.gateway.isOld = true;
  const { got } = w.stream();
  for (let i = 0; i < 3; i++) {
    await w.clock.pass(40_000);
    w.gateway.append();
  }
  await w.clock.pass(100);
  w.gateway.append();
  await w.clock.pass(100);
  assert.deepEqual(got, ["missed", "missed", "missed", 4]);
});

for (const fault of ["", "no upgrade"]) {
  const link = fault ? "HTTP" : "a socket";

  test(`over ${link}, only fresh credentials are refused for good`, async (t) => {
    const w = new World(t);
    w.network.fault = fault;
    w.tokenMs = -1;
    const stream = w.stream();
    const watch = w.watch();
    await w.clock.pass(5000);
    assert.deepEqual([stream.got.filter((told) => told !== "missed"), watch.got], [["unauthenticated!"], ["unauthenticated!"]]);
  });

  test(`over ${link}, the code of an error decides whether a stream ends`, async (t) => {
    const w = new World(t);
    w.network.fault = fault;
    const { got } = w.stream();
    for (const code of ["resource_exhausted", "internal", "unavailable", "not_found", "internal"]) {
      await w.clock.pass(4000);
      w.gateway.endStreams({ code, outcome: "ANSWERED" });
    }
    await w.clock.pass(4000);
    assert.deepEqual(got, ["missed", "missed", "missed", "not_found!"]);
  });

  for (const refusal of [{ code: "internal", outcome: "ANSWERED" }, { code: "unauthenticated", outcome: "MAYBE_EXECUTED" }]) {
    test(`over ${link}, a stream that always fails with ${refusal.code} backs off`, async (t) => {
      const w = new World(t);
      w.network.fault = fault;
      w.gateway.refusal = refusal;
      w.stream();
      await w.clock.pass(60_000);
      assert(w.gateway.openings > 5 && w.gateway.openings < 25, `${w.gateway.openings} openings`);
    });
  }
}

for (const outcome of ["ANSWERED", "KEPT"]) {
  test(`an actor's own unauthenticated with ${outcome} renews nothing`, async (t) => {
    const w = new World(t);
    w.gateway.refusal = { code: "unauthenticated", outcome };
    const { got } = w.stream();
    await w.clock.pass(5000);
    assert.deepEqual([got, w.gateway.openings], [["unauthenticated!"], 1]);
  });
}

test("a call that a proxy rejects interrupts no stream", async (t) => {
  const w = new World(t);
  w.network.fault = "no upgrade";
  const { got } = w.stream();
  const calls = [w.call({ isLarge: true }), w.call({})];
  await w.clock.pass(1000);
  assert.deepEqual([calls.map(({ outcome }) => outcome), got], [["MAYBE_EXECUTED", "OK"], [1]]);
});

test("a full socket refuses new calls, and ends no stream", async (t) => {
  const w = new World(t);
  const { got } = w.stream();
  await w.clock.pass(100);
  w.gateway.endStreams({ code: "unavailable", outcome: "MAYBE_EXECUTED", retryAfter: 1 });
  await w.clock.pass(100);
  const calls = Array.from({ length: 769 }, () => w.call({ ms: 3000 }));
  await w.clock.pass(10_000);
  assert.deepEqual([calls[767].outcome, calls[768].outcome, got], ["OK", "NOT_EXECUTED", ["missed"]]);
});

test("a callback can close the client in the middle of a reconnection", async (t) => {
  const w = new World(t);
  w.live.stream("log.Log/Follow", "a", {}, (_, error) => error && w.live.close());
  await w.clock.pass(5000);
  w.network.cut();
  await w.clock.pass(5);
  const call = w.call({});
  await w.clock.pass(5000);
  assert.deepEqual([call.outcome, w.gateway.log, w.network.sockets.size, w.clock.timers.size], ["NOT_EXECUTED", [], 0, 0]);
});
