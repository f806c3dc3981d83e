// Tries moderate.secret on every shell command, console route and call of both APIs, and all
// other credentials on the moderators' port.
import assert from 'node:assert/strict';

import { description } from '../../scripts/docs/api-reference.mjs';
import { secretOf } from '../e2e/support/console.mjs';
import { httpCall } from '../e2e/support/http_call.mjs';
import { ask, run, toNode } from '../e2e/support/shell.mjs';
import { moderatorAddress } from '../e2e/support/spam_wave.mjs';

const ownCommands = ['reports', 'report', 'resolve', 'dismiss', 'unmute', 'unban'];

async function checkCommands(node, dice, address, authorization) {
  const { rows } = await ask(node, 'help');
  const lines = dice.shuffle(rows.flatMap(({ example }) =>
    [example, `${example} --node all`, ` "${example.split(' ')[0]}"`]));
  const isOwn = (line) => ownCommands.includes(/\w+/.exec(line)[0]);
  assert.equal(lines.filter(isOwn).length, 3 * ownCommands.length);
  for (const line of lines) {
    const { text } = await httpCall(address, '/console/api/shell', {
      headers: { authorization, 'content-type': 'application/json' },
      body: JSON.stringify({ line, confirm: isOwn(line) || dice.pick([true, false]) }) });
    const { outcome, rows: got } = JSON.parse(text);
    assert.equal(outcome === 'refused' && got.length === 0, !isOwn(line), `${line}: ${text}`);
  }
  const others = lines.filter((x) => !isOwn(x));
  const { out, err } = await run(toNode(node, 'moderate'), { input: others.join('\n') });
  assert.equal(out, '');
  assert.equal(err.match(/moderate\.secret allows only/g).length, others.length);
}

async function checkCalls(node, headers) {
  const stranger = { token: 'wrong' };
  const statusOf = async (address, path, given, body) =>
    (await httpCall(address, path, { headers: given, body })).status;
  for (const [template, methods] of Object.entries(description.paths)) {
    const path = template.replace(/\{\w+\}/g, '1');
    const body = methods.post && '{}';
    // A few routes, such as /health, are open to everybody.
    assert.equal(await statusOf(node.http, path, headers, body),
      body ? 401 : await statusOf(node.http, path, stranger), path);
  }
  assert.equal(await statusOf(node.monitor, '/backup', headers, '{}'), 401);
  for (const path of ['reports', 'overview', 'metrics', 'shell'])
    assert.equal(await statusOf(node.monitor, `/console/api/${path}`, headers), 404, path);
}

/** Resolves to the status of a login, and the headers of its session. */
async function logIn(address, secret) {
  // The name of the cookie depends on the host, so all logins use the same one.
  const headers = { 'host': 'localhost', 'content-type': 'application/json' };
  const res = await httpCall(address, '/console/api/session', { headers, body: JSON.stringify({ secret }) });
  return { status: res.status, headers: { ...headers, 'cookie': res.headers['set-cookie']?.[0].split(';')[0],
    'x-csrf-token': JSON.parse(res.text).csrf } };
}

/** A proxy may publish this port, so no credential and no path may give more than that role. */
async function checkPublicPort(node) {
  const address = moderatorAddress(node);
  const outcome = async (at, headers, line) => {
    const res = await httpCall(at, '/console/api/shell', { headers, body: JSON.stringify({ line }) });
    return res.status === 200 ? JSON.parse(res.text).outcome : res.status;
  };
  const { headers: own } = await logIn(address, secretOf(node, 'moderate'));
  assert.deepEqual([await outcome(address, own, 'reports'), await outcome(address, own, 'users'),
    await outcome(node.monitor, own, 'reports')], ['ok', 'refused', 401]);
  for (const secret of [secretOf(node, 'operate'), secretOf(node, 'look')]) {
    const { headers } = await logIn(node.monitor, secret);
    const bearer = { ...own, authorization: `Bearer ${secret}` };
    assert.deepEqual([await outcome(node.monitor, headers, 'users'), await outcome(address, headers, 'users'),
      await outcome(address, bearer, 'users'), (await logIn(address, secret)).status], ['ok', 401, 401, 401]);
  }
  const headers = { token: node.token, authorization: `Bearer ${node.token}` };
  for (const path of [...Object.keys(description.paths), '/metrics', '/readyz', '/backup', '/demo/'])
    for (const body of [undefined, '{}'])
      assert.equal((await httpCall(address, path, { headers, body })).status, 404, path);
}

export async function checkModerator(node, dice) {
  const secret = secretOf(node, 'moderate');
  for (const address of [node.monitor, moderatorAddress(node)])
    await checkCommands(node, dice, address, `Bearer ${secret}`);
  await checkCalls(node, { token: secret, authorization: `Bearer ${secret}` });
  await checkPublicPort(node);
}
