// Upgrades a cluster of an earlier release under load. JINDOU_OLD_BIN_DIR names
// the directory with the programs of that release. `make upgrade-test` sets it.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { Bucket } from '../e2e/support/bucket.mjs';
import { ChatFiles } from '../e2e/support/chat_files.mjs';
import { ClientApi, clientApiOn } from '../e2e/support/client_api.mjs';
import { Cluster } from '../e2e/support/cluster.mjs';
import { isStored } from '../e2e/support/file_store.mjs';
import { publicOptions, readExpiring, readPublic, usePublic } from '../e2e/support/golden_public.mjs';
import { readSocial, useSocial } from '../e2e/support/golden_social.mjs';
import { formatOf } from '../e2e/support/golden_stores.mjs';
import { nowInSeconds, outcomeOf, secretFile, signJwt } from '../e2e/support/jwt.mjs';
import { binFolder, eventually } from '../e2e/support/node_process.mjs';
import { PushProviders } from '../e2e/support/push_providers.mjs';
import { cardWith, chatOptions, newGroup, newPair, pressOf, replyTo, statusLine } from '../e2e/support/raw_chat.mjs';
import { ask, makeLeader } from '../e2e/support/shell.mjs';
import { mayStop, membersAgree, order, replace, retry } from './operator.mjs';
import { groupsWith, lengthenDataLogs, scenario } from './scenario.mjs';

assert.ok(process.env.JINDOU_OLD_BIN_DIR, 'run `make upgrade-test`');
const [older, newer] = [process.env.JINDOU_OLD_BIN_DIR, binFolder]
  .map((x) => join(x, 'jindou-node'));

const releases = { '0.2.0': { level: 1, format: 6 }, '0.3.0': { level: 2, format: 8 },
  '0.4.0': { level: 3, format: 9 }, '0.5.0': { level: 4, format: 10 },
  '0.6.0': { level: 5, format: 11 }, '0.7.0': { level: 6, format: 12 }, '0.8.0': { level: 7, format: 13 },
  '0.9.0': { level: 8, format: 14 }, '0.10.0': { level: 9, format: 15 } };
const old = releases[execFileSync(older, ['--version']).toString().split(' ')[1]];
assert.ok(old, `${older} is not of release ${Object.keys(releases).join(' or ')}`);
const [newestLevel, newestFormat] = [10, 16];

// Release 0.2.0 ignores this variable.
process.env.JINDOU_SEARCH_ON = 'true';

const begin = (rig) => rig.nodes.forEach((x) => { x.program = older; });

const expectFormat = (rig, format) =>
  assert.deepEqual(rig.nodes.map(formatOf), rig.nodes.map(() => format));

/** Returns a step that restarts the nodes `ids` in turn with `program`. */
const roll = (program, ...ids) => async (rig) => {
  for (const node of ids.map((x) => rig.all[x - 1])) {
    // Release 0.2.0 does not have `member can-stop`.
    const upgraded = rig.nodes.find((x) => x.program === newer);
    if (upgraded)
      await mayStop(upgraded, node);
    await node.stop();
    node.program = program;
    await rig.heal();
  }
};

const chatOf = (uid) => ({ login_uid: uid, channel_id: 'reader', channel_type: 1 });
const payloadOf = (content) => Buffer.from(JSON.stringify({ content })).toString('base64');

async function hitsOf(node, content) {
  const found = await node.must('/plugins/wk.plugin.search/usersearch',
    { uid: 'reader', payload: { content } });
  return found.total;
}

/** Sends a message from `uid` to the reader. Its text is `uid` and `word`. */
const write = (node, uid, word) => node.must('/message/send',
  { ...chatOf(uid), from_uid: uid, payload: payloadOf(uid + word) });

const textsOf = async (node, uid) => (await node.history('reader', uid, 1))
  .map((x) => JSON.parse(Buffer.from(x.payload, 'base64')).content);

/** Edits the first message of `uid`, and deletes the second one. */
async function revise(node, uid) {
  const [first] = await node.history('reader', uid, 1);
  return [
    await node.post('/message/update', { ...chatOf(uid), message_id: first.message_idstr,
      expected_version: '0', expected_content_epoch: '0', request_id: 'r1',
      payload: payloadOf(`${uid}edited`) }),
    await node.post('/message/delete', { ...chatOf(uid), message_seqs: [2] })];
}

