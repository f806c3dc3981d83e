/** Returns a WAV file with silence, in 8,000 samples of 8 bits a second. */
export function wave(seconds = 60) {
  const header = Buffer.from('52494646000000005741564566'
    + '6d74201000000001000100401f0000401f0000010008006461746100000000', 'hex');
  header.writeUInt32LE(8000 * seconds + 36, 4);
  header.writeUInt32LE(8000 * seconds, 40);
  return Buffer.concat([header, Buffer.alloc(8000 * seconds, 128)]);
}

/**
 * A script for a page, which counts its `tones`. An element asks the browser's locks before it
 * plays, so `asked` has the questions without an answer.
 */
export const countTones = `window.tones = 0; window.asked = new Set();
  OscillatorNode.prototype.start = OscillatorNode.prototype.stop = () => { tones += 0.5; };
  Object.defineProperty(AudioContext.prototype, 'state', { value: 'running' });
  for (const method of ['query', 'request']) {
    navigator.locks[method] = (...args) => {
      const answered = () => setTimeout(() => asked.delete(args));
      asked.add(args);
      return LockManager.prototype[method].apply(navigator.locks, args.map((x) =>
        typeof x === 'function' ? (lock) => (answered(), x(lock)) : x)).finally(answered);
    };
  }`;

/** Returns the number of tones, after the page has decided about each message that it has handled. */
export const tonesOf = (tab) => tab.page.evaluate(async () => {
  while (globalThis.asked.size > 0)
    await new Promise((done) => { setTimeout(done); });
  return globalThis.tones;
});
