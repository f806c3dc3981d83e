// Makes the store `reversed-v15`, whose one-to-one chats were imported with their uids in the wrong order.
// usage: JINDOU_BIN_DIR=<the programs of 0.10.0> node tests/golden/make_reversed.mjs
import { fileURLToPath } from 'node:url';
import { crc32 } from 'node:zlib';

import { base64 } from '../e2e/support/api.mjs';
import { keepStore } from '../e2e/support/golden_stores.mjs';
import { eventually, NodeProcess } from '../e2e/support/node_process.mjs';
import { quoting, text } from '../e2e/support/raw_chat.mjs';

const node = await NodeProcess.start('--cluster.groups=2', '--storage.reserve-bytes=0', '--storage.fold-age=1s');
const coded = (payload) => base64(JSON.stringify(payload));
const chatOf = (peer, isRight) => ({ channel_type: 1,
  channel_id: (crc32('ann') > crc32(peer)) === isRight ? `ann@${peer}` : `${peer}@ann` });

/** The peer writes all messages. The second answers the first. */
async function bring(peer, { isRight = false, count = 3, firstId = 7001, name = 'old', more } = {}) {
  const messages = Array.from({ length: count }, (_, i) => ({ message_seq: i + 1, message_id: firstId + i, from_uid: peer,
    timestamp: 1_700_000_000 + i, client_msg_no: `${name}-${i + 1}`, ...more,
    payload: coded({ ...(i === 1 && quoting({ id: String(firstId), seq: 1 }, `${name} 1`)), ...text(`${name} ${i + 1}`) }) }));
  await node.must('/import/messages', { channels: [{ ...chatOf(peer, isRight), messages }] });
  await node.must('/import/conversations', { conversations: [
    { uid: 'ann', ...chatOf(peer, isRight), readed_to_msg_seq: 1 }, { uid: peer, ...chatOf(peer, isRight) }] });
}

const send = (peer, content) => node.must('/message/send',
  { from_uid: peer, channel_id: 'ann', channel_type: 1, header: { red_dot: 1 }, payload: coded(text(content)) });

await bring('plain');
await bring('long', { count: 1_200 });
await bring('live');
for (const content of ['recalled', 'live 1', 'live 2'])
  await send('live', content);
await node.must('/message/delete', { login_uid: 'ann', channel_id: 'live', channel_type: 1, message_seqs: [1] });
await bring('again');
await bring('again', { isRight: true, firstId: 8001 });
await bring('halves');
await bring('halves', { isRight: true, firstId: 8001, name: 'other' });
await bring('streamed', { count: 1, more: { setting: 2 } });
await node.must('/import/events', { events: [{ ...chatOf('streamed', false), client_msg_no: 'old-1', status: 'closed',
  msg_event_seq: 1, snapshot: JSON.stringify({ kind: 'text', text: 'streamed text' }) }] });
await bring('purged');
await send('purged', 'gone');
await node.must('/channel/purge', { login_uid: 'ann', channel_id: 'purged', channel_type: 1 });
await bring('erased');
await node.erase('erased');
await eventually(async () => (await node.must('/user/erase_status', { uid: 'erased' })).state === 'done', 'the erasure');
await node.stop();
keepStore(node, fileURLToPath(new URL('reversed-v15', import.meta.url)));
await node.discard();
