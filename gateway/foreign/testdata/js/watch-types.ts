// TypeScript has to accept this use of the script, except for the marked lines.
import { connect, type WatchError } from "/cajun/watch.js";

const live = connect(["https://a.example.com", new URL("https://b.example.com")], { headers: async () => ({ Authorization: "ann" }) });
const stop: () => void = live.watch<{ count?: number }>("board.v1.Board/Count", "a", {}, (reply, error) => {
  const failure: WatchError | undefined = error;
  // @ts-expect-error there is no reply after an error
  console.log(reply.count, failure?.last);
});
// @ts-expect-error a key is a string
live.watch("board.v1.Board/Count", 7, {}, stop);
connect().close();

const socket = connect("", { socket: true, onError: (error) => console.log(error.outcome, error.method) });
const counted: Promise<{ count?: number }> = socket.call("board.v1.Board/Post", "a", { text: "x" }, { timeoutMs: 500, idempotencyKey: "k" });
socket.send("desk.v1.Desk/Tell", "a", { amount: 1 });
socket.stream<{ sum?: string }>("desk.v1.Desk/Watch", "a", {}, (event, error) => console.log(event?.sum, error?.last, error?.missed), { onEnd: stop })();
// @ts-expect-error only a socket sends calls
live.call("board.v1.Board/Post", "a", {});
