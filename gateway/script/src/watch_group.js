/** @import { Failure } from "./failure.js" */
/** @import { Frame, Opening } from "./link.js" */
/** @import { Settings } from "./page.js" */
import { asFailure, isExpiry, unavailable } from "./failure.js";
import { SILENCE_MS } from "./link.js";
import { askForHeaders } from "./page.js";
import { WATCH_PATH, openStream, readStream } from "./protocol.js";
import { Seat } from "./seat.js";

/** Watches that begin together open their request once. */
const GATHER_MS = 10;
/** The pauses after a poll without and with a new result. */
const POLL_MS = 1000;
const BUSY_POLL_MS = 100;

/**
 * @typedef {object} GroupEvents
 * @property {() => void} answered
 * @property {(frame: Frame) => void} frame
 * @property {(failure: Failure) => void} failed the receiver closes or rejects the group, or takes its largest watch
 * @property {() => void} closed
 */

/** @typedef {{ index?: number, json?: string, error?: Failure, tag?: string, last?: boolean }} Update */

/**
 * A WatchGroup serves watches with one request to cajun.watch.v1.WatchService. To add or remove one, it opens the request again with the
 * last tag of each watch, so no page of a log is lost or repeated.
 *
 * Over HTTP/1.1, all tabs of a browser share six connections to a gateway. So only some requests stay open (see Seat). The others poll:
 * they close when each watch has its result, and open again after a pause.
 */
export class WatchGroup {
  #settings;
  #gateway;
  #capacity;
  #events;
  /** @type {Map<number, Opening>} */
  #watches = new Map();
  /**
   * The watches of the last request. Some may have been removed since.
   * @type {Opening[]}
   */
  #sent = [];
  #seat = new Seat(() => this.#followSeat());

  /** @type {AbortController | undefined} */
  #request;
  #isAnswered = false;
  /** The open request has other watches than the group. */
  #isChanged = false;
  /** The request has asked for the results of all watches, and still lacks some. */
  #isPoll = false;
  /** The group is between two polls. */
  #isResting = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #nextRequest;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #silence;

  /**
   * @param {Settings} settings
   * @param {string} gateway
   * @param {number} capacity
   * @param {GroupEvents} events
   */
  constructor(settings, gateway, capacity, events) {
    this.#settings = settings;
    this.#gateway = gateway;
    this.#capacity = capacity;
    this.#events = events;
  }

  hasRoom() {
    return this.#watches.size < this.#capacity;
  }

  get sentCount() {
    return this.#sent.length;
  }

  /** Removes the largest watch of the last request, and opens the request again. It returns the watch unless that has been stopped. */
  takeLargest() {
    const size = (/** @type {Opening} */ { method, key, json }) => method.length + key.length + json.length;
    const [largest] = this.#sent.toSorted((a, b) => size(b) - size(a));
    this.#openAfter(GATHER_MS);
    return this.#drop(largest.id) ? largest : undefined;
  }

  /** @param {Opening} opening */
  add(opening) {
    this.#watches.set(opening.id, { ...opening });
    this.#change();
  }

