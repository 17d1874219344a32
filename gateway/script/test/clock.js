// Fake time, and seeded random numbers.
import { setImmediate as settle } from "node:timers/promises";

/** @import { TestContext } from "node:test" */

export class Clock {
  now = 1e12;
  /** @type {Map<number, { at: number, run: () => void }>} */
  timers = new Map();
  #lastId = 0;

  /**
   * Replaces the timers, Date.now and Math.random until the test ends.
   * @param {TestContext} t
   * @param {number} seed
   */
  constructor(t, seed) {
    let state = Math.imul(seed, 2654435761);
    replace(t, Math, "random", () => {
      state = Math.imul(state, 1664525) + 1013904223;
      return (state >>> 0) / 2 ** 32;
    });
    replace(t, Date, "now", () => this.now);
    replace(t, globalThis, "clearTimeout", (/** @type {number} */ id) => this.timers.delete(id));
    replace(t, globalThis, "setTimeout", (/** @type {() => void} */ run, ms = 0) => {
      this.#lastId++;
      this.timers.set(this.#lastId, { at: this.now + Math.max(0, Math.ceil(ms)), run });
      return this.#lastId;
    });
  }

  /**
   * Runs the timers of the next milliseconds, each with all promises that it resolves.
   * @param {number} ms
   */
  async pass(ms) {
    const end = this.now + ms;
    for (;;) {
      await settle();
      const [next] = [...this.timers].filter(([, { at }]) => at <= end).sort(([, a], [, b]) => a.at - b.at);
      if (!next) break;
      const [id, { at, run }] = next;
      this.timers.delete(id);
      this.now = at;
      run();
    }
    this.now = end;
  }
}

/**
 * Sets a property until the test ends.
 * @param {TestContext} t
 * @param {any} object
 * @param {string} name
 * @param {unknown} value
 */
export function replace(t, object, name, value) {
  const old = object[name];
  object[name] = value;
  t.after(() => {
    object[name] = old;
  });
}

/**
 * @template T
 * @param {T[]} choices
 */
export function pick(choices) {
  return choices[Math.floor(Math.random() * choices.length)];
}
