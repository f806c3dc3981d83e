// Changes memberships at random by every route, and then asks every route that
// takes a user, as every user. Each response must equal that of a model.
// JINDOU_SEED repeats a run, and JINDOU_ACCESS_ROUNDS sets its length.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, describe, test } from 'node:test';

import { description } from '../../scripts/docs/api-reference.mjs';
import { Dice } from '../cluster/rig.mjs';
import { BackEnd } from '../e2e/support/back_end.mjs';
import { unusedBucket } from '../e2e/support/bucket.mjs';
import { clientApiOn, clientCall, clientDescription, storedToken }
  from '../e2e/support/client_api.mjs';
import { secretOf } from '../e2e/support/console.mjs';
import { Cluster } from '../e2e/support/cluster.mjs';
import { putFile } from '../e2e/support/file_store.mjs';
import { httpCall } from '../e2e/support/http_call.mjs';
import { nowInSeconds, secretFile, signJwt } from '../e2e/support/jwt.mjs';
import { NodeProcess } from '../e2e/support/node_process.mjs';
import { chooseSeed } from '../e2e/support/seed.mjs';
import { clientBlockProbes, managerBlockProbes } from './blocks.mjs';
import { changes } from './changes.mjs';
import { clientChanges, clientChannelProbes, clientListProbes } from './client_probes.mjs';
import { checkHiddenNotes } from './hidden_notes.mjs';
import { checkHiddenUsers, hiddenUserOptions } from './hidden_users.mjs';
import { users } from './model.mjs';
import { checkModerator } from './moderator.mjs';
import { channelProbes, listProbes, readRuleProbes } from './probes.mjs';
import { pushProbes } from './push.mjs';
import { checkReportsAreHidden, clientReportProbes, managerReportProbes } from './reports.mjs';
import { checkGroup } from './user_groups.mjs';
import { World } from './world.mjs';

const seed = chooseSeed();
const rounds = Number(process.env.JINDOU_ACCESS_ROUNDS ?? 2);
const folder = mkdtempSync(join(tmpdir(), 'jindou-access-'));
after(() => rmSync(folder, { recursive: true }));
const { secret, option } = secretFile(folder);
const jwt = (claims, key = secret) => ({ authorization: `Bearer ${signJwt(key, claims)}` });
const options = ['--search.on=true', '--demo.on=true', '--storage.reserve-bytes=0',
  ...unusedBucket, '--moderation.on=true', '--console.moderator-addr=127.0.0.1:0',
  clientApiOn, '--client-api.calls-per-second=0', option, '--jwt.failures-per-minute=0'];

/** The routes that take a user and that the read rule does not concern. */
const exempt = {
  'return no messages': ['/user/token', '/user/device_quit', '/user/revoke_jwts', '/user/erase_status',
    '/user/systemuids_add', '/user/systemuids_remove', '/route', '/connz', '/varz',
    '/conn/kick', '/conn/remove', '/user/presence'],
  'change only who may write': ['/user/send_ban'],
  'send as any user': ['/message/sendbatch', '/message/event', '/import/messages'],
  'name the staff, which checkHiddenNotes tests': ['/channel/notes_set'],
  'serve the operator': ['/user/export', '/import/devices', '/import/state'],
  'manage a group with all rights': ['/channel/set', '/channel/create', '/channel/role', '/channel/silence',
    '/channel/join', '/channel/request_answer'],
  'take a link, which invites.test.mjs tests': ['/invite/preview', '/invite/join'],
  'name a user of a public group, which watchers.test.mjs tests': ['/channel/bar'],
  'serve only the manager, whose login_uid only names a chat': ['/file/delete'],
  'serve the moderators, which checkReportsAreHidden tests': ['/report/list', '/report/dismiss'],
  'give no right, which tests/e2e/v3/history.test.mjs tests': ['/conversations/activate', '/message/cmd/bind',
    '/message/cmd/unbind'],
  'end the run': ['/user/erase'],
};

/** Returns the names of all fields and parameters in a part of the description. */
function fieldsIn(x) {
  if (typeof x !== 'object' || x === null)
    return [];
  if (x.$ref)
    return fieldsIn(x.$ref.split('/').slice(1).reduce((at, name) => at[name], description));
  return [...Object.keys(x.properties ?? {}), ...x.in ? [x.name] : [],
    ...Object.values(x).flatMap(fieldsIn)];
}

