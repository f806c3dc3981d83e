// Tests that a press accepts only the version of a card that its user saw.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { NodeProcess } from '../support/node_process.mjs';
import { bothKinds, buttonOf, cardWith, chatOptions, newGroup, pressOf, restartedAndRestored, text }
  from '../support/raw_chat.mjs';

const offer = { ...cardWith('yes', 'no'), title: 'Repair', terms: { price: 200, days: [1, 2] } };
const dearer = { ...offer, terms: { price: 2000, days: [1, 2] } };
const relabelled = { ...offer, buttons: [{ id: 'yes', label: 'Pay twice' }, buttonOf('no')] };
const firstOfAll = 'first first_of_user';
let node;

before(async () => { node = await NodeProcess.start(...chatOptions); });
after(() => node.discard());

async function withOffer(newChat = newGroup) {
  const chat = await newChat(node);
  const card = await chat.back.send(offer);
  const send = async (user, choice, payload) => ({ ...await user.send(payload), user, choice });
  return { ...chat, card,
    edit: async (payload, more) => assert.equal(await chat.back.edit(card, payload, more), '200'),
    press: (user, card_version, id = 'yes') => send(user, id, { ...pressOf(card, id), card_version }),
    /** A press without `card_version`, by a user who sees `shown`. */
    pressSeeing(user, shown) {
      const press = pressOf(card, 'yes');
      return send(user, 'yes', { ...press, content: shown.buttons[0].label,
        reply: { ...press.reply, payload: text([...shown.content].slice(0, 200).join('')) } });
    },
    /** Returns the flags of a choice that are set, or "none". */
    async result({ user, choice, seq }) {
      const x = await chat.back.at(user.node).choice(card, choice, user, seq);
      return x.card ? ['first', 'first_of_user', 'text_changed'].filter((y) => x[y]).join(' ') : 'none';
    },
    async screenOf(user) {
      const { own_choices = [], card_changed } = await user.read(card);
      return [...own_choices.map((x) => x.id), ...card_changed ? ['changed'] : []].join(' ');
    } };
}

for (const [kind, newChat] of bothKinds) {
  it(`ends a press in ${kind} that is stored before or after a change of the offer`, async () => {
    for (const next of [dearer, relabelled, { ...offer, content: 'Refund 900?' }, { ...offer, title: 'Sale' }, { ...offer, title: undefined },
      { ...offer, terms: { price: 200, days: [2, 1] } }, { ...offer, terms: { price: '200', days: [1, 2] } }]) {
      const { ann, ben, edit, press, result, screenOf } = await withOffer(newChat);
      const early = await press(ann, 0);
      await edit(next);
      const late = await press(ben, '0');
      assert.deepEqual([await result(early), await result(late), await screenOf(ann), await screenOf(ben)],
        ['none', 'none', 'changed', 'changed'], JSON.stringify(next));
      const again = await press(ann, '1');
      assert.deepEqual([await result(again), await result(early), await screenOf(ann), await screenOf(ben)],
        [firstOfAll, 'none', 'yes', 'changed']);
    }
  });
}

it('revives no press when the offer returns, and takes none on a version that does not exist', async () => {
  const { ann, ben, edit, press, result } = await withOffer();
  const early = await press(ann, 0);
  await edit(dearer);
  await edit(offer);
  for (const x of [early, await press(ben, 1), await press(ben, 3), await press(ben, 2 ** 32 + 2), await press(ben, -1)])
    assert.equal(await result(x), 'none');
  assert.equal(await result(await press(ben, 2)), firstOfAll);
});

it('keeps a press after a new text with keep_presses, and reports that change', async () => {
  const { ann, ben, edit, press, result, screenOf } = await withOffer();
  const early = await press(ann, 0);
  await edit(JSON.stringify({ terms: { days: [1, 2], price: 200 }, title: 'Repair', content: offer.content, type: 1200,
    buttons: [{ label: 'Label no', id: 'no' }, buttonOf('yes'), buttonOf('later')] }, null, 2));
  assert.equal(await result(early), firstOfAll);
  await edit({ ...offer, content: 'One vote' }, { keep_presses: 1 });
  assert.deepEqual([await result(early), await result(await press(ben, 1)), await result(await press(ben, 2)), await screenOf(ann)],
  [`${firstOfAll} text_changed`, 'first_of_user text_changed', '', 'yes']);
});

