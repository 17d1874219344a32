/** @import { Failure } from "./failure.js" */
/** @import { Frame, Link, Opening, Remains } from "./link.js" */
/** @import { Settings } from "./page.js" */
import { asFailure, isTooLarge } from "./failure.js";
import { HEALTHY_MS, MAX_WAITING, SILENCE_MS, timeLeft } from "./link.js";
import { askForHeaders, toHeaders } from "./page.js";
import { RENEW_QUERY, failureOf, openStream, probe, readStream } from "./protocol.js";
import { WatchGroup } from "./watch_group.js";

const WATCHES_PER_GROUP = 256;

/**
 * @typedef {object} HttpEvents
 * @property {() => void} answered the gateway has accepted a request for watches
 * @property {(frame: Frame) => void} frame also comes after close, for a call that was running
 * @property {() => void} quiet the last call has ended
 * @property {(failure: Failure) => void} ended the gateway cannot be reached. The receiver closes the link.
 */

/**
 * A Task is a call or a stream that has not ended.
 * @typedef {{ opening: Opening, life: AbortController, isSent: boolean }} Task
 */

/**
 * An HttpLink does the work of a socket with HTTP requests. It sends one request at a time to each actor, to keep their order.
 * @implements {Link}
 */
export class HttpLink {
  answersSends = true;
  #settings;
  #gateway;
  #events;
  #life = new AbortController();
  /** @type {Map<number, Task>} */
  #tasks = new Map();
  /**
   * The tasks that wait for each actor. The first one is under way.
   * @type {Map<string, Task[]>}
   */
  #lanes = new Map();
  /** @type {Set<WatchGroup>} */
  #groups = new Set();
  /** @type {AbortController | undefined} */
  #checking;
  #answeredAt = Infinity;
  #hasDelivered = false;

  /**
   * @param {Settings} settings
   * @param {string} gateway
   * @param {HttpEvents} events
   */
  constructor(settings, gateway, events) {
    this.#settings = settings;
    this.#gateway = gateway;
    this.#events = events;
  }

  isHealthy() {
    return this.#hasDelivered || Date.now() - this.#answeredAt >= HEALTHY_MS;
  }

  hasCalls() {
    return [...this.#tasks.values()].some(({ opening }) => opening.type === "call");
  }

  /** @param {Opening} opening */
  send(opening) {
    if (opening.type === "watch") return this.#groupWithRoom().add(opening);

    const task = { opening, life: new AbortController(), isSent: false };
    const actor = `${opening.method.split("/")[0]}/${opening.key}`;
    const lane = this.#lanes.get(actor) ?? [];
    this.#tasks.set(opening.id, task);
    if (lane.length >= MAX_WAITING) {
      queueMicrotask(() => this.#fail(task, { code: "resource_exhausted", message: "too many calls wait for the actor" }));
      return;
    }
    lane.push(task);
    if (lane.length === 1) this.#work(actor, lane);
  }

  /** @param {number} id */
  hasSent(id) {
    return this.#tasks.get(id)?.isSent ?? true;
  }

  /** @param {number} id */
  cancel(id) {
    this.#tasks.get(id)?.life.abort();
    this.#tasks.delete(id);
    for (const group of this.#groups) group.remove(id);
  }

  close() {
    this.#life.abort();
    this.#checking?.abort();
    for (const group of this.#groups) group.close();

    /** @type {Remains} */
    const remains = new Map();
    for (const [id, { opening, isSent }] of this.#tasks) {
      const isRunningCall = opening.type === "call" && isSent;
      remains.set(id, isRunningCall ? "running" : "unsent");
      if (!isRunningCall) this.cancel(id);
    }
    return remains;
  }

  #groupWithRoom() {
    return [...this.#groups].find((group) => group.hasRoom()) ?? this.#newGroup(WATCHES_PER_GROUP);
  }

  /** @param {number} capacity */
  #newGroup(capacity) {
    const group = new WatchGroup(this.#settings, this.#gateway, capacity, {
      answered: () => {
        this.#answeredAt = Math.min(this.#answeredAt, Date.now());
        this.#events.answered();
      },
      frame: (frame) => this.#deliver(frame),
      failed: (failure) => this.#groupFailed(group, failure),
      closed: () => this.#groups.delete(group),
    });
    this.#groups.add(group);
    return group;
  }

  /**
   * @param {WatchGroup} group
   * @param {Failure} failure
   */
  #groupFailed(group, failure) {
    if (isTooLarge(failure)) return this.#shrink(group, failure);

    // A full gateway still serves the requests that it has accepted.
    const hasOthers = this.#groups.size > 1 || this.#tasks.size > 0;
    if (failure.code === "resource_exhausted" && hasOthers) group.reject(failure);
    else this.#events.ended(failure);
  }

  /**
   * Gives the largest watch of a request that is too large a request of its own. If it had one, the refusal is its answer.
   * @param {WatchGroup} group
   * @param {Failure} error
   */
  #shrink(group, error) {
    const wasAlone = group.sentCount === 1;
    const largest = group.takeLargest();
    if (!largest) return;
    if (wasAlone) this.#deliver({ id: largest.id, error, last: true });
    else this.#newGroup(1).add(largest);
  }

