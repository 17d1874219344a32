// This program tests the script that a gateway serves: node watch-script.js <base URL> <base URL>. The gateways accept each header
// Authorization but "expired".
import assert from "node:assert/strict";

const [first, second] = process.argv.slice(2);
const realFetch = fetch;
// Tests replace the timers of the script, but not those of Node.
const clock = (globalThis.clock = { setTimeout, clearTimeout });
const timed = "const setTimeout = (...values) => clock.setTimeout(...values), clearTimeout = (id) => clock.clearTimeout(id);\n";
const { connect } = await import("data:text/javascript," + encodeURIComponent(timed + (await (await fetch(first + "/cajun/watch.js")).text())));

const post = async (key, text) => assert((await realFetch(`${first}/keys/${key}/board.v1.Board/Post`,
  { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify({ text }) })).ok);
const turn = () => new Promise((resolve) => setTimeout(resolve, 2));
const until = async (isDone) => { while (!isDone()) await turn(); };

// follow returns the list of the results of a watch.
function follow(live, method, key, request = {}) {
  const results = [];
  results.stop = live.watch("board.v1.Board/" + method, key, request, (reply, error) => results.push(reply ?? error));
  return results;
}

// fakeTimers makes the script's timers wait for the test, which finds them in the returned map.
function fakeTimers() {
  const timers = new Map();
  let last = 0;
  clock.setTimeout = (f, ms, ...values) => (timers.set(++last, { ms, run: () => f(...values) }), last);
  clock.clearTimeout = (id) => timers.delete(id);
  timers.fire = async () => {
    assert.equal(timers.size, 1);
    const [[id, { ms, run }]] = timers;
    timers.delete(id);
    run();
    await turn();
    return ms;
  };
  return timers;
}

