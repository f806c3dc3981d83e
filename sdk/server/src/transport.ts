// Sends requests, and decides when a failed one is sent again.
import { fetchDirectly, mayUseProxy } from './direct.js';
import { objectIn, parseJson, toJson, utf8 } from './encoding.js';
import { JindouError, type Outcome } from './errors.js';
import { Lane } from './lanes.js';
import { lateMsOf } from './late_writes.js';

/**
 * A `repeatable` write has the same effect if it arrives twice, but a late copy can undo a later
 * write. A `harmless` one can also arrive late. A `single` one must not arrive twice.
 */
export type Kind = 'read' | 'harmless' | 'repeatable' | 'single';

/** Each has a limit of its own, so that a mass mailing delays no stream and no page view. */
type LaneName = 'sends' | 'streams' | 'uploads' | 'others';

/** The result of one request. */
type Attempt = { value: unknown } | { error: JindouError; waitMs: number };

const pauseMsMin = 100;
const pauseMsMax = 2000;

/**
 * A request that is safe to repeat ends after a silence of this part of the timeout, so a frozen
 * node leaves time for another one.
 */
const silenceShare = 1 / 3;

/** After these errors of Node.js and Bun, no byte has left the process. */
const unsent = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT|ConnectionRefused)$/;

export const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** `time` is one of `performance.now()`. A timer can fire a little early by that clock. */
export async function sleepUntil(time: number): Promise<void> {
  while (performance.now() < time) await sleep(Math.ceil(time - performance.now()));
}

/** Timers take at most 31 bits. */
export function checkTimeout(ms: unknown): void {
  if (!(typeof ms === 'number' && ms > 0 && ms < 2 ** 31))
    throw new TypeError('timeoutMs must be a number from 1 to 2^31');
}

/** Next.js caches responses without this option. Older Cloudflare Workers reject it. */
function cacheOption(): RequestInit {
  try {
    new Request('http://localhost', { cache: 'no-store' });
    return { cache: 'no-store' };
  } catch {
    return {};
  }
}

/** A proxy does not name the outcome. */
function outcomeOf(status: number, named: unknown): Outcome {
  if (named === 'final' || named === 'not_done' || named === 'unknown') return named;
  if (status === 429) return 'not_done';
  return status >= 500 || status === 408 ? 'unknown' : 'final';
}

function rejectionOf({ status, headers }: Response, text: string): Attempt {
  const { msg, code, outcome } = objectIn(text) ?? {};
  const reason = typeof msg === 'string' ? msg : '';
  const error = new JindouError(
    `status ${status}${reason && `: ${reason}`}`,
    outcomeOf(status, outcome),
    typeof code === 'string' ? code : undefined,
    status,
  );
  return { error, waitMs: 1000 * (Number(headers.get('retry-after')) || 0) };
}

function fieldsOf(error: unknown): { code?: string; syscall?: string; message?: string } {
  const { code, syscall, message } = (error ?? {}) as Record<string, unknown>;
  const all = Object.entries({ code, syscall, message });
  return Object.fromEntries(all.filter(([, value]) => typeof value === 'string'));
}

/** The error of `fetch` can contain the address or a header, so only its code is kept. */
function failureOf(thrown: unknown): Attempt {
  const error = (thrown ?? {}) as { cause?: object };
  const { code, syscall, message } = { ...fieldsOf(error), ...fieldsOf(error.cause) };
  const name = code ?? 'network error';
  // Deno has no codes.
  const isUnsent = unsent.test(name) || syscall === 'connect' || message?.includes(' (Connect): ');
  const outcome = isUnsent ? 'not_done' : 'unknown';
  return { error: new JindouError(`no response (${name})`, outcome, 'no_response'), waitMs: 0 };
}

/** Calls `onProgress` at the start, and after each part. Not every `fetch` has such a stream. */
async function textOf(response: Response, onProgress: () => void): Promise<string> {
  onProgress();
  const reader = response.body?.getReader?.();
  if (!reader) return response.text();
  const decoder = new TextDecoder();
  for (let text = ''; ; onProgress()) {
    const { done, value } = await reader.read();
    text += decoder.decode(value, { stream: !done });
    if (done) return text;
  }
}