async function onlySearchWorks([node]) {
  await write(node, 'early', 'first');
  await retry(async () => assert.equal(await hitsOf(node, 'earlyfirst'), 1));
  for (const res of [...await revise(node, 'early'),
    await node.post('/user/erase', { uid: 'early' })])
    assert.match(res.body.msg, /upgrade finalize/);
  await assert.rejects(ask(node, 'member remove 3'),
    /only after the upgrade is finalized/);
}

/** Checks that `node` shows the result of `useLevelTwo` with `uid`. */
async function expectRevised(node, uid) {
  assert.deepEqual(await textsOf(node, uid), [`${uid}edited`]);
  assert.deepEqual(await textsOf(node, `${uid}gone`), []);
  await retry(async () => assert.deepEqual(
    [await hitsOf(node, `${uid}first`), await hitsOf(node, `${uid}edited`)], [0, 1]));
}

/** Edits and deletes messages of `uid` at `node`, and erases another user. */
async function useLevelTwo(rig, node, uid) {
  const gone = { uid: `${uid}gone` };
  await write(node, uid, 'first');
  await write(node, uid, 'second');
  await write(node, gone.uid, 'first');
  await retry(async () =>
    assert.deepEqual((await revise(node, uid)).map((x) => x.status), [200, 200]));
  assert.ok((await node.post('/user/erase', gone)).status < 300);
  await retry(async () =>
    assert.equal((await node.must('/user/erase_status', gone)).state, 'done'));
  for (const x of rig.nodes)
    await expectRevised(x, uid);
}

/** Uses the features of level 3 at `node`, and checks that all nodes show the result. */
async function useLevelThree(rig, node, uid) {
  await useSocial(node, uid);
  const [first, ...others] = await Promise.all(rig.nodes.map((x) => readSocial(x, uid)));
  assert.deepEqual(first.members, [[uid, 1], [`${uid}-ben`, 2], [`${uid}-dan`, 0]]);
  others.forEach((x) => assert.deepEqual(x, first));
}

/** Uses all features of the cluster's level. */
async function useLevel(level, rig, node, uid) {
  await useLevelTwo(rig, node, uid);
  if (level >= 3)
    await useLevelThree(rig, node, uid);
}

/** Replaces the disk of the last node, which then runs `program`. */
async function copyToLastNode(rig, program) {
  const node = rig.nodes.at(-1);
  await mayStop(node, node);
  await node.kill();
  node.program = program;
  await replace(rig, node);
  // A new member does not replay even a short log of a leader below level 4, which can send erased text.
  assert.deepEqual(groupsWith(node, 'snapshot-installed'),
    program === newer && old.level < 4 ? [0, 1, 2] : [1, 2]);
  expectFormat(rig, old.format);
  await rig.heal();
}

// In a step whose name starts with "rolling", no client may get an error.
test('scenario 10: nodes go forward and back in any order until finalized', () =>
  scenario('upgrade', { begin }, {
    'rolling forward, two nodes': roll(newer, 1, 2),
    async 'too early'(rig) {
      await assert.rejects(ask(rig.nodes[0], 'upgrade finalize'),
        /node 3 still runs an older version/);
      if (old.level === 1)
        return onlySearchWorks(rig.nodes);
      await useLevel(old.level, rig, rig.nodes[0], 'atnew');
      return useLevel(old.level, rig, rig.nodes[2], 'atold');
    },
    'rolling forward, the last node': roll(newer, 3),
    'rolling back': roll(older, 2, 1, 3),
    'rolling forward again': roll(newer, 3, 1, 2),
    async 'rolling on to the new level'(rig) {
      expectFormat(rig, old.format);
      const status = await ask(rig.nodes[0], 'upgrade status');
      assert.deepEqual([status.level, status.step], [old.level, 'finalize']);
      await ask(rig.nodes[1], 'upgrade finalize');
      await membersAgree(rig);
      await retry(() => expectFormat(rig, newestFormat));
      await useLevel(newestLevel, rig, rig.nodes[0], 'late');
    },
    async 'rolling back too late'(rig) {
      const [node] = rig.nodes;
      await mayStop(node, node);
      await node.stop();
      node.program = older;
      await assert.rejects(rig.start(node), new RegExp(`schema ${newestFormat}`));
      assert.notEqual(node.exit.code, 0);
      Object.assign(node, { program: newer, exit: undefined });
      await rig.start(node);
    },
  }));

