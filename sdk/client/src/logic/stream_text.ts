import { textIn, utf8 } from './payloads.js';

/** More deltas than this do not wait behind a gap. The history has their text. */
const waitingMax = 1000;

/** The text of an open stream, assembled from deltas and from reads of the history. */
export class StreamText {
  text = '';
  /** Offsets count the bytes of UTF-8, not the characters. */
  private bytes = 0;
  private waiting: { offset: number; delta: Uint8Array }[] = [];

  append(offset: number, delta: string): void {
    if (this.waiting.length >= waitingMax) this.waiting.shift();
    this.waiting.push({ offset, delta: utf8(delta) });
    this.join();
  }

  /** Takes a `stream.snapshot`, which makes all earlier deltas void. */
  replace(text: string): void {
    this.waiting = [];
    this.text = text;
    this.bytes = utf8(text).length;
  }

  /** Takes the text from the history, unless the deltas are ahead of it. */
  adopt(text: string): void {
    if (this.text.startsWith(text)) return;
    this.text = text;
    this.bytes = utf8(text).length;
    this.join();
  }

  /** Is true if a delta is missing, so that the history must be read. */
  get hasGap(): boolean {
    return this.waiting.length > 0;
  }

  private join(): void {
    this.waiting.sort((a, b) => a.offset - b.offset);
    for (let x = this.waiting[0]; x && x.offset <= this.bytes; x = this.waiting[0]) {
      this.waiting.shift();
      const rest = x.delta.subarray(this.bytes - x.offset);
      this.text += textIn(rest);
      this.bytes += rest.length;
    }
  }
}
