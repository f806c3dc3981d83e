// Writes what feature level 11 stores for the devices and the list of chats of a user, and reads it back,
// for the golden data. All ids begin with a tenant, and no read returns it.
import { group } from './api.mjs';
import { Client } from './client5.mjs';
import { eventually, retryIfLate } from './eventually.mjs';
import { exportedRecords } from './export.mjs';
import { pick } from './golden_social.mjs';
import { say } from './pushes.mjs';

const userOf = (tenant) => `${tenant}:dora`;
const groupsOf = (tenant) => ['a', 'b', 'c', 'd'].map((x) => group(`${tenant}:list-${x}`));
const command = { header: { sync_once: 1 } };

/** The phone has its own token, and the tablet is logged out. Other devices use the shared token. */
async function useTokens(node, uid) {
  await node.addUsers(uid);
  for (const device_id of ['phone', 'tablet'])
    await node.must('/user/token', { uid, device_id, token: `${device_id}-token`, device_flag: 1, device_level: 0 });
  await node.must('/user/device_quit', { uid, device_id: 'tablet', device_flag: 1, reason: 'lost', reason_code: 131 });
}

/** The list begins with C and B. The activation of D ends with the membership. */
async function useActivations(node, uid, groups) {
  const [, b, c, d] = groups;
  for (const chat of groups) {
    await node.must('/channel/subscriber_add', { ...chat, subscribers: [uid] });
    await say(node, uid, chat, 'hello');
  }
  for (const chat of [c, b, c, d])
    await node.must('/conversations/activate', { uid, ...chat });
  await node.must('/channel/subscriber_remove', { ...d, subscribers: [uid] });
}

/** The user gets only the last command of A, and none of B. */
async function useBindings(node, uid, [a, b]) {
  for (const chat of [a, b]) {
    await node.must('/message/cmd/unbind', { uid, ...chat });
    await say(node, '', chat, 'unbound', command);
  }
  await node.must('/message/cmd/bind', { uid, ...a });
  await say(node, '', a, 'bound', command);
}

export async function useDevices(node, tenant) {
  await useTokens(node, userOf(tenant));
  await useActivations(node, userOf(tenant), groupsOf(tenant));
  await useBindings(node, userOf(tenant), groupsOf(tenant));
}

/** It follows `useDevices`, and needs `publicOptions`. */
export const usePushDevice = (node, tenant) => node.must('/push/register',
  { uid: userOf(tenant), provider: 'fcm', token: `${tenant}-phone`, device_flag: 1, device_id: 'phone' });

const loginReasonOf = (node, uid, token, deviceId) => retryIfLate(2_000, async () => {
  const client = new Client(uid, token, { deviceId, deviceFlag: 1 });
  try {
    return (await client.login(node.tcp)).reason;
  } finally {
    client.close();
  }
});

/** Reads the data of `useDevices`. */
export async function readDevices(node, tenant) {
  const uid = userOf(tenant);
  const nameOf = (x) => x.channel_id.replace(`${tenant}:`, '');
  const records = await exportedRecords(node, uid);
  const exported = (type) => records.filter((x) => x.type === type);
  const { conversations } = await node.must('/conversation/list', { uid });
  const logins = [];
  for (const [token, device] of [['phone', 'phone'], [uid, 'phone'], ['tablet', 'tablet'], [uid, 'tablet'], [uid, 'laptop']])
    logins.push(await loginReasonOf(node, uid, `${token}-token`, device));
  return {
    logins,
    devices: pick([...exported('device_token'), ...exported('revoked_device')], 'type', 'device_flag', 'device_id'),
    chats: conversations.map((x) => [nameOf(x), x.active_at > 0]),
    activations: ['activation', 'activation_order'].map((type) => exported(type).map(nameOf)),
    bindings: exported('command_binding').map((x) => [nameOf(x), x.after_seq]),
    commands: (await node.must('/message/sync', { uid })).map((x) => JSON.parse(atob(x.payload)).content),
  };
}

/** A registration expires after 270 days. So this waits until each one that is left has its device. */
export const checkPushDevice = (node, tenant) => eventually(async () => {
  const records = await exportedRecords(node, userOf(tenant));
  return records.filter((x) => x.type === 'push_registration').length
    === records.filter((x) => x.type === 'push_device' && x.device_id === 'phone').length;
}, 'the device of the push registration');
