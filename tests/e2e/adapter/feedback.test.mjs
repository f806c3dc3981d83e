// Tests marks, reactions, mentions, presence and files in the adapter and in the SDK.
// Each test has its own users, so they run at the same time.
import assert from 'node:assert/strict';
import { File } from 'node:buffer';
import { after, before, describe, it } from 'node:test';

import { becomes, chatNode, Line, online, person, say } from '../support/adapter.mjs';
import { Bucket } from '../support/bucket.mjs';
import { eventually } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { settleChats } from '../support/settle_chats.mjs';

describe('the adapter', { concurrency: true }, () => {
  let bucket;
  let node;
  const users = (t, ...uids) => Promise.all(uids.map((x) => online(t, node.url, x)));

  before(async () => {
    bucket = await Bucket.start();
    node = await chatNode(...bucket.options, '--files.bytes-max=1000',
      '--client-api.offline-delay=100ms', '--client-api.presence-interval=100ms');
  });

  after(() => Promise.all([node.discard(), bucket.stop()]));

  it('reports the marks of all chats together, and shows receipts', async (t) => {
    const [ann] = await users(t, 'ann');
    const team = await ann.createGroup('Team', ['ben', 'cem']);
    const direct = await say(ann, person('ben'), 'one');
    const [first, second] = [await say(ann, team, 'two'), await say(ann, team, 'three')];
    await becomes(() => ann.receipt(direct), { read: [], delivered: [], waiting: ['ben'] });
    await settle(node);
    const calls = [];
    const ben = await online(t, node.url, 'ben', { fetch: (url, request) => {
      if (url.endsWith('/message/readed'))
        calls.push(JSON.parse(request.body).channels.length);
      return fetch(url, request);
    } });
    await becomes(() => ann.receipt(direct).delivered, ['ben']);
    await settleChats(node, [ben]);
    const { Channel, SyncOptions } = ben.library;
    const history = (x) => x.sdk.chatManager.syncMessages(new Channel(team.id, 2), new SyncOptions());
    await ben.sdk.config.provider.messageReadedCallback(undefined, (await history(ben)).slice(0, 1));
    ben.markRead(person('ann'));
    assert.equal(ben.summary(team).unread, 1);
    ben.close(); // The marks do not wait for their turn.
    await becomes(() => [direct, first, second].map((x) => ann.receipt(x)), [
      { read: ['ben'], delivered: [], waiting: [] }, { read: ['ben'], delivered: [], waiting: ['cem'] },
      { read: [], delivered: ['ben'], waiting: ['cem'] }]);
    assert.deepEqual(calls, [2], 'only the marks at the close need a call');
    assert.deepEqual((await history(ann)).map(({ remoteExtra: x }) => [x.readedCount, x.unreadCount]),
      [[1, 1], [0, 2]]);
  });

  it('catches up on reactions and mentions', async (t) => {
    const line = await Line.to(t, node);
    const [dan, gil] = await users(t, 'dan', 'gil');
    const eve = await online(t, node.url, 'eve', { socketUrl: line.socketUrl });
    const team = await dan.createGroup('Team', ['eve', 'gil']);
    const mention = { uids: ['eve'] };
    dan.send(team, 'recalled', { mention });
    dan.send(team, 'edited', { mention });
    const plain = await say(dan, team, 'plain');
    const [doomed, edited] = dan.heard;
    const seen = () => [eve.reactions(plain), eve.summary(team).mentions.map((x) => x.seq),
      eve.sdk.reminderManager.reminders.map((x) => x.messageSeq)];
    await dan.react(plain, '👍');
    await gil.react(plain, '👍');
    await becomes(seen, [[{ emoji: '👍', uids: ['dan', 'gil'] }], [2, 1], [1, 2]]);

    line.cut();
    await becomes(() => eve.status, 'offline');
    await Promise.all([dan.react(plain, '🎉'), gil.react(plain, ''), dan.recall(doomed),
      dan.edit(edited, 'nobody', { mention: {} }), dan.edit(plain, 'all', { mention: { all: true } })]);
    line.restore();
    eve.reconnect();
    await becomes(seen, [[{ emoji: '🎉', uids: ['dan'] }], [3], [3]]);
    const { chatManager, reminderManager } = eve.sdk;
    const { Channel, SyncOptions } = eve.library;
    const history = await chatManager.syncMessages(new Channel(team.id, 2), new SyncOptions());
    assert.deepEqual(history.at(-1).reactions.map((x) => [x.emoji, x.users]),
      [['🎉', [{ uid: 'dan' }]]]);
    await reminderManager.done(reminderManager.reminders.map((x) => x.reminderID));
    await becomes(() => seen().slice(1), [[], []]);

    await gil.react(plain, '👀');
    await becomes(() => eve.reactions(plain).length, 2);
    await node.erase('gil');
    await becomes(() => eve.refresh() ?? eve.reactions(plain).map((x) => x.emoji), ['🎉']);
  });

  it('shows presence from the first message on, unless it is hidden', async (t) => {
    const [hal, ida] = await users(t, 'hal', 'ida');
    const channel = new hal.library.Channel('ida', 1);
    const { channelManager } = hal.sdk;
    hal.watch([{ uid: 'ida' }]);
    await say(hal, person('ida'), 'there?');
    await channelManager.fetchChannelInfo(channel);
    await settleChats(node, [hal, ida], { timersOf: ['watching'] });
    assert.equal(hal.presence('ida'), undefined);
    await say(ida, person('hal'), 'yes');
    await becomes(() => [hal.presence('ida'), channelManager.getChannelInfo(channel).online],
      [{ online: true, lastSeen: 0 }, true]);
    await ida.changeProfile(person('ida'), { hidePresence: true });
    await becomes(() => [hal.presence('ida')], [undefined]);
    await ida.changeProfile(person('ida'), { hidePresence: false });
    ida.close();
    await becomes(() => Math.abs(hal.presence('ida')?.lastSeen - Date.now()) < 60_000, true);
  });

  it('sends files, and gets addresses only for the keys of the chat', async (t) => {
    const [jon, kim] = await users(t, 'jon', 'kim');
    const to = person('kim');
    await becomes(() => jon.fileBytesMax(), 1000);
    await assert.rejects(jon.sendFile(to, new File(['x'.repeat(1001)], 'big')),
      { code: 'file_too_large' });
    await jon.sendFile(to, new File(['text'], '报告.txt', { type: 'text/plain' }));
    const { Channel, MessageImage } = jon.library;
    await jon.sdk.chatManager.send(
      new MessageImage(new File(['dots'], 'a.png', { type: 'image/png' }), 4, 3), new Channel('kim', 1));
    await becomes(() => kim.heard.length, 2);
    await say(jon, to, { type: 8, url: await jon.upload(person('lea'), new File(['secret'], 's')) });
    await becomes(() => kim.heard.map(({ file }) => [file.name, file.picture, file.width]),
      [['报告.txt', false, 0], ['', true, 4], ['', false, 0]]);
    await eventually(() => kim.heard.every((x) => kim.fileUrl(x) !== undefined), 'the addresses',
      30_000);
    const [text, picture, foreign] = kim.heard;
    const response = await fetch(kim.fileUrl(text));
    assert.match(response.headers.get('content-disposition'), /%E6%8A%A5%E5%91%8A\.txt/);
    assert.deepEqual([await response.text(), kim.fileUrl(foreign)], ['text', '']);
    assert.equal(await (await fetch(await kim.link(picture.chat, picture.file.key))).text(), 'dots');
    await assert.rejects(kim.link(foreign.chat, foreign.file.key), { code: 'unknown_file' });

    const [max] = await users(t, 'max');
    await kim.forward(text, person('max'));
    await becomes(() => max.heard.map(({ from, file }) => [from, file.name]), [['kim', '报告.txt']]);
    assert.equal(await (await fetch(await max.link(person('kim'), text.file.key))).text(), 'text');
    await assert.rejects(kim.forward(foreign, person('max')), { code: 'file_not_found' });
  });
});
