// Sends requests, and decides when a failed one is sent again.
import { objectIn, parseJson, toJson } from './encoding.js';
import { JindouError, type Outcome } from './errors.js';

/** A `repeatable` write has the same effect if it arrives twice. A `single` one does not. */
export type Kind = 'read' | 'repeatable' | 'single';

/** The result of one request. */
type Attempt = { value: unknown } | { error: JindouError; waitMs: number };

const pauseMsMin = 100;
const pauseMsMax = 2000;

/** A request that is safe to repeat gets this part of the timeout, so a frozen node leaves time. */
const attemptShare = 1 / 3;

/** After these errors of Node.js and Bun, no byte has left the process. */
const unsent = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT|ConnectionRefused)$/;

export const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** A proxy, or a node before release 0.7.0, does not name the outcome. */
function outcomeOf(status: number, text: string, named: unknown): Outcome {
  if (named === 'final' || named === 'not_done' || named === 'unknown') return named;
  if (status === 429) return 'not_done';
  const isTemporary = /^(unknown|busy|unavailable|lost|stopping|not_leader)/.test(text);
  return status >= 500 || status === 408 || (status === 400 && isTemporary) ? 'unknown' : 'final';
}

function rejectionOf({ status, headers }: Response, text: string): Attempt {
  const { msg, code, outcome } = objectIn(text) ?? {};
  const reason = typeof msg === 'string' ? msg : '';
  const error = new JindouError(
    `status ${status}${reason && `: ${reason}`}`,
    outcomeOf(status, reason, outcome),
    typeof code === 'string' ? code : undefined,
    status,
  );
  return { error, waitMs: 1000 * (Number(headers.get('retry-after')) || 0) };
}

/** The error of `fetch` can contain the address or a header, so only its code is kept. */
function failureOf(thrown: unknown): Attempt {
  const { cause, code } = thrown as { cause?: { code?: unknown }; code?: unknown };
  const found = cause?.code ?? code;
  const name = typeof found === 'string' ? found : 'network error';
  const outcome = unsent.test(name) ? 'not_done' : 'unknown';
  return { error: new JindouError(`no response (${name})`, outcome, 'no_response'), waitMs: 0 };
}

function addressOf(url: string): string {
  if (!/^https?:\/\/[^\s/@?#]+(\/[^\s?#]*)?$/i.test(url))
    throw new TypeError('url must be like http://127.0.0.1:5001, without a user or a query');
  return url.replace(/\/+$/, '');
}

/** The nodes of one cluster. */
export class Nodes {
  readonly urls: string[];
  readonly #token: string;
  readonly #fetch: typeof fetch | undefined;
  /** The index of the node that gets the next request. */
  current = 0;
  /** True once the cluster has said that all its nodes detect a repeated send. That is for good. */
  hasOnce = false;

  constructor(
    urls: readonly string[],
    token: string,
    readonly timeoutMs: number,
    ownFetch?: typeof fetch,
  ) {
    if (urls.length === 0) throw new TypeError('url must name at least one node');
    if (/[^ -~]/.test(token)) throw new TypeError('token must be printable ASCII');
    this.urls = urls.map(addressOf);
    this.#token = token;
    this.#fetch = ownFetch;
  }

  get headers() {
    return { token: this.#token, 'accept': 'application/json', 'content-type': 'application/json' };
  }

  /** Makes one request. `read` returns the value of a response, or throws if it is incomplete. */
  async attempt(url: string, init: RequestInit, ms: number, read: Reader): Promise<Attempt> {
    const abort = new AbortController();
    const timer = setTimeout(() => abort.abort(), ms);
    try {
      // A redirect would take the token to another host.
      const options = { ...init, redirect: 'manual', signal: abort.signal } as const;
      const response = await (this.#fetch ?? fetch)(url, options);
      const text = await response.text();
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
  readonly #deadline: number;
  /** True if a write of this call has succeeded. */
  hasWritten = false;

  constructor(
    readonly nodes: Nodes,
    private readonly timeoutMs = nodes.timeoutMs,
  ) {
    // Timers take at most 31 bits.
    if (!(timeoutMs > 0 && timeoutMs < 2 ** 31)) throw new TypeError('timeoutMs is out of range');
    this.#deadline = performance.now() + timeoutMs;
  }

  /** Sends a GET request if there is no body. */
  read<T>(path: string, body?: object): Promise<T> {
    return this.request('read', path, body);
  }

  write<T>(path: string, body: object): Promise<T> {
    return this.request('repeatable', path, body);
  }

  async request<T>(kind: Kind, path: string, body?: object): Promise<T> {
    const { nodes } = this;
    const init = { method: body ? 'POST' : 'GET', headers: nodes.headers, body: toJson(body) };
    const msMax = kind === 'single' ? Infinity : this.timeoutMs * attemptShare;
    return (await this.#retry(kind, path.split('?')[0] ?? '', async (ms) => {
      const at = nodes.current;
      const url = `${nodes.urls[at]}${path}`;
      const result = await nodes.attempt(url, init, Math.min(ms, msMax), readJson);
      if ('error' in result && result.error.outcome !== 'final' && nodes.current === at)
        nodes.current = (at + 1) % nodes.urls.length;
      return result;
    })) as T;
  }

  /** Sends a file to a signed address. It gets no manager token, because it can be a bucket. */
  async upload(url: string, init: RequestInit): Promise<void> {
    // The statuses 409 and 412 mean that an earlier attempt has stored the file.
    const read: Reader = ({ ok, status }) =>
      ok || status === 409 || status === 412 ? { value: undefined } : undefined;
    await this.#retry('repeatable', 'the upload', (ms) => this.nodes.attempt(url, init, ms, read));
  }

  async #retry(kind: Kind, what: string, attempt: (ms: number) => Promise<Attempt>) {
    const left = () => this.#deadline - performance.now();
    const count = this.nodes.urls.length;
    let mayBeDone = false;
    for (let failures = 1; ; failures += 1) {
      const result = await attempt(Math.max(left(), 1));
      if ('value' in result) {
        this.hasWritten ||= kind !== 'read';
        return result.value;
      }
      const { message, outcome, code, status } = result.error;
      mayBeDone ||= kind !== 'read' && outcome === 'unknown';
      // Each node gets one attempt before a pause.
      const usualMs = Math.min(pauseMsMin * 2 ** (failures / count), pauseMsMax);
      const pauseMs =
        failures % count ? 0 : Math.max(result.waitMs, (usualMs * (1 + Math.random())) / 2);
      if (
        outcome === 'final' ||
        (mayBeDone && kind === 'single') ||
        left() < pauseMs + pauseMsMin
      ) {
        const temporary = this.hasWritten ? 'unknown' : 'not_done';
        const overall = mayBeDone ? 'unknown' : outcome === 'final' ? outcome : temporary;
        throw new JindouError(`${what}: ${message}`, overall, code, status);
      }
      await sleep(pauseMs);
    }
  }
}
