// Plays the voice messages of one connection. The list renders only the messages near the screen,
// so the sound and its place cannot belong to a message's row.
import { chatKey, type ChatMessage } from '@jindou/client';

import { Store } from '../../plain_store';

const speeds = [1, 1.5, 2];

/** The place in an older message is forgotten. */
const placesMax = 200;

/** The sender states the length, and it can be any number. */
const secondsMax = 359_999;

/** What is known of one voice message. */
export interface Place {
  seconds: number;
  /** The true length, once the file has loaded. */
  length?: number;
  hasFailed?: boolean;
}

/** An edit can replace the file. The key of an own message changes when it is loaded again. */
const idOf = (x: ChatMessage) => `${chatKey(x.chat)} ${x.seq || x.key} ${x.file?.key}`;

/** `value` is the message that is loaded. The open chat supplies the `audio` element. */
export class Playback extends Store<ChatMessage | undefined> {
  speed = 1;
  /** Is false while the loaded message is off the screen. */
  isInSight = true;
  private audio?: HTMLAudioElement;
  /** The target, in seconds, of a seek that waits for the running one. */
  private nextSeek?: number;
  private readonly places = new Map<string, Place>();

  /** `urlOf` returns the current address of a file, like `Chat.fileUrl`. */
  constructor(private readonly urlOf: (x: ChatMessage) => string | undefined) {
    super(undefined);
  }

  /** Without an element, the sound stops and keeps its place. */
  use(audio?: HTMLAudioElement): void {
    this.stop();
    this.audio = audio;
    if (!audio) return;
    audio.ontimeupdate = audio.onseeked = () => {
      this.startNextSeek();
      this.notePlace();
    };
    audio.ondurationchange = audio.onpause = () => this.notePlace();
    audio.onplaying = () => this.set(this.value);
    audio.onended = () => this.stop(0);
    audio.onerror = () => this.onError(audio);
  }

  isLoaded(x: ChatMessage): boolean {
    return !!this.value && idOf(this.value) === idOf(x);
  }

  isPlaying(x: ChatMessage): boolean {
    return this.isLoaded(x) && !this.audio?.paused;
  }

  placeOf(x: ChatMessage): Place & { length: number } {
    const place = this.places.get(idOf(x)) ?? { seconds: 0 };
    const stated = Math.min(x.file?.duration ?? 0, secondsMax);
    return { ...place, length: place.length ?? Math.max(stated, place.seconds) };
  }

  /** Safari plays only during a click, so this cannot wait for a render. */
  toggle(x: ChatMessage): void {
    if (this.isPlaying(x)) this.audio?.pause();
    else if (this.isLoaded(x)) this.play();
    else this.load(x, true);
    this.set(this.value);
  }

  /** Loads nothing. */
  seek(x: ChatMessage, wanted: number): void {
    const seconds = Math.max(0, Math.min(wanted, this.placeOf(x).length));
    if (this.isLoaded(x)) {
      this.nextSeek = seconds;
      this.startNextSeek();
    }
    this.change(x, { seconds });
  }

  nextSpeed(): void {
    this.speed = speeds[speeds.indexOf(this.speed) + 1] ?? 1;
    if (this.audio) this.audio.playbackRate = this.audio.defaultPlaybackRate = this.speed;
    this.set(this.value);
  }

  noteSight(isInSight: boolean): void {
    this.isInSight = isInSight;
    this.set(this.value);
  }

  /** Takes the current copy of the loaded message. Without its file, the sound ends. */
  follow(x: ChatMessage | null): void {
    if (!this.value || x === this.value) return;
    if (!x?.file || x.file.key !== this.value.file?.key) this.stop(0);
    else if (x.seq === this.value.seq) this.value = x;
    else this.set(x); // The node has stored an own message.
  }

  /** Releases the file. `seconds` replaces the place. */
  stop(seconds?: number): void {
    const { audio, value: x } = this;
    if (!audio || !x) return;
    this.notePlace();
    this.value = this.nextSeek = undefined;
    audio.pause();
    audio.removeAttribute('src');
    audio.load();
    this.change(x, seconds === undefined ? {} : { seconds });
  }

  private load(x: ChatMessage, plays: boolean): void {
    const { audio } = this;
    const url = this.urlOf(x);
    if (!audio || !url) return;
    this.stop();
    const { seconds, length } = this.placeOf(x);
    audio.src = url;
    audio.playbackRate = audio.defaultPlaybackRate = this.speed;
    audio.currentTime = seconds < length || !this.places.get(idOf(x))?.length ? seconds : 0;
    this.value = x;
    if (plays) this.play();
    this.change(x, { hasFailed: false });
  }

  /** The event `error` reports a failure. */
  private play(): void {
    this.audio?.play().catch(() => undefined);
  }

  /** Chromium can seek forever if a later seek returns to the target of the running one. */
  private startNextSeek(): void {
    const { audio, nextSeek } = this;
    if (!audio || audio.seeking || nextSeek === undefined) return;
    this.nextSeek = undefined;
    audio.currentTime = nextSeek;
  }

  /** An address expires, and the browser can ask for the rest of a file hours later. */
  private onError(audio: HTMLAudioElement): void {
    const x = this.value;
    if (!x) return;
    const url = this.urlOf(x);
    if (url && url !== audio.getAttribute('src')) {
      this.load(x, !audio.paused);
    } else {
      this.stop();
      this.change(x, { hasFailed: true });
    }
  }

  private notePlace(): void {
    const { audio, value: x } = this;
    // A recording can lack its length, which is then infinite.
    if (!x || !audio?.readyState) return;
    const length = Number.isFinite(audio.duration) ? audio.duration : undefined;
    this.change(x, { seconds: this.nextSeek ?? audio.currentTime, ...(length && { length }) });
  }

  private change(x: ChatMessage, changes: Partial<Place>): void {
    const { places } = this;
    const place = { seconds: 0, ...places.get(idOf(x)), ...changes };
    places.delete(idOf(x)); // A map keeps the order of insertion.
    places.set(idOf(x), place);
    if (places.size > placesMax) places.delete(places.keys().next().value as string);
    this.set(this.value);
  }
}
