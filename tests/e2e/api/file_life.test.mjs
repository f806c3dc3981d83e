// Follows files from their upload to their deletion, on the disk and in a bucket. The sweeper
// waits 15 seconds, so all tests run at the same time. With JINDOU_OLD_BIN_DIR, the programs of
// an earlier release make the older file.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { after, before, describe, it } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { unusedBucket } from '../support/bucket.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { exportedText } from '../support/export.mjs';
import { isStored, putFile, startStore, storeKinds } from '../support/file_store.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

const user = (uid) => ({ channel_id: uid, channel_type: 1 });
const source = (x) => ({ from_channel_id: x.channel_id, from_channel_type: x.channel_type });
const hash = (text) => createHash('sha256').update(text).digest('hex').slice(0, 32);
const picture = { size: 5, content_type: 'image/png' };
const common = [clientApiOn, '--cluster.groups=4', '--moderation.on=true'];

const until = (probe, what) =>
  eventually(async () => await probe() || sleep(200, false), what, 180_000);

function describeStore(kind) {
  let store, node;
  let groups = 0;
  const as = (uid) => new ClientApi(node, uid);

  async function newGroup(...subscribers) {
    const group = { channel_id: `group${++groups}`, channel_type: 2 };
    await node.must('/channel', { ...group, subscribers: ['ann', 'ben', ...subscribers] });
    return group;
  }

  const linkOf = async (chat, key) =>
    (await node.must('/file/link', { ...chat, keys: [key] })).files[0]?.url;

  async function upload(uid, chat, tracked = 1) {
    const asked = await as(uid).ok('/file/upload', { ...chat, ...picture, tracked });
    await putFile(asked, 'bytes');
    const { files } = await as(uid).ok('/file/link', { ...chat, keys: [asked.key] });
    return { key: asked.key, url: files[0].url };
  }

  /** Returns the fields that name the new message. */
  async function send(from_uid, chat, key) {
    await node.must('/message/send',
      { ...chat, from_uid, payload: btoa(JSON.stringify({ type: 2, url: key })) });
    const [x] = await node.history(from_uid, chat.channel_id, chat.channel_type, 1);
    return { ...chat, login_uid: from_uid, message_id: x.message_idstr, seq: x.message_seq };
  }

  const recall = ({ channel_id, channel_type, login_uid, seq }) =>
    node.must('/message/delete', { channel_id, channel_type, login_uid, message_seqs: [seq] });
  const forward = (uid, key, from, to) =>
    as(uid).outcome('/file/forward', { ...to, ...source(from), key, tracked: 1 });
  const report = async (uid, { channel_id, channel_type, message_id }) =>
    (await as(uid).ok('/report/create', { channel_id, channel_type, message_id, reason: 'spam' }))
      .report_id;
  const evidenceOf = async (report_id) =>
    (await node.must('/report/get', { report_id })).evidence.files;
  const gone = (file) => until(async () => !await isStored(file.url), 'the deletion');

  /** Waits until the sweeper has deleted a file that is recalled now. */
  async function sweep() {
    const chat = await newGroup();
    const file = await upload('ann', chat);
    await recall(await send('ann', chat, file.key));
    await gone(file);
  }

  before(async () => {
    store = await startStore(kind);
    node = await NodeProcess.start(...common, ...store.options, '--files.delete-delay=1s');
    await node.addUsers('ann', 'ben', 'cem', 'dan', 'eve', 'fay');
  });

  after(() => Promise.all([node?.discard(), store?.stop()]));

  it('keeps a file for a forward, and deletes it after that', async () => {
    const [first, second] = [await newGroup(), await newGroup('cem')];
    const file = await upload('ann', first);
    const original = await send('ann', first, file.key);
    assert.equal(await forward('ben', file.key, first, second), '200');
    const copy = await send('ben', second, file.key);
    await recall(original);
    assert.equal(await linkOf(first, file.key), undefined);
    assert.equal(await forward('ben', file.key, first, user('dan')), '404 file_not_found');
    await sweep();
    assert.ok(await isStored(await linkOf(second, file.key)));
    await recall(copy);
    await gone(file);
  });

  it('keeps a file for a logo, and deletes it after that', async () => {
    const group = await newGroup();
    const file = await upload('ann', group);
    const logoOf = async (chat) =>
      (await as('ben').ok('/channel/get', { channels: [chat] })).channels[0].logo_url;
    const message = await send('ann', group, file.key);
    await node.must('/channel/profile', { ...group, logo: file.key });
    const foreignLogo = { ...user('ben'), logo: file.key };
    assert.equal(await as('ben').outcome('/channel/profile', foreignLogo), '404 file_not_found');
    await node.must('/channel/profile', foreignLogo);
    assert.equal(await logoOf(user('ben')), undefined);
    await recall(message);
    await sweep();
    await node.must('/channel/profile', { ...group, logo: file.key, name: 'Team' });
    assert.ok(await isStored(await logoOf(group)));
    await node.must('/channel/profile', { ...group, logo: '' });
    await gone(file);
  });

  it('keeps a file that a moderator has removed only for the report', async () => {
    const group = await newGroup('cem');
    const [own, quoted] = [await upload('cem', group, 0), await upload('ann', group)];
    await send('ann', group, quoted.key);
    const id = await report('ben', await send('cem', group, `${own.key} ${quoted.key}`));
    assert.equal(await forward('cem', own.key, group, user('cem')), '200');
    const copy = await send('cem', user('cem'), own.key);
    await node.must('/report/resolve', { report_ids: [id], actions: ['recall'] });
    assert.equal(await linkOf(group, own.key), undefined);
    assert.ok(await linkOf(group, quoted.key));
    assert.equal(await forward('cem', own.key, user('cem'), group), '403 not_allowed');
    await recall(copy);
    await sweep();
    assert.ok(await isStored((await evidenceOf(id)).find((x) => x.key === own.key).url));

    assert.ok((await node.must('/file/delete', { key: own.key })).revoked >= 1);
    assert.deepEqual((await evidenceOf(id)).map((x) => x.key), [quoted.key]);
    await gone(own);
  });

  it('follows an edit, and /file/delete for one chat', async () => {
    const group = await newGroup();
    const [first, second] = [await upload('ann', group), await upload('ann', group)];
    const { message_id } = await send('ann', group, first.key);
    await node.must('/message/update', { ...group, message_id, expected_version: '0',
      expected_content_epoch: '0', request_id: 'r', payload: btoa(second.key) });
    await gone(first);
    assert.ok(await isStored(second.url));
    for (const half of [{ channel_id: group.channel_id }, { channel_type: 2 }])
      assert.equal((await node.post('/file/delete', { ...half, key: second.key })).status, 400);
    assert.deepEqual(await node.must('/file/delete', { ...group, key: second.key }), { revoked: 1 });
    await gone(second);
  });

  it('deletes the files of an erased user, but not the logo of a group', async () => {
    const group = await newGroup('eve');
    const [sent, logo, foreign] = [await upload('eve', group, 0), await upload('eve', group),
      await upload('ann', group)];
    await node.must('/channel/profile', { ...group, logo: logo.key });
    for (const [uid, file] of [['eve', sent], ['ann', foreign], ['eve', foreign]])
      await send(uid, group, file.key);
    assert.equal(await forward('ben', sent.key, group, user('fay')), '200');
    const exported = await exportedText(node, 'eve');
    assert.deepEqual([sent, logo, foreign].map((x) => exported.includes(`"file","key":"${x.key}"`)),
      [true, true, false]);

    await node.erase('eve');
    const status = () => node.must('/user/erase_status', { uid: 'eve' });
    assert.equal(await linkOf({ ...user('fay'), login_uid: 'ben' }, sent.key), undefined);
    assert.equal(await forward('ben', sent.key, group, user('dan')), '404 file_not_found');
    await gone(sent);
    await until(async () => (await status()).state === 'done', 'the erasure');
    await until(async () => (await status()).files_pending === 0, 'no pending file');
    assert.deepEqual([await isStored(logo.url), await isStored(foreign.url)], [true, true]);
  });

  it('deletes the files of an erased group, but not a forwarded one', async () => {
    const [group, other] = [await newGroup('cem'), await newGroup()];
    const [sent, logo, reported, copied] =
      await Promise.all(['ann', 'ann', 'cem', 'ann'].map((uid) => upload(uid, group)));
    await node.must('/channel/profile', { ...group, logo: logo.key });
    const report_id = await report('ben', await send('cem', group, reported.key));
    for (const file of [sent, copied])
      await send('ann', group, file.key);
    assert.equal(await forward('ben', copied.key, group, other), '200');
    await send('ben', other, copied.key);

    await node.must('/channel/erase', group);
    await until(async () => {
      const status = await node.must('/channel/erase_status', group);
      return status.state === 'done' && status.files_pending === 0;
    }, 'the erasure');
    assert.deepEqual(await Promise.all([sent, logo, reported].map((x) => isStored(x.url))),
      [false, false, false]);
    assert.ok(await isStored(await linkOf(other, copied.key)));
    assert.doesNotMatch(JSON.stringify(await node.must('/report/get', { report_id })), /payload/);
  });

  it('returns the size of the upload, also for a forward and a logo', async () => {
    const [from, to] = [await newGroup(), await newGroup()];
    const { key } = await upload('ann', from);
    await node.must('/file/forward', { ...to, ...source(from), key, login_uid: 'ben', size: 1 });
    await node.must('/channel/profile', { ...from, logo: key, logo_size: 1 });
    const { files } = await as('ben').ok('/file/link', { ...to, keys: [key] });
    const { channels } = await as('ben').ok('/channel/get', { channels: [from] });
    assert.deepEqual([files[0].size, channels[0].logo_size], [picture.size, picture.size]);
  });

  it('rejects a message with more than 100 files', async () => {
    const { key } = await upload('ann', user('ben'));
    const keys = Array.from({ length: 101 }, (_, i) => `${key.slice(0, 66)}${hash(`${i}`)}`);
    const ann = await node.login('ann');
    const reasonFor = async (urls) => (await ann.send(JSON.stringify({ type: 2, urls }), 'ben')).reason;
    assert.deepEqual([await reasonFor(keys), await reasonFor(keys.slice(1))], [11, 1]);
    const payload = btoa(JSON.stringify({ type: 2, urls: keys }));
    const sent = await node.post('/message/send', { ...user('ben'), from_uid: 'ann', payload });
    const message = { ...await send('ann', await newGroup(), key), seq: undefined };
    const edited = await node.post('/message/update',
      { ...message, payload, request_id: 'r', expected_version: '0', expected_content_epoch: '0' });
    assert.deepEqual([sent.status, edited.status], [400, 400]);
    assert.match(edited.body.msg, /more than 100 files/);
  });

  /** Stores a file from before feature level 5 for `own`, which is stopped. Returns its key. */
  async function addOlderFile(own, chat) {
    let key = `${hash('user/ann')}/${hash(`channel/2/${chat.channel_id}`)}/${hash('older')}.png`;
    if (process.env.JINDOU_OLD_BIN_DIR) {
      const { program, options } = own;
      own.program = join(process.env.JINDOU_OLD_BIN_DIR, 'jindou-node');
      own.options = [...common, ...unusedBucket];
      await own.run();
      ({ key } = await own.must('/file/upload', { ...chat, ...picture, login_uid: '____system' }));
      await own.stop();
      Object.assign(own, { program, options });
    }
    await store.put(own, key, 'bytes');
    return key;
  }

  it('keeps older and untracked files at all ages, and deletes an unsent one', async (t) => {
    const own = new NodeProcess([...common, ...store.options, '--files.delete-delay=1s',
      '--files.unsent-age=1s']);
    t.after(() => own.discard());
    const chat = { channel_id: 'team', channel_type: 2, login_uid: 'ann' };
    const keys = [await addOlderFile(own, chat)];
    await own.run();
    await own.must('/channel', { ...chat, subscribers: ['ann'] });
    const urls = async () => (await own.must('/file/link', { ...chat, keys })).files.map((x) => x.url);
    const add = async (tracked) => {
      const asked = await own.must('/file/upload', { ...chat, ...picture, tracked });
      await putFile(asked, 'bytes');
      keys.push(asked.key);
    };
    await add(0);
    for (const text of [keys[0], keys[1], btoa(keys[1])])
      await own.must('/message/send', { ...chat, from_uid: 'ann', payload: btoa(text) });
    await own.must('/message/delete', { ...chat, message_seqs: [1, 2] });
    assert.equal((await own.post('/file/delete', { key: keys[0] })).status, 400);
    await add(1);
    await until(async () => await own.metric('jindou_files_deleted_total') === 1, 'the deletion');
    assert.deepEqual(await Promise.all((await urls()).map(isStored)), [true, true]);
  });
}

describe('the life of a file', { concurrency: true }, () => {
  for (const kind of storeKinds)
    describe(`with the store ${kind}`, { concurrency: true }, () => describeStore(kind));
});
