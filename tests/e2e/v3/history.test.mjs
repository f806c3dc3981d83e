// What a user sees with the rules of WuKongIM v3, and v3's calls for lists of chats and for commands.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';

import { Api, base64, group, plain } from '../support/api.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { httpCall } from '../support/http_call.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';
import { quoting, text } from '../support/raw_chat.mjs';
import { completeSearch } from '../support/search.mjs';
import { settle } from '../support/settle.mjs';

let v3, usual;

before(async () => {
  [v3, usual] = await Promise.all([
    NodeProcess.start('--node.v3-rules', clientApiOn, '--client-api.calls-per-second=0', '--search.on'),
    NodeProcess.start()]);
});

after(() => Promise.all([v3.discard(), usual.discard()]));

const person = (channel_id) => ({ channel_id, channel_type: 1 });
const contentOf = (x) => JSON.parse(plain(x.payload)).content;
const send = (node, chat, payload, more) =>
  node.must('/message/send', { ...chat, from_uid: 'ann', payload: base64(JSON.stringify(payload)), ...more });

async function newGroup(node, id, ...subscribers) {
  await node.must('/channel', { ...group(id), subscribers: ['ann', ...subscribers] });
  return group(id);
}

/** Makes a pass through /conversation/list. Each page must match the OpenAPI description. */
async function listOf(node, uid, limit = 0) {
  const api = Object.assign(new Api(), { node });
  const res = { rows: [], deletes: [], pages: 0 };
  for (let page = {}; !page.done; ++res.pages) {
    page = await api.ok('/conversation/list', { uid, limit, cursor: page.next_cursor });
    res.rows.push(...page.conversations);
    res.deletes.push(...page.deletes.map((x) => x.channel_id));
  }
  return { ...res, ids: res.rows.map((x) => x.channel_id) };
}