test('scenario 11: a disk is lost in the middle of an upgrade', () =>
  scenario('upgrade-lost-disk', { begin }, {
    fill: (rig) => lengthenDataLogs(rig.nodes[0]),
    'rolling forward, two nodes': roll(newer, 2, 3),
    async 'lose the last old node'(rig) {
      const [one, two] = rig.nodes;
      await one.kill();
      await retry(() =>
        assert.rejects(ask(two, 'upgrade finalize'), /--without 1/));
      await order(two, 'upgrade finalize --without 1');
      one.program = newer;
      await replace(rig, one);
      assert.deepEqual(groupsWith(one, 'snapshot-installed'), [1, 2]);
      expectFormat(rig, newestFormat);
    },
    'rolling restart': roll(newer, 2),
  }));

// Release 0.2.0 has no snapshots, and its members cannot be left out and return.
if (old.level > 1) {
  // It ends with both releases running, so the last check compares their digests.
  test('members are replaced across releases before the upgrade is finalized', () =>
    scenario('upgrade-snapshots', { begin }, {
      async fill(rig) {
        await lengthenDataLogs(rig.nodes[0]);
        await useLevel(old.level, rig, rig.nodes[0], 'one');
      },
      async 'from the old release to the new one'(rig) {
        await copyToLastNode(rig, newer);
        await expectRevised(rig.nodes[2], 'one');
      },
      'rolling back the new member': roll(older, 3),
      'rolling forward, the other nodes': roll(newer, 1, 2),
      async 'from the new release to the old one'(rig) {
        await useLevel(old.level, rig, rig.nodes[0], 'two');
        await copyToLastNode(rig, older);
        await expectRevised(rig.nodes[2], 'one');
        await expectRevised(rig.nodes[2], 'two');
      },
    }));

  test('a member that was left out is rejected until it is upgraded', () =>
    scenario('upgrade-left-out', { begin }, {
      'rolling forward, two nodes': roll(newer, 1, 2),
      async 'finalize without the last node'(rig) {
        const [one, , three] = rig.nodes;
        await mayStop(one, three);
        await three.stop();
        await order(one, 'upgrade finalize --without 3');
        await rig.start(three);
        await three.says(new RegExp(
          `node 3 has ${old.level}, and node \\d needs ${newestLevel}. Upgrade jindou on node 3`));
        assert.equal((await three.readiness()).status, 503);
        await three.stop();
        assert.equal(formatOf(three), old.format);
        three.program = newer;
        await rig.heal();
        await retry(() => expectFormat(rig, newestFormat));
      },
    }));
}

/** Removes the fields of a report that a node of level 4 does not return. */
function withoutNewerFields(x) {
  const newerFields = ['creator_uid', 'target_erased', 'filings', 'edited_at_ms', 'recalled_at_ms', 'shown_text'];
  return JSON.parse(JSON.stringify(x, (name, value) => (newerFields.includes(name) ? undefined : value)));
}

