// This program watches with a generated client, in binary form: node watch-typed.js <base URL>.
import assert from "node:assert/strict";
import { create, fromBinary, toBinary } from "@bufbuild/protobuf";
import { createClient } from "@connectrpc/connect";
import { createGrpcTransport } from "@connectrpc/connect-node";
import { createConnectTransport, createGrpcWebTransport } from "@connectrpc/connect-web";
import { Board, NotesRequestSchema, NotesResponseSchema } from "./gen/board/v1/board_pb.js";
import { WatchService } from "./gen/cajun/watch/v1/watch_pb.js";

const baseUrl = process.argv[2];
const transports = {
  "Connect with JSON": createConnectTransport({ baseUrl }),
  "Connect in binary": createConnectTransport({ baseUrl, useBinaryFormat: true }),
  "gRPC-Web": createGrpcWebTransport({ baseUrl }),
  gRPC: createGrpcTransport({ baseUrl }),
};
for (const [name, transport] of Object.entries(transports)) {
  const key = name + baseUrl, got = [];
  const post = (text) => createClient(Board, transport).post({ text }, { headers: { "Cajun-Key": encodeURIComponent(key) } });
  for (const text of "abc") await post(text);
  const log = { method: "board.v1.Board/Notes", key, request: { case: "binary", value: toBinary(NotesRequestSchema, create(NotesRequestSchema)) } };
  while (got.length < 4) { // each stream is left after one page
    const leaving = new AbortController();
    for await (const { updates } of createClient(WatchService, transport).watch({ watches: [{ method: "no.Such/Method" }, log] }, { signal: leaving.signal })) {
      for (const u of updates.filter((u) => u.index === 0)) assert(u.last && u.result.value.code === "unimplemented");
      const page = updates.find((u) => u.index === 1);
      if (!page) continue;
      log.tag = page.tag;
      got.push(...fromBinary(NotesResponseSchema, page.result.value).notes.map((n) => n.text));
      break;
    }
    leaving.abort();
    if (got.length === 3) await post("d");
  }
  assert.deepEqual(got, [..."abcd"]);
  console.log(`ok ${name}`);
}
process.exit(0);
