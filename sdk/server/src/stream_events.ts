import { type Json, utf8 } from './encoding.js';
import { JindouError, StoppedError } from './errors.js';
import { type Step, stepPrefix } from './steps.js';
import { type Call, type Nodes, sleepUntil } from './transport.js';

/** An event has at most 320 KiB, and a character takes up to 6 bytes in JSON. */
const eventLengthMax = 50_000;

const timeoutEventId = '____timeout';

export const fitsOneEvent = (text: string) => text.length <= eventLengthMax;

/** A piece can end between the two halves of an emoji. */
export const wholeLetters = (text: string) =>
  /[\ud800-\udbff]/.test(text.slice(-1)) ? text.slice(0, -1) : text;

const timeoutError = () =>
  new JindouError('the node has ended the stream after a long silence', 'final', 'stream_timeout');

/** Sends the events of one streamed message. Its caller makes one call at a time. */
export class StreamEvents {
  readonly #nodes: Nodes;
  readonly #address: object;
  readonly #isStoppable: boolean;
  readonly #ending = new AbortController();
  /** Aborts when a response shows a stop or the timeout. No event is sent after that. */
  readonly signal: AbortSignal = this.#ending.signal;
  /** The text that the node has. It is not known after a failure. */
  sent: string | undefined;
  /** Until this time, a node can still carry out a failed attempt of an earlier event. */
  #lateUntil = 0;
  /** Is called after each event that the node has accepted. */
  onSent?: () => void;

  constructor(nodes: Nodes, address: object, text: string, isStoppable: boolean) {
    this.#nodes = nodes;
    this.#address = address;
    this.#isStoppable = isStoppable;
    this.sent = text;
  }

  isContinuedBy(text: string): boolean {
    return this.sent !== undefined && text.startsWith(this.sent);
  }

  /** Lets the node have this text. A long one takes several events. */
  async sendText(text: string): Promise<void> {
    while (text !== this.sent && !this.signal.aborted) {
      const before = this.isContinuedBy(text) ? this.sent : undefined;
      const start = before?.length ?? 0;
      const rest = text.slice(start);
      const part = fitsOneEvent(rest) ? rest : wholeLetters(rest.slice(0, eventLengthMax));
      this.sent = undefined;
      if (before === undefined) await this.#post('snapshot', { kind: 'text', text: part });
      else await this.#append(before, part);
      this.sent = text.slice(0, start + part.length);
    }
  }

  sendStep({ key, title, state }: Step): Promise<void> {
    const snapshot = { kind: 'step', title, state };
    const name = { event_key: stepPrefix + key };
    if (state === 'running') return this.#post('snapshot', snapshot, name);
    return this.#post(state === 'done' ? 'close' : 'error', { snapshot }, name);
  }

  /** If the node lacks `text`, the event carries it, unless it is too long for that. */
  sendEnd(type: 'close' | 'error', text: string): Promise<void> {
    const hasText = text !== this.sent && fitsOneEvent(text);
    return this.#post(type, hasText ? { snapshot: { kind: 'text', text } } : {});
  }

  sendSignOfLife(): Promise<void> {
    return this.#append(this.sent, '');
  }

  async lookForStop(): Promise<void> {
    if (this.#isStoppable && !this.signal.aborted) await this.#readEnd();
  }

  async #readEnd(): Promise<void> {
    const body = { ...this.#address, event_key: 'main' };
    const { data } = await this.#nodes.run<{ data: { events: Json[] } }>(
      (call) => call.read('/message/eventsync', body),
      'streams',
    );
    const [last] = data.events;
    if (last?.event_type === 'stream.cancel') this.#ending.abort(new StoppedError());
    if (last?.event_id === timeoutEventId) this.#ending.abort(timeoutError());
  }

  #append(before: string | undefined, delta: string): Promise<void> {
    const offset = before === undefined ? undefined : utf8(before).length;
    return this.#post('delta', { kind: 'text', delta }, { offset });
  }

  /**
   * A late delta changes nothing while the text only grows, and no event changes an ended stream.
   * So only a snapshot of the text must wait for the failed attempts before it, and for its own.
   */
  async #post(type: string, payload: Json, more: Json = {}): Promise<void> {
    if (this.signal.aborted) return;
    const isStep = 'event_key' in more;
    const event = { event_id: crypto.randomUUID(), event_type: `stream.${type}`, payload, ...more };
    const canUndo = type === 'snapshot' && !isStep;
    if (canUndo) await sleepUntil(this.#lateUntil);
    const body = { ...this.#address, ...event };
    const post = (call: Call) =>
      call
        .request<{ data: Json }>(canUndo ? 'repeatable' : 'harmless', '/message/event', body)
        .finally(() => {
          this.#lateUntil = Math.max(this.#lateUntil, call.lateUntil);
        });
    const status = (await this.#nodes.run(post, 'streams')).data.stream_status;
    // The manager can stop any stream. Another event of the text gets this status also after a
    // `stream.cancel`.
    if (status === 'cancelled' && (this.#isStoppable || isStep || type === 'delta'))
      this.#ending.abort(new StoppedError());
    else if (status === 'error' && type === 'delta') this.#ending.abort(timeoutError());
    // The back end itself can have let this stream fail.
    else if (status === 'error' && type !== 'error') await this.#readEnd();
    this.onSent?.();
  }
}
