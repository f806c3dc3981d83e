// The inputs of the shell and of the offline commands. A function gets a Scene, prepares its
// command, and returns the words that follow the command's name.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ask } from '../../../tests/e2e/support/shell.mjs';
import { grows } from './api_inputs.mjs';
import { group, user } from './content.mjs';
import { runOffline } from './timing.mjs';

const plain = (...ids) => Object.fromEntries(ids.map((id) => [id, () => '']));
const untimed = (reason, ...ids) => Object.fromEntries(ids.map((id) => [id, { reason }]));
const words = (text) => () => text;
const page = (text) => words(`${text} --limit 20`);
const inMemory = (text) => grows('covers all actors or connections in memory', page(text));

/** Returns the name of a new actor. With `command`, it first runs that for the actor. */
const actor = (command) => async (x) => {
  const name = `channel:${(await x.newGroup()).channel_id}/2`;
  if (command)
    await ask(x.node, `${command} ${name}`);
  return name;
};

const flagged = (flag) => async (x) =>
  (await x.after('/channel/flags', { channel_id: await x.newUser(), channel_type: 1, [flag]: true })).channel_id;

export const shellInputs = {
  ...plain('health', 'alerts', 'node', 'overview', 'chart', 'recent warnings', 'pools', 'slow', 'rejections', 'files status',
    'files pause', 'files resume', 'nodes', 'links', 'lag', 'raft', 'member list', 'upgrade status', 'upgrade finalize', 'config',
    'revocations status', 'revocations lift', 'services', 'settle', 'busy', 'webhooks status', 'webhooks skipped', 'backups status',
    'backups list', 'search', 'log level', 'version', 'help'),
  ...untimed('needs a cluster, see the benchmark `cluster`', 'transfer', 'member add', 'member remove', 'member replace',
    'member set-address', 'member cancel', 'member can-stop'),
  ...untimed('needs an off-site copy, see the benchmark `backup-cost`', 'backups new-base', 'backups verify'),
  'recent actions': page(''),
  ps: inMemory('channel'),
  top: inMemory('user'),
  connections: inMemory(''),
  show: words('channel:big/2'),
  queue: words('channel:big/2'),
  tap: words('user:ann --for 1s'),
  hold: actor(),
  step: actor('hold'),
  release: actor('hold'),
  find: (x) => x.member(),
  'find, a message': async (x) => `message:${(await x.send(x.group(), 'ann')).message_id}`,
  'find, a client message number': (x) => `n${x.seq()}`,
  'find, by sender': (x) => `ann --to ${x.member()}`,
  history: (x) => `big/2 --before ${x.seq()} --limit 20`,
  message: (x) => `big/2 ${x.seq()}`,
  payload: (x) => `big/2 ${x.seq()}`,
  why: (x) => `big/2 ${x.seq()} ${x.member()}`,
  users: page(''),
  user: words('ann'),
  ...Object.fromEntries(['devices', 'push', 'conversations', 'blocks', 'uploads'].map((x) => [`user, ${x}`, page(`ann ${x}`)])),
  events: page(''),
  channels: page(''),
  'channels, of one type': page('--type 2'),
  channel: words('big/2'),
  ...Object.fromEntries(['members', 'roles', 'observers', 'deny'].map((x) => [`channel, ${x}`, page(`big/2 ${x}`)])),
  names: page('Person'),
  'names, a rare one': grows('searches all names', page('Big')),
  reactions: page('big/2'),
  'reactions, of a user': grows('searches the last 5,000 changes', words(`big/2 ${user(1)}`)),
  'reactions, of a user to a message': words(`big/2 ${user(1)} --seq 1`),
  receipts: page('big/2 ann'),
  presence: page('big/2 ann'),
  'files top': page(''),
  'files erase': { last: true, make: (x) => x.newErasedUser() },
  file: (x) => x.ids.fileKey,
  'login-link': words('ann'),
  kick: async (x) => `user:${(await x.newConnection()).uid}`,
  ban: (x) => x.newUser(),
  unban: flagged('ban'),
  unmute: flagged('send_ban'),
  erase: { last: true, make: (x) => x.newAuthor() },
  'erase-group': { last: true, make: async (x) => (await x.newGroup()).channel_id },
  reports: page('open'),
  report: (x) => x.ids.reportId,
  resolve: async (x) => `mute ${(await x.newReport()).id}`,
  dismiss: async (x) => (await x.newReport()).uid,
  quarantine: words('ls'),
  'webhooks resend': words('all'),
  'webhooks drop': words('all'),
  'push test': (x) => user(x.n.users / 2),
};

const whole = (make, more) => ({ ...grows('covers the whole store', make), once: true, ...more });
const stopped = { stopped: true };

async function backup(x) {
  if (!x.backup)
    await runOffline(x.node, ['--backup-to', x.backup = x.newPath()]);
  return x.backup;
}

const ofBackup = async (x) => [await backup(x)];

export const offlineInputs = {
  ...Object.fromEntries(['--check-config', '--dump-config', '--manual', '--help', '--version'].map((id) => [id, () => []])),
  ...untimed('needs a bucket, and does not read the store', '--check-bucket', '--remove-history'),
  ...untimed('changes the identity of the store, and reads no more of it than a start', '--keep-store'),
  '--from-wk-yaml': (x) => {
    const path = x.newPath();
    writeFileSync(path, 'mode: release\n');
    return [path];
  },
  '--make-backup-key': (x) => [x.newPath()],
  '--list-backups': (x) => [join(x.folder, 'backups')],
  '--backup-to': whole((x) => [x.backup = x.newPath()]),
  '--restore-from': whole(async (x) => [await backup(x), `--node.data-dir=${x.newPath()}`]),
  '--restore-files': whole(ofBackup),
  '--check-backup': whole(ofBackup),
  '--check-store': whole(ofBackup),
  '--compare-stores': whole(async (x) => [await backup(x), await backup(x)]),
  '--export': whole(ofBackup),
  '--export, one chat': async (x) => [await backup(x), '--channel', `2/${group(1).channel_id}`],
  '--check-files': whole(() => [], stopped),
  '--shrink': whole(() => [], stopped),
};
