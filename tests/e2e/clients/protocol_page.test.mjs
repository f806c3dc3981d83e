// Checks the binary protocol in docs/reference/protocol.md. Its test vector must match the client that
// protocol5.test.mjs runs against a node. Its tables must give the golden frames, which the node's codec must also give.
// Part of `make test`.
import assert from 'node:assert/strict';
import { createPrivateKey, createPublicKey, diffieHellman } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { Client, type } from '../support/client5.mjs';

const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const page = read('docs/reference/protocol.md');
const section = (title) => page.split(`\n### ${title}\n`)[1].split('\n#')[0];
const bytesOf = (hex) => Buffer.from(hex.replaceAll(/\s/g, ''), 'hex');
const snakeCase = (name) => name.replaceAll(/[A-Z]/g, (x) => `_${x.toLowerCase()}`);

/** The cells of the table rows that begin with `start`. */
const rowsOf = (title, start) => section(title).split('\n').filter((x) => start.test(x))
  .map((x) => x.split('|').slice(1, -1).map((cell) => cell.trim()));

/** The values of the test vector, by name. An indented line continues a value. */
const vector = Object.fromEntries(section('Test vector').split('```')[1].matchAll(/^(\S.*?) {2,}(.+(?:\n .+)*)/gm)
  .map(([, name, value]) => [name, value]));

function keyPairOf(hex) {
  const pkcs8Prefix = '302e020100300506032b656e04220420';
  const privateKey = createPrivateKey({ key: bytesOf(pkcs8Prefix + hex), type: 'pkcs8', format: 'der' });
  return { privateKey, publicKey: createPublicKey(privateKey) };
}

function clientWith(privateKey, peerKey) {
  const client = new Client('', '', { acknowledges: false });
  client.keys.pair = keyPairOf(privateKey);
  client.keys.agree(peerKey, vector.salt);
  return client;
}

const newClient = () => clientWith(vector['client private key'], vector.serverKey);

/** Checks the signed text of a frame with these fields against the table and the vector. */
function checkSignature(frame, fields) {
  const [[, names]] = rowsOf('Encryption', new RegExp(`^\\| ${frame} `));
  const signed = names.match(/\w+/g).map((x) => ({ ...fields, payload: vector.payload })[x]).join('');
  assert.equal(signed, vector[`${frame} signed text`]);
  assert.equal(newClient().keys.sign(signed), vector[`${frame} msgKey`]);
}

test('both ends derive the key of the vector', () => {
  const client = newClient().keys;
  const node = clientWith(vector['node private key'], vector.clientKey).keys;
  assert.equal(client.clientKey, vector.clientKey);
  assert.equal(node.clientKey, vector.serverKey);
  assert.equal(diffieHellman({ ...client.pair, publicKey: node.pair.publicKey }).toString('hex'), vector.secret);
  assert.equal(client.key.toString(), vector.key);
  assert.equal(node.key.toString(), vector.key);
  assert.equal(client.encrypt(vector['plain payload']), vector.payload);
});

test('the client writes the SEND of the vector', () => {
  const client = Object.assign(newClient(), { lastSeq: 11 });
  assert.deepEqual(client.sendFrame(vector['plain payload'], 'bob', 1, { clientMsgNo: 'm-1', flags: 2 }),
    bytesOf(vector['SEND frame']));
  checkSignature('SEND', { clientSeq: 12, clientMsgNo: 'm-1', channelId: 'bob', channelType: 1 });
});

test('the client reads the RECV of the vector', () => {
  const client = newClient();
  const frame = bytesOf(vector['RECV frame']);
  assert.equal(frame[1], frame.length - 2);
  client.take({ kind: frame[0] >> 4, flags: frame[0] & 15, body: frame.subarray(2) });
  assert.deepEqual(client.recvs, [{ flags: 2, setting: 0, msgKey: vector['RECV msgKey'], keyIsRight: true,
    fromUid: 'alice', channelId: 'alice', channelType: 1, expire: 0, clientMsgNo: 'm-1',
    id: 2136557100321476608n, seq: 4, timestamp: 1798229882, text: vector['plain payload'] }]);
  const [recv] = client.recvs;
  checkSignature('RECV', { ...recv, messageId: recv.id, messageSeq: recv.seq });
});

function integerHex(value, fieldType) {
  const bits = Number(fieldType.slice(1));
  assert.equal(BigInt[fieldType[0] === 'u' ? 'asUintN' : 'asIntN'](bits, BigInt(value)), BigInt(value));
  return BigInt.asUintN(bits, BigInt(value)).toString(16).padStart(bits / 4, '0');
}

function fieldHex(fields, name, fieldType) {
  if (fieldType === 'rest')
    return fields[`${name}_hex`];
  if (fieldType !== 'string')
    return integerHex(fields[name], fieldType);
  const text = Buffer.from(fields[name]);
  return integerHex(text.length, 'u16') + text.toString('hex');
}

const lengthHex = (size) => size < 128 ? integerHex(size, 'u8')
  : integerHex(size & 127 | 128, 'u8') + lengthHex(size >> 7);

/** Encodes the fields of a golden frame by a row of the page's table. */
function frameHex([number, , , layout], fields) {
  const flags = rowsOf('Flags and setting', /^\| 0x\w+ \| `/)
    .filter(([, name]) => fields.flags?.[snakeCase(name.match(/\w+/)[0])])
    .reduce((sum, [bit]) => sum + Number(bit), fields.has_server_version ? 1 : 0);
  const body = [...layout.matchAll(/`(\w+)` (\w+)(?: \(only with setting (\w+)\))?/g)]
    .filter(([, , , bit]) => !bit || fields.setting & Number(bit))
    .map(([, name, fieldType]) => fieldHex(fields, snakeCase(name), fieldType)).join('');
  return integerHex(Number(number) << 4 | flags, 'u8') + (body && lengthHex(body.length / 2) + body);
}

test('the tables give the golden frames of version 5', () => {
  const golden = JSON.parse(read('tests/golden/golden-vectors.json')).vectors.filter((x) => x.protocol_version === 5);
  const rows = rowsOf('Frames', /^\| \d+ \|/);
  assert.deepEqual(Object.fromEntries(rows.map(([number, name]) => [name.toLowerCase(), Number(number)])), type);
  for (const row of rows) {
    const frames = golden.filter((x) => x.fields.frame === row[1]);
    assert.ok(frames.length > 0, row[1]);
    for (const { name, fields, hex } of frames)
      assert.equal(frameHex(row, fields), hex, name);
  }
});
