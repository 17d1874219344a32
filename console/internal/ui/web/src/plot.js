// A plot of values over the time.
import { html } from "htm/preact"
import { useEffect, useRef, useState } from "preact/hooks"
import uPlot from "uplot"
import { now } from "./api.js"

const least = 120 // seconds on the axis of the time
const dark = matchMedia("(prefers-color-scheme: dark)")

// A name in CSS is safe because only this file chooses it.
const color = name => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim()

// logarithmic returns whole powers of ten, so that the scale of durations shows short and long ones.
const logarithmic = (_, low, high) => {
  const from = Math.floor(Math.log10(low || 1e-4))
  return [10 ** from, 10 ** Math.max(from + 1, Math.ceil(Math.log10(high || 1)))]
}

// powers leaves out the lines between powers of ten.
const powers = (_, ticks) =>
  ticks.map(tick => (Math.abs(Math.log10(tick) - Math.round(Math.log10(tick))) < 1e-6 ? tick : null))

const mark = (format, tick) => (tick == null ? "" : format(tick).replace(/\.0$/, ""))

function options({ lines, format, log }, width, move) {
  const grid = { stroke: color("line"), width: 1 }
  const axis = { stroke: color("quiet"), font: "11px system-ui, sans-serif", grid, ticks: { show: false } }
  return {
    width,
    height: 130,
    padding: [8, 8, 0, 0],
    legend: { show: false },
    cursor: { sync: { key: "time" }, y: false, drag: { x: false, y: false }, points: { size: 6 } },
    hooks: { setCursor: [plot => move(plot.cursor.idx)] },
    scales: {
      x: {
        range: (_, low, high) => (high ? [Math.min(low, high - least), high] : [now() / 1000 - least, now() / 1000]),
      },
      y: log ? { distr: 3, range: logarithmic } : { range: (_, low, high) => [0, high > 0 ? high * 1.1 : 1] },
    },
    axes: [
      { ...axis, size: 24, space: 90, grid: { show: false }, values: "{HH}:{mm}:{ss}" },
      {
        ...axis,
        ...(log && { filter: powers, grid: { ...grid, filter: powers } }),
        size: 52,
        space: 32,
        values: (_, ticks) => ticks.map(tick => mark(format, tick)),
      },
    ],
    series: [
      {},
      ...lines.map(line => ({
        label: line.name,
        stroke: color(line.color),
        fill: line.fill && `${color(line.color)}1c`,
        width: 1.5,
        points: { show: false },
        spanGaps: true,
      })),
    ],
  }
}

// Plot draws lines with a name, a color and a function that reads the value of a point.
export function Plot({ title, points, lines, format, log }) {
  const box = useRef()
  const chart = useRef()
  const [at, setAt] = useState(null)
  const [, redraw] = useState(0)
  const names = lines.map(line => line.name + line.color).join()
  const data = [points.map(p => p.time), ...lines.map(line => points.map(p => line.value(p) || (log ? null : 0)))]
  useEffect(() => {
    const change = () => redraw(n => n + 1)
    dark.addEventListener("change", change)
    return () => dark.removeEventListener("change", change)
  }, [])
  useEffect(() => {
    const plot = new uPlot(options({ lines, format, log }, box.current.clientWidth, setAt), data, box.current)
    chart.current = plot
    const size = new ResizeObserver(() => plot.setSize({ width: box.current.clientWidth, height: 130 }))
    size.observe(box.current)
    return () => {
      size.disconnect()
      plot.destroy()
    }
  }, [names, dark.matches])
  useEffect(() => chart.current.setData(data), [points, names])
  const shown = points[at] ?? points.at(-1)
  const text = line => (shown && line.value(shown) != null ? format(line.value(shown)) : "–")
  return html`<figure>
    <figcaption><h2>${title}</h2>
      ${lines.map(line => html`<span><i class=${`swatch ${line.color}`}></i>${line.name} <b>${text(line)}</b></span>`)}
    </figcaption>
    <div class="plot" ref=${box} aria-hidden="true"></div>
  </figure>`
}
