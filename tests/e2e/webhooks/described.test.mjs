// Compares the webhooks of a node and the payloads of @jindou/client with the OpenAPI description.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { description } from '../../../scripts/docs/api-reference.mjs';
import { chatNode, person } from '../support/adapter.mjs';
import { plain } from '../support/api.mjs';
import { BackEnd } from '../support/back_end.mjs';
import { online } from '../support/js_client.mjs';
import { eventually } from '../support/node_process.mjs';
import { checkStandardPayload, checkWebhook } from '../support/webhook_schemas.mjs';

const events = Object.keys(description['x-webhooks']);
const picture = Buffer.from('R0lGODlhAQABAAAAACH5BAEKAAEALAAAAAABAAEAAAICTAEAOw==', 'base64');

/** Returns each value below `x`, and `x` itself. */
const valuesIn = (x) => [x, ...(typeof x === 'object' && x !== null ? Object.values(x).flatMap(valuesIn) : [])];

/** Returns the names of the schemas to which `x` refers. */
const namesIn = (x) => valuesIn(x).flatMap((y) => /^#\/components\/schemas\/(.*)/.exec(y?.$ref)?.[1] ?? []);

it('names the body of each webhook, and each object in it', () => {
  const { schemas } = description.components;
  const bodies = valuesIn(description['x-webhooks']).flatMap((x) => x?.['application/json']?.schema ?? []);
  assert.equal(bodies.length, events.length + 2, 'both forms of the veto also have a response');
  for (const body of bodies)
    assert.deepEqual(Object.keys(body), ['$ref']);
  // The loop also visits the names that it adds.
  const names = new Set([...namesIn(bodies), 'StandardPayload']);
  for (const name of names) {
    const parts = [schemas[name], ...schemas[name].allOf ?? []];
    const nameless = valuesIn(schemas[name]).filter((x) => x?.type === 'object' && x.properties && !parts.includes(x));
    assert.deepEqual(nameless, [], name);
    namesIn(schemas[name]).forEach((x) => names.add(x));
  }
});

it('has no schema that a generator drops because nothing refers to it', () => {
  const { paths, components: { responses, schemas } } = description;
  const used = new Set(namesIn([paths, responses, schemas]));
  assert.deepEqual(Object.keys(schemas).filter((x) => !used.has(x)), []);
});

it('sends each webhook and each standard payload as described', async (t) => {
  const back = await BackEnd.start(t);
  back.answer = ({ event, body }) => (event === 'msg.veto' ? body.map(() => true) : { allow: true });
  const node = await chatNode(...back.options, `--webhook.veto-addr=${back.url}`,
    `--webhook.before-send-addr=${back.url}`, '--webhook.before-send-timeout=4s',
    `--webhook.focus-events=${events.filter((x) => !['msg.veto', 'msg.before_send'].includes(x))}`, '--webhook.unread-delay=1s',
    '--moderation.on=true', '--client-api.groups-on=true', '--client-api.group-lines-on=true',
    '--files.dir=files', '--storage.free-bytes-min=0');
  t.after(() => node.discard());
  const ann = await online(t, node.url, 'ann');
  const ben = person('ben');
  await node.must('/push/register', { uid: 'ben', provider: 'webhook', token: 'T' });
  const { channel_id } = await node.must('/channel/create',
    { login_uid: 'ann', request_id: 'r', subscribers: ['ben'] });
  const team = { channel_id, channel_type: 2 };
  await node.must('/channel/role', { ...team, member_uid: 'ben', role: 2 });
  await node.must('/conversation/settings', { ...team, uid: 'ben', mute: true });

  await ann.open(ben);
  ann.send({ id: channel_id, type: 2 }, 'hello', { mention: { uids: ['ben'] } });
  ann.send(ben, 'first');
  const first = await eventually(() => ann.heard.find((x) => x.text === 'first'), 'the message');
  ann.send(ben, 'second', { replyTo: first });
  await ann.sendFile(ben, { bytes: picture, type: 'image/gif', name: 'a.gif' });
  await ann.sendFile(ben, { bytes: Buffer.from('text'), type: 'text/plain', name: 'a.txt' });
  ann.sendTyping(ben);
  await node.must('/message/send', { ...team,
    payload: { type: 1200, content: 'Lunch?', buttons: [{ id: 'yes', label: 'Yes' }] } });
  const { data: poll } = await node.must('/message/send', { ...team, from_uid: 'ann',
    payload: { type: 1, content: 'When?', poll: { options: ['Now', 'Later'] } } });
  await node.must('/poll/close', { ...team, message_id: poll.message_idstr });
  await node.must('/message/send', { ...team, from_uid: 'ann', is_stream: 1, client_msg_no: 'answer',
    payload: { type: 1, content: '' } });
  await node.must('/message/event', { ...team, client_msg_no: 'answer', event_id: 'e', event_type: 'stream.error',
    payload: { error: 'late' } });
  await ann.edit(first, 'changed');
  await eventually(() => back.of('msg.edited').length, 'msg.edited');
  await node.must('/report/create', { login_uid: 'ben', channel_id: 'ann', channel_type: 1,
    message_id: first.id, reason: 'spam' });
  await ann.recall(first);
  await eventually(() => events.every((x) => back.of(x).length > 0), `one each of ${events}`);

  const standard = () => new Set(['msg.notify', 'msg.veto'].flatMap((x) => back.taken(x))
    .map((x) => checkStandardPayload(JSON.parse(plain(x.payload)))));
  const { oneOf } = description.components.schemas.StandardPayload;
  await eventually(() => standard().size === oneOf.length, 'each standard payload');
  await eventually(() => back.taken('channel.changed').some((x) => x.role === 2), 'the new role');
  for (const { event, body } of back.requests)
    checkWebhook(event, body);
});
