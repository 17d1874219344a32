/** @import { Failure } from "./failure.js" */
/** @import { Frame, Link, Opening, Remains } from "./link.js" */
/** @import { Settings } from "./page.js" */
import { asFailure, forPage, unavailable } from "./failure.js";
import { HEALTHY_MS, SILENCE_MS, timeLeft } from "./link.js";
import { askForHeaders, guard } from "./page.js";
import { RENEW_QUERY, SOCKET_PATH } from "./protocol.js";

/** A socket asks for the headers again after this time, so that it has a new token before the old one expires. */
export const RENEW_MS = 10_000;
/** While the gateway waits for new headers, the page is asked once per second. The gateway waits for 30 s. */
const ANSWER_PAUSE_MS = 1000;
const ANSWER_ATTEMPTS = 30;
/** A game gets many frames, so only one in this time restarts the timer for silence. */
const HEARING_MS = 1000;

/** After this close code, the gateway still runs the calls that it has got. After the other one, it drops those that wait. */
const NORMAL_CLOSE = 1000;
const ABANDONED = 4999;
/** @type {Record<number, string | undefined>} */
const CODE_OF_CLOSE = { 1008: "invalid_argument", 1009: "resource_exhausted", 1013: "resource_exhausted", 4000: "internal", 4002: "resource_exhausted" };

/**
 * @typedef {object} SocketEvents
 * @property {() => void} ready the gateway has answered the first frame
 * @property {(frame: Frame) => void} frame
 * @property {() => void} closing the gateway has announced a planned close
 * @property {(failure: Failure) => void} ended
 */

/**
 * A SocketLink is one WebSocket. docs/websocket.md specifies its frames. It reports no event after its end.
 * @implements {Link}
 */
export class SocketLink {
  answersSends = false;
  #settings;
  #events;
  #life = new AbortController();
  /** @type {WebSocket | undefined} */
  #socket;
  #readyAt = Infinity;
  #heardAt = -Infinity;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #silence;

  /** The last headers frame, when it last differed from the one before, and when the page was last asked. */
  #headers = "";
  #changedAt = -Infinity;
  #askedAt = Date.now();
  /** @type {Promise<boolean> | undefined} */
  #renewal;
  /** The gateway holds an event until it gets a headers frame, even an equal one. */
  #owesHeaders = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #nextAnswer;

  /**
   * @param {Settings} settings
   * @param {string} gateway
   * @param {number} patienceMs how long the handshake and the first answer may take
   * @param {SocketEvents} events
   */
  constructor(settings, gateway, patienceMs, events) {
    this.#settings = settings;
    this.#events = events;
    this.#open(gateway, patienceMs).catch((error) => this.#lose(asFailure(error)));
  }

  isHealthy() {
    return Date.now() - this.#readyAt >= HEALTHY_MS;
  }

  /** @param {Opening} opening */
  send({ type, id, method, key, json, isSend, deadline, idempotencyKey, tag, resend }) {
    const fields = type === "watch" ? { tag, resend } : { timeoutMs: deadline && timeLeft(deadline), idempotencyKey };
    const head = JSON.stringify({ type, id: isSend ? undefined : id, method, key, ...fields });
    // The request is last, so that the gateway can name a frame that is too large to read.
    this.#write(`${head.slice(0, -1)},"request":${json}}`);
  }

  hasSent() {
    return true;
  }

  /** @param {number} id */
  cancel(id) {
    this.#write(JSON.stringify({ type: "cancel", id }));
  }

  /** Asks the gateway to close the socket after its calls. Only the gateway knows when those of send have ended. */
  retire() {
    this.#write(JSON.stringify({ type: "close" }));
  }

  /** @returns {Remains} */
  close() {
    this.#end(NORMAL_CLOSE);
    return new Map();
  }

