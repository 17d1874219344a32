// Speaks the Connect protocol over fetch, and tells the gateway's answers from those of a proxy.

/** @import { Failure } from "./failure.js" */
/** @import { Settings } from "./page.js" */
import { SIZE_DETAIL, isFailure, unavailable } from "./failure.js";
import { askForHeaders } from "./page.js";

export const WATCH_PATH = "/cajun.watch.v1.WatchService/Watch";
export const SOCKET_PATH = "/cajun/socket";
/** Tells the gateway that the script renews expired credentials. Gateways that do not know the parameter ignore it. */
export const RENEW_QUERY = "?renew";

const PREFIX_BYTES = 5;
const END_FLAG = 2;
const CONTENT_TOO_LARGE = 413;

/**
 * The Connect protocol gives these codes to an answer without one, such as that of a proxy.
 * @type {Record<number, string | undefined>}
 */
const CODE_OF_STATUS = { 400: "internal", 401: "unauthenticated", 403: "permission_denied", 404: "unimplemented", 429: "unavailable",
  502: "unavailable", 503: "unavailable", 504: "unavailable" };

/**
 * Begins a stream.
 * @param {string} url
 * @param {Headers} headers
 * @param {string} json the request
 * @param {AbortSignal} signal
 */
export function openStream(url, headers, json, signal) {
  const text = new TextEncoder().encode(json);
  const body = new Uint8Array(PREFIX_BYTES + text.length);
  new DataView(body.buffer).setUint32(1, text.length);
  body.set(text, PREFIX_BYTES);

  headers.set("Content-Type", "application/connect+json");
  return fetch(url, { method: "POST", headers, body, signal });
}

/**
 * Returns the error of a response without success. It has an outcome only if it is a verdict on the request: that of the gateway,
 * or that of a proxy on its size.
 * @param {Response} response
 * @returns {Promise<Failure>}
 */
export async function failureOf(response) {
  const body = await response.json().catch(() => undefined);
  if (isFailure(body)) return withStatus(body, response.headers);
  if (response.status === CONTENT_TOO_LARGE) {
    const message = "the request is too large for a proxy: send less, or raise the proxy's limit, such as client_max_body_size of nginx";
    return { code: "resource_exhausted", message, outcome: "NOT_EXECUTED", details: [{ ...SIZE_DETAIL }] };
  }
  return { code: CODE_OF_STATUS[response.status] ?? "unknown", message: `the gateway or a proxy has answered with the status ${response.status}` };
}

/**
 * @param {Failure} failure
 * @param {Headers} headers
 * @returns {Failure}
 */
function withStatus(failure, headers) {
  const outcome = /** @type {Failure["outcome"] | null} */ (headers.get("Cajun-Outcome"));
  const retryAfter = Number(headers.get("Retry-After"));
  return { ...failure, ...(outcome && { outcome }), ...(retryAfter > 0 && { retryAfter }) };
}

/**
 * Reads a stream to its end, and returns the gateway's error, if there is one. It throws if the answer breaks off or is from a proxy.
 * @param {Response} response
 * @param {(message: any) => void} onMessage
 * @param {() => void} onBytes is called whenever bytes arrive
 * @returns {Promise<Failure | undefined>}
 */
export async function readStream(response, onMessage, onBytes = () => {}) {
  if (!response.ok || !response.body) {
    const failure = await failureOf(response);
    if (failure.outcome) return failure;
    throw failure;
  }

  const read = byteReader(response.body, onBytes);
  for (;;) {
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

/**
 * Returns a function that reads a number of bytes.
 * @param {ReadableStream<Uint8Array>} body
 * @param {() => void} onBytes
 */
function byteReader(body, onBytes) {
  const reader = body.getReader();
  /** @type {Uint8Array} */
  let rest = new Uint8Array(0);

  return async (/** @type {number} */ size) => {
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

/**
 * Returns if an ordinary request with the page's headers reaches a gateway that still serves HTTP, and throws otherwise. It asks for a
 * watch without a method, which each gateway refuses without calling the authorizer or an actor.
 * @param {Settings} settings
 * @param {string} gateway
 * @param {AbortSignal} signal
 */
export async function probe(settings, gateway, signal) {
  const headers = await askForHeaders(settings, signal);
  const response = await openStream(gateway + WATCH_PATH, headers, '{"watches":[{}]}', signal);
  const failure = await readStream(response, () => {});
  if (failure?.code === "unavailable") throw failure;
}

/**
 * Returns the gateway's own error if it refuses sockets because it stops or is full. Browsers hide the response
 * to a handshake, but a plain request gets the same refusal. Like a handshake, it has none of the page's headers.
 * @param {string} gateway
 * @param {AbortSignal} signal
 * @returns {Promise<Failure | undefined>}
 */
export async function askWhyNoSocket(gateway, signal) {
  const failure = await fetch(gateway + SOCKET_PATH, { cache: "no-store", signal }).then(failureOf, () => undefined);
  const isPassing = failure?.code === "unavailable" || failure?.code === "resource_exhausted";
  return isPassing && failure.outcome ? { code: failure.code, message: failure.message } : undefined;
}
