// Creates the golden data of a release in FOLDER. It has the stores of a stopped
// node, of a killed node and of the three members of a cluster. `read.json` holds
// the SENDACKs and everything that the release reads from these stores.
// usage: JINDOU_BIN_DIR=... node make_data.mjs FOLDER
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { BackEnd } from '../e2e/support/back_end.mjs';
import { clientApiOn } from '../e2e/support/client_api.mjs';
import { Cluster } from '../e2e/support/cluster.mjs';
import { answerTimeoutOff, eventIdsOn, useEventIds } from '../e2e/support/golden_answers.mjs';
import { readCommunity, useCommunity } from '../e2e/support/golden_community.mjs';
import { readDesk, useDesk } from '../e2e/support/golden_desk.mjs';
import { holdOptions, readHolds, useHolds } from '../e2e/support/golden_holds.mjs';
import { inboxOptions, readInbox, useInbox } from '../e2e/support/golden_inbox.mjs';
import { readLevel11, useLevel11 } from '../e2e/support/golden_level_11.mjs';
import { publicOptions, readPublic, usePublic } from '../e2e/support/golden_public.mjs';
import { readRecord, useRecord } from '../e2e/support/golden_records.mjs';
import { readSocial, useSocial } from '../e2e/support/golden_social.mjs';
import { keepStore, loadStore, writerOptionsOff } from '../e2e/support/golden_stores.mjs';
import { readAll, revise, talk } from '../e2e/support/golden_talk.mjs';
import { readTenant, tenantOptions, useTenant } from '../e2e/support/golden_tenants.mjs';
import { NodeProcess } from '../e2e/support/node_process.mjs';
import { PushProviders } from '../e2e/support/push_providers.mjs';
import { makeKilledStore } from './killed_store.mjs';

const folder = process.argv[2];
// Fails if the folder exists, because released data must not change.
mkdirSync(folder);

// Only a node with the client API stores mentions. `talk` sends plain texts.
const mentionsOn = [clientApiOn, '--auth.strict-payloads=false'];

const keep = (node, name) => keepStore(node, join(folder, name));

async function fill(node) {
  const acks = await talk(node);
  await revise(node);
  await useSocial(node, 'olga');
  return acks;
}

/**
 * Corrects the expected unread counts. A user has no unread messages from
 * before their own last message. Releases with store format 3 ignored that
 * message if it was more than 100 messages back.
 */
function mendUnread({ chats, messages }) {
  for (const [uid, all] of Object.entries(chats)) {
    const crew = all.find((x) => x.channel[0] === 'crew');
    const own = messages.crew.findLast((m) => m[2] === uid)?.[0] ?? 0;
    crew.unread = Math.min(crew.unread, crew.last - own);
  }
}

const node = await NodeProcess.start('--cluster.groups=4', ...mentionsOn, answerTimeoutOff);
const answers = { stopped: await fill(node) };
await node.stop();

// The clients of `talk` and `lastWords` break the rules of moderation.
const providers = await PushProviders.start();
const back = await BackEnd.start({ after: () => {} });
back.answer = () => 500;
const allFeatures = [...publicOptions(providers), ...holdOptions, ...inboxOptions(back)];
const plainOptions = node.options;
node.options = [...plainOptions, eventIdsOn];
await node.run();
await useEventIds(node, 'ivy');
await node.stop();
node.options = [...plainOptions, ...allFeatures];
await node.run();
await usePublic(node, 'pia');
await useHolds(node, 'hugo');
await useInbox(node, 'ida');
await node.stop();
node.options.push(...tenantOptions);
await node.run();
await useLevel11(node, 'ivy');
await useCommunity(node, 'gorse');
await useRecord(node, 'elder');
await useDesk(node, 'cedar');
await useTenant(node, 'acme');
// These reads come from the node that wrote the data, so a start must not change them.
const tenants = { stopped: { acme: await readTenant(node, 'acme') } };
const desks = { stopped: { cedar: await readDesk(node, 'cedar') } };
const records = { stopped: { elder: await readRecord(node, 'elder') } };
const communities = { stopped: { gorse: await readCommunity(node, 'gorse') } };
const level11 = { stopped: { ivy: await readLevel11(node, 'ivy') } };
await node.stop();
keep(node, 'stopped');

