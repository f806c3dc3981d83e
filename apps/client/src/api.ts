// Calls the client API, with a fresh token, on a node that responds.
import { backoff } from './logic/backoff.js';
import { objectIn, textOr } from './logic/payloads.js';
import { claimsOf, lifeOf, renewalPoint, Tokens } from './logic/tokens.js';
import { WriteOrder } from './logic/write_order.js';
import type { Options } from './types.js';

const responseWaitMs = 10_000;
const attemptsMax = 4;
/** A call fails at once if the node asks it to wait longer than this. */
const retryWaitMaxMs = 30_000;
const timerMaxMs = 2 ** 31;

/** A browser opens six connections to a host. The application needs some of them too. */
const callsMax = 4;

const urlOf = (address: string, path: string) => address.replace(/\/+$/, '') + path;

/** The client API writes a flag as 0 or 1. */
export const flag = (value?: boolean) => value === undefined ? undefined : Number(value);

/** The failure of a call. */
export class ChatError extends Error {
  /**
   * `status` is the HTTP status, or 0 if there was no response. `code` is the code of the node,
   * or one of `network`, `no_token`, `other_user`, `closed`, `not_watching`, `upload_failed`,
   * `cancelled` and `unknown_file`. `retryAfterMs` is the wait that the node has asked for, or 0.
   */
  constructor(readonly status: number, readonly code: string, message: string,
    readonly retryAfterMs = 0) {
    super(message);
    this.name = 'ChatError';
  }

  /** Is true if the same call can succeed later. */
  get temporary(): boolean {
    const { code, status } = this;
    return code !== 'closed' && (status === 0 || status === 429 || status >= 500);
  }
}

/** Returns true if background work must not repeat the call that has failed with `error`. */
export const isFinal = (error: unknown): boolean =>
  !(error instanceof ChatError && (error.temporary || error.status === 401));

export type TokenSource = () => string | Promise<string>;

export class ClientApi {
  uid: string;
  readonly deviceFlag: number;
  /** The content epoch, which changes when the node is restored from a backup. */
  epoch?: string;
  onNewEpoch?: () => void;
  private readonly tokens = new Tokens(() => this.fetchToken(), Date.now);
  private readonly closing = new AbortController();
  private readonly writes = new WriteOrder(() => performance.now(), (ms) => this.sleep(ms));
  private readonly waiting: (() => void)[] = [];
  private running = 0;
  private current = 0;
  private renewal?: ReturnType<typeof setTimeout>;

  constructor(private readonly addresses: readonly string[], private readonly source: TokenSource,
    private readonly options: Options = {}) {
    this.uid = options.uid ?? '';
    this.deviceFlag = options.deviceFlag ?? 1;
  }

  get address(): string {
    return this.addresses[this.current] ?? '';
  }

  /** Goes on to the next node, unless another failure has done that already. */
  avoid(address: string): void {
    if (address === this.address)
      this.current = (this.current + 1) % this.addresses.length;
  }

  token(): Promise<string> {
    return this.tokens.token();
  }

  rejectToken(token: string): void {
    this.tokens.reject(token);
  }

  /**
   * Retries temporary failures. Every call of the client API is safe to repeat. A write waits
   * while a node can still execute an earlier write to the same thing.
   */
  call<Result>(path: string, body: object, attempts = attemptsMax): Promise<Result> {
    return this.writes.run(path, body,
      (onUnanswered) => this.attempt<Result>(path, body, attempts, onUnanswered));
  }

  /** Makes a call that outlives `close` and the page. Its result is ignored. */
  callInParting(path: string, body: object): void {
    const send = this.options.fetch ?? fetch;
    this.token().then((token) => send(urlOf(this.address, path), { method: 'POST', keepalive: true,
      headers: this.headers(token), body: JSON.stringify(body),
      signal: AbortSignal.timeout(responseWaitMs) })).catch(() => undefined);
  }

  close(): void {
    this.closing.abort();
    clearTimeout(this.renewal);
  }

  private async attempt<Result>(path: string, body: object, attempts: number,
    onUnanswered: () => void): Promise<Result> {
    let renewed = false;
    for (let failures = 0; ;) {
      try {
        return await this.limited(() => this.post(path, body)) as Result;
      } catch (error) {
        if (!(error instanceof ChatError))
          throw error;
        if (error.code === 'network' || error.status >= 500)
          onUnanswered();
        if (error.status === 401 && !renewed) {
          renewed = true;
          continue;
        }
        failures += 1;
        if (!error.temporary || failures >= attempts || error.retryAfterMs > retryWaitMaxMs)
          throw error;
        await this.sleep(Math.max(backoff(failures), error.retryAfterMs));
      }
    }
  }

