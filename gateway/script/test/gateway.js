// A fake gateway with one actor, whose calls append to a log. Its stream has the numbers of new entries, and its watch has each once.
// A token is the time at which it expires. network.js connects the script to it.

/** @typedef {(frame: Record<string, any>) => void} Answer */
/** @typedef {{ token: () => number, ask?: () => Promise<void> }} Credentials */
/** @typedef {{ type: string, answer: Answer, credentials: Credentials, position: number, work: Promise<void> }} Reader */

const EXPIRED = { code: "unauthenticated", message: "the token has expired" };
export const TOO_LARGE = { code: "resource_exhausted", outcome: "NOT_EXECUTED", details: [{ type: "cajun.v1.ExceededLimit", value: "CAQ" }] };
export const MAX_BYTES = 1000;

export class Gateway {
  /** It ignores the parameter renew. */
  isOld = false;
  /** @type {unknown[]} the requests of the calls that have run */
  log = [];
  /** @type {Set<Reader>} */
  readers = new Set();
  /** @type {Record<string, any> | undefined} the answer to each opening of a stream */
  refusal;
  openings = 0;
  /** @type {{ code: string, status: number } | undefined} the answer to each handshake, while the gateway still serves HTTP */
  socketRefusal;
  /** How long the method Recent takes to read the log, and then to reply. */
  recentMs = () => 0;

  /**
   * Serves a frame, and returns the function that cancels it.
   * @param {Record<string, any>} frame
   * @param {Credentials} credentials
   * @param {Answer} answer
   */
  serve({ type, method, request, tag, resend }, credentials, answer) {
    if (type === "stream") this.openings++;
    const refusal = isExpired(credentials) ? { ...EXPIRED, outcome: "NOT_EXECUTED" } : type === "stream" && this.refusal;
    if (refusal) {
      answer({ error: refusal, last: true, ...(type === "watch" && { tag: "refused" }) });
      return () => {};
    }
    if (JSON.stringify(request ?? {}).length > MAX_BYTES) {
      answer({ error: TOO_LARGE, last: true });
      return () => {};
    }
    if (method?.endsWith("/Recent")) {
      setTimeout(() => {
        const lines = this.log.map((_, i) => ({ number: String(i + 1) }));
        setTimeout(() => answer({ reply: lines.length > 0 ? { lines } : {}, last: true }), this.recentMs());
      }, this.recentMs());
      return () => {};
    }
    if (type === "call") {
      this.append(request.n);
      setTimeout(() => answer({ reply: {}, last: true }), request.ms ?? 0);
      return () => {};
    }

    const token = credentials.token();
    const own = type === "watch" || this.isOld ? { token: () => token } : credentials;
    const reader = { type, answer, credentials: own, position: Number(tag), work: Promise.resolve() };
    this.readers.add(reader);
    if (type === "watch" && (resend || !tag || reader.position < this.log.length)) this.#sendPage(reader);
    return () => this.readers.delete(reader);
  }

  /** @param {unknown} [entry] */
  append(entry) {
    const number = this.log.push(entry);
    for (const reader of this.readers) reader.work = reader.work.then(() => this.#notify(reader, number));
  }

  /** @param {Record<string, any>} error */
  endStreams(error) {
    for (const reader of this.readers) {
      if (reader.type === "stream") this.#end(reader, { error });
    }
  }

  /**
   * @param {Reader} reader
   * @param {number} number
   */
  async #notify(reader, number) {
    if (this.readers.has(reader) && isExpired(reader.credentials)) await reader.credentials.ask?.();
    if (!this.readers.has(reader)) return;

    const isWatch = reader.type === "watch";
    if (isExpired(reader.credentials)) this.#end(reader, isWatch ? { error: EXPIRED, tag: "refused" } : { error: { ...EXPIRED, outcome: "MAYBE_EXECUTED" } });
    else if (!isWatch) reader.answer({ reply: { number } });
    else if (reader.position < this.log.length) this.#sendPage(reader);
  }

  /** @param {Reader} reader */
  #sendPage(reader) {
    reader.answer({ tag: String(this.log.length), reply: { from: reader.position, to: this.log.length } });
    reader.position = this.log.length;
  }

  /**
   * @param {Reader} reader
   * @param {Record<string, any>} frame
   */
  #end(reader, frame) {
    this.readers.delete(reader);
    reader.answer({ ...frame, last: true });
  }
}

/** @param {Credentials} credentials */
function isExpired(credentials) {
  return credentials.token() < Date.now();
}
