// Blocks, reports, the actions of a group's owner, and what keeps the list of chats small.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';

import { becomes, chatNode, Line, online, person, say } from '../support/adapter.mjs';
import { Bucket } from '../support/bucket.mjs';
import { settle } from '../support/settle.mjs';

let node;
let bucket;

before(async () => {
  bucket = await Bucket.start();
  node = await chatNode('--moderation.on', '--client-api.presence-interval=200ms',
    '--gateway.first-frame-time=1m', '--gateway.connect-timeout=1m', ...bucket.options);
});

after(async () => {
  await node?.discard();
  await bucket.stop();
});

const usersOf = (t, ...uids) => Promise.all(uids.map((x) => online(t, node.url, x)));

/** Returns a new group of the users, after each one has opened it. */
async function groupOf(owner, ...others) {
  const group = await owner.createGroup('Team', others.map((x) => x.uid));
  for (const x of [owner, ...others]) {
    await becomes(() => x.chats().some((y) => y.chat.id === group.id), true);
    await x.open(group);
  }
  return group;
}

async function reasonOf(chat, to) {
  const { key } = chat.send(to, 'may I?');
  const sent = () => chat.timeline(to).messages.find((x) => x.key === key);
  await becomes(() => sent().state !== 'sending', true);
  return sent().reason;
}