  /** @param {number} id */
  remove(id) {
    if (this.#drop(id) && this.#watches.size > 0) this.#change();
  }

  /**
   * Closes the group, and hands its watches back with a failure that may pass.
   * @param {Failure} error
   */
  reject(error) {
    const ids = [...this.#watches.keys()];
    const jitter = Math.random();
    this.close();
    for (const id of ids) this.#events.frame({ id, error, last: true, isForeign: true, jitter });
  }

  close() {
    this.#watches.clear();
    this.#abort();
    clearTimeout(this.#nextRequest);
    this.#seat.leave();
    this.#events.closed();
  }

  /** @param {number} id */
  #drop(id) {
    if (!this.#watches.delete(id)) return false;
    if (this.#watches.size === 0) this.close();
    return true;
  }

  /** A request that has no answer yet stays open, so that frequent changes cannot keep all results away. */
  #change() {
    this.#isChanged = true;
    if (this.#isResting) this.#openAfter(GATHER_MS);
    else if (!this.#request || this.#isAnswered) this.#nextRequest ??= setTimeout(() => this.#open(), GATHER_MS);
  }

  /** Begins or ends the polls after a change in any tab. A frozen page runs no timer, so it opens no request. */
  #followSeat() {
    const mustClose = this.#request !== undefined && (this.#seat.isFrozen || !this.#isPoll);
    const mustChange = this.#seat.mayStay() ? this.#isResting : mustClose;
    if (mustChange) this.#openAfter(GATHER_MS);
  }

  #abort() {
    this.#request?.abort();
    this.#request = undefined;
    clearTimeout(this.#silence);
  }

  /** @param {number} pauseMs */
  #openAfter(pauseMs) {
    this.#abort();
    this.#isResting = false;
    clearTimeout(this.#nextRequest);
    this.#nextRequest = setTimeout(() => this.#open(), pauseMs);
  }

  async #open() {
    this.#abort();
    this.#request = new AbortController();
    this.#nextRequest = undefined;
    this.#isAnswered = false;
    this.#isResting = false;
    this.#seat.take(this.#gateway);
    this.#isPoll = !this.#seat.mayStay();

    const { signal } = this.#request;
    const failure = await this.#serve(signal).catch(asFailure);
    if (signal.aborted) return;
    if (!failure && this.#isChanged) this.#openAfter(GATHER_MS); // all watches of the request have ended, but the group has new ones
    else this.#events.failed(failure ?? unavailable("the gateway has ended the stream"));
  }

  /**
   * Makes one request, and returns the gateway's error.
   * @param {AbortSignal} signal
   */
  async #serve(signal) {
    const headers = await askForHeaders(this.#settings, signal);
    signal.throwIfAborted();

    // The gateway begins the watches in this order. A poll needs all results to know when it is complete.
    const watches = [...this.#watches.values()].sort((a, b) => Number(Boolean(a.tag)) - Number(Boolean(b.tag)));
    const asked = watches.map(({ method, key, json, tag, resend }) => ({ method, key, json, tag, resend: resend || this.#isPoll }));
    this.#sent = watches;
    this.#isChanged = false;
    this.#expectBytes(signal);
    const response = await openStream(this.#gateway + WATCH_PATH, headers, JSON.stringify({ watches: asked }), signal);

    const unanswered = new Set(watches);
    let hasNews = false;
    const onMessage = (/** @type {{ updates?: Update[] }} */ { updates = [] }) => {
      if (!signal.aborted) this.#noteAnswer();
      for (const update of updates) {
        const watch = watches[update.index ?? 0];
        unanswered.delete(watch);
        hasNews ||= update.tag !== watch.tag;
        if (!signal.aborted) this.#deliver(watch, update);
      }
      if (!signal.aborted) this.#restIfComplete(unanswered.size === 0, hasNews);
    };
    return readStream(response, onMessage, () => this.#expectBytes(signal));
  }

  /** @param {AbortSignal} signal */
  #expectBytes(signal) {
    if (signal.aborted) return;
    clearTimeout(this.#silence);
    this.#silence = setTimeout(() => this.#events.failed(unavailable("the gateway has sent no heartbeat")), SILENCE_MS);
  }

  #noteAnswer() {
    if (this.#isAnswered) return;
    this.#isAnswered = true;
    if (this.#isChanged) this.#change();
    this.#events.answered();
  }

  /**
   * Closes the request if it may not stay open, and each watch has had its result.
   * @param {boolean} isComplete
   * @param {boolean} hasNews
   */
  #restIfComplete(isComplete, hasNews) {
    this.#seat.renew();
    if (isComplete) this.#isPoll = false;
    if (!isComplete || this.#isChanged || this.#seat.mayStay()) return;
    this.#openAfter(hasNews ? BUSY_POLL_MS : POLL_MS);
    this.#isResting = true;
  }

  /**
   * @param {Opening} watch
   * @param {Update} update
   */
  #deliver(watch, { json, error, tag, last }) {
    if (!this.#watches.has(watch.id)) return;
    if (last && isExpiry(error) && !watch.isRenewal) return this.#expire(error);

    const reply = error ? undefined : JSON.parse(json ?? "{}");
    Object.assign(watch, { tag, resend: false, isRenewal: false });
    if (last) this.#drop(watch.id);
    this.#events.frame({ id: watch.id, reply, error, tag, last });
  }

  /**
   * The watches of a request share its headers, so they renew them together.
   * @param {Failure | undefined} error
   */
  #expire(error) {
    const expired = [...this.#watches.values()].filter((watch) => !watch.isRenewal);
    this.#openAfter(GATHER_MS);
    for (const { id } of expired) this.#drop(id);
    for (const { id } of expired) this.#events.frame({ id, error, last: true });
  }
}
