// The state machine of reconnection. A Connection runs it, and nothing else opens or replaces a link.

/**
 * @typedef {"idle" | "opening" | "probing" | "socket" | "closing" | "http" | "trying" | "proving" | "switching" | "plain" | "waiting" |
 *   "hidden" | "closed"} StateName
 *
 * @typedef {"needSocket" | "needHttp" | "ready" | "closing" | "socketFailed" | "socketLost" | "reachable" | "blocked" | "unreachable" |
 *   "httpLost" | "quiet" | "timeout" | "hide" | "show" | "close"} EventName
 *
 * @typedef {object} State
 * @property {("socket" | "http")[]} holds the links that exist. The others are closed when the state begins.
 * @property {"socket" | "http"} [uses] the link for new calls. Without one, they wait.
 * @property {Partial<Record<EventName, StateName>>} on the next states. Other events are ignored.
 */

/** @type {State["on"]} */
const LEAVE = { hide: "hidden", close: "closed" };
/** @type {State["on"]} */
const STAY_ON_HTTP = { socketFailed: "http", socketLost: "http", closing: "http", httpLost: "waiting", ...LEAVE };

/**
 * A socket that ends has "failed" if it was never healthy, so that something may block sockets. Otherwise it is "lost".
 * @type {Record<StateName, State>}
 */
export const STATES = {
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
  closed: { holds: [], on: {} },
};
