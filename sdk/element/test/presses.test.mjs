// Which presses the list of messages leaves to their card.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { load } from './load.mjs';

const { pressesIn } = await load('conversation/presses.ts');

it('keeps the bubble of a press that waits for the network, or has failed', () => {
  const card = { key: 'card', id: '7', seq: 1, version: 0 };
  const button = { id: 'yes', label: 'Yes' };
  function lookOf(status, state) {
    const press = { key: 'press', seq: 0, state, mine: true, from: 'me', text: 'Yes', choice: 'yes',
      reply: { seq: 1 }, payload: { type: 1, reply: { message_id: '7' } } };
    const chat = { status, message: () => card, reactions: () => [] };
    const cardOf = (_, x) => (x === card ? { buttons: [button], chosen: button } : undefined);
    return pressesIn([card, press], { chat, cardOf, linesMax: 3, isCustom: () => false }).of.get('press')?.look;
  }
  assert.deepEqual([lookOf('online', 'sending'), lookOf('offline', 'sending'), lookOf('online', 'failed')],
    ['onCard', undefined, undefined]);
});

it('shows only the first press as the answer, and a late one of the user as a line', async () => {
  const { verdictText } = await load('text/previews.ts');
  const card = { key: 'card', id: '7', seq: 1, version: 0 };
  const button = { id: 'yes', label: 'Yes' };
  const presses = [false, true].map((late, i) => ({ key: `p${i}`, seq: 2 + i, state: 'sent', mine: late, from: `u${i}`,
    text: 'Yes', choice: 'yes', pressState: 'accepted', pressLate: late, reply: { seq: 1 },
    payload: { type: 1, reply: { message_id: '7' } } }));
  const chat = { message: () => card, reactions: () => [] };
  const cardOf = (_, x) => (x === card ? { buttons: [button], chosen: button } : undefined);
  const { of } = pressesIn([card, ...presses], { chat, cardOf, linesMax: 3, isCustom: () => false });
  assert.deepEqual(presses.map((x) => [of.get(x.key).look, verdictText((label) => `${label} `, x)]),
    [['chosen', ''], ['answered', 'pressLate colon ']]);
});
