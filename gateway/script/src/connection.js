/** @import { Failure } from "./failure.js" */
/** @import { Frame, Link, Remains } from "./link.js" */
/** @import { Settings } from "./page.js" */
/** @import { EventName, StateName } from "./states.js" */
import { FIRST_PAUSE_MS, asFailure, backoff, unavailable } from "./failure.js";
import { HttpLink } from "./http_link.js";
import { HEALTHY_MS, SILENCE_MS } from "./link.js";
import { askWhyNoSocket, probe } from "./protocol.js";
import { RENEW_MS, SocketLink } from "./socket_link.js";
import { STATES } from "./states.js";

/** The first pause of a page without a socket. */
const FIRST_PLAIN_PAUSE_MS = 1000;
/** After so many sockets in a row have failed although the gateway was reachable, the connection falls back to HTTP. */
const STRIKES = 2;
/** How long each of them may take, so that a call that waits for 10 s still gets to use HTTP. A later trial has more time. */
const OPENING_MS = 4000;
/** How much longer than the probe the socket's path may take to answer. What blocks sockets may also hold that request. */
const REFUSAL_MS = 400;
/** The pause before a trial of a socket doubles from the first value to the second. */
const FIRST_TRIAL_MS = 2000;
const LONGEST_TRIAL_MS = 30_000;
const SWITCHING_MS = 1000;

const NO_SOCKET = "cajun: no WebSocket could be opened, so calls use HTTP for now, and their order is not guaranteed. The gateway needs " +
  "gateway.WithSocket(), a proxy must pass WebSockets on, and a page from another origin must have no cookies for the gateway " +
  "but those of gateway.WithIgnoredCookies. The reason: ";

/**
 * The Owner of a connection can call it from each of these functions.
 * @typedef {object} Owner
 * @property {() => boolean} needsLink
 * @property {() => void} linkReady
 * @property {(link: Link, remains: Remains, reason: Failure) => void} linkEnded
 * @property {(frame: Frame) => void} frame
 * @property {() => void} online
 * @property {(reason: Failure) => void} offline
 * @property {() => void} closed
 */

/**
 * A Renewal tells what is new after the gateway has rejected credentials. A new connection has the current headers and cookies.
 * @typedef {"nothing" | "headers" | "connection"} Renewal
 */

/** A Connection runs the state machine of states.js. It provides at most one link at a time, and knows nothing of what that carries. */
export class Connection {
  #settings;
  #owner;
  /** @type {StateName} */
  #state = "idle";
  /**
   * The first event is being handled. The page's callbacks can cause further ones.
   * @type {{ event: EventName, reason?: Failure }[]}
   */
  #events = [];
  /** Ends with the state, and with it the state's timer and probe. */
  #stay = new AbortController();
  #listening = new AbortController();

  /** @type {SocketLink | undefined} */
  #socket;
  /** @type {HttpLink | undefined} */
  #http;
  /** The index of the gateway for the next link. */
  #gateway = 0;

  /** These count since the last healthy link: pauses, sockets that only HTTP got past, and trials. Only a socket resets the last two. */
  #pauses = 0;
  #strikes = 0;
  #trials = 0;
  #socketFailure = "";
  /** The console has had a warning since the last healthy socket. */
  #hasWarned = false;
  /** When a socket was last replaced for its cookies, and when the last planned close has ended. */
  #retiredAt = -Infinity;
  #plannedCloseAt = -Infinity;

