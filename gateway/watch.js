// Watches methods of actors. Each gateway serves this module at /cajun/watch.js, and its types at /cajun/watch.d.ts.
//
//   const live = connect("https://api.example.com", { headers: async () => ({ Authorization: await token() }) });
//   const stop = live.watch("bank.v1.Account/Balance", "alice", {}, (reply, error) => show(reply ?? error));
//
// The watches share streams of cajun.watch.v1.WatchService. To add or remove one, and after a failure, the script opens the stream again
// with the tag of the last update of each watch. A tag changes only together with a call of the callback, so no page is lost or repeated.
//
// Over HTTP/1.1, all tabs of a browser share six connections to a gateway. So only some streams stay open. The others poll: they close
// when each watch has its result, and open again after a pause.

const WATCHES_PER_STREAM = 256;
const SILENCE_MS = 35_000; // the gateway sends a heartbeat every 15 s
const FIRST_PAUSE_MS = 1000, LONGEST_PAUSE_MS = 30_000;
const GATHER_MS = 10; // watches that begin together open their stream once
const HIDDEN_MS = 30_000; // failures that may pass are hidden from the watches for so long, like those of nodes
const REFUSALS = ["invalid_argument", "permission_denied", "unauthenticated"];
const HEALTHY_MS = 3000; // after a stream that has lasted so long, the pauses begin anew
const OPEN_STREAMS = 4; // over HTTP/1.1; two connections are left for calls and polls
const POLL_MS = 1000, BUSY_POLL_MS = 100; // the pause after a poll without and with a new result
const CODES = ["canceled", "unknown", "invalid_argument", "deadline_exceeded", "not_found", "already_exists", "permission_denied",
  "resource_exhausted", "failed_precondition", "aborted", "out_of_range", "unimplemented", "internal", "unavailable", "data_loss", "unauthenticated"];
// The Connect protocol gives these codes to an answer without one, such as that of a proxy.
const CODE_OF_STATUS = { 400: "internal", 401: "unauthenticated", 403: "permission_denied", 404: "unimplemented", 429: "unavailable",
  502: "unavailable", 503: "unavailable", 504: "unavailable" };

export function connect(baseUrl = "", { headers = () => ({}), onStatus = () => {} } = {}) {
  const gateways = [baseUrl].flat().map((url) => String(url).replace(/\/+$/, ""));
  if (gateways.length === 0) throw new TypeError("connect needs the URL of at least one gateway");
  const streams = new Set();
  let status;
  const client = {
    gateways, headers: typeof headers === "function" ? headers : () => headers, current: 0,
    report(error) {
      const now = [...streams].some((s) => s.failed) ? "offline" : "online";
      if (now !== status) guard(onStatus, (status = now), error);
    },
    forget: (stream) => streams.delete(stream),
  };
  return {
    watch(method, key, request, callback) {
      if (typeof method !== "string" || typeof key !== "string" || typeof callback !== "function") {
        throw new TypeError('call watch("package.Service/Method", key, request, callback), with a string as the key');
      }
      if (/\p{Surrogate}/u.test(method + key)) throw new TypeError("the key is not valid Unicode"); // it would spoil the whole stream
      const watch = { method, key, json: JSON.stringify(request ?? {}), tag: "", callback, renewed: false, resend: false };
      const stream = [...streams].find((s) => s.watches.size < WATCHES_PER_STREAM) ?? new Stream(client);
      streams.add(stream);
      stream.add(watch);
      return () => stream.remove(watch);
    },
    close() {
      for (const stream of streams) for (const watch of stream.watches) stream.remove(watch);
    },
  };
}

// A Stream keeps one request open for its watches.
class Stream {
  watches = new Set();
  failed = false;
  #client;
  #request; // the AbortController of the open request
  #isAnswered = false;
  #isChanged = false; // the open request has other watches
  #next; // the timer for the next request
  #silence; // the timer for a missing heartbeat
  #failures = 0;
  #failedAt; // when the failures in a row began
  #seat = new Seat(() => this.#follow());
  #isPoll = false; // the request has asked for the results of all watches, and still lacks some
  #isResting = false; // between two polls

