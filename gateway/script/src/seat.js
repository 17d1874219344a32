import { SILENCE_MS } from "./link.js";

/** How many requests for watches stay open over HTTP/1.1. Two connections are left for calls and polls. */
const SEATS = 4;
const TELL_MS = 1000;
/** This is later than any time, so visible tabs rank first. */
const VISIBLE_RANK = 2 ** 50;

/**
 * A Seat tells whether a request for watches may stay open. The seats of all tabs tell each other their gateway and their rank, and
 * nothing else. Visible tabs rank first, and then those that were used last. Unlike Web Locks, a BroadcastChannel also works without TLS.
 */
export class Seat {
  isFrozen = false;
  #onChange;
  #id = Math.random();
  #usedAt = Date.now();
  #toldAt = 0;
  /**
   * The origin of a gateway with HTTP/1.1. Without one, the seat has no rivals.
   * @type {string | undefined}
   */
  #origin;
  /** @type {BroadcastChannel | undefined} */
  #channel;
  /** @type {Map<number, { rank: number, heardAt: number }>} */
  #rivals = new Map();
  /** @type {AbortController | undefined} */
  #listening;

  /** @param {() => void} onChange */
  constructor(onChange) {
    this.#onChange = onChange;
  }

  /**
   * Call it before each request.
   * @param {string} gateway
   */
  take(gateway) {
    const origin = limitedOrigin(gateway);
    if (origin === this.#origin) return this.renew();
    this.leave();
    this.#origin = origin;
    if (!origin) return;

    try {
      this.#channel = new BroadcastChannel(`cajun.watch.v1 ${origin}`);
    } catch {
      return; // a browser may forbid it, for example in a frame without storage. The request then stays open.
    }
    this.#channel.onmessage = ({ data }) => this.#hear(data);

    this.#listening = new AbortController();
    const { signal } = this.#listening;
    window.addEventListener("focus", () => this.#follow(this.isFrozen), { signal });
    document.addEventListener("visibilitychange", () => this.#follow(this.isFrozen), { signal });
    document.addEventListener("freeze", () => this.#follow(true), { signal });
    document.addEventListener("resume", () => this.#follow(false), { signal });
    this.#tell(true);
  }

  /** Shows the others that the tab has not crashed. The heartbeats of the gateway call it, because hidden tabs have slow timers. */
  renew() {
    if (Date.now() - this.#toldAt >= TELL_MS) this.#tell(false);
  }

  leave() {
    this.#channel?.postMessage({ id: this.#id });
    this.#channel?.close();
    this.#listening?.abort();
    this.#rivals.clear();
    this.#channel = undefined;
    this.#origin = undefined;
    this.isFrozen = false;
  }

  mayStay() {
    if (!this.#channel) return true;
    const own = this.#rank();
    let ahead = 0;
    for (const [id, { rank, heardAt }] of this.#rivals) {
      const isAhead = rank === own ? id > this.#id : rank > own;
      if (Date.now() - heardAt > SILENCE_MS) this.#rivals.delete(id);
      else if (isAhead) ahead++;
    }
    return !this.isFrozen && ahead < SEATS;
  }

  #rank() {
    return this.#usedAt + (document.hidden ? 0 : VISIBLE_RANK);
  }

  /**
   * Follows a change of this tab.
   * @param {boolean} isFrozen
   */
  #follow(isFrozen) {
    const isBack = this.isFrozen && !isFrozen;
    this.isFrozen = isFrozen;
    if (!document.hidden) this.#usedAt = Date.now();
    this.#tell(isBack);
    this.#onChange();
  }

  /**
   * A message without a rank gives the seat up.
   * @param {boolean} isNew asks the others for their ranks
   */
  #tell(isNew) {
    this.#toldAt = Date.now();
    this.#channel?.postMessage({ id: this.#id, rank: this.isFrozen ? undefined : this.#rank(), isNew });
  }

  /** @param {{ id: number, rank?: number, isNew?: boolean }} message */
  #hear({ id, rank, isNew }) {
    if (rank === undefined) this.#rivals.delete(id);
    else this.#rivals.set(id, { rank, heardAt: Date.now() });
    if (isNew) this.#tell(false);
    this.#onChange();
  }
}

/**
 * Returns the origin of a gateway that a page reaches over HTTP/1.1. Browsers use later versions only with TLS.
 * @param {string} gateway
 */
function limitedOrigin(gateway) {
  if (!globalThis.document || !globalThis.BroadcastChannel) return undefined;
  try {
    const { origin, protocol } = new URL(`${gateway}/`, document.baseURI);
    const entries = /** @type {PerformanceResourceTiming[]} */ (performance.getEntries());
    const shown = entries.findLast((entry) => entry.nextHopProtocol && entry.name.startsWith(`${origin}/`));
    const isLimited = protocol === "http:" || shown?.nextHopProtocol.startsWith("http/1");
    return isLimited ? origin : undefined;
  } catch {
    return undefined; // fetch reports an invalid URL
  }
}
