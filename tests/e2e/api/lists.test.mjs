// Tests changes of long member lists. After a successful response, the whole
// change must be visible, even after a crash.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { eventually, NodeProcess } from '../support/node_process.mjs';

const groups = Array.from({ length: 6 }, (_, i) => `crew${i}`);
const members = (group) =>
  Array.from({ length: 4_000 }, (_, i) => `${group}-${i}`);

/** Returns the HTTP status, "late" after the call's deadline, or 0 if the node died first. */
const status = (call) => call.then(({ status: code, body }) =>
  (code === 400 && ['unknown', 'unavailable'].includes(body.msg) ? 'late' : code), () => 0);

const join = (node, group) => status(node.post('/channel',
  { channel_id: group, channel_type: 2, subscribers: members(group) }));
const leave = (node, group) => status(node.post('/channel/subscriber_remove',
  { channel_id: group, channel_type: 2, subscribers: members(group) }));

/** Samples 20 members and returns how many have the group as a conversation. */
async function chats(node, group) {
  let found = 0;
  for (const uid of members(group).filter((_, i) => i % 200 === 199)) {
    const all = await node.must('/conversation/channels', { uid });
    found += all.some((x) => x.channel_id === group) ? 1 : 0;
  }
  return found;
}

/**
 * Starts a change of every group, kills the node after the first response, and
 * restarts it. Returns the HTTP status of each change.
 */
async function changeAndKill(node, change) {
  // On a slow node, the first attempts can exceed their deadline.
  const attempt = async (group, left) => {
    const answer = await change(node, group);
    return answer === 'late' && left > 0 ? attempt(group, left - 1) : answer;
  };
  const calls = groups.map((group) => attempt(group, 5));
  await Promise.race(calls);
  await node.kill();
  const answers = await Promise.all(calls);
  assert.ok(answers.includes(200) && answers.every((x) => [200, 'late', 0].includes(x)),
    `answers ${answers}`);
  await node.run();
  return answers;
}

/** Repeats a change as a back end would, but only while it is late. */
async function complete(change, node, group) {
  let answer;
  await eventually(async () => (answer = await change(node, group)) !== 'late', `the change of ${group}`);
  assert.equal(answer, 200);
}

test('an acknowledged list change is complete after a kill', async () => {
  const node = await NodeProcess.start();
  try {
    const joined = await changeAndKill(node, join);
    for (const [i, group] of groups.entries()) {
      if (joined[i] !== 200)
        await complete(join, node, group);
      assert.equal(await chats(node, group), 20, `${group}: ${joined[i]}`);
    }
    const left = await changeAndKill(node, leave);
    for (const [i, group] of groups.entries()) {
      if (left[i] !== 200)
        await complete(leave, node, group);
      assert.equal(await chats(node, group), 0, `${group}: ${left[i]}`);
    }
  } finally {
    await node.discard();
  }
});

test('a kill during a list change left members without the group', async () => {
  const node = await NodeProcess.start();
  const isMember = async (group) => (await node.post('/channel/members',
    { channel_id: group, channel_type: 2, limit: 1 })).body.members?.length > 0;
  try {
    // The conversations take much longer than the list, so the kill usually
    // comes between the two steps.
    const calls = groups.map((group) => join(node, group));
    await eventually(() => isMember(groups[0]), 'the first members', 60_000);
    await node.kill();
    await Promise.all(calls);
    await node.run();
    for (const group of groups) {
      const wanted = await isMember(group) ? 20 : 0;
      await eventually(async () => await chats(node, group) === wanted,
        `${wanted} lists with ${group}`, 120_000);
    }
  } finally {
    await node.discard();
  }
});
