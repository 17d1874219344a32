// Makes the elements of the page. Strings become text nodes, so the text of a user is never read as HTML.

export const $ = (id) => document.getElementById(id);

export function element(tag, properties, ...children) {
  const e = Object.assign(document.createElement(tag), properties);
  e.append(...children);
  return e;
}

// avatar gives each name its own color.
export function avatar(name) {
  const e = element("span", { className: "avatar", ariaHidden: "true" }, name[0]);
  e.style.setProperty("--hue", [...name].reduce((hue, c) => (hue * 31 + c.charCodeAt(0)) % 360, 0));
  return e;
}

// messageItem makes the item of a message. ProtoJSON has an int64 as a string.
export function messageItem({ number, author, text, at }) {
  const date = new Date(at);
  const time = element("time", { dateTime: at, title: date.toLocaleString() }, date.toLocaleTimeString([], { timeStyle: "short" }));
  const item = element("li", {}, avatar(author), element("div", {}, element("b", {}, author), time), element("p", {}, text));
  Object.assign(item.dataset, { number, author, time: date.getTime(), day: date.toLocaleDateString([], { dateStyle: "full" }) });
  return item;
}

// group marks an item that begins a day, or that continues the item before it.
export function group(item) {
  const own = item.dataset, before = item.previousElementSibling?.dataset;
  item.classList.toggle("new-day", own.day !== before?.day);
  item.classList.toggle("continued", own.day === before?.day && own.author === before.author && own.time - before.time < 300_000);
}

// replace replaces the children of a list, and keeps the focus on the element with the same id.
export function replace(list, children) {
  const focused = list.contains(document.activeElement) && document.activeElement.id;
  list.replaceChildren(...children);
  if (focused) $(focused)?.focus();
}

// report shows an error above the composer until the user dismisses it.
export function report(text) {
  if ([...document.querySelectorAll(".failed span")].some((e) => e.textContent === text)) return;
  const note = element("p", { className: "failed" }, element("span", {}, text));
  note.append(element("button", { className: "quiet", onclick: () => note.remove() }, "Dismiss"));
  $("outbox").append(note);
}
