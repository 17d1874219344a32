// Replaces WebSocket and fetch by a network with a faulty proxy in front of a Gateway.
import assert from "node:assert/strict";
import { replace } from "./clock.js";
import { MAX_BYTES, TOO_LARGE } from "./gateway.js";

/** @import { TestContext } from "node:test" */
/** @import { Gateway } from "./gateway.js" */

/** With these faults of the proxy, only sockets fail. The last one cuts them shortly after their first answer. */
export const SOCKET_FAULTS = ["no upgrade", "no frames", "silent", "brief"];
/** With these, nothing reaches the gateway. */
export const OUTAGES = ["down", "401", "404", "502", "html"];
export const PROXY_MAX_BYTES = 2 * MAX_BYTES;
const LATENCY_MS = 5;

export class Network {
  fault = "";
  /** @type {Set<FakeSocket>} */
  sockets = new Set();
  /** @type {Set<() => void>} each function breaks an open response */
  responses = new Set();
  handshakes = 0;
  /** How much later than a reply an event of a stream can arrive on a socket. */
  eventMs = () => 0;
  gateway;

  /**
   * @param {TestContext} t
   * @param {Gateway} gateway
   */
  constructor(t, gateway) {
    this.gateway = gateway;
    replace(t, globalThis, "WebSocket", FakeSocket.bind(undefined, this));
    replace(t, globalThis, "fetch", this.#fetch.bind(this));
  }

  /** Breaks all connections. */
  cut() {
    for (const socket of this.sockets) socket.end(1006);
    for (const breakOff of this.responses) breakOff();
  }

  /**
   * @param {string} url
   * @param {{ headers: Headers, body: any, signal: AbortSignal }} request
   */
  async #fetch(url, { headers, body, signal }) {
    await new Promise((resolve) => setTimeout(resolve, LATENCY_MS));
    signal.throwIfAborted();
    if (this.fault === "down") throw new TypeError("fetch failed");
    if (OUTAGES.includes(this.fault)) return new Response("<html>", { status: Number(this.fault) || 200 });
    if (url.endsWith("/cajun/socket")) return this.#getSocket(signal);
    if (body.length > PROXY_MAX_BYTES) return new Response("<html>", { status: 413 });

    const credentials = { token: () => Number(headers.get("Authorization") ?? Infinity) };
    if (typeof body === "string") return this.#call(url, JSON.parse(body), credentials);

    const request = JSON.parse(new TextDecoder().decode(body.subarray(5)));
    /** @type {(() => void)[]} */
    const cancels = [];
    const { response, write, end } = this.#stream(signal, () => cancels.forEach((cancel) => cancel()));
    if (body.length > MAX_BYTES) {
      const { outcome, ...error } = TOO_LARGE;
      end({ error, metadata: { "Cajun-Outcome": [outcome] } });
      return response;
    }
    if (!url.includes("WatchService")) {
      cancels.push(this.gateway.serve({ type: "stream" }, credentials, ({ reply, error }) => {
        if (reply) write(reply);
        else end({ error: { code: error.code, message: error.message }, metadata: { "Cajun-Outcome": [error.outcome] } });
      }));
      return response;
    }

    write({});
    let left = request.watches.length;
    for (const [index, watch] of request.watches.entries()) {
      const answer = (/** @type {Record<string, any>} */ { reply, ...update }) => {
        write({ updates: [{ index, json: JSON.stringify(reply), ...update }] });
        if (update.last) left--;
        if (left === 0) end({});
      };
      if (watch.method) cancels.push(this.gateway.serve({ type: "watch", ...watch }, credentials, answer));
      else answer({ error: { code: "invalid_argument" }, last: true });
    }
    cancels.push(beat(() => write({})));
    return response;
  }

  /**
   * @param {AbortSignal} signal
   * @returns {Promise<Response>}
   */
  async #getSocket(signal) {
    if (this.fault === "silent") await new Promise((_, reject) => signal.addEventListener("abort", reject));
    if (this.fault === "no frames") return new Response("<html>", { status: 503 });
    const { code, status } = this.gateway.socketRefusal ?? { code: "invalid_argument", status: 426 };
    return Response.json({ code }, { status, headers: { "Cajun-Outcome": "NOT_EXECUTED" } });
  }

  /**
   * @param {string} method
   * @param {Record<string, any>} request
   * @param {import("./gateway.js").Credentials} credentials
   * @returns {Promise<Response>}
   */
  #call(method, request, credentials) {
    if (request.isSlow) return Promise.resolve(new Response("<html>", { status: 504 }));
    return new Promise((resolve, reject) => {
      const breakOff = () => reject(new TypeError("fetch failed"));
      this.responses.add(breakOff);
      this.gateway.serve({ type: "call", method, request }, credentials, ({ reply, error }) => {
        this.responses.delete(breakOff);
        resolve(Response.json(reply ?? error, error && { status: 401, headers: { "Cajun-Outcome": error.outcome } }));
      });
    });
  }

  /**
   * @param {AbortSignal} signal
   * @param {() => void} onEnd
   */
  #stream(signal, onEnd) {
    /** @type {ReadableStreamDefaultController} */
    let out;
    const response = new Response(new ReadableStream({ start(controller) { out = controller; } }));
    const breakOff = () => {
      if (!this.responses.delete(breakOff)) return;
      queueMicrotask(onEnd);
      out.close();
    };
    this.responses.add(breakOff);
    signal.addEventListener("abort", breakOff);

    const write = (/** @type {object} */ message, flags = 0) => {
      const text = Buffer.from(JSON.stringify(message));
      const prefix = Buffer.of(flags, 0, 0, 0, 0);
      prefix.writeUInt32BE(text.length, 1);
      if (this.responses.has(breakOff)) out.enqueue(Buffer.concat([prefix, text]));
    };
    const end = (/** @type {object} */ message) => {
      write(message, 2);
      breakOff();
    };
    return { response, write, end };
  }
}

