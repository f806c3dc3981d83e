// Writes a backup.dir whose log has the commands of all features, and the digests of the release that wrote it.
// A later release that replays it with other results would quarantine its replicas during an upgrade.
// usage: JINDOU_BIN_DIR=... node tests/golden/make_feature_log.mjs tests/golden/features-VERSION.tar.gz
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

import { BackEnd } from '../e2e/support/back_end.mjs';
import { basesIn } from '../e2e/support/backup_log.mjs';
import { clientApiOn } from '../e2e/support/client_api.mjs';
import { eventIdsOn, useEventIds } from '../e2e/support/golden_answers.mjs';
import { useCommunity } from '../e2e/support/golden_community.mjs';
import { useDesk } from '../e2e/support/golden_desk.mjs';
import { holdOptions, useHolds } from '../e2e/support/golden_holds.mjs';
import { inboxOptions, useInbox } from '../e2e/support/golden_inbox.mjs';
import { useLevel11 } from '../e2e/support/golden_level_11.mjs';
import { publicOptions, usePublic } from '../e2e/support/golden_public.mjs';
import { useRecord } from '../e2e/support/golden_records.mjs';
import { useSocial } from '../e2e/support/golden_social.mjs';
import { revise, talk } from '../e2e/support/golden_talk.mjs';
import { tenantOptions, useTenant } from '../e2e/support/golden_tenants.mjs';
import { eventually, NodeProcess } from '../e2e/support/node_process.mjs';
import { PushProviders } from '../e2e/support/push_providers.mjs';
import { endAnswer, endRights, quickTimeouts, slowRetention } from './level_11_endings.mjs';

const node = new NodeProcess(['--cluster.groups=2', clientApiOn, '--auth.strict-payloads=false', '--backup.free-bytes-min=0',
  '--retention.interval=200ms']);
const dir = join(node.dataFolder, 'backups');
const providers = await PushProviders.start();
const back = await BackEnd.start({ after: () => {} });

/** @param {string[]} more */
async function restartWith(more) {
  await node.stop();
  node.options.push(...more);
  await node.run();
}

/** Ends the messages of one group in each way that a back end has. */
async function endMessages() {
  const of = { channel_id: 'endings', channel_type: 2 };
  const send = (from_uid, more) => node.must('/message/send', { ...of, from_uid, payload: { type: 1, content: 'hi' }, ...more });
  const has = (count) => eventually(async () =>
    (await node.must('/channel/messagesync', { ...of, login_uid: 'una', limit: 9 })).messages.length === count, `${count} messages`);
  await node.must('/channel', { ...of, subscribers: ['una', 'uwe'] });
  await send('una');
  await node.must('/channel/purge', of);
  await send('una', { expire: 1 });
  await has(0);
  for (const uid of ['una', 'una', 'uwe'])
    await send(uid);
  await node.must('/retention/set', { ...of, max_count: 2 });
  await has(2);
  await node.erase('uwe');
  await node.post('/channel/erase', of);
  await eventually(async () => (await node.must('/channel/erase_status', of)).state !== 'hiding', 'the erasure');
}

try {
  node.options.push(`--backup.dir=${dir}`);
  await node.run();
  await eventually(() => basesIn(dir).length > 0, 'the base');
  await talk(node);
  await revise(node);
  await useSocial(node, 'olga');
  await endMessages();
  await restartWith([eventIdsOn]);
  await useEventIds(node, 'ivy');
  node.options.pop();
  back.answer = () => 500;
  await restartWith([...publicOptions(providers), ...holdOptions, ...inboxOptions(back)]);
  await usePublic(node, 'pia');
  await useHolds(node, 'hugo');
  await useInbox(node, 'ida');
  await restartWith(tenantOptions);
  await useCommunity(node, 'gorse');
  await useRecord(node, 'elder');
  await useDesk(node, 'cedar');
  await useTenant(node, 'acme');
  await useLevel11(node, 'ivy');
  await restartWith([slowRetention]);
  await endRights(node);
  await restartWith(quickTimeouts);
  await endAnswer(node);
  await restartWith([]); // The digests of the last entries follow their state checkpoint.
  await node.stop();
  assert.equal(basesIn(dir).length, 1, 'a restore must replay the whole log');
  execFileSync('tar', ['--owner=0', '--group=0', '--numeric-owner', '--exclude=*.token', '--exclude=*.secret',
    '--exclude=*.key', '-czf', process.argv[2], '-C', dir, '.']);
} finally {
  await node.discard();
  providers.close();
  back.down();
}
