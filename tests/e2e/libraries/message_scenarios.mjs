// The scenarios of cards, Stop, lines, threads, edits and pins. scenarios.mjs explains their arguments.
import assert from 'node:assert/strict';

import { ClientApi } from '../support/client_api.mjs';
import { eventually } from '../support/eventually.mjs';
import { all } from '../support/libraries.mjs';

const [yes, no] = [{ id: 'yes', label: 'Refund' }, { id: 'no', label: 'Keep' }];
const link = { label: 'Open', url: 'https://shop.example/42' };
const stoppedError = { name: 'StoppedError', outcome: 'final', code: 'stream_stopped' };

const textsOf = async (messages) => (await all(messages)).map((x) => x.text);
const newestOf = async (chat, where) => (await all(chat.history({ ...where, newestFirst: true, limit: 1 })))[0];
const pressOf = ({ id, seq }, choice, reply) =>
  ({ type: 1, content: 'Any text', choice, reply: { message_id: id, message_seq: seq, ...reply } });

/** Sends as a user does. A string as `payload` is JSON already. */
async function say(client, payload, id, type = 2) {
  const text = typeof payload === 'string' ? payload : JSON.stringify(payload);
  assert.equal((await client.send(text, id, type)).reason, 1, text);
}

export const messageScenarios = {
  async 'sends a card, finds its first presses, and closes it'({ chat, login, named }) {
    const [group, ann, ben] = ['team', 'ann', 'ben'].map(named);
    await chat.groups.add(group, [ann, ben]);
    const [a, b] = [await login(ann), await login(ben)];
    const longest = { id: 'é'.repeat(32), label: '🚲'.repeat(80) };
    const buttons = [yes, no, link, longest];
    await chat.send({ group, title: 'Order 42', text: 'Refund?', buttons, payload: { order: 42 } });
    const card = await newestOf(chat, { group });
    assert.deepEqual(card.payload, { type: 1200, title: 'Order 42', content: 'Refund?', buttons, order: 42 });
    for (const [client, { id }] of [[a, yes], [a, no], [b, longest], [a, yes]])
      await say(client, pressOf(card, id), group);
    const presses = await all(chat.history({ group, after: card.seq }));
    const choices = async () => (await Promise.all(presses.map((x) => chat.choice(x))))
      .map((x) => x && [x.card.payload.order, x.uid, x.button, x.first, x.firstOfUser]);
    const expected = [[42, ann, yes, true, true], [42, ann, no, false, false],
      [42, ben, longest, false, true], [42, ann, yes, false, false]];
    assert.deepEqual(await choices(), expected);
    await chat.recall(presses[0]);
    assert.deepEqual(await choices(), expected);

    await chat.edit(card.id, { group, buttons: [], payload: { paid: true } });
    assert.deepEqual((await all(chat.history({ group })))[0].payload, { ...card.payload, buttons: [], paid: true });
    assert.deepEqual(await choices(), Array(4).fill(undefined));
  },

  async 'sends a poll, reads its totals, and closes it'({ chat, node, named }) {
    const [group, ann] = ['club', 'ann'].map(named);
    await chat.groups.add(group, [ann]);
    const id = await chat.send({ group, text: 'When?', poll: { options: ['Monday', 'Friday'], multiple: true } });
    await node.must('/poll/vote', { channel_id: group, channel_type: 2, message_id: id, login_uid: ann, options: [1] });
    assert.deepEqual(await chat.poll(id, { group }), { counts: [0, 1], voters: 1, closed: false });
    assert.deepEqual(await chat.closePoll(await newestOf(chat, { group })), { counts: [0, 1], voters: 1, closed: true });
    assert.equal(await chat.poll(await chat.send({ group, text: 'Thanks' }), { group }), undefined);
    for (const [more, error] of [[{ poll: { options: ['One'] } }, /2 to 10 options/], [{ text: ' ' }, /the text of a poll/],
      [{ poll: { options: ['One', 'x'.repeat(81)] } }, /80 characters/], [{ buttons: [yes] }, /only a text/]])
      await assert.rejects(async () => chat.send({ group, text: 'When?', poll: { options: ['a', 'b'] }, ...more }), error);
  },

  async 'lets only the named users answer a card'({ chat, login, named }) {
    const [group, ann, ben] = ['approval', 'ann', 'ben'].map(named);
    await chat.groups.add(group, [ann, ben]);
    await chat.send({ group, text: 'Refund?', buttons: [yes], pressableBy: [ben, 'cat'] });
    const card = await newestOf(chat, { group });
    const press = async (uid, card_version) => {
      await say(await login(uid), { ...pressOf(card, 'yes'), card_version }, group);
      const pressed = await newestOf(chat, { group });
      return [pressed.pressVerdict, (await chat.choice(pressed))?.first];
    };
    assert.deepEqual([await press(ann, 0), await press(ben, 0)], [['not_named', undefined], ['first', true]]);
    await chat.edit(card, { pressableBy: [ann] });
    assert.deepEqual([await press(ben, 1), await press(ann, 1)], [['not_named', undefined], ['first', true]]);
    await assert.rejects(chat.send({ group, text: 'No card', pressableBy: [ann] }), /only a card/);
    await assert.rejects(chat.send({ group, text: 'Refund?', buttons: [yes], pressableBy: ann }), /pressable_?by/i);
  },

  async 'makes a group a record'({ chat, named }) {
    const group = named('record');
    for (const [finalMessages, changes] of [[true, true], [true, false], [false, true]]) {
      assert.equal(await chat.groups.set(group, { members: [named('ann')], finalMessages }), changes);
      const found = await chat.groups.get(group);
      assert.deepEqual([found.finalMessages, found.raw.final_messages === 1], [finalMessages, finalMessages]);
    }
  },

  async 'sets and reads the settings of a community'({ chat, named }) {
    const group = named('community');
    const settingsOf = ({ publicRead, publicWrite, readersReact, slowSeconds, sendBan }) =>
      ({ publicRead, publicWrite, readersReact, slowSeconds, sendBan });
    for (const [on, changes] of [[true, true], [true, false], [false, true]]) {
      const settings = { publicRead: on, publicWrite: on, readersReact: on, slowSeconds: on ? 10 : 0, sendBan: on };
      assert.equal(await chat.groups.set(group, settings), changes);
      assert.deepEqual(settingsOf(await chat.groups.get(group)), settings);
    }
  },

  async 'lets users join with a link'({ chat, named }) {
    const [group, ann, ben] = ['club', 'ann', 'ben'].map(named);
    await chat.groups.set(group, { name: 'Club' });
    const { token, needsApproval } = await chat.invites.create(group, { expiresIn: 3600, needsApproval: true });
    const { name, memberCount, state } = await chat.invites.preview(token, ann);
    assert.deepEqual([needsApproval, name, memberCount, state], [true, 'Club', 0, 'invited']);
    for (const uid of [ann, ben])
      assert.equal(await chat.invites.accept(token, uid), 'requested');
    assert.deepEqual(await chat.invites.requests(group), [ann, ben]);
    await chat.invites.approve(group, ann);
    await chat.invites.decline(group, ben);
    assert.deepEqual((await chat.groups.get(group)).members, [ann]);
    await assert.rejects(chat.invites.accept(token, ben), { code: 'barred' });
    assert.deepEqual((await chat.invites.list(group)).map((x) => x.token), [token]);
    await chat.invites.revoke(group, token);
    await assert.rejects(chat.invites.preview(token), { code: 'invite_not_found' });
  },

  async 'gives no choice for a changed offer, unless the edit keeps the presses'({ chat, login, named }) {
    const [group, ann] = ['offer', 'ann'].map(named);
    await chat.groups.add(group, [ann]);
    const client = await login(ann);
    await chat.send({ group, text: 'Repair?', buttons: [yes], payload: { price: 200 } });
    const card = await newestOf(chat, { group });
    const press = async () => {
      const [{ raw }] = await all(chat.history({ group, limit: 1 }));
      await say(client, { ...pressOf(card, 'yes'), card_version: raw.version ?? 0 }, group);
      return newestOf(chat, { group });
    };
    for (const [edit, expected] of [
      [{ text: 'Repair now?' }], [{ text: 'Repair it?', keepPresses: true }, [true, true, 200]], [{ payload: { price: 2000 } }],
      [{ payload: { price: 3000 }, keepPresses: true }, [true, false, 3000]], [{ keepPresses: false }],
      [{ text: 'Repair it?', keepPresses: false }], [{ title: 'New' }]]) {
      await chat.edit(card, { keepPresses: false });
      const pressed = await press();
      await chat.edit(card, edit);
      const choice = await chat.choice(pressed);
      assert.deepEqual(choice && [choice.first, choice.textChanged, choice.card.payload.price], expected, JSON.stringify(edit));
    }
  },

  async 'never loses the first press to an odd one'({ chat, login, named }) {
    const [group, eve, ann] = ['odd', 'eve', 'ann'].map(named);
    await chat.groups.add(group, [eve, ann]);
    const clients = [await login(eve), await login(ann)];
    const inReply = (more) => (x) => x.replace('}}', `,${more}}}`);
    for (const spoil of [
      ...['9'.repeat(5000), '1e999', 'NaN', `${'['.repeat(3000)}${']'.repeat(3000)}`, '"\\ud83d"', '"\t"', '01']
        .map((x) => inReply(`"x":${x}`)),
      inReply('"message_id":null'), inReply('"message_seq":"x"'), (x) => `\ufeff${x}`, (x) => `${x}\0`]) {
      await chat.send({ group, text: 'Refund?', buttons: [yes] });
      const card = await newestOf(chat, { group });
      const odd = spoil(JSON.stringify(pressOf(card, 'yes')));
      await clients[0].send(odd, group, 2); // The node rejects some of them.
      await say(clients[1], pressOf(card, 'yes'), group);
      const choices = await Promise.all((await all(chat.history({ group, after: card.seq }))).map((x) => chat.choice(x)));
      assert.equal(choices.filter((x) => x?.first).length, 1, odd.slice(0, 200));
    }
  },

  async 'finds no choice in a forged press, and raises no error'({ chat, login, named }) {
    const [eve, ann, shop] = ['eve', 'ann', 'shop'].map(named);
    await chat.contacts.add(eve, shop);
    const [client, between] = [await login(eve), [eve, shop]];
    const foreignId = await chat.send({ sender: shop, to: ann, text: 'For Ann', buttons: [yes] });
    await chat.send({ sender: shop, to: eve, text: 'Refund?', buttons: [yes, link] });
    await chat.send({ sender: shop, to: eve, text: 'No card', payload: { buttons: [yes] } });
    await say(client, { type: 1, content: 'Her own', buttons: [yes] }, shop, 1);
    const [card, ...others] = await all(chat.history({ between }));
    const forged = [
      ...['no', 'YES', 'yes ', 'yes\0', link.url, '', ' ', '\ud83d', 'x'.repeat(65), 7, ['yes'], null].map((x) => pressOf(card, x)),
      ...[foreignId, '0', '-1', `${2n ** 63n - 1n}`, `${2n ** 63n}`, 'a', 1.5, true, [card.id], null]
        .map((x) => pressOf(card, 'yes', { message_id: x })),
      ...[2, '1', [1], null].map((x) => pressOf(card, 'yes', { message_seq: x })),
      ...others.map((x) => pressOf(x, 'yes')),
      ...[undefined, 'a', []].map((reply) => ({ type: 1, choice: 'yes', reply })),
    ];
    await Promise.all(forged.map((x) => say(client, x, shop, 1)));
    // The node also accepts an id that is a number, or has leading zeros.
    await say(client, JSON.stringify(pressOf(card, 'yes')).replace(`"${card.id}"`, card.id), shop, 1);
    await say(client, pressOf(card, 'yes', { message_id: `0${card.id}` }), shop, 1);

    const messages = await all(chat.history({ between }));
    const [real, second] = messages.splice(-2);
    assert.equal((await chat.choice(second)).firstOfUser, false);
    for (const x of messages)
      assert.equal(await chat.choice(x), undefined, JSON.stringify(x.payload));
    const choice = await chat.choice(real);
    assert.deepEqual([choice.first, choice.card.id, choice.card.sender, choice.card.to], [true, card.id, shop, eve]);
    await chat.recall(choice.card);
    assert.equal(await chat.choice(real), undefined);
  },

  async 'reports a stop at a later call, and revives nothing'({ chat, node, named }) {
    const [ann, bot] = ['ann', 'bot'].map(named);
    const between = [ann, bot];
    const api = new ClientApi(node, ann, { authorization: `Bearer ${await chat.token(ann)}` });
    const stop = ({ id }) => api.outcome('/message/stop', { channel_id: bot, channel_type: 1, message_id: id });
    const begin = (more) => chat.stream({ sender: bot, to: ann, stoppableBy: [ann, 'other'], ...more });
    const store = (x, piece) => x.write(piece).then(() => x.write(''));

    const keyed = { idempotencyKey: named('key') };
    const stream = await begin(keyed);
    await store(stream, 'Half');
    const open = await newestOf(chat, { between });
    assert.deepEqual([open.stopped, await stop(stream)], [false, '200']);
    assert.equal((await eventually(() => stream.write(' more').catch((x) => x), 'the stop')).name, 'StoppedError');
    await stream.close('Other');
    await assert.rejects(stream.write(' more'), stoppedError);
    for (const call of [(x) => store(x, ' more'), (x) => x.write(''), (x) => x.replace('Other')])
      await assert.rejects(call(await chat.resumeStream(open)), stoppedError, `${call}`);
    for (const method of ['close', 'fail'])
      await (await chat.resumeStream(open))[method]('Other');
    await assert.rejects(store(await begin({ ...keyed, stoppableBy: ['other', ann] }), 'Half'), stoppedError);
    await assert.rejects(async () => chat.resumeStream(await newestOf(chat, { between })), /no open stream/);

    const [early, closed, plain] = [await begin(), await begin(), await begin({ stoppableBy: [] })];
    await closed.close('Whole');
    await assert.rejects(chat.edit(closed.id, { between, buttons: [yes] }), { code: 'message_not_updatable' });
    assert.deepEqual([await stop(early), await stop(closed), await stop(plain)], ['200', '200', '403 not_allowed']);
    await assert.rejects(store(early, 'First'), stoppedError);
    assert.deepEqual((await all(chat.history({ between }))).map((x) => [x.text, x.streaming, x.stopped]),
      [['Half', false, true], ['', false, true], ['Whole', false, false], ['', true, false]]);
    await node.must('/message/stop', { login_uid: ann, channel_id: bot, channel_type: 1, message_id: plain.id });
    await assert.rejects(store(plain, 'First'), stoppedError);
  },

  async 'sends lines, which are unread only on request'({ chat, node, named }) {
    const [group, ann, ben] = ['team', 'ann', 'ben'].map(named);
    await chat.groups.add(group, [ann, ben]);
    const unread = () => Promise.all([ann, ben].map(async (uid) => (await node.must('/conversation/unread', { uid })).unread));
    await chat.send({ sender: ann, to: ben, text: 'Are you there?' });
    const keyed = { group, text: 'Taken over', idempotencyKey: 'k' };
    const id = await chat.sendLine(keyed);
    assert.equal(await chat.sendLine(keyed), id);
    await chat.sendLine({ sender: ben, to: ann, text: 'Paid' });
    assert.deepEqual(await unread(), [0, 1]);

    await chat.edit(id, { group, text: 'Closed' });
    assert.deepEqual((await newestOf(chat, { group })).payload, { type: 1100, action: 'status', content: 'Closed' });
    await chat.sendLine({ group, text: 'Reopened', unread: true });
    assert.deepEqual(await unread(), [1, 2]);
    await chat.sendLine({ sender: ben, to: ann, text: 'Shipped', unread: true });
    assert.deepEqual(await unread(), [2, 2]);
  },

  async 'edits, pins and recalls a message by its id'({ chat, node, named }) {
    const [group, ann, ben] = ['team', 'ann', 'ben'].map(named);
    await chat.groups.add(group, [ann]);
    await Promise.all([
      [{ group }, { group }, { channel_id: group, channel_type: 2 }],
      [{ to: ben }, { between: [ben, ann] }, { channel_id: ben, channel_type: 1, login_uid: ann }],
    ].map(async ([target, where, channel]) => {
      const id = await chat.send({ ...target, sender: ann, text: 'Open', payload: { order: 7 } });
      const edited = async (content) => {
        await chat.edit(id, { ...where, ...content });
        const { payload, raw } = await newestOf(chat, where);
        return [payload, raw.version];
      };
      const paid = [{ type: 1, content: 'Paid', order: 7 }, '1'];
      assert.deepEqual([await edited({ text: 'Paid' }), await edited({ text: 'Paid' })], [paid, paid]);
      assert.deepEqual(await edited({ payload: { type: 1500 } }), [{ type: 1500 }, '2']);

      const pins = async () => (await node.must('/message/pins', channel)).pins.length;
      await chat.pin(id, where);
      assert.equal(await pins(), 1);
      await chat.unpin(await newestOf(chat, where));
      assert.equal(await pins(), 0);

      await chat.recall(id, where);
      await chat.unpin(id, where);
      assert.equal(await newestOf(chat, where), undefined);
      await assert.rejects(chat.pin(id, where), { code: 'message_not_found' });
      await assert.rejects(edited({ text: 'Late' }), { code: 'message_not_found', outcome: 'final' });
    }));
  },

  async 'sends replies, and iterates over their thread'({ chat, node, named }) {
    const [ann, bot] = ['ann', 'bot'].map(named);
    const [between, target] = [[ann, bot], { sender: bot, to: ann }];
    const rootId = await chat.send({ sender: ann, to: bot, text: '🚲'.repeat(201) });
    const alone = await chat.send({ ...target, text: 'No reply' });
    await chat.send({ ...target, text: 'One', replyTo: rootId });
    const reply = await newestOf(chat, { between });
    assert.deepEqual(reply.payload.reply, { message_id: rootId, message_seq: 1, from_uid: ann, from_name: '',
      payload: { type: 1, content: '🚲'.repeat(200) } });
    const stream = await chat.stream({ ...target, replyTo: reply });
    await stream.close('Two');
    await chat.send({ sender: ann, to: bot, text: 'Three', replyTo: stream.id });
    const [root, ...replies] = await all(chat.thread(reply));
    assert.deepEqual([root.id, root.to, root.replyCount, replies[2].payload.reply.payload.content], [rootId, bot, 3, 'Two']);
    assert.deepEqual(replies.map((x) => [x.text, x.to, x.threadRoot]), [['One', ann, 1], ['Two', ann, 1], ['Three', bot, 1]]);
    assert.deepEqual(await textsOf(chat.thread(alone, { between })), ['No reply']);

    await assert.rejects(async () => chat.send({ sender: bot, to: 'eve', text: 'Leak', replyTo: root }), /another chat/);
    await assert.rejects(chat.send({ sender: bot, to: 'eve', text: 'Leak', replyTo: rootId }), { code: 'message_not_found' });

    const more = Array(99).fill('More');
    await Promise.all(more.map((content) => node.must('/message/send', { from_uid: ann, channel_id: bot, channel_type: 1,
      payload: { type: 1, content, reply: { message_id: rootId, message_seq: 1 } } })));
    await Promise.all([chat.recall(root), chat.recall(reply)]);
    await chat.send({ ...target, text: 'Last', replyTo: rootId });
    assert.deepEqual(await textsOf(chat.thread(rootId, { between })), ['Two', 'Three', ...more, 'Last']);
  },
};
