// The API of the script. ../../watch.d.ts describes it.

/** @import { Live, LiveSocket, SocketOptions } from "../../watch.js" */
/** @import { Settings } from "./page.js" */
/** @import { Target } from "./subscription.js" */
import { Call, isUnicode } from "./call.js";
import { guard, withPauses } from "./page.js";
import { Session } from "./session.js";
import { Subscription } from "./subscription.js";

/**
 * @param {string | URL | readonly (string | URL)[]} baseUrl
 * @param {Omit<SocketOptions, "socket"> & { socket?: boolean }} options
 * @returns {Live | LiveSocket}
 */
export function connect(baseUrl = "", options = {}) {
  const { headers = {}, onStatus = () => {}, onError = console.error, socket = false } = options;
  const gateways = [baseUrl].flat().map((url) => String(url).replace(/\/+$/, ""));
  if (gateways.length === 0) throw new TypeError("connect needs the URL of at least one gateway");

  let status = "";
  /** @type {Settings} */
  const settings = {
    gateways,
    wantsSocket: socket,
    headers: typeof headers === "function" ? withPauses(headers) : () => headers,
    onError,
    onStatus(now, reason) {
      if (now === status) return;
      status = now;
      guard(onStatus, now, reason);
    },
  };

  /** @type {Session | undefined} */
  let session;
  /** @param {Call | Subscription} op */
  function begin(op) {
    session ??= new Session(settings);
    return session.add(op);
  }

  /** @type {Live} */
  const live = {
    watch: (method, key, request, callback) => begin(new Subscription("watch", targetOf("watch", method, key, request, callback), callback)),
    close() {
      const closing = session;
      session = undefined; // a callback may begin the next one
      closing?.close();
    },
  };
  if (!socket) return { ...live, call: needSocket, send: needSocket, stream: needSocket };

  /** @type {LiveSocket} */
  const liveSocket = {
    ...live,
    call: (method, key, request, callOptions) => new Promise((resolve, reject) => {
      const target = targetOf("call", method, key, request, resolve);
      begin(new Call("call", target, callOptions, (reply, error) => (error ? reject(error) : resolve(reply))));
    }),
    send(method, key, request, callOptions) {
      const target = targetOf("call", method, key, request, onError);
      begin(new Call("send", target, callOptions, (_, error) => error && onError({ ...error, method, key })));
    },
    stream(method, key, request, callback, { onEnd } = {}) {
      return begin(new Subscription("stream", targetOf("stream", method, key, request, callback), callback, onEnd));
    },
  };
  return liveSocket;
}

/** @returns {never} */
function needSocket() {
  throw new TypeError("call, send and stream need a socket: use connect(url, { socket: true })");
}

/**
 * Throws for arguments that would spoil the connection that an operation shares with others.
 * @param {"call" | "stream" | "watch"} type
 * @param {unknown} method
 * @param {unknown} key
 * @param {unknown} request
 * @param {unknown} callback
 * @returns {Target}
 */
function targetOf(type, method, key, request, callback) {
  if (typeof method !== "string" || typeof key !== "string" || typeof callback !== "function") {
    throw new TypeError(`call ${type}("package.Service/Method", key, request${type === "call" ? "" : ", callback"}), with a string as the key`);
  }
  if (!isUnicode(method) || !isUnicode(key)) throw new TypeError("the key is not valid Unicode");
  const json = JSON.stringify(request ?? {});
  if (json === undefined) throw new TypeError("the request must be an object");
  return { method, key, json };
}
