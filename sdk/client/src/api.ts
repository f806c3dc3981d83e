// Calls the client API, with a fresh token, on a node that responds.
import type { CallPath, CallRequest, CallResponse } from './calls.js';
import { ChatError } from './chat_error.js';
import { backoff } from './logic/backoff.js';
import { Identity, isGuest, uidClaimsOf } from './logic/identity.js';
import { textOr } from './logic/payloads.js';
import { hasExpired, lifeOf, renewalPoint, Tokens } from './logic/tokens.js';
import { WriteOrder } from './logic/write_order.js';
import {
  mayBeOnline,
  notTheApi,
  refusal,
  tokenFailure,
  tokenIn,
  uidUnknown,
  unreachable,
} from './setup_errors.js';
import { followBody, limitSilence, responseWaitMs } from './silence.js';
import type { Options } from './types.js';

export { ChatError };

const attemptsMax = 4;
/** A call fails at once if the node asks it to wait longer than this. */
const retryWaitMaxMs = 30_000;
const timerMaxMs = 2 ** 31;

/** A browser opens six connections to a host. The application needs some of them too. */
const callsMax = 4;

const urlOf = (address: string, path: string) => address.replace(/\/+$/, '') + path;

/** The client API writes a flag as 0 or 1. */
export function flag(value: boolean): number;
export function flag(value?: boolean): number | undefined;
export function flag(value?: boolean) {
  return value === undefined ? undefined : Number(value);
}

/** Returns true if background work must not repeat the call that has failed with `error`. */
export const isFinal = (error: unknown): boolean =>
  !(error instanceof ChatError && (error.temporary || error.status === 401));

export const otherUser = () =>
  new ChatError(403, 'other_user', 'the new token belongs to another user');

/** `rejected` is true if the node has rejected the last token, so that a cached one is useless. */
export type TokenSource = (request: { readonly rejected: boolean }) => string | Promise<string>;

export class ClientApi {
  readonly identity: Identity;
  readonly deviceFlag: number;
  /** The content epoch, which changes when the node is restored from a backup. */
  epoch?: string;
  /** The node's time minus that of this device, as of the last login. */
  clockOffsetMs = 0;
  /** Is true if the node has rejected a token before its expiry, until it accepts one. */
  revoked = false;
  /** Says whether the socket works, which shows that the network does. */
  isConnected?: () => boolean;
  onNewEpoch?: () => void;
  onOtherUser?: () => void;
  /** Is called when `identity` knows more. Without it, the node is not asked for the uid. */
  onIdentity?: () => void;
  readonly addresses: readonly string[];
  private readonly tokens = new Tokens(
    (rejected) => this.fetchToken(rejected),
    Date.now,
    () => this.nodeTime(),
  );
  readonly writes = new WriteOrder(
    () => (globalThis.performance ?? Date).now(),
    (ms) => this.sleep(ms),
  );
  /** The functions that end the running requests and waits, each with its kind. */
  private readonly aborts = new Map<() => void, string>();
  private closed = false;
  private userChanged = false;
  /** The newest token whose uid only the node can name, and the call that asks for it. */
  private unverified?: { token: string; asking?: Promise<void> };
  private features?: { row: CallResponse<'/features'>; time: number };
  /** Is true after a node has executed a call. Later failures are not due to the set-up. */
  private reached = false;
  /** Is true if `fetch` has returned the last response without a stream. */
  private hidesProgress = false;
  private readonly waiting: (() => void)[] = [];
  private running = 0;
  private current = 0;
  private renewal?: ReturnType<typeof setTimeout>;

  constructor(
    address: string | readonly string[],
    private readonly source: TokenSource,
    readonly options: Options = {},
  ) {
    this.addresses = typeof address === 'string' ? [address] : address;
    if (!this.addresses?.length || typeof source !== 'function')
      throw new TypeError('connectChat needs an address and a function that returns a token');
    this.identity = new Identity(options.uid);
    this.deviceFlag = options.deviceFlag ?? 1;
  }

  get uid(): string {
    return this.identity.uid;
  }

  get address(): string {
    return this.addresses[this.current] ?? '';
  }

  nodeTime(deviceTime = Date.now()): number {
    return deviceTime + this.clockOffsetMs;
  }

