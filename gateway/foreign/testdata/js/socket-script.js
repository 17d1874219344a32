// This program tests the script's socket: node socket-script.js <base URL> <base URL of a gateway that may be closed>. The first one
// accepts each header Authorization but "expired". Under /old and /plain, it has no sockets, and under /proxied, a proxy drops the header Upgrade.
import assert from "node:assert/strict";
import Socket from "ws";

const [base, closing] = process.argv.slice(2);
const { connect } = await import("data:text/javascript," + encodeURIComponent(await (await fetch(base + "/cajun/watch.js")).text()));

let sockets = [], warnings = [], cookie;
const page = new EventTarget();
globalThis.addEventListener = page.addEventListener.bind(page);
console.warn = (text) => warnings.push(text);
globalThis.WebSocket = class extends Socket {
  sent = [];
  constructor(url) {
    super(url, { headers: cookie && { Cookie: cookie } });
    sockets.push(this);
  }
  send(text) {
    this.sent.push(JSON.parse(text));
    super.send(text);
  }
};

const DESK = "desk.v1.Desk/", BOARD = "board.v1.Board/";
const until = async (isDone) => { while (!isDone()) await new Promise((resolve) => setTimeout(resolve, 2)); };
const control = async (path) => assert((await fetch(`${base}/test/${path}`, { method: "POST" })).ok);
const failure = (promise) => promise.then(() => assert.fail("the call has succeeded"), ({ code, outcome }) => `${code} ${outcome}`);

// follow returns the list of the results of a stream or a watch.
function follow(begin, method, key) {
  const results = [];
  results.stop = begin(method, key, {}, (reply, error) => results.push(reply ?? error));
  return results;
}

async function everything(url, key) {
  const errors = [], live = connect(url, { socket: true, onError: (error) => errors.push(error) });
  const sums = follow(live.stream, DESK + "Watch", key), counts = follow(live.watch, BOARD + "Count", key);
  let sum = 0;
  const want = [undefined];
  for (let amount = 1; amount <= 60; amount++) {
    live.send(DESK + ["Tell", "TellOnce", "Add"][amount % 3], key, { amount });
    want.push(String((sum += amount)));
  }
  assert.equal((await live.call(DESK + "Look", key, {})).sum, String(sum));
  await until(() => sums.length === want.length);
  assert.deepEqual(sums.map((event) => event.sum), want);

  for (let i = 0; i < 2; i++) assert.equal((await live.call(BOARD + "Post", key, { text: "x" }, { idempotencyKey: "once" })).count, 1);
  await until(() => counts.at(-1)?.count === 1);
  assert(Number((await live.call(DESK + "Try", key, {}, { timeoutMs: 9000 })).left) <= 9000);
  assert.equal(await failure(live.call(DESK + "Try", key, { script: "refuse" })), "not_found ANSWERED");
  live.send(DESK + "None", key, {});
  const refused = follow(live.stream, DESK + "Watch", "x".repeat(2000));
  await until(() => errors.length > 0 && refused.length > 0);
  assert.deepEqual(errors.map(({ code, outcome, method }) => [code, outcome, method]), [["unimplemented", "NOT_EXECUTED", DESK + "None"]]);
  assert(refused[0].last && refused[0].code === "invalid_argument");

  await control("move/" + encodeURIComponent(key));
  await until(() => sums.length > want.length && sums.at(-1).sum);
  assert.equal(sums.at(-1).sum, String(sum));
  assert(sums[want.length].missed && !sums[want.length].last);
  sums.stop();
  await live.call(DESK + "Try", key, { script: "left" });
  live.close();
}

