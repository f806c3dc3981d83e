// Writes the data that feature level 4 has added, and reads it back. The golden
// data and the upgrade test use these functions.
import { exportedRecords } from './export.mjs';

/** Returns the options that `usePublic` needs. `providers` are started `PushProviders`. */
export const publicOptions = (providers) => ['--moderation.on=true', ...providers.options(['fcm'])];

/** `owner` begins the names of all users. */
export async function usePublic(node, owner) {
  const [ben, eve, max] = ['ben', 'eve', 'max'].map((x) => `${owner}-${x}`);
  const { channel_id } = await node.must('/channel/create',
    { login_uid: owner, request_id: 'open', subscribers: [ben, eve, max] });
  const group = { channel_id, channel_type: 2 };
  const { data } = await node.must('/message/send',
    { ...group, from_uid: eve, payload: btoa('{"type":1,"content":"buy watches"}') });
  const report = async (login_uid, note) => (await node.must('/report/create',
    { ...group, login_uid, message_id: data.message_idstr, reason: 'spam', note })).report_id;
  await report(ben, 'again');
  await node.must('/report/resolve', { report_ids: [await report(owner, 'spam')], note: 'warned' });
  await node.must('/channel/settings', { ...group, open: 1 });
  await node.must('/channel/silence', { ...group, member_uid: eve, silenced: 1 });
  await node.must('/channel/subscriber_remove', { ...group, subscribers: [max] });
  await node.must('/user/block', { uid: ben, target_uid: eve, blocked: 1 });
  await node.must('/user/block_group', { uid: max, ...group, blocked: 1 });
  await node.must('/user/privacy', { uid: ben, hide_read_marks: 1 });
  await node.must('/push/register', { uid: ben, provider: 'fcm', token: `${ben}-phone` });
}

async function exportedOf(node, uid, ...types) {
  return (await exportedRecords(node, uid)).filter((x) => types.length === 0 || types.includes(x.type));
}

/** Reads the data of `usePublic` that does not expire. It needs no options. */
export async function readPublic(node, owner) {
  const [ben, max] = ['ben', 'max'].map((x) => `${owner}-${x}`);
  const [{ channel_id }] = await node.must('/conversation/sync', { uid: ben, msg_count: 1 });
  const group = { channel_id, channel_type: 2 };
  const { members } = await node.must('/channel/members', group);
  return {
    open: (await node.must('/channel/get', { channels: [group] })).channels[0].open,
    silenced: members.filter((x) => x.silenced).map((x) => x.uid),
    blocks: (await exportedOf(node, ben)).filter((x) => Object.values(x).includes(`${owner}-eve`)),
    rows: [...await exportedOf(node, ben, 'privacy'),
      ...await exportedOf(node, max, 'blocked_group', 'removed_member')],
  };
}

/** Reads the reports and the push registration of `usePublic`, which expire after some months. */
export async function readExpiring(node, owner) {
  const reports = [];
  for (const state of ['open', 'closed'])
    for (const x of (await node.must('/report/list', { state })).reports)
      if (x.target_id === `${owner}-eve`)
        reports.push(await node.must('/report/get', { report_id: x.report_id }));
  return { reports, devices: await exportedOf(node, `${owner}-ben`, 'push_registration') };
}
