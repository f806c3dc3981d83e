import { checkedText, optionalText } from './arguments.js';
import { utf8 } from './encoding.js';
import { JindouError, StoppedError } from './errors.js';
import type { Message } from './messages.js';
import { type StepOptions, Steps } from './steps.js';
import { fitsOneEvent, StreamEvents, wholeLetters } from './stream_events.js';
import type { Nodes } from './transport.js';

/** The node writes each event to disk, so the pieces of this time share one. */
const gatherMs = 200;

/** By default, the node lets an answer fail after ten minutes without an event. */
const signOfLifeMs = 120_000;

/** The node's limit for a message. */
const textBytesMax = 2 * 2 ** 20;

type Timer = ReturnType<typeof setTimeout>;

const isFinal = (x: unknown): x is JindouError => x instanceof JindouError && x.outcome === 'final';

/** Lets the process end while the timer runs. In Deno, a timer can be a number. */
function unref(timer: unknown): void {
  const { Deno: deno } = globalThis as { Deno?: { unrefTimer(id: number): void } };
  if (typeof timer === 'number') deno?.unrefTimer(timer);
  else (timer as { unref?(): void }).unref?.();
}

/** A message whose text arrives piece by piece. Its calls take effect in their order. */
export class Stream {
  /**
   * Aborts when the stream finds that a user has stopped it, or that it has timed out. Pass it to
   * `fetch`.
   */
  readonly signal: AbortSignal;
  /** The id of the message. */
  readonly id: string;
  readonly #events: StreamEvents;
  readonly #steps: Steps;
  #text = '';
  #textBytes = 0;
  #queue: Promise<unknown> = Promise.resolve();
  #hasEnded = false;
  #isEndStored = false;
  /** True while text waits to be sent in the background, at the earliest at `#nextSendAt`. */
  #isDue = false;
  #nextSendAt = 0;
  #sendTimer?: Timer;
  #lifeTimer?: Timer;
  /** What has failed in the background. The next call throws it. */
  #failure?: Error;

  /** Use `stream` or `resumeStream` of `Jindou`. */
  constructor(
    nodes: Nodes,
    address: object,
    start: Pick<Message, 'id' | 'text' | 'payload'> & Partial<Pick<Message, 'steps'>>,
  ) {
    const isStoppable = start.payload?.stoppable_by !== undefined;
    this.#events = new StreamEvents(nodes, address, start.text, isStoppable);
    this.#events.onSent = () => this.#startLifeTimer();
    this.#steps = new Steps(start.steps ?? []);
    this.signal = this.#events.signal;
    this.id = start.id;
    this.#setText(start.text);
    this.#startLifeTimer();
  }

  /** True once the stream has found that a user has stopped it. */
  get stopped(): boolean {
    return this.signal.reason instanceof StoppedError;
  }

  /**
   * Appends a piece, and returns at once. A later call throws if the piece could not be sent, or a
   * `StoppedError` after a stop. After a failure, the next call still delivers all pieces.
   *
   * An empty piece waits until all is stored, and checks for a stop.
   */
  async write(piece: string): Promise<void> {
    checkedText('a piece', piece);
    this.#checkOpen();
    if (piece === '') return this.#store(() => this.#events.lookForStop());
    this.#setText(this.#text + piece, this.#textBytes + utf8(piece).length);
    this.#report();
    this.#sendSoon();
  }

