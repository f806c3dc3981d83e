// Tests the totals of polls and reactions, which arrive in any order.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { payloadOfPoll, pollIn } from '../build/logic/polls.js';
import { applyTotals, takeTotals } from '../build/logic/reaction_notices.js';
import { restoreChat, saveChat } from '../build/logic/saved_chat.js';
import { chatState, conversation, message, row } from './chats.mjs';

const question = (more) => ({ type: 1, content: 'When?', poll: { options: ['a', 'b'], ...more } });
const totals = (seq, counts, more) => ({ message_seq: 1, seq, counts, voters: counts[0] + counts[1], closed: 0, ...more });
const counted = (reaction_seq, all, own) => ({ message_seq: 1, reaction_seq,
  reaction_counts: Object.entries(all).map(([emoji, count]) => ({ emoji, count, own: Number(emoji === own) })) });
const shown = (state) => state.reactions.of(1).map((x) => `${x.emoji}${x.count ?? ''} ${x.uids}`.trim());

it('reads only a valid poll', () => {
  assert.deepEqual(pollIn(question({ anonymous: 1, closes_at: 7 })),
    { question: 'When?', options: ['a', 'b'], multiple: false, anonymous: true, closesAt: 7000 });
  for (const more of [{ options: ['a'] }, { options: ['a', ' '] }, { options: 'ab' }, { anonymous: 'yes' },
    { closes_at: -1 }, { closes_at: '7' }, { closes_at: null }, { quiz: true }])
    assert.equal(pollIn(question(more)), undefined, JSON.stringify(more));
  assert.throws(() => payloadOfPoll({ question: 'When?', options: ['a'] }), TypeError);
});

it('keeps the newest totals of a poll, and the own choice', () => {
  const { state } = chatState(2);
  const x = message(1, question({ closes_at: 9 }));
  const options = () => state.reactions.polls.of(x, 0).options.map((y) => [y.votes, y.chosen]);
  assert.deepEqual(options(), [[0, false], [0, false]]);
  applyTotals(state, { polls: [totals(5, [2, 3])] });
  applyTotals(state, { polls: [totals(4, [2, 2], { own: [1] }), totals(3, [1, 1])] });
  assert.deepEqual(options(), [[2, false], [3, true]]);
  assert.deepEqual([8999, 9000].map((now) => state.reactions.polls.of(x, now).closed), [false, true]);
});

it('hides the votes of an anonymous poll until the node has closed it', () => {
  const { state } = chatState(2);
  const x = message(1, question({ anonymous: true, closes_at: 9 }));
  const shown = () => state.reactions.polls.of(x, 9000);
  applyTotals(state, { polls: [totals(1, [], { voters: 1, own: [1] })] });
  assert.deepEqual([shown().votesHidden, shown().voters, shown().options[1]], [true, 1, { text: 'b', votes: 0, chosen: true }]);
  applyTotals(state, { polls: [totals(2, [0, 1], { closed: 1 })] });
  assert.deepEqual([shown().votesHidden, shown().options[1].votes], [false, 1]);
});

it('shows no poll that the node has not made one', () => {
  const { state } = chatState(2);
  const stored = state.read(row(1, question()));
  const edited = { ...message(2, question()), version: 1 };
  assert.deepEqual([stored, edited].map((x) => state.reactions.polls.of(x, 0)), [undefined, undefined]);
});

it('changes from rows to counts, and shows an own reaction at once', () => {
  const { state } = chatState(2);
  state.report(conversation(1), true);
  ['ann', 'me'].forEach((uid, i) => state.react({ message_seq: 1, uid, emoji: 'x', seq: i + 1 }));
  state.reactions.position = 2;
  takeTotals(state, { after_seq: 0, seq: 2, counts: [counted(2, { x: 2 })] });
  assert.deepEqual(shown(state), ['x ann,me']);
  takeTotals(state, { after_seq: 2, seq: 50, counts: [counted(50, { x: 40, y: 10 })] });
  state.react({ message_seq: 1, uid: 'me', emoji: 'y', seq: 60 });
  takeTotals(state, { after_seq: 50, seq: 55, counts: [counted(55, { x: 45, y: 10 })] });
  assert.deepEqual([shown(state), state.reactions.position, state.reactions.stale], [['x39', 'y11 me'], 55, false]);
  takeTotals(state, { after_seq: 70, seq: 71, counts: [counted(71, { x: 60 })] });
  assert.deepEqual([shown(state), state.reactions.stale], [['x60', 'y1 me'], true]);
});

it('saves the counts and the polls of a chat', () => {
  const { state } = chatState(2);
  state.report(conversation(1), true);
  const x = state.read(row(1, question(), { ...counted(9, { x: 2000 }, 'x'), poll: totals(5, [1, 0], { own: [0] }) }));
  state.window.replace([x], false, 1);
  const next = chatState(2).state;
  restoreChat(next, JSON.parse(JSON.stringify(saveChat(state, 10))));
  assert.deepEqual([shown(next), next.reactions.polls.of(x, 0).options[0]], [['x2000 me'], { text: 'a', votes: 1, chosen: true }]);
});