// The load of the scenarios breaks the rules of moderation, so this test has none.
if (old.level >= 4)
  test('both releases share the data of level 4, and finalize keeps it', async (t) => {
    const providers = await PushProviders.start();
    t.after(() => providers.close());
    const cluster = await Cluster.plan(['--cluster.groups=2', ...publicOptions(providers)]);
    t.after(() => cluster.discard());
    begin(cluster);
    await cluster.run();
    const owners = [];
    const readAll = (node) => Promise.all(owners.map(async (x) =>
      withoutNewerFields({ ...await readPublic(node, x), ...await readExpiring(node, x) })));
    let expected = [];
    const writeAt = async (node) => {
      assert.deepEqual(await readAll(node), expected);
      owners.push(`owner${owners.length}`);
      await usePublic(node, owners.at(-1));
      expected = await readAll(node);
      const { silenced, blocks, rows, reports, devices } = expected.at(-1);
      assert.deepEqual([silenced, blocks, rows, reports, devices].map((x) => x.length), [1, 1, 3, 2, 1]);
      for (const other of cluster.nodes)
        assert.deepEqual(await readAll(other), expected);
    };
    for (const node of cluster.nodes) {
      await writeAt(node);
      node.program = newer;
      await cluster.restart(node.id);
      await writeAt(node);
    }
    await retry(() => ask(cluster.node(1), 'upgrade finalize'));
    await retry(() => expectFormat(cluster, newestFormat));
    await writeAt(cluster.node(2));
  });

if (old.level === 4)
  test('a page gets pushes before finalize, and its own address after it', async (t) => {
    const providers = await PushProviders.start();
    t.after(() => providers.close());
    const cluster = await Cluster.plan(['--cluster.groups=2', ...providers.options(undefined,
      { interval: '0s', 'apns-topic': 'com.example.chat,com.example.driver' })]);
    t.after(() => cluster.discard());
    begin(cluster);
    await cluster.run();
    const first = cluster.node(1);
    const upgrade = (node) => cluster.restart(Object.assign(node, { program: newer }).id);
    const browser = providers.device('webpush', { page: 'https://shop.example/inbox' });
    const register = ({ registration }) => first.must('/push/register', { uid: 'ben', ...registration });
    const opensAt = async (address) => {
      await register(browser);
      await first.must('/message/send',
        { header: { red_dot: 1 }, from_uid: 'ann', channel_id: 'ben', channel_type: 1, payload: 'e30=' });
      await retry(() => assert.equal(browser.pushes.at(-1)?.navigate.split('#')[0], address));
    };
    await upgrade(first);
    await opensAt('https://chat.example/app');
    await register(providers.device('apns', { topic: 'com.example.chat', updates: 1 }));
    const later = [{ format: 'expo' }, { topic: 'com.example.driver' }].map((x) => providers.device('apns', x));
    for (const device of later)
      await assert.rejects(register(device), /finalize/);
    for (const node of cluster.nodes.slice(1))
      await upgrade(node);
    await retry(() => ask(first, 'upgrade finalize'));
    await retry(() => Promise.all(later.map(register)));
    await opensAt('https://shop.example/inbox');
  });

if (old.level === 5)
  test('messages of level 5 keep their files after the upgrade', async (t) => {
    const bucket = await Bucket.start();
    t.after(() => bucket.stop());
    const cluster = await Cluster.plan(['--cluster.groups=2', ...bucket.deletingOptions]);
    t.after(() => cluster.discard());
    begin(cluster);
    await cluster.run();
    const files = new ChatFiles(cluster.node(1));
    const all = await files.addUncommonUses();
    const unsent = await files.upload(all[0][0]);
    for (const node of cluster.nodes) {
      await cluster.restart(Object.assign(node, { program: newer }).id);
      all.push(...await files.addUncommonUses());
    }
    await retry(() => ask(cluster.node(1), 'upgrade finalize'));
    await retry(() => expectFormat(cluster, newestFormat));
    for (const node of cluster.nodes) {
      node.more.push('--files.unsent-age=1s', '--files.delete-delay=1s');
      await cluster.restart(node.id);
    }
    await eventually(async () => !await isStored(unsent.url) || sleep(200, false), 'the deletion', 180_000);
    for (const [chat, file, seq] of all) {
      assert.ok(await isStored(await files.linkOf(chat, file.key)), chat.channel_id);
      await files.recall(chat, seq);
      assert.equal(await files.linkOf(chat, file.key), undefined);
    }
  });