  /** Goes on to the next node, unless another failure has done that already. */
  avoid(address: string): void {
    if (address === this.address) this.current = (this.current + 1) % this.addresses.length;
  }

  /** Returns a token of the user of this chat. Unless it `verifies`, it makes no call for that. */
  async token(verifies = true): Promise<string> {
    const token = this.userChanged ? '' : await this.tokens.token();
    const { unverified } = this;
    if (verifies && unverified?.token === token && !this.userChanged) {
      await (unverified.asking ??= this.askUid(token).catch((error: unknown) => {
        unverified.asking = undefined;
        throw error;
      }));
    }
    if (this.userChanged) throw otherUser();
    return token;
  }

  rejectToken(token: string): void {
    this.tokens.reject(token);
    this.revoked ||= !hasExpired(token, this.nodeTime());
    if (this.identity.contradicts(uidClaimsOf(token))) this.endForOtherUser();
  }

  endForOtherUser(): void {
    this.userChanged = true;
    this.onOtherUser?.();
  }

  /** Returns the response of `/features` that has named the uid, once and only if it is new. */
  takeFeatures(): CallResponse<'/features'> | undefined {
    const { features } = this;
    this.features = undefined;
    return features && Date.now() - features.time < responseWaitMs ? features.row : undefined;
  }

  /**
   * Retries temporary failures. Every call of the client API is safe to repeat. A write waits
   * while a node can still execute an earlier write to the same thing.
   */
  call<Path extends CallPath>(
    path: Path,
    body: CallRequest<Path>,
    attempts?: number,
  ): Promise<CallResponse<Path>>;
  call(path: string, body: object, attempts?: number): Promise<unknown> {
    return this.writes.run(path, body, (onUnanswered) =>
      this.attempt(path, body, onUnanswered, attempts),
    );
  }

  /** Makes a call that outlives `close` and the page. Its result is ignored. */
  callInParting(path: string, body: object): void {
    const send = this.options.fetch ?? fetch;
    this.token()
      .then((token) =>
        send(urlOf(this.address, path), {
          method: 'POST',
          keepalive: true,
          headers: this.headers(token),
          body: JSON.stringify(body),
          signal: globalThis.AbortSignal?.timeout?.(responseWaitMs),
        }),
      )
      .catch(() => undefined);
  }

  /**
   * Ends the requests that wait on a dead network. Their calls try again. A response that has begun
   * goes on, because it can be what has delayed the socket.
   */
  abortRequests(): void {
    this.aborts.forEach((code, abort) => code === 'network' && abort());
  }

  close(): void {
    this.closed = true;
    this.aborts.forEach((_, abort) => abort());
    clearTimeout(this.renewal);
  }

  /** Makes one attempt with this token. */
  async post(path: string, body: object, token: string): Promise<unknown> {
    const { address } = this;
    const request = { method: 'POST', headers: this.headers(token), body: JSON.stringify(body) };
    const { response, text } = await this.timed('network', async (signal, onProgress) => {
      const send = this.options.fetch ?? fetch;
      const response = await send(urlOf(address, path), { ...request, signal });
      this.hidesProgress = !followBody(response, onProgress);
      return { response, text: await response.text() };
    }).catch(async (error: ChatError) => {
      this.avoid(address);
      throw await this.diagnose(address, error);
    });
    if (response.status === 401) this.rejectToken(token);
    if (response.status >= 500) this.avoid(address);
    this.noteEpoch(response.headers.get('X-WK-Content-Epoch'));
    if (!response.ok)
      throw refusal(path, response, text, this.nodeTime(), this.reached ? undefined : address);
    try {
      const result: unknown = JSON.parse(text);
      this.reached = true;
      this.revoked = false;
      return result;
    } catch {
      const advice = this.reached ? '' : `. ${notTheApi(address)}`;
      throw new ChatError(0, 'network', `${path}: the response is not JSON${advice}`, 0, !!advice);
    }
  }

