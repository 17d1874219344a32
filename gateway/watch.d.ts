// The types of /cajun/watch.js.

/** Returns a client for a gateway. With a list, it takes the next gateway after each failure. The default is the page's own origin. */
export function connect(baseUrl?: string | URL | readonly (string | URL)[], options?: Options): Live;

export interface Options {
  /** The headers of each new stream. After `unauthenticated`, a function is asked once more before the watch gets that error. */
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
