/** Returns a WAV file with silence, in 8,000 samples of 8 bits a second. */
export function wave(seconds = 60) {
  const header = Buffer.from('52494646000000005741564566'
    + '6d74201000000001000100401f0000401f0000010008006461746100000000', 'hex');
  header.writeUInt32LE(8000 * seconds + 36, 4);
  header.writeUInt32LE(8000 * seconds, 40);
  return Buffer.concat([header, Buffer.alloc(8000 * seconds, 128)]);
}