describe('the adapter in a public chat', { concurrency: true }, () => {
  test('a block shows at once on all devices, and after a login', async (t) => {
    const [ann, phone, ben] = await usersOf(t, 'ann', 'ann', 'ben');
    const group = await groupOf(ben, ann, phone);
    ben.send(group, 'look', { mention: { uids: ['ann'] } });
    await ben.react(await say(ben, group, 'at this'), '👍');
    const view = (x) => [x.blocks().map((y) => y.uid), x.timeline(group).messages.map((y) => y.blocked),
      x.summary(group).last?.blocked, x.summary(group).mentions.length, x.reactions({ chat: group, seq: 2 }).length];
    await settle(node);
    // With short previews, the list has only counts of reactions, and the history has their users.
    const late = await online(t, node.url, 'ann', { previewBytes: 100 });
    await late.open(group);
    for (const x of [ann, late])
      await becomes(() => view(x), [[], [false, false], false, 1, 1]);

    await ann.block('ben');
    assert.deepEqual(view(ann).slice(0, 3), [['ben'], [true, true], true]);
    const next = await online(t, node.url, 'ann');
    assert.equal(next.summary(group).last.blocked, true);
    await next.open(group);
    for (const x of [ann, phone, late, next])
      await becomes(() => view(x), [['ben'], [true, true], true, 0, 0]);
    await becomes(() => ann.blocks(), [{ uid: 'ben', name: 'BEN', logo: '' }]);
    await ben.open(person('ann'));
    assert.equal(await reasonOf(ben, person('ann')), 4);
    await say(ben, group, 'again');
    await becomes(() => ann.heard.map((x) => x.blocked), [false, false, true]);

    await phone.unblock('ben');
    await becomes(() => view(ann).slice(0, 3), [[], [false, false, false], false]);
    await assert.rejects(ann.block('ann'), { status: 400 });
    assert.deepEqual([ann, phone, late, next].flatMap((x) => x.errors), []);
  });

  test('a user reports a message, a user and a group', async (t) => {
    const [cem, dan] = await usersOf(t, 'cem', 'dan');
    const group = await groupOf(dan, cem);
    const rude = await say(dan, group, 'rude');
    cem.send(group, 'stop', { replyTo: rude, mention: { all: true } }); // The node checks both shapes.
    await becomes(() => dan.heard.map((x) => x.reply?.text), [undefined, 'rude']);
    const ids = [await cem.report(rude, 'harassment', 'again'),
      await cem.report(person('dan'), 'spam'), await cem.report(group, 'other')];
    const filed = await Promise.all(ids.map((id) => node.must('/report/get', { report_id: id })));
    assert.deepEqual(filed.map((x) => [x.kind, x.reason, x.note]),
      [['message', 'harassment', 'again'], ['user', 'spam', ''], ['group', 'other', '']]);
  });

  test('an owner silences, locks, opens and disbands a group', async (t) => {
    const [eva, fay, gus] = await usersOf(t, 'eva', 'fay', 'gus');
    const group = await groupOf(eva, fay);
    const message = await say(eva, group, 'rules');
    await fay.react(message, '👎');
    await becomes(() => eva.reactions(message).length, 1);
    await eva.removeReaction(message, 'fay');
    await becomes(() => [eva, fay].flatMap((x) => x.reactions(message)), []);

    await eva.silence(group, 'fay', true);
    await becomes(() => [fay.summary(group).silenced, eva.members(group).map((x) => x.silenced)],
      [true, [false, true]]);
    assert.equal(await reasonOf(fay, group), 4);
    await eva.silence(group, 'fay', false);
    await assert.rejects(gus.join(group), { code: 'channel_not_accessible' });
    await eva.changeGroup(group, { readOnly: true, open: true });
    await gus.join(group);
    for (const x of [fay, gus]) {
      await becomes(() => x.chats().map((y) => [y.name, y.readOnly, y.open, y.silenced]),
        [['Team', true, true, false]]);
    }

    await fay.leave(group, { forbidAdding: true });
    await assert.rejects(eva.addMembers(group, ['fay']), { code: 'not_allowed' });
    assert.deepEqual(await fay.loadBlockedGroups(), [group]);
    await fay.blockGroup(group, false);
    await eva.addMembers(group, ['fay']);
    await eva.disband(group);
    await becomes(() => [eva, gus].flatMap((x) => x.chats().filter((y) => !y.disbanded)), []);
  });

  test('a user hides read marks, uploads a picture, and ends a watch by a block', async (t) => {
    const [hal, ida] = await usersOf(t, 'hal', 'ida');
    await hal.changePrivacy({ hideReadMarks: true });
    assert.deepEqual(await hal.loadPrivacy(), { hideReadMarks: true, onlyContactsAdd: false });
    await say(hal, person('ida'), 'hello');
    await hal.changeLogo(person('hal'), new Blob(['dots'], { type: 'image/png' }));
    await becomes(() => !!ida.profile('hal').logoUrl, true);
    assert.equal(await (await fetch(ida.profile('hal').logoUrl)).text(), 'dots');
    ida.watch([{ uid: 'hal' }]);
    await becomes(() => ida.presence('hal')?.online, true);
    await hal.block('ida');
    await becomes(() => !!ida.presence('hal')?.online, false);
  });

  test('a draft to somebody new is there after a login, until its chat is deleted', async (t) => {
    const [jan] = await usersOf(t, 'jan');
    await jan.changeSettings(person('new'), { draft: 'Hi' });
    const [next] = await usersOf(t, 'jan');
    assert.deepEqual(next.chats().map((x) => [x.chat.id, x.draft]), [['new', 'Hi']]);
    await next.deleteChat(person('new'));
    await becomes(() => [...jan.chats(), ...next.chats()], []);
  });

  test('large messages come in several pages, or as short previews', async (t) => {
    const content = 'x'.repeat(600_000);
    const sendLarge = (from) => node.must('/message/send', { from_uid: from, channel_id: 'kim', channel_type: 1,
      payload: Buffer.from(JSON.stringify({ type: 1, content })).toString('base64') });
    await Promise.all(['s1', 's2', 's3'].map(sendLarge));
    await settle(node);
    const line = await Line.to(t, node);
    const [whole, short] = await Promise.all([online(t, node.url, 'kim'),
      online(t, node.url, 'kim', { previewBytes: 100, socketUrl: line.socketUrl })]);
    assert.deepEqual(whole.chats().map((x) => x.last.text.length), [600_000, 600_000, 600_000]);
    assert.deepEqual(short.chats().map((x) => x.last.shortened && x.last.text.length <= 100), [true, true, true]);
    whole.close();
    await short.open(person('s1'));
    assert.deepEqual(short.timeline(person('s1')).messages.map((x) => x.text.length), [600_000]);
    line.cut();
    await sendLarge('s2');
    line.restore();
    await becomes(() => short.heard.map((x) => x.text.length), [600_000]);
  });
});