const tests = {
  async "a log that begins anew"() {
    await post("anew", "old");
    const live = connect(second), log = follow(live, "Notes", "anew");
    await until(() => log.length > 0);
    await post("anew", "delete");
    await post("anew", "new");
    await until(() => log.at(-1).notes?.[0].text === "new");
    assert(log[1].restarted && !log[1].last);
    live.close();
  },
  async "each page once while watches come and go, and connections break"() {
    let cut = 0;
    globalThis.fetch = async (url, init) => { // single bytes, and an end in the middle of a message
      let left = 200 + (cut++ * 97) % 900;
      const pieces = new TransformStream({ transform(bytes, out) { for (const b of bytes) left-- > 0 ? out.enqueue(Uint8Array.of(b)) : out.terminate(); } });
      return new Response((await realFetch(url, init)).body.pipeThrough(pieces));
    };
    clock.setTimeout = (f, ms, ...values) => setTimeout(f, ms < 35_000 ? Math.min(ms, 10) : ms, ...values);
    const live = connect([first, second]), log = follow(live, "Notes", "churn"), texts = Array.from({ length: 100 }, (_, i) => `ü${i}`);
    for (const [i, text] of texts.entries()) {
      const other = follow(live, "Count", "churn");
      await post("churn", text);
      if (i % 5 === 0) await until(() => other.length > 0);
      other.stop();
    }
    const got = () => log.flatMap((page) => page.notes ?? []).map((n) => n.text);
    await until(() => got().at(-1) === texts.at(-1));
    assert.deepEqual(got(), texts);
    assert(cut > 10);
    live.close();
  },
  async "600 watches take three streams, and a new one repeats no result"() {
    let streams = 0;
    globalThis.fetch = (...args) => (streams++, realFetch(...args));
    const live = connect(second + "/"), all = Array.from({ length: 600 }, (_, i) => follow(live, "Count", "many" + (i % 7)));
    await until(() => all.every((results) => results.length === 1));
    assert.equal(streams, 3);
    const late = follow(live, "Count", "many0");
    await until(() => late.length === 1);
    for (let i = 0; i < 7; i++) await post("many" + i, "x");
    await until(() => all.every((results) => results.at(-1).count === 1));
    assert(streams === 4 && all.every((results) => results.length === 2));
    live.close();
  },
  async "a callback that throws, and a refused watch, leave the others alone"() {
    const reported = [], statuses = [], live = connect(first, { onStatus: (status) => statuses.push(status) });
    globalThis.reportError = (error) => reported.push(error);
    live.watch("board.v1.Board/Count", "throws", {}, () => { throw "now"; });
    live.watch("board.v1.Board/Count", "throws", {}, async () => { throw "later"; });
    const refused = follow(live, "Post", "throws"), counts = follow(live, "Count", "throws");
    await until(() => counts.length === 1 && reported.length === 2);
    await post("throws", "x");
    await until(() => counts.length === 2 && reported.length === 4);
    assert.deepEqual(refused.map((e) => [e.code, e.last]), [["invalid_argument", true]]);
    assert.deepEqual(statuses, ["online"]);
    assert.throws(() => follow(live, "Count", 7), TypeError);
    live.close();
  },
  async "new headers are asked for once"() {
    for (const [tokens, want] of [[["expired", "ann"], "ann/"], [["expired", "expired"], "unauthenticated"]]) {
      const live = connect(first, { headers: async () => ({ Authorization: tokens.shift() ?? "too often" }) });
      const all = [1, 2, 3].map(() => follow(live, "Count", "token", { who: true }));
      await until(() => all.every((results) => results.length > 0));
      assert.deepEqual(all.flat().map((result) => result.who ?? result.code), [want, want, want]);
      live.close();
    }
  },
  async "headers are renewed a second time, although no result has changed in between"() {
    await post("twice", "a");
    const tokens = ["ann", "expired", "ann", "expired", "ann"], live = connect(first, { headers: () => ({ Authorization: tokens.shift() }) });
    let updates = 0;
    globalThis.fetch = async (url, init) => { // counts the replies that arrive in the latest stream
      let text = "";
      updates = 0;
      const counter = new TransformStream({ transform(bytes, out) {
        out.enqueue(bytes);
        updates = (text += new TextDecoder().decode(bytes)).split('"json"').length - 1;
      } });
      return new Response((await realFetch(url, init)).body.pipeThrough(counter));
    };
    const counts = follow(live, "Count", "twice"), log = follow(live, "Notes", "twice");
    await until(() => counts.length === 1 && log.length === 1);
    for (const watches of [3, 4]) {
      const other = follow(live, "Count", "other"); // opens the stream again, with an expired token
      await until(() => other.length === 1 && updates === watches);
    }
    await post("twice", "b");
    await until(() => counts.length > 1 && log.length > 1);
    assert.deepEqual([tokens, counts.map((r) => r.count), log.map((page) => page.notes[0].text)], [[], [1, 2], ["a", "b"]]);
    live.close();
  },
  async "after close, new watches have the headers of the new user"() {
    let user;
    const live = connect(first, { headers: () => ({ Authorization: user }) });
    for (user of ["ann", "bob"]) {
      const counts = follow(live, "Count", "token", { who: true });
      await until(() => counts.length === 1);
      assert.equal(counts[0].who, user + "/");
      live.close();
    }
  },
  async "invalid headers are told at once, and a function for them that hangs is named"() {
    const live = connect(first, { headers: { Authorization: "secret\nline" } }), counts = follow(live, "Count", "token");
    await until(() => counts.length === 1);
    assert(counts[0].code === "invalid_argument" && !counts[0].message.includes("secret"));
    live.close();
    const timers = fakeTimers(), reasons = [];
    const hanging = connect(first, { headers: () => new Promise(() => {}), onStatus: (_, reason) => reasons.push(reason.message) });
    follow(hanging, "Count", "token");
    await timers.fire();
    await timers.fire();
    assert.match(reasons[0], /headers/);
    hanging.close();
  },
  async "the headers can be an object"() {
    const live = connect(first, { headers: { Authorization: "ann" } }), counts = follow(live, "Count", "token", { who: true });
    await until(() => counts.length === 1);
    assert.equal(counts[0].who, "ann/");
    live.close();
  },
  async "a refused or long broken stream is told once, and the results follow its repair"() {
    clock.setTimeout = (f, ms, ...values) => setTimeout(f, ms < 35_000 ? Math.min(ms, 2) : ms, ...values);
    const now = Date.now;
    for (const code of ["permission_denied", "unavailable"]) {
      globalThis.fetch = realFetch;
      await post(code, "a");
      const live = connect(first), counts = follow(live, "Count", code), log = follow(live, "Notes", code);
      await until(() => counts.length === 1 && log.length === 1);
      let tries = 0;
      globalThis.fetch = async () => (tries++, Response.json({ code }, { status: 403 }));
      follow(live, "Count", "other"); // opens the stream again
      await until(() => tries > 3);
      assert.equal(counts.length, code === "unavailable" ? 1 : 2);
      Date.now = () => now() + 30_000;
      await until(() => tries > 9);
      Date.now = now;
      globalThis.fetch = realFetch;
      await until(() => counts.length === 3 && log.length === 3);
      assert.deepEqual([counts[1].code, counts[1].last, counts[2], log[1].code, log[2]], [code, false, counts[0], code, {}]);
      live.close();
    }
  },
  async "the refusal of a proxy has the code of its status"() {
    for (const [status, body, want] of [
      [401, "<html>", "unauthenticated"], [401, '{"code":"TOKEN_EXPIRED"}', "unauthenticated"], [403, '{"code":403}', "permission_denied"],
      [403, "null", "permission_denied"], [404, "", "unimplemented"], [502, "{}", "unavailable"], [418, "", "unknown"],
    ]) {
      globalThis.fetch = async () => new Response(body, { status });
      const reasons = [], live = connect(first, { onStatus: (_, reason) => reasons.push(reason.code) }), counts = follow(live, "Count", "proxy");
      await until(() => reasons.length > 0);
      assert.deepEqual([reasons, counts.map((error) => error.code)], [[want], [401, 403].includes(status) ? [want] : []]);
      live.close();
    }
  },
  async "a page that may not open a BroadcastChannel gets its results"() {
    const real = BroadcastChannel;
    let refusals = 0;
    globalThis.document = { baseURI: first };
    globalThis.BroadcastChannel = function () { throw (refusals++, new DOMException("no storage", "SecurityError")); };
    const live = connect(first), counts = follow(live, "Count", "frame");
    await until(() => counts.length === 1);
    await post("frame", "x");
    await until(() => counts.length === 2);
    assert.equal(refusals, 1);
    live.close();
    delete globalThis.document;
    globalThis.BroadcastChannel = real;
  },
  async "a gateway of v0.3.0 is left for the next one"() {
    globalThis.fetch = async (url, init) => url.startsWith(first) ? Response.json({ code: "unimplemented" }, { status: 404 }) : realFetch(url, init);
    const statuses = [], live = connect([first, second], { onStatus: (status, reason) => statuses.push([status, reason?.code]) });
    const counts = follow(live, "Count", "old");
    await until(() => counts.length === 1);
    assert.deepEqual([counts[0], statuses], [{}, [["offline", "unimplemented"], ["online", undefined]]]);
    live.close();
  },
  async "a missing heartbeat ends the stream, and the pauses are random and grow"() {
    const timers = fakeTimers(), signals = [], random = Math.random, pauses = [];
    Math.random = () => 0.5;
    globalThis.fetch = async (_, { signal }) => (signals.push(signal), new Response(new ReadableStream()));
    const live = connect(first), counts = follow(live, "Count", "silent");
    await timers.fire();
    for (let i = 0; i < 7; i++) {
      assert.equal(await timers.fire(), 35_000);
      assert(signals[i].aborted);
      pauses.push(await timers.fire());
      await timers.fire(); // gathers the watches
    }
    Math.random = random;
    assert.deepEqual(pauses, [500, 1000, 2000, 4000, 8000, 15_000, 15_000]);
    counts.stop();
    assert(timers.size === 0 && signals.at(-1).aborted && counts.length === 0);
  },
};

for (const [name, test] of Object.entries(tests)) {
  console.log(name);
  await test();
  globalThis.fetch = realFetch;
  Object.assign(clock, { setTimeout, clearTimeout });
}
console.log("all passed");
process.exit(0);