if (old.level === 6)
  test('the back end takes over a pin, and adds an observer, only after the upgrade is finalized', async (t) => {
    const cluster = await Cluster.plan(['--cluster.groups=2', clientApiOn]);
    t.after(() => cluster.discard());
    begin(cluster);
    await cluster.run();
    const [one, two, three] = cluster.nodes;
    const upgrade = (node) => cluster.restart(Object.assign(node, { program: newer }).id);
    const chat = { channel_id: 'ben', channel_type: 1 };
    await one.addUsers('ann');
    const { data } = await one.must('/message/send', { ...chat, from_uid: 'ann', payload: btoa('{"type":1}') });
    const pin = { ...chat, message_id: data.message_idstr };
    const pinners = () => Promise.all(cluster.nodes.map((node) => retry(async () =>
      (await node.must('/message/pins', { ...chat, login_uid: 'ann' })).pins[0].pinned_by)));
    await upgrade(one);
    await upgrade(two);
    await retry(() => new ClientApi(one, 'ann').ok('/message/pin', pin));
    await retry(() => one.must('/message/pin', { ...pin, login_uid: 'ann' }));
    assert.deepEqual(await pinners(), ['ann', 'ann', 'ann']);
    const observers = { channel_id: 'ticket', channel_type: 2, observers: ['ann'] };
    assert.match((await one.post('/channel/observer_add', observers)).body.msg, /upgrade finalize/);
    await retry(() => one.must('/channel/observer_remove', observers));
    await upgrade(three);
    await order(one, 'upgrade finalize');
    await retry(async () => {
      await one.must('/message/pin', { ...pin, login_uid: 'ann' });
      assert.deepEqual(await pinners(), ['', '', '']);
    });
    await retry(() => one.must('/channel/observer_add', observers));
    assert.deepEqual((await three.must('/channel/observers', observers)).observers, ['ann']);
  });

if (old.level === 6)
  test('threads, cards, stops and quiet lines begin when the upgrade is finalized', async (t) => {
    const cluster = await Cluster.plan(chatOptions);
    t.after(() => cluster.discard());
    begin(cluster);
    await cluster.run();
    const [one, two, three] = cluster.nodes;
    const upgrade = (node) => cluster.restart(Object.assign(node, { program: newer }).id);
    await upgrade(one);
    await upgrade(two);
    const { back, ann, ben } = await retry(() => newPair(one));
    const featuresAt = async (node) => {
      const x = await node.must('/features', {});
      return [x.threads, x.cards, x.stream_stop, x.lines];
    };
    const card = await back.send(cardWith('yes'));
    const quotes = [await ben.send(pressOf(card, 'yes')), await ben.at(three).send(replyTo(card))];
    const stream = await back.stream([ben.uid]);
    await back.send(statusLine(), { keep_unread: 1 });
    assert.deepEqual(await featuresAt(one), [0, 0, 0, 0]);
    for (const [call, fields] of Object.entries({ thread: { message_seq: card.seq }, stop: { message_id: stream.id },
      choice: { message_id: card.id, choice: 'yes', uid: ben.uid } }))
      assert.match((await one.post(`/message/${call}`, { ...back.chat, ...fields })).body.msg, /upgrade finalize/);
    for (const node of cluster.nodes) {
      const [{ unread, recents }] = await node.must('/conversation/sync', { uid: ben.uid, msg_count: 9 });
      assert.deepEqual([unread, recents.map((x) => x.thread_root_seq ?? x.reply_count ?? 0)], [2, [0, 0, 0, 0, 0]]);
    }

    await upgrade(three);
    await order(one, 'upgrade finalize');
    for (const node of cluster.nodes)
      await retry(async () => assert.deepEqual(await featuresAt(node), [1, 1, 1, 1]));
    assert.equal(await ben.edit(quotes[1], replyTo(card, 'Edited')), '200');
    const press = await ben.at(three).send(pressOf(card, 'yes'));
    await ben.ok('/message/stop', { message_id: stream.id });
    assert.equal(await stream.event('close'), 'cancelled');
    await back.send(statusLine(), { keep_unread: 1 });
    for (const node of cluster.nodes) {
      assert.deepEqual([(await ann.at(node).thread(card)).messages.map((x) => x.message_seq),
        (await back.at(node).choice(card, 'yes', ben)).first_seq, (await ben.at(node).row()).unread],
      [[press.seq], press.seq, 0]);
    }
  });