describe('the floor', () => {
  /** Returns a response as text, with its payloads decoded. */
  const readable = (body) => JSON.stringify(body,
    (name, x) => ['payload', 'content_edit'].includes(name) && typeof x === 'string' ? plain(x) : x);

  const edit = (chat, message_id, payload) => v3.must('/message/update', { ...chat, message_id, expected_version: '0',
    expected_content_epoch: '0', request_id: message_id, payload: base64(JSON.stringify(payload)) });

  async function stored(chat, payload, client_msg_no, more) {
    await send(v3, chat, payload, { client_msg_no, ...more });
    const x = await v3.must('/message', { ...chat, client_msg_no });
    return { id: x.message_idstr, seq: x.message_seq };
  }

  /** Returns the calls that show `secret` to the user, or that quote it. */
  async function callsWithSecret(uid, chat, { old, reply, update_cursor }) {
    const reader = { ...chat, login_uid: uid };
    const get = (path, more) => httpCall(v3.http, `${path}?${new URLSearchParams({ ...reader, ...more })}`,
      { headers: { token: String(v3.token) } }).then((x) => ({ status: x.status, body: JSON.parse(x.text) }));
    const own = new ClientApi(v3, uid);
    const search = { uid, payload: { content: 'text' } };
    const all = {
      history: v3.post('/channel/messagesync', reader),
      batch: v3.post('/channel/messagesyncbatch', { login_uid: uid, items: [chat] }),
      messages: v3.post('/messages', { ...reader, message_ids: [old.id] }),
      message: v3.post('/message', { ...reader, message_id: old.id }),
      byNumber: get('/message/byclientmsgno', { client_msg_no: 'old' }),
      last: get('/channel/last_message'),
      sync: v3.post('/conversation/sync', { uid, msg_count: 9 }),
      catchUp: v3.post('/conversation/sync', { uid, msg_count: 9, cursor: '' }),
      page: v3.post('/conversation/page', { uid }),
      byChannels: v3.post('/conversation/syncByChannels', { uid, channels: [chat] }),
      list: v3.post('/conversation/list', { uid }),
      search: completeSearch(() => v3.must('/plugins/wk.plugin.search/usersearch', search)).then((body) => ({ status: 200, body })),
      updates: v3.post('/channel/messageupdates', { ...reader, update_cursor }),
      extras: v3.post('/message/extra/sync', reader),
      events: v3.post('/message/eventsync', { ...reader, client_msg_no: 'streamed', from_uid: 'ann' }),
      thread: v3.post('/message/thread', { ...reader, message_seq: (reply ?? old).seq }),
      pins: v3.post('/message/pins', reader),
      reactions: v3.post('/reaction/sync', reader),
      client: own.call('/channel/messagesync', { ...chat, limit: 9 }),
    };
    const responses = await Promise.all(Object.values(all));
    const names = Object.keys(all);
    assert.deepEqual(names.filter((_, i) => responses[i].status !== 200), []);
    return { all: names, shown: names.filter((_, i) => /secret|🤫/.test(readable(responses[i].body))) };
  }

  const ways = {
    joining: { before: [], hide: (chat, uid) => v3.must('/channel/subscriber_add', { ...chat, subscribers: [uid] }) },
    'joining again': { async hide(chat, uid) {
      await v3.must('/channel/subscriber_remove', { ...chat, subscribers: [uid] });
      await v3.must('/channel/subscriber_add', { ...chat, subscribers: [uid] });
    } },
    'deleting the chat': { hide: (chat, uid) => v3.must('/conversations/delete', { ...chat, uid }) },
  };

  for (const [i, [name, way]] of Object.entries(ways).entries())
    test(`no call shows a message from before ${name}`, async () => {
      const [early, late] = [`early${i}`, `late${i}`];
      await v3.addUsers(early, late);
      const chat = await newGroup(v3, `floor${i}`, early, ...way.before ?? [late]);
      await send(v3, chat, text(''), { client_msg_no: 'streamed', is_stream: 1 });
      for (const [type, payload] of [['delta', { kind: 'text', delta: 'secret' }], ['close', {}]])
        await v3.must('/message/event', { ...chat, from_uid: 'ann', client_msg_no: 'streamed', event_id: type,
          event_type: `stream.${type}`, payload });
      const old = await stored(chat, text('secret text'), 'old');
      await v3.must('/message/pin', { ...chat, message_id: old.id, pinned: 1 });
      await v3.must('/reaction/set', { ...chat, login_uid: 'ann', message_id: old.id, emoji: '🤫' });
      await way.hide(chat, late);
      const feedOf = async (login_uid) => (await v3.must('/channel/messageupdates', { ...chat, login_uid })).next_update_cursor;
      const cursors = { [early]: await feedOf(early), [late]: await feedOf(late) };
      await edit(chat, old.id, text('secret text, edited'));
      const check = async (reply) => {
        const seenBy = (uid) => callsWithSecret(uid, chat, { old, reply, update_cursor: cursors[uid] });
        const { all, shown } = await seenBy(early);
        assert.deepEqual(shown, all);
        assert.deepEqual((await seenBy(late)).shown, []);
      };
      await check();

      const reply = await stored(chat, quoting(old, 'secret'), 'reply');
      await edit(chat, reply.id, { ...quoting(old, 'secret'), content: 'New text' });
      await v3.must('/message/pin', { ...chat, message_id: reply.id, pinned: 1 });
      await check(reply);
      const { messages } = await v3.must('/channel/messagesync', { ...chat, login_uid: late });
      assert.deepEqual(messages.map(contentOf), ['New text']);
      assert.equal((await v3.must('/conversation/unread', { uid: late })).unread, 1);
      assert.equal((await v3.post('/message/update', { ...chat, login_uid: late, message_id: old.id, expected_version: '1',
        expected_content_epoch: '0', request_id: 'late', payload: base64('{}') })).status, 404);
    });

  test('a moderator reads all, a stranger nothing, and a reset of the members keeps the floor', async () => {
    const chat = await newGroup(v3, 'moderated');
    await send(v3, chat, text('first'));
    await v3.must('/channel/subscriber_add', { ...chat, subscribers: ['ben'] });
    await v3.must('/channel/subscriber_add', { ...chat, subscribers: ['ann', 'ben'], reset: 1 });
    await v3.must('/user/systemuids_add', { uids: ['moderator'] });
    const read = async (login_uid) => {
      const { status, body } = await v3.post('/channel/messagesync', { ...chat, login_uid });
      return body.messages?.length ?? status;
    };
    assert.deepEqual(await Promise.all(['____system', 'moderator', 'ann', 'ben', 'eve', ''].map(read)), [1, 1, 1, 0, 400, 400]);
  });

  test('a one-to-one chat is named after the peer, and its deletion concerns one user', async () => {
    await send(v3, person('pia'), text());
    const read = async (login_uid, peer) => (await v3.must('/channel/messagesync', { ...person(peer), login_uid }))
      .messages.map((x) => x.channel_id);
    assert.deepEqual(await read('pia', 'ann'), ['ann']);
    await v3.must('/conversations/delete', { uid: 'pia', ...person('ann') });
    assert.deepEqual([await read('pia', 'ann'), await read('ann', 'pia')], [[], ['pia']]);
  });
});

