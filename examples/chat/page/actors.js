// Calls and watches actors through the gateway.
import { connect } from "/cajun/watch.js";
import { report } from "./dom.js";

// Each tab has its own user.
export const me = sessionStorage.getItem("user");
const identity = { Authorization: `Name ${me}` };

// All watches share one stream. The script opens it again after a failure, and continues each watch.
export const live = connect(location.origin, {
  headers: async () => identity,
  onStatus: (status) => dispatchEvent(new CustomEvent("status", { detail: status })),
});

// watch calls show with the reply of a method, and again whenever it changes. It returns a function that ends the watch.
// A user who leaves a channel gets permission_denied, which needs no report, because the page closes that channel.
// clear is called when a log has begun anew, for example after an operator has deleted its channel.
export const watch = (method, key, show, clear) => live.watch(method, key, {}, (reply, error) => {
  if (reply) show(reply);
  else if (error.restarted) clear();
  else if (error.code !== "permission_denied") report(`The page may be out of date: ${error.message}.`);
});

// call calls a method that may run twice. It repeats a request that got no answer, and throws a refusal.
export async function call(method, key, request, { attempts = 60, headers } = {}) {
  while (attempts-- > 0) {
    const response = await fetch(`/keys/${key}/${method}`, {
      method: "POST",
      headers: { ...identity, ...headers, "Content-Type": "application/json" },
      body: JSON.stringify(request),
      signal: AbortSignal.timeout(10_000),
    }).catch(() => null);
    const body = await response?.json().catch(() => null);
    if (body && response.ok) return body;
    if (body && isRefusal(response)) throw new Error(body.message);
    await new Promise((resolve) => setTimeout(resolve, 500 + 1000 * Math.random()));
  }
  throw new Error("there was no answer, so it may or may not have happened");
}

// callOnce calls a method that must not run twice. A gateway can die after the actor has stored the change.
// So all attempts have one key, and a later one gets the stored reply.
export const callOnce = (method, key, request) => call(method, key, request, { headers: { "Idempotency-Key": crypto.randomUUID() } });

// isRefusal reports whether the handler or the gateway has said no. Another attempt would not change that.
const isRefusal = (response) => response.headers.get("Cajun-Outcome") === "ANSWERED" || [400, 401, 403, 404].includes(response.status);
