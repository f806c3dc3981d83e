// The options of `connectChat`.

/** Keeps texts by key beyond the life of a page. Calls must take effect in their order. */
export interface ChatStorage {
  /** Returns the keys that begin with `prefix`, each with its value. */
  read(prefix: string): Promise<readonly (readonly [string, string])[]>;
  /** Without `value`, it deletes the key. */
  write(key: string, value?: string): Promise<unknown>;
  /** Keeps a waiting file. `read` must list its key with an empty text, and `write` deletes it. */
  writeFile?(key: string, file: Blob): Promise<unknown>;
  readFile?(key: string): Promise<Blob | undefined>;
  /** Runs `work` while no other tab runs work with this `name`. Only tabs need it. */
  lock?(name: string, work: () => Promise<void>): unknown;
  /** Passes a text to the listeners of the other tabs. Only tabs need it. */
  announce?(text: string): void;
  /** Calls `listener` with each text that another tab announces. The result ends that. */
  listen?(listener: (text: string) => void): () => void;
}

/** A class with the interface of the browser's `WebSocket`. */
export type SocketClass = new (url: string) => { send(text: string): void; close(): void };

export interface Options {
  /** The uid, which a stored token needs. By default, the node names the uid of the JWT. */
  readonly uid?: string;
  /** The WebSocket address. By default, the client asks the node. */
  readonly socketUrl?: string;
  /** The device flag of the login, for which a stored token is valid. The default is 1 (web). */
  readonly deviceFlag?: number;
  /** Makes the HTTP requests and the uploads in place of the global `fetch`. */
  readonly fetch?: (url: string, request: RequestInit) => Promise<Response>;
  /** Replaces the global `WebSocket`. */
  readonly WebSocket?: SocketClass;
  /**
   * The list of chats gets only this many bytes of a message, from 64 to 65,536. Large messages
   * then cannot slow the start. By default, it gets whole messages.
   */
  readonly previewBytes?: number;
  /** Keeps unsent messages, files and drafts. The default is IndexedDB, except in the adapter. */
  readonly storage?: ChatStorage | false;
  /** A message that has waited this long is `held`, and only `resend` sends it. */
  readonly confirmAfterMs?: number;
  /** Also keeps the chats in the storage. To show them without a token, pass `uid` too. */
  readonly keepChats?: boolean;
  /** Loads no list of chats, and takes only the messages of `watchGroup`. A guest always has it. */
  readonly watchOnly?: boolean;
  /** Loads the list of chats in pages. It is on in `@jindou/client`, and off in the adapter. */
  readonly paging?: boolean;
  /**
   * Removes the metadata of pictures and videos, such as the location, and makes thumbnails.
   * It is on in `@jindou/client`, and off in the adapter.
   */
  readonly cleanPictures?: boolean;
}
