import assert from "node:assert/strict";
import { test } from "node:test";
import { STATES } from "../src/states.js";
import { MAX_BYTES, TOO_LARGE } from "./gateway.js";
import { OUTAGES, PROXY_MAX_BYTES, SOCKET_FAULTS } from "./network.js";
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

  test(`over ${link}, a stream learns that an outage has delayed its first opening`, async (t) => {
    const w = new World(t);
    w.network.fault = "down";
    const before = w.stream();
    await w.clock.pass(3000);
    const during = w.stream();
    w.network.fault = fault;
    await w.clock.pass(35_000);
    const after = w.stream();
    await w.clock.pass(100);
    assert.deepEqual([before.got, during.got, after.got], [["missed"], ["missed"], []]);
  });

  test(`over ${link}, a stream learns that an old token has delayed its first opening`, async (t) => {
    const w = new World(t);
    w.network.fault = fault;
    w.tokenMs = -1;
    const { got } = w.stream();
    while (w.gateway.openings === 0) {
      await w.clock.pass(1);
      if (w.asked >= (fault ? 5 : 1)) w.tokenMs = 25_000; // two sockets and two probes come before HTTP
    }
    await w.clock.pass(1000);
    assert.deepEqual([got, w.gateway.openings], [["missed"], 2]);
  });

  test(`over ${link}, a function for the headers that throws gets pauses`, async (t) => {
    const w = new World(t);
    w.network.fault = fault;
    w.tokenMs = 1000;
    w.call({});
    await w.clock.pass(1500);
    w.hasTokens = false;
    w.asked = 0;
    for (let i = 0; i < 400; i++) {
      w.live.send("log.Log/Append", "a", {});
      await w.clock.pass(50);
    }
    assert(w.asked > 5 && w.asked < 20, `${w.asked} calls in 20 s`);

    w.hasTokens = true;
    await w.clock.pass(2000);
    w.call({}); // a socket still has the old token
    await w.clock.pass(100);
    const call = w.call({});
    await w.clock.pass(100);
    assert.equal(call.outcome, "OK");
  });

  for (const [refuser, size] of Object.entries({ gateway: MAX_BYTES, proxy: PROXY_MAX_BYTES })) {
    test(`over ${link}, a subscription that is too large for the ${refuser} ends alone`, async (t) => {
      const w = new World(t);
      w.network.fault = fault;
      const small = w.watch();
      await w.clock.pass(1000);
      const request = { text: "x".repeat(size) };
      const large = [w.stream(request), w.watch(request), w.watch(request)];
      await w.clock.pass(1000);
      w.gateway.append();
      await w.clock.pass(100);
      assert.deepEqual(large.map(({ got }) => got), Array(3).fill(["resource_exhausted!"]));
      assert.deepEqual([small.got, w.statuses], [[{ from: 0, to: 0 }, { from: 0, to: 1 }], ["online"]]);
    });
  }

  const refusals = [{ code: "internal", outcome: "ANSWERED" }, { code: "unauthenticated", outcome: "MAYBE_EXECUTED" },
    { ...TOO_LARGE, outcome: "NOT_COMMITTED" }];
  for (const refusal of refusals) {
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
  const calls = [w.call({ isSlow: true }), w.call({})];
  await w.clock.pass(1000);
  assert.deepEqual([calls.map(({ outcome }) => outcome), got], [["MAYBE_EXECUTED", "OK"], [1]]);
});

test("a call that is too large for a proxy is not executed", async (t) => {
  const w = new World(t);
  w.network.fault = "no upgrade";
  const call = w.live.call("log.Log/Append", "a", { text: "x".repeat(PROXY_MAX_BYTES) });
  const checked = assert.rejects(call, { code: "resource_exhausted", outcome: "NOT_EXECUTED", message: /client_max_body_size/ });
  await w.clock.pass(1000);
  await checked;
});

test("watches that are only too large together all work", async (t) => {
  const w = new World(t, { socket: false });
  const watches = Array.from({ length: 3 }, () => w.watch({ text: "x".repeat(MAX_BYTES / 2) }));
  await w.clock.pass(1000);
  assert.deepEqual(watches.map(({ got }) => got), Array(3).fill([{ from: 0, to: 0 }]));
});

test("calls that wait for their headers until the deadline are not executed", async (t) => {
  const w = new World(t);
  w.network.fault = "no upgrade";
  const sent = w.call({ n: 1, ms: 5000 }, 500);
  await w.clock.pass(100);
  w.hangs = true;
  const calls = [sent, w.call({}, 3000), w.call({}, 500)];
  await w.clock.pass(5000);
  assert.deepEqual([calls.map(({ outcome }) => outcome), w.gateway.log], [["MAYBE_EXECUTED", "NOT_EXECUTED", "NOT_EXECUTED"], [1]]);
});

for (const refusal of [{ code: "unavailable", status: 503 }, { code: "resource_exhausted", status: 429 }]) {
  test(`a gateway that refuses sockets with ${refusal.status} leads to no fallback`, async (t) => {
    const w = new World(t);
    w.stream();
    await w.clock.pass(5000);
    w.gateway.socketRefusal = refusal;
    w.network.sockets.forEach((socket) => socket.retire());
    await w.clock.pass(1000);
    const call = w.call({}, 60_000);
    await w.clock.pass(5000);
    assert.deepEqual([call.outcome, w.network.responses.size, w.warnings], ["", 0, 0]);

    w.gateway.socketRefusal = undefined;
    await w.clock.pass(30_000);
    assert.deepEqual([call.outcome, w.network.sockets.size, w.warnings], ["OK", 1, 0]);
  });
}

test("each fallback has one warning", async (t) => {
  const w = new World(t);
  w.stream();
  for (const warnings of [1, 2]) {
    w.network.fault = "no upgrade";
    w.network.cut();
    await w.clock.pass(60_000);
    w.network.fault = "";
    await w.clock.pass(60_000);
    assert.equal(w.warnings, warnings);
  }
});

test("a client without a socket says what its calls and streams need", (t) => {
  const { live } = new World(t, { socket: false });
  assert.throws(() => live.call("log.Log/Append", "a", {}), /socket: true/);
  assert.throws(() => live.send("log.Log/Append", "a", {}), /socket: true/);
  assert.throws(() => live.stream("log.Log/Follow", "a", {}, () => {}), /socket: true/);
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
