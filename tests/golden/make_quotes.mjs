// Makes the store `quotes-v15`, whose replies still quote messages that are gone.
// usage: JINDOU_BIN_DIR=<the programs of 0.10.0> node tests/golden/make_quotes.mjs
import { fileURLToPath } from 'node:url';

import { base64, group, moved, movedId } from '../e2e/support/api.mjs';
import { keepStore } from '../e2e/support/golden_stores.mjs';
import { eventually, NodeProcess } from '../e2e/support/node_process.mjs';
import { quoting, text } from '../e2e/support/raw_chat.mjs';

const node = await NodeProcess.start('--cluster.groups=2', '--storage.reserve-bytes=0', '--retention.interval=100ms',
  '--storage.fold-age=1s');
const team = group('team');
const coded = (payload) => base64(JSON.stringify(payload));
let last = 3;

async function send(from_uid, payload, to = team) {
  const { data } = await node.must('/message/send', { ...to, from_uid, payload: coded(payload) });
  return { id: data.message_idstr, seq: to === team ? ++last : 0 };
}

// Imported and edited replies are in no thread.
const imported = [text('secret imported'), quoting({ id: String(movedId(1)), seq: 1 }, 'secret imported'), text()];
for (const [i, x] of imported.entries())
  await node.must('/import/messages', { channels: [moved(team, i + 1, 1, { payload: coded(x), message_id: String(movedId(i + 1)) })] });
await node.must('/channel/subscriber_add', { ...team, subscribers: ['ann', 'ben', 'cem'] });
// The scan needs several pages, and meets rows that are erased.
for (let i = 0; i < 600; ++i)
  await send('ann', text(), group('purged'));
const recalled = await send('ann', text('secret recalled'));
await send('ben', quoting(recalled, 'secret recalled'));
await node.must('/message/update', { ...team, login_uid: 'ben', message_id: (await send('ben', text())).id, request_id: 'r',
  expected_version: '0', expected_content_epoch: '0', payload: coded(quoting(recalled, 'secret recalled')) });
await send('ben', quoting(await send('cem', text('secret erased')), 'secret erased'));
await send('ben', quoting(await send('ann', text('still here')), 'still here'));
await node.must('/message/delete', { ...team, message_seqs: [1, recalled.seq] });
await node.must('/channel/purge', group('purged'));
await node.erase('cem');
await eventually(async () => (await node.must('/user/erase_status', { uid: 'cem' })).state === 'done'
  && (await node.must('/retention/get', group('purged'))).removed_to_seq === 600, 'the erasure');
await node.stop();
keepStore(node, fileURLToPath(new URL('quotes-v15', import.meta.url)));
await node.discard();
