// Runs each scenario with each library: on a node whose responses get lost, and on a cluster that
// loses a node.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';

import { Bucket } from '../support/bucket.mjs';
import { Cluster } from '../support/cluster.mjs';
import { secretFile } from '../support/jwt.mjs';
import { all, libraries } from '../support/libraries.mjs';
import { loginWithRetries } from '../support/login_retries.mjs';
import { LossyProxy } from '../support/lossy_proxy.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { messageScenarios } from './message_scenarios.mjs';
import { scenarios } from './scenarios.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-libraries-'));
const jwt = secretFile(folder);
const options = [jwt.option, '--client-api.addr=127.0.0.1:0', '--client-api.closed-on=true',
  '--cluster.groups=4', '--http.peer-channel-id=true', '--moderation.reserved-types=1000-2000'];

after(() => {
  libraries.forEach((x) => x.close());
  rmSync(folder, { recursive: true });
});

const open = (library, urls, node) =>
  library.open(urls, { token: node.token, jwtSecret: jwt.secret, timeoutMs: 120_000 });

/** Returns a function for each scenario, which runs it. `urlsFor` returns the addresses for one client. */
function scenarioRuns(t, node, urlsFor, download) {
  return Object.entries({ ...scenarios, ...messageScenarios }).map(([title, scenario], index) => () =>
    Promise.all(libraries.map((library) => t.test(`${library.name} ${title}`, async (run) => {
      const chat = await open(library, await urlsFor(run), node);
      const login = async (uid) => loginWithRetries(node, uid, await chat.token(uid));
      await scenario({ chat, node, login, download, named: (x) => `${library.name}-${index}-${x}` });
    }))));
}

const textAt = async (url) => (await fetch(url)).text();

test('each response is lost once', { concurrency: true }, async (t) => {
  const files = (await LossyProxy.start(t)).loseEachOnce();
  const node = await NodeProcess.startFor(t, ...options, '--files.dir=files', `--files.public-url=${files.url}/files`);
  files.target = node.clientApi;
  const runs = scenarioRuns(t, node, async (run) => {
    // The library takes these for two nodes, and so retries without a pause.
    const { url } = (await LossyProxy.start(run, node.http)).loseEachOnce();
    return [url, url];
  }, (url) => textAt(url.replace(files.url, `http://${node.clientApi}`)));
  // They run at the same time, because a write whose response is lost takes 6 seconds.
  await Promise.all(runs.map((run) => run()));
});

test('one node of three is killed', { concurrency: true }, async (t) => {
  const bucket = await Bucket.start();
  t.after(() => bucket.stop());
  const cluster = await Cluster.start(...options, ...bucket.options);
  t.after(() => cluster.discard());
  const [urls, node] = [cluster.nodes.map((x) => `http://${x.http}`), cluster.node(3)];

  await t.test('sends that are under way are stored once, and in order', async () => {
    const sent = libraries.flatMap((library) => ['a', 'b'].map((x) => ({ library, group: library.name + x, ids: [] })));
    for (const { group } of sent)
      await node.must('/channel', { channel_id: group, channel_type: 2 });
    let isKilled = false;
    const senders = sent.map(async ({ library, group, ids }) => {
      const chat = await open(library, urls, node);
      for (let later = 0; later < 5; later += isKilled)
        ids.push(await chat.send({ group, text: 'same' }));
      assert.deepEqual((await all(chat.history({ group }))).map((x) => x.id), ids);
    });
    await Promise.all([...senders, (async () => {
      await eventually(() => sent.every((x) => x.ids.length >= 5), 'the first sends');
      await cluster.kill(1);
    })().finally(() => { isKilled = true; })]);
  });
  for (const run of scenarioRuns(t, node, () => urls, textAt))
    await run();
});
