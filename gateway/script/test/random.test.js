// Mixes the actions of a page with faults, and checks the script's promises. CAJUN_SEED and CAJUN_ROUNDS work as for the tests in Go.
import assert from "node:assert/strict";
import { test } from "node:test";
import { pick } from "./clock.js";
import { OUTAGES, SOCKET_FAULTS } from "./network.js";
import { World } from "./world.js";

const FIRST_SEED = Number(process.env.CAJUN_SEED ?? 1);
const SEEDS = 30 * Number(process.env.CAJUN_ROUNDS ?? 1);
const STEPS = 120;

class Run {
  /** @type {ReturnType<World["stream"]>[]} */
  streams = [];
  /** @type {ReturnType<World["watch"]>[]} */
  watches = [];
  /** @type {Map<unknown, number>} how many results each stopped subscription has had */
  stopped = new Map();
  /** @type {{ outcome: string }[]} the index is the call's entry in the log */
  calls = [];

  /**
   * @param {World} world
   * @param {boolean} hasSocket
   */
  constructor(world, hasSocket) {
    const w = world;
    this.world = world;
    this.hasSocket = hasSocket;

    const common = [
      () => this.watches.push(w.watch()),
      () => this.#stopOne(),
      () => w.gateway.append(),
      () => w.gateway.append(),
      () => w.network.cut(),
      () => { w.network.fault = pick([...OUTAGES, ...SOCKET_FAULTS, ...SOCKET_FAULTS]); },
      () => { w.network.fault = pick(["", w.network.fault]); },
      () => { w.hasTokens = Math.random() < 0.8; },
      () => { w.gateway.isOld = !w.gateway.isOld; },
      () => w.window.dispatchEvent(new Event(Math.random() < 0.2 ? "pagehide" : "pageshow")),
    ];
    const call = () => this.calls.push(w.call({ n: this.calls.length, ms: pick([0, 0, 300, 5000]) }, pick([undefined, 500, 60_000])));
    const withSocket = [
      call, call, call,
      () => this.#send(),
      () => { w.gateway.socketRefusal = pick([undefined, undefined, { code: "unavailable", status: 503 }]); },
      () => this.streams.push(w.stream()),
      () => w.network.sockets.forEach((socket) => socket.retire()),
      () => w.gateway.endStreams(pick([{ code: "unavailable", outcome: "MAYBE_EXECUTED" }, { code: "resource_exhausted", outcome: "ANSWERED" }])),
    ];
    this.actions = hasSocket ? [...common, ...withSocket] : common;
  }

  #send() {
    this.world.live.send("log.Log/Append", "a", { n: this.calls.length });
    this.calls.push({ outcome: "MAYBE_EXECUTED" });
  }

  #stopOne() {
    const subscription = pick([...this.streams, ...this.watches]);
    if (!subscription || this.stopped.has(subscription)) return;
    subscription.stop();
    this.stopped.set(subscription, subscription.got.length);
  }

  /** Ends all faults. Then each subscription has to work, and only on a socket if the page wants one. */
  async heal() {
    const w = this.world;
    w.network.fault = "";
    w.gateway.socketRefusal = undefined;
    w.hasTokens = true;
    w.tokenMs = 1e9;
    w.window.dispatchEvent(new Event("pageshow"));
    this.watches.push(w.watch());
    await w.clock.pass(120_000);
    for (let i = 0; i < 2; i++) { // the first event may find an old token
      w.gateway.append();
      await w.clock.pass(5000);
    }

    assert.equal(w.statuses.at(-1), "online");
    assert.equal(w.network.sockets.size, this.hasSocket ? 1 : 0);
    const open = [...this.streams, ...this.watches].filter((subscription) => !this.stopped.has(subscription));
    assert.equal(w.gateway.readers.size, open.length, "the gateway serves exactly the open subscriptions");
    for (const { got } of open) {
      const last = got.at(-1);
      assert.equal(typeof last === "object" ? last.to : last, w.gateway.log.length, `a subscription is stuck after ${JSON.stringify(got)}`);
    }
  }

  checkSubscriptions() {
    for (const subscription of [...this.streams, ...this.watches]) {
      assert.equal(subscription.got.length, this.stopped.get(subscription) ?? subscription.got.length, "a stopped callback was called");
      assert(!subscription.got.some((told) => String(told).endsWith("!")), "a subscription has ended");
    }
    for (const { got } of this.streams) {
      const told = got.filter((entry) => typeof entry === "number" || entry === "missed");
      const hasSilentGap = told.some((entry, i) => typeof entry === "number" && typeof told[i - 1] === "number" && told[i - 1] !== entry - 1);
      assert(!hasSilentGap, `events are missing without a notice: ${told}`);
      const numbers = told.filter((entry) => typeof entry === "number");
      assert(numbers.every((number, i) => i === 0 || number > numbers[i - 1]), `events are repeated: ${told}`);
    }
    for (const { got } of this.watches) {
      const pages = got.filter((page) => typeof page === "object");
      assert(pages.every(({ from }, i) => from === (pages[i - 1]?.to ?? 0)), `pages are lost or repeated: ${JSON.stringify(pages)}`);
    }
  }

  checkCalls() {
    /** @type {Record<string, number[] | undefined>} */
    const allowedRuns = { OK: [1], NOT_EXECUTED: [0], MAYBE_EXECUTED: [0, 1] };
    const { log } = this.world.gateway;
    for (const [n, { outcome }] of this.calls.entries()) {
      const runs = log.filter((entry) => entry === n).length;
      assert(allowedRuns[outcome]?.includes(runs), `call ${n} has run ${runs} times, and has the outcome "${outcome}"`);
    }
    const answered = log.filter((n) => typeof n === "number" && this.calls[n].outcome === "OK").map(Number);
    assert.deepEqual(answered, answered.toSorted((a, b) => a - b), "calls have overtaken each other");
  }
}

for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
  test(`random faults with CAJUN_SEED=${seed}`, async (t) => {
    const socket = seed % 5 !== 0;
    const w = new World(t, { seed, socket });
    const run = new Run(w, socket);
    for (let step = 0; step < STEPS; step++) {
      pick(run.actions)();
      await w.clock.pass(pick([0, 0, 3, 8, 50, 300, 2000, 12_000]));
    }
    await run.heal();

    w.live.close();
    await w.clock.pass(1000);
    run.checkSubscriptions();
    run.checkCalls();
    assert.deepEqual([w.thrown, w.clock.timers.size, w.network.sockets.size, w.gateway.readers.size], [[], 0, 0, 0]);
  });
}
