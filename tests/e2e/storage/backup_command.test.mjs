// The backup interval, the command after a backup, and its alert at a webhook.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { after, before, test } from 'node:test';

import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';
import { verb } from '../support/verbs.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-command-'));
const dir = join(folder, 'backups');
const read = (name) => (existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8') : '');
const posts = [];
let node;

// The receiver rejects the first request.
const receiver = createServer(async (request, response) => {
  posts.push({ url: request.url, ...await json(request) });
  response.writeHead(posts.length === 1 ? 503 : 204).end();
});

before(async () => {
  await new Promise((done) => { receiver.listen(0, '127.0.0.1', done); });
  writeFileSync(join(folder, 'script'), `
    if [ -e ../../hang ]; then echo $$ >../../pid; exec sleep 600; fi
    test -s backup.txt && echo "$BACKUP_DIR $OWN_KEY $JINDOU_LOG_LEVEL" >>../../runs
    echo hidden-output >&2
    exit 3`);
  node = new NodeProcess([`--backup.dir=${dir}`, '--backup.interval=1s', '--backup.keep=1',
    '--backup.free-bytes-min=0', '--backup.command=KEY=hidden-key; . ../../script', '--cluster.groups=1',
    `--alerts.webhook-url=http://127.0.0.1:${receiver.address().port}/hidden-path`]);
  node.env = { OWN_KEY: 'passed', JINDOU_LOG_LEVEL: 'info' };
  await node.run();
});

after(async () => {
  await node.discard();
  receiver.close().closeAllConnections();
  rmSync(folder, { recursive: true });
});

test('runs the command in each backup, also after it has failed', async () => {
  await eventually(() => read('runs').split('\n').length > 3, 'three runs', 60_000);
  const runs = read('runs').split('\n').slice(0, 3);
  assert.equal(new Set(runs).size, 3);
  for (const x of runs)
    assert.match(x, /\/backups\/node-1-\S+Z passed $/);
  assert.ok(!existsSync(runs[0].split(' ')[0]), 'the first backup is removed');
});

test('reports the failed command to a webhook that was down', async () => {
  const news = await eventually(() => posts.slice(1).find((x) => x.begun.length > 0), 'the alert', 60_000);
  assert.deepEqual([posts[0].started, posts[1].started, news.url, news.node], [true, true, '/hidden-path', 1]);
  assert.equal(news.begun[0].alert, 'JindouBackupCommandFailed');
  assert.match(news.text, /exit code 3\. Its output is in \S+node-1-command\.log/);
  assert.equal(await node.metric('jindou_backup_command_failed'), 1);
  assert.ok(await node.metric('jindou_alert_posts_failed_total') >= 1);
  assert.match(node.output, /alert-post-failed.*status 503/);
  const [status] = (await ask(node, 'backups', 'look')).rows;
  assert.match(status.problem, /exit code 3/);
  assert.ok(await node.metric('jindou_store_free_threshold_bytes') > 2 ** 31);
});

test('shows neither the command, nor its output, nor the URL', async () => {
  const options = JSON.stringify(await ask(node, 'config --limit 1000', 'look'));
  assert.match(options, /alerts\.webhook-url/);
  assert.doesNotMatch(options + node.output + posts.map((x) => x.text), /hidden-(key|output|path)/);
});

test('keeps the backup of a running command, and ends the command at a stop', async () => {
  writeFileSync(join(folder, 'hang'), '');
  const pid = Number(await eventually(() => read('pid'), 'the command', 60_000));
  assert.equal(read('backups/node-1-command.log'), 'hidden-output\n');
  assert.deepEqual(readdirSync(`/proc/${pid}/cwd`).filter((x) => x === 'store.db'), ['store.db']);
  await node.stop();
  assert.ok(!existsSync(`/proc/${pid}`));
});

test('rejects options that cannot work', async () => {
  for (const [options, text] of [
    [['--backup.command=true'], /backup\.command needs backup\.dir/],
    [['--alerts.webhook-url=chat.example.org/hidden-path'], /alerts\.webhook-url /],
    [['--alerts.webhook-url=http://127.0.0.1/', '--alerts.proxy=https://127.0.0.1'], /alerts\.proxy must begin/],
  ]) {
    const got = await verb('--check-config', `--node.data-dir=${folder}`, ...options);
    assert.notEqual(got.code, 0);
    assert.match(got.err, text);
    assert.doesNotMatch(got.err, /hidden-path/);
  }
});