  /**
   * Sends the page's headers if they have changed. It returns false if the page has none to give: the old ones then stay.
   * @returns {Promise<boolean>}
   */
  renew() {
    this.#renewal ??= this.#sendHeaders().finally(() => {
      this.#renewal = undefined;
    });
    return this.#renewal;
  }

  /** @param {number} time */
  hasNewHeadersSince(time) {
    return this.#changedAt >= time;
  }

  /**
   * @param {string} gateway
   * @param {number} patienceMs
   */
  async #open(gateway, patienceMs) {
    this.#headers = await this.#headersFrame(SILENCE_MS);
    if (this.#life.signal.aborted) return;

    const url = new URL(gateway + SOCKET_PATH + RENEW_QUERY, globalThis.location?.href);
    const socket = new WebSocket(url.href.replace(/^http/, "ws"));
    this.#socket = socket;
    this.#expectFrame(patienceMs, "the gateway has not answered on the WebSocket");

    socket.onerror = () => this.#lose(unavailable("the handshake of the WebSocket has failed"));
    socket.onopen = () => {
      socket.onerror = () => {}; // the close event follows, and has the reason
      this.#write(this.#headers);
    };
    socket.onclose = ({ code, reason }) => {
      this.#lose({ code: CODE_OF_CLOSE[code] ?? "unavailable", message: reason || "the connection has ended" });
    };
    socket.onmessage = ({ data }) => this.#receive(data);
  }

  /** @param {string} data */
  #receive(data) {
    if (this.#life.signal.aborted) return;
    const frame = parseFrame(data);
    if (!frame) return this.#lose(unavailable("a frame is not from a gateway"));

    if (this.#readyAt === Infinity) {
      if (frame.closing) return this.#lose(unavailable("the gateway is closing"));
      this.#readyAt = Date.now();
      this.#hear();
      return this.#events.ready();
    }

    this.#hear();
    if (frame.renew) this.#answerRenew(ANSWER_ATTEMPTS);
    else if (Date.now() - this.#askedAt >= RENEW_MS) this.renew();

    if (frame.closing) this.#events.closing();
    else if (frame.id !== undefined || frame.error) this.#events.frame(frame);
  }

  /** @param {number} attempts */
  async #answerRenew(attempts) {
    this.#owesHeaders = true;
    await this.renew();

    clearTimeout(this.#nextAnswer);
    const mustRepeat = this.#owesHeaders && attempts > 1 && !this.#life.signal.aborted;
    if (!mustRepeat) return;
    this.#nextAnswer = setTimeout(() => {
      if (this.#owesHeaders) this.#answerRenew(attempts - 1);
    }, ANSWER_PAUSE_MS);
  }

  async #sendHeaders() {
    this.#askedAt = Date.now();
    let frame;
    try {
      frame = await this.#headersFrame(RENEW_MS);
    } catch (error) {
      if (!this.#life.signal.aborted) guard(this.#settings.onError, forPage(asFailure(error), false));
      return false;
    }

    const isNew = frame !== this.#headers;
    if (isNew) this.#changedAt = Date.now();
    if (isNew || this.#owesHeaders) this.#write(frame);
    this.#headers = frame;
    this.#owesHeaders = false;
    return true;
  }

  /** @param {number} timeoutMs */
  async #headersFrame(timeoutMs) {
    const headers = await askForHeaders(this.#settings, this.#life.signal, timeoutMs);
    headers.delete("Content-Type");
    return JSON.stringify({ type: "headers", headers: Object.fromEntries(headers) });
  }

  /** @param {string} text */
  #write(text) {
    if (!this.#life.signal.aborted) this.#socket?.send(text);
  }

  #hear() {
    if (Date.now() - this.#heardAt < HEARING_MS) return;
    this.#heardAt = Date.now();
    this.#expectFrame(SILENCE_MS, "the gateway has sent no heartbeat");
  }

  /**
   * @param {number} timeoutMs
   * @param {string} otherwise
   */
  #expectFrame(timeoutMs, otherwise) {
    clearTimeout(this.#silence);
    this.#silence = setTimeout(() => this.#lose(unavailable(otherwise)), timeoutMs);
  }

  /** @param {Failure} failure */
  #lose(failure) {
    if (this.#life.signal.aborted) return;
    this.#end(ABANDONED);
    this.#events.ended(failure);
  }

  /** @param {number} code */
  #end(code) {
    if (this.#life.signal.aborted) return;
    this.#life.abort();
    clearTimeout(this.#silence);
    clearTimeout(this.#nextAnswer);
    this.#socket?.close(code);
  }
}

/**
 * @param {string} data
 * @returns {Frame & { closing?: boolean, renew?: boolean } | undefined}
 */
function parseFrame(data) {
  try {
    const frame = JSON.parse(data);
    return frame instanceof Object ? frame : undefined;
  } catch {
    return undefined;
  }
}