it('ends only the presses of a changed button, and makes no late press the first', async () => {
  const { back, ann, ben, card, edit, press, result, screenOf } = await withOffer();
  const [first, late] = [await press(ann, 0), await press(ben, 0, 'no')];
  await edit(relabelled);
  assert.deepEqual([await result(first), await result(late), await screenOf(ben),
    (await back.choice(card, 'no', ben)).first_seq], ['none', 'first_of_user', 'no', 0]);
  assert.deepEqual([await result(await press(ann, 1)), await result(late)], [firstOfAll, 'first_of_user']);
});

it('starts a button that returns without presses, so a menu can go back', async () => {
  const { ann, edit, press, result, screenOf } = await withOffer();
  const presses = [];
  for (const [version, id] of ['yes', 'back', 'yes', 'back', 'no'].entries()) {
    presses.push(await press(ann, version, id));
    assert.equal(await result(presses.at(-1)), firstOfAll);
    await edit(id === 'back' ? offer : { ...offer, buttons: [buttonOf('back')] }, { keep_presses: version === 2 ? 1 : undefined });
    assert.deepEqual([await screenOf(ann), ...await Promise.all(presses.map(result))], ['', ...presses.map(() => 'none')]);
  }
});

it('keeps or ends the presses as the edit says', async () => {
  const { ann, ben, edit, press, result, screenOf } = await withOffer();
  assert.equal((await ann.api.ok('/features')).card_versions, 1);
  const tally = { ...relabelled, votes: 1 };
  const early = await press(ann, 0);
  await edit(tally, { keep_presses: 1 });
  const late = await press(ben, 0);
  assert.deepEqual([await result(early), await result(late), await screenOf(ann)], [firstOfAll, 'first_of_user', 'yes']);
  await edit(tally, { keep_presses: 0 });
  assert.deepEqual([await result(early), await result(late), await result(await press(ben, 1)), await screenOf(ann)],
    ['none', 'none', 'none', 'changed']);
  await edit(tally, { keep_presses: 1 });
  assert.deepEqual([await result(early), await result(await press(ben, 2))], ['none', firstOfAll]);
  await edit({ ...tally, buttons: [] });
  assert.equal(await screenOf(ann), '');
});

it('takes a press without a version only if its label or quote shows the present offer', async () => {
  const long = 'é'.repeat(200);
  for (const [versions, seen, expected] of [
    [[dearer], 0, 'none'], [[dearer], 1, 'none'], [[relabelled], 0, 'none'], [[relabelled], 1, firstOfAll],
    [[{ ...dearer, content: 'More' }], 0, 'none'], [[{ ...dearer, content: 'More' }], 1, firstOfAll],
    [[{ ...offer, content: 'Other' }], 0, 'none'], [[{ ...offer, content: 'Other' }], 1, firstOfAll],
    [[{ ...offer, content: `${long}200` }, { ...dearer, content: `${long}2000` }], 1, 'none'],
  ]) {
    const { ann, edit, pressSeeing, result } = await withOffer();
    for (const x of versions)
      await edit(x);
    assert.equal(await result(await pressSeeing(ann, [offer, ...versions][seen])), expected, JSON.stringify([versions, seen]));
  }
});

