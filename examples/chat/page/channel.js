// Shows one channel: its messages, its history, and who is typing.
import { call, me, watch } from "./actors.js";
import { $, group, messageItem, report } from "./dom.js";

// openChannel shows a channel, and returns a function that closes it.
export function openChannel(channel) {
  const log = $("log").content.firstElementChild.cloneNode(true);
  const [list, more, beginning, end, newest] = ["ol", ".older", ".beginning", ".end", ".newest"].map((s) => log.querySelector(s));
  beginning.firstElementChild.textContent = `Welcome to #${channel}`;
  $("view").replaceChildren(log);

  // The watch gives each message once and in order, whichever node dies. So the page only appends, until the log begins anew.
  const stopMessages = watch("chat.v1.Channel/Messages", channel, (reply) => {
    if (!list.firstChild) offer(reply.older);
    const items = (reply.messages ?? []).map(messageItem);
    list.append(...items);
    items.forEach(group);
    markRead();
  }, () => list.replaceChildren());

  const stopTyping = watch("chat.v1.Typing/Who", channel, (reply) => {
    const others = (reply.users ?? []).filter((user) => user !== me);
    const who = others.length > 3 ? "Several people" : new Intl.ListFormat("en").format(others);
    $("typing").textContent = who && `${who} ${others.length > 1 ? "are" : "is"} typing…`;
  });

  // offer lets the button load a page of the history. The reply has the request for the page before it.
  function offer(older) {
    more.hidden = !older;
    beginning.hidden = !!older;
    more.onclick = async () => {
      more.disabled = true;
      try {
        const reply = await call("chat.v1.Channel/History", channel, older);
        const first = list.firstChild, items = reply.messages.map(messageItem);
        list.prepend(...items);
        [...items, first].forEach(group);
        offer(reply.older);
        edges.unobserve(more); // so that the observer reports the button again if it is still in sight
        edges.observe(more);
      } catch (error) {
        report(`Older messages were not loaded: ${error.message}.`);
      }
      more.disabled = false;
    };
  }

  // Messages count as read while the user can see the end of the log. One call at a time is enough for a busy channel.
  let isMarking = false;
  async function markRead() {
    const last = list.lastChild;
    if (isMarking || !last || document.hidden || !newest.hidden) return;
    isMarking = true;
    await call("chat.v1.User/MarkRead", me, { channel, number: last.dataset.number }).catch(() => {}); // the badge stays
    isMarking = false;
    if (last !== list.lastChild) markRead();
  }

  const edges = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) {
      if (target === more && isIntersecting) more.click();
      if (target !== end) continue;
      newest.hidden = isIntersecting;
      markRead();
    }
  }, { root: log, rootMargin: "300px 0px 40px" });
  edges.observe(more);
  edges.observe(end);
  newest.onclick = () => log.scrollTo(0, 0);
  document.addEventListener("visibilitychange", markRead);

  return () => {
    stopMessages();
    stopTyping();
    edges.disconnect();
    document.removeEventListener("visibilitychange", markRead);
    log.remove();
    $("typing").textContent = "";
  };
}