  /** Makes the attempts of a call whose turn in `writes` has come. */
  async attempt(
    path: string,
    body: object,
    onUnanswered: () => void,
    attempts = attemptsMax,
  ): Promise<unknown> {
    let renewed = false;
    for (let failures = 0; ;) {
      try {
        // The route is the same for all users.
        return await this.limited(async () =>
          this.post(path, body, await this.token(path !== '/route')),
        );
      } catch (error) {
        if (!(error instanceof ChatError)) throw error;
        if (error.code === 'network' || error.status >= 500) onUnanswered();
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

  /** Ends early if the client is closed. */
  sleep(ms: number): Promise<void> {
    return new Promise((done) => {
      const end = () => {
        clearTimeout(timer);
        this.aborts.delete(end);
        done();
      };
      const timer = setTimeout(end, this.closed ? 0 : ms);
      this.aborts.set(end, 'closed');
    });
  }

  private async limited<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.running < callsMax) this.running += 1;
    else await new Promise<void>((go) => this.waiting.push(go));
    try {
      return await work();
    } finally {
      const next = this.waiting.shift();
      if (next) next();
      else this.running -= 1;
    }
  }

  /** Runs `work` until it ends, it makes no progress in time, or the client is closed. */
  private timed<Result>(
    code: string,
    work: (signal: AbortSignal | undefined, onProgress: () => void) => Promise<Result>,
  ) {
    return new Promise<Result>((done, reject) => {
      const control = globalThis.AbortController ? new AbortController() : undefined;
      const end = () => {
        silence.stop();
        this.aborts.delete(abort);
      };
      const fail = (error: unknown) =>
        reject(
          this.closed
            ? new ChatError(0, 'closed', 'the chat is closed')
            : code === 'no_token'
              ? tokenFailure(String(error))
              : new ChatError(0, code, String(error)),
        );
      const abort = () => {
        end();
        fail(new Error('no response in time'));
        control?.abort();
      };
      const silence = limitSilence(
        abort,
        () => code === 'network' && this.hidesProgress && this.isConnected?.(),
      );
      const onProgress = () => {
        if (!this.aborts.has(abort)) return;
        this.aborts.set(abort, 'arriving');
        silence.restart();
      };
      this.aborts.set(abort, code);
      if (this.closed) abort();
      else void work(control?.signal, onProgress).finally(end).then(done, fail);
    });
  }

  private async fetchToken(rejected: boolean): Promise<string> {
    const token = tokenIn(
      await this.timed('no_token', async () => this.source({ rejected })),
      this.options.uid === undefined,
    );
    const user = this.identity.take(uidClaimsOf(token));
    if (user === 'other') {
      this.endForOtherUser();
      throw otherUser();
    }
    if (user === 'unknown' && this.onIdentity) this.unverified = { token };
    this.onIdentity?.();
    this.renewLater(token);
    return token;
  }

  private async askUid(token: string): Promise<void> {
    const row = (await this.post('/features', {}, token)) as CallResponse<'/features'>;
    const uid = textOr(row.uid);
    if (!uid) throw uidUnknown();
    this.features = { row, time: Date.now() };
    if (this.identity.confirm(uidClaimsOf(token), uid)) this.onIdentity?.();
    else this.endForOtherUser();
  }

  /** Has the next token ready before the node closes the connection for the old one. */
  private renewLater(token: string): void {
    const wait = lifeOf(token, this.nodeTime()) * renewalPoint + 500;
    clearTimeout(this.renewal);
    if (wait < timerMaxMs && !this.closed)
      this.renewal = setTimeout(() => this.token().catch(() => undefined), wait);
  }

  private headers(token: string): Record<string, string> {
    const headers = { 'Content-Type': 'application/json' };
    if (this.options.uid === undefined || isGuest(this.uid))
      return { ...headers, 'Authorization': `Bearer ${token}` };
    return {
      ...headers,
      'Authorization': `Bearer ${encodeURIComponent(token)}`,
      'X-Uid': encodeURIComponent(this.uid),
      'X-Device-Flag': String(this.deviceFlag),
    };
  }

  private async diagnose(address: string, error: ChatError): Promise<ChatError> {
    if (this.reached || this.closed || !mayBeOnline()) return error;
    return unreachable(
      address,
      error.message,
      async () =>
        !this.options.fetch &&
        this.timed('network', (signal) =>
          fetch(urlOf(address, '/route'), { mode: 'no-cors', cache: 'no-store', signal }),
        ).then(
          () => true,
          () => false,
        ),
    );
  }

  private noteEpoch(epoch: string | null): void {
    const before = this.epoch;
    this.epoch = epoch ?? before;
    if (before !== undefined && before !== this.epoch) this.onNewEpoch?.();
  }
}
