// The client of the services of cajun.admin.v1. It speaks Connect's protocol with JSON.

// services has the methods that do not belong to AdminService.
const services = {
  ReadRows: "CollectionService",
  ReadHistory: "CollectionService",
  ListQueues: "QueueService",
  ChangeQueue: "QueueService",
  ListProcesses: "ProcessService",
  GetProcess: "ProcessService",
  WatchCall: "LiveService",
  AwaitCommit: "LiveService",
}
const answerWithin = 10_000 // ms
// patience is the time in ms for requests that run handlers or read all actors of a type. The node has its own limits for them.
export const patience = 600_000
const largestMessage = 16 << 20 // bytes

// skew is the difference between the clocks of the node and of this computer in ms. ahead is the same for the cluster's time.
let skew = 0
let ahead = 0

// now returns the time of the node in ms.
export const now = () => Date.now() + skew

// clusterNow returns the cluster's time in ms. Timers, messages, processes and dead letters have this time.
export const clusterNow = () => Date.now() + ahead

function readClock(response) {
  const difference = Date.parse(response.headers.get("Date")) - Date.now()
  // The header contains only whole seconds.
  skew = Math.abs(difference) > 2000 ? difference : 0
  // A slow answer makes the cluster's time look old.
  const lead = Date.parse(response.headers.get("Cajun-Time")) - now()
  ahead = skew + (lead > 2000 || lead < -answerWithin ? lead : 0)
}

// Failure is an answer with an error, or no answer.
export class Failure extends Error {
  constructor(code, message) {
    super(message)
    this.code = code
  }
}

const silent = reason => new Failure("unavailable", `The dashboard server at ${location.host} is not responding (${reason}).`)

function failure({ code = "unknown", message = "" } = {}) {
  if (code === "unauthenticated") return new Failure(code, `Sign in first. ${message}`)
  if (code === "permission_denied") return new Failure(code, `Permission denied. ${message}`)
  return new Failure(code, message || `The API returned the error ${code}.`)
}

async function refusal(response) {
  const body = await response.json().catch(() => undefined)
  // A proxy answers with HTML, or with codes of its own.
  const code = { 401: "unauthenticated", 403: "permission_denied" }[response.status]
  if (code) return failure(body?.code === code ? body : { code })
  if (body?.code) return failure(body)
  return silent(`HTTP status ${response.status}`)
}

// post throws a Failure if there is no answer. It throws the reason of the signal if the signal ends the request.
async function post(method, type, body, signal) {
  try {
    return await fetch(new URL(`cajun.admin.v1.${services[method] ?? "AdminService"}/${method}`, document.baseURI), {
      method: "POST",
      headers: { "Content-Type": type, "Connect-Protocol-Version": "1" },
      cache: "no-store",
      body,
      signal,
    })
  } catch (error) {
    throw signal.aborted ? error : silent(error.message)
  }
}

// call makes a unary call. It throws a Failure, or the reason of the signal if the signal ends the call.
export async function call(method, request = {}, signal = undefined, within = answerWithin) {
  const limit = AbortSignal.timeout(within)
  try {
    const both = signal ? AbortSignal.any([signal, limit]) : limit
    const response = await post(method, "application/json", JSON.stringify(request), both)
    readClock(response)
    if (!response.ok) throw await refusal(response)
    return await response.json()
  } catch (error) {
    if (error instanceof Failure || signal?.aborted) throw error
    throw silent(limit.aborted ? `timed out after ${within / 1000} s` : error.message)
  }
}

// refusals are the codes with which a node declines a request.
const refusals = ["invalid_argument", "failed_precondition", "not_found", "permission_denied", "unauthenticated", "unimplemented"]

// change is call for a request that changes something. Its Failure has isOpen if the change may have been made.
export async function change(method, request) {
  try {
    return await call(method, request, undefined, patience)
  } catch (error) {
    error.isOpen = !refusals.includes(error.code)
    if (error.isOpen) error.message = `${error.message.replace(/\.?$/, ".")} The change may have been made.`
    throw error
  }
}

// envelope adds the prefix of a message in a stream: a byte with flags, and the length in four bytes.
function envelope(message) {
  const text = new TextEncoder().encode(JSON.stringify(message))
  const bytes = new Uint8Array(5 + text.length)
  new DataView(bytes.buffer).setUint32(1, text.length)
  bytes.set(text, 5)
  return bytes
}

// stream calls a method with a stream of answers, and yields each one. It throws a Failure at the end.
export async function* stream(method, request, signal) {
  const response = await post(method, "application/connect+json", envelope(request), signal)
  readClock(response)
  if (!response.ok) throw await refusal(response)
  let rest = new Uint8Array()
  for (const reader = response.body.getReader(); ;) {
    const { done, value } = await reader.read()
    if (done) throw silent("stream closed")
    const bytes = new Uint8Array(rest.length + value.length)
    bytes.set(rest)
    bytes.set(value, rest.length)
    rest = bytes
    while (rest.length >= 5) {
      const size = new DataView(rest.buffer, rest.byteOffset).getUint32(1)
      if (size > largestMessage) throw new Failure("resource_exhausted", "The response is too large to display.")
      if (rest.length < 5 + size) break
      const message = JSON.parse(new TextDecoder().decode(rest.subarray(5, 5 + size)))
      if (rest[0] & 2) throw message.error ? failure(message.error) : silent("stream closed")
      yield message
      rest = rest.subarray(5 + size)
    }
  }
}