/**
 * Sends heartbeats until the returned function is called.
 * @param {() => void} send
 */
function beat(send) {
  let timer = setTimeout(function again() {
    send();
    timer = setTimeout(again, 15_000);
  }, 15_000);
  return () => clearTimeout(timer);
}

const FIELDS = ["type", "headers", "id", "method", "key", "timeoutMs", "idempotencyKey", "tag", "resend", "request"];

class FakeSocket {
  /** @type {((event?: any) => void) | undefined} */ onopen;
  /** @type {((event?: any) => void) | undefined} */ onerror;
  /** @type {((event?: any) => void) | undefined} */ onclose;
  /** @type {((event?: any) => void) | undefined} */ onmessage;
  #network;
  #fault;
  #renews;
  #token = NaN;
  #lastId = 0;
  #isClosing = false;
  #calls = 0;
  /** When the last frame of a stream arrives. */
  #eventAt = 0;
  /** @type {Map<number, () => void>} */
  #subscriptions = new Map();
  /** @type {Set<() => void>} the streams that wait for headers */
  #asking = new Set();
  #stopBeat = () => {};

  /**
   * @param {Network} network
   * @param {string} url
   */
  constructor(network, url) {
    this.#network = network;
    this.#fault = network.fault;
    this.#renews = url.endsWith("?renew");
    network.handshakes++;
    network.sockets.add(this);

    const isRejected = OUTAGES.includes(this.#fault) || this.#fault === "no upgrade" || network.gateway.socketRefusal;
    this.#later(() => (isRejected ? this.onerror?.() : this.onopen?.()));
    if (this.#fault === "no frames" || this.#fault === "brief") setTimeout(() => this.end(1006), 200);
  }

  /** @param {string} text */
  send(text) {
    const frame = JSON.parse(text);
    assert.deepEqual(Object.keys(frame), FIELDS.filter((name) => name in frame), "the gateway needs these fields, in this order");
    if (this.#fault !== "no frames" && this.#fault !== "silent") this.#later(() => this.#handle(frame));
  }

  close() {
    this.end(1000);
  }

  /** @param {number} code */
  end(code) {
    if (!this.#network.sockets.delete(this)) return;
    this.#stopBeat();
    for (const cancel of this.#subscriptions.values()) cancel();
    for (const resume of this.#asking) resume();
    setTimeout(() => this.onclose?.({ code, reason: "" }), LATENCY_MS);
  }

  /** Begins a planned close. */
  retire() {
    if (this.#isClosing || Number.isNaN(this.#token)) return;
    this.#isClosing = true;
    this.#write({ closing: true });
    const finish = () => {
      for (const [id, cancel] of this.#subscriptions) {
        cancel();
        this.#write({ id, error: { code: "unavailable", outcome: "MAYBE_EXECUTED" }, last: true });
      }
      this.#subscriptions.clear();
      if (this.#calls > 0) setTimeout(finish, 250);
      else this.#later(() => this.end(1001));
    };
    setTimeout(finish, 250);
  }

  /** @param {() => void} action */
  #later(action) {
    setTimeout(() => this.#network.sockets.has(this) && action(), LATENCY_MS);
  }

  /** @param {object} frame */
  #write(frame) {
    this.#later(() => this.onmessage?.({ data: JSON.stringify(frame) }));
  }

  /** @param {object} frame */
  #writeEvent(frame) {
    this.#eventAt = Math.max(this.#eventAt, Date.now() + this.#network.eventMs());
    setTimeout(() => this.#write(frame), this.#eventAt - Date.now());
  }

  /** @param {Record<string, any>} frame */
  #handle(frame) {
    const { type, id, method, key } = frame;
    if (type === "headers") return this.#setToken(Number(frame.headers.authorization ?? Infinity));
    if (type === "close") return this.retire();
    if (type === "cancel") return this.#subscriptions.get(id)?.();

    assert(id === undefined || id > this.#lastId, "IDs must increase");
    this.#lastId = id ?? this.#lastId;
    if (type === "call") this.#calls++;
    const credentials = { token: () => this.#token, ask: () => this.#ask() };
    const cancel = this.#network.gateway.serve(frame, credentials, (answer) => {
      if (type === "call") this.#calls--;
      if (answer.last) this.#subscriptions.delete(id);
      if (type === "stream") this.#writeEvent({ id, ...answer });
      else if (id || answer.error) this.#write({ ...(id ? { id } : { method, key }), ...answer });
    });
    if (type !== "call") this.#subscriptions.set(id, cancel);
  }

  /** @param {number} token */
  #setToken(token) {
    if (Number.isNaN(this.#token)) {
      this.#write({});
      this.#stopBeat = beat(() => this.#write({}));
    }
    this.#token = token;
    for (const resume of this.#asking) resume();
  }

  /** @returns {Promise<void>} */
  async #ask() {
    if (!this.#renews) return;
    if (this.#asking.size === 0) this.#write({ renew: true });
    return new Promise((resolve) => {
      const resume = () => {
        clearTimeout(timer);
        this.#asking.delete(resume);
        resolve();
      };
      const timer = setTimeout(resume, 30_000);
      this.#asking.add(resume);
    });
  }
}