  constructor(client) {
    this.#client = client;
  }

  add(watch) {
    this.watches.add(watch);
    this.#change();
  }

  remove(watch) {
    if (this.#drop(watch) && this.watches.size > 0) this.#change();
  }

  #drop(watch) {
    if (!this.watches.delete(watch)) return false;
    if (this.watches.size === 0) {
      this.#abort();
      clearTimeout(this.#next);
      this.#seat.leave();
      this.#client.forget(this);
    }
    return true;
  }

  // A request that has no answer yet stays open, so that frequent changes cannot keep all results away.
  #change() {
    this.#isChanged = true;
    if (this.#isResting) this.#openAfter(GATHER_MS);
    else if (!this.#request || this.#isAnswered) this.#next ??= setTimeout(() => this.#open(), GATHER_MS);
  }

  // follow begins or ends the polls after a change in another tab, or in this one. A frozen page runs no timer, so it opens no request.
  #follow() {
    const mustClose = this.#seat.isFrozen || !this.#isPoll;
    if (this.#seat.mayStay() ? this.#isResting : this.#request && mustClose) this.#openAfter(GATHER_MS);
  }

  #abort() {
    this.#request?.abort();
    this.#request = undefined;
    clearTimeout(this.#silence);
  }

  #openAfter(pause) {
    this.#abort();
    clearTimeout(this.#next);
    this.#isResting = false;
    this.#next = setTimeout(() => this.#open(), pause);
  }

  async #open() {
    this.#abort();
    const request = (this.#request = new AbortController()), client = this.#client, gateway = client.current;
    this.#next = undefined;
    this.#isAnswered = this.#isResting = false;
    this.#seat.take(client.gateways[gateway]);
    this.#isPoll = !this.#seat.mayStay();
    let answeredAt = Infinity, hasNews = false;
    const fail = (error) => {
      if (request.signal.aborted) return;
      if (Date.now() - answeredAt > HEALTHY_MS) this.#failures = 0;
      if (client.current === gateway) client.current = (gateway + 1) % client.gateways.length;
      const round = Math.floor(this.#failures++ / client.gateways.length);
      this.#openAfter(Math.random() * Math.min(FIRST_PAUSE_MS * 2 ** round, LONGEST_PAUSE_MS));
      this.#failed(error?.code && typeof error.code === "string" ? error : { code: "unavailable", message: String(error?.message ?? error) });
    };
    const failAfterSilence = (reason = "the gateway has sent no heartbeat") => {
      clearTimeout(this.#silence);
      this.#silence = setTimeout(fail, SILENCE_MS, reason);
    };
    try {
      failAfterSilence("the function for the headers has not returned");
      const headers = streamHeaders(await client.headers());
      if (request.signal.aborted) return;
      failAfterSilence();
      const watches = [...this.watches].sort((a, b) => Boolean(a.tag) - Boolean(b.tag)); // the gateway begins them in this order
      this.#isChanged = false;
      // Only a result shows that renewed headers work, so the gateway also has to send one that has not changed.
      // A poll needs that to know when it is complete.
      const body = envelope({ watches: watches.map(({ method, key, json, tag, resend, renewed }) =>
        ({ method, key, json, tag, resend: resend || renewed || this.#isPoll })) });
      const unanswered = new Set(watches);
      const response = await fetch(client.gateways[gateway] + "/cajun.watch.v1.WatchService/Watch", {
        method: "POST", headers, body, signal: request.signal,
      });
      for await (const { updates = [] } of messages(response, () => request.signal.aborted || failAfterSilence())) {
        if (request.signal.aborted) return;
        if (!this.#isAnswered) {
          answeredAt = Date.now();
          this.#answered();
        } else if (updates.length === 0) {
          for (const watch of watches) watch.renewed = false; // the headers have worked until the heartbeat
        }
        for (const update of updates) {
          const watch = watches[update.index ?? 0];
          unanswered.delete(watch);
          hasNews ||= update.tag !== watch.tag;
          if (!request.signal.aborted) this.#deliver(watch, update);
        }
        if (!request.signal.aborted) this.#goOn(unanswered.size === 0, hasNews);
      }
      fail("the gateway has ended the stream");
    } catch (error) {
      fail(error);
    }
  }

  // goOn closes the request after a message, if it may not stay open and each watch has had its result.
  #goOn(isComplete, hasNews) {
    this.#seat.renew();
    if (isComplete) this.#isPoll = false;
    if (!isComplete || this.#isChanged || this.#seat.mayStay()) return;
    this.#failures = 0;
    this.#openAfter(hasNews ? BUSY_POLL_MS : POLL_MS);
    this.#isResting = true;
  }

  // A watch that has got the error asks for its result again, although that may not have changed.
  #failed(error) {
    if (!this.failed) this.#failedAt = Date.now();
    this.failed = true;
    this.#client.report(error);
    if (!REFUSALS.includes(error.code) && Date.now() - this.#failedAt < HIDDEN_MS) return;
    for (const watch of [...this.watches]) {
      if (watch.resend || !this.watches.has(watch)) continue;
      watch.resend = true;
      guard(watch.callback, undefined, { message: "", details: [], ...error, last: false });
    }
  }

  #answered() {
    this.#isAnswered = true;
    if (this.#isChanged) this.#change();
    this.failed = false;
    this.#client.report();
  }

  #deliver(watch, { json, error, tag, last }) {
    if (!this.watches.has(watch)) return;
    if (error?.code !== "unauthenticated") {
      watch.renewed = false;
    } else if (!watch.renewed) { // the token may have expired
      for (const each of this.watches) each.renewed = true;
      this.#openAfter(0);
      return;
    }
    const reply = error ? undefined : JSON.parse(json);
    if (!error) this.#failures = 0;
    if (tag === watch.tag && !watch.resend && !last) return; // the callback has had this result before the headers were renewed
    watch.tag = tag;
    watch.resend = false;
    if (last) this.#drop(watch);
    if (error?.details?.some((detail) => detail.type === "cajun.watch.v1.LogRestarted")) error.restarted = true;
    guard(watch.callback, reply, error && { message: "", details: [], ...error, last: Boolean(last) });
  }
}

// A Seat tells whether a stream may stay open. The streams of all tabs tell each other their gateway and their rank, and nothing else.
// Visible tabs rank first, and then those that were used last. Unlike Web Locks, a BroadcastChannel also works without TLS.
class Seat {
  isFrozen = false;
  #onChange;
  #id = Math.random();
  #usedAt = Date.now();
  #origin; // of a gateway with HTTP/1.1. Without one, the stream has no rivals.
  #channel;
  #rivals = new Map(); // by ID
  #toldAt = 0;
  #listening;

  constructor(onChange) {
    this.#onChange = onChange;
  }

  // take is called before each request.
  take(gateway) {
    const origin = limitedOrigin(gateway);
    if (origin === this.#origin) return this.renew();
    this.leave();
    if (!(this.#origin = origin)) return;
    try {
      this.#channel = new BroadcastChannel("cajun.watch.v1 " + origin);
    } catch {
      return; // a browser may forbid it, for example in a frame without storage. The stream then stays open.
    }
    this.#channel.onmessage = ({ data }) => this.#hear(data);
    const { signal } = (this.#listening = new AbortController());
    const on = (target, type, isFrozen) => target.addEventListener(type, () => {
      const isBack = this.isFrozen && isFrozen === false;
      this.isFrozen = isFrozen ?? this.isFrozen;
      if (!document.hidden) this.#usedAt = Date.now();
      this.#tell(isBack);
      this.#onChange();
    }, { signal });
    on(window, "focus");
    on(document, "visibilitychange");
    on(window, "pagehide", true);
    on(document, "freeze", true);
    on(window, "pageshow", false);
    on(document, "resume", false);
    this.#tell(true);
  }

  // renew shows the others that the tab has not crashed. The heartbeats of the gateway call it, because hidden tabs have slow timers.
  renew() {
    if (Date.now() - this.#toldAt >= POLL_MS) this.#tell();
  }

  leave() {
    this.#channel?.postMessage({ id: this.#id });
    this.#channel?.close();
    this.#listening?.abort();
    this.#rivals.clear();
    this.#channel = this.#origin = undefined;
    this.isFrozen = false;
  }

  mayStay() {
    if (!this.#channel) return true;
    let ahead = 0;
    for (const [id, { rank, heardAt }] of this.#rivals) {
      if (Date.now() - heardAt > SILENCE_MS) this.#rivals.delete(id);
      else if ((rank - this.#rank() || id - this.#id) > 0) ahead++;
    }
    return !this.isFrozen && ahead < OPEN_STREAMS;
  }

  #rank() {
    return this.#usedAt + (document.hidden ? 0 : 2 ** 50); // later than any time
  }

  // A message without a rank gives the seat up. With isNew, it asks the others for their ranks.
  #tell(isNew = false) {
    this.#toldAt = Date.now();
    this.#channel?.postMessage({ id: this.#id, rank: this.isFrozen ? undefined : this.#rank(), isNew });
  }

  #hear({ id, rank, isNew }) {
    if (rank === undefined) this.#rivals.delete(id);
    else this.#rivals.set(id, { rank, heardAt: Date.now() });
    if (isNew) this.#tell();
    this.#onChange();
  }
}

// limitedOrigin returns the origin of a gateway that a page reaches over HTTP/1.1. Browsers use later versions only with TLS.
function limitedOrigin(gateway) {
  if (!globalThis.document || !globalThis.BroadcastChannel) return;
  try {
    const { origin, protocol } = new URL(gateway + "/", document.baseURI);
    const shown = performance.getEntries().findLast((entry) => entry.nextHopProtocol && entry.name.startsWith(origin + "/"));
    if (protocol === "http:" || shown?.nextHopProtocol.startsWith("http/1")) return origin;
  } catch {
    // fetch reports an invalid URL
  }
}

// guard calls a function of the page. What that throws goes to the console, and not to the other watches.
function guard(callback, ...values) {
  const report = globalThis.reportError ?? console.error;
  try {
    callback(...values)?.catch?.(report);
  } catch (error) {
    report(error);
  }
}

// streamHeaders adds the type of a stream to the page's headers. Its error does not quote them, because they may contain a token.
function streamHeaders(given) {
  try {
    const headers = new Headers(given);
    headers.set("Content-Type", "application/connect+json");
    return headers;
  } catch {
    throw { code: "invalid_argument", message: "a header has a character that HTTP does not allow: encode it, for example with encodeURIComponent" };
  }
}

// envelope returns a message of a Connect stream: a byte of flags, the size, and the JSON.
function envelope(message) {
  const text = new TextEncoder().encode(JSON.stringify(message)), bytes = new Uint8Array(5 + text.length);
  new DataView(bytes.buffer).setUint32(1, text.length);
  bytes.set(text, 5);
  return bytes;
}

// refusalOf returns the error of an answer that is no stream. A proxy answers with HTML, or with JSON of its own.
async function refusalOf(response) {
  const body = await response.json().catch(() => undefined);
  if (CODES.includes(body?.code)) return body;
  return { code: CODE_OF_STATUS[response.status] ?? "unknown", message: `the gateway or a proxy has answered with the status ${response.status}` };
}

// messages reads the messages of a Connect stream, and throws its error. It calls onBytes whenever bytes arrive.
async function* messages(response, onBytes) {
  if (!response.ok) throw await refusalOf(response);
  const reader = response.body.getReader();
  let rest = new Uint8Array(0);
  const read = async (size) => {
    const bytes = new Uint8Array(size);
    for (let filled = 0; filled < size; ) {
      if (rest.length === 0) {
        const { value, done } = await reader.read();
        if (done) throw "the connection has ended";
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
  for (;;) {
    const prefix = await read(5), END = 2;
    if (prefix[0] !== 0 && prefix[0] !== END) throw "the answer is not from a gateway";
    const message = JSON.parse(new TextDecoder().decode(await read(new DataView(prefix.buffer).getUint32(1))));
    if (prefix[0] === END) {
      if (message.error) throw message.error;
      return;
    }
    yield message;
  }
}
