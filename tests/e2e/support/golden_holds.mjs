// Writes the data that feature level 5 has added, and reads it back, for the golden data.
import { setTimeout as sleep } from 'node:timers/promises';

import { unusedBucket } from './bucket.mjs';
import { ClientApi, clientApiOn } from './client_api.mjs';
import { eventually } from './node_process.mjs';

/** Both functions need these options. Other golden data has plain texts, and no bucket is called. */
export const holdOptions = [clientApiOn, '--client-api.groups-on=true', '--auth.strict-payloads=false',
  ...unusedBucket];

const usersOf = (owner) => ['ben', 'zed'].map((x) => `${owner}-${x}`);

/** `owner` begins the names of all users. It also needs `publicOptions`. */
export async function useHolds(node, owner) {
  const [ben, zed] = usersOf(owner);
  await node.addUsers(owner);
  const client = new ClientApi(node, owner);
  const { channel_id } = await client.ok('/channel/create',
    { request_id: 'park', subscribers: [ben, zed] });
  const group = { channel_id, channel_type: 2 };
  const sendFile = async () => {
    const { key } = await client.ok('/file/upload',
      { ...group, size: 5, content_type: 'image/png', tracked: 1 });
    await node.must('/message/send',
      { ...group, from_uid: owner, payload: btoa(JSON.stringify({ type: 2, url: key })) });
    return key;
  };
  await sendFile();
  await node.must('/file/delete', { key: await sendFile() });

  await client.ok('/channel/settings', { ...group, open: 1 });
  await client.ok('/channel/subscriber_remove', { ...group, subscribers: [zed] });
  await node.must('/report/create', { login_uid: ben, channel_id: zed, channel_type: 1, reason: 'spam' });
  await node.post('/user/erase', { uid: zed, keep_ban: 1, keep_reports: 1 });
  await eventually(async () => (await node.must('/user/erase_status', { uid: zed })).state === 'done'
    || sleep(200, false), 'the erasure', 120_000);
  await node.addUsers(zed);

  await node.must('/user/privacy', { uid: ben, only_contacts_add: 1 });
  await node.must('/push/register', { uid: ben, provider: 'fcm', token: `${ben}-phone`, format: 'expo' });
}

/** Reads the data of `useHolds` that does not expire. */
export async function readHolds(node, owner) {
  const [ben, zed] = usersOf(owner);
  const [{ channel_id }] = await node.must('/conversation/sync', { uid: ben, msg_count: 1 });
  const group = { channel_id, channel_type: 2 };
  const keys = (await node.history(ben, channel_id, 2)).map((x) => JSON.parse(atob(x.payload)).url);
  const { files } = await node.must('/file/link', { ...group, keys });
  return {
    held: keys.map((key) => files.some((x) => x.key === key)),
    rejoin: await new ClientApi(node, zed).outcome('/channel/join', group),
    onlyContactsAdd: (await node.must('/user/privacy', { uid: ben })).only_contacts_add,
  };
}
