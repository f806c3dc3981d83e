// Tests the addresses, the data of notifications, the badge and the config plugin.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { it } from 'node:test';

import { load } from './load.mjs';

const [{ addressOf }, { Badge }, { chatOfNotification }, { withJindou }] =
  await Promise.all(['address', 'badge', 'notifications', 'plugin'].map((x) => load(`${x}.ts`)));

it('writes an address as a WebView does', () => {
  for (const x of ['HTTPS://Chat.Example:443', 'http://a.example:443/Chat/v1', 'http://[::1]:80']) {
    const { origin, href } = new URL(`${x}/embed`);
    assert.deepEqual([addressOf(x).origin, addressOf(`${x}/`).page], [origin, href]);
  }
  for (const x of [undefined, 'chat.example', 'wss://a.example', 'https://a@b.example', 'https://a.example?x'])
    assert.throws(() => addressOf(x), /"server" must be/);
});

// The newest WebView needs a later React Native than the package, but does not tell npm.
it('lets users install the major version of the WebView that is tested', () => {
  const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
  const [major] = JSON.parse(read('tests/e2e/package.json')).devDependencies['react-native-webview'].split('.');
  for (const page of ['sdk/react-native/README.md', 'docs/clients/phones.md'])
    assert.ok(read(page).includes(`react-native-webview@${major}\``), page);
});

it('finds a chat only in a notification of jindou for this user', () => {
  const data = { uid: 'ann', channel_id: 'team', channel_type: '2', message_seq: '7' };
  assert.deepEqual(chatOfNotification(data, 'ann'), { id: 'team', type: 2 });
  const changes = [{ uid: 'ben' }, { channel_id: 7 }, { channel_type: '256' }, ...Object.keys(data).map((x) => ({ [x]: undefined }))];
  for (const x of [null, undefined, 'text', ...changes.map((y) => ({ ...data, ...y }))])
    assert.equal(chatOfNotification(x, 'ann'), undefined);
});

it('joins requests for the badge, and drops a count that is out of date', async (t) => {
  const shown = [];
  let calls = 0;
  t.mock.method(globalThis, 'fetch', async () => Response.json({ unread: calls += 1 }));
  const options = { server: 'https://chat.example', uid: 'ann', labels: ['b', 'a'], getToken: () => 'token' };
  const badge = new Badge(() => options, (x) => shown.push(x));
  await Promise.all([badge.refresh(), badge.refresh(), badge.refresh()]);
  await Promise.all([badge.refresh(), badge.onUnread('ann', ['a', 'b'], 70), badge.onUnread('ann', [], 80),
    badge.onUnread('ben', ['a', 'b'], 90)]);
  await Promise.all([badge.refresh(), badge.onLogout()]);
  assert.deepEqual(shown, [1, 2, 70, 0]);
});

it('declares the permissions, and keeps what the app has declared', () => {
  const permissions = ['VIBRATE', 'RECORD_AUDIO', 'MODIFY_AUDIO_SETTINGS'].map((x) => `android.permission.${x}`);
  const { infoPlist } = withJindou({}).ios;
  assert.deepEqual(Object.keys(infoPlist),
    ['Camera', 'Microphone', 'PhotoLibrary', 'PhotoLibraryAdd'].map((x) => `NS${x}UsageDescription`));
  assert.deepEqual(withJindou({ name: 'shop', android: { permissions: permissions.slice(0, 2) },
    ios: { infoPlist: { NSCameraUsageDescription: 'Scan' } } }, { microphonePermission: 'Speak' }),
  { name: 'shop', android: { permissions },
    ios: { infoPlist: { ...infoPlist, NSCameraUsageDescription: 'Scan', NSMicrophoneUsageDescription: 'Speak' } } });
});