const tests = {
  async "calls, sends, streams and watches share one socket, also through a move"() {
    await everything(base, "a/ü");
    assert.deepEqual(warnings, []);
    assert.equal(sockets.length, 1);
  },
  async "they use HTTP at a gateway without sockets"() {
    await everything(base + "/old", "old");
    assert(sockets.every((socket) => socket.sent.length === 0));
  },
  async "and at one without the option, with a warning"() {
    const live = connect(base + "/plain", { socket: true });
    assert.equal((await live.call(DESK + "Add", "plain", { amount: 1 })).sum, "1");
    assert.equal(warnings.length, 1);
    assert.match(warnings[0], /order is not guaranteed.*WithSocket/);
    live.close();
  },
  async "and behind a proxy without sockets"() {
    const live = connect(base + "/proxied", { socket: true });
    assert.equal((await live.call(DESK + "Add", "proxied", { amount: 1 })).sum, "1");
    live.close();
  },
  async "and with a header that only a request can have"() {
    const live = connect(base, { socket: true, headers: { "X-User": "ann" } });
    assert.equal((await live.call(DESK + "Add", "header", { amount: 1 })).sum, "1");
    assert.match(warnings[0], /X-User.*WithCORSHeaders/);
    live.close();
  },
  async "a lost socket repeats no call and no page"() {
    const statuses = [], live = connect(base, { socket: true, onStatus: (status) => statuses.push(status) });
    const sums = follow(live.stream, DESK + "Watch", "lost"), log = follow(live.watch, BOARD + "Notes", "lost");
    const notes = () => log.flatMap((page) => page.notes ?? []).map((note) => note.text);
    await live.call(BOARD + "Post", "lost", { text: "1" });
    await until(() => sums.length === 1 && notes().length === 1);
    const open = failure(live.call(DESK + "Try", "waits", { script: "wait" }));
    sockets[0].terminate();
    assert.equal(await open, "unavailable MAYBE_EXECUTED");

    await live.call(BOARD + "Post", "lost", { text: "2" });
    await until(() => sums.length === 3 && notes().length >= 2);
    assert.deepEqual(sums.map(({ missed }) => missed), [undefined, true, undefined]);
    assert.deepEqual(notes(), ["1", "2"]);
    assert.deepEqual(sockets[1].sent.map((frame) => frame.type), ["headers", "stream", "watch", "call"]);
    assert.deepEqual(statuses, ["online", "offline", "online"]);
    live.close();
  },
  async "a call ends at its deadline on a silent socket, and an unused client comes back online"() {
    const statuses = [], live = connect(base, { socket: true, onStatus: (status) => statuses.push(status) });
    await live.call(DESK + "Look", "silent", {});
    sockets[0].pause();
    assert.equal(await failure(live.call(DESK + "Look", "silent", {}, { timeoutMs: 200 })), "deadline_exceeded MAYBE_EXECUTED");
    sockets[0].terminate();
    await until(() => statuses.length === 3);
    live.close();
  },
  async "a closing gateway loses no call"() {
    const statuses = [], live = connect([closing, base], { socket: true, onStatus: (status) => statuses.push(status) });
    await live.call(DESK + "Look", "drain", {});
    const closed = control("close"), calls = [];
    while (sockets.length < 2 || sockets[1].sent.length < 2) {
      calls.push(live.call(DESK + "Add", "drain", { amount: 1 }));
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    assert.deepEqual((await Promise.all(calls)).map((reply) => Number(reply.sum)), calls.map((_, i) => i + 1));
    assert.deepEqual(statuses, ["online"]);
    await closed;
    live.close();
  },
  async "an expired token is renewed on the same socket"() {
    const tokens = ["expired", "ann"], live = connect(base, { socket: true, headers: async () => ({ Authorization: tokens.shift() ?? "ann" }) });
    const sums = follow(live.stream, DESK + "Watch", "token");
    await until(() => sums.length > 1);
    assert(sums[0].missed && sums[1].desk === "token" && sockets.length === 1);
    live.close();

    const never = connect(base, { socket: true, headers: { Authorization: "expired" } }), counts = follow(never.watch, BOARD + "Count", "token");
    await until(() => counts.length > 0);
    assert(counts[0].code === "unauthenticated" && counts[0].last);
    never.close();
  },
  async "a refreshed cookie gets a new socket, after the open calls"() {
    cookie = "session=expired";
    const statuses = [], live = connect(base, { socket: true, onStatus: (status) => statuses.push(status) });
    const counts = follow(live.watch, BOARD + "Count", "cookie");
    const refused = [1, 2].map(() => failure(live.call(DESK + "Add", "cookie", { amount: 1 })));
    await until(() => sockets.length === 1);
    cookie = "session=fresh";
    assert.deepEqual(await Promise.all(refused), Array(2).fill("unauthenticated NOT_EXECUTED"));
    assert.equal((await live.call(DESK + "Add", "cookie", { amount: 1 })).sum, "1");
    await until(() => counts.length > 0);
    assert.deepEqual([[...counts], sockets.length, statuses], [[{}], 2, ["online"]]);
    live.close();
  },
  async "a cookie that stays expired gets only one"() {
    cookie = "session=expired";
    const live = connect(base, { socket: true });
    for (let i = 0; i < 4; i++) assert.equal(await failure(live.call(DESK + "Look", "cookie", {})), "unauthenticated NOT_EXECUTED");
    assert.equal(sockets.length, 2);
    live.close();
  },
  async "a page in the back/forward cache has no socket"() {
    const live = connect(base, { socket: true }), sums = follow(live.stream, DESK + "Watch", "cached");
    page.dispatchEvent(new Event("pageshow")); // of the first load
    await until(() => sums.length === 1);
    page.dispatchEvent(new Event("pagehide"));
    assert.notEqual(sockets[0].readyState, Socket.OPEN);
    const added = live.call(DESK + "Add", "cached", { amount: 1 });
    await until(() => sockets[0].readyState === Socket.CLOSED);
    assert.equal(sockets.length, 1);

    page.dispatchEvent(new Event("pageshow"));
    assert.equal((await added).sum, "1");
    await until(() => sums.at(-1).sum === "1");
    assert.equal(sockets.length, 2);
    live.close();
  },
  async "calls that were never sent are NOT_EXECUTED"() {
    const invalid = connect(base, { socket: true, headers: { Authorization: "two\nlines" } });
    assert.equal(await failure(invalid.call(DESK + "Add", "a", {})), "invalid_argument NOT_EXECUTED");
    invalid.close();

    const live = connect(base, { socket: true, headers: () => new Promise(() => {}) });
    assert.equal(await failure(live.call(DESK + "Add", "a", {}, { timeoutMs: 5 })), "unavailable NOT_EXECUTED");
    const calls = Array.from({ length: 257 }, () => failure(live.call(DESK + "Add", "a", {})));
    assert.equal(await calls[256], "resource_exhausted NOT_EXECUTED");
    live.close();
    assert.equal(await calls[0], "canceled NOT_EXECUTED");
  },
  async "the pauses between attempts grow"() {
    const pauses = [], { setTimeout: realTimeout } = globalThis, { random } = Math;
    Math.random = () => 0.5;
    globalThis.setTimeout = (f, ms, ...values) => {
      const isPause = ms >= 50 && ms <= 15_000;
      if (isPause) pauses.push(ms);
      return realTimeout(f, isPause ? 0 : ms, ...values);
    };
    const live = connect(base, { socket: true, headers: () => Promise.reject(new Error("no token")) });
    follow(live.watch, BOARD + "Count", "a");
    await until(() => pauses.length >= 11);
    live.close();
    globalThis.setTimeout = realTimeout;
    Math.random = random;
    assert.deepEqual(pauses.slice(0, 11), [50, 100, 200, 400, 800, 1600, 3200, 6400, 12_800, 15_000, 15_000]);
  },
};

for (const [name, test] of Object.entries(tests)) {
  console.log(name);
  sockets = [];
  warnings = [];
  cookie = undefined;
  await test();
}
console.log("all passed");
process.exit(0);
