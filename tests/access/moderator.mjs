// Tries moderate.secret on every shell command, console route and call of both APIs.
import assert from 'node:assert/strict';

import { description } from '../../scripts/api-reference.mjs';
import { secretOf } from '../e2e/support/console.mjs';
import { httpCall } from '../e2e/support/http_call.mjs';
import { ask, run, toNode } from '../e2e/support/shell.mjs';

const ownCommands = ['reports', 'report', 'resolve'];

async function checkCommands(node, dice, authorization) {
  const { rows } = await ask(node, 'help');
  const lines = dice.shuffle(rows.flatMap(({ example }) =>
    [example, `${example} --node all`, ` "${example.split(' ')[0]}"`]));
  const isOwn = (line) => ownCommands.includes(/\w+/.exec(line)[0]);
  assert.equal(lines.filter(isOwn).length, 3 * ownCommands.length);
  for (const line of lines) {
    const { text } = await httpCall(node.monitor, '/console/api/shell', {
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

export async function checkModerator(node, dice) {
  const secret = secretOf(node, 'moderate');
  await checkCommands(node, dice, `Bearer ${secret}`);
  await checkCalls(node, { token: secret, authorization: `Bearer ${secret}` });
}