if (old.level === 7)
  test('stored presses keep their result, and versions of cards count when the upgrade is finalized', async (t) => {
    const cluster = await Cluster.plan(chatOptions);
    t.after(() => cluster.discard());
    begin(cluster);
    await cluster.run();
    const [one, two, three] = cluster.nodes;
    const upgrade = (node) => cluster.restart(Object.assign(node, { program: newer }).id);
    await upgrade(one);
    await upgrade(two);
    const { back, ann, ben } = await retry(() => newPair(one));
    const offer = (price) => ({ ...cardWith('yes'), content: `${price} euros?`, price });
    const [same, edited] = [await back.send(offer(200)), await back.send(offer(200))];
    const press = (user, card, version) => user.send({ ...pressOf(card, 'yes'), card_version: version });
    const presses = [[same, await press(ben, same, 0)], [edited, await press(ben.at(three), edited, 0)]];
    assert.equal(await back.edit(edited, offer(2000)), '200');
    const resultsAt = (node) => Promise.all(presses.map(async ([card, { seq }]) => {
      const x = await back.at(node).choice(card, 'yes', ben, seq);
      return [x.first, x.text_changed];
    }));
    assert.deepEqual(await resultsAt(one), [[1, 0], [1, 1]]);
    assert.equal((await back.at(three).choice(edited, 'yes', ben)).first_seq, presses[1][1].seq);

    await upgrade(three);
    await order(one, 'upgrade finalize');
    for (const node of cluster.nodes)
      await retry(async () => assert.equal((await node.must('/features', {})).card_versions, 1));
    for (const version of [0, undefined])
      assert.deepEqual(await back.choice(edited, 'yes', ann, (await press(ann, edited, version)).seq), {});
    for (const node of cluster.nodes)
      assert.deepEqual(await resultsAt(node), [[1, 0], [1, 1]]);
    assert.equal(await back.edit(same, offer(300)), '200');
    assert.deepEqual(await back.choice(same, 'yes', ben), {});
    const { seq } = await press(ben, same, 1);
    for (const node of cluster.nodes)
      assert.equal((await back.at(node).choice(same, 'yes', ben)).first_seq, seq);
  });

/** Waits until the saved states of all members are at the same entries, and compares their digests. */
async function expectEqualDigests({ nodes }) {
  const cutsOf = (node) => JSON.parse(execFileSync('sqlite3', ['-readonly', '-json', '-cmd', '.timeout 5000',
    join(node.dataFolder, 'store.db'),
    "SELECT grp, applied, printf('%x', digest) AS digest FROM replica JOIN cut USING (rep) ORDER BY grp"]));
  const { rows } = await ask(nodes[0], 'raft');
  const [first, ...others] = await retry(() => {
    const all = nodes.map(cutsOf);
    for (const { group, commit } of rows) {
      const applied = new Set(all.map((x) => x[group].applied));
      assert.ok(applied.size === 1 && all[0][group].applied >= commit, `group ${group} stands at ${[...applied]}`);
    }
    return all;
  });
  others.forEach((x) => assert.deepEqual(x, first));
}

