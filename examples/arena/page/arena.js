// Connects the page to the actors. Everything travels over one WebSocket, which the gateway's script reopens after a failure.
import { connect } from "/cajun/watch.js";
import { colors, showFrame } from "./draw.js";
import { onSteer } from "./input.js";

const $ = (id) => document.getElementById(id);
const coins = (n) => `${n} ${Number(n) === 1 ? "coin" : "coins"}`;
const lobbyKey = "main";
const ticksPerSecond = 20;

// Each tab has its own player. Until it has a name, it only watches.
let me = sessionStorage.getItem("name");
const live = connect(location.origin, {
  socket: true,
  headers: () => ({ Authorization: `Name ${encodeURIComponent(me ?? "(spectator)")}` }),
  onStatus: (status) => ($("status").textContent = status === "online" ? "" : "Reconnecting…"),
  onError: () => {}, // the next input replaces a lost one
});

// Replies omit fields with default values, so each use has a default.
let lobby = {};
let profile = {};
let room = { key: "", world: {}, stop() {} };
let ownRoom = ""; // the match that this player is in, or whose result is on the screen

// showRoom streams the player's own match, or else the latest one.
function showRoom() {
  const key = ownRoom || String(lobby.matches ?? "");
  if (key === room.key) return;
  room.stop();
  room = { key, world: {}, stop() {} };
  if (!key) return;
  room.stop = live.stream("arena.v1.Room/Frames", key, {}, (world) => {
    if (!world) return; // each frame has the whole world, so missed ones do not matter
    room.world = world;
    showFrame(key, world, me);
    render();
  });
}

// join retries, because the script repeats no call, and a second Join changes nothing.
async function join() {
  for (let attempt = 1; ; attempt++) {
    try {
      await live.call("arena.v1.Lobby/Join", lobbyKey, {});
      ownRoom = profile.room ?? "";
      return update();
    } catch (error) {
      if (attempt === 10 || error.code === "unauthenticated") return fail(error);
      await new Promise((resolve) => setTimeout(resolve, 500));
    }
  }
}

function fail(error) {
  $("problem").textContent = error.message;
  $("name").hidden = false;
}

// A live query does not notice changes of an index, so the page asks for the leaderboard regularly.
async function loadLeaders() {
  const board = await live.call("arena.v1.Lobby/Leaders", lobbyKey, {}).catch(() => null);
  if (board) $("leaders").replaceChildren(...(board.leaders ?? []).map(({ name, best }) => row(name, best)));
  setTimeout(loadLeaders, 2000);
}

// row sets only textContent, so a name is never markup.
function row(name, score) {
  const item = document.createElement("li");
  item.append(Object.assign(document.createElement("span"), { textContent: name }));
  item.append(Object.assign(document.createElement("b"), { textContent: score }));
  item.classList.toggle("me", name === me);
  return item;
}

function render() {
  const { pawns = [], ticksLeft = 0 } = room.world;
  const ranking = pawns.map((pawn, seat) => ({ score: 0, seat, ...pawn })).sort((a, b) => b.score - a.score);
  $("scores").replaceChildren(...ranking.map(({ name, score, seat, present }) => {
    const item = row(name, score);
    item.style.setProperty("--color", colors[seat]);
    item.classList.toggle("away", !present);
    return item;
  }));
  $("match").textContent = room.key && `${ownRoom ? "Match" : "Watching match"} ${room.key}`;
  $("clock").textContent = ticksLeft ? `${Math.ceil(ticksLeft / ticksPerSecond)} s` : "";
  if (me) renderPanel(ranking, ticksLeft);
}

function renderPanel(ranking, ticksLeft) {
  const waiting = lobby.waiting ?? [];
  const isWaiting = waiting.includes(me);
  const own = ranking.find(({ name }) => name === me);
  $("profile").textContent = `${me} · ${coins(profile.coins ?? 0)}`;
  $("panel").hidden = Boolean(profile.room);
  $("play").hidden = isWaiting;
  if (isWaiting) {
    $("headline").textContent = "Your match starts in a moment";
    $("hint").textContent = `In the lobby: ${waiting.join(", ")}. Bots take the free seats.`;
  } else if (ownRoom && own && !ticksLeft) {
    const place = 1 + ranking.filter(({ score }) => score > own.score).length;
    $("headline").textContent = place === 1 ? "You win!" : `Place ${place} of ${ranking.length}`;
    $("hint").textContent = `You collected ${coins(own.score)}.`;
    $("play").textContent = "Play again";
  }
}

function update() {
  showRoom();
  render();
}

// follow starts the live queries, and through them the stream.
function follow() {
  room.key = "";
  live.watch("arena.v1.Lobby/Status", lobbyKey, {}, (reply) => {
    lobby = reply ?? lobby;
    update();
  });
  if (!me) return;
  $("name").hidden = true;
  $("name").value = me;
  live.watch("arena.v1.Player/Profile", me, {}, (reply) => {
    profile = reply ?? profile;
    ownRoom = profile.room ?? ownRoom;
    update();
  });
}

$("panel").addEventListener("submit", (event) => {
  event.preventDefault();
  $("problem").textContent = "";
  if (!$("name").hidden) {
    me = $("name").value;
    sessionStorage.setItem("name", me);
    live.close(); // streams and live queries keep the name with which they were opened
    follow();
  }
  join();
});

onSteer($("field"), () => room.world.pawns?.find(({ name }) => name === me), (direction) => {
  if (profile.room) live.send("arena.v1.Room/Steer", profile.room, direction, { timeoutMs: 500 });
});
follow();
loadLeaders();
