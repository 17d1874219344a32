// Code generated from gateway/script/src. DO NOT EDIT.
//
// The client of a Cajun gateway. Each gateway serves this module at /cajun/watch.js, and its types at /cajun/watch.d.ts.
//
//   const live = connect("https://api.example.com", { headers: async () => ({ Authorization: await token() }) });
//   const stop = live.watch("bank.v1.Account/Balance", "alice", {}, (reply, error) => show(reply ?? error));


// src/failure.js
var HIDDEN_MS = 3e4;
var FIRST_PAUSE_MS = 100;
var LONGEST_PAUSE_MS = 3e4;
var FINAL_CODES = [
  "invalid_argument",
  "not_found",
  "already_exists",
  "permission_denied",
  "failed_precondition",
  "out_of_range",
  "unimplemented",
  "data_loss",
  "unauthenticated"
];
var PASSING_CODES = ["canceled", "unknown", "deadline_exceeded", "resource_exhausted", "aborted", "internal", "unavailable"];
var SIZE_DETAIL = { type: "cajun.v1.ExceededLimit", value: "CAQ" };
function mayPass(failure) {
  return PASSING_CODES.includes(failure.code) && !isTooLarge(failure);
}
function isTooLarge({ outcome, details = [] }) {
  return outcome === "NOT_EXECUTED" && details.some(({ type, value }) => type === SIZE_DETAIL.type && value?.startsWith(SIZE_DETAIL.value));
}
function isRefusal(failure) {
  return ["invalid_argument", "permission_denied", "unauthenticated"].includes(failure.code);
}
function isExpiry(failure) {
  return failure?.code === "unauthenticated" && failure.outcome !== "ANSWERED" && failure.outcome !== "KEPT";
}
function isFailure(value) {
  return FINAL_CODES.includes(value?.code) || PASSING_CODES.includes(value?.code);
}
function asFailure(thrown) {
  const message = thrown instanceof Object && "message" in thrown ? String(thrown.message) : void 0;
  if (isFailure(thrown)) return { ...thrown, message: message ?? "" };
  return unavailable(message ?? String(thrown));
}
function unavailable(message) {
  return { code: "unavailable", message };
}
function forPage(failure, last) {
  return { ...failure, message: failure.message ?? "", details: failure.details ?? [], last };
}
function backoff(firstMs, round, jitter = Math.random()) {
  return jitter * Math.min(firstMs * 2 ** round, LONGEST_PAUSE_MS);
}

// src/link.js
var HEALTHY_MS = 3e3;
var SILENCE_MS = 35e3;
var MAX_WAITING = 256;
function timeLeft(deadline) {
  return Math.max(1, Math.ceil(deadline - Date.now()));
}

// src/page.js
var HEADER_PAUSES_MS = [0, 250, 500, 1e3, 2e3];
function guard(callback, ...values) {
  const report = globalThis.reportError ?? console.error;
  try {
    const result = callback(...values);
    if (result instanceof Promise) result.catch(report);
  } catch (error) {
    report(error);
  }
}
function withPauses(headers) {
  let failed;
  return async () => {
    if (failed && Date.now() - failed.at < HEADER_PAUSES_MS[failed.round]) throw failed.error;
    try {
      const given = await headers();
      failed = void 0;
      return given;
    } catch (error) {
      const round = failed ? Math.min(failed.round + 1, HEADER_PAUSES_MS.length - 1) : 0;
      failed = { error, at: Date.now(), round };
      throw error;
    }
  };
}
async function askForHeaders(settings, signal, timeoutMs = SILENCE_MS) {
  let given;
  let timer;
  let giveUp = () => {
  };
  try {
    given = await new Promise((resolve, reject) => {
      giveUp = () => reject(unavailable("the function for the headers has not returned"));
      signal.throwIfAborted();
      signal.addEventListener("abort", giveUp);
      timer = setTimeout(giveUp, timeoutMs);
      Promise.resolve(settings.headers()).then(resolve, reject);
    });
  } catch (error) {
    throw asFailure(error);
  } finally {
    clearTimeout(timer);
    signal.removeEventListener("abort", giveUp);
  }
  return toHeaders(given);
}
function toHeaders(given) {
  try {
    return new Headers(given);
  } catch {
    throw { code: "invalid_argument", message: "a header has a character that HTTP does not allow: encode it, for example with encodeURIComponent" };
  }
}

