// The types of /cajun/watch.js.

/** Returns a client that sends calls, streams and watches over one WebSocket. While only the socket fails, it warns and uses HTTP. */
export function connect(baseUrl: string | URL | readonly (string | URL)[] | undefined, options: SocketOptions): LiveSocket;
/** Returns a client with only watches. With a list, it takes the next gateway after each failure. The default is the page's own origin. */
export function connect(baseUrl?: string | URL | readonly (string | URL)[], options?: Options): Live;

export interface Options {
  /**
   * The headers of each connection. After `unauthenticated`, a function is asked again before a stream or a watch ends with that error.
   * Return a new token 30 s before the old one expires, because a call with an expired one fails.
   */
  headers?: Record<string, string> | (() => Record<string, string> | Promise<Record<string, string>>);
  /** Is told when the connection begins to work or fails. The script connects again by itself, and the watches lose nothing. */
  onStatus?: (status: "online" | "offline", reason?: { code: string; message?: string }) => void;
}

export interface Live {
  /**
   * Calls `callback` with the result of a method at once, and again whenever it changes. It returns the function that stops the watch.
   * The method is "package.Service/Method". The key may be "" if the request contains it. Requests and replies are ProtoJSON, so
   * 64-bit numbers are strings, and fields with their default value are missing. `json_types=true` of protoc-gen-es generates their types.
   */
  watch<Reply = any, Request extends object = object>(
    method: string,
    key: string,
    request: Request,
    callback: (reply: Reply | undefined, error: WatchError | undefined) => void,
  ): () => void;
  /** Stops all watches. Call it when the user changes, because a stream keeps its headers. Later watches open a new stream. */
  close(): void;
}

export interface WatchError {
  /** A code of Connect, such as "permission_denied". */
  code: string;
  message: string;
  /** Each value is an encoded message in base64. */
  details: { type: string; value?: string }[];
  /** True if the gateway has ended the watch. After other errors, it goes on. */
  last: boolean;
  /** True if the log has begun anew. The watch goes on with its first request, so drop the entries that you have. */
  restarted?: boolean;
}

export interface SocketOptions extends Options {
  socket: true;
  /** Gets the errors of `send`, and those of the function for the headers. The default is `console.error`. */
  onError?: (error: CallError & { method?: string; key?: string }) => void;
}

/** Calls, one-way calls and the openings of streams reach each actor in the order in which the page has made them. */
export interface LiveSocket extends Live {
  /**
   * Calls a method, and rejects with a `CallError`. A one-way method resolves with `{}` when it is sent or stored. The script never repeats
   * a call: if the connection is lost before the reply, the outcome is "MAYBE_EXECUTED". The key is needed even if the request contains it.
   */
  call<Reply = any, Request extends object = object>(method: string, key: string, request: Request, options?: CallOptions): Promise<Reply>;
  /** Is `call` without a reply. Errors go to `onError`. If the connection is lost, recent sends can be lost without an error. */
  send<Request extends object = object>(method: string, key: string, request: Request, options?: CallOptions): void;
  /**
   * Calls `callback` with each event of a stream, and returns the function that stops it. After a failure that may pass, the script opens
   * the stream again with the same request, and `callback` gets an error with `missed`. `onEnd` is called if the actor ends the stream
   * without an error.
   */
  stream<Event = any, Request extends object = object>(
    method: string,
    key: string,
    request: Request,
    callback: (event: Event | undefined, error: CallError | undefined) => void,
    options?: { onEnd?: () => void },
  ): () => void;
  /** Stops all streams and watches, rejects the open calls, and closes the socket. Later calls open a new one. */
  close(): void;
}

export interface CallOptions {
  /** Includes the wait for a connection and for earlier calls to the actor. */
  timeoutMs?: number;
  /** Makes your retries of an EXACTLY_ONCE method safe. */
  idempotencyKey?: string;
}

export interface CallError extends Omit<WatchError, "restarted"> {
  /** A retry is safe after "NOT_EXECUTED" and "NOT_COMMITTED". It is missing if a stream has lost its connection. */
  outcome?: "NOT_EXECUTED" | "NOT_COMMITTED" | "MAYBE_EXECUTED" | "ANSWERED" | "KEPT";
  /** The seconds to wait after load shedding. */
  retryAfter?: number;
  /** True if a stream is being opened again, or after an outage, so events may be missing. A call that you make now reaches the actor after the opening. */
  missed?: boolean;
}
