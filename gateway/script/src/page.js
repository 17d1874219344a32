// Calls the functions of the page, which may throw or hang.

import { asFailure, unavailable } from "./failure.js";
import { SILENCE_MS } from "./link.js";

/**
 * The pauses after the function for the headers has thrown once, twice, and so on. They stay short, because a gateway holds an event
 * for only 30 s.
 */
const HEADER_PAUSES_MS = [0, 250, 500, 1000, 2000];

/**
 * Settings has the arguments of connect.
 * @typedef {object} Settings
 * @property {string[]} gateways without a slash at the end
 * @property {boolean} wantsSocket
 * @property {() => Record<string, string> | Promise<Record<string, string>>} headers
 * @property {NonNullable<import("../../watch.js").Options["onStatus"]>} onStatus ignores an unchanged status
 * @property {NonNullable<import("../../watch.js").SocketOptions["onError"]>} onError
 */

/**
 * Calls a function of the page. What that throws goes to the console, and not to the other subscriptions.
 * @template {unknown[]} Values
 * @param {(...values: Values) => unknown} callback
 * @param {Values} values
 */
export function guard(callback, ...values) {
  const report = globalThis.reportError ?? console.error;
  try {
    const result = callback(...values);
    if (result instanceof Promise) result.catch(report);
  } catch (error) {
    report(error);
  }
}

/**
 * Spares a function for the headers that keeps throwing. During a pause, the returned function throws the last error again.
 * @param {Settings["headers"]} headers
 * @returns {Settings["headers"]}
 */
export function withPauses(headers) {
  /** @type {{ error: unknown, at: number, round: number } | undefined} */
  let failed;
  return async () => {
    if (failed && Date.now() - failed.at < HEADER_PAUSES_MS[failed.round]) throw failed.error;
    try {
      const given = await headers();
      failed = undefined;
      return given;
    } catch (error) {
      const round = failed ? Math.min(failed.round + 1, HEADER_PAUSES_MS.length - 1) : 0;
      failed = { error, at: Date.now(), round };
      throw error;
    }
  };
}

/**
 * Asks the page for its headers. It rejects with a Failure, also when the signal aborts.
 * @param {Settings} settings
 * @param {AbortSignal} signal
 * @returns {Promise<Headers>}
 */
export async function askForHeaders(settings, signal, timeoutMs = SILENCE_MS) {
  /** @type {Record<string, string>} */
  let given;
  let timer;
  let giveUp = () => {};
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

/**
 * Its error does not quote the headers, because they may contain a token.
 * @param {Record<string, string>} given
 */
export function toHeaders(given) {
  try {
    return new Headers(given);
  } catch {
    throw { code: "invalid_argument", message: "a header has a character that HTTP does not allow: encode it, for example with encodeURIComponent" };
  }
}
