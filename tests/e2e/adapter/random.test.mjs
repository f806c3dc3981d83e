// Makes random changes while the connection of a user keeps breaking, and its responses are late.
// At the end, that device must show the same as one that has just logged in.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { becomes, chatNode, Line, online, person, say } from '../support/adapter.mjs';
import { chooseSeed } from '../support/seed.mjs';

const seed = chooseSeed(48);
const steps = 120;

function randomFrom(start) {
  let value = start + 1000;
  return (count) => (value = value * 48271 % 2147483647) % count;
}

/** Returns the list of chats, and the whole history of each. */
async function viewOf(chat) {
  const view = [];
  for (const { chat: id } of [...chat.chats()].sort((a, b) => a.key.localeCompare(b.key))) {
    await chat.open(id);
    while (chat.timeline(id).hasOlder)
      await chat.loadOlder(id);
    const { name, unread, mentions, pinned, last } = chat.summary(id);
    view.push([name, unread, mentions, pinned, last?.seq, last?.text,
      chat.timeline(id).messages.map((x) => [x.seq, x.recalled || x.text, chat.reactions(x)])]);
  }
  return view;
}

it(`ends with the state of the node after random changes (seed ${seed})`, async (t) => {
  const node = await chatNode('--client-api.calls-per-second=1000');
  t.after(() => node.discard());
  const [below, delay] = [randomFrom(seed), randomFrom(seed + 1)];
  const pick = (list) => list[below(list.length)];
  const line = await Line.to(t, node);
  const late = (...args) => fetch(...args).then((x) => sleep(delay(30), x));
  const [ann, ben, tab] = await Promise.all([online(t, node.url, 'ann'),
    online(t, node.url, 'ben', { socketUrl: line.socketUrl, fetch: late }),
    online(t, node.url, 'ben')]);
  const [team, club] = await Promise.all(['Team', 'Club'].map((x) => ann.createGroup(x, ['ben'])));
  const ofBen = [person('ann'), team];
  await Promise.all([...ofBen, club].map((x) => ben.open(x)));

  const editable = [];
  const take = () => editable.splice(below(editable.length || 1), 1)[0];
  const write = async (text) =>
    editable.push(await say(ann, pick([person('ben'), team, club]), text));
  const react = () => editable.length > 0 && ann.react(pick(editable), pick(['👍', '🎉', '']));
  const own = [];
  const changes = [write, write, write, write, write,
    (text) => own.push(ben.send(team, text).text),
    (text) => say(tab, pick(ofBen), text),
    (text) => editable.length > 0 && ann.edit(take(), text, { mention: { all: below(2) === 0 } }),
    react, react,
    () => editable.length > 0 && ann.recall(take()),
    () => pick([ben, tab]).markRead(pick(ofBen)),
    () => tab.changeSettings(pick(ofBen), { pinned: below(2) === 0 }),
    () => pick([ben, tab]).deleteChat(person('ann')),
    () => below(2) ? ann.addMembers(club, ['ben']) : ann.removeMembers(club, ['ben']),
    (text) => ann.changeProfile(pick([person('ann'), team, club]), { name: text }),
    () => line.cut(),
    () => [line.restore(), ben.reconnect()],
    () => [line.restore(), ben.reconnect()],
  ];
  for (let step = 0; step < steps; step += 1) {
    await pick(changes)(`step ${step}`);
    await sleep(below(10));
  }
  line.restore();
  ben.reconnect();
  const { seq: count } = await say(ben, team, 'end');

  const heardIn = (id) => ben.heard.filter((x) => x.chat.id === id.id);
  for (const id of [...ofBen, club])
    assert.ok(heardIn(id).every((x, i, all) => i === 0 || all[i - 1].seq < x.seq), id.id);
  const heard = new Set(heardIn(team).map((x) => x.seq));
  const stored = await node.history('ann', team.id, 2);
  assert.deepEqual([stored.at(-1).message_seq, stored.filter((x) => !heard.has(x.message_seq))],
    [count, []]);
  assert.deepEqual(heardIn(team).map((x) => x.text).filter((x) => own.includes(x)), own);

  const fresh = await online(t, node.url, 'ben');
  let views;
  await becomes(async () => {
    // A device cannot open a group that the user has left, until it has caught up and drops it.
    views = await Promise.all([ben, tab, fresh].map((x, i) =>
      viewOf(x).catch((error) => `device ${i}: ${error}`)));
    return new Set(views.map((x) => JSON.stringify(x))).size;
  }, 1).catch((cause) => {
    assert.deepEqual(views, [views[2], views[2], views[2]]);
    throw cause;
  });
});
