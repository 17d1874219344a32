// The page of TestBrowserRecoversBehindNginx. One stream has to outlast all steps.
import { connect } from "/cajun/watch.js";

const DESK = "desk.v1.Desk/";
const control = (path, body) => fetch(`/test/${path}`, { method: "POST", body });
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

async function until(isDone) {
  while (!(await isDone())) await sleep(50);
}

function want(got, wanted) {
  if (JSON.stringify(got) !== JSON.stringify(wanted)) throw new Error(`got ${JSON.stringify(got)}, want ${JSON.stringify(wanted)}`);
}

let tokenMs = 3000;
let expiry = 0;
let status = "";
const live = connect("", {
  socket: true,
  headers() {
    expiry = Date.now() + tokenMs;
    return { Authorization: String(expiry) };
  },
  onStatus: (now) => (status = now),
});

// told has the sums of the events, and what the errors mean.
let told = [];
let sum = 0;
live.stream(DESK + "Watch", "a", {}, (event, error) => {
  if (event) told.push(Number(event.sum ?? 0));
  else if (error.last) control("report", "failed").then(() => control("report", `the stream has ended: ${error.message}`));
  else if (error.missed) told.push("missed");
});

const transport = () => live.call(DESK + "Try", "b", {}).then(({ headers }) => headers["cajun-principal"], () => "none");

// add waits until the stream has an event from now.
async function add() {
  sum++;
  await control("add");
  await until(() => told.at(-1) === sum);
}

async function outage(fault) {
  await control(`fault/${fault}`);
  await until(() => status === "offline");
  await sleep(1000);
  await control("fault/none");
  await add();
  want([told[0], await transport()], ["missed", "socket"]);
}

async function badEvents(script) {
  await live.call(DESK + "Try", "a", { script });
  await until(() => told.includes("missed"));
  await add();
}

const steps = {
  async "the stream opens"() {
    await add();
  },
  async "an expired token costs no event"() {
    await until(() => Date.now() > expiry);
    tokenMs = 600_000;
    await add();
    want(told, [sum]);
  },
  async "a large call fails alone"() {
    const { code, outcome } = await live.call(DESK + "Try", "a", { script: "x".repeat(200_000) }).catch((error) => error);
    await add();
    want([code, outcome, told], ["resource_exhausted", "NOT_EXECUTED", [sum]]);
  },
  "a reader that is behind goes on": () => badEvents("flood"),
  "an event that is not UTF-8 freezes nothing": () => badEvents("garbage"),
  "a 502 passes": () => outage("crash"),
  "a 404 passes": () => outage("no route"),
  async "a proxy that wants a token leads to HTTP"() {
    tokenMs = 3000;
    await control("fault/bearer");
    await until(async () => (await transport()) === "http");
    await add();
  },
  async "a quiet stream over HTTP gets its new token before the next event"() {
    tokenMs = 600_000;
    await until(() => told.includes("missed") && told.at(-1) === sum);
    await add();
  },
  "bad events over HTTP freeze nothing": () => badEvents("garbage"),
  async "the socket comes back"() {
    await control("fault/none");
    await until(async () => (await transport()) === "socket");
    await add();
  },
};

try {
  for (const [name, step] of Object.entries(steps)) {
    await control("report", name);
    told = [];
    await step();
  }
  await control("report", "all passed");
} catch (error) {
  await control("report", "failed");
  await control("report", `${error.message}; the stream got ${told.slice(-10)}`);
}
