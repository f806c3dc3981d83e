// Runs the rules of feature level 11 that end or delete something. They leave little to read in a store,
// so only the digests of a replayed log show a change of them.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

import { group, words } from '../e2e/support/api.mjs';
import { ClientApi } from '../e2e/support/client_api.mjs';
import { beginAnswer } from '../e2e/support/golden_answers.mjs';
import { payloadOf } from '../e2e/support/golden_desk.mjs';
import { eventually } from '../e2e/support/node_process.mjs';
import { say } from '../e2e/support/pushes.mjs';
import { text } from '../e2e/support/raw_chat.mjs';

const [admin, member, voter, asker] = ['admin', 'member', 'voter', 'asker'].map((x) => `yew:${x}`);
const [club, talk, bots] = ['club', 'talk', 'bots'].map((x) => group(`yew:${x}`));

async function endTokens(node, uid) {
  const give = (device_id, device_flag) => node.must('/user/token', { uid, device_id, device_flag, token: device_id });
  const register = (device_id) => node.must('/push/register', { uid, provider: 'fcm', token: 'yew-phone', device_id });
  await give('phone', 0);
  await give('browser', 1);
  await register('other');
  await register('phone');
  for (const which of [{ device_id: 'phone' }, { device_flag: 1 }, { device_flag: -1 }])
    await node.must('/user/device_quit', { uid, ...which });
}

async function endSanctions(node) {
  const { channel_id } = await node.must('/channel/create', { login_uid: admin, request_id: 'own', subscribers: [member] });
  for (const silenced of [1, 0])
    await node.must('/channel/silence', { ...group(channel_id), member_uid: member, silenced });
  await node.must('/channel/bar', { ...club, member_uid: member, barred: 1 });
  await node.must('/channel/subscriber_add', { ...club, subscribers: [member] });
  await node.must('/channel/bar', { ...club, member_uid: member, barred: 0 });
}

/** The link of an administrator must not return with the role. */
async function endLink(node) {
  const client = new ClientApi(node, admin);
  const { token } = await client.ok('/channel/invite_add', { ...club, needs_approval: 1 });
  await node.must('/invite/join', { token, login_uid: asker });
  await client.ok('/channel/request_answer', { ...club, member_uid: asker, approved: 0 });
  for (const role of [0, 2])
    await node.must('/channel/role', { ...club, member_uid: admin, role });
  assert.deepEqual((await node.must('/channel/invites', club)).invites, []);
}

/** The import lowers the read position, which must not bring the unread mark back. */
async function endMarks(node) {
  const chat = { uid: member, ...talk };
  await say(node, admin, talk, 'first');
  await node.must('/conversation/settings', { ...chat, marked_unread: 1 });
  await say(node, admin, talk, 'second');
  await node.must('/message/readed', { uid: member, channels: [{ ...talk, read_seq: 2 }] });
  await node.must('/import/conversations', { conversations: [{ ...chat, readed_to_msg_seq: 1 }] });
  await node.must('/conversations/activate', chat);
  await node.must('/conversations/delete', chat);
}

/** The erasures meet a vote in a closed poll, an expired message and a declined request. */
async function eraseUsers(node) {
  const poll = await say(node, admin, talk, '', { payload: payloadOf({ ...text('When?'), poll: { options: ['Now', 'Never'] } }) });
  await new ClientApi(node, voter).ok('/poll/vote', { ...poll, options: [1] });
  await node.must('/poll/close', poll);
  await say(node, voter, talk, 'brief', { expire: 1 });
  await sleep(2_000);
  await node.erase(voter);
  await node.erase(asker);
  await node.erase(asker, { keep_ban: 0 });
}

/** With this option, the erasure finds the expired message before retention does. */
export const slowRetention = '--retention.interval=1h';

/** It needs the client API, `publicOptions` and `slowRetention`. */
export async function endRights(node) {
  await node.addUsers(admin, member, voter, asker);
  await node.must('/channel/set', { ...club, admins: [admin], admins_change_members: 1, public_read: 1 });
  await node.must('/channel/set', { ...talk, members: [admin, member, voter] });
  await endTokens(node, member);
  await endSanctions(node);
  await endLink(node);
  await endMarks(node);
  await eraseUsers(node);
}

export const quickTimeouts = ['--channel.stream-timeout=2s', '--retention.interval=200ms'];

/** An answer is renewed, times out, and is removed. It needs `quickTimeouts`. */
export async function endAnswer(node) {
  const history = () => node.history('', bots.channel_id, bots.channel_type);
  const event = await beginAnswer(node, bots, 'silent');
  // Only an event after a twentieth of the timeout renews the answer.
  await sleep(200);
  await event('1', 'delta', words('half'));
  await event('2', 'snapshot', { kind: 'step', title: 'Searching', state: 'running' }, 'step:a');
  await eventually(async () => (await history())[0].error === 'timeout', 'the timeout');
  await node.must('/channel/purge', bots);
}
