// Watches methods of actors. Each gateway serves this module at /cajun/watch.js, and its types at /cajun/watch.d.ts.
//
//   const live = connect("https://api.example.com", { headers: async () => ({ Authorization: await token() }) });
//   const stop = live.watch("bank.v1.Account/Balance", "alice", {}, (reply, error) => show(reply ?? error));
//
// With { socket: true }, one WebSocket carries the watches, and also calls and streams (see Session). Otherwise:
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
const CODE_OF_CLOSE = { 1008: "invalid_argument", 1009: "resource_exhausted", 1013: "resource_exhausted", 4000: "internal", 4002: "resource_exhausted" };
const ABANDONED = 4999; // any close code but the normal ones
const MAX_WAITING = 256; // calls that wait for a connection; a gateway queues as many for one actor
const MAX_OPEN = 768; // on one socket; the gateway's limit also counts the calls of send
const WAIT_MS = 10_000; // how long a call without a timeout waits for a connection
const LATE_MS = 1000; // after its deadline, a call still waits for the gateway's error, which has the exact outcome
const FIRST_RETRY_MS = 100; // of a socket and of a stream on it
const RENEW_MS = 10_000; // a socket asks for the headers again, so that it has a new token before the old one expires
const NO_SOCKET = "cajun: no WebSocket could be opened, so calls use HTTP, and their order is not guaranteed. The gateway needs gateway.WithSocket(), " +
  "a proxy must pass WebSockets on, and a page from another origin must have no cookies for the gateway.";
const PASSING = ["unavailable", "resource_exhausted", "deadline_exceeded", "aborted"];

export function connect(baseUrl = "", { headers = () => ({}), onStatus = () => {}, onError = console.error, socket = false } = {}) {
  const gateways = [baseUrl].flat().map((url) => String(url).replace(/\/+$/, ""));
  if (gateways.length === 0) throw new TypeError("connect needs the URL of at least one gateway");
  const streams = new Set();
  let status, session;
  const client = {
    gateways, headers: typeof headers === "function" ? headers : () => headers, current: 0, onError,
    report(error) {
      const now = session?.failed || [...streams].some((s) => s.failed) ? "offline" : "online";
      if (now !== status) guard(onStatus, (status = now), error);
    },
    forget: (stream) => streams.delete(stream),
    watchOverHttp(watch) {
      const stream = [...streams].find((s) => s.watches.size < WATCHES_PER_STREAM) ?? new Stream(client);
      streams.add(stream);
      stream.add(watch);
      return () => stream.remove(watch);
    },
  };
  const live = {
    watch(method, key, request, callback) {
      const watch = { ...operation("watch", method, key, request, callback), tag: "", resend: false };
      return socket ? begin(watch) : client.watchOverHttp(watch);
    },
    close() {
      session?.close();
      session = undefined;
      for (const stream of streams) for (const watch of stream.watches) stream.remove(watch);
    },
  };
  const begin = (op) => (session ??= new Session(client)).add(op);
  if (!socket) return live;
  return {
    ...live,
    call: (method, key, request, options) => new Promise((resolve, reject) => {
      const settle = (reply, error) => (error ? reject(error) : resolve(reply));
      begin({ ...operation("call", method, key, request, settle), ...callOptions(options) });
    }),
    send(method, key, request, options) {
      const report = (_, error) => error && onError({ ...error, method, key });
      begin({ ...operation("call", method, key, request, report), ...callOptions(options), isSend: true });
    },
    stream: (method, key, request, callback, { onEnd = () => {} } = {}) => begin({ ...operation("stream", method, key, request, callback), onEnd }),
  };
}

// operation returns a call, a stream or a watch. It throws for arguments that would spoil the connection that it shares with others.
function operation(type, method, key, request, callback) {
  if (typeof method !== "string" || typeof key !== "string" || typeof callback !== "function") {
    throw new TypeError(`call ${type}("package.Service/Method", key, request${type === "call" ? "" : ", callback"}), with a string as the key`);
  }
  if (/\p{Surrogate}/u.test(method + key)) throw new TypeError("the key is not valid Unicode");
  const json = JSON.stringify(request ?? {});
  if (json === undefined) throw new TypeError("the request must be an object");
  return { type, method, key, json, callback, renewed: false, failures: 0 };
}