function addressOf(url: unknown): string {
  if (typeof url !== 'string' || !/^https?:\/\/[^\s/@?#]+(\/[^\s?#]*)?$/i.test(url))
    throw new TypeError('url must be like http://127.0.0.1:5001, without a user or a query');
  return url.replace(/\/+$/, '');
}

/** The nodes of one cluster. */
export class Nodes {
  readonly urls: string[];
  readonly #token: string;
  readonly #fetch: typeof fetch | undefined;
  readonly #cache = cacheOption();
  readonly #lanes: Partial<Record<LaneName, Lane>> = {};
  /** The index of the node that gets the next request. */
  current = 0;
  /** The features that the cluster has reported so far. */
  readonly features = new Set<string>();

  constructor(
    urls: readonly string[],
    token: string,
    readonly timeoutMs: number,
    ownFetch?: typeof fetch,
  ) {
    if (urls.length === 0) throw new TypeError('url must name at least one node');
    if (/[^ -~]/.test(token)) throw new TypeError('token must be printable ASCII');
    if (ownFetch !== undefined && typeof ownFetch !== 'function')
      throw new TypeError('fetch must be a function');
    checkTimeout(timeoutMs);
    this.urls = urls.map(addressOf);
    this.#token = token;
    this.#fetch = ownFetch;
  }

  get headers() {
    return { token: this.#token, 'accept': 'application/json', 'content-type': 'application/json' };
  }

  /**
   * Runs the requests of one method when its turn comes. It returns only when none of its failed
   * attempts can undo a later call. `steps` must not begin another call.
   */
  async run<T>(
    steps: (call: Call) => Promise<T>,
    laneName: LaneName = 'others',
    timeoutMs = this.timeoutMs,
  ): Promise<T> {
    checkTimeout(timeoutMs);
    const lane = (this.#lanes[laneName] ??= new Lane());
    const call = new Call(this, timeoutMs, await lane.enter(timeoutMs));
    let value: T;
    try {
      value = await steps(call);
    } catch (error) {
      lane.leave(!(error instanceof JindouError) || error.outcome === 'final');
      throw error;
    }
    lane.leave(true);
    await call.outlastAttempts();
    return value;
  }

  read<T>(path: string, body?: object): Promise<T> {
    return this.run((call) => call.read(path, body));
  }

  write<T>(path: string, body: object): Promise<T> {
    return this.run((call) => call.write(path, body));
  }

  /**
   * Makes one request, which ends after `ms` or after a silence of `silenceMs`. `read` returns the
   * value of a response, or throws if it is incomplete.
   */
  async attempt(
    url: string,
    init: RequestInit,
    ms: number,
    read: Reader,
    silenceMs = ms,
  ): Promise<Attempt> {
    const abort = new AbortController();
    const end = performance.now() + ms;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const restart = () => {
      clearTimeout(timer);
      timer = setTimeout(
        () => abort.abort(),
        Math.max(Math.min(silenceMs, end - performance.now()), 1),
      );
    };
    restart();
    try {
      // A redirect would take the token to another host.
      const options = {
        ...init,
        ...this.#cache,
        redirect: 'manual',
        signal: abort.signal,
      } as const;
      const response = await (!this.#fetch && mayUseProxy()
        ? fetchDirectly(url, options, restart)
        : (this.#fetch ?? fetch)(url, options));
      const text = await textOf(response, restart);
      return read(response, text) ?? rejectionOf(response, text);
    } catch (error) {
      return failureOf(abort.signal.aborted ? { code: 'timeout' } : error);
    } finally {
      clearTimeout(timer);
    }
  }
}

type Reader = (response: Response, text: string) => { value: unknown } | undefined;

/** An export has JSON lines. Any other page with status 200 does not come from the manager API. */
const readJson: Reader = ({ ok, headers }, text) => {
  const type = headers.get('content-type') ?? '';
  if (ok && type.startsWith('application/json')) return { value: parseJson(text) };
  return ok && /^(application\/x-ndjson|text\/plain)/.test(type) ? { value: text } : undefined;
};

/** The requests of one method call. They share a deadline. */
export class Call {
  /** True if a write of this call has succeeded. */
  hasWritten = false;
  /** Until this time, a node can still carry out an attempt that has failed. */
  lateUntil = 0;
  /** The content epoch of the last response that had one. An edit must repeat it. */
  contentEpoch = '0';
  #canUndo = false;

  /** Use `run` of `Nodes`. */
  constructor(
    readonly nodes: Nodes,
    private readonly timeoutMs: number,
    private readonly deadline: number,
  ) {}

  /** Sends a GET request if there is no body. */
  read<T>(path: string, body?: object): Promise<T> {
    return this.request('read', path, body);
  }

  write<T>(path: string, body: object): Promise<T> {
    return this.request('repeatable', path, body);
  }

  /** A string as `body` is JSON already. An attempt can be silent for a part of `spanMs`. */
  async request<T>(
    kind: Kind,
    path: string,
    body?: object | string,
    spanMs = this.timeoutMs,
  ): Promise<T> {
    const { nodes } = this;
    const text = typeof body === 'object' ? toJson(body) : body;
    const init = { method: text ? 'POST' : 'GET', headers: nodes.headers, body: text };
    const silenceMs = kind === 'single' ? Infinity : spanMs * silenceShare;
    const read: Reader = (response, content) => {
      this.contentEpoch = response.headers.get('x-wk-content-epoch') ?? this.contentEpoch;
      return readJson(response, content);
    };
    return (await this.#retry(kind, path.split('?')[0] ?? '', async (ms) => {
      const at = nodes.current;
      const url = `${nodes.urls[at]}${path}`;
      const result = await nodes.attempt(url, init, ms, read, silenceMs);
      if ('value' in result) return result;
      if (result.error.outcome !== 'final' && nodes.current === at)
        nodes.current = (at + 1) % nodes.urls.length;
      if (result.error.outcome === 'unknown' && kind !== 'read') {
        const last = performance.now() + lateMsOf(utf8(text ?? '').length);
        this.lateUntil = Math.max(this.lateUntil, last);
        this.#canUndo ||= kind !== 'harmless';
      }
      return result;
    })) as T;
  }

  /** Waits until no failed attempt can undo a later call. It fails if the timeout is too short. */
  async outlastAttempts(): Promise<void> {
    if (!this.#canUndo) return;
    if (this.lateUntil > Math.max(this.deadline, performance.now())) {
      const text = 'a retry has succeeded, but an earlier attempt can still undo a later call';
      throw new JindouError(`${text}. The timeout is too short to wait`, 'unknown', 'no_response');
    }
    await sleepUntil(this.lateUntil);
  }

  /** Pauses before the next round of attempts. It returns false if no time is left for that. */
  async pause(round: number, leastMs = 0): Promise<boolean> {
    const usualMs = round && Math.min(pauseMsMin * 2 ** round, pauseMsMax);
    const pauseMs = Math.max(leastMs, (usualMs * (1 + Math.random())) / 2);
    if (this.deadline - performance.now() < pauseMs + pauseMsMin) return false;
    await sleep(pauseMs);
    return true;
  }

  /** Sends a file to a signed address. It gets no manager token, because it can be a bucket. */
  async upload(url: string, init: RequestInit): Promise<void> {
    // The statuses 409 and 412 mean that an earlier attempt has stored the file.
    const read: Reader = ({ ok, status }) =>
      ok || status === 409 || status === 412 ? { value: undefined } : undefined;
    await this.#retry('harmless', 'the upload', (ms) => this.nodes.attempt(url, init, ms, read));
  }

  async #retry(kind: Kind, what: string, attempt: (ms: number) => Promise<Attempt>) {
    const count = this.nodes.urls.length;
    let mayBeDone = false;
    for (let failures = 1; ; failures += 1) {
      const result = await attempt(Math.max(this.deadline - performance.now(), 1));
      if ('value' in result) {
        this.hasWritten ||= kind !== 'read';
        return result.value;
      }
      const { message, outcome, code, status } = result.error;
      mayBeDone ||= kind !== 'read' && outcome === 'unknown';
      // Each node gets one attempt before a pause.
      const pause = () =>
        failures % count ? this.pause(0) : this.pause(failures / count, result.waitMs);
      if (outcome === 'final' || (mayBeDone && kind === 'single') || !(await pause())) {
        const temporary = this.hasWritten ? 'unknown' : 'not_done';
        const isOpen = mayBeDone || this.#canUndo;
        const overall = isOpen ? 'unknown' : outcome === 'final' ? outcome : temporary;
        throw new JindouError(`${what}: ${message}`, overall, code, status);
      }
    }
  }
}
