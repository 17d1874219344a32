// A link carries calls, streams and watches to one gateway: a SocketLink or an HttpLink. It never reconnects. This file has their types.

/** @import { Failure } from "./failure.js" */

/**
 * An Opening begins a call, a stream or a watch.
 * @typedef {object} Opening
 * @property {"call" | "stream" | "watch"} type
 * @property {number} id is never used again, on any link
 * @property {string} method
 * @property {string} key
 * @property {string} json the request
 * @property {boolean} [isSend] the page wants no reply
 * @property {number} [deadline] in the milliseconds of Date.now
 * @property {string} [idempotencyKey]
 * @property {string} [tag] of the last result that a watch has got
 * @property {boolean} [resend] a watch wants its result even if that has this tag
 * @property {boolean} [isRenewal] the gateway has rejected the credentials of the previous opening
 */

/**
 * A Frame is an answer as in docs/websocket.md. An HttpLink makes the same ones.
 * @typedef {object} Frame
 * @property {number} [id]
 * @property {string} [method] of a call without an ID
 * @property {string} [key]
 * @property {unknown} [reply]
 * @property {Failure} [error]
 * @property {string} [tag]
 * @property {boolean} [last]
 * @property {boolean} [isForeign] the error is from a proxy, the network or the page, and not from the gateway
 * @property {number} [jitter] from 0 to 1. Watches that have failed together share it, so that they come back in one request.
 */

/**
 * Remains tells what becomes of the calls of a closed link. An unsent one can use the next link, and a running one still gets its answer.
 * All others may have been executed.
 * @typedef {Map<number, "unsent" | "running">} Remains
 */

/**
 * @typedef {object} Link
 * @property {boolean} answersSends whether a send gets a last frame even if it succeeds
 * @property {() => boolean} isHealthy whether the link has worked well enough that its end is a new failure, and not one more in a row
 * @property {(opening: Opening) => void} send
 * @property {(id: number) => boolean} hasSent whether a call that has not ended may have left the page
 * @property {(id: number) => void} cancel
 * @property {() => Remains} close
 */

/** How long a link has to last to count as healthy. */
export const HEALTHY_MS = 3000;
/** After this time without a message, a connection is dead. The gateway sends a heartbeat every 15 s. */
export const SILENCE_MS = 35_000;
/** Bounds the calls that wait for a link, or for one actor. A gateway queues as many for one actor. */
export const MAX_WAITING = 256;

/**
 * Returns the milliseconds until a deadline, and at least 1.
 * @param {number} deadline
 */
export function timeLeft(deadline) {
  return Math.max(1, Math.ceil(deadline - Date.now()));
}