const killed = await makeKilledStore(join(folder, 'stopped'), join(folder, 'killed'),
  [...plainOptions, ...writerOptionsOff, '--client-api.groups-on=true']);
answers.killed = killed.acks;
tenants.killed = { ...tenants.stopped, birch: killed.birch };
desks.killed = { ...desks.stopped, daisy: killed.daisy };
records.killed = { ...records.stopped, fern: killed.fern };
communities.killed = { ...communities.stopped, hazel: { ...killed.hazel, exports: communities.stopped.gorse.exports } };
level11.killed = level11.stopped;
// An export causes a state checkpoint, so the killed node could not read its own tenant.
const unsavedLevel11 = { killed: { juniper: level11.stopped.ivy.common } };

const read = {};
const social = {};
const moderated = {};
const holds = {};
const inbox = {};
for (const name of ['stopped', 'killed']) {
  const copy = new NodeProcess([...holdOptions, ...writerOptionsOff, answerTimeoutOff]);
  loadStore(join(folder, name), copy);
  await copy.run();
  read[name] = await readAll(copy);
  mendUnread(read[name]);
  social[name] = await readSocial(copy, 'olga');
  moderated[name] = await readPublic(copy, 'pia');
  holds[name] = await readHolds(copy, 'hugo');
  inbox[name] = await readInbox(copy, 'ida');
  await copy.discard();
}

const cluster = await Cluster.start('--cluster.groups=2', ...mentionsOn, answerTimeoutOff);
answers.cluster = await fill(cluster.node(1));
const memberOptions = cluster.node(1).more;

async function restartMembersWith(more) {
  for (const x of cluster.nodes) {
    x.more = [...memberOptions, ...more];
    await cluster.restart(x.id);
  }
}

await restartMembersWith([eventIdsOn]);
await useEventIds(cluster.node(1), 'ivy');
await restartMembersWith(allFeatures);
await usePublic(cluster.node(1), 'pia');
await useHolds(cluster.node(1), 'hugo');
await useInbox(cluster.node(1), 'ida');
await useLevel11(cluster.node(1), 'ivy');
await useCommunity(cluster.node(1), 'gorse');
await useRecord(cluster.node(1), 'elder');
await useDesk(cluster.node(1), 'cedar');
await useTenant(cluster.node(1), 'acme');
level11.cluster = { ivy: await readLevel11(cluster.node(2), 'ivy') };
communities.cluster = { gorse: await readCommunity(cluster.node(2), 'gorse') };
records.cluster = { elder: await readRecord(cluster.node(2), 'elder') };
desks.cluster = { cedar: await readDesk(cluster.node(2), 'cedar') };
tenants.cluster = { acme: await readTenant(cluster.node(2), 'acme') };
inbox.cluster = await readInbox(cluster.node(2), 'ida');
holds.cluster = await readHolds(cluster.node(2), 'hugo');
moderated.cluster = await readPublic(cluster.node(2), 'pia');
read.cluster = await readAll(cluster.node(2));
social.cluster = await readSocial(cluster.node(2), 'olga');
for (const x of cluster.nodes) {
  await x.stop();
  keep(x, `member-${x.id}`);
}
await cluster.discard();
providers.close();
back.down();

const text = JSON.stringify({ answers, read, social, moderated, holds, inbox, tenants, desks, records, communities,
  level11, unsavedLevel11 }, undefined, 1);
writeFileSync(join(folder, 'read.json'), `${text.replace(/\n {4,}/g, ' ')}\n`);
await node.discard();
