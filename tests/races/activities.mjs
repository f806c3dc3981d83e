// What users, back ends and operators do beside the chat load. Each activity is repeated until
// the load ends, and reaches code that the load does not.
import { randomUUID } from 'node:crypto';

import { base64 } from '../e2e/support/api.mjs';
import { send, team, upload } from '../e2e/support/file_nodes.mjs';
import { httpCall } from '../e2e/support/http_call.mjs';
import { signJwt } from '../e2e/support/jwt.mjs';
import { cardWith, pressOf } from '../e2e/support/raw_chat.mjs';
import { run, toNode } from '../e2e/support/shell.mjs';

const shellLines = ['overview', 'node', 'services --node all', 'chart', 'pools', 'ps', 'top channel',
  'connections', 'slow', 'show user:u1', 'show log-writer', 'queue channel:team/2', 'find ann',
  'history team/2', 'why team/2 1 ben', 'tap channel:team/2 --for 1s', 'users', 'user ann devices',
  'events', 'rejections', 'channels', 'names ann', 'receipts team/2', 'presence team/2 ann', 'files',
  'files top', 'nodes', 'links', 'raft', 'member list', 'config', 'reports', 'webhooks', 'backups',
  'backups list', 'search', 'recent warnings', 'recent actions', 'push test away', 'kick user:ann',
  'hold channel:team/2 --for 1s', 'release channel:team/2', 'log level actors=info --for 1s'];

const say = (node, from_uid, content, more = {}) => node.must('/message/send', { ...team, from_uid,
  header: { red_dot: 1 }, payload: base64(JSON.stringify({ type: 1, content })), ...more });

async function asUser(node, { jwt }, uid, path, body) {
  const { status, text } = await httpCall(node.clientApi, path, { body: JSON.stringify(body),
    headers: { authorization: `Bearer ${signJwt(jwt.secret, { sub: uid })}` } });
  if (status !== 200)
    throw new Error(`${path}: ${status} ${text}`);
}

/** Makes the users and the group of the activities. `away` has a device at each push provider. */
export async function prepareActivities({ nodes: [node], providers, backEnd }) {
  // Some webhooks fail, so that the feeds retry.
  backEnd.answer = ({ event, body }) => {
    if (event === 'msg.veto')
      return body.map(() => true);
    return backEnd.requests.length % 50 === 0 ? 500 : 200;
  };
  await node.addUsers('ann', 'ben', 'away');
  await node.must('/channel', { ...team, subscribers: ['ann', 'ben', 'away'] });
  for (const provider of ['webpush', 'apns', 'fcm'])
    await node.must('/push/register', { uid: 'away', ...providers.device(provider).registration });
}

/** @type {Record<string, (node: any, product: any) => Promise<unknown>>} */
export const activities = {
  async shell(node) {
    const line = shellLines.shift();
    shellLines.push(line);
    const { code, err } = await run([...toNode(node), '--json', '-e', line]);
    if (code === 2)
      throw new Error(`${line}: ${err}`);
  },
  metrics: (node) => node.metrics(),
  reload(node) {
    // The signal would end a process that has only just been started.
    if (node.banner)
      node.child.kill('SIGHUP');
    return node.post('/user/onlinestatus', ['u1', 'ann']);
  },
  async editsAndSearch(node, product) {
    const { data } = await say(node, 'ann', 'a needle');
    await asUser(node, product, 'ben', '/message/search', { payload: { content: 'needle' } });
    await node.must('/message/update', { ...team, message_id: data.message_idstr, expected_version: '0',
      expected_content_epoch: '0', request_id: randomUUID(), payload: base64('{"type":1,"content":"a pin"}') });
    await say(node, 'ann', 'gone soon', { expire: 1 });
    await say(node, 'ann', 'not stored', { header: { no_persist: 1 } });
  },
  async streams(node) {
    const stream = { ...team, from_uid: 'ann', client_msg_no: randomUUID() };
    await say(node, 'ann', 'a stream', { ...stream, is_stream: 1 });
    for (const type of ['stream.delta', 'stream.finish'])
      await node.must('/message/event', { ...stream, event_id: randomUUID(), event_type: type,
        payload: { kind: 'text', delta: 'more' } });
    await node.must('/conversation/sync', { uid: 'ben', msg_count: 5 });
  },
  async teamInbox(node, product) {
    const ticket = { channel_id: randomUUID(), channel_type: 2 };
    const change = (call, body) => node.must(`/channel/${call}`, { ...ticket, ...body });
    // With more than ten members, the press is quiet.
    await change('subscriber_add', { subscribers: ['ann', ...Array.from({ length: 10 }, (_, i) => `voter${i}`)] });
    await change('observer_add', { observers: ['ben', 'away'] });
    await change('notes_set', { uids: ['ben', 'away'] });
    const { data } = await say(node, 'ann', '', { ...ticket, payload: base64(JSON.stringify(cardWith('yes'))) });
    await change('settings', { labels: ['waiting'], alert_observers: 1 });
    await say(node, 'voter0', '',
      { ...ticket, payload: base64(JSON.stringify(pressOf({ id: data.message_idstr, seq: 1 }, 'yes'))) });
    const { channels } = await node.must('/channel/get', { channels: [ticket] });
    await say(node, 'ben', 'a note', { channel_id: channels[0].notes_group });
    await asUser(node, product, 'ben', '/conversation/counts', { sets: [['waiting'], []] });
    await change('subscriber_add', { subscribers: ['away'], unread: 1 });
    await change('settings', { alert_observers: 0 });
  },
  async reports(node) {
    const uid = randomUUID();
    await node.addUsers(uid);
    await node.must('/report/create', { login_uid: uid, channel_id: 'ann', channel_type: 1, reason: 'spam' });
    await node.must('/report/dismiss', { reporter_uid: uid });
  },
  async files(node) {
    const key = await upload(node, 'ann', 'x'.repeat(200_000));
    const { data } = await send(node, 'ann', key);
    const { files } = await node.must('/file/link', { ...team, login_uid: 'ben', keys: [key] });
    await (await fetch(files[0].url)).arrayBuffer();
    await node.must('/message/delete', { ...team, message_ids: [data.message_idstr] });
  },
  async erasure(node) {
    const uid = randomUUID();
    await node.addUsers(uid);
    await node.must('/channel/subscriber_add', { ...team, subscribers: [uid] });
    const client = await node.login(uid);
    await client.send('hello', 'ben');
    await say(node, uid, 'hello');
    await node.must('/user/export', { uid });
    await node.erase(uid);
    client.close();
  },
};
