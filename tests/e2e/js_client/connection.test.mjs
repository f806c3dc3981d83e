// Tests the transport, the tokens and the platforms of `@jindou/client` against one node.
// Part of `make test`.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { after, before, describe, it } from 'node:test';
import { runInNewContext } from 'node:vm';
import { gzipSync } from 'node:zlib';
import WebSocket from 'ws';

import * as adapter from '../support/adapter.mjs';
import { bundleFolder, online, script, start } from '../support/js_client.mjs';
import { nowInSeconds } from '../support/jwt.mjs';
import { eventually } from '../support/node_process.mjs';
import { settleChats } from '../support/settle_chats.mjs';

const { becomes, chatNode, Line, numbered, person, say, sign, textsOf } = adapter;

/** Loads the client where only the language, the timers and `more` exist. */
const loadWith = (more) => runInNewContext(`${script}; jindou.connectChat`,
  { setTimeout, clearTimeout, setInterval, clearInterval, ...more });

it('loads at most 60 kB with gzip before the first upload', (t) => {
  const bytes = readdirSync(bundleFolder).filter((x) => x.endsWith('.js') && x !== 'send_file.js')
    .reduce((sum, x) => sum + gzipSync(readFileSync(`${bundleFolder}/${x}`)).length, 0);
  t.diagnostic(`${bytes} bytes`);
  assert.ok(bytes <= 60_000, `${bytes} bytes`);
});

