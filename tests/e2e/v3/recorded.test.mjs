// A node that starts from a wukongim.toml gives the answers that a real WuKongIM v3.4.6 has given.
// The recording leaves out thread channels and agent groups. A step with `optional` may differ on purpose.
// Part of `make test`.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { BackEnd, textOf } from '../support/back_end.mjs';
import { V3Node } from '../support/v3_node.mjs';
import { Player } from '../support/v3_recording.mjs';

const { steps } = JSON.parse(readFileSync(new URL('../../golden/v3-answers.json', import.meta.url), 'utf8'));
const secret = 'only-for-this-replay';

/** The settings of the recording, except for the timeout, which a busy machine must not reach. */
const settingsFor = ({ url }) => `[webhook]
http_addr = "${url}"
secret = "${secret}"
focus_events = ["msg.notify", "msg.offline", "user.onlinestatus", "user.session.status", "agent.loop_limit"]
msg_notify_batch_max_wait = "50ms"

[webhook.before_send]
enabled = true
http_addr = "${url}"
timeout = "4s"
`;

/** What the back end of the recording has answered. */
function answerOf({ event, body }) {
  if (event !== 'msg.before_send')
    return 200;
  if (textOf(body).includes('refuse me'))
    return { allow: false, reason_code: 201 };
  return textOf(body).includes('swap me') ? { allow: true, payload: btoa('{"type":1,"content":"swapped"}') } : { allow: true };
}

test('gives the recorded answers of v3', async (t) => {
  const backEnd = await BackEnd.start(t);
  backEnd.answer = answerOf;
  const node = V3Node.madeFor(t, settingsFor(backEnd));
  await node.run();
  const player = new Player(node, backEnd, secret);
  for (const [area, stepsOfArea] of Map.groupBy(steps, (x) => x.area)) {
    await t.test(area, async () => {
      const found = [];
      for (const step of stepsOfArea) {
        const got = await player.play(step);
        if (!step.setup && !step.optional)
          found.push(...player.differences(step.answer, got).map((x) => `${step.name}: ${x}`));
      }
      assert.deepEqual(found, []);
    });
  }
});

test('finds an answer that differs from the recording', () => {
  const player = new Player();
  player.saved.m1 = '2141644433379037184';
  const recorded = { id: '#m1', items: [{ payload: 'b64:hi', at: '<number>' }] };
  const right = { id: 2141644433379037184n, items: [{ payload: 'aGk=', at: 5, more: 1 }] };
  assert.deepEqual(player.differences(recorded, right), []);
  for (const change of [{ id: 2141644433379037185n }, { id: '2141644433379037184' }, { items: [] }, { error: 'no' },
    { items: [{ payload: 'aG8=', at: 5 }] }, { items: [{ payload: 'aGk=' }] }])
    assert.equal(player.differences(recorded, { ...right, ...change }).length, 1, Object.keys(change)[0]);
});
