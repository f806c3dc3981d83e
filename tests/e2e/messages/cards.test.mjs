// Tests which presses count as a choice on a card.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { exportedRecords } from '../support/export.mjs';
import { httpCall } from '../support/http_call.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { bothKinds, buttonOf, cardWith, chatOptions, newGroup, nodeWithoutReservedTypes, nodeWithoutExpiry, pressOf, replyTo, restartedAndRestored,
  startExpiry, text } from '../support/raw_chat.mjs';

const forbidden = '403 not_allowed';
let node;

before(async () => { node = await NodeProcess.start(...chatOptions); });
after(() => node.discard());

/** Returns a chat with a card. `firsts` returns the first press of anybody and of the user, or `{}`. */
async function withCard(newChat = newGroup, payload = cardWith('yes', 'no'), more = {}) {
  const chat = await newChat(node);
  const card = await chat.back.send(payload, more);
  return { ...chat, card,
    press: (user, id, options) => user.send(pressOf(card, id), options),
    ownOf: async (user) => (await user.read(card)).own_choices?.map((x) => `${x.id} ${x.message_seq}`),
    async firsts(user, id) {
      const x = await chat.back.at(user.node).choice(card, id, user);
      return x.card ? [x.first_seq, x.user_first_seq] : x;
    } };
}

for (const [kind, newChat] of bothKinds) {
  it(`knows the first press of each user and of anybody in ${kind}`, async () => {
    const { back, ann, ben, card, press, ownOf, firsts } = await withCard(newChat);
    await press(ben, 'yes', { clientMsgNo: 'twice' });
    await press(ben, 'yes', { clientMsgNo: 'twice' });
    assert.deepEqual([await ownOf(ann), await firsts(ann, 'yes'), await firsts(ben, 'no')], [undefined, {}, {}]);
    for (const [user, id] of [[ann, 'no'], [ben, 'no'], [ben, 'yes']])
      await press(user, id);
    assert.deepEqual([await firsts(ben, 'yes'), await firsts(ben, 'no'), await firsts(ann, 'no')],
      [[2, 2], [2, 2], [2, 3]]);
    assert.deepEqual([await ownOf(ann), await ownOf(ben), await ownOf(back)], [['no 3'], ['yes 2', 'no 4'], undefined]);
    const got = await back.choice(card, 'no', ann);
    assert.deepEqual([got.button, got.card.message_idstr, JSON.parse(atob(got.card.payload))],
      [buttonOf('no'), card.id, cardWith('yes', 'no')]);
    await back.ok('/message/pin', { message_id: card.id });
    for (const x of [(await ann.ok('/channel/messagesync')).messages[0], (await ann.thread(card)).root,
      (await ann.ok('/message/pins')).pins[0].message, (await ann.row()).recents.at(-1)])
      assert.deepEqual(x.own_choices, [{ id: 'no', message_seq: 3 }]);
  });
}

it('lets no user send a card, make one by an edit, or check a choice', async () => {
  const { ann } = await newGroup(node);
  assert.equal((await ann.api.ok('/features')).cards, 1);
  assert.equal((await ann.attempt(cardWith('yes'))).reason, 11);
  assert.match(await ann.edit(await ann.send(), cardWith('yes')), /^4/);
  assert.match(await ann.outcome('/message/choice'), /^404/);
});

it('takes no card of a user where the type is not reserved', async (t) => {
  const open = await nodeWithoutReservedTypes(t);
  const { back, ann } = await newGroup(open);
  const { cards, lines, threads, stream_stop } = await open.must('/features', {});
  assert.deepEqual([cards, lines, threads, stream_stop], [0, 0, 1, 1]);
  const inHerName = await back.send(text(), { from_uid: ann.uid });
  const edited = await httpCall(open.http, `/demo/edit?uid=${ann.uid}`, { headers: { token: `${ann.uid}-token` },
    body: JSON.stringify({ ...ann.chat, message_id: inHerName.id, payload: cardWith('yes'),
      expected_version: '0', expected_content_epoch: '0', request_id: 'r' }) });
  assert.equal(edited.status, 200, edited.text);
  for (const card of [await ann.send(cardWith('yes')), inHerName]) {
    await ann.send(pressOf(card, 'yes'));
    assert.deepEqual(await back.choice(card, 'yes', ann), {});
  }
});