describe('@jindou/client', { concurrency: true }, () => {
  let node;
  before(async () => { node = await chatNode(); });
  after(() => node.discard());

  it('keeps many chats open in one process', async (t) => {
    const uids = numbered('many', 12);
    const all = await Promise.all(uids.map((x) => online(t, node.url, x)));
    const team = await all[0].createGroup('all', uids.slice(1));
    await Promise.all(all.map((x) => becomes(() => x.chats().length, 1)));
    await Promise.all(all.map((x) => say(x, team, x.uid)));
    for (const x of all)
      await becomes(() => textsOf(x.heard).sort(), [...uids].sort());
  });

  it('exchanges the same messages as the adapter, with exact ids', async (t) => {
    const [ann, ben] = await Promise.all(
      [online(t, node.url, 'ann'), adapter.online(t, node.url, 'ben')]);
    await say(ann, person('ben'), '\ufeff你好 👍🏽\0', 'x'.repeat(60_000));
    await say(ben, person('ann'), 'hi');
    const rows = await node.history('ann', 'ben', 1);
    for (const x of [ann, ben])
      await becomes(() => x.heard.map(({ id }) => id), rows.map((row) => row.message_idstr));
    const essence = (x) => JSON.stringify(x.heard.map(({ text, flags }) => [text, flags]));
    assert.equal(essence(ann), essence(ben));
    ben.sendTyping(person('ann'));
    await becomes(() => ann.typing(person('ben')), ['ben']);
    ann.watch([{ uid: 'ben' }]);
    await becomes(() => ann.presence('ben')?.online, true);
  });

  it('fails a message that the node cannot read, and goes on', async (t) => {
    const cat = await online(t, node.url, 'cat');
    const chats = [{ id: 'x', type: 1.5 }, { id: 'nowhere', type: 2 }, person('x'.repeat(70_000))];
    chats.forEach((x) => cat.send(x, 'hello'));
    await becomes(() => chats.map((x) => cat.timeline(x).messages[0].state),
      ['failed', 'failed', 'failed']);
    await say(cat, person('dan'), 'half a pair: \ud83d');
    assert.deepEqual(cat.statuses, ['online']);
  });

  it('tells a member of a removal, but not the device that has left', async (t) => {
    const [owner, ...members] = await Promise.all(['pam', 'quy', 'ray'].map((x) => online(t, node.url, x)));
    const team = await owner.createGroup('Team', ['quy', 'ray']);
    const events = [];
    for (const x of members) {
      await becomes(() => x.chats().map((row) => row.name), ['Team']);
      x.on('removed', () => events.push(`${x.uid} removed`));
      x.on('excluded', ({ chat, name }) => events.push(`${x.uid} excluded ${name} ${chat.id === team.id}`));
    }
    await members[0].leave(team);
    await owner.removeMembers(team, ['ray']);
    await settleChats(node, members, { timersOf: ['notices'] });
    assert.deepEqual(events, ['quy removed', 'ray removed', 'ray excluded Team true']);
  });

  it('follows a stream', async (t) => {
    const eve = await online(t, node.url, 'eve');
    await eve.open(person('bot'));
    const message = { from_uid: 'bot', channel_id: 'eve', channel_type: 1, client_msg_no: 's' };
    await node.must('/message/send', { ...message, is_stream: 1, payload: btoa('{"type":1}') });
    const event = (type, payload) =>
      node.must('/message/event', { ...message, event_id: type, event_type: type, payload });
    const shown = () => eve.timeline(person('bot')).messages.map((x) => [x.text, x.stream]);
    await becomes(shown, [['', 'open']]);
    await event('stream.delta', { kind: 'text', delta: '你好' });
    await becomes(shown, [['你好', 'open']]);
    await event('stream.close');
    await becomes(shown, [['你好', 'closed']]);
  });

  it('stores a message once if its SENDACK is lost', async (t) => {
    const line = await Line.to(t, node);
    const fay = await online(t, node.url, 'fay', { socketUrl: line.socketUrl });
    line.losesReplies = true;
    fay.send(person('gil'), 'one');
    await becomes(async () => (await node.history('fay', 'gil', 1)).length, 1);
    line.cut();
    line.restore();
    await say(fay, person('gil'), 'two');
    assert.equal((await node.history('fay', 'gil', 1)).length, 2);
  });

  it('needs no globals of a browser, and ignores those of WeChat', async (t) => {
    const wx = new Proxy({}, { get: () => assert.fail('wx is used') });
    const connectChat = loadWith({ wx });
    assert.throws(() => connectChat(node.url, () => ''), /options\.WebSocket/);
    const hal = await online(t, node.url, 'hal', { connectChat, fetch });
    await hal.open(person('ida'));
    await hal.edit(await say(hal, person('ida'), '你好'), 'grüß dich');
    assert.equal(hal.timeline(person('ida')).messages[0].text, 'grüß dich');
    await hal.close();
    assert.deepEqual(hal.errors, []);
  });

  it('replaces a dead connection when the network changes', async (t) => {
    const page = new EventTarget();
    const sockets = [];
    const connectChat = loadWith({ setInterval: () => 0, // no heartbeat
      addEventListener: page.addEventListener.bind(page) });
    const jon = await online(t, node.url, 'jon', { connectChat, fetch,
      WebSocket: function Socket(url) { return sockets[sockets.push(new WebSocket(url)) - 1]; } });
    t.after(() => sockets[0].terminate());
    sockets[0].pause();
    await node.must('/message/send',
      { from_uid: 'kim', channel_id: 'jon', channel_type: 1, payload: btoa('missed') });
    page.dispatchEvent(new Event('online'));
    await becomes(() => [jon.status, textsOf(jon.heard)], ['online', ['missed']]);
  });

  for (const [name, connect] of Object.entries({ client: start, adapter: adapter.start })) {
    it(`ends the ${name} for good when the token belongs to another user`, async (t) => {
      const uid = `first-${name}`;
      let token = () => sign(uid, 3);
      const chat = connect(t, node.url, uid, { token: () => token() });
      await becomes(() => chat.status, 'online');
      token = () => sign('second');
      await becomes(() => chat.status, 'other_user');
      await becomes(async () => (await node.post('/user/onlinestatus', [uid])).body, []);
      token = () => sign(uid);
      chat.reconnect();
      await assert.rejects(chat.call('/route', {}), { code: 'other_user' });
      assert.throws(() => chat.send(person('ben'), 'hello'), { code: 'other_user' });
      assert.equal(chat.status, 'other_user');
    });

    it(`tells the token function of the ${name} about a logout elsewhere`, async (t) => {
      const uid = `cached-${name}`;
      let cached = sign(uid);
      const signedAt = nowInSeconds();
      const asked = [];
      const chat = connect(t, node.url, uid, { token: ({ rejected }) => {
        asked.push(rejected);
        return cached = rejected ? sign(uid) : cached;
      } });
      await becomes(() => chat.status, 'online');
      await eventually(() => nowInSeconds() > signedAt, 'the next second');
      await node.must('/user/device_quit', { uid, device_flag: 0 });
      await chat.call('/route', {});
      await becomes(() => chat.status, 'online');
      assert.deepEqual(asked, [false, true]);
    });
  }

  it('reports a logout and a ban, and waits', async (t) => {
    const lea = await online(t, node.url, 'lea');
    await node.must('/user/device_quit', { uid: 'lea', device_flag: 1 });
    await becomes(() => lea.status, 'kicked');
    lea.reconnect();
    await becomes(() => lea.status, 'online');
    await node.must('/channel/info', { channel_id: 'lea', channel_type: 1, ban: 1 });
    const again = start(t, node.url, 'lea', { socketUrl: `ws://${node.ws}` });
    await becomes(() => again.status, 'banned');
  });

  it('gives up after three rejected logins', async (t) => {
    const max = start(t, node.url, 'max',
      { socketUrl: `ws://${node.ws}`, token: () => sign('max', 3600, 'x'.repeat(32)) });
    await becomes(() => max.status, 'rejected');
  });
});
