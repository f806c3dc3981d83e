// Tests that the adapter goes on at another node when its node is killed.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import {
  becomes, chatOptions, numbered, online, say, textsOf,
} from '../support/adapter.mjs';
import { Cluster, freeAddresses } from '../support/cluster.mjs';
import { eventually } from '../support/node_process.mjs';
import { settleChats } from '../support/settle_chats.mjs';

it('loses, doubles and reorders nothing when a node of three is killed', async (t) => {
  const cluster = await Cluster.plan();
  const addresses = await freeAddresses(3);
  cluster.nodes.forEach((x, i) => x.more.push(...chatOptions(addresses[i])));
  t.after(() => cluster.discard());
  await cluster.run();
  const urls = addresses.map((x) => `http://${x}`);
  const [ann, ben] = await Promise.all(
    [online(t, urls, 'ann'), online(t, [urls[1], urls[2]], 'ben')]);
  const team = await ann.createGroup('Team', ['ben']);
  const doomed = await say(ben, team, 'to be recalled');
  // If `open` came before the push, the message would count as history, and not be announced.
  await becomes(() => ann.heard.length, 1);
  await Promise.all([ann.open(team), ben.open(team)]);

  const texts = { ann: numbered('ann', 60), ben: numbered('ben', 60) };
  const killed = new Promise((done) => {
    const hers = () => cluster.nodes.find((x) => ann.sdk.config.addr === `ws://${x.ws}`);
    ann.on('message', (x) => x.text === 'ann10' && done(hers().kill()));
  });
  texts.ann.forEach((x) => ann.send(team, x));
  texts.ben.forEach((x) => ben.send(team, x));
  await killed;
  await eventually(() => ben.recall(doomed).then(() => true, (x) => assert.ok(x.temporary, x)),
    'the recall', 90_000);

  await becomes(() => [ann.heard.length, ben.heard.length], [121, 121], 90_000);
  await settleChats(cluster, [ann, ben]);
  const stored = (await cluster.nodes.find((x) => x.running).history('ann', team.id, 2))
    .map((x) => JSON.parse(atob(x.payload)).content);
  for (const chat of [ann, ben]) {
    assert.deepEqual(stored.filter((x) => x.startsWith(chat.uid)), texts[chat.uid]);
    assert.deepEqual(textsOf(chat.heard).slice(1), stored);
    await becomes(() => textsOf(chat.timeline(team).messages), ['', ...stored]);
  }
  await becomes(() => ann.statuses.slice(-2), ['offline', 'online']);
});
