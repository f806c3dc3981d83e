// The libraries and a real cluster together: a write that waits in a frozen node undoes no later
// call. late_writes.test.mjs and api/write_deadline.test.mjs test each side alone.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { request } from 'node:http';
import { it } from 'node:test';

import { Cluster } from '../support/cluster.mjs';
import { within } from '../support/deadline.mjs';
import { libraries } from '../support/libraries.mjs';
import { LossyProxy } from '../support/lossy_proxy.mjs';

/**
 * Opens a library whose first `groups.add` stays in the socket of `frozen`. Its other requests go to
 * `running`. `responses` gets a promise for the response of the frozen node.
 */
async function openBeside(t, library, { frozen, running, responses }) {
  const proxy = await LossyProxy.start(t, running.http);
  proxy.rule = async ({ path, headers, text }) => {
    if (path !== '/channel/subscriber_add' || proxy.count(path) > 1)
      return undefined;
    const sent = request(`http://${frozen.http}${path}`, { method: 'POST', headers, agent: false });
    responses.push(once(sent, 'response').then(([x]) => x.toArray()));
    await once(sent.end(text), 'finish');
    return [504, 'Gateway Timeout'];
  };
  return library.open([proxy.url, proxy.url], { token: running.token, timeoutMs: 120_000 });
}

it('a removed member stays removed when a frozen node continues with the earlier addition', async (t) => {
  const cluster = await Cluster.start('--cluster.groups=1');
  t.after(() => cluster.discard());
  t.after(() => libraries.forEach((x) => x.close()));
  // An election would use up the time in which the addition can write.
  const led = await Promise.all(cluster.nodes.map((x) => x.metric('jindou_raft_groups_led')));
  const [frozen, running] = cluster.nodes.filter((_, i) => !led[i]);
  const responses = [];
  const groups = await Promise.all(libraries.map(async (library) => {
    const chat = await openBeside(t, library, { frozen, running, responses });
    await running.must('/channel', { channel_id: library.name, channel_type: 2, subscribers: ['ann'] });
    return { chat, id: library.name };
  }));

  await frozen.freeze();
  await Promise.all(groups.map(async ({ chat, id }) => {
    await chat.groups.add(id, ['eve']);
    await chat.groups.remove(id, ['eve']);
  }));
  frozen.child.kill('SIGCONT');
  assert.equal((await within(Promise.all(responses), 'the late responses')).length, libraries.length);
  for (const { chat, id } of groups)
    assert.deepEqual((await chat.groups.get(id)).members, ['ann'], id);
});
