// Tests the lookup of a message that may have been sent, and what the storage adds to the outbox.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { lookUp, newChatMs } from '../build/logic/lookup.js';
import { Outbox } from '../build/logic/outbox.js';

const range = (first, last) => Array.from({ length: last - first + 1 }, (_, i) =>
  ({ message_seq: first + i, from_uid: 'ben', client_msg_no: 'other' }));
const row = (seq, from, more) => ({ message_seq: seq, from_uid: from, ...more });
const wanted = { client_msg_no: 'wanted' };

/** Looks in pages of three rows. Returns the verdict, or the number of the row that is found. */
async function verdict(rows, after, ageMs = 0) {
  const result = await lookUp({ clientMsgNo: 'wanted', from: 'ann', after, ageMs },
    async (start) => rows.filter((x) => !start || x.message_seq <= start).slice(-3));
  return result.message_seq ?? result;
}

it('finds an own message on any page, also behind a recalled one', async () => {
  const rows = [...range(1, 4), row(5, 'ann', wanted), ...range(6, 11),
    row(12, 'ann', { is_deleted: 1 })];
  assert.equal(await verdict(rows, 4), 5);
});

it('says that a message is absent only if it has seen all later ones', async () => {
  assert.equal(await verdict(range(1, 9), 0), 'absent');
  assert.equal(await verdict(range(5, 9), 4), 'absent');
  assert.equal(await verdict(range(1, 9), 9), 'absent');
  assert.equal(await verdict([row(1, 'ben', wanted), row(2, 'ben', { is_deleted: 1 })], 0), 'absent');
  assert.equal(await verdict([row(1, 'ann', { is_deleted: 1 })], 1), 'absent');
});

it('cannot decide after a recall, a gap, a deletion or too many messages', async () => {
  assert.equal(await verdict([row(1, 'ann', { is_deleted: 1 }), ...range(2, 9)], 0), 'unknown');
  assert.equal(await verdict([...range(1, 4), ...range(6, 9)], 4), 'unknown');
  assert.equal(await verdict(range(6, 9), 4), 'unknown');
  assert.equal(await verdict([], 4), 'unknown');
  assert.deepEqual([await verdict(range(1, 30), 0), await verdict(range(1, 31), 0)],
    ['absent', 'unknown']);
});

it('takes an empty history for a new chat only soon after the attempt', async () => {
  assert.deepEqual([await verdict([], 0), await verdict([], 0, newChatMs)], ['absent', 'unknown']);
});

it('sets no timer for a message that is held back, and lets none overtake it', () => {
  const outbox = new Outbox();
  [1, 2].forEach((clientSeq) => outbox.add('a', { clientSeq }));
  assert.deepEqual([outbox.take(0, (x) => x.clientSeq > 1), outbox.nextDeadline], [[], Infinity]);
  assert.deepEqual(outbox.take(0), [{ clientSeq: 1 }]);
  assert.ok(outbox.nextDeadline < Infinity);
});

it('puts restored messages first, but behind the one in flight', () => {
  const outbox = new Outbox();
  [1, 2, 3].forEach((clientSeq) => outbox.add('a', { clientSeq }));
  outbox.take(0);
  outbox.sort((x) => -x.clientSeq);
  assert.deepEqual(outbox.take(0), []);
  outbox.remove(1);
  assert.deepEqual(outbox.take(0), [{ clientSeq: 3 }]);
});
