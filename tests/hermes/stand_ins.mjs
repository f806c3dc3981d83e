// Replaces the parts of `node:test`, `node:assert` and `Buffer` that the unit tests use.
import { toBase64, utf8 } from '../../sdk/client/src/logic/encoding.ts';
import { tell } from './guest.mjs';

const tests = [];

export const it = (name, body) => tests.push({ name, body });
export const test = it;

export async function runTests() {
  for (const { name, body } of tests) {
    await Promise.resolve().then(body)
      .then(() => tell('result', name), (error) => tell('result', name, String(error.stack)));
  }
  tell('end', tests.length);
}

globalThis.Buffer = { from: (x) => ({ toString(encoding) {
  const text = toBase64(typeof x === 'string' ? utf8(x) : x);
  return encoding === 'base64' ? text
    : text.replace(/=/g, '').replace(/\+/g, '-').replace(/\//g, '_');
} }) };

function isSame(a, b) {
  if (typeof a !== 'object' || typeof b !== 'object' || !a || !b)
    return Object.is(a, b);
  if (a instanceof Map || a instanceof Set)
    return isSame([...a], [...b]);
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((x) => x in b && isSame(a[x], b[x]));
}

function check(holds, ...values) {
  if (!holds)
    throw new Error(JSON.stringify(values));
}

export default {
  ok: (x) => check(x, x),
  equal: (a, b) => check(Object.is(a, b), a, b),
  notEqual: (a, b) => check(!Object.is(a, b), a, b),
  deepEqual: (a, b) => check(isSame(a, b), a, b),
  ifError: (x) => check(x === undefined || x === null, x),
  doesNotMatch: (text, pattern) => check(!pattern.test(text), text),
  throws(work, type) {
    try {
      work();
    } catch (error) {
      return check(error instanceof type, String(error));
    }
    return check(false, 'no exception');
  },
  rejects: (work, fields = {}) => work.then(() => check(false, 'no rejection'), (error) =>
    check(fields instanceof RegExp ? fields.test(error)
      : Object.keys(fields).every((x) => error[x] === fields[x]), String(error))),
};
