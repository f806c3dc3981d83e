// Runs the code of the page about cards, Stop, lines and threads against a real node.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { it } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

import { startNode } from '../../../sdk/server/build/testing.js';
import { BackEnd } from '../support/back_end.mjs';
import { codeBlock, codeBlocks } from '../support/documented_node.mjs';
import { patienceMs } from '../support/eventually.mjs';
import { all, nodeProgram as program, python, pythonEnv } from '../support/libraries.mjs';

const page = 'docs/back-end/cards-and-threads.md';

async function setUp(t, flags = []) {
  const node = await startNode({ program, flags: ['--cluster.groups=2', ...flags] });
  t.after(node.stop);
  await node.chat.groups.set('team');
  const printedBy = async (code, ...args) => (await promisify(execFile)(python, ['-c', `import json, sys, jindou
chat = jindou.Jindou("${node.managerUrl}", token="${node.managerToken}", webhook_secret="${node.webhookSecret}")
${code}`, ...args], { env: pythonEnv })).stdout;
  return { node, chat: node.chat, printedBy };
}

it('refunds once for the presses that the webhook reports', async (t) => {
  const backEnd = await BackEnd.start(t);
  const { node, chat, printedBy } = await setUp(t, backEnd.options);
  const code = codeBlock(page, 'def on_message');
  await printedBy(`${code}offer_refund("ann", 42)`);
  const [card] = await all(chat.history({ between: ['ann', 'shop'] }));
  const press = (choice, header) => chat.call('/message/send', { from_uid: 'ann', channel_id: 'shop', channel_type: 1,
    header, payload: { type: 1, choice, reply: { message_id: card.id, message_seq: card.seq } } });
  // The second command has the same sequence number as the first press.
  for (const x of [['no', { sync_once: 1 }], ['no', { sync_once: 1 }], ['yes'], ['no']])
    await press(...x);
  await node.waitForWebhooks();
  const requests = backEnd.of('msg.notify').map((x) => [x.text, x.headers, x.event]);

  const messages = (await Promise.all(requests.map((x) => chat.webhooks.parse(...x)))).flatMap((x) => x.messages);
  const choices = await Promise.all(messages.map((x) => chat.choice(x)));
  assert.deepEqual([messages.length, choices.filter(Boolean).map((x) => [x.button.id, x.first])], [5, [['yes', true], ['no', false]]]);
  assert.equal(await printedBy(`${code}
def refund(order, idempotency_key):
    print(order, idempotency_key)
for request in json.loads(sys.argv[1]) * 2:
    for message in chat.webhooks.parse(*request).messages:
        on_message(message)`, JSON.stringify(requests)), `42 ${card.id}\n`);
  assert.deepEqual((await all(chat.thread(card)))[0].payload, { ...card.payload, content: 'Refund 20 euros? Answer: Refund', buttons: [] });
});

/** Runs the page's code with `call`, in which `message` is the newest one of the group. Returns what it has printed. */
const runners = {
  python: ({ printedBy }, call) => printedBy(`${codeBlock(page, 'def on_message')}${codeBlock(page, 'def on_vote')}
refund = lambda order, idempotency_key: print(order)
count_vote = lambda card, uid, button: {"yes": len(uid), "no": 0}
${call}(next(iter(chat.history(group="team", newest_first=True))))`),
  async js({ chat }, call) {
    let printed = '';
    const code = `${codeBlock(page, 'function onMessage')}${codeBlock(page, 'function onVote')}`;
    const run = new Function('chat', 'refund', 'countVote', `${code}return { on_message: onMessage, on_vote: onVote };`);
    const [message] = await all(chat.history({ group: 'team', newestFirst: true, limit: 1 }));
    await run(chat, (x) => { printed += `${x}\n`; }, (_, uid) => ({ yes: uid.length, no: 0 }))[call](message);
    return printed;
  },
};

