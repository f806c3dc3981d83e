// Tests the less common ways in which a chat gets or loses a file. The sweeper waits 15 seconds,
// so all tests run at the same time.
import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { ChatFiles } from '../support/chat_files.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { isStored, startStore, storeKinds } from '../support/file_store.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

const gone = (file) => eventually(async () => !await isStored(file.url) || sleep(200, false),
  'the deletion', 180_000);

function describeStore(kind) {
  let store, node, files;

  before(async () => {
    store = await startStore(kind);
    node = await NodeProcess.start(clientApiOn, '--cluster.groups=4', '--moderation.on=true',
      ...store.options, '--files.delete-delay=1s', '--files.unsent-age=20s');
    await node.addUsers('ann', 'ben', 'eve', 'rex');
    files = new ChatFiles(node);
  });

  after(() => Promise.all([node?.discard(), store?.stop()]));

  it('keeps the file of an imported, a late forwarded and a repeated picture', async () => {
    const all = await files.addUncommonUses();
    await gone(await files.upload(all[0][0]));
    for (const [chat, file, seq] of all) {
      assert.ok(await isStored(await files.linkOf(chat, file.key)), chat.channel_id);
      await files.recall(chat, seq);
      assert.equal(await files.linkOf(chat, file.key), undefined);
    }
  });

  it('gives no file to a chat that only names its key, or has lost it', async () => {
    const [own, other, imported] = [await files.newGroup(), await files.newGroup(), await files.newGroup()];
    const { key } = await files.upload(own);
    await files.send(other, key, 'bot');
    assert.equal((await files.import(imported, key)).status, 200);
    await node.must('/file/delete', { ...own, key });
    await files.send(own, key, 'bot');
    for (const chat of [own, other, imported])
      assert.equal(await files.linkOf(chat, key), undefined);
    assert.equal(await files.forward(key, own, other, '____system'), 404);
  });

  it('rejects the import of a message with more than 100 files', async () => {
    const chat = await files.newGroup();
    const { key } = await files.upload(chat);
    const keys = Array.from({ length: 101 }, (_, i) => key.slice(0, 66) + `${i}`.padStart(32, 'a'));
    assert.match((await files.import(chat, keys.join(' '))).body.msg, /at most 100 files/);
  });

  it('lets only the back end forward a file that exists without any hold', async () => {
    const [first, foreign] = [await files.newGroup(), await files.newGroup()];
    const key = `${(await files.upload(first)).key.slice(0, 66)}${'a'.repeat(32)}.png`;
    assert.equal(await files.forward(key, first, first), 404);
    await store.put(node, key, 'restored');
    assert.equal(await new ClientApi(node, 'ann').outcome('/file/forward',
      { ...first, from_channel_id: first.channel_id, from_channel_type: 2, key }), '404 file_not_found');
    assert.equal(await files.forward(key, foreign, foreign), 404);
    for (const attempt of [1, 2])
      assert.equal(await files.forward(key, first, foreign, '____system'), 200, `attempt ${attempt}`);
    await gone(await files.upload(first));
    const [link] = (await node.must('/file/link', { ...foreign, keys: [key] })).files;
    assert.deepEqual([link.size, await isStored(link.url)], [8, true]);
    assert.equal(await files.linkOf(first, key), undefined);
  });

  it('erases a picture that a receiver has made the logo of another group', async () => {
    const [chat, club] = [await files.newGroup('eve'), await files.newGroup()];
    const photo = await files.upload(chat, 'eve');
    await files.send(chat, photo.key, 'eve');
    assert.equal(await files.forward(photo.key, chat, club, 'ben'), 200);
    await node.must('/channel/profile', { ...club, logo: photo.key });
    const logoUrl = async () => (await node.must('/channel/get', { channels: [club] })).channels[0].logo_url;
    assert.ok(await logoUrl());
    await node.erase('eve');
    await gone(photo);
    assert.equal(await logoUrl(), undefined);
  });

  it('purges untracked uploads, but no evidence and no forward of another user', async () => {
    const [chat, saved] = [await files.newGroup('rex'), await files.newGroup()];
    const [silent, reported, forwarded] = await Promise.all([1, 2, 3].map(() => files.upload(chat, 'rex', 0)));
    const foreign = await files.upload(chat, 'ann', 0);
    assert.equal(await files.forward(forwarded.key, chat, saved, 'ben'), 200);
    await files.send(saved, forwarded.key, 'ben');
    await files.send(chat, reported.key, 'rex');
    const [{ message_idstr }] = await node.history('ann', chat.channel_id, 2);
    const { report_id } = await new ClientApi(node, 'ann')
      .ok('/report/create', { ...chat, message_id: message_idstr, reason: 'spam' });
    await node.must('/report/resolve', { report_ids: [report_id], actions: ['purge'] });
    const { rejected_keys } = await node.must('/file/link',
      { ...chat, keys: [silent, reported, forwarded, foreign].map((x) => x.key) });
    assert.deepEqual(rejected_keys, [silent.key, reported.key, forwarded.key]);
    await gone(silent);
    const [evidence] = (await node.must('/report/get', { report_id })).evidence.files;
    for (const url of [evidence.url, await files.linkOf(saved, forwarded.key), foreign.url])
      assert.ok(await isStored(url));
  });
}

describe('the uses of a file', { concurrency: true }, () => {
  for (const kind of storeKinds)
    describe(`with the store ${kind}`, { concurrency: true }, () => describeStore(kind));
});