  /**
   * Replaces the whole text, and waits until it is stored. If the new text only continues the old
   * one, this is a `write` of the rest.
   */
  async replace(text: string): Promise<void> {
    if (checkedText('text', text).startsWith(this.#text))
      return this.write(text.slice(this.#text.length));
    this.#checkOpen();
    this.#setText(text);
    return this.#store();
  }

  /**
   * Begins, changes or ends the step `key`, such as the call of a tool, and waits until that is
   * stored. A step that has ended stays as it is, so use a new key for each call of a tool.
   */
  async step(key: string, options: StepOptions = {}): Promise<void> {
    this.#checkOpen();
    this.#steps.set(key, options, this.#text.length);
    return this.#store();
  }

  /**
   * Ends the stream and its running steps, and waits until all is stored. `text` replaces what was
   * written. After a stop, it changes nothing.
   */
  close(text?: string): Promise<void> {
    return this.#end('close', text);
  }

  /** Ends the stream, and lets clients show that it and its running steps have failed. */
  fail(text?: string): Promise<void> {
    return this.#end('error', text);
  }

  async #end(type: 'close' | 'error', last?: string): Promise<void> {
    const text = optionalText('text', last ?? undefined) ?? this.#text;
    const replaces = text !== this.#text;
    if (replaces) this.#setText(text);
    this.#hasEnded = true;
    this.#cancelSend();
    clearTimeout(this.#lifeTimer);
    this.#steps.endAll(type === 'close' ? 'done' : 'failed');
    await this.#enqueue(async () => {
      if (this.#isEndStored) return;
      if (replaces) this.#events.sent = undefined;
      const rejection = await this.#sendEnd(type, wholeLetters(text));
      this.#isEndStored = true;
      if (type === 'error' || this.stopped) return;
      this.signal.throwIfAborted();
      if (rejection) throw rejection;
    });
  }

  /** Returns a final error of an earlier event. The end makes up only for a temporary one. */
  async #sendEnd(type: 'close' | 'error', text: string): Promise<JindouError | undefined> {
    let failure = this.#takeFailure();
    try {
      await this.#sendSteps(text);
      // Some clients only follow the deltas. But a snapshot can travel with the end.
      if (this.#events.isContinuedBy(text) || !fitsOneEvent(text))
        await this.#events.sendText(text);
    } catch (error) {
      if (!isFinal(error) || (type === 'close' && !fitsOneEvent(text))) throw error;
      failure = error;
    }
    await this.#events.sendEnd(type, text);
    return isFinal(failure) ? failure : undefined;
  }

  #checkOpen(): void {
    this.signal.throwIfAborted();
    if (this.#hasEnded) throw new TypeError('the stream has ended');
  }

  #setText(text: string, bytes = utf8(text).length): void {
    if (bytes > textBytesMax)
      throw new JindouError('a stream has at most 2 MiB of text', 'final', 'stream_too_large');
    this.#text = text;
    this.#textBytes = bytes;
  }

  #takeFailure(): Error | undefined {
    const failure = this.#failure;
    this.#failure = undefined;
    return failure;
  }

  #report(): void {
    this.signal.throwIfAborted();
    const failure = this.#takeFailure();
    if (failure) throw failure;
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(work);
    this.#queue = done.catch(() => undefined);
    return done;
  }

  /** Sends all that waits, without the pause. */
  #store(then?: () => Promise<void>): Promise<void> {
    return this.#enqueue(async () => {
      this.#report();
      await this.#sendAll();
      await then?.();
      this.signal.throwIfAborted();
    });
  }

  #sendSoon(): void {
    if (this.#isDue) return;
    this.#isDue = true;
    const send = () =>
      void this.#enqueue(async () => {
        if (!this.#isDue) return;
        this.#nextSendAt = performance.now() + gatherMs;
        await this.#sendAll().catch((error: Error) => (this.#failure = error));
      });
    const waitMs = this.#nextSendAt - performance.now();
    if (waitMs > 0) this.#sendTimer = setTimeout(send, Math.ceil(waitMs));
    else send();
  }

  #cancelSend(): void {
    this.#isDue = false;
    clearTimeout(this.#sendTimer);
  }

  async #sendAll(): Promise<void> {
    this.#cancelSend();
    const text = wholeLetters(this.#text);
    try {
      await this.#sendSteps(text);
      await this.#events.sendText(text);
    } catch (error) {
      // The caller may now give this object up, and continue the message with another one.
      this.#cancelSend();
      throw error;
    }
  }

  async #sendSteps(text: string): Promise<void> {
    for (const step of this.#steps.unsent) {
      // The node takes the length of its text as the position of a new step.
      if (!this.#steps.hasBegun(step))
        await this.#events.sendText(wholeLetters(text.slice(0, step.position)));
      await this.#events.sendStep(step).catch((error: unknown) => {
        // A rejected step must not hold the text back for ever.
        if (isFinal(error)) this.#steps.markSent(step);
        throw error;
      });
      this.#steps.markSent(step);
    }
  }

  #startLifeTimer(): void {
    clearTimeout(this.#lifeTimer);
    if (this.#hasEnded || this.signal.aborted) return;
    this.#lifeTimer = Stream.#lifeTimerOf(new WeakRef(this));
  }

  /** The timer must not hold the stream, so that an answer dies if its writer has dropped it. */
  static #lifeTimerOf(weak: WeakRef<Stream>): Timer {
    const timer = setTimeout(() => {
      const stream = weak.deref();
      if (stream) void stream.#enqueue(() => stream.#showLife());
    }, signOfLifeMs);
    unref(timer);
    return timer;
  }

  async #showLife(): Promise<void> {
    if (this.#hasEnded) return;
    await this.#events.sendSignOfLife().catch((error: unknown) => {
      if (isFinal(error)) this.#failure = error;
      else this.#startLifeTimer();
    });
  }
}