for (const [language, run] of Object.entries(runners)) {
  it(`asks again after a change of the text, and keeps a tally, in ${language}`, async (t) => {
    const context = await setUp(t);
    const { chat } = context;
    const group = 'team';
    const ask = () => chat.send({ group, text: '20?', payload: { order: 42 }, buttons: [{ id: 'yes', label: 'Yes' }] });
    const press = async (call, replyTo, sender, card_version) => {
      await chat.send({ group, sender, replyTo, text: 'Yes', payload: { choice: 'yes', card_version } });
      return run(context, call);
    };
    const refund = await ask();
    await chat.edit(refund, { group, text: '2?' });
    assert.deepEqual([await press('on_message', refund, 'ann', 0), await press('on_message', refund, 'ann', 1)], ['', '42\n']);
    const poll = await ask();
    for (const uid of ['ann', 'jonas', 'ann'])
      await press('on_vote', poll, uid, 0);
    assert.deepEqual((await all(chat.thread(poll, { group })))[0].payload.buttons.map((x) => x.label), ['yes (5)', 'no (0)']);
  });
}

it('sends a card, a line and a reply, and ends the model after a stop, in JavaScript', async (t) => {
  const { chat } = await setUp(t);
  const printed = [];
  const code = `return (async () => { ${codeBlocks(page, 'js').join('')}return { offerRefund, answer }; })();`;
  const { offerRefund, answer } = await new Function('chat', 'console', code)(chat, { log: (x) => printed.push(x) });
  await offerRefund('ann', 42);
  await answer('ann', async function* model(signal) {
    t.after(() => assert.ok(signal.aborted));
    yield 'Half';
    const [{ id }] = await all(chat.history({ between: ['ann', 'bot'] }));
    await chat.call('/message/stop', { login_uid: 'ann', channel_id: 'bot', channel_type: 1, message_id: id });
    for (const end = Date.now() + patienceMs; Date.now() < end; await sleep(10))
      yield ' more';
    printed.push('never');
  });
  assert.deepEqual(printed, ['Lunch?', 'At noon']);
});

it('sends lines and a reply, and ends the model after a stop', async (t) => {
  const { chat, printedBy } = await setUp(t);
  assert.equal(await printedBy(`${codeBlocks(page, 'python').join('')}
import time
def model():
    yield "Half"
    yield ""
    [message] = chat.history(between=["ann", "bot"])
    chat.call("/message/stop", {"login_uid": "ann", "channel_id": "bot", "channel_type": 1, "message_id": message.id})
    for _ in range(${patienceMs / 10}):
        yield " more"
        time.sleep(0.01)
    print("never")
answer("ann", pieces := model())
print(list(pieces))`), "['Lunch?', 'At noon']\n[]\n");
  assert.deepEqual((await all(chat.history({ between: ['ann', 'bot'] }))).map((x) => [x.text, x.stopped]), [['Half', true]]);
});

it('has raw payloads that the node understands', async (t) => {
  const { node, chat } = await setUp(t);
  const [card, streamed, line, press] = codeBlocks(page, 'json')[0].trim().split('\n');
  const team = { channel_id: 'team', channel_type: 2 };
  const send = async (text, more) =>
    (await chat.call('/message/send', { ...team, payload: btoa(text), ...more })).data.message_idstr;
  await chat.groups.add('team', ['ann']);
  await send(press.replace('7001', await send(card)), { from_uid: 'ann' });
  await send(line);
  assert.equal((await chat.call('/conversation/unread', { uid: 'ann' })).unread, 0);
  const id = await send(streamed, { is_stream: 1, client_msg_no: 'answer' });
  const [, pressed, , open] = await all(chat.history({ group: 'team' }));
  assert.equal((await chat.choice(pressed)).first, true);

  const stream = chat.resumeStream(open);
  await stream.write('Half');
  assert.equal(stream.signal.aborted, false);
  await fetch(`${node.publicUrl}/client/message/stop`, { method: 'POST',
    headers: { authorization: `Bearer ${await chat.token('ann')}` }, body: JSON.stringify({ ...team, message_id: id }) });
  await stream.close();
  assert.deepEqual([stream.stopped, stream.signal.reason.name], [true, 'StoppedError']);
});
