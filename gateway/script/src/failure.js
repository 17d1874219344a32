// The errors of the script, and how long it pauses after them.

/**
 * @typedef {object} Failure
 * @property {string} code a code of Connect
 * @property {string} [message]
 * @property {{ type: string, value?: string }[]} [details]
 * @property {import("../../watch.js").CallError["outcome"]} [outcome]
 * @property {number} [retryAfter] in seconds
 */

/** Failures that may pass are hidden from the callbacks of watches for so long, like those of nodes. */
export const HIDDEN_MS = 30_000;
/** The first pause of a socket, and of a stream or a watch. */
export const FIRST_PAUSE_MS = 100;
const LONGEST_PAUSE_MS = 30_000;

/** With these codes, the gateway or the actor says that another attempt would fail, too. */
const FINAL_CODES = ["invalid_argument", "not_found", "already_exists", "permission_denied", "failed_precondition", "out_of_range",
  "unimplemented", "data_loss", "unauthenticated"];
const PASSING_CODES = ["canceled", "unknown", "deadline_exceeded", "resource_exhausted", "aborted", "internal", "unavailable"];

/** The detail of an error whose limit is LIMIT_SIZE. Further fields can follow in its value. */
export const SIZE_DETAIL = { type: "cajun.v1.ExceededLimit", value: "CAQ" };

/** @param {Failure} failure */
export function mayPass(failure) {
  return PASSING_CODES.includes(failure.code) && !isTooLarge(failure);
}

/**
 * Reports whether a request was refused for its size. With another outcome, the limit is that of something else, such as the state.
 * @param {Failure} failure
 */
export function isTooLarge({ outcome, details = [] }) {
  return outcome === "NOT_EXECUTED" && details.some(({ type, value }) => type === SIZE_DETAIL.type && value?.startsWith(SIZE_DETAIL.value));
}

/**
 * Reports whether the failure of a whole connection needs an action of the page or its user.
 * @param {Failure} failure
 */
export function isRefusal(failure) {
  return ["invalid_argument", "permission_denied", "unauthenticated"].includes(failure.code);
}

/**
 * Reports whether the gateway has rejected the credentials. An actor's own error with this code says nothing about them.
 * @param {Failure | undefined} failure
 */
export function isExpiry(failure) {
  return failure?.code === "unauthenticated" && failure.outcome !== "ANSWERED" && failure.outcome !== "KEPT";
}

/**
 * @param {any} value
 * @returns {value is Failure}
 */
export function isFailure(value) {
  return FINAL_CODES.includes(value?.code) || PASSING_CODES.includes(value?.code);
}

/**
 * @param {unknown} thrown
 * @returns {Failure}
 */
export function asFailure(thrown) {
  const message = thrown instanceof Object && "message" in thrown ? String(thrown.message) : undefined;
  if (isFailure(thrown)) return { ...thrown, message: message ?? "" };
  return unavailable(message ?? String(thrown));
}

/**
 * @param {string} message
 * @returns {Failure}
 */
export function unavailable(message) {
  return { code: "unavailable", message };
}

/**
 * Returns a failure with all the fields that a page can rely on.
 * @param {Failure} failure
 * @param {boolean} last
 * @returns {import("../../watch.js").CallError}
 */
export function forPage(failure, last) {
  return { ...failure, message: failure.message ?? "", details: failure.details ?? [], last };
}

/**
 * Returns a random pause in milliseconds, whose bound doubles with each round.
 * @param {number} firstMs
 * @param {number} round counts from 0
 */
export function backoff(firstMs, round, jitter = Math.random()) {
  return jitter * Math.min(firstMs * 2 ** round, LONGEST_PAUSE_MS);
}