  /** Ends early if the adapter is closed. */
  private sleep(ms: number): Promise<void> {
    const { signal } = this.closing;
    return new Promise((done) => {
      const end = () => {
        clearTimeout(timer);
        signal.removeEventListener('abort', end);
        done();
      };
      const timer = setTimeout(end, signal.aborted ? 0 : ms);
      signal.addEventListener('abort', end);
    });
  }

  private async limited<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.running < callsMax)
      this.running += 1;
    else
      await new Promise<void>((go) => this.waiting.push(go));
    try {
      return await work();
    } finally {
      const next = this.waiting.shift();
      if (next)
        next();
      else
        this.running -= 1;
    }
  }

  /** Runs `work` until it ends, its time is over, or the adapter is closed. */
  private async timed<Result>(code: string, work: (signal: AbortSignal) => Promise<Result>) {
    const control = new AbortController();
    const abort = () => control.abort();
    const timer = setTimeout(abort, responseWaitMs);
    const aborted = new Promise<never>((_, fail) =>
      control.signal.addEventListener('abort', () => fail(new Error('no response in time'))));
    this.closing.signal.addEventListener('abort', abort);
    try {
      this.closing.signal.throwIfAborted();
      return await Promise.race([work(control.signal), aborted]);
    } catch (error) {
      throw this.closing.signal.aborted
        ? new ChatError(0, 'closed', 'the chat is closed') : new ChatError(0, code, String(error));
    } finally {
      clearTimeout(timer);
      this.closing.signal.removeEventListener('abort', abort);
    }
  }

  private async fetchToken(): Promise<string> {
    const token = textOr(await this.timed('no_token', async () => this.source())).trim();
    const uid = this.options.uid ?? textOr(claimsOf(token).sub);
    if (!token || !uid)
      throw new ChatError(0, 'no_token', 'the token is empty, or has no claim "sub"');
    if (this.uid && uid !== this.uid)
      throw new ChatError(401, 'other_user', 'the new token belongs to another user');
    this.uid = uid;
    this.renewLater(token);
    return token;
  }

  /** Has the next token ready before the node closes the connection for the old one. */
  private renewLater(token: string): void {
    const wait = lifeOf(token, Date.now()) * renewalPoint + 500;
    clearTimeout(this.renewal);
    if (wait < timerMaxMs && !this.closing.signal.aborted)
      this.renewal = setTimeout(() => this.token().catch(() => undefined), wait);
  }

  private headers(token: string): Record<string, string> {
    const headers = { 'Content-Type': 'application/json' };
    if (this.options.uid === undefined)
      return { ...headers, 'Authorization': `Bearer ${token}` };
    return { ...headers, 'Authorization': `Bearer ${encodeURIComponent(token)}`,
      'X-Uid': encodeURIComponent(this.uid), 'X-Device-Flag': String(this.deviceFlag) };
  }

  private async post(path: string, body: object): Promise<unknown> {
    const token = await this.token();
    const { address } = this;
    const request = { method: 'POST', headers: this.headers(token), body: JSON.stringify(body) };
    const { response, text } = await this.timed('network', async (signal) => {
      const send = this.options.fetch ?? fetch;
      const response = await send(urlOf(address, path), { ...request, signal });
      return { response, text: await response.text() };
    }).catch((error: unknown) => {
      this.avoid(address);
      throw error;
    });
    if (response.status === 401)
      this.tokens.reject(token);
    if (response.status >= 500)
      this.avoid(address);
    this.noteEpoch(response.headers.get('X-WK-Content-Epoch'));
    if (!response.ok) {
      const { code, msg } = objectIn(text) ?? {};
      throw new ChatError(response.status, textOr(code, 'unknown'),
        `${path}: ${textOr(msg, `status ${response.status}`)}`,
        Number(response.headers.get('Retry-After')) * 1000 || 0);
    }
    try {
      return JSON.parse(text);
    } catch {
      throw new ChatError(0, 'network', `${path}: the response is not JSON`);
    }
  }

  private noteEpoch(epoch: string | null): void {
    const before = this.epoch;
    this.epoch = epoch ?? before;
    if (before !== undefined && before !== this.epoch)
      this.onNewEpoch?.();
  }
}
