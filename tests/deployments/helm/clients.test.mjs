// Starts three pods with the values that the manual gives for the client API, JWTs and files.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { test } from 'node:test';

import { signJwt } from '../../e2e/support/jwt.mjs';
import { domain, Release } from './release.mjs';

const yaml = createRequire(new URL('../../e2e/', import.meta.url))('js-yaml');
const page = readFileSync(new URL('../../../docs/operate/kubernetes.md', import.meta.url), 'utf8');
const values = yaml.load(page.split('## The client API')[1].match(/```yaml\n(.*?)```/s)[1]);
const secret = 'a-secret-that-has-at-least-32-bytes';

async function call(address, path, fields) {
  const response = await fetch(`http://${address}${path}`, { method: 'POST', body: JSON.stringify(fields),
    headers: { authorization: `Bearer ${signJwt(secret, { sub: 'ann' })}`, connection: 'close' } });
  return { status: response.status, ...await response.json() };
}

test('each pod accepts a JWT, signs an upload and rejects a forbidden word', async (t) => {
  const release = new Release();
  t.after(() => release.close());
  release.secrets.set('chat-jwt', { data: { 'jwt.secret': btoa(secret) } });
  release.secrets.set('chat-bucket',
    { data: { 'access-key-id': btoa('my-id'), 'secret-access-key': btoa('my-key') } });
  release.configMaps['chat-words'] = { 'words.txt': 'swindle\n' };
  Object.assign(values.options, { cluster: { groups: 4 }, storage: { 'reserve-bytes': '1M' } });
  await release.apply(values);
  release.start(0, 1, 2);
  await release.allReady();

  const viaService = await call(release.forward(`chat-jindou.${domain}`, 5002), '/route', {});
  assert.equal(viaService.wss_addr, 'wss://chat.example.com/socket');
  for (const pod of release.pods) {
    const address = `${pod.address}:5002`;
    const { url } = await call(address, '/file/upload',
      { channel_id: 'ben', channel_type: 1, size: 1, content_type: 'image/png' });
    assert.match(url, /^https:\/\/s3\.example\.com\/chat\/.*Credential=my-id/);
    const rename = (name) => call(address, '/channel/profile', { channel_id: 'ann', channel_type: 1, name });
    assert.equal((await rename('Ann')).status, 200);
    assert.notEqual((await rename('swindle')).status, 200);
    assert.doesNotMatch(pod.log, /\[config-warning\] (?!Web Push is off)/);
  }
});
