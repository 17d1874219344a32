/** @import { Failure } from "./failure.js" */
/** @import { Frame, Link, Remains } from "./link.js" */
/** @import { Settings } from "./page.js" */
import { Call } from "./call.js";
import { Connection } from "./connection.js";
import { HIDDEN_MS, forPage, isExpiry, isRefusal } from "./failure.js";
import { MAX_WAITING, timeLeft } from "./link.js";
import { guard } from "./page.js";
import { RENEW_MS } from "./socket_link.js";
import { Subscription } from "./subscription.js";

/** Bounds what is open on one socket. The gateway's limit also counts the calls of send. */
const MAX_OPEN = 768;
const FULL = { code: "resource_exhausted", message: `${MAX_OPEN} calls, streams and watches are open` };
/** How long a call without a timeout waits for a link. */
const WAIT_MS = 10_000;
/** After its deadline, a call still waits for the gateway's error, which has the exact outcome. */
const LATE_MS = 1000;

/** @typedef {Call | Subscription} Operation */

/**
 * A Place tells where an operation is. A subscription goes back to "queued" after each opening, through "paused" or "renewing" unless its
 * link has ended. A call goes back only if its link has not sent it.
 * @typedef {{ is: "queued" | "paused" | "renewing", timer?: Timer } | { is: "sent", timer?: Timer, id: number, link: Link, at: number }} Place
 * @typedef {ReturnType<typeof setTimeout>} Timer
 */

/** A Session puts the page's operations on the links of a Connection, in their order. It sends each call at most once. */
export class Session {
  #settings;
  #connection;
  /**
   * The operations that have not ended, in the order in which the page has made them.
   * @type {Map<Operation, Place>}
   */
  #places = new Map();
  /** @type {Set<Operation>} */
  #queued = new Set();
  /** @type {Map<number, Operation>} */
  #sent = new Map();
  #lastId = 0;
  /** @type {{ since: number, reason: Failure } | undefined} */
  #outage;
  #isClosed = false;