describe('/conversation/list', () => {
  test('has the activated chats first, and each chat once with any page size', async () => {
    const chats = {};
    for (const id of ['a', 'b', 'c', 'd', 'e']) {
      chats[id] = await newGroup(usual, id, 'lea');
      await send(usual, chats[id], text(id));
    }
    const activate = (chat) => usual.must('/conversations/activate', { uid: 'lea', ...chat });
    await newGroup(usual, 'unused', 'lea');
    await activate(await newGroup(usual, 'empty', 'lea'));
    await activate(chats.b);
    await Promise.all([activate(chats.d), activate(chats.d), activate(chats.d)]);
    await send(usual, chats.e, text('later'));
    for (const limit of [0, 1, 2, 3])
      assert.deepEqual((await listOf(usual, 'lea', limit)).ids, ['d', 'b', 'empty', 'a', 'c', 'e']);
    assert.equal((await listOf(usual, 'lea')).rows[2].last_message, null);

    await usual.must('/conversations/delete', { uid: 'lea', ...chats.b });
    await usual.must('/channel/subscriber_remove', { ...chats.d, subscribers: ['lea'] });
    await usual.must('/channel/delete', chats.c);
    const { ids, deletes } = await listOf(usual, 'lea', 1);
    assert.deepEqual([ids, deletes.sort()], [['empty', 'a', 'e'], ['c', 'd']]);
    assert.equal((await usual.post('/conversations/activate', { uid: 'lea', ...chats.d })).status, 400);
    await usual.must('/channel/subscriber_add', { ...chats.d, subscribers: ['lea'] });
    assert.deepEqual((await listOf(usual, 'lea')).deletes, ['c']);
  });

  test('reading activates a chat only with the rules of v3', async () => {
    for (const [node, expected] of [[v3, ['r2', 'r1']], [usual, ['r1', 'r2']]]) {
      for (const id of ['r1', 'r2'])
        await send(node, await newGroup(node, id, 'rob'), text());
      await node.must('/conversations/clearUnread', { uid: 'rob', ...group('r2') });
      assert.deepEqual((await listOf(node, 'rob')).ids, expected);
    }
  });

  test('large messages shorten a page, and no chat gets lost', async () => {
    const peers = Array.from({ length: 20 }, (_, i) => `peer${i}`);
    await usual.must('/message/sendbatch', { from_uid: 'big', subscribers: peers, payload: base64('x'.repeat(300_000)) });
    const { ids, pages } = await listOf(usual, 'big');
    assert.deepEqual([ids.sort(), pages], [peers.sort(), 2]);
  });

  test('asks for a reset after an erasure, because it cannot name the erased chat', async () => {
    const chat = await newGroup(usual, 'erased', 'eli');
    await send(usual, chat, text());
    await usual.must('/conversations/activate', { uid: 'eli', ...chat });
    await usual.must('/message/cmd/bind', { uid: 'eli', ...chat });
    await usual.must('/message/cmd/unbind', { uid: 'eli', ...chat });
    const list = (completed_coverage) => usual.must('/conversation/list', { uid: 'eli', completed_coverage });
    const { coverage } = await list();
    assert.equal((await list(coverage)).reset_required, false);
    await usual.must('/channel/erase', chat);
    await eventually(async () => (await list(coverage)).reset_required, 'the reset');
    await eventually(async () => !JSON.stringify(await usual.must('/user/export', { uid: 'eli' })).includes('erased'), 'the erasure');
    const { conversations, deletes, reset_required } = await list();
    assert.deepEqual([conversations, deletes, reset_required], [[], [], false]);
  });

  test('rejects a wrong limit or cursor', async () => {
    for (const wrong of [{ limit: 201 }, { limit: -1 }, { cursor: 'a0' }, { cursor: 'c' }, { cursor: 'other' }])
      assert.equal((await usual.post('/conversation/list', { uid: 'lea', ...wrong })).status, 400, JSON.stringify(wrong));
  });
});