// src/call.js
var LONGEST_TIMEOUT_MS = 2e9;
var Call = class {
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
    const isValidTimeout = timeoutMs === void 0 || timeoutMs > 0 && timeoutMs <= LONGEST_TIMEOUT_MS;
    if (!isValidTimeout) throw new TypeError(`timeoutMs must be from 1 to ${LONGEST_TIMEOUT_MS}`);
    const isValidKey = idempotencyKey === void 0 || typeof idempotencyKey === "string" && isUnicode(idempotencyKey);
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
};
function isUnicode(text) {
  return !/\p{Surrogate}/u.test(text);
}

// src/protocol.js
var WATCH_PATH = "/cajun.watch.v1.WatchService/Watch";
var SOCKET_PATH = "/cajun/socket";
var RENEW_QUERY = "?renew";
var PREFIX_BYTES = 5;
var END_FLAG = 2;
var CONTENT_TOO_LARGE = 413;
var CODE_OF_STATUS = {
  400: "internal",
  401: "unauthenticated",
  403: "permission_denied",
  404: "unimplemented",
  429: "unavailable",
  502: "unavailable",
  503: "unavailable",
  504: "unavailable"
};
function openStream(url, headers, json, signal) {
  const text = new TextEncoder().encode(json);
  const body = new Uint8Array(PREFIX_BYTES + text.length);
  new DataView(body.buffer).setUint32(1, text.length);
  body.set(text, PREFIX_BYTES);
  headers.set("Content-Type", "application/connect+json");
  return fetch(url, { method: "POST", headers, body, signal });
}
async function failureOf(response) {
  const body = await response.json().catch(() => void 0);
  if (isFailure(body)) return withStatus(body, response.headers);
  if (response.status === CONTENT_TOO_LARGE) {
    const message = "the request is too large for a proxy: send less, or raise the proxy's limit, such as client_max_body_size of nginx";
    return { code: "resource_exhausted", message, outcome: "NOT_EXECUTED", details: [{ ...SIZE_DETAIL }] };
  }
  return { code: CODE_OF_STATUS[response.status] ?? "unknown", message: `the gateway or a proxy has answered with the status ${response.status}` };
}
function withStatus(failure, headers) {
  const outcome = (
    /** @type {Failure["outcome"] | null} */
    headers.get("Cajun-Outcome")
  );
  const retryAfter = Number(headers.get("Retry-After"));
  return { ...failure, ...outcome && { outcome }, ...retryAfter > 0 && { retryAfter } };
}
async function readStream(response, onMessage, onBytes = () => {
}) {
  if (!response.ok || !response.body) {
    const failure = await failureOf(response);
    if (failure.outcome) return failure;
    throw failure;
  }
  const read = byteReader(response.body, onBytes);
  for (; ; ) {
    const prefix = await read(PREFIX_BYTES);
    if (prefix[0] !== 0 && prefix[0] !== END_FLAG) throw unavailable("the answer is not from a gateway");
    const bytes = await read(new DataView(prefix.buffer).getUint32(1));
    const message = JSON.parse(new TextDecoder().decode(bytes));
    if (prefix[0] === END_FLAG) {
      const trailers = new Headers(Object.entries(message.metadata ?? {}));
      return message.error && withStatus(withStatus(message.error, trailers), response.headers);
    }
    onMessage(message);
  }
}
function byteReader(body, onBytes) {
  const reader = body.getReader();
  let rest = new Uint8Array(0);
  return async (size) => {
    const bytes = new Uint8Array(size);
    let filled = 0;
    while (filled < size) {
      if (rest.length === 0) {
        const { value, done } = await reader.read();
        if (done) throw unavailable("the connection has ended");
        onBytes();
        rest = value;
      }
      const part = rest.subarray(0, size - filled);
      bytes.set(part, filled);
      filled += part.length;
      rest = rest.subarray(part.length);
    }
    return bytes;
  };
}
async function probe(settings, gateway, signal) {
  const headers = await askForHeaders(settings, signal);
  const response = await openStream(gateway + WATCH_PATH, headers, '{"watches":[{}]}', signal);
  const failure = await readStream(response, () => {
  });
  if (failure?.code === "unavailable") throw failure;
}
async function askWhyNoSocket(gateway, signal) {
  const failure = await fetch(gateway + SOCKET_PATH, { cache: "no-store", signal }).then(failureOf, () => void 0);
  const isPassing = failure?.code === "unavailable" || failure?.code === "resource_exhausted";
  return isPassing && failure.outcome ? { code: failure.code, message: failure.message } : void 0;
}