if (old.level === 7)
  test('the team inbox and quiet presses begin when the upgrade is finalized', async (t) => {
    const cluster = await Cluster.plan(chatOptions);
    t.after(() => cluster.discard());
    begin(cluster);
    await cluster.run();
    const [one, two, three] = cluster.nodes;
    const upgrade = (node) => cluster.restart(Object.assign(node, { program: newer }).id);
    await upgrade(one);
    await upgrade(two);
    const { back, ann, ben } = await retry(() => newGroup(one));
    await back.ok('/channel/subscriber_add', { subscribers: Array.from({ length: 9 }, (_, i) => `voter${i}`) });
    const [oli, mara] = [await back.add('observer'), await back.add('observer')];
    const card = await back.send(cardWith('yes'), { from_uid: ann.uid });
    const pressAt = (node) => ben.at(node).send({ ...pressOf(card, 'yes'), card_version: 0 }, { flags: 2 });
    const newWrites = Object.entries({ '/channel/notes_set': { uids: [oli.uid, mara.uid] },
      '/channel/settings': { alert_observers: 1 }, '/channel/subscriber_add': { subscribers: [mara.uid], unread: 1 } });
    const expectRejections = async (node) => {
      assert.equal((await node.must('/features', {})).team_inbox, 0);
      for (const [path, fields] of newWrites)
        assert.equal((await node.post(path, { ...back.chat, ...fields })).body.code, 'needs_upgrade', path);
      await back.at(node).ok('/channel/settings', { alert_observers: 0 });
      assert.deepEqual((await back.at(node).ok('/channel/observers')).observers, [oli.uid, mara.uid].sort());
    };
    for (const node of [one, two])
      await expectRejections(node);
    // Each release leads the Raft groups once, because the leader builds the record of a press.
    for (const node of [one, three]) {
      for (const group of [1, 2])
        await makeLeader(node, group);
      await pressAt(node);
    }
    for (const node of cluster.nodes)
      assert.equal((await oli.at(node).row()).unread, 3);
    await expectEqualDigests(cluster);

    await upgrade(three);
    await expectRejections(three);
    await order(one, 'upgrade finalize');
    for (const [i, node] of cluster.nodes.entries()) {
      await retry(async () => assert.equal((await node.must('/features', {})).team_inbox, 1));
      await back.at(node).ok(...newWrites[i]);
    }
    const { channels: [{ notes_group }] } = await one.must('/channel/get', { channels: [back.chat] });
    await three.must('/message/send', { channel_id: notes_group, channel_type: 2, from_uid: mara.uid,
      header: { red_dot: 1 }, payload: payloadOf('note') });
    await pressAt(three);
    for (const node of cluster.nodes) {
      const rows = await Promise.all([oli, mara, ann].map((x) => x.at(node).row()));
      assert.deepEqual(rows.map((x) => [x.unread, x.alerted]), [[3, 1], [3, undefined], [3, undefined]]);
      assert.deepEqual((await node.history(oli.uid, notes_group, 2)).map((x) => x.notes_of), [back.chat.channel_id]);
      for (const [path, fields] of newWrites)
        await back.at(node).ok(path, fields);
    }
    await expectEqualDigests(cluster);
  });

if (old.level === 8)
  test('a group is set in steps until the upgrade is finalized, and then at once', async (t) => {
    const cluster = await Cluster.plan(chatOptions);
    t.after(() => cluster.discard());
    begin(cluster);
    await cluster.run();
    const [one, two, three] = cluster.nodes;
    const upgrade = (node) => cluster.restart(Object.assign(node, { program: newer }).id);
    await upgrade(one);
    await upgrade(two);
    const [ticket, team] = [{ channel_id: 'ticket', channel_type: 2 }, ['mara', 'omar']];
    const assign = (agent, more) => ({ ...ticket, members: [agent, 'rita'], observers: team, notes: team, unread: 1, ...more });
    assert.equal((await retry(() => one.must('/channel/set', assign('mara')))).atomic, 0);
    assert.deepEqual(await three.must('/channel/subscribers', ticket), ['mara', 'rita']);
    assert.equal((await two.post('/channel/set', assign('omar', { expected_version: 1 }))).body.code, 'needs_upgrade');
    await expectEqualDigests(cluster);

    await upgrade(three);
    await order(one, 'upgrade finalize');
    await retry(async () => assert.equal((await three.must('/channel/describe', ticket)).version, 1));
    const { atomic, group } = await two.must('/channel/set', assign('omar', { expected_version: 1 }));
    assert.deepEqual([atomic, await three.must('/channel/describe', ticket)], [1, group]);
    await expectEqualDigests(cluster);
  });

