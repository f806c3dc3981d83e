import type { ChatMessage, Payload } from '../types.js';
import { isObject, textOr } from './payloads.js';
import { StreamText } from './stream_text.js';

/** A back end can leave streams open for ever, so only the latest ones are followed. */
const streamsMax = 32;

interface Stream {
  text: StreamText;
  hasHadEvent?: boolean;
  message?: ChatMessage;
  /** The history knows more about this stream. */
  stale: boolean;
}

/** The open streams of one chat, by message id. It follows only the stream `main` of a message. */
export class Streams {
  private readonly byId = new Map<string, Stream>();

  has(id: string): boolean {
    return this.byId.has(id);
  }

  /** Applies the JSON of an EVENT frame. Returns the message with its new text, if it is known. */
  apply(type: string, event: Payload): ChatMessage | undefined {
    if (!type.startsWith('stream.') || (event.event_key !== 'main' && type !== 'stream.finish'))
      return undefined;
    const stream = this.follow(textOr(event.message_idstr));
    stream.hasHadEvent = true;
    const { kind, delta, text } = isObject(event.payload) ? event.payload : ({} as Payload);
    if (type === 'stream.delta' && kind === 'text' && typeof event.offset === 'number')
      stream.text.append(event.offset, textOr(delta));
    else if (type === 'stream.snapshot' && kind === 'text') stream.text.replace(textOr(text));
    else stream.stale = true; // Also at the end: the last delta can have been lost.
    stream.stale ||= stream.text.hasGap || !stream.message;
    return stream.message && this.complete(stream.message);
  }

  /** Returns a copy of a message with the newest text. `stored` is its text in the history. */
  complete(message: ChatMessage, stored = ''): ChatMessage {
    if (message.stream !== 'open') {
      this.byId.delete(message.id);
      return message;
    }
    const stream = this.follow(message.id);
    stream.text.adopt(stored);
    stream.message = message;
    return { ...message, text: stream.text.text || message.text };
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

  private follow(id: string): Stream {
    const stream = this.byId.get(id) ?? { text: new StreamText(), stale: false };
    this.byId.delete(id); // A map keeps the order of insertion.
    this.byId.set(id, stream);
    for (const old of [...this.byId.keys()].slice(0, -streamsMax)) this.byId.delete(old);
    return stream;
  }
}
