/** @import { CallError, WatchError } from "../../watch.js" */
/** @import { Renewal } from "./connection.js" */
/** @import { Failure } from "./failure.js" */
/** @import { Frame, Opening } from "./link.js" */
import { FIRST_PAUSE_MS, HIDDEN_MS, backoff, forPage, isExpiry, mayPass } from "./failure.js";
import { HEALTHY_MS } from "./link.js";
import { guard } from "./page.js";

/** A stream that still gets events between its failures pauses for at most 1.6 s. */
const LAST_ROUND_WITH_EVENTS = 4;

/** @typedef {Pick<Opening, "method" | "key" | "json">} Target */
/** @typedef {(reply: any, error: (CallError & WatchError) | undefined) => unknown} Callback */

/** A Subscription is a stream or a watch. It decides what follows the end of each opening, and what its callback is told. */
export class Subscription {
  /** @type {Renewal} */
  renewal = "nothing";
  #type;
  #target;
  #callback;
  #onEnd;

  /** The tag changes only together with a call of the callback, so no page of a log is lost or repeated. */
  #tag = "";
  /** The callback has been told of a failure that lasts. */
  #isWarned = false;
  /**
   * Why a stream may have missed events.
   * @type {Failure | undefined}
   */
  #interruption;

  #openedAt = -Infinity;
  /** The last rejection of credentials has ended an open stream. */
  #wasOpen = false;
  /** The present opening has had a result. */
  #hasResult = false;
  #failures = 0;
  /** When the failures since the last result began. */
  #failedAt = Infinity;

  /**
   * @param {"stream" | "watch"} type
   * @param {Target} target
   * @param {Callback} callback
   */
  constructor(type, target, callback, onEnd = () => {}) {
    this.#type = type;
    this.#target = target;
    this.#callback = callback;
    this.#onEnd = onEnd;
  }

  /**
   * @param {number} id
   * @returns {Opening}
   */
  opening(id) {
    // A result takes a warning back, and shows that new credentials work. So a watch then needs one that has not changed, too.
    const isRenewal = this.renewal !== "nothing";
    return { ...this.#target, type: this.#type, id, tag: this.#tag, resend: this.#isWarned || isRenewal, isRenewal };
  }

  /** Follows the sending of an opening. A call that the callback makes now reaches the actor after it, so it sees all that was missed. */
  opened() {
    this.#openedAt = Date.now();
    this.#hasResult = false;
    if (!this.#interruption) return;
    this.#isWarned = false;
    guard(this.#callback, undefined, { ...forPage(this.#interruption, false), missed: true });
  }

  /**
   * Takes a result or an event.
   * @param {Frame} frame
   */
  deliver({ reply, error, tag }) {
    const isKnown = tag !== undefined && tag === this.#tag && !this.#isWarned;
    this.#tag = tag ?? this.#tag;
    this.#isWarned = false;
    this.#hasResult = true;
    this.#failedAt = Infinity;
    this.renewal = "nothing";
    if (isKnown) return;

    const restarted = error?.details?.some(({ type }) => type === "cajun.watch.v1.LogRestarted");
    guard(this.#callback, reply, error && { ...forPage(error, false), ...(restarted && { restarted }) });
  }

  /**
   * Takes the last frame of an opening, and returns what has to follow. Only the gateway's own answer, or a request that is
   * too large, can end a subscription.
   * @param {Frame} frame
   * @returns {"end" | "renew" | "pause"}
   */
  judge({ error, tag, isForeign }) {
    if (!error) return "end";
    if (isForeign || !isExpiry(error)) {
      this.interrupt(error);
      const isVerdictOnWatch = tag !== undefined; // the gateway itself retries a watch after errors that may pass
      return isForeign || (mayPass(error) && !isVerdictOnWatch) ? "pause" : "end";
    }

    this.#wasOpen = this.#type === "stream" && error.outcome !== "NOT_EXECUTED";
    if (this.#wasOpen) this.interrupt(error);
    else this.delay(error);
    return this.renewal === "connection" ? "end" : "renew";
  }

  /**
   * Notes that an opening has ended without a rejection of its credentials. Those of the next one get their own renewal.
   * @param {Failure} reason
   */
  interrupt(reason) {
    this.renewal = "nothing";
    this.delay(reason);
  }

  /**
   * Notes why the next opening is late, even if it is the first one.
   * @param {Failure} reason
   */
  delay(reason) {
    if (this.#type === "stream") this.#interruption = reason;
  }

  /**
   * Returns the milliseconds until the next opening, after a failure that may pass.
   * @param {Failure} failure
   * @param {number} [jitter]
   */
  nextPause(failure, jitter) {
    if (Date.now() - this.#openedAt >= HEALTHY_MS) this.#failures = 0;
    if (this.#hasResult) this.#failures = Math.min(this.#failures, LAST_ROUND_WITH_EVENTS);
    const round = this.#failures;
    this.#failures++;
    this.#failedAt = Math.min(this.#failedAt, Date.now());
    return (failure.retryAfter ?? 0) * 1000 + backoff(FIRST_PAUSE_MS, round, jitter);
  }

  /** Reports whether the gateway has accepted the last opening, and ended it at once. New credentials alone may not stop that. */
  wasCutShort() {
    return this.#wasOpen && Date.now() - this.#openedAt < HEALTHY_MS;
  }

  get hasBegun() {
    return this.#openedAt > -Infinity;
  }

  /** Reports whether the callback has to learn of failed openings. That of a stream learns of each, when the next one is sent. */
  isOverdue() {
    return this.#type === "watch" && Date.now() - this.#failedAt >= HIDDEN_MS;
  }

  /**
   * Tells the callback once about a failure that the script still tries to repair.
   * @param {Failure} failure
   */
  warn(failure) {
    if (this.#isWarned) return;
    this.#isWarned = true;
    guard(this.#callback, undefined, forPage(failure, false));
  }

  /** @param {Failure} [failure] */
  end(failure) {
    if (failure) guard(this.#callback, undefined, forPage(failure, true));
    else guard(this.#onEnd);
  }
}