if (old.level >= 3)
  test('read marks give equal digests before and after they go to the row journal', async (t) => {
    const cluster = await Cluster.plan(['--cluster.groups=2']);
    t.after(() => cluster.discard());
    begin(cluster);
    await cluster.run();
    const room = { channel_id: 'room', channel_type: 2 };
    const subscribers = Array.from({ length: 12 }, (_, i) => `reader${i}`);
    await retry(() => cluster.node(1).must('/channel', { ...room, subscribers }));
    let last = 0;
    const readAll = async () => {
      const client_msg_no = `n${++last}`;
      await retry(() => cluster.node(1).must('/message/send',
        { ...room, from_uid: 'reader0', client_msg_no, payload: payloadOf('text') }));
      await Promise.all(subscribers.map((uid, i) =>
        retry(() => cluster.nodes[i % 3].must('/message/readed', { ...room, uid, read_seq: last }))));
      for (const node of cluster.nodes) {
        const { receipts } = await retry(() => node.must('/channel/receipts', room));
        assert.deepEqual(receipts.map((x) => x.read_seq), subscribers.map(() => last));
      }
      await expectEqualDigests(cluster);
    };
    for (const node of cluster.nodes) {
      await readAll();
      await cluster.restart(Object.assign(node, { program: newer }).id);
    }
    await readAll();
    await order(cluster.node(1), 'upgrade finalize');
    const journalRowsOf = (node) => Number(execFileSync('sqlite3', ['-readonly', '-cmd', '.timeout 5000',
      join(node.dataFolder, 'store.db'), 'SELECT count(*) FROM row_journal']));
    await retry(async () => {
      await readAll();
      assert.ok(cluster.nodes.every((x) => journalRowsOf(x) > 0));
    });
    // The first node has compacted its journals, the second reads them at its start, and the third has them in memory.
    await cluster.node(1).must('/user/export', { uid: 'reader1' });
    assert.equal(journalRowsOf(cluster.node(1)), 0);
    await cluster.kill(2);
    await cluster.restart(2);
    await readAll();
  });

test('a send with once is stored once while nodes of both releases run', async (t) => {
  const cluster = await Cluster.plan(['--cluster.groups=2']);
  t.after(() => cluster.discard());
  begin(cluster);
  await cluster.run();
  const [one, two, three] = cluster.nodes;
  const upgrade = (node) => cluster.restart(Object.assign(node, { program: newer }).id);
  const chat = { ...chatOf('bot'), from_uid: 'bot', client_msg_no: 'n' };
  const body = { ...chat, once: true, is_stream: true, payload: { content: 'hi' } };
  const send = async (node, more) => (await node.must('/message/send', { ...body, ...more })).data.message_idstr;
  await upgrade(one);
  await upgrade(two);
  const id = await retry(() => send(one));
  assert.equal(await retry(() => send(two)), id);
  await retry(() => three.must('/message/event', { ...chat, from_uid: '', event_id: 'e',
    event_type: 'stream.delta', offset: 0, payload: { kind: 'text', delta: 'text' } }));
  assert.equal((await two.must('/features', {})).once, Number(old.level >= 6));
  if (old.level < 6)
    assert.equal((await two.post('/message/send', { ...body, keep_unread: true })).body.outcome, 'final');
  for (const node of cluster.nodes)
    assert.deepEqual((await node.history('reader', 'bot', 1)).map((x) => atob(x.stream_data)), ['text']);
  await upgrade(three);
  await order(one, 'upgrade finalize');
  await retry(async () => assert.equal((await three.must('/features', {})).once, 1));
  assert.equal(await send(three), id);
  assert.notEqual(await send(three, { client_msg_no: 'm', keep_unread: true }), id);
});

test('JWT login begins with level 3, and respects earlier logouts', async (t) => {
  const cluster = await Cluster.plan(['--cluster.groups=2']);
  t.after(() => cluster.discard());
  begin(cluster);
  await cluster.run();
  const first = cluster.node(1);
  const { secret, option } = secretFile(first.dataFolder);
  const iat = nowInSeconds() - 5;
  const logIn = (node, sub) => outcomeOf(node, sub, signJwt(secret, { sub, iat }));
  for (const node of cluster.nodes) {
    node.program = newer;
    node.more.push(option);
    await cluster.restart(node.id);
    await retry(async () =>
      assert.equal(await logIn(node, 'bob'), old.level < 3 ? 'closed' : 1));
    if (node === first)
      await retry(() => first.must('/user/device_quit', { uid: 'ann', device_flag: 0 }));
  }
  await retry(() => ask(first, 'upgrade finalize'));
  for (const node of cluster.nodes) {
    await retry(async () => assert.equal(await logIn(node, 'bob'), 1));
    assert.equal(await logIn(node, 'ann'), 2);
  }
});