// src/seat.js
var SEATS = 4;
var TELL_MS = 1e3;
var VISIBLE_RANK = 2 ** 50;
var Seat = class {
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
  #rivals = /* @__PURE__ */ new Map();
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
      return;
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
    this.#channel = void 0;
    this.#origin = void 0;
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
    this.#channel?.postMessage({ id: this.#id, rank: this.isFrozen ? void 0 : this.#rank(), isNew });
  }
  /** @param {{ id: number, rank?: number, isNew?: boolean }} message */
  #hear({ id, rank, isNew }) {
    if (rank === void 0) this.#rivals.delete(id);
    else this.#rivals.set(id, { rank, heardAt: Date.now() });
    if (isNew) this.#tell(false);
    this.#onChange();
  }
};
function limitedOrigin(gateway) {
  if (!globalThis.document || !globalThis.BroadcastChannel) return void 0;
  try {
    const { origin, protocol } = new URL(`${gateway}/`, document.baseURI);
    const entries = (
      /** @type {PerformanceResourceTiming[]} */
      performance.getEntries()
    );
    const shown = entries.findLast((entry) => entry.nextHopProtocol && entry.name.startsWith(`${origin}/`));
    const isLimited = protocol === "http:" || shown?.nextHopProtocol.startsWith("http/1");
    return isLimited ? origin : void 0;
  } catch {
    return void 0;
  }
}