  /**
   * @param {string} actor
   * @param {Task[]} lane
   */
  async #work(actor, lane) {
    this.#lanes.set(actor, lane);
    while (lane.length > 0) {
      await this.#begin(lane[0]);
      lane.shift();
    }
    this.#lanes.delete(actor);
  }

  /**
   * Returns when the call has ended, or the stream is open.
   * @param {Task} task
   */
  async #begin(task) {
    const { opening, life: { signal } } = task;
    const url = `${this.#gateway}/${opening.method}`;
    try {
      const headers = await this.#headersFor(opening, signal);
      signal.throwIfAborted();
      task.isSent = true;

      if (opening.type === "stream") {
        const response = await openStream(url + RENEW_QUERY, headers, opening.json, signal);
        this.#follow(task, response);
        return;
      }

      headers.set("Content-Type", "application/json");
      const response = await fetch(url, { method: "POST", headers, body: opening.json, signal });
      if (response.ok) return this.#finish(task, { reply: await response.json() });
      const error = await failureOf(response);
      if (error.outcome) this.#finish(task, { error });
      else this.#fail(task, error);
    } catch (error) {
      this.#fail(task, asFailure(error));
    }
  }

  /**
   * @param {Opening} opening
   * @param {AbortSignal} signal
   */
  async #headersFor({ key, idempotencyKey, deadline }, signal) {
    const given = await askForHeaders(this.#settings, signal);
    if (deadline && deadline <= Date.now()) throw { code: "deadline_exceeded", message: "the deadline passed before the call was sent" };

    return toHeaders({
      ...Object.fromEntries(given),
      "cajun-key": encodeURIComponent(key),
      ...(idempotencyKey !== undefined && { "idempotency-key": idempotencyKey }),
      ...(deadline && { "connect-timeout-ms": String(timeLeft(deadline)) }),
    });
  }

  /**
   * @param {Task} task
   * @param {Response} response
   */
  async #follow(task, response) {
    const { id } = task.opening;
    try {
      const error = await readStream(response, (reply) => {
        if (this.#tasks.has(id)) this.#deliver({ id, reply });
      });
      this.#finish(task, { error });
    } catch (error) {
      this.#fail(task, asFailure(error));
    }
  }

  /**
   * Ends a task that has no answer of the gateway.
   * @param {Task} task
   * @param {Failure} failure
   */
  #fail(task, failure) {
    if (!this.#tasks.has(task.opening.id)) return;
    if (task.isSent) this.#check();
    this.#finish(task, { error: { ...failure, outcome: task.isSent ? "MAYBE_EXECUTED" : "NOT_EXECUTED" }, isForeign: true });
  }

  /**
   * @param {Task} task
   * @param {Frame} frame
   */
  #finish({ opening: { id }, life }, frame) {
    if (!this.#tasks.delete(id)) return;
    life.abort();
    this.#deliver({ ...frame, id, last: true });
    if (!this.#life.signal.aborted && !this.hasCalls()) this.#events.quiet();
  }

  /** @param {Frame} frame */
  #deliver(frame) {
    this.#hasDelivered ||= frame.reply !== undefined;
    this.#events.frame(frame);
  }

  /** Ends the link unless the gateway can be reached. One failed request does not tell: a proxy also rejects slow ones. */
  async #check() {
    if (this.#checking || this.#life.signal.aborted) return;
    const checking = new AbortController();
    const timer = setTimeout(() => checking.abort(), SILENCE_MS);
    this.#checking = checking;
    try {
      await probe(this.#settings, this.#gateway, checking.signal);
    } catch (error) {
      if (!this.#life.signal.aborted) this.#events.ended(asFailure(error));
    } finally {
      clearTimeout(timer);
      this.#checking = undefined;
    }
  }
}
