// Tests the encodings and the frames of JSON-RPC.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { frameOf } from '../build/link/json_rpc.js';
import { retryAfterMs } from '../build/logic/backoff.js';
import { fromBase64, textIn, toBase64, utf8 } from '../build/logic/encoding.js';

it('writes and reads Base64 of every length', () => {
  const bytes = Uint8Array.from({ length: 260 }, (_, i) => 255 - i);
  for (const length of [0, 1, 2, 3, 4, 5, 258, 259, 260]) {
    const part = bytes.subarray(0, length);
    const text = Buffer.from(part).toString('base64');
    assert.equal(toBase64(part), text);
    assert.deepEqual([...fromBase64(text)], [...part]);
    assert.deepEqual([...fromBase64(text.replace(/=/g, ''))], [...part]);
  }
  assert.deepEqual([null, 7, 'a-b_', 'a=bc', '你好'].map((x) => fromBase64(x).length), [0, 0, 0, 0, 0]);
});

it('writes and reads UTF-8, and no other bytes', () => {
  assert.deepEqual([...utf8('aü你👍\ud83d')],
    [97, 195, 188, 228, 189, 160, 240, 159, 145, 141, 239, 191, 189]);
  for (const text of ['', '\ufeff%41%u0041+\0', '你👍'.repeat(100_000)])
    assert.equal(textIn(utf8(text)), text);
  for (const bytes of [[255], [228, 189], [192, 128], [237, 160, 128]])
    assert.equal(textIn(Uint8Array.from(bytes)), '');
});

it('reads a pushed message with its flags and its exact id', () => {
  const { envelope, bytes } = frameOf(JSON.stringify({ method: 'recv', params: {
    header: { redDot: true }, setting: { receipt: true, stream: true },
    messageId: '2136557100321476609', messageSeq: 4, timestamp: 7, channelId: 'ann',
    channelType: 1, fromUid: 'ann', payload: 'aGk=' } }));
  assert.deepEqual([envelope, textIn(bytes)], [{ chat: { id: 'ann', type: 1 },
    id: '2136557100321476609', seq: 4, clientMsgNo: '', from: 'ann', time: 7000, setting: 0x82,
    redDot: true, syncOnce: false, noPersist: false }, 'hi']);
});

it('reads errors as reason codes, and ignores unknown frames', () => {
  const error = (id, message) => frameOf(JSON.stringify({ id, error: { code: 0, message } }));
  assert.deepEqual(error('connect', 'connect refused: reasonCode 19'),
    { kind: 'connack', reason: 19 });
  assert.deepEqual(error('3', 'text too long'),
    { kind: 'sendack', clientSeq: 3, ack: { reason: 9, id: '', seq: 0 } });
  for (const text of ['', '[]', '{"id":"ping","result":{}}', '{"method":"new","params":{}}'])
    assert.equal(frameOf(text), undefined);
});

it('reads Retry-After as seconds or as a date', () => {
  const headers = [null, '3', '-1', 'soon', '1e12', 'Thu, 01 Jan 1970 00:00:09 GMT', 'no GMT'];
  assert.deepEqual(headers.map((x) => retryAfterMs(x, 4000)), [0, 3000, 0, 0, 86_400_000, 5000, 0]);
});
