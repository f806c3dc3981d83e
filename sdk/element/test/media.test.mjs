// The place in a voice message, the frame of a video, and the pop-up from page to page.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { load } from './load.mjs';

const [{ Playback }, { videoFrameOf }, { PopupMemory }] = await Promise.all(
  ['conversation/files/playback.ts', 'conversation/files/frame.ts', 'frame/popup_memory.ts'].map(load));

class FakeAudio {
  paused = true;
  readyState = 0;
  currentTime = 0;
  async play() { this.paused = false; }
  pause() { this.paused = true; }
  load() { Object.assign(this, { readyState: 0, currentTime: 0 }); }
  getAttribute() { return this.src; }
  removeAttribute() { this.src = undefined; }

  reach(currentTime, duration = 60) {
    Object.assign(this, { readyState: 4, currentTime, duration });
    this.ontimeupdate();
  }
}

const voice = (seq, duration = 60) =>
  ({ chat: { id: 'ben', type: 1 }, seq, key: `${seq}`, file: { key: `file${seq}`, duration } });

function playing(message, urlOf = (x) => x.file.key) {
  const [playback, audio] = [new Playback(urlOf), new FakeAudio()];
  playback.use(audio);
  playback.toggle(message);
  return { playback, audio };
}

test('each voice message keeps its place, and starts again after its end', () => {
  const { playback, audio } = playing(voice(1));
  audio.reach(20);
  playback.toggle(voice(2));
  assert.deepEqual([audio.src, audio.currentTime], ['file2', 0]);
  audio.reach(60);
  audio.onended();
  playback.toggle(voice(1));
  assert.deepEqual([audio.currentTime, playback.placeOf(voice(2)).seconds], [20, 0]);
});

test('a seek waits for the one that is running, and only the last of them counts', () => {
  const { playback, audio } = playing(voice(1));
  const places = () => [audio.currentTime, playback.placeOf(voice(1)).seconds];
  playback.seek(voice(1), 10);
  audio.seeking = true;
  for (const seconds of [15, 20, 25])
    playback.seek(voice(1), seconds);
  audio.reach(10);
  assert.deepEqual(places(), [10, 25]);
  audio.seeking = false;
  audio.onseeked();
  assert.deepEqual(places(), [25, 25]);
  audio.reach(26);
  assert.deepEqual(places(), [26, 26]);
});

test('a seek that still waits stays with its own message', () => {
  const { playback, audio } = playing(voice(1));
  audio.reach(10);
  audio.seeking = true;
  playback.seek(voice(1), 40);
  playback.toggle(voice(2));
  audio.seeking = false;
  audio.reach(1);
  assert.deepEqual([audio.currentTime, ...[1, 2].map((x) => playback.placeOf(voice(x)).seconds)], [1, 40, 1]);
});

test('the true length replaces the stated one, unless the file has none', () => {
  for (const [stated, real, expected] of [[1e300, 60, 60], [1, 60, 60], [45, Infinity, 45], [1, Infinity, 30],
    [1e300, Infinity, 359_999]]) {
    const { playback, audio } = playing(voice(1, stated));
    audio.reach(30, real);
    assert.equal(playback.placeOf(voice(1, stated)).length, expected);
  }
});

test('a recall, a removal and another file end the sound, and an edit of the text does not', () => {
  for (const [now, ends] of [[{ ...voice(1), file: undefined }, true], [null, true],
    [{ ...voice(1), file: voice(2).file }, true], [{ ...voice(1), text: 'new' }, false]]) {
    const { playback, audio } = playing(voice(1));
    playback.follow(now);
    assert.deepEqual([audio.paused, !audio.src], [ends, ends]);
  }
});

test('after an error, only a renewed address is tried', () => {
  let url = 'old';
  const { playback, audio } = playing(voice(1), () => url);
  audio.reach(20);
  url = 'new';
  audio.onerror();
  assert.deepEqual([audio.src, audio.currentTime, audio.paused], ['new', 20, false]);
  audio.onerror();
  assert.deepEqual([audio.src, playback.placeOf(voice(1))], [undefined, { seconds: 20, length: 60, hasFailed: true }]);
});

test('the frame of a video has its shape, within limits', () => {
  const shapes = [[1080, 1920], [160, 120], [0, 500], [1, 2 ** 53 - 1]];
  assert.deepEqual(shapes.map(([width, height]) => videoFrameOf({ width, height }).aspectRatio),
    ['180 / 320', '320 / 240', '320 / 180', '96 / 320']);
});

function tab() {
  const storage = Object.create({
    getItem(key) { return this[key] ?? null; },
    setItem(key, text) { this[key] = text; },
    removeItem(key) { delete this[key]; },
  });
  return () => new PopupMemory(() => storage);
}

test('a pop-up does not open by itself after the user has closed it', () => {
  const newPage = tab();
  const open = { chat: { id: 'ben', type: 1 } };
  newPage().follow('ann', open);
  assert.deepEqual(newPage().follow('ann', undefined), open);
  const slow = newPage();
  for (const x of [{}, undefined])
    slow.follow(undefined, x);
  assert.deepEqual([slow.follow('ann', undefined), newPage().follow('ann', undefined)], [undefined, undefined]);
});

test('a pop-up works in a browser that blocks the storage', () => {
  const memory = new PopupMemory(() => { throw new Error('blocked'); });
  assert.equal(memory.follow('ann', {}), undefined);
  memory.clear();
});
