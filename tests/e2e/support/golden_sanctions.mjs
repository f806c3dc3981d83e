// Writes the sanctions of feature level 11, and reads them back, for the golden data. All ids begin with
// a tenant, and no read returns it.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

import { group } from './api.mjs';
import { ClientApi } from './client_api.mjs';
import { eventually } from './eventually.mjs';
import { exportedRecords } from './export.mjs';
import { httpCall } from './http_call.mjs';
import { peer, say } from './pushes.mjs';

const usersOf = (tenant) => ['boss', 'walt', 'tom', 'tina', 'sid', 'sue', 'gone'].map((x) => `${tenant}:${x}`);
const groupsOf = (tenant) => ['stage', 'board', 'plain'].map((x) => group(`${tenant}:${x}`));

/** The back end bars Tom, and the administrator bars Tina. Walt writes without being a member. */
async function useBars(node, [boss, walt, tom, tina], stage) {
  await node.must('/channel/set', { ...stage, admins: [boss] });
  await node.must('/channel/settings', { ...stage, public_read: 1, public_write: 1 });
  await node.must('/channel/bar', { ...stage, member_uid: tom, barred: 1 });
  await new ClientApi(node, boss).ok('/channel/bar', { ...stage, member_uid: tina, barred: 1 });
  await say(node, walt, stage, 'I only watch');
}

/** The back end silences Sid, and the owner silences Sue. The id of a user group is not known before. */
async function useSilences(node, [boss, , , , sid, sue]) {
  const { channel_id } = await node.must('/channel/create', { login_uid: boss, request_id: 'own', subscribers: [sid, sue] });
  const own = group(channel_id);
  await say(node, sid, own, 'hello');
  await node.must('/channel/silence', { ...own, member_uid: sid, silenced: 1 });
  await new ClientApi(node, boss).ok('/channel/silence', { ...own, member_uid: sue, silenced: 1 });
}

/** The link of the administrator works only with the stored number of lifted bans. */
async function useLiftedBan(node, [boss], board) {
  await node.must('/channel/set', { ...board, admins: [boss], admins_change_members: 1 });
  for (const ban of [1, 0])
    await node.must('/channel/flags', { ...peer(boss), ban });
  await node.addUsers(boss);
  await new ClientApi(node, boss).ok('/channel/invite_add', { ...board, expires_in: 31_536_000 });
}

async function useSendBans(node, [, , tom], board) {
  await node.must('/user/send_ban', { uid: tom, send_ban: 1, expected_version: '0' });
  assert.equal((await node.post('/user/send_ban', { uid: tom, send_ban: 0, expected_version: '0' })).status, 409);
  for (const send_ban of [1, 0, 1])
    await node.must('/channel/send_ban', { ...board, send_ban });
}

/** It needs the client API, with `client-api.groups-on`. */
export async function useSanctions(node, tenant) {
  const users = usersOf(tenant);
  const [stage, board] = groupsOf(tenant);
  await node.addUsers(...users);
  await useBars(node, users, stage);
  await useSilences(node, users);
  await useLiftedBan(node, users, board);
  await useSendBans(node, users, board);
}

/** It follows `useSanctions`. An erased user keeps a bar, and a removal from a group without roles. */
export async function useKeptSanctions(node, tenant) {
  const [boss, , , , , , gone] = usersOf(tenant);
  const [stage, , plain] = groupsOf(tenant);
  await node.must('/channel/bar', { ...stage, member_uid: gone, barred: 1 });
  await node.must('/channel/subscriber_add', { ...plain, subscribers: [boss, gone] });
  await node.must('/channel/subscriber_remove', { ...plain, subscribers: [gone] });
  // A removal in the millisecond in which the erasure starts counts as its own.
  await sleep(5);
  await node.erase(gone);
  await eventually(async () => (await node.must('/user/erase_status', { uid: gone })).state === 'done'
    || sleep(200, false), 'the erasure', 120_000);
  await node.addUsers(gone);
}

async function sendBanOf(node, path, subject) {
  const { text } = await httpCall(node.http, `${path}?${new URLSearchParams(subject)}`, { headers: { token: node.token } });
  const { data } = JSON.parse(text);
  return [data.send_ban, data.send_ban_version];
}

/** Reads the data of `useSanctions` without changing it. */
export async function readSanctions(node, tenant) {
  const [boss, walt, tom, , sid] = usersOf(tenant);
  const [stage, board] = groupsOf(tenant);
  const nameOf = (id) => id.replace(`${tenant}:`, '');
  const listsOf = async (chat, ...names) => {
    const lists = await node.must('/channel/bars', chat);
    return names.map((name) => lists[name].map(nameOf));
  };
  const [own] = await node.must('/conversation/sync', { uid: sid, msg_count: 1 });
  const ofBoss = await exportedRecords(node, boss);
  const { invites } = await node.must('/channel/invites', board);
  const nodeTimeMs = (await node.must('/conversation/list', { uid: boss })).coverage / 1e6;
  return {
    bars: await listsOf(stage, 'barred', 'barred_by_back_end'),
    silences: await listsOf(group(own.channel_id), 'silenced', 'silenced_by_back_end'),
    watched: (await exportedRecords(node, walt)).filter((x) => x.type === 'watcher_chat').map((x) => nameOf(x.channel_id)),
    liftedBans: ofBoss.filter((x) => x.type === 'lifted_bans').map((x) => x.count),
    // A link lasts for at most a year, but until then it must be listed.
    lostLinks: ofBoss.filter((x) => x.type === 'invite_link' && x.expires_at > nodeTimeMs).length - invites.length,
    sendBans: [await sendBanOf(node, '/user/send_ban', { uid: tom }), await sendBanOf(node, '/channel/send_ban', board)],
  };
}

/** Returns the status that each user gets for a link. The link is temporary, because a stored one would expire. */
async function previewsOf(node, chat, uids) {
  const { token } = await node.must('/channel/invite_add', chat);
  const all = await Promise.all(uids.map((login_uid) => node.post('/invite/preview', { token, login_uid })));
  await node.must('/channel/invite_remove', { ...chat, token });
  return all.map((x) => x.status);
}

/** Reads the data of `useKeptSanctions`. Walt has no sanction, and shows that the links work. */
export async function readKeptSanctions(node, tenant) {
  const [, walt, , , , , gone] = usersOf(tenant);
  const [stage, , plain] = groupsOf(tenant);
  return { bar: await previewsOf(node, stage, [gone, walt]), removal: await previewsOf(node, plain, [gone, walt]) };
}