function callOptions({ timeoutMs, idempotencyKey } = {}) {
  if (timeoutMs !== undefined && !(timeoutMs > 0 && timeoutMs <= 2e9)) throw new TypeError("timeoutMs must be from 1 to 2000000000");
  if (idempotencyKey !== undefined && (typeof idempotencyKey !== "string" || /\p{Surrogate}/u.test(idempotencyKey))) {
    throw new TypeError("idempotencyKey must be a string of valid Unicode");
  }
  return { deadline: timeoutMs && Date.now() + Number(timeoutMs), idempotencyKey };
}

// A Session runs calls, streams and watches over one link at a time. It sends each call at most once, and in the order of the page.
// Streams and watches are opened again until the page stops them.
class Session {
  failed = false;
  #client;
  #link; // a SocketLink or an HttpLink
  #isReady = false; // the link takes frames
  #isConnecting = false;
  #isClosed = false;
  #isHidden = false; // between pagehide and pageshow
  #listening = new AbortController();
  #retiredAt = -Infinity; // when a socket was last replaced for its cookies
  #hasWarned = false;
  #closedAt = -Infinity; // when the last planned close has ended, or Infinity during one
  #next; // the timer for the next link
  #failures = 0;
  #failedAt; // when the failures in a row began
  #waiting = new Set(); // the operations that have not been sent, in their order
  #open = new Map(); // by ID
  #subscriptions = new Set(); // the streams and watches, wherever they are
  #lastId = 0;