  /**
   * @param {Settings} settings
   * @param {Owner} owner
   */
  constructor(settings, owner) {
    this.#settings = settings;
    this.#owner = owner;
    const { signal } = this.#listening;
    globalThis.addEventListener?.("pagehide", () => this.#dispatch("hide", unavailable("the user has left the page")), { signal });
    globalThis.addEventListener?.("pageshow", () => this.#dispatch("show"), { signal });
  }

  /**
   * The link for new calls, streams and watches.
   * @returns {Link | undefined}
   */
  get link() {
    const { uses } = STATES[this.#state];
    return uses && { socket: this.#socket, http: this.#http }[uses];
  }

  /** The milliseconds since a planned close, which is 0 during one. */
  get sincePlannedClose() {
    return this.#state === "closing" ? 0 : Date.now() - this.#plannedCloseAt;
  }

  /** Asks for a link. It does not shorten a pause. */
  need() {
    this.#dispatch(this.#settings.wantsSocket ? "needSocket" : "needHttp");
  }

  /** @param {Failure} reason */
  close(reason) {
    this.#dispatch("close", reason);
  }

  /**
   * Gets better credentials for the frames that follow.
   * @param {number} sentAt when the rejected frame was sent
   * @param {boolean} needsConnection new headers have not helped
   * @returns {Promise<Renewal>}
   */
  async renew(sentAt, needsConnection) {
    const socket = this.#socket;
    if (!socket || socket !== this.link) return "connection"; // each request and each new socket asks for the headers

    const hasHeaders = await socket.renew();
    if (socket !== this.link) return "connection";
    if (!hasHeaders) return "nothing";
    if (socket.hasNewHeadersSince(sentAt) && !needsConnection) return "headers";

    // The page may have a new cookie, which only a handshake carries.
    if (Date.now() - this.#retiredAt >= RENEW_MS) {
      this.#retiredAt = Date.now();
      socket.retire();
      this.#dispatch("closing");
    }
    return "connection";
  }

  /**
   * @param {EventName} event
   * @param {Failure} [reason]
   */
  #dispatch(event, reason) {
    this.#events.push({ event, reason });
    if (this.#events.length > 1) return;
    while (this.#events.length > 0) {
      this.#transit(this.#events[0]);
      this.#events.shift();
    }
  }

  /** @param {{ event: EventName, reason?: Failure }} cause */
  #transit({ event, reason = unavailable("the script has moved to a WebSocket") }) {
    const from = this.#state;
    const to = STATES[from].on[event];
    if (!to) return;

    this.#stay.abort();
    this.#stay = new AbortController();
    this.#state = to;
    if (from === "closing") this.#plannedCloseAt = Date.now();
    if (event === "socketFailed") this.#socketFailure = reason.message ?? "";

    const ended = this.#releaseLinks();
    this.#enter(to);

    // The owner comes last, because it runs the page's callbacks.
    for (const { link, remains } of ended) {
      const wasTrial = link instanceof SocketLink && STATES[from].holds.includes("http");
      if (!wasTrial) this.#owner.linkEnded(link, remains, reason);
    }
    const isOutage = to === "waiting" ? from !== "closing" : from === "socket" && to === "probing";
    const isRecovery = to === "socket" || event === "blocked";
    if (isOutage) this.#owner.offline(reason);
    if (this.link) this.#owner.linkReady();
    if (isRecovery) this.#owner.online();
    if (to === "idle" && this.#owner.needsLink()) this.need();
    if (to === "closed") this.#owner.closed();
  }

  /** Closes the links that the state does not hold. */
  #releaseLinks() {
    const { holds } = STATES[this.#state];
    /** @type {Link[]} */
    const links = [];
    if (this.#socket && !holds.includes("socket")) {
      if (this.#socket.isHealthy()) {
        this.#strikes = 0;
        this.#trials = 0;
        this.#hasWarned = false;
      }
      links.push(this.#socket);
      this.#socket = undefined;
    }
    if (this.#http && !holds.includes("http")) {
      links.push(this.#http);
      this.#http = undefined;
    }

    if (links.some((link) => link.isHealthy())) this.#pauses = 0;
    return links.map((link) => ({ link, remains: link.close() }));
  }

  /** @param {StateName} state */
  #enter(state) {
    switch (state) {
      case "opening":
        return this.#openSocket(OPENING_MS);
      case "probing":
        this.#probe(this.#stay.signal);
        return this.#timeOut(SILENCE_MS, unavailable("the gateway has not answered"));
      case "http":
        this.#warnOnce();
        this.#openHttp();
        return this.#timeOut(this.#nextTrial());
      case "trying":
        this.#gateway++;
        return this.#openSocket(SILENCE_MS);
      case "proving":
        return this.#timeOut(HEALTHY_MS);
      case "switching":
        return this.#timeOut(this.#http?.hasCalls() ? SWITCHING_MS : 0);
      case "plain":
        return this.#openHttp();
      case "waiting":
        this.#gateway++;
        return this.#timeOut(this.#nextPause());
      case "closed":
        return this.#listening.abort();
    }
  }

  #url() {
    const { gateways } = this.#settings;
    return gateways[this.#gateway % gateways.length];
  }

  /** @param {number} patienceMs */
  #openSocket(patienceMs) {
    const socket = new SocketLink(this.#settings, this.#url(), patienceMs, {
      ready: () => this.#dispatch("ready"),
      frame: (frame) => this.#owner.frame(frame),
      closing: () => this.#dispatch("closing"),
      ended: (reason) => this.#dispatch(socket.isHealthy() ? "socketLost" : "socketFailed", reason),
    });
    this.#socket = socket;
  }

  #openHttp() {
    this.#http ??= new HttpLink(this.#settings, this.#url(), {
      answered: () => this.#owner.online(),
      frame: (frame) => this.#owner.frame(frame),
      quiet: () => this.#dispatch("quiet"),
      ended: (reason) => this.#dispatch("httpLost", reason),
    });
  }

  /** @param {AbortSignal} signal */
  async #probe(signal) {
    const refusal = askWhyNoSocket(this.#url(), signal);
    const failure = await probe(this.#settings, this.#url(), signal).then(() => within(REFUSAL_MS, refusal), asFailure);
    if (signal.aborted) return;

    this.#strikes = failure ? 0 : this.#strikes + 1;
    if (failure) this.#dispatch("unreachable", failure);
    else this.#dispatch(this.#strikes < STRIKES ? "reachable" : "blocked");
  }

  /**
   * Ends the state after a time.
   * @param {number} ms
   * @param {Failure} [reason]
   */
  #timeOut(ms, reason) {
    const timer = setTimeout(() => this.#dispatch("timeout", reason), ms);
    this.#stay.signal.addEventListener("abort", () => clearTimeout(timer));
  }

  /** The pauses grow after each round through all gateways. */
  #nextPause() {
    const { gateways, wantsSocket } = this.#settings;
    const round = Math.floor(this.#pauses / gateways.length);
    this.#pauses++;
    return backoff(wantsSocket ? FIRST_PAUSE_MS : FIRST_PLAIN_PAUSE_MS, round);
  }

  #nextTrial() {
    const longest = Math.min(FIRST_TRIAL_MS * 2 ** this.#trials, LONGEST_TRIAL_MS);
    this.#trials++;
    return longest * (1 + Math.random()) / 2;
  }

  #warnOnce() {
    if (!this.#hasWarned) console.warn(NO_SOCKET + this.#socketFailure);
    this.#hasWarned = true;
  }
}

/**
 * Returns the value of a promise, or undefined if that takes too long.
 * @template T
 * @param {number} ms
 * @param {Promise<T>} promise
 * @returns {Promise<T | undefined>}
 */
function within(ms, promise) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(undefined), ms);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
