// Tests that the pushes of all providers show no marks of Markdown.
// Part of `make test`.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { BackEnd } from '../support/back_end.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { PushProviders } from '../support/push_providers.mjs';
import { peer, say, textPayload } from '../support/pushes.mjs';

let providers, back, node;

before(async () => {
  [providers, back] = await Promise.all([PushProviders.start(), BackEnd.start({ after: () => {} })]);
  node = await NodeProcess.start(...providers.options(undefined, { 'preview-on': true }), ...back.options,
    '--webhook.focus-events=msg.push');
});

after(async () => {
  await node?.discard();
  providers?.close();
  back?.down();
});

/** Gives a user a device of each provider, runs `send`, and checks the body of each push. */
async function shows(uid, send, expected) {
  const devices = ['webpush', 'apns', 'fcm'].map((x) => providers.device(x));
  for (const x of [...devices.map((one) => one.registration), { provider: 'webhook', token: uid }])
    await node.must('/push/register', { uid, ...x });
  await send();
  const posted = await eventually(() => back.taken('msg.push').find((x) => x.token === uid), 'msg.push');
  for (const { body } of [posted, ...await Promise.all(devices.map((x) => x.next()))])
    assert.equal(body, expected);
}

for (const [uid, more, expected] of [
  ['plain', {}, '# **Size**'],
  ['markdown', { format: 'markdown' }, 'Size'],
  ['typed', { format: 'markdown', typed: true }, '# Size'],
])
  it(`shows a ${uid} text`, () =>
    shows(uid, () => say(node, 'ann', peer(uid), '', { payload: textPayload('# **Size**', more) }), expected));

it('shows a stream as plain text', () => shows('stan', async () => {
  const about = { ...peer('stan'), from_uid: 'bot', client_msg_no: 'answer' };
  await say(node, 'bot', peer('stan'), '', { ...about, is_stream: 1 });
  await node.must('/message/event',
    { ...about, event_id: '1', event_type: 'stream.delta', payload: { kind: 'text', delta: '## It is **42**' } });
  await node.must('/message/event', { ...about, event_id: '2', event_type: 'stream.close' });
}, 'It is 42'));
