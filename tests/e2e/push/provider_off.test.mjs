// Tests what the operator and support see after a provider's options are lost.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { NodeProcess } from '../support/node_process.mjs';
import { PushProviders } from '../support/push_providers.mjs';
import { ask } from '../support/shell.mjs';

test('the start and `why` name a provider that has devices but no options', async (t) => {
  const providers = await PushProviders.start();
  t.after(() => providers.close());
  const all = providers.options();
  const node = await NodeProcess.startFor(t, ...all);
  await node.must('/push/register', { uid: 'ben', ...providers.device('apns').registration });
  assert.doesNotMatch(node.output, /push-provider-off/);
  let seq = 0;
  for (const options of [all.filter((x) => !x.includes('.apns-')), []]) {
    await node.kill();
    Object.assign(node, { options, output: '' });
    await node.run();
    await node.says(/\[push-provider-off\] .* apns, .*push\.apns-key-file/);
    assert.equal(node.output.match(/push-provider-off/g).length, 1);
    for (const channel_id of ['ben', 'cem'])
      await node.must('/message/send',
        { header: { red_dot: 1 }, from_uid: 'ann', channel_id, channel_type: 1, payload: btoa('{"type":1}') });
    const why = await ask(node, `why ann/1 ${++seq} ben`);
    assert.equal(why.push_cause, 'provider_off');
    assert.match(why.notes.join(), /push\.apns-key-file/);
    assert.equal((await ask(node, `why ann/1 ${seq} cem`)).push_cause, options.length ? 'no_device' : undefined);
  }
});