describe('the binding of commands', () => {
  const command = (node, to, content) => send(node, to, text(content), { header: { sync_once: 1 } });
  const missed = async (node, uid) => (await node.must('/message/sync', { uid })).map(contentOf);

  test('begins with the next command, stays when repeated, and gives a stranger nothing', async () => {
    const chat = await newGroup(v3, 'orders', 'bob', 'cat');
    await command(v3, chat, 'before');
    const bind = () => v3.must('/message/cmd/bind', { ...chat, uids: ['bob', 'stranger'] });
    await bind();
    await command(v3, chat, 'after');
    await bind();
    assert.deepEqual(await Promise.all(['bob', 'cat', 'stranger'].map((x) => missed(v3, x))), [['after'], [], []]);
    await v3.must('/message/cmd/unbind', { ...chat, uid: 'bob' });
    await command(v3, chat, 'unbound');
    await bind();
    assert.deepEqual(await missed(v3, 'bob'), []);
  });

  test('names a one-to-one chat after the peer, and outlasts a RECVACK', async () => {
    await v3.must('/user/token', { uid: 'dan', token: 't', device_flag: 0, device_level: 1 });
    const device = await v3.login('dan', { token: 't', deviceFlag: 0 });
    await v3.must('/message/cmd/bind', { uid: 'dan', ...person('ann') });
    await command(v3, person('dan'), 'live');
    await eventually(() => device.recvs.length === 1, 'the command');
    await settle(v3);
    device.close();
    await settle(v3);
    assert.deepEqual((await v3.must('/message/sync', { uid: 'dan' })).map((x) => x.channel_id), ['ann']);
  });

  test("a master device's RECVACK removes a command only with other rules", async () => {
    for (const [node, left] of [[v3, ['acknowledged']], [usual, []]]) {
      await node.must('/user/token', { uid: 'eva', token: 't', device_flag: 0, device_level: 1 });
      const device = await node.login('eva', { token: 't', deviceFlag: 0 });
      await node.must('/message/cmd/bind', { uid: 'eva', ...person('ann') });
      await command(node, person('eva'), 'acknowledged');
      await eventually(() => device.recvs.length === 1, 'the command');
      await settle(node);
      device.close();
      await settle(node);
      await eventually(async () => (await missed(node, 'eva')).length === left.length, 'the missed commands');
      assert.deepEqual(await missed(node, 'eva'), left);
    }
  });

  test('exists from the start with other rules, and can end there too', async () => {
    const chat = await newGroup(usual, 'orders', 'bob');
    const change = (name) => usual.must(`/message/cmd/${name}`, { ...chat, uid: 'bob' });
    await command(usual, chat, 'first');
    await change('bind');
    assert.deepEqual(await missed(usual, 'bob'), ['first']);
    await change('unbind');
    await command(usual, chat, 'unbound');
    assert.deepEqual(await missed(usual, 'bob'), []);
    await change('bind');
    await command(usual, chat, 'again');
    assert.deepEqual(await missed(usual, 'bob'), ['again']);
  });

  test('rejects mixed forms, long lists and the chat of other users', async () => {
    const many = Array.from({ length: 1_001 }, (_, i) => `u${i}`);
    for (const wrong of [group('g'), { uid: 'bob' }, { uid: 'bob', uids: ['cat'], ...group('g') }, { uids: many, ...group('g') },
      { subscribers: ['bob'], ...group('g') }, { uid: 'bob', ...person('ann@dan') }])
      assert.equal((await v3.post('/message/cmd/bind', wrong)).status, 400);
  });
});