it('counts no forged press, not even as the first', async () => {
  const { back, ann, ben, card, press, ownOf, firsts } = await withCard();
  const other = await withCard();
  const answer = await ben.send(replyTo(card));
  for (const payload of [...['gift', 'YES', 'yes\0', '', 'y'.repeat(65), ['yes'], 1].map((x) => pressOf(card, x)),
    pressOf(other.card, 'yes'), pressOf(answer, 'yes'), { ...text(), choice: 'yes' },
    { ...replyTo(card), extra: { choice: 'yes' } }])
    await ann.send(payload);
  assert.deepEqual([await ownOf(ann), await firsts(ann, 'gift'), await firsts(ann, 'yes'),
    await other.firsts(ann, 'yes'), await back.choice(answer, 'yes', ann)], [undefined, {}, {}, {}, {}]);
  const { seq } = await press(ann, 'no');
  assert.deepEqual([await firsts(ann, 'no'), await back.choice(other.card, 'no', ann)], [[seq, seq], {}]);
});

it('finds a press among many forged ones', async () => {
  const { ann, ben, press, ownOf, firsts } = await withCard();
  await Promise.all(Array.from({ length: 200 }, (_, i) => press(ann, `a${i}`)));
  const [first, second] = [await press(ann, 'yes'), await press(ben, 'no')];
  assert.deepEqual([await ownOf(ann), await firsts(ben, 'no')], [[`yes ${first.seq}`], [first.seq, second.seq]]);
});

it('counts no press that the node rejects or does not store', async () => {
  const { back, ann, card, firsts } = await withCard();
  const noPersist = 1;
  for (const [user, flags] of [[await back.stranger()], [await back.add('observer')], [ann, noPersist]]) {
    await user.attempt(pressOf(card, 'yes'), { flags });
    assert.deepEqual(await firsts(user, 'yes'), {});
  }
});

it('takes only the first 10 valid buttons among 100 entries', async () => {
  const link = { id: 'link', label: 'Open', url: 'https://shop.example' };
  const longest = 'é'.repeat(32);
  for (const [fields, valid] of [
    [{ buttons: [null, 'a', { id: 'bare' }, { id: 'blank', label: ' \t' }, { id: 'number', label: 1 }, link,
      { id: 'long', label: 'x'.repeat(81) }, { id: 7, label: 'Seven' }, { id: `${longest}x`, label: 'Id' },
      { id: longest, label: '😀'.repeat(80) }] }, [[longest, '😀'.repeat(80)]]],
    [{ buttons: [link, ...['', 'First', 'Second'].map((label) => ({ id: 'link', label }))] }, [['link', 'First']]],
    [{ buttons: [{}, ...Array(9).fill(link), buttonOf('a'), buttonOf('b')] }, [['a', 'Label a']]],
    [{ buttons: [...Array(99).fill(0), buttonOf('a'), buttonOf('b')] }, [['a', 'Label a']]],
    [{ buttons: [buttonOf('a')], type: 1201 }, []],
  ]) {
    const { back, ann, card, press } = await withCard(newGroup, { ...cardWith(), ...fields });
    const found = [];
    for (const id of new Set(fields.buttons.filter((x) => x?.id).map((x) => String(x.id)))) {
      await press(ann, id);
      found.push((await back.choice(card, id, ann)).button);
    }
    assert.deepEqual(found.filter(Boolean).map((x) => [x.id, x.label]), valid);
  }
});

it('lets no user edit a press, or edit a message into one', async () => {
  const { ann, card, press, ownOf } = await withCard();
  const [pressed, answer, plain] = [await press(ann, 'no'), await ann.send(replyTo(card)), await ann.send()];
  for (const [x, payload] of [[pressed, text()], ...[pressed, answer, plain].map((y) => [y, pressOf(card, 'yes')])])
    assert.equal(await ann.edit(x, payload), forbidden);
  assert.equal(await ann.edit(answer, replyTo(card, 'Why?')), '200');
  assert.deepEqual(await ownOf(ann), ['no 2']);
});

it('still lets a user edit a field `choice` in a reply to another message', async () => {
  const { ann } = await newGroup(node);
  const poll = await ann.send();
  assert.equal(await ann.edit(await ann.send(pressOf(poll, 'a')), pressOf(poll, 'b')), '200');
});

it('lets no user recall a press, except an administrator one with a foreign text', async () => {
  const { back, ann, ben, card, press } = await withCard();
  await back.ok('/channel/role', { member_uid: ben.uid, role: 2 });
  const [first, own] = [await press(ann, 'yes', { expire: 1 }), await press(ben, 'yes')];
  const [rude, invalid] = [await ann.send({ ...pressOf(card, 'no'), content: 'Idiot' }), await press(ann, 'other')];
  assert.deepEqual([await ann.recall(first), await ann.recall(rude), await ben.recall(first), await ben.recall(own),
    await ann.outcome('/message/delete', { message_ids: [invalid.id, first.id] })], Array(5).fill(forbidden));
  assert.equal((await ann.read(first)).expire, 0);
  assert.deepEqual([await ben.recall(rude), await ann.recall(invalid)], ['200', '200']);
});

