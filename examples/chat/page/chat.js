// Signs the user in, and shows the lists of channels.
import { callOnce, me, watch } from "./actors.js";
import { openChannel } from "./channel.js";
import { composeFor } from "./composer.js";
import { $, avatar, element, replace, report } from "./dom.js";

// These are the last replies of two watches. ProtoJSON leaves out empty lists and zeros.
let mine, topics = {};
let current, closeCurrent;

if (me) {
  $("app").hidden = false;
  $("me").textContent = me;
  $("avatar").replaceWith(avatar(me));
  watch("chat.v1.User/Unread", me, (reply) => {
    mine = reply.channels ?? [];
    show();
  });
  watch("chat.v1.Directory/List", "all", (reply) => {
    topics = reply.topics ?? {};
    show();
  });
} else {
  $("sign-in").hidden = false;
  $("sign-in").user.focus();
}

// show draws everything around the log. The address names the open channel.
function show() {
  if (!mine) return;
  const find = (name) => mine.find((m) => m.channel === name);
  const open = find(location.hash.slice(1)) ?? find(current) ?? mine[0];
  if (open?.channel !== current) {
    closeCurrent?.();
    current = open?.channel;
    closeCurrent = current && openChannel(current);
    composeFor(current);
  }
  const topic = Object.hasOwn(topics, current) && topics[current];
  $("title").textContent = open ? `# ${current}` : `Hello, ${me}`;
  $("about").textContent = open ? [`${open.members} ${open.members > 1 ? "members" : "member"}`, topic].filter(Boolean).join(" · ") : "";
  $("leave").hidden = !open;
  $("welcome").hidden = !!open;
  replace($("channels"), mine.map(channelLink));
  replace($("listing"), Object.keys(topics).sort().map((name) => listingItem(name, find(name))));
  const elsewhere = mine.some((m) => m !== open && m.unread);
  $("menu").classList.toggle("unread", elsewhere);
  const unread = mine.reduce((sum, m) => sum + Number(m.unread ?? 0), 0);
  document.title = `${unread ? `(${unread}) ` : ""}${me} · Cajun Chat`;
}

function channelLink({ channel, unread }) {
  const link = element("a", { id: `channel-${channel}`, href: `#${channel}`, ariaCurrent: channel === current ? "page" : null });
  link.append(element("span", {}, channel));
  if (unread) link.append(element("b", { className: "badge", title: "unread messages" }, unread));
  return link;
}

function listingItem(channel, joined) {
  const button = element("button", { id: `join-${channel}`, onclick: () => join(channel) }, joined ? "Open" : "Join");
  return element("li", {}, element("div", {}, element("b", {}, `# ${channel}`), element("p", {}, topics[channel])), button);
}

// join and leave change nothing on the page, because the watch of Unread does that.
function join(channel, topic) {
  $("directory").close();
  location.hash = channel;
  callOnce("chat.v1.User/Join", me, { channel, topic }).catch((error) => report(`Joining #${channel} failed: ${error.message}.`));
}

function leave(channel) {
  callOnce("chat.v1.User/Leave", me, { channel }).catch((error) => report(`Leaving #${channel} failed: ${error.message}.`));
}

$("sign-in").onsubmit = (event) => {
  event.preventDefault();
  sessionStorage.setItem("user", event.target.user.value.toLowerCase());
  location.reload();
};
$("sign-out").onclick = () => {
  sessionStorage.removeItem("user");
  location.reload();
};
$("create").onsubmit = (event) => {
  event.preventDefault();
  join(event.target.channel.value.toLowerCase(), event.target.topic.value);
  event.target.reset();
};
$("leave").onclick = () => leave(current);
$("first-channel").onclick = () => join("general", "Everything that has no other place");
$("browse").onclick = $("browse-all").onclick = () => $("directory").showModal();

// On a narrow screen, the button opens the sidebar, and each other click closes it.
function showSidebar(isOpen) {
  $("menu").ariaExpanded = $("app").classList.toggle("sidebar-open", isOpen);
}
$("app").onclick = (event) => showSidebar(event.target === $("menu"));

addEventListener("keydown", (event) => {
  if (event.key === "Escape") showSidebar(false);
  const step = event.altKey && { ArrowUp: -1, ArrowDown: 1 }[event.key];
  if (!step || !current) return;
  event.preventDefault();
  location.hash = mine.at((mine.findIndex((m) => m.channel === current) + step) % mine.length).channel;
});
addEventListener("hashchange", show);
addEventListener("status", ({ detail }) => {
  $("app").dataset.status = detail;
  $("status").textContent = detail === "online" ? "Connected" : "Reconnecting…";
});
