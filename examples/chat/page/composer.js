// Sends what the user writes.
import { call, callOnce } from "./actors.js";
import { $, element, report } from "./dom.js";

const text = $("text"), drafts = new Map();
let channel, typedAt = 0, posts = Promise.resolve();

// composeFor directs the composer to a channel, or hides it. Each channel keeps its draft.
export function composeFor(name) {
  drafts.set(channel, text.value);
  channel = name;
  typedAt = 0;
  $("composer").hidden = !name;
  text.value = drafts.get(name) ?? "";
  text.placeholder = `Message #${name}`;
  if (matchMedia("(pointer: fine)").matches) text.focus();
}

// post shows a text in the outbox until it is stored. Only the watch puts it into the log, as for all other users.
// Each post waits for the one before, so that they keep their order.
function post(channel, text) {
  const note = element("p", { className: "sending" }, element("span", {}, `Sending: ${text}`));
  $("outbox").append(note);
  posts = posts
    .then(() => callOnce("chat.v1.Channel/Post", channel, { text }))
    .catch((error) => report(`Your post to #${channel} failed: ${error.message}. Its text: ${text}`))
    .finally(() => note.remove());
}

// A lost call does no harm here, so nobody repeats it.
const tellTyping = (method) => call(`chat.v1.Typing/${method}`, channel, {}, { attempts: 1 }).catch(() => {});

text.oninput = () => {
  if (Date.now() - typedAt < 2000) return;
  typedAt = Date.now();
  tellTyping("Start");
};

text.onkeydown = (event) => {
  if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
  event.preventDefault();
  $("composer").requestSubmit();
};

$("composer").onsubmit = (event) => {
  event.preventDefault();
  if (!text.value.trim()) return;
  post(channel, text.value.trim());
  tellTyping("Stop");
  text.value = "";
  typedAt = 0;
  text.focus();
  document.querySelector(".log").scrollTo(0, 0);
};

// The outbox ends with the page, so the browser asks before it leaves.
addEventListener("beforeunload", (event) => {
  if (document.querySelector(".sending")) event.preventDefault();
});
