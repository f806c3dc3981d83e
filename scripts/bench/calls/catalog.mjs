// Lists the calls and commands that a build has, and finds their inputs.
import { execFileSync } from 'node:child_process';

import { httpCall } from '../../../tests/e2e/support/http_call.mjs';
import { ask } from '../../../tests/e2e/support/shell.mjs';
import { apiInputs } from './api_inputs.mjs';
import { offlineInputs, shellInputs } from './command_inputs.mjs';

/**
 * @typedef {object} Call
 * @property {'manager' | 'client' | 'shell' | 'offline'} kind
 * @property {string} id the path, or the fixed words of the command
 * @property {string} [method]
 * @property {string[]} [fields] those of the JSON body
 */

const inputsOfKind = { manager: apiInputs, client: apiInputs, shell: shellInputs, offline: offlineInputs };

async function apiCalls(node, kind, path) {
  const { paths } = JSON.parse((await httpCall(node.http, path, { headers: { token: node.token } })).text);
  return Object.entries(paths).flatMap(([id, methods]) => Object.entries(methods).map(([method, x]) => (
    { kind, id, method, fields: Object.keys(x.requestBody?.content['application/json'].schema.properties ?? {}) })));
}

async function shellCommands(node) {
  const { rows } = await ask(node, 'help');
  return rows.map(({ command }) => ({ kind: 'shell', id: /^[a-z-]+( [a-z-]+(?= |$))?/.exec(command)[0] }));
}

/** A flag whose text begins with "With" only changes another command. */
function offlineCommands(node) {
  const [section] = /^commands .*?\n\n/ms.exec(execFileSync(node.program, ['--help'], { encoding: 'utf8' }));
  return section.split(/^ {2}(?=--)/m).slice(1).filter((x) => !/\sWith --/.test(x))
    .map((x) => ({ kind: 'offline', id: /^\S+/.exec(x)[0] }));
}

/** @returns {Promise<Call[]>} */
export const callsOf = async (node) => [
  ...await apiCalls(node, 'manager', '/docs/openapi.json'),
  ...await apiCalls(node, 'client', '/docs/client-openapi.json'),
  ...await shellCommands(node),
  ...offlineCommands(node)];

/** The key of an input is the id of its call. A further input adds a comma and its own name. */
const idOf = (key) => key.split(',')[0];

/** Returns each call once for each of its inputs, with the fields of that input and a `name`. */
export const withInputs = (calls) => calls.flatMap((call) => Object.entries(inputsOfKind[call.kind])
  .filter(([key]) => idOf(key) === call.id)
  .map(([key, input]) => ({ ...call, name: `${call.kind} ${key}`, ...typeof input === 'function' ? { make: input } : input })));

/** Returns a line for each call without an input or a reason, and for each input without a call. */
export function gapsOf(calls) {
  const missing = calls.filter((call) => !withInputs([call]).some((x) => x.make || x.reason));
  const stale = [...new Set(Object.values(inputsOfKind))].flatMap((inputs) => Object.keys(inputs)
    .filter((key) => !calls.some((x) => inputsOfKind[x.kind] === inputs && x.id === idOf(key))));
  return [...missing.map((x) => `${x.kind} ${x.id} has no input in scripts/bench/calls`),
    ...stale.map((key) => `the input ${key} has no call`)];
}
