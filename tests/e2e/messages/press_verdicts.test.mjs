// Tests who may answer a card, and what the history and the webhook say about each press.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { base64 } from '../support/api.mjs';
import { BackEnd } from '../support/back_end.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { bothKinds, cardWith, chatOptions, newGroup, pressOf, replyTo } from '../support/raw_chat.mjs';
import { settle } from '../support/settle.mjs';
import { ask } from '../support/shell.mjs';

const offer = { ...cardWith('yes', 'no'), price: 200 };
const linkTo = (url) => ({ ...offer, buttons: [...offer.buttons, { label: 'Quote', url }] });

async function lookOf(reader, press) {
  const x = await reader.read(press);
  return [x.press_verdict, x.press_state, x.press_other_text && 'other text'].filter(Boolean).join(' ');
}

const looksOf = (reader, presses) => Promise.all(presses.map((x) => lookOf(reader, x)));

it('judges presses', async (t) => {
  const backEnd = await BackEnd.start(t);
  const node = await NodeProcess.startFor(t, ...chatOptions, ...backEnd.options, '--webhook.focus-events=msg.notify');

  for (const [kind, newChat] of bothKinds) {
    await t.test(`takes only the press of a named user in ${kind}`, async () => {
      const { back, ann, ben } = await newChat(node);
      const card = await back.send({ ...offer, pressable_by: [ben.uid] });
      const presses = [await ann.send(pressOf(card, 'yes')), await ben.send(pressOf(card, 'no'))];
      assert.deepEqual([await back.choice(card, 'yes', ann, presses[0].seq), (await back.choice(card, 'no', ben, presses[1].seq)).first],
        [{}, 1]);
      assert.equal((await ann.read(card)).own_choices, undefined);
      for (const reader of [ann, ben, back])
        assert.deepEqual(await looksOf(reader, presses), ['not_named rejected', 'first accepted']);
    });
  }

  await t.test('rejects a list that it cannot enforce', async () => {
    const { back, ann } = await newGroup(node);
    const most = Array.from({ length: 999 }, (_, i) => `user-${i}`);
    const card = await back.send({ ...offer, pressable_by: [...most, ann.uid] });
    assert.equal(await lookOf(ann, await ann.send(pressOf(card, 'yes'))), 'first accepted');
    for (const pressable_by of [ann.uid, [7], [[ann.uid]], {}, [...most, 'a', 'b']]) {
      const { body } = await node.post('/message/send', { ...back.chat, payload: base64(JSON.stringify({ ...offer, pressable_by })) });
      assert.match(body.msg, /pressable_by must be a list/);
      assert.equal(await back.edit(card, { ...offer, pressable_by }), '400 invalid_request');
    }
    await back.send({ type: 1, content: 'No card', pressable_by: 7 });
  });

  await t.test('keeps the verdict for the webhook, and the look after closing', async () => {
    const { back, ann, ben } = await newGroup(node);
    const card = await back.send(linkTo('https://shop.example/200'));
    const press = (user, card_version, more) => user.send({ ...pressOf(card, 'yes'), card_version, ...more });
    const all = [await press(ann, 0)];
    await back.edit(card, linkTo('https://shop.example/2000'));
    all.push(await press(ben, 0), await press(ben, 1), await press(ann, 1, { content: 'Label no' }), await ann.send(replyTo(card)));
    await back.edit(card, { ...offer, buttons: [] });
    all.push(await press(ann, 1));
    assert.deepEqual(await looksOf(ben, all), ['first ended', 'card_changed rejected', 'first accepted',
      'late accepted other text', '', 'card_changed rejected']);
    assert.deepEqual([(await ann.read(card)).presses_ended_version, (await ann.read(all[0])).press_checked_version], [1, 2]);
    await settle(node);
    assert.deepEqual(all.map(({ id }) => backEnd.taken('msg.notify').find((x) => x.message_idstr === id).press_verdict),
      ['first', 'card_changed', 'first', 'late', undefined, 'card_changed']);
    await back.recall(card);
    assert.equal(await lookOf(ben, all[2]), '');
  });

  await t.test('explains the press of another user to support', async () => {
    const { back, ann } = await newGroup(node);
    const { seq } = await ann.send(pressOf(await back.send({ ...offer, pressable_by: [] }), 'yes'));
    const facts = await ask(node, `message ${back.chat.channel_id}/2 ${seq}`, 'look');
    assert.deepEqual([facts.press, facts.press_cause], ['invalid', 'not_named']);
  });
});

it('sends the presses, and no other message, although focus-events lacks msg.notify', async (t) => {
  const backEnd = await BackEnd.start(t);
  const node = await NodeProcess.startFor(t, ...chatOptions, ...backEnd.options, '--webhook.focus-events=msg.unread');
  const { back, ann } = await newGroup(node);
  const [card, plain] = [await back.send(offer), await ann.send()];
  const press = await ann.send(pressOf(card, 'yes'));
  await ann.send(replyTo(card));
  await ann.send(pressOf(plain, 'yes'));
  await settle(node);
  assert.deepEqual(backEnd.taken('msg.notify').map((x) => [x.message_idstr, x.press_verdict]), [[press.id, 'first']]);
});