it('keeps a removed or expired press as the first', async () => {
  const { back, ann, ben, card, press, ownOf, firsts } = await withCard();
  assert.equal(await back.recall(await press(ann, 'yes')), '200');
  const brief = await back.send(pressOf(card, 'no'), { from_uid: ben.uid, expire: 1 });
  await eventually(async () => !await ann.read(brief), 'the expiry');
  for (const user of [ann, ben])
    await press(user, 'yes');
  assert.deepEqual([await firsts(ann, 'yes'), await firsts(ben, 'yes'), await ownOf(ann)], [[2, 2], [2, 3], ['yes 2']]);
});

it('follows the buttons that the card has now', async () => {
  const { back, ann, card, press, ownOf, firsts } = await withCard();
  await press(ann, 'yes');
  assert.equal(await back.edit(card, cardWith('cash', 'voucher')), '200');
  assert.deepEqual([await ownOf(ann), await firsts(ann, 'yes')], [undefined, {}]);
  await press(ann, 'cash');
  assert.deepEqual([await ownOf(ann), await firsts(ann, 'cash')], [['cash 3'], [3, 3]]);
});

it('counts no press from a time when the card lacked that button', async () => {
  const { back, ann, ben, card, press, firsts } = await withCard();
  await press(ann, 'cash');
  await back.edit(card, cardWith());
  await press(ann, 'yes');
  await back.edit(card, cardWith('cash', 'yes'));
  await press(ben, 'cash');
  assert.deepEqual([await firsts(ann, 'cash'), await firsts(ann, 'yes'), await firsts(ben, 'cash')], [{}, {}, [4, 4]]);
});

it('has no choice of a late joiner on a hidden card', async () => {
  const { back, press, firsts } = await withCard();
  const late = await back.add();
  await press(late, 'yes');
  assert.deepEqual(await firsts(late, 'yes'), {});
});

it('has no choice on a card that is closed or gone', async () => {
  for (const [name, end] of Object.entries({
    edit: ({ back, card }) => back.edit(card, cardWith()),
    recall: ({ back, card }) => back.recall(card),
    retention: ({ back }) => back.retain(1),
    purge: ({ back }) => back.ok('/channel/purge'),
    erasure: ({ back, ann }) => back.recreate(ann),
  })) {
    const chat = await withCard();
    const { ann, card, press, firsts } = chat;
    await press(ann, 'yes');
    await end(chat);
    await press(ann, 'no');
    assert.deepEqual([await firsts(ann, 'yes'), await firsts(ann, 'no'), (await ann.read(card))?.own_choices],
      [{}, {}, undefined], name);
  }
});

it('has no choice on an expired card', async (t) => {
  const own = await nodeWithoutExpiry(t);
  const [brief, lasting] = await Promise.all([1, 3_600].map(async (expire) => {
    const x = await withCard(() => newGroup(own), cardWith('yes'), { expire });
    await x.press(x.ann, 'yes');
    assert.deepEqual(await x.firsts(x.ann, 'yes'), [2, 2]);
    return x;
  }));
  await startExpiry(own);
  await eventually(async () => !await brief.ann.read(brief.card), 'the expiry');
  assert.deepEqual([await brief.firsts(brief.ann, 'yes'), await lasting.firsts(lasting.ann, 'yes')], [{}, [2, 2]]);
});

it('exports and erases the presses of a user, but the card stays answered', async () => {
  const { back, ann, ben, press, firsts } = await withCard();
  const exported = async (user) => (await exportedRecords(node, user.uid))
    .filter((x) => x.type === 'first_press').map((x) => x.press_seq);
  await back.recall(await press(ann, 'yes'));
  await press(ben, 'no');
  assert.deepEqual([await exported(ann), await exported(ben)], [[2], [3]]);
  await node.erase(ann.uid);
  assert.deepEqual([await exported(ann), await firsts(ann, 'yes'), await firsts(ben, 'no')], [[], {}, [2, 3]]);
  await back.recreate(ben);
  await eventually(async () => (await exported(ben)).length === 0, 'the erasure of the press');
});

it('keeps presses after a kill, and in a backup', async (t) => {
  const { back, ann, press, ownOf, firsts } = await withCard();
  await back.recall(await press(ann, 'yes'));
  for (const user of (await restartedAndRestored(t, node)).map((x) => ann.at(x))) {
    const { seq } = await press(user, 'no');
    assert.deepEqual([await firsts(user, 'no'), await ownOf(user)], [[2, 2], ['yes 2', `no ${seq}`]]);
  }
});