  /** @param {Settings} settings */
  constructor(settings) {
    this.#settings = settings;
    this.#connection = new Connection(settings, {
      needsLink: () => this.#queued.size > 0 || this.#outage !== undefined,
      linkReady: () => this.#flush(),
      linkEnded: (link, remains, reason) => this.#linkEnded(link, remains, reason),
      frame: (frame) => this.#receive(frame),
      online: () => this.#online(),
      offline: (reason) => this.#offline(reason),
      closed: () => this.#cancelCalls(),
    });
  }

  /**
   * Returns the function that stops the operation.
   * @param {Operation} op
   */
  add(op) {
    const isFull = op instanceof Call && !this.#connection.link && this.#queuedCalls().length >= MAX_WAITING;
    if (isFull) this.#refuse(op, "resource_exhausted", "too many calls wait for a connection");
    else this.#enqueue(op);
    return () => this.#stop(op);
  }

  close() {
    this.#isClosed = true;
    for (const op of this.#subscriptions()) this.#stop(op);
    this.#connection.close({ code: "canceled", message: "close was called before the reply arrived" });
  }

  #subscriptions() {
    return [...this.#places.keys()].filter((op) => op instanceof Subscription);
  }

  #queuedCalls() {
    return [...this.#queued].filter((op) => op instanceof Call);
  }

  /**
   * Only this function changes the place of an operation. Without a place, the operation has ended.
   * @param {Operation} op
   * @param {Place} [place]
   */
  #move(op, place) {
    const old = this.#places.get(op);
    clearTimeout(old?.timer);
    this.#queued.delete(op);
    if (old?.is === "sent") this.#sent.delete(old.id);

    if (place) this.#places.set(op, place);
    else this.#places.delete(op);
    if (place?.is === "queued") this.#queued.add(op);
    if (place?.is === "sent") this.#sent.set(place.id, op);
  }

  /** @param {Operation} op */
  #enqueue(op) {
    this.#move(op, { is: "queued", timer: this.#connection.link ? undefined : this.#limitWait(op) });
    this.#connection.need();
    this.#flush();
  }

  /**
   * Without a timeout, a call outlasts a planned close, which can wait for a slow call.
   * @param {Operation} op
   * @returns {Timer | undefined}
   */
  #limitWait(op) {
    if (op instanceof Subscription) return undefined;
    return setTimeout(() => {
      const place = this.#places.get(op);
      const mayWait = !op.deadline && this.#connection.sincePlannedClose < WAIT_MS;
      if (place && mayWait) place.timer = this.#limitWait(op);
      else this.#refuse(op, "unavailable", "there is no connection to a gateway");
    }, op.deadline ? op.deadline - Date.now() : WAIT_MS);
  }

  #flush() {
    for (const op of this.#queued) {
      const { link } = this.#connection;
      if (!link || this.#isClosed) return;
      this.#transmit(op, link);
    }
  }

  /**
   * @param {Operation} op
   * @param {Link} link
   */
  #transmit(op, link) {
    const deadline = op instanceof Call ? op.deadline : undefined;
    const isFull = this.#settings.wantsSocket && this.#sent.size >= MAX_OPEN;
    if (isFull && op instanceof Subscription && op.hasBegun) return this.#pause(op, FULL);
    if (isFull) return this.#refuse(op, FULL.code, FULL.message);
    if (deadline && deadline <= Date.now()) return this.#refuse(op, "deadline_exceeded", "the deadline passed before the call was sent");

    this.#lastId++;
    const id = this.#lastId;
    if (op instanceof Call && op.isSend && !link.answersSends) {
      this.#move(op);
    } else {
      const timer = deadline ? setTimeout(() => this.#giveUp(op, link.hasSent(id)), timeLeft(deadline) + LATE_MS) : undefined;
      this.#move(op, { is: "sent", id, link, at: Date.now(), timer });
    }
    link.send(op.opening(id));
    if (op instanceof Call) return;
    if (this.#outage && !op.hasBegun) op.delay(this.#outage.reason); // the outage ends after the waiting operations are sent
    op.opened();
  }

  /** @param {Operation} op */
  #stop(op) {
    const place = this.#places.get(op);
    this.#move(op);
    if (place?.is === "sent") place.link.cancel(place.id);
  }

  /**
   * @param {Operation} op
   * @param {boolean} isSent
   */
  #giveUp(op, isSent) {
    this.#stop(op);
    if (isSent) op.end({ code: "deadline_exceeded", message: "the gateway has not answered by the deadline", outcome: "MAYBE_EXECUTED" });
    else this.#refuse(op, "deadline_exceeded", "the deadline passed before the call was sent");
  }

  /**
   * @param {Operation} op
   * @param {string} code
   * @param {string} [message]
   */
  #refuse(op, code, message) {
    this.#move(op);
    op.end({ code, message, outcome: "NOT_EXECUTED" });
  }

  /** @param {Frame} frame */
  #receive(frame) {
    const { id, method, key, error } = frame;
    if (id === undefined) {
      if (isExpiry(error)) this.#connection.renew(Date.now() - RENEW_MS, false); // the frame does not tell which send has failed
      if (error) guard(this.#settings.onError, { ...forPage(error, true), method, key });
      return;
    }

    const op = this.#sent.get(id);
    const place = op && this.#places.get(op);
    if (!op || place?.is !== "sent") return;
    if (op instanceof Call) this.#settle(op, frame, place.at);
    else if (frame.last) this.#reopenOrEnd(op, frame, place.at);
    else op.deliver(frame);
  }

  /**
   * @param {Call} call
   * @param {Frame} frame
   * @param {number} sentAt
   */
  async #settle(call, { reply, error }, sentAt) {
    this.#move(call);
    if (isExpiry(error)) await this.#connection.renew(sentAt, false); // a retry of the page then has the new credentials
    call.end(error, reply);
  }

  /**
   * @param {Subscription} op
   * @param {Frame} frame
   * @param {number} sentAt
   */
  async #reopenOrEnd(op, frame, sentAt) {
    const next = op.judge(frame);
    if (next === "end" || !frame.error) {
      this.#move(op);
      return op.end(frame.error);
    }
    if (next === "pause") return this.#pause(op, frame.error, frame.jitter);

    this.#move(op, { is: "renewing" });
    const renewal = await this.#connection.renew(sentAt, op.renewal === "headers");
    if (!this.#places.has(op)) return;
    op.renewal = renewal;
    if (renewal === "nothing" || op.wasCutShort()) this.#pause(op, frame.error);
    else this.#enqueue(op);
  }

  /**
   * @param {Subscription} op
   * @param {Failure} failure
   * @param {number} [jitter]
   */
  #pause(op, failure, jitter) {
    const timer = setTimeout(() => this.#enqueue(op), op.nextPause(failure, jitter));
    this.#move(op, { is: "paused", timer });
    if (op.isOverdue()) op.warn(failure);
  }

  /**
   * @param {Link} link
   * @param {Remains} remains
   * @param {Failure} reason
   */
  #linkEnded(link, remains, reason) {
    /** @type {Operation[]} */
    const lost = [];
    for (const [op, place] of this.#places) {
      const isOnLink = place.is === "sent" && place.link === link;
      const fate = isOnLink ? remains.get(place.id) ?? "lost" : undefined;
      if (isOnLink && op instanceof Subscription) op.interrupt(reason);

      if (op instanceof Call && fate === "lost") {
        this.#move(op);
        lost.push(op);
      } else if (place.is === "queued") {
        this.#queued.delete(op); // it goes behind the older operations that come back
        this.#queued.add(op);
      } else if (place.is === "paused" || (isOnLink && fate !== "running")) {
        this.#move(op, { is: "queued", timer: this.#limitWait(op) });
      }
    }

    for (const call of lost) call.end({ ...reason, outcome: "MAYBE_EXECUTED" });
  }

  /** Ends the calls of a closed session. Those that a link has sent may still run. */
  #cancelCalls() {
    for (const [op, place] of this.#places) {
      if (place.is === "queued") {
        this.#refuse(op, "canceled", "close was called before the call was sent");
        continue;
      }
      this.#move(op);
      const isSend = op instanceof Call && op.isSend;
      if (!isSend) op.end({ code: "canceled", message: "close was called before the reply arrived", outcome: "MAYBE_EXECUTED" });
    }
  }

  #online() {
    this.#outage = undefined;
    if (!this.#isClosed) this.#settings.onStatus("online");
  }

  /** @param {Failure} reason */
  #offline(reason) {
    const since = this.#outage?.since ?? Date.now();
    this.#outage = { since, reason };
    if (!this.#isClosed) this.#settings.onStatus("offline", reason);

    if (isRefusal(reason)) {
      for (const call of this.#queuedCalls()) this.#refuse(call, reason.code, reason.message);
    }
    if (isRefusal(reason) || Date.now() - since >= HIDDEN_MS) {
      for (const op of this.#subscriptions()) {
        if (this.#places.has(op)) op.warn(reason);
      }
    }
  }
}
