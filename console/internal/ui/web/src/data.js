// Hooks that load data from the API, and keep it up to date while the page is visible.
import { useCallback, useEffect, useRef, useState } from "preact/hooks"
import { Failure, call, stream } from "./api.js"

const longestPause = 30_000 // ms

// pause returns a promise that ends after some time, or when the signal ends it.
const pause = (ms, signal) =>
  new Promise(resolve => {
    const timer = setTimeout(resolve, ms)
    signal.addEventListener("abort", () => (clearTimeout(timer), resolve()), { once: true })
  })

// visible returns a promise that ends when the page is visible, or when the signal ends it.
const visible = signal =>
  new Promise(resolve => {
    const check = () => {
      if (document.hidden && !signal.aborted) return
      document.removeEventListener("visibilitychange", check)
      resolve()
    }
    document.addEventListener("visibilitychange", check)
    signal.addEventListener("abort", check, { once: true })
    check()
  })

// repeat runs a task again and again, and never twice at the same time. After errors the pauses get longer.
async function repeat(task, every, signal, wake) {
  for (let failures = 0; !signal.aborted;) {
    await visible(signal)
    if (signal.aborted) return
    wake.asked = false
    failures = (await task(signal)) ? 0 : failures + 1
    if (wake.asked) continue
    const early = new AbortController()
    wake.now = () => early.abort()
    await pause(
      Math.min(every() * 2 ** failures, Math.max(longestPause, every())),
      AbortSignal.any([signal, early.signal]),
    )
  }
}

// useCall makes a call now and again every few milliseconds. Other requests begin with empty data. The method is a name, or a
// function that makes calls for the request.
export function useCall(method, request, every, receive = undefined) {
  const id = method + JSON.stringify(request)
  const [result, setResult] = useState({})
  const wake = useRef({})
  const latest = useRef()
  latest.current = { receive, every }
  useEffect(() => {
    const stop = new AbortController()
    const task = async signal => {
      try {
        const data = await (typeof method === "function" ? method(request, signal) : call(method, request, signal))
        if (signal.aborted) return true
        latest.current.receive?.(data)
        setResult({ id, data, time: Date.now() })
        return true
      } catch (error) {
        if (!signal.aborted) setResult(old => (old.id === id ? { ...old, error } : { id, error }))
        return false
      }
    }
    const interval = () => (typeof latest.current.every === "function" ? latest.current.every() : latest.current.every)
    repeat(task, interval, stop.signal, wake.current)
    return () => stop.abort()
  }, [id])
  const refresh = useCallback(() => {
    wake.current.asked = true // if a request runs, another one follows at once
    wake.current.now?.()
  }, [])
  return { ...(result.id === id ? result : {}), refresh }
}

// useRefresh makes the call of useCall again when a value changes to another one.
export function useRefresh({ refresh }, value) {
  const last = useRef(value)
  useEffect(() => {
    if (last.current && value) refresh()
    last.current = value
  }, [value])
}

// whileShown is repeat for a task that keeps a connection, and returns the function that ends it. The task's signal also ends when
// the page is hidden, because browsers allow only six connections to a server for all their tabs.
function whileShown(task, every) {
  const stop = new AbortController()
  const once = async signal => {
    const hidden = new AbortController()
    const hide = () => document.hidden && hidden.abort()
    document.addEventListener("visibilitychange", hide)
    const worked = await task(AbortSignal.any([signal, hidden.signal]))
    document.removeEventListener("visibilitychange", hide)
    hidden.abort() // closes what the task has left open
    return worked
  }
  repeat(once, () => every, stop.signal, {})
  return () => stop.abort()
}

// useCommits calls changed after the commits of an actor, at most twice a second. It does not load the actor. After an error,
// it only tries again later, because the page also reads the actor at intervals.
export function useCommits(kind, key, changed) {
  useEffect(() => {
    let known
    return whileShown(async signal => {
      try {
        for (const before = known; known === before;) known = (await call("AwaitCommit", { kind, key, ticket: known }, signal)).ticket
        changed()
        return true
      } catch {
        return signal.aborted
      }
    }, 500)
  }, [kind, key])
}

const keepResults = 20
const longestSilence = 15_000 // ms
const refusals = ["permission_denied", "unauthenticated", "invalid_argument", "resource_exhausted"]

// useWatch returns the latest results of a method, with the newest one first. After a lost connection, it continues behind the
// last one. After a refusal, it has ended.
export function useWatch(request) {
  const [state, setState] = useState({ results: [] })
  useEffect(() => {
    let results = []
    const stop = whileShown(async signal => {
      const silence = new AbortController()
      const expect = () => setTimeout(() => silence.abort(), longestSilence)
      let [timer, worked] = [expect(), false]
      try {
        const from = { ...request, position: results[0]?.position }
        for await (const result of stream("WatchCall", from, AbortSignal.any([signal, silence.signal]))) {
          clearTimeout(timer)
          timer = expect()
          worked = true
          if (result.position) results = [{ ...result, at: new Date(), id: (results[0]?.id ?? 0) + 1 }, ...results].slice(0, keepResults)
          setState({ results, live: true })
        }
      } catch (error) {
        const ended = refusals.includes(error.code)
        if (ended) stop()
        const why = error instanceof Failure ? error.message : "Lost the connection to the dashboard server."
        setState({ results, ended, error: !ended && signal.aborted ? undefined : why })
      }
      clearTimeout(timer)
      return worked
    }, 500)
    return stop
  }, [request])
  return state
}

const keepEvents = 1000

// useEvents returns the latest events, with the newest one first. It has a stream only while they are wanted.
export function useEvents(isWanted) {
  const [state, setState] = useState({ events: [], live: false })
  useEffect(() => {
    if (!isWanted) return
    return whileShown(async signal => {
      let events = []
      let drawn = 0
      const draw = () => {
        drawn = 0
        if (!signal.aborted) setState({ events, live: true })
      }
      try {
        for await (const { event } of stream("WatchEvents", { history: 200 }, signal)) {
          events = [{ ...event, id: (events[0]?.id ?? 0) + 1 }, ...events].slice(0, keepEvents)
          drawn ||= setTimeout(draw, 100)
        }
      } catch (error) {
        clearTimeout(drawn)
        const failed = signal.aborted ? undefined : error
        setState(old => ({ events: events.length ? events : old.events, live: false, error: failed }))
      }
      return events.length > 0
    }, 1000)
  }, [isWanted])
  return state
}
