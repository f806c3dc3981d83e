// The entry `@jindou/client/mini`, for WeChat mini-programs and uni-app.
import type { ChatStorage } from './option_types.js';
import { responseWaitMs, unseenTransferMs } from './silence.js';
import type { Options, SocketClass } from './types.js';

export * from './cards.js';
export * from './index.js';
export * from './threads.js';

interface SocketTask {
  send(options: { data: string; fail(): void }): void;
  close(options: { fail(): void }): void;
  onOpen(listener: () => void): void;
  onMessage(listener: (event: { data: unknown }) => void): void;
  onClose(listener: () => void): void;
  onError(listener: () => void): void;
}

/** What the client uses of `wx` and `uni`. Without a callback, `uni` would return promises. */
export interface MiniPlatform {
  request(options: {
    url: string;
    method: 'POST' | 'PUT';
    header: Record<string, string>;
    data: string | ArrayBuffer;
    dataType: string;
    timeout: number;
    success(result: { statusCode: number; header: object; data: unknown }): void;
    fail(error: { errMsg: string }): void;
  }): { abort(): void };
  connectSocket(options: { url: string; fail(): void }): SocketTask;
  getStorageInfoSync(): { keys: string[] };
  getStorageSync(key: string): unknown;
  setStorageSync(key: string, value: string): void;
  removeStorageSync(key: string): void;
}

/**
 * Without `AbortController`, only this time ends a request. WeChat allows only ten requests, so the
 * small ones that an offline client repeats must end soon.
 */
const callMs = (url: string) =>
  /\/(route|features)$/.test(url) ? responseWaitMs : unseenTransferMs;

/** The default of a minute is too short for a large file on a slow network. */
const uploadMs = 600_000;

const ignore = () => undefined;

/** Returns the part of a `Response` that the client reads. */
function responseOf(status: number, headers: object, data: unknown) {
  const valueOf = (name: string) =>
    Object.entries(headers).find(([x]) => x.toLowerCase() === name.toLowerCase())?.[1] as unknown;
  return {
    status,
    ok: status >= 200 && status < 300,
    headers: { get: (name: string) => valueOf(name)?.toString() ?? null },
    text: () => Promise.resolve(data),
  } as Response;
}

async function request(platform: MiniPlatform, url: string, init: RequestInit): Promise<Response> {
  const body = init.body as string | ArrayBuffer | Blob;
  const data = typeof body === 'object' && 'arrayBuffer' in body ? await body.arrayBuffer() : body;
  // The platform sets the length itself.
  const headers = Object.entries(init.headers ?? {}).filter(([x]) => x !== 'Content-Length');
  return new Promise((done, fail) => {
    const task = platform.request({
      url,
      method: init.method as 'POST' | 'PUT',
      header: Object.fromEntries(headers),
      data,
      dataType: 'text',
      timeout: typeof data === 'string' ? callMs(url) : uploadMs,
      success: (x) => done(responseOf(x.statusCode, x.header, x.data)),
      fail: (x) => fail(new Error(x.errMsg)),
    });
    init.signal?.addEventListener('abort', () => task.abort());
  });
}

const [connecting, open, closed] = [0, 1, 3];

const socketClassOf = (platform: MiniPlatform): SocketClass =>
  class {
    readyState = connecting;
    onopen?: () => void;
    onmessage?: (event: { data: unknown }) => void;
    onclose?: () => void;
    private readonly task: SocketTask;

    constructor(url: string) {
      // `fail` can be called at once, before the client has set its listeners.
      this.task = platform.connectSocket({ url, fail: () => void setTimeout(() => this.end()) });
      this.task.onOpen(() => {
        // `close` can fail before the socket is open, and WeChat allows only five sockets.
        if (this.readyState === closed) return this.close();
        this.readyState = open;
        this.onopen?.();
      });
      this.task.onMessage((x) => this.onmessage?.(x));
      this.task.onClose(() => this.end());
      this.task.onError(() => this.end());
    }

    send(data: string): void {
      this.task.send({ data, fail: () => void setTimeout(() => this.end()) });
    }

    close(): void {
      this.readyState = closed;
      this.task.close({ fail: ignore });
    }

    private end(): void {
      if (this.readyState === closed) return;
      this.readyState = closed;
      this.onclose?.();
    }
  };

/** Its calls run in their order, because they are synchronous. */
function storageOf(platform: MiniPlatform, start: string): ChatStorage {
  const run = <Result>(work: () => Result) => new Promise<Result>((done) => done(work()));
  return {
    read: (prefix) =>
      run(() =>
        platform
          .getStorageInfoSync()
          .keys.filter((x) => x.startsWith(start + prefix))
          .map((x) => [x.slice(start.length), String(platform.getStorageSync(x))] as const),
      ),
    write: (key, value) =>
      run(() =>
        value
          ? platform.setStorageSync(start + key, value)
          : platform.removeStorageSync(start + key),
      ),
  };
}

/**
 * Returns the options with which `connectChat` uses the network and the storage of `wx` or `uni`.
 * The stored keys begin with `name`. Each server needs its own one.
 */
export function miniOptions(
  platform: MiniPlatform,
  name = 'jindou',
): Required<Pick<Options, 'fetch' | 'WebSocket' | 'storage'>> {
  return {
    fetch: (url, init) => request(platform, url, init),
    WebSocket: socketClassOf(platform),
    storage: storageOf(platform, `${name}/`),
  };
}
