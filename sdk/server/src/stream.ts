import { checkedText, optionalText } from './arguments.js';
import { type Json, utf8 } from './encoding.js';
import { StoppedError } from './errors.js';
import type { Message } from './messages.js';
import { type Call, type Nodes, sleepUntil } from './transport.js';

/** A message whose text arrives piece by piece. Its calls take effect in their order. */
export class Stream {
  readonly #nodes: Nodes;
  readonly #address: object;
  readonly #isStoppable: boolean;
  readonly #stop = new AbortController();
  /** Aborts when a call finds that a user has stopped the stream. Pass it to `fetch`. */
  readonly signal: AbortSignal = this.#stop.signal;
  /** The id of the message. */
  readonly id: string;
  #text: string;
  /** The text that the node has. It is not known after a failure. */
  #sent: string | undefined;
  #queue: Promise<unknown> = Promise.resolve();
  #hasEnded = false;
  /** Until this time, a node can still carry out a failed attempt of an earlier event. */
  #lateUntil = 0;

  /** Use `stream` or `resumeStream` of `Jindou`. */
  constructor(nodes: Nodes, address: object, start: Pick<Message, 'id' | 'text' | 'payload'>) {
    this.#nodes = nodes;
    this.#address = address;
    this.#isStoppable = start.payload?.stoppable_by !== undefined;
    this.id = start.id;
    this.#text = this.#sent = start.text;
  }

  /** True once a call has found that a user has stopped the stream. */
  get stopped(): boolean {
    return this.signal.aborted;
  }

  /**
   * Appends a piece. If the call fails, the next one still delivers the piece. After a stop, it
   * throws a `StoppedError`. An empty piece only checks for that.
   */
  async write(piece: string): Promise<void> {
    await this.replace(this.#text + checkedText('a piece', piece));
  }

  /** Replaces the whole text. If the new one only continues it, the node gets just the rest. */
  async replace(text: string): Promise<void> {
    checkedText('text', text);
    if (this.#hasEnded && !this.stopped) throw new TypeError('the stream has ended');
    const isSame = text === this.#text;
    this.#text = text;
    await this.#enqueue(async () => {
      await this.#flush();
      if (isSame) await this.#lookForStop();
      this.signal.throwIfAborted();
    });
  }

  /** Ends the stream. `text` replaces what was written. After a stop, it changes nothing. */
  close(text?: string): Promise<void> {
    return this.#end('close', text);
  }

  /** Ends the stream, and lets clients show that it has failed. */
  fail(text?: string): Promise<void> {
    return this.#end('error', text);
  }

  async #end(type: string, last?: string): Promise<void> {
    optionalText('text', last ?? undefined);
    this.#hasEnded = true;
    return this.#enqueue(() => {
      const text = last ?? this.#wholeLetters();
      return this.#post(type, text === this.#sent ? {} : { snapshot: { kind: 'text', text } });
    });
  }

  /** A piece can end between the two halves of an emoji. */
  #wholeLetters(): string {
    return this.#text.replace(/[\ud800-\udbff]$/, '');
  }

  async #flush(): Promise<void> {
    const [text, sent] = [this.#wholeLetters(), this.#sent];
    if (text === sent) return;
    this.#sent = undefined;
    if (sent !== undefined && text.startsWith(sent))
      await this.#post(
        'delta',
        { kind: 'text', delta: text.slice(sent.length) },
        utf8(sent).length,
      );
    else await this.#post('snapshot', { kind: 'text', text });
    this.#sent = text;
  }

  async #lookForStop(): Promise<void> {
    if (!this.#isStoppable || this.stopped) return;
    const body = { ...this.#address, event_key: 'main' };
    const { data } = await this.#nodes.run<{ data: { events: Json[] } }>(
      (call) => call.read('/message/eventsync', body),
      'streams',
    );
    if (data.events[0]?.event_type === 'stream.cancel') this.#stop.abort(new StoppedError());
  }

  #enqueue(step: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(step);
    this.#queue = done.catch(() => undefined);
    return done;
  }

  /**
   * A late delta changes nothing while the text only grows, and no event changes an ended stream.
   * So only a snapshot must wait for the failed attempts before it, and for its own.
   */
  async #post(type: string, payload: Json, offset?: number): Promise<void> {
    if (this.stopped) return;
    const event = { event_id: crypto.randomUUID(), event_type: `stream.${type}`, payload, offset };
    const kind = type === 'snapshot' ? 'repeatable' : 'harmless';
    if (type === 'snapshot') await sleepUntil(this.#lateUntil);
    const post = (call: Call) =>
      call
        .request<{ data: Json }>(kind, '/message/event', { ...this.#address, ...event })
        .finally(() => {
          this.#lateUntil = Math.max(this.#lateUntil, call.lateUntil);
        });
    const { data } = await this.#nodes.run(post, 'streams');
    // The manager can stop any stream. Only a delta distinguishes that from `stream.cancel`.
    if ((this.#isStoppable || type === 'delta') && data.stream_status === 'cancelled')
      this.#stop.abort(new StoppedError());
  }
}
