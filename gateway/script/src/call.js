/** @import { CallError, CallOptions } from "../../watch.js" */
/** @import { Failure } from "./failure.js" */
/** @import { Opening } from "./link.js" */
/** @import { Target } from "./subscription.js" */
import { forPage } from "./failure.js";
import { guard } from "./page.js";

const LONGEST_TIMEOUT_MS = 2e9;

/** A Call is a call or a send. */
export class Call {
  isSend;
  deadline;
  #target;
  #idempotencyKey;
  #settle;

  /**
   * @param {"call" | "send"} type
   * @param {Target} target
   * @param {CallOptions | undefined} options
   * @param {(reply: any, error: CallError | undefined) => unknown} settle
   */
  constructor(type, target, options, settle) {
    const { timeoutMs, idempotencyKey } = options ?? {};
    const isValidTimeout = timeoutMs === undefined || (timeoutMs > 0 && timeoutMs <= LONGEST_TIMEOUT_MS);
    if (!isValidTimeout) throw new TypeError(`timeoutMs must be from 1 to ${LONGEST_TIMEOUT_MS}`);
    const isValidKey = idempotencyKey === undefined || (typeof idempotencyKey === "string" && isUnicode(idempotencyKey));
    if (!isValidKey) throw new TypeError("idempotencyKey must be a string of valid Unicode");

    this.isSend = type === "send";
    this.deadline = timeoutMs && Date.now() + Number(timeoutMs);
    this.#target = target;
    this.#idempotencyKey = idempotencyKey;
    this.#settle = settle;
  }

  /**
   * @param {number} id
   * @returns {Opening}
   */
  opening(id) {
    return { ...this.#target, type: "call", id, isSend: this.isSend, deadline: this.deadline, idempotencyKey: this.#idempotencyKey };
  }

  /**
   * @param {Failure} [failure]
   * @param {unknown} [reply]
   */
  end(failure, reply) {
    guard(this.#settle, reply, failure && forPage(failure, true));
  }
}

/** @param {string} text */
export function isUnicode(text) {
  return !/\p{Surrogate}/u.test(text);
}