  constructor(client) {
    this.#client = client;
    const { signal } = this.#listening;
    globalThis.addEventListener?.("pagehide", () => this.#hide(), { signal });
    globalThis.addEventListener?.("pageshow", () => this.#show(), { signal });
  }

  // A browser can keep a page that the user has left in its back/forward cache, with the socket open. Its streams would not end.
  #hide() {
    this.#isHidden = true;
    clearTimeout(this.#next);
    this.#link?.close();
    this.#link = undefined;
    this.#isReady = this.#isConnecting = false;
    this.#closedAt = -Infinity;
    this.#abandon({ code: "unavailable", message: "the user has left the page before the reply arrived" });
  }

  #show() {
    if (!this.#isHidden) return;
    this.#isHidden = false;
    if (this.#waiting.size > 0 || this.failed) this.#connect();
  }

  // add returns the function that stops the operation.
  add(op) {
    if (op.type !== "call") this.#subscriptions.add(op);
    op.onLast = () => this.#stop(op); // for a watch that a Stream serves
    this.#enqueue(op);
    return op.onLast;
  }

  close() {
    this.#isClosed = true;
    this.#listening.abort();
    clearTimeout(this.#next);
    for (const op of this.#subscriptions) this.#stop(op);
    for (const op of this.#waiting) this.#refuse(op, "canceled", "close was called before the call was sent");
    this.#link?.close();
    this.#abandon({ code: "canceled", message: "close was called before the reply arrived" });
  }

  #enqueue(op) {
    if (this.#isReady) return this.#transmit(op);
    if (op.type === "call") {
      const calls = [...this.#waiting].filter((other) => other.type === "call").length;
      if (calls >= MAX_WAITING) return this.#refuse(op, "resource_exhausted", "too many calls wait for a connection");
      this.#limitWait(op);
    }
    this.#waiting.add(op);
    if (!this.#isConnecting && !this.#link && !this.#isHidden) this.#connect();
  }

  // Without a timeout, a call outlasts a planned close, which can wait for a slow call.
  #limitWait(op) {
    op.timer = setTimeout(() => {
      if (!op.deadline && Date.now() - this.#closedAt < WAIT_MS) this.#limitWait(op);
      else this.#refuse(op, "unavailable", "there is no connection to a gateway");
    }, op.deadline ? op.deadline - Date.now() : WAIT_MS);
  }

  #transmit(op) {
    clearTimeout(op.timer);
    this.#waiting.delete(op);
    if (this.#open.size >= MAX_OPEN) return this.#refuse(op, "resource_exhausted", `${MAX_OPEN} calls, streams and watches are open`);
    if (op.deadline <= Date.now()) return this.#refuse(op, "deadline_exceeded", "the deadline passed before the call was sent");
    if (!op.isSend) this.#open.set((op.id = ++this.#lastId), op);
    if (!op.isSend && op.deadline) op.timer = setTimeout(() => this.#giveUp(op), timeLeft(op.deadline) + LATE_MS);
    this.#link.send(op);
  }

  #giveUp(op) {
    this.#stop(op);
    const message = "the gateway has not answered by the deadline";
    guard(op.callback, undefined, { code: "deadline_exceeded", message, details: [], outcome: "MAYBE_EXECUTED", last: true });
  }

  #refuse(op, code, message) {
    this.#stop(op);
    guard(op.callback, undefined, { code, message, details: [], outcome: "NOT_EXECUTED", last: true });
  }

  #stop(op) {
    clearTimeout(op.timer);
    this.#waiting.delete(op);
    this.#subscriptions.delete(op);
    if (this.#open.delete(op.id)) this.#link.cancel(op);
  }

  async #connect() {
    const client = this.#client, gateway = client.current, url = client.gateways[gateway];
    let readyAt = Infinity;
    const events = {
      ready: () => {
        readyAt = Date.now();
        this.#isReady = true;
        for (const op of this.#waiting) if (this.#isReady) this.#transmit(op);
        this.failed = false;
        client.report();
      },
      frame: (frame) => this.#receive(frame),
      closing: () => {
        this.#isReady = false; // later calls wait for the next link, so that they overtake none
        this.#closedAt = Infinity;
      },
      lost: (error, isPlanned) => {
        this.#closedAt = Math.min(this.#closedAt, Date.now());
        this.#link = undefined;
        this.#isReady = false;
        if (this.#isClosed) return;
        if (Date.now() - readyAt > HEALTHY_MS) this.#failures = 0;
        if (client.current === gateway) client.current = (gateway + 1) % client.gateways.length;
        this.#isConnecting = true;
        this.#next = setTimeout(() => {
          this.#isConnecting = false;
          if (this.#waiting.size > 0 || this.failed) this.#connect();
        }, backoff(Math.floor(this.#failures++ / client.gateways.length)));
        this.#abandon(error);
        if (!isPlanned && !this.#isClosed) this.#failed(error);
      },
    };

    this.#isConnecting = true;
    const socket = (this.#link = new SocketLink(client, url, events));
    const fallsBack = await socket.open();
    if (this.#link !== socket) return;
    this.#isConnecting = false;
    if (fallsBack && !this.#isClosed) {
      if (!this.#hasWarned) console.warn(NO_SOCKET);
      this.#hasWarned = true;
      this.#link = new HttpLink(client, url, events);
      events.ready();
    }
  }

  // abandon handles the operations of a link that has ended.
  #abandon(error) {
    const open = [...this.#open.values()];
    this.#open.clear();
    this.#waiting = new Set([...open.filter((op) => this.#subscriptions.has(op)), ...this.#waiting]);
    for (const op of open.filter(({ type }) => type === "call")) {
      clearTimeout(op.timer);
      guard(op.callback, undefined, { details: [], ...error, outcome: "MAYBE_EXECUTED", last: true });
    }
  }

  #failed(error) {
    if (!this.failed) this.#failedAt = Date.now();
    this.failed = true;
    this.#client.report(error);
    if (REFUSALS.includes(error.code)) for (const op of [...this.#waiting]) if (op.type === "call") this.#refuse(op, error.code, error.message);
    if (!REFUSALS.includes(error.code) && Date.now() - this.#failedAt < HIDDEN_MS) return;
    for (const op of [...this.#subscriptions]) this.#warn(op, error);
  }

  // warn tells a stream or a watch once about a failure that the script still tries to repair.
  #warn(op, error) {
    if (op.resend || !this.#subscriptions.has(op)) return;
    op.resend = true;
    guard(op.callback, undefined, { message: "", details: [], ...error, last: false });
  }

  #receive({ id, method, key, reply, error, tag, last }) {
    if (error) error = { message: "", details: [], ...error, last: Boolean(last) };
    const isExpired = error?.code === "unauthenticated" && error.outcome !== "ANSWERED";
    const renewal = isExpired ? this.#renew() : undefined;
    if (id === undefined) return guard(this.#client.onError, { ...error, method, key });

    const op = this.#open.get(id);
    if (!op) return;
    if (last) this.#open.delete(id);
    if (op.type === "call") {
      clearTimeout(op.timer);
      const settle = () => guard(op.callback, reply, error);
      return renewal ? renewal.then(settle) : settle(); // a retry of the page then has the new headers
    }

    if (last && isExpired && !op.renewed) {
      op.renewed = true;
      op.mustAnswer = true; // only a result shows that the new headers work
      return renewal.then(() => this.#subscriptions.has(op) && this.#enqueue(op));
    }
    if (last && PASSING.includes(error?.code) && error.outcome !== "ANSWERED") return this.#reopen(op, error);
    if (last) this.#subscriptions.delete(op);
    if (last && !error) return guard(op.onEnd);

    const isKnown = tag !== undefined && tag === op.tag && !op.resend && !last;
    Object.assign(op, { tag: tag ?? op.tag, resend: false, renewed: false, mustAnswer: false });
    op.workedAt ??= Date.now();
    if (error?.details.some((detail) => detail.type === "cajun.watch.v1.LogRestarted")) error.restarted = true;
    if (!isKnown) guard(op.callback, reply, error);
  }

  // renew follows an expired credential. If the page has no new headers, it may have a new cookie, which only a handshake carries.
  async #renew() {
    const link = this.#link, isSame = await link.renew();
    if (!isSame || link !== this.#link || !this.#isReady || Date.now() - this.#retiredAt < RENEW_MS) return;
    this.#retiredAt = Date.now();
    link.retire();
  }

  // reopen opens a stream or a watch again after a failure that may pass, such as a move of its actor.
  #reopen(op, error) {
    if (Date.now() - op.workedAt > HEALTHY_MS) op.failures = 0;
    if (op.workedAt || op.failures === 0) op.failedAt = Date.now();
    op.workedAt = undefined;
    op.timer = setTimeout(() => this.#enqueue(op), (error.retryAfter ?? 0) * 1000 + backoff(op.failures++));
    if (Date.now() - op.failedAt >= HIDDEN_MS) this.#warn(op, error);
  }
}

// A SocketLink is one WebSocket. docs/websocket.md specifies its frames.
class SocketLink {
  #client;
  #url;
  #events;
  #socket;
  #isOver = false;
  #isClosing = false;
  #silence; // the timer for a missing heartbeat
  #heardAt = 0;
  #headers; // the last headers frame
  #renewedAt = Date.now();
  #renewal;

  constructor(client, url, events) {
    this.#client = client;
    this.#url = url + "/cajun/socket";
    this.#events = events;
  }

  // open returns true if the gateway can only be reached over HTTP. Otherwise the link reports that it is ready or lost.
  async open() {
    if (!globalThis.WebSocket) return true;
    this.#expectFrame();
    try {
      this.#headers = await this.#headersFrame();
      // A browser does not tell why a handshake has failed, but a plain request does. 404 is from a gateway without sockets. 426 is from
      // one that has just come back, or whose proxy passes no WebSockets on.
      for (let attempt = 1; !this.#isOver && !(await this.#handshake()) && !this.#isOver; attempt++) {
        const response = await fetch(this.#url, { cache: "no-store" }), refusal = await refusalOf(response);
        if (response.status !== 404 && response.status !== 426) throw refusal;
        if (response.status === 404 || attempt === 2) return this.#finish();
      }
    } catch (error) {
      this.#lose(asFailure(error));
    }
    return false;
  }

  #handshake() {
    return new Promise((resolve) => {
      const socket = (this.#socket = new WebSocket(new URL(this.#url, globalThis.location?.href).href.replace(/^http/, "ws")));
      let isOpen = false, isReady = false;
      socket.onopen = () => {
        resolve((isOpen = true));
        socket.send(this.#headers);
      };
      socket.onerror = () => resolve(false);
      socket.onclose = ({ code, reason }) => {
        resolve(false);
        const error = { code: CODE_OF_CLOSE[code] ?? "unavailable", message: reason || "the connection has ended" };
        if (isOpen) this.#lose(error, this.#isClosing);
      };
      socket.onmessage = ({ data }) => {
        if (this.#isOver) return;
        const frame = JSON.parse(data);
        this.#expectFrame();
        if (Date.now() - this.#renewedAt >= RENEW_MS) this.renew();
        if (frame.closing) {
          this.#beginClosing();
        } else if (frame.id !== undefined || frame.error) {
          this.#events.frame(frame);
        } else if (!isReady && !this.#isClosing) {
          isReady = true;
          this.#events.ready();
        }
      };
    });
  }

  send({ type, id, method, key, json, deadline, idempotencyKey, tag, resend, mustAnswer }) {
    const fields = type === "watch" ? { tag, resend: resend || mustAnswer } : { timeoutMs: timeLeft(deadline), idempotencyKey };
    this.#socket.send(`${JSON.stringify({ type, id, method, key, ...fields }).slice(0, -1)},"request":${json}}`);
  }

  cancel({ id }) {
    this.#socket.send(JSON.stringify({ type: "cancel", id }));
  }

  // renew sends the page's headers if they have changed. If it cannot get them in time, the old ones stay. It returns true if
  // the page has given the same ones again.
  renew() {
    this.#renewedAt = Date.now();
    let isSame = false;
    return (this.#renewal ??= new Promise((resolve) => {
      const timer = setTimeout(resolve, RENEW_MS);
      this.#headersFrame().then((frame) => {
        isSame = frame === this.#headers;
        if (!isSame && !this.#isOver) this.#socket.send((this.#headers = frame));
      }).catch((error) => guard(this.#client.onError, asFailure(error))).then(() => resolve(clearTimeout(timer)));
    }).then(() => {
      this.#renewal = undefined;
      return isSame;
    }));
  }

  // retire asks the gateway to close the socket after its calls. Only the gateway knows when those of send have ended.
  retire() {
    if (this.#isOver) return;
    this.#socket.send(JSON.stringify({ type: "close" }));
    this.#beginClosing();
  }

  #beginClosing() {
    this.#isClosing = true;
    this.#events.closing();
  }

  close() {
    if (this.#finish()) this.#socket?.close(1000); // the gateway still runs the calls that it has got
  }

  async #headersFrame() {
    const headers = streamHeaders(await this.#client.headers());
    headers.delete("Content-Type");
    return JSON.stringify({ type: "headers", headers: Object.fromEntries(headers) });
  }

  #expectFrame() {
    if (Date.now() - this.#heardAt < POLL_MS) return; // a game gets many frames
    this.#heardAt = Date.now();
    clearTimeout(this.#silence);
    this.#silence = setTimeout(() => this.#lose({ code: "unavailable", message: "the gateway has sent no heartbeat" }), SILENCE_MS);
  }

  // finish returns false if the link has ended before.
  #finish() {
    clearTimeout(this.#silence);
    return !this.#isOver && (this.#isOver = true);
  }

  #lose(error, isPlanned = false) {
    if (!this.#finish()) return;
    this.#socket?.close(ABANDONED); // the gateway then drops the calls that still wait
    this.#events.lost(error, isPlanned);
  }
}

// An HttpLink does the work of a socket with HTTP requests. It keeps the order by sending one request at a time to each actor. It ends when
// the gateway cannot be reached, and the next link tries a socket again.
class HttpLink {
  #client;
  #url;
  #events;
  #lanes = new Map(); // by actor: the operations that wait for it, of which the first is under way
  #stops = new Map(); // by stream or watch
  #isOver = false;
  #isLost = false;

  constructor(client, url, events) {
    this.#client = client;
    this.#url = url;
    this.#events = events;
  }

  send(op) {
    if (op.type === "watch") return this.#stops.set(op, this.#client.watchOverHttp(op));
    const request = new AbortController(), actor = op.method.split("/")[0] + "/" + op.key, lane = this.#lanes.get(actor) ?? [];
    if (lane.length >= MAX_WAITING) return this.#refuse(op, op.id, { code: "resource_exhausted", message: "too many calls wait for the actor" });
    if (op.type === "stream") this.#stops.set(op, () => request.abort());
    lane.push([op, op.id, request.signal]);
    if (!this.#lanes.has(actor)) this.#work(actor, lane);
  }

  cancel(op) {
    this.#stops.get(op)?.();
    this.#stops.delete(op);
  }

  async renew() {} // each request asks for the headers

  close() {
    this.#isOver = true;
    for (const op of this.#stops.keys()) this.cancel(op);
  }

  async #work(actor, lane) {
    this.#lanes.set(actor, lane);
    for (; lane.length > 0 && !this.#isLost; lane.shift()) await this.#request(...lane[0]);
    this.#lanes.delete(actor);
  }

  // request returns when the call has ended, or the stream is open.
  async #request(op, id, signal) {
    const isStream = op.type === "stream";
    let headers;
    try {
      headers = streamHeaders(await this.#client.headers());
      if (!isStream) headers.set("Content-Type", "application/json");
      if (op.idempotencyKey !== undefined) headers.set("Idempotency-Key", op.idempotencyKey);
      if (op.deadline) headers.set("Connect-Timeout-Ms", timeLeft(op.deadline));
      headers.set("Cajun-Key", encodeURIComponent(op.key));
      if (op.deadline <= Date.now()) throw { code: "deadline_exceeded", message: "the deadline passed before the call was sent" };
    } catch (error) {
      return this.#refuse(op, id, asFailure(error));
    }
    if (this.#isLost) return;

    try {
      const response = await fetch(`${this.#url}/${op.method}`, { method: "POST", headers, signal, body: isStream ? envelope(JSON.parse(op.json)) : op.json });
      if (isStream && response.ok) return void this.#follow(op, id, response, signal);
      if (response.ok) return this.#answer(op, { id, reply: await response.json(), last: true });
      const outcome = response.headers.get("Cajun-Outcome") ?? "MAYBE_EXECUTED", retryAfter = Number(response.headers.get("Retry-After")) || undefined;
      this.#answer(op, { id, error: { ...(await refusalOf(response)), outcome, retryAfter }, last: true });
    } catch (error) {
      if (!signal.aborted) this.#lose(error);
    }
  }

  async #follow(op, id, response, signal) {
    let outcome = response.headers.get("Cajun-Outcome") ?? undefined;
    try {
      const onEnd = (metadata) => (outcome ??= new Headers(Object.entries(metadata ?? {})).get("Cajun-Outcome") ?? undefined);
      for await (const reply of messages(response, () => {}, onEnd)) this.#answer(op, { id, reply });
      this.#answer(op, { id, last: true });
    } catch (error) {
      if (CODES.includes(error?.code)) this.#answer(op, { id, error: { ...error, outcome }, last: true });
      else if (!signal.aborted) this.#lose(error);
    }
  }

  #refuse(op, id, error) {
    this.#answer(op, { id, error: { ...error, outcome: "NOT_EXECUTED" }, last: true });
  }

  #answer(op, frame) {
    if (frame.last) this.#stops.delete(op);
    if (!this.#isOver && (frame.id !== undefined || frame.error)) this.#events.frame({ method: op.method, key: op.key, ...frame });
  }

  #lose(error) {
    this.#isLost = true;
    if (this.#isOver) return;
    this.close();
    this.#events.lost(asFailure(error), false);
  }
}

const backoff = (round) => Math.random() * Math.min(FIRST_RETRY_MS * 2 ** round, LONGEST_PAUSE_MS);
const timeLeft = (deadline) => deadline && Math.max(1, Math.ceil(deadline - Date.now()));
const asFailure = (error) => (typeof error?.code === "string" && CODES.includes(error.code) ? error : { code: "unavailable", message: String(error?.message ?? error) });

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
    if (last) watch.onLast?.();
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
async function* messages(response, onBytes, onEnd = () => {}) {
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
      onEnd(message.metadata);
      if (message.error) throw message.error;
      return;
    }
    yield message;
  }
}
