// Texts for numbers, times and names.

const count = new Intl.NumberFormat("en")
const short = new Intl.NumberFormat("en", {
  notation: "compact",
  minimumSignificantDigits: 3,
  maximumSignificantDigits: 3,
})
const clock = new Intl.DateTimeFormat("en-GB", { timeStyle: "medium" })
const day = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "medium" })

export const number = n => count.format(Number(n ?? 0))

export const compact = n => (n < 10_000 ? number(Math.round(n)) : short.format(n).replace("K", "k"))

// rate returns a number per second. Small rates have a decimal place.
export const rate = n => (n > 0 && n < 10 ? n.toFixed(n < 0.1 ? 2 : 1) : compact(n ?? 0))

const digits = n => (n < 9.95 ? String(Math.round(n * 10) / 10) : String(Math.round(n)))

// span returns a duration with one or two units.
export function span(seconds) {
  if (seconds == null || Number.isNaN(seconds)) return "–"
  const s = Math.max(0, seconds)
  if (s === 0) return "0"
  if (s < 0.000_9995) return `${digits(s * 1e6)} µs`
  if (s < 0.9995) return `${digits(s * 1e3)} ms`
  if (s < 59.5) return `${digits(s)} s`
  const minutes = Math.round(s / 60)
  if (minutes < 60) return `${minutes} min`
  const hours = Math.floor(minutes / 60)
  if (hours < 48) return minutes % 60 ? `${hours} h ${minutes % 60} min` : `${hours} h`
  return `${Math.round(hours / 24)} days`
}

// seconds reads a duration in protobuf's JSON format.
export const seconds = text => (text ? Number.parseFloat(text) : 0)

export const bytes = n => {
  const mib = Number(n ?? 0) / 2 ** 20
  return mib < 1024 ? `${digits(mib)} MiB` : `${digits(mib / 1024)} GiB`
}

export const time = text => (text ? clock.format(new Date(text)) : "–")
export const date = text => (text ? day.format(new Date(text)) : "–")

// enumName returns the readable part of an enum value, such as "shard moved".
export const enumName = (value, prefix) => (value ?? "").replace(prefix, "").replaceAll("_", " ").toLowerCase()

// split separates the package of a kind from its name.
export function split(kind = "") {
  const dot = kind.lastIndexOf(".") + 1
  return [kind.slice(0, dot), kind.slice(dot)]
}

// keyText returns a key with names for the characters that people cannot see. Otherwise a key that ends in a line break
// looks like one without it.
export const keyText = key =>
  (key ?? "").replace(
    /^ +| (?= )| +$|[^\P{White_Space} ]|[\p{C}\p{Default_Ignorable_Code_Point}\u2800]/gu,
    found => [...found].map(c => `⟨U+${c.codePointAt(0).toString(16).toUpperCase().padStart(4, "0")}⟩`).join(""),
  )

export const plural = (n, noun) => `${number(n)} ${noun}${Number(n) === 1 ? "" : "s"}`
