// Addresses of the views. They are in the fragment, so keys of actors never get into the logs of servers, and the
// console works below any path.
import { useEffect, useState } from "preact/hooks"

// link returns the address of a view. Empty parameters are left out.
export function link(path, query = {}) {
  const set = Object.entries(query).filter(([, value]) => value)
  return `#/${path.map(encodeURIComponent).join("/")}${set.length ? `?${new URLSearchParams(set)}` : ""}`
}

export const actorLink = (kind, key) => link(["actors", kind, key])

export function decode(part) {
  try {
    return decodeURIComponent(part)
  } catch {
    return part
  }
}

function read() {
  const [path, query = ""] = location.hash.replace(/^#\/?/, "").split(/\?(.*)/s)
  return { path: path.split("/").map(decode), query: Object.fromEntries(new URLSearchParams(query)) }
}

export const go = address => {
  location.hash = address
}

// useRoute returns the parts of the path and the parameters.
export function useRoute() {
  const [route, setRoute] = useState(read)
  useEffect(() => {
    const change = () => setRoute(read())
    addEventListener("hashchange", change)
    return () => removeEventListener("hashchange", change)
  }, [])
  return route
}
