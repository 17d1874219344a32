import { connect } from "../src/index.js";
import { Clock, replace } from "./clock.js";
import { Gateway } from "./gateway.js";
import { Network } from "./network.js";

/** @import { TestContext } from "node:test" */
/** @import { CallError, LiveSocket } from "../../watch.js" */

/** A World is a page that uses the script, with a fake clock, network and gateway. */
export class World {
  gateway = new Gateway();
  window = new EventTarget();
  /** How long a new token lasts, and whether the page can get one. */
  tokenMs = 25_000;
  hasTokens = true;
  /** The function for the headers never returns. */
  hangs = false;
  /** How often that function was called, and how often the script has warned in the console. */
  asked = 0;
  warnings = 0;
  /** @type {string[]} */
  statuses = [];
  /** @type {unknown[]} what callbacks have thrown */
  thrown = [];

  /** @param {TestContext} t */
  constructor(t, { seed = 1, socket = true } = {}) {
    this.clock = new Clock(t, seed);
    this.network = new Network(t, this.gateway);
    replace(t, globalThis, "addEventListener", this.window.addEventListener.bind(this.window));
    replace(t, globalThis, "reportError", (/** @type {unknown} */ error) => this.thrown.push(error));
    replace(t, console, "warn", () => this.warnings++);

    this.live = /** @type {LiveSocket} */ (connect("http://gateway.test", {
      socket,
      headers: async () => {
        this.asked++;
        if (this.hangs) await new Promise(() => {});
        if (!this.hasTokens) throw new Error("the token service does not answer");
        return { Authorization: String(Date.now() + this.tokenMs) };
      },
      onStatus: (status) => this.statuses.push(status),
      onError() {},
    }));
  }

  /** Opens a stream. The list gets the numbers of its events, "missed", and the codes of other errors, with "!" if they are the last. */
  stream(request = {}) {
    /** @type {(number | string)[]} */
    const got = [];
    const stop = this.live.stream("log.Log/Follow", "a", request, (event, error) => got.push(error ? describe(error) : event.number));
    return { got, stop };
  }

  /** Opens a watch. The list gets its pages, and its errors as for a stream. */
  watch(request = {}) {
    /** @type {({ from: number, to: number } | string)[]} */
    const got = [];
    const stop = this.live.watch("log.Log/Read", "a", request, (page, error) => got.push(error ? describe(error) : page));
    return { got, stop };
  }

  /**
   * Makes a call. The outcome is "" until it ends, and "OK" after a reply.
   * @param {{ n?: unknown, ms?: number, isSlow?: boolean }} request
   * @param {number} [timeoutMs]
   */
  call(request, timeoutMs) {
    const call = { outcome: "" };
    this.live.call("log.Log/Append", "a", request, { timeoutMs }).then(() => "OK", (error) => error.outcome).then((outcome) => {
      call.outcome = outcome;
    });
    return call;
  }
}

/** @param {CallError} error */
function describe({ code, last, missed }) {
  if (missed) return "missed";
  return last ? `${code}!` : code;
}