it('lets no invalid press take the first place', async () => {
  const { back, ann, card, press, result, screenOf } = await withOffer();
  const start = JSON.stringify(pressOf(card, 'yes')).slice(0, -1);
  const invalid = [await press(await back.add(), 0)];
  for (const end of [`,"x":${'9'.repeat(5000)}}`, `,"x":0.${'1'.repeat(99)}}`, `,"x":${'['.repeat(32)}${']'.repeat(32)}}`,
    '} and more', ',"x":"\xff"}']) {
    // With reserved types, only the back end can pass on a payload that is not JSON.
    const { seq } = await back.send('', { from_uid: ann.uid, payload: btoa(start + end) });
    invalid.push({ user: ann, choice: 'yes', seq });
  }
  assert.equal(await screenOf(ann), '');
  const { seq } = await ann.send(`${start},"x":${'['.repeat(31)}${'9'.repeat(100)}${']'.repeat(31)}}`);
  assert.deepEqual(await Promise.all([{ user: ann, choice: 'yes', seq }, ...invalid].map(result)),
    [firstOfAll, ...invalid.map(() => 'none')]);
});

it('checks exactly the named press, and returns the epoch for closing the card', async () => {
  const { back, ann, ben, card, press, result } = await withOffer();
  const [first, other, plain] = [await press(ann, 0), await press(ann, 0, 'no'), await ann.send()];
  for (const x of [{ user: ben }, { choice: 'no' }, { seq: other.seq }, { seq: plain.seq }, { seq: 99 }])
    assert.equal(await result({ ...first, ...x }), 'none');
  assert.deepEqual({ ...await back.choice(card, 'yes', ann), card: 0 },
    { card: 0, button: buttonOf('yes'), first_seq: 2, user_first_seq: 2, text_changed: 0, content_epoch: '0' });
  const response = await fetch(`http://${node.http}/message/choice`, { method: 'POST', headers: { token: node.token },
    body: JSON.stringify({ ...back.chat, message_id: card.id, choice: 'yes', uid: ann.uid }) });
  assert.equal(response.headers.get('X-WK-Content-Epoch'), (await response.json()).content_epoch);
});

it('lets no user edit a press after its card is gone, or decide about presses', async () => {
  for (const end of [({ back, card }) => back.recall(card), ({ edit }) => edit(text('Closed'))]) {
    const chat = await withOffer();
    const pressed = await chat.press(chat.ann, 0);
    await end(chat);
    for (const payload of [text('Never'), pressOf(chat.card, 'no')])
      assert.equal(await chat.ann.edit(pressed, payload), '403 not_allowed');
  }
  const { ann, ben, card, press, result } = await withOffer();
  const pressed = await press(ann, 0);
  assert.match(await ben.edit(card, offer, { keep_presses: 0 }), /^4/);
  assert.equal(await result(pressed), firstOfAll);
});

it('knows the ended presses after a kill, and in a backup', async (t) => {
  const { ann, ben, edit, press, result, screenOf } = await withOffer();
  const early = await press(ann, 0);
  await edit(dearer);
  for (const x of await restartedAndRestored(t, node)) {
    assert.deepEqual([await result({ ...early, user: ann.at(x) }), await screenOf(ann.at(x)),
      await result(await press(ben.at(x), 0)), await result(await press(ben.at(x), 1))], ['none', 'changed', 'none', firstOfAll]);
  }
});

it('takes no press on an edit that a restore has undone', async (t) => {
  const { back, ann, card, result } = await withOffer();
  const [lost, restored] = await restartedAndRestored(t, node);
  const show = async (at, payload) => {
    const expected_content_epoch = (await fetch(`http://${at.http}/messages`, { method: 'POST', headers: { token: at.token },
      body: JSON.stringify({ ...back.chat, message_ids: [card.id] }) })).headers.get('X-WK-Content-Epoch');
    assert.equal(await back.at(at).edit(card, payload, { expected_content_epoch }), '200');
    return (await back.at(at).read(card)).updated_at_ms;
  };
  const [before, now] = [await show(lost, { ...offer, content: 'For 20?' }), await show(restored, { ...dearer, content: 'For 2,000?' })];
  const user = ann.at(restored);
  const press = { ...pressOf(card, 'yes'), card_version: 1 };
  for (const [time, expected] of [[before, 'none'], [now, firstOfAll]])
    assert.equal(await result({ user, choice: 'yes', ...await user.send({ ...press, card_updated_at_ms: time }) }), expected);
});
