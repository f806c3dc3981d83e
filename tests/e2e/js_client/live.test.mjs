// Tests `watchGroup` and the events of large groups with real nodes.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { becomes, chatNode, chatOptions, numbered, signClaims, textsOf } from '../support/adapter.mjs';
import { sendText } from '../support/chat_page.mjs';
import { Cluster, freeAddresses } from '../support/cluster.mjs';
import { online } from '../support/js_client.mjs';
import { nowInSeconds } from '../support/jwt.mjs';
import { eventually } from '../support/node_process.mjs';
import { settleChats } from '../support/settle_chats.mjs';

const spin = { id: 'spin', type: 2 };
const named = { channel_id: 'spin', channel_type: 2 };
const asGuest = { token: () => signClaims({ sub: `guest#${Date.now()}`, guest_of: ['spin'], exp: nowInSeconds() + 3600 }) };

/** Returns a `fetch` that notes its paths in `paths`. */
const noting = (paths) => (url, request) => paths.push(new URL(url).pathname) && fetch(url, request);

async function watching(chat) {
  const watch = chat.watchGroup(spin);
  await becomes(() => watch.view().state, 'watching');
  return watch;
}

it('shows a watcher and a guest each message once when their node is killed', async (t) => {
  const cluster = await Cluster.plan();
  const addresses = await freeAddresses(3);
  cluster.nodes.forEach((x, i) => x.more.push(...chatOptions(addresses[i])));
  t.after(() => cluster.discard());
  await cluster.run();
  await cluster.nodes[0].must('/channel/set', { channel_id: 'spin', admins: ['coach'], public_read: 1, public_write: 1 });
  const urls = addresses.map((x) => `http://${x}`);
  const all = await Promise.all([online(t, urls, 'ann'), online(t, urls, '', asGuest), online(t, urls.slice(1), 'ben')]);
  const [ann, guest, ben] = all;
  const [watch] = await Promise.all(all.map(watching));
  await becomes(() => watch.view().watchers, 3);

  const texts = numbered('text', 40);
  const killed = new Promise((done) => {
    guest.on('message', (x) => x.text === 'text10' && done(cluster.nodes[0].kill()));
  });
  texts.slice(0, 30).forEach((x) => ben.send(spin, x));
  await killed;
  await becomes(() => all.map((x) => x.heard.length), [30, 30, 30], 90_000);
  texts.slice(30).forEach((x) => ben.send(spin, x));
  await becomes(() => all.map((x) => x.heard.length), [40, 40, 40], 90_000);
  await settleChats(cluster, all);
  for (const chat of all)
    assert.deepEqual([textsOf(chat.heard), textsOf(chat.timeline(spin).messages), chat.chats()], [texts, texts, []]);
  assert.deepEqual([ann.profile('ben').name, guest.profile('ben').name], ['BEN', 'BEN']);
});

it('lets no watcher mention everybody on a node without moderation', async (t) => {
  const node = await chatNode();
  t.after(() => node.discard());
  await node.must('/channel/set', { channel_id: 'spin', admins: ['coach'], public_read: 1, public_write: 1 });
  const [ann, coach] = await Promise.all(['ann', 'coach'].map((uid) => online(t, node.url, uid)));
  await Promise.all([ann, coach].map(watching));
  const toAll = { mention: { all: true } };
  ann.send(spin, 'Everybody', toAll);
  ann.send(spin, 'Nobody');
  const stateOf = (text) => ann.timeline(spin).messages.find((x) => x.text === text)?.state;
  await becomes(() => ['Everybody', 'Nobody'].map(stateOf), ['failed', 'sent']);
  await assert.rejects(ann.edit(ann.timeline(spin).messages[0], 'Everybody', toAll), { status: 403 });
  coach.send(spin, 'Welcome', toAll);
  await becomes(() => textsOf(coach.heard), ['Nobody', 'Welcome']);
});

it('makes no call for what others do, as a guest and as a member of a large group', async (t) => {
  const node = await chatNode();
  t.after(() => node.discard());
  await node.must('/channel/set', { channel_id: 'spin', admins: ['coach'], members: numbered('u', 1001) });
  await sendText(node, 'coach', 'spin', 'Welcome', named);
  const [paths, guestPaths] = [[], []];
  const [member, other, coach] = await Promise.all(
    [online(t, node.url, 'u1', { fetch: noting(paths) }), online(t, node.url, 'u2'), online(t, node.url, 'coach')]);
  const viewers = [member];
  for (const isPublic of [false, true]) {
    if (isPublic) {
      await node.must('/channel/set', { channel_id: 'spin', public_read: 1 });
      viewers.push(await online(t, node.url, '', { ...asGuest, uid: 'guest#', fetch: noting(guestPaths) }));
      await watching(viewers[1]);
    }
    const shows = (probe, expected) => becomes(() => viewers.map(probe), viewers.map(() => expected));
    const last = (chat) => chat.timeline(spin).messages.at(-1);
    await Promise.all([member, other, coach].map((x) => x.open(spin)));
    const count = isPublic ? 1003 : 1002;
    await shows((x) => [x.summary(spin).memberCount, x.pins(spin).length], [count, Number(isPublic)]);
    await settleChats(node, viewers);
    paths.length = guestPaths.length = 0;

    other.send(spin, 'Hi');
    await eventually(() => [other, coach].every((x) => last(x).text === 'Hi' && last(x).seq), 'the message');
    await other.edit(last(other), 'Hello');
    await shows((x) => [last(x).text, x.profile('u2').name], ['Hello', 'U2']);
    await coach.pin(last(coach));
    await shows((x) => x.pins(spin).length, 1 + isPublic);
    await node.must('/channel/subscriber_add', { ...named, subscribers: [`new-${isPublic}`] });
    await shows((x) => x.summary(spin).memberCount, count + 1);
    await settleChats(node, viewers, { timersOf: ['notices'] });
    // On a slow machine, the member's timers fire: the sync of each minute, and the wait for an event.
    const beforeSync = paths.slice(0, [...paths, '/conversation/sync'].indexOf('/conversation/sync'));
    assert.deepEqual([beforeSync.filter((x) => x !== '/channel/get'), guestPaths], [[], []]);
  }
});

it('shows no new name of a barred user above the messages that an open page has loaded', async (t) => {
  const node = await chatNode();
  t.after(() => node.discard());
  await node.must('/channel/set', { channel_id: 'spin', members: ['ann', 'ben', 'troll'], public_read: 1 });
  const rename = (name) => Promise.all(['ben', 'troll'].map((uid) =>
    node.must('/channel/profile', { channel_id: uid, channel_type: 1, name })));
  await rename('Early');
  for (const from_uid of ['troll', 'ben'])
    await node.must('/message/send', { ...named, from_uid, payload: { type: 1, content: 'hi' } });
  // A one-to-one chat brings the notice of a new name.
  for (const from_uid of ['troll', 'ben'])
    await node.must('/message/send', { channel_id: 'ann', channel_type: 1, from_uid, payload: { type: 1, content: 'hi' } });
  const ann = await online(t, node.url, 'ann');
  await ann.open(spin);
  const names = () => ann.timeline(spin).messages.filter((x) => x.from).map((x) => ann.profile(x.from, spin).name);
  await becomes(names, ['Early', 'Early']);
  await settleChats(node, [ann]);

  await node.must('/channel/bar', { ...named, member_uid: 'troll', barred: 1 });
  await rename('Late');
  await becomes(() => ['troll', 'ben'].map((x) => ann.profile(x).name), ['Late', 'Late']);
  await settleChats(node, [ann]);
  assert.deepEqual(names(), ['troll', 'Late']);
});
