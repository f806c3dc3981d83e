import type { ChatMessage, Payload, Step } from '../types.js';
import { isObject, textOr } from './payloads.js';
import { withEvent, withStored } from './steps.js';
import { StreamText } from './stream_text.js';

/** A back end can leave streams open for ever, so only the latest ones are followed. */
const streamsMax = 32;

interface Stream {
  text: StreamText;
  steps: readonly Step[];
  hasHadEvent?: boolean;
  message?: ChatMessage;
  /** The history knows more about this stream. */
  stale: boolean;
}

function shown({ text, steps }: Stream, message: ChatMessage): ChatMessage {
  return { ...message, text: text.text || message.text, ...(steps[0] && { steps }) };
}

/**
 * The open streams of one chat, by message id. The text of a message is its stream `main`. Of the
 * other streams, only the steps are followed.
 */
export class Streams {
  private readonly byId = new Map<string, Stream>();

  has(id: string): boolean {
    return this.byId.has(id);
  }

  /** Applies the JSON of an EVENT frame. Returns the message with its new text, if it is known. */
  apply(type: string, event: Payload): ChatMessage | undefined {
    if (!type.startsWith('stream.')) return undefined;
    if (event.event_key !== 'main' && type !== 'stream.finish') return this.applyToStep(event);
    const stream = this.follow(textOr(event.message_idstr));
    stream.hasHadEvent = true;
    const { kind, delta, text } = isObject(event.payload) ? event.payload : ({} as Payload);
    if (type === 'stream.delta' && kind === 'text' && typeof event.offset === 'number')
      stream.text.append(event.offset, textOr(delta));
    else if (type === 'stream.snapshot' && kind === 'text') stream.text.replace(textOr(text));
    else stream.stale = true; // Also at the end: the last delta can have been lost.
    stream.stale ||= stream.text.hasGap || !stream.message;
    return stream.message && shown(stream, stream.message);
  }

  /** Returns a copy of a message with the newest text. `stored` is its text in the history. */
  complete(message: ChatMessage, stored = ''): ChatMessage {
    if (message.stream !== 'open') {
      this.byId.delete(message.id);
      return message;
    }
    const stream = this.follow(message.id);
    stream.text.adopt(stored);
    stream.steps = withStored(stream.steps, message.steps ?? []);
    stream.message = message;
    return shown(stream, message);
  }

  /** Notes that events may have been missed. */
  interrupt(): void {
    for (const x of this.byId.values()) x.stale = true;
  }

  get staleIds(): string[] {
    return [...this.byId].filter(([, x]) => x.stale).map(([id]) => id);
  }

  mark(ids: readonly string[], stale: boolean): void {
    for (const stream of ids.flatMap((x) => this.byId.get(x) ?? [])) stream.stale = stale;
  }

  hasHadEvent(event: Payload): boolean {
    return !!this.byId.get(textOr(event.message_idstr))?.hasHadEvent;
  }

  private applyToStep(event: Payload): ChatMessage | undefined {
    const id = textOr(event.message_idstr);
    const { steps: old = [], text } = this.byId.get(id) ?? {};
    const steps = withEvent(old, event, text?.text.length ?? 0);
    if (steps === old) return undefined;
    const stream = Object.assign(this.follow(id), { steps, hasHadEvent: true });
    stream.stale ||= !stream.message;
    return stream.message && shown(stream, stream.message);
  }

  private follow(id: string): Stream {
    const stream = this.byId.get(id) ?? { text: new StreamText(), steps: [], stale: false };
    this.byId.delete(id); // A map keeps the order of insertion.
    this.byId.set(id, stream);
    for (const old of [...this.byId.keys()].slice(0, -streamsMax)) this.byId.delete(old);
    return stream;
  }
}