// src/watch_group.js
var GATHER_MS = 10;
var POLL_MS = 1e3;
var BUSY_POLL_MS = 100;
var WatchGroup = class {
  #settings;
  #gateway;
  #capacity;
  #events;
  /** @type {Map<number, Opening>} */
  #watches = /* @__PURE__ */ new Map();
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
    const size = ({ method, key, json }) => method.length + key.length + json.length;
    const [largest] = this.#sent.toSorted((a, b) => size(b) - size(a));
    this.#openAfter(GATHER_MS);
    return this.#drop(largest.id) ? largest : void 0;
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
    const mustClose = this.#request !== void 0 && (this.#seat.isFrozen || !this.#isPoll);
    const mustChange = this.#seat.mayStay() ? this.#isResting : mustClose;
    if (mustChange) this.#openAfter(GATHER_MS);
  }
  #abort() {
    this.#request?.abort();
    this.#request = void 0;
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
    this.#nextRequest = void 0;
    this.#isAnswered = false;
    this.#isResting = false;
    this.#seat.take(this.#gateway);
    this.#isPoll = !this.#seat.mayStay();
    const { signal } = this.#request;
    const failure = await this.#serve(signal).catch(asFailure);
    if (signal.aborted) return;
    if (!failure && this.#isChanged) this.#openAfter(GATHER_MS);
    else this.#events.failed(failure ?? unavailable("the gateway has ended the stream"));
  }
  /**
   * Makes one request, and returns the gateway's error.
   * @param {AbortSignal} signal
   */
  async #serve(signal) {
    const headers = await askForHeaders(this.#settings, signal);
    signal.throwIfAborted();
    const watches = [...this.#watches.values()].sort((a, b) => Number(Boolean(a.tag)) - Number(Boolean(b.tag)));
    const asked = watches.map(({ method, key, json, tag, resend }) => ({ method, key, json, tag, resend: resend || this.#isPoll }));
    this.#sent = watches;
    this.#isChanged = false;
    this.#expectBytes(signal);
    const response = await openStream(this.#gateway + WATCH_PATH, headers, JSON.stringify({ watches: asked }), signal);
    const unanswered = new Set(watches);
    let hasNews = false;
    const onMessage = ({ updates = [] }) => {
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
    const reply = error ? void 0 : JSON.parse(json ?? "{}");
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
};

// src/http_link.js
var WATCHES_PER_GROUP = 256;
var HttpLink = class {
  answersSends = true;
  #settings;
  #gateway;
  #events;
  #life = new AbortController();
  /** @type {Map<number, Task>} */
  #tasks = /* @__PURE__ */ new Map();
  /**
   * The tasks that wait for each actor. The first one is under way.
   * @type {Map<string, Task[]>}
   */
  #lanes = /* @__PURE__ */ new Map();
  /** @type {Set<WatchGroup>} */
  #groups = /* @__PURE__ */ new Set();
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
    const remains = /* @__PURE__ */ new Map();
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
      closed: () => this.#groups.delete(group)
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
        const response2 = await openStream(url + RENEW_QUERY, headers, opening.json, signal);
        this.#follow(task, response2);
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
      ...idempotencyKey !== void 0 && { "idempotency-key": idempotencyKey },
      ...deadline && { "connect-timeout-ms": String(timeLeft(deadline)) }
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
    this.#hasDelivered ||= frame.reply !== void 0;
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
      this.#checking = void 0;
    }
  }
};

// src/socket_link.js
var RENEW_MS = 1e4;
var ANSWER_PAUSE_MS = 1e3;
var ANSWER_ATTEMPTS = 30;
var HEARING_MS = 1e3;
var NORMAL_CLOSE = 1e3;
var ABANDONED = 4999;
var CODE_OF_CLOSE = { 1008: "invalid_argument", 1009: "resource_exhausted", 1013: "resource_exhausted", 4e3: "internal", 4002: "resource_exhausted" };
var SocketLink = class {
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
    const head = JSON.stringify({ type, id: isSend ? void 0 : id, method, key, ...fields });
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
    return /* @__PURE__ */ new Map();
  }
  /**
   * Sends the page's headers if they have changed. It returns false if the page has none to give: the old ones then stay.
   * @returns {Promise<boolean>}
   */
  renew() {
    this.#renewal ??= this.#sendHeaders().finally(() => {
      this.#renewal = void 0;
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
      socket.onerror = () => {
      };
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
    else if (frame.id !== void 0 || frame.error) this.#events.frame(frame);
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
};
function parseFrame(data) {
  try {
    const frame = JSON.parse(data);
    return frame instanceof Object ? frame : void 0;
  } catch {
    return void 0;
  }
}

// src/states.js
var LEAVE = { hide: "hidden", close: "closed" };
var STAY_ON_HTTP = { socketFailed: "http", socketLost: "http", closing: "http", httpLost: "waiting", ...LEAVE };
var STATES = {
  // The page needs no link.
  idle: { holds: [], on: { needSocket: "opening", needHttp: "plain", ...LEAVE } },
  // A socket waits for the gateway's first frame.
  opening: { holds: ["socket"], on: { ready: "socket", socketFailed: "probing", ...LEAVE } },
  // Ordinary requests find out whether something blocks only sockets. The gateway may just have come back, so that has to happen twice.
  // A gateway that itself refuses sockets for now counts as unreachable.
  probing: { holds: [], on: { reachable: "opening", blocked: "http", unreachable: "waiting", timeout: "waiting", ...LEAVE } },
  socket: { holds: ["socket"], uses: "socket", on: { closing: "closing", socketFailed: "probing", socketLost: "waiting", ...LEAVE } },
  // A planned close. New calls wait for the next link, so that they overtake none.
  closing: { holds: ["socket"], on: { socketFailed: "waiting", socketLost: "waiting", ...LEAVE } },
  // The fallback, until it is time to try a socket again.
  http: { holds: ["http"], uses: "http", on: { timeout: "trying", httpLost: "waiting", ...LEAVE } },
  trying: { holds: ["http", "socket"], uses: "http", on: { ready: "proving", ...STAY_ON_HTTP } },
  // The new socket has to last for a while, because each change of the link interrupts the streams.
  proving: { holds: ["http", "socket"], uses: "http", on: { timeout: "switching", ...STAY_ON_HTTP } },
  // New calls wait a moment for those over HTTP, so that they overtake none.
  switching: { holds: ["http", "socket"], on: { quiet: "socket", timeout: "socket", ...STAY_ON_HTTP } },
  // The page has not asked for a socket.
  plain: { holds: ["http"], uses: "http", on: { httpLost: "waiting", ...LEAVE } },
  // The pause before the next attempt, which goes to the next gateway.
  waiting: { holds: [], on: { timeout: "idle", ...LEAVE } },
  // A browser can keep a page that the user has left in its back/forward cache. With an open link, its streams would not end.
  hidden: { holds: [], on: { show: "idle", close: "closed" } },
  closed: { holds: [], on: {} }
};

// src/connection.js
var FIRST_PLAIN_PAUSE_MS = 1e3;
var STRIKES = 2;
var OPENING_MS = 4e3;
var REFUSAL_MS = 400;
var FIRST_TRIAL_MS = 2e3;
var LONGEST_TRIAL_MS = 3e4;
var SWITCHING_MS = 1e3;
var NO_SOCKET = "cajun: no WebSocket could be opened, so calls use HTTP for now, and their order is not guaranteed. The gateway needs gateway.WithSocket(), a proxy must pass WebSockets on, and a page from another origin must have no cookies for the gateway but those of gateway.WithIgnoredCookies. The reason: ";
var Connection = class {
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
    if (!socket || socket !== this.link) return "connection";
    const hasHeaders = await socket.renew();
    if (socket !== this.link) return "connection";
    if (!hasHeaders) return "nothing";
    if (socket.hasNewHeadersSince(sentAt) && !needsConnection) return "headers";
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
    const links = [];
    if (this.#socket && !holds.includes("socket")) {
      if (this.#socket.isHealthy()) {
        this.#strikes = 0;
        this.#trials = 0;
        this.#hasWarned = false;
      }
      links.push(this.#socket);
      this.#socket = void 0;
    }
    if (this.#http && !holds.includes("http")) {
      links.push(this.#http);
      this.#http = void 0;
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
      ended: (reason) => this.#dispatch(socket.isHealthy() ? "socketLost" : "socketFailed", reason)
    });
    this.#socket = socket;
  }
  #openHttp() {
    this.#http ??= new HttpLink(this.#settings, this.#url(), {
      answered: () => this.#owner.online(),
      frame: (frame) => this.#owner.frame(frame),
      quiet: () => this.#dispatch("quiet"),
      ended: (reason) => this.#dispatch("httpLost", reason)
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
};
function within(ms, promise) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(void 0), ms);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

// src/subscription.js
var LAST_ROUND_WITH_EVENTS = 4;
var Subscription = class {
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
  constructor(type, target, callback, onEnd = () => {
  }) {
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
    const isRenewal = this.renewal !== "nothing";
    return { ...this.#target, type: this.#type, id, tag: this.#tag, resend: this.#isWarned || isRenewal, isRenewal };
  }
  /** Follows the sending of an opening. A call that the callback makes now reaches the actor after it, so it sees all that was missed. */
  opened() {
    this.#openedAt = Date.now();
    this.#hasResult = false;
    if (!this.#interruption) return;
    this.#isWarned = false;
    guard(this.#callback, void 0, { ...forPage(this.#interruption, false), missed: true });
  }
  /**
   * Takes a result or an event.
   * @param {Frame} frame
   */
  deliver({ reply, error, tag }) {
    const isKnown = tag !== void 0 && tag === this.#tag && !this.#isWarned;
    this.#tag = tag ?? this.#tag;
    this.#isWarned = false;
    this.#hasResult = true;
    this.#failedAt = Infinity;
    this.renewal = "nothing";
    if (isKnown) return;
    const restarted = error?.details?.some(({ type }) => type === "cajun.watch.v1.LogRestarted");
    guard(this.#callback, reply, error && { ...forPage(error, false), ...restarted && { restarted } });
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
      const isVerdictOnWatch = tag !== void 0;
      return isForeign || mayPass(error) && !isVerdictOnWatch ? "pause" : "end";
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
    return (failure.retryAfter ?? 0) * 1e3 + backoff(FIRST_PAUSE_MS, round, jitter);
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
    guard(this.#callback, void 0, forPage(failure, false));
  }
  /** @param {Failure} [failure] */
  end(failure) {
    if (failure) guard(this.#callback, void 0, forPage(failure, true));
    else guard(this.#onEnd);
  }
};

// src/session.js
var MAX_OPEN = 768;
var FULL = { code: "resource_exhausted", message: `${MAX_OPEN} calls, streams and watches are open` };
var WAIT_MS = 1e4;
var LATE_MS = 1e3;
var Session = class {
  #settings;
  #connection;
  /**
   * The operations that have not ended, in the order in which the page has made them.
   * @type {Map<Operation, Place>}
   */
  #places = /* @__PURE__ */ new Map();
  /** @type {Set<Operation>} */
  #queued = /* @__PURE__ */ new Set();
  /** @type {Map<number, Operation>} */
  #sent = /* @__PURE__ */ new Map();
  #lastId = 0;
  /** @type {{ since: number, reason: Failure } | undefined} */
  #outage;
  #isClosed = false;
  /** @param {Settings} settings */
  constructor(settings) {
    this.#settings = settings;
    this.#connection = new Connection(settings, {
      needsLink: () => this.#queued.size > 0 || this.#outage !== void 0,
      linkReady: () => this.#flush(),
      linkEnded: (link, remains, reason) => this.#linkEnded(link, remains, reason),
      frame: (frame) => this.#receive(frame),
      online: () => this.#online(),
      offline: (reason) => this.#offline(reason),
      closed: () => this.#cancelCalls()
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
    this.#move(op, { is: "queued", timer: this.#connection.link ? void 0 : this.#limitWait(op) });
    this.#connection.need();
    this.#flush();
  }
  /**
   * Without a timeout, a call outlasts a planned close, which can wait for a slow call.
   * @param {Operation} op
   * @returns {Timer | undefined}
   */
  #limitWait(op) {
    if (op instanceof Subscription) return void 0;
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
    const deadline = op instanceof Call ? op.deadline : void 0;
    const isFull = this.#settings.wantsSocket && this.#sent.size >= MAX_OPEN;
    if (isFull && op instanceof Subscription && op.hasBegun) return this.#pause(op, FULL);
    if (isFull) return this.#refuse(op, FULL.code, FULL.message);
    if (deadline && deadline <= Date.now()) return this.#refuse(op, "deadline_exceeded", "the deadline passed before the call was sent");
    this.#lastId++;
    const id = this.#lastId;
    if (op instanceof Call && op.isSend && !link.answersSends) {
      this.#move(op);
    } else {
      const timer = deadline ? setTimeout(() => this.#giveUp(op, link.hasSent(id)), timeLeft(deadline) + LATE_MS) : void 0;
      this.#move(op, { is: "sent", id, link, at: Date.now(), timer });
    }
    link.send(op.opening(id));
    if (op instanceof Call) return;
    if (this.#outage && !op.hasBegun) op.delay(this.#outage.reason);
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
    if (id === void 0) {
      if (isExpiry(error)) this.#connection.renew(Date.now() - RENEW_MS, false);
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
    if (isExpiry(error)) await this.#connection.renew(sentAt, false);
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
    const lost = [];
    for (const [op, place] of this.#places) {
      const isOnLink = place.is === "sent" && place.link === link;
      const fate = isOnLink ? remains.get(place.id) ?? "lost" : void 0;
      if (isOnLink && op instanceof Subscription) op.interrupt(reason);
      if (op instanceof Call && fate === "lost") {
        this.#move(op);
        lost.push(op);
      } else if (place.is === "queued") {
        this.#queued.delete(op);
        this.#queued.add(op);
      } else if (place.is === "paused" || isOnLink && fate !== "running") {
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
    this.#outage = void 0;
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
};

// src/index.js
export function connect(baseUrl = "", options = {}) {
  const { headers = {}, onStatus = () => {
  }, onError = console.error, socket = false } = options;
  const gateways = [baseUrl].flat().map((url) => String(url).replace(/\/+$/, ""));
  if (gateways.length === 0) throw new TypeError("connect needs the URL of at least one gateway");
  let status = "";
  const settings = {
    gateways,
    wantsSocket: socket,
    headers: typeof headers === "function" ? withPauses(headers) : () => headers,
    onError,
    onStatus(now, reason) {
      if (now === status) return;
      status = now;
      guard(onStatus, now, reason);
    }
  };
  let session;
  function begin(op) {
    session ??= new Session(settings);
    return session.add(op);
  }
  const live = {
    watch: (method, key, request, callback) => begin(new Subscription("watch", targetOf("watch", method, key, request, callback), callback)),
    close() {
      const closing = session;
      session = void 0;
      closing?.close();
    }
  };
  if (!socket) return { ...live, call: needSocket, send: needSocket, stream: needSocket };
  const liveSocket = {
    ...live,
    call: (method, key, request, callOptions) => new Promise((resolve, reject) => {
      const target = targetOf("call", method, key, request, resolve);
      begin(new Call("call", target, callOptions, (reply, error) => error ? reject(error) : resolve(reply)));
    }),
    send(method, key, request, callOptions) {
      const target = targetOf("call", method, key, request, onError);
      begin(new Call("send", target, callOptions, (_, error) => error && onError({ ...error, method, key })));
    },
    stream(method, key, request, callback, { onEnd } = {}) {
      return begin(new Subscription("stream", targetOf("stream", method, key, request, callback), callback, onEnd));
    }
  };
  return liveSocket;
}
function needSocket() {
  throw new TypeError("call, send and stream need a socket: use connect(url, { socket: true })");
}
function targetOf(type, method, key, request, callback) {
  if (typeof method !== "string" || typeof key !== "string" || typeof callback !== "function") {
    throw new TypeError(`call ${type}("package.Service/Method", key, request${type === "call" ? "" : ", callback"}), with a string as the key`);
  }
  if (!isUnicode(method) || !isUnicode(key)) throw new TypeError("the key is not valid Unicode");
  const json = JSON.stringify(request ?? {});
  if (json === void 0) throw new TypeError("the request must be an object");
  return { method, key, json };
}