test('every route that takes a user is covered', () => {
  const takesUser = ({ parameters, requestBody }) =>
    fieldsIn([parameters, requestBody]).some((x) => /uids?$|^subscribers$|^observers$/.test(x));
  const described = Object.keys(description.paths)
    .filter((x) => Object.values(description.paths[x]).some(takesUser));
  const demo = readFileSync(new URL('../../actors/http/api/demo/demo_service.cpp',
    import.meta.url), 'utf8').match(/(?<=\{")\/demo\/\w+/g);
  const covered = [...Object.keys({ ...changes, ...listProbes, ...channelProbes, ...managerBlockProbes }),
    ...Object.keys({ ...managerReportProbes, ...pushProbes }), ...Object.values(exempt).flat()];
  assert.deepEqual([...described, ...demo].filter((x) => !covered.includes(x)), []);
  assert.deepEqual(covered.filter((x) => !description.paths[x] && !demo.includes(x)), []);
});

test('the read rule covers every route with a login_uid', () => {
  const checkedElsewhere = ['/channel/join', '/invite/preview', '/invite/join', '/report/create', '/file/forward', '/file/delete',
    '/channel/create', '/channel/get', '/channel/messageupdates', '/channel/messagesyncbatch', '/message/thread',
    '/file/link', '/file/upload', '/message/extra/sync', '/message/pins', '/poll/vote', '/reaction/set', '/reaction/sync'];
  const described = Object.keys(description.paths).filter((x) => Object.values(description.paths[x])
    .some(({ parameters, requestBody }) => fieldsIn([parameters, requestBody]).includes('login_uid')));
  assert.deepEqual(described.sort(), [...Object.keys(readRuleProbes), ...checkedElsewhere].sort());
});

/** Returns the headers with which no call may work, by their description. */
function badTokens(node) {
  const now = nowInSeconds();
  return {
    'an expired JWT': jwt({ sub: 'ann', iat: now - 200, exp: now - 100 }),
    'a JWT of another signer': jwt({ sub: 'ann' }, 'x'.repeat(64)),
    'the JWT of another user': { ...storedToken('ann'), ...jwt({ sub: 'ben' }) },
    'a JWT from before the logout': jwt({ sub: 'cem', iat: now - 50 }),
    'a JWT of the system account': jwt({ sub: '____system' }),
    'no token': {},
    'a uid without a token': { ...storedToken('ann'), authorization: 'Bearer ' },
    'a wrong token': storedToken('ann', 'wrong'),
    'the token of another user': storedToken('ann', 'ben-token'),
    'the token of another device': { ...storedToken('ann'), 'x-device-flag': '0' },
    'a replaced token': storedToken('ann', 'former-token'),
    'a token after the logout': storedToken('cem'),
    'the manager token': { authorization: `Bearer ${node.token}`, token: node.token },
    'the manager': storedToken('____manager', node.token),
    'the secret of moderators': { authorization: `Bearer ${secretOf(node, 'moderate')}` },
    'a visitor': storedToken('guest___vstr', 'any'),
  };
}

test('every call of the client API has a probe, and needs the own token', async (t) => {
  const node = await NodeProcess.startFor(t, ...options);
  const paths = Object.keys((await clientDescription(node)).paths);
  assert.deepEqual(paths.sort(),
    Object.keys({ ...clientListProbes, ...clientChannelProbes, ...clientChanges, ...clientBlockProbes,
      ...clientReportProbes, ...pushProbes }).concat('/user/revoke_jwts').sort());

  await node.must('/user/token', { uid: 'ann', token: 'former-token', device_flag: 1 });
  await node.addUsers('ann', 'ben', 'cem');
  await node.must('/user/device_quit', { uid: 'cem', device_flag: 1 });
  for (const path of paths) {
    for (const [what, headers] of Object.entries(badTokens(node)))
      assert.equal((await clientCall(node, headers, path)).status, 401, `${path} with ${what}`);
    for (const field of ['uid', 'login_uid', 'UID']) {
      const { status, body } = await clientCall(node, jwt({ sub: 'ann' }), path, { [field]: 'ben' });
      assert.match(`${status} ${body.msg}`, /^400 field \w+ is not allowed/, path);
    }
  }
});

test('only the manager deletes a file, and only a signed address transfers one', async (t) => {
  const node = await NodeProcess.startFor(t, ...options.filter((x) => !unusedBucket.includes(x)),
    '--files.dir=files');
  await node.addUsers('ann', 'ben', 'cem');
  const ask = async (uid, path, peer, more) => (await clientCall(node, storedToken(uid), path,
    { channel_id: peer, channel_type: 1, ...more })).body;
  const upload = await ask('ann', '/file/upload', 'ben', { size: 1 });
  const other = await ask('cem', '/file/upload', 'cem', { size: 1 });
  const { key } = upload;
  const link = (await ask('ben', '/file/link', 'ann', { keys: [key] })).files[0].url;
  const status = async (url, method, headers) =>
    (await fetch(url, { method, headers, body: method === 'PUT' ? 'x' : undefined })).status;
  const bare = link.split('?')[0];
  const callers = [storedToken('ann'), storedToken('ben'), ...Object.values(badTokens(node))];
  const rejectsAll = async (method, ...urls) => {
    for (const url of urls)
      for (const headers of callers)
        assert.equal(await status(url, method, headers), 403, `${method} ${url}`);
  };
  await rejectsAll('PUT', bare, link, other.url.replace(other.key, key));
  await putFile(upload, 'x');
  const { files } = await ask('cem', '/file/link', 'cem', { keys: [other.key, key] });
  assert.deepEqual(files.map((x) => x.key), [other.key]);
  for (const method of ['GET', 'HEAD'])
    await rejectsAll(method, bare, upload.url, files[0].url.replace(other.key, key));
  assert.equal(await status(link, 'DELETE'), 405);

  for (const headers of [storedToken('ann'), { token: secretOf(node, 'moderate') }, {}])
    for (const [address, expected] of [[node.clientApi, 404], [node.http, 401]])
      assert.equal((await httpCall(address, '/file/delete', { headers, body: JSON.stringify({ key }) }))
        .status, expected);
  assert.equal(await status(link, 'GET'), 200);
});

test('a user changes only the own push registrations', async (t) => {
  const back = await BackEnd.start(t);
  const node = await NodeProcess.startFor(t, ...options, ...back.options, '--webhook.focus-events=msg.push');
  const asManager = (uid, path, body) => node.must(path, { uid, ...body });
  const asClient = async (uid, path, body) => (await clientCall(node, jwt({ sub: uid }), path, body)).body;
  for (const ask of [asManager, asClient])
    for (const [path, probe] of Object.entries(pushProbes))
      await probe(node, ask, path);
});

async function compare(t, nodes, rules) {
  t.diagnostic(`seed ${seed}`);
  const w = new World(nodes, `${seed} on ${nodes.length}`, rules);
  // The erasure revokes the JWTs of eve, so she keeps her stored token.
  w.headersOf = (uid) => ['ann', 'dan'].includes(uid) ? jwt({ sub: uid }) : storedToken(uid);
  await w.setUp();
  for (let round = 0; round < rounds; ++round) {
    const joins = Array(6).fill('/channel/subscriber_add');
    // The last change makes sure that the probes meet an observer.
    for (const path of [...w.dice.shuffle([...Object.keys(changes), ...joins]), '/channel/observer_add']) {
      await w.change(path);
      await w.askLists();
    }
    await w.askAll();
  }
  await checkModerator(nodes.at(-1), w.diceFor('moderator'));
  await Promise.all(users.map((uid) => checkReportsAreHidden(w, uid)));
  await w.erase('eve');
  await w.askAll();

  const chat = w.channel((x) => x.type === 1);
  await w.must('/channel/purge', { ...chat.key, login_uid: 'ben' });
  assert.deepEqual((await w.must('/channel/messagesync', { ...chat.key, limit: 9 })).messages, []);
}

// They mostly wait for their nodes, so they run at the same time.
describe('the model', { concurrency: true }, () => {
  test('equals one node', async (t) => {
    const node = await NodeProcess.start(...options, '--client-api.history=since-join');
    t.after(() => node.discard());
    await compare(t, [node], { sinceJoin: true });
  });

  test('equals one node with the rules of v2', async (t) => {
    const node = await NodeProcess.startFor(t, ...options, '--node.v2-rules=true');
    await compare(t, [node], { v2Rules: true });
  });

  test('equals the rights in user groups', async (t) => {
    const node = await NodeProcess.startFor(t, ...options, '--client-api.groups-on=true');
    await Promise.all(Array.from({ length: 2 * rounds }, (_, i) =>
      checkGroup(node, new Dice(`${seed} group ${i}`), `user${i}`)));
  });

  test('equals the rights in groups with their own id', async (t) => {
    const node = await NodeProcess.startFor(t, ...options);
    await Promise.all(Array.from({ length: 2 * rounds }, (_, i) =>
      checkGroup(node, new Dice(`${seed} class ${i}`), `class${i}`, true)));
  });

  test('equals a node without the observers and the other tenant', async (t) => {
    const nodes = await Promise.all([0, 1].map(() => NodeProcess.startFor(t, ...hiddenUserOptions)));
    await checkHiddenUsers(...nodes);
  });

  test('equals a node without the notes', async (t) => {
    const nodes = await Promise.all([0, 1].map(() => NodeProcess.startFor(t, ...hiddenUserOptions)));
    await checkHiddenNotes(...nodes);
  });

  test('equals three nodes', async (t) => {
    const cluster = await Cluster.start(...options);
    t.after(() => cluster.discard());
    await compare(t, cluster.nodes, {});
  });
});
