// Runs the sample under "Missed events" in docs/gateway.md, while replies and events overtake each other and connections fail.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { pick } from "./clock.js";
import { World } from "./world.js";

const manual = readFileSync(new URL("../../../docs/gateway.md", import.meta.url), "utf8");
const sample = manual.split("### Missed events")[1].split("```js\n")[1].split("```")[0];

/**
 * Runs the sample, and returns the numbers of the lines on its screen, and the errors that it has shown.
 * @param {World} w
 */
function runSample(w) {
  /** @type {{ lines: number[], errors: { missed?: boolean }[] }} */
  const screen = { lines: [], errors: [] };
  const page = {
    live: w.live,
    room: "a",
    append: (/** @type {{ number: string }} */ line) => screen.lines.push(Number(line.number)),
    replace(/** @type {{ number: string }[]} */ lines) {
      screen.lines = lines.map((line) => Number(line.number));
    },
    show: (/** @type {{ missed?: boolean }} */ error) => screen.errors.push(error),
  };
  new Function(...Object.keys(page), sample)(...Object.values(page));
  return screen;
}

/** @param {number} length */
function numbersUpTo(length) {
  return Array.from({ length }, (_, i) => i + 1);
}

for (let seed = 1; seed <= 12; seed++) {
  test(`the manual's chat loses and doubles no line with the seed ${seed}`, async (t) => {
    const w = new World(t, { seed });
    const usualFault = seed % 3 === 0 ? "no upgrade" : "";
    w.tokenMs = 4000;
    w.gateway.recentMs = () => pick([0, 20, 400]);
    w.network.eventMs = () => pick([0, 0, 100]);
    w.network.fault = pick([usualFault, "down"]);
    for (let i = 0; i < seed % 4; i++) w.gateway.append();
    const screen = runSample(w);

    const faults = [
      () => w.network.cut(),
      () => w.gateway.endStreams({ code: "unavailable", outcome: "MAYBE_EXECUTED" }),
      () => { w.network.fault = pick([usualFault, usualFault, "502"]); },
    ];
    for (let step = 0; step < 100; step++) {
      if (Math.random() < 0.2) pick(faults)();
      else w.gateway.append();
      await w.clock.pass(pick([0, 5, 30, 150, 1000]));
      assert.deepEqual(screen.lines, numbersUpTo(screen.lines.length));
    }

    w.network.fault = usualFault;
    await w.clock.pass(60_000);
    assert.deepEqual([screen.lines, w.thrown], [numbersUpTo(w.gateway.log.length), []]);
    assert(screen.errors.some((error) => error.missed));
  });
}

test("the manual's chat repeats a load that has failed", async (t) => {
  const w = new World(t);
  w.gateway.append();
  const { call } = w.live;
  w.live.call = () => Promise.reject({ code: "resource_exhausted" });
  const screen = runSample(w);
  await w.clock.pass(100);
  w.live.call = call;
  await w.clock.pass(5000);
  assert.deepEqual([screen.lines, screen.errors.length], [[1], 1]);
});

test("the manual's chat stops loading when its stream has ended", async (t) => {
  const w = new World(t);
  w.tokenMs = -1;
  const screen = runSample(w);
  await w.clock.pass(30_000);
  screen.errors = [];
  await w.clock.pass(30_000);
  assert.deepEqual(screen.errors, []);
});

test("the manual's chat ignores a reply that a later load has overtaken", async (t) => {
  const w = new World(t);
  const delays = [0, 3000];
  w.gateway.recentMs = () => delays.shift() ?? 0;
  const screen = runSample(w);
  await w.clock.pass(100);
  w.gateway.endStreams({ code: "unavailable", outcome: "MAYBE_EXECUTED" });
  w.gateway.append();
  await w.clock.pass(5000);
  assert.deepEqual(screen.lines, [1]);
});
