// Tests what the console shows about files.
// Part of `make test`.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { assertAccessible } from '../support/accessibility.mjs';
import { ClientApi } from '../support/client_api.mjs';
import { launchBrowser, logIn, pageOf } from '../support/console.mjs';
import { pick, send, stores, team, upload } from '../support/file_nodes.mjs';
import { ask } from '../support/shell.mjs';

test('support sees the quota and each failed upload once, also in the console', async (t) => {
  const { node, remove } = await stores.disk(t, '--files.bytes-max=100', '--files.daily-bytes-max=50');
  const key = await upload(node, 'ann');
  await send(node, 'ann', key);
  const ann = new ClientApi(node, 'ann');
  assert.equal(await ann.outcome('/file/upload', { ...team, size: 101 }), '413 file_too_large');
  assert.equal((await node.post('/file/upload',
    { channel_id: 'ben', channel_type: 1, login_uid: 'ann', size: 48 })).status, 409);
  assert.notEqual(await ann.outcome('/channel/messagesync', { ...team, channel_id: 'other' }), '200');
  const got = await ask(node, 'user ann uploads', 'look');
  assert.deepEqual(pick(got, 'uploads_today', 'uploaded_today_bytes', 'uploaded_limit_bytes'), [1, 3, 50]);
  assert.deepEqual(got.rows.map((x) => pick(x, 'cause', 'code', 'channel')),
    [['limit_reached', 409, 'ann@ben/1'], ['file_too_large', 413, 'team/2']]);
  assert.deepEqual((await ask(node, 'user ben uploads', 'look')).rows, []);
  const { url } = await new ClientApi(node, 'ben').ok('/file/upload',
    { channel_id: 'ann', channel_type: 1, size: 3 });
  const put = async (to) => (await fetch(to, { method: 'PUT', body: 'four' })).status;
  assert.deepEqual([await put(url), await put(`${url}0`)], [400, 403]);
  assert.deepEqual((await ask(node, 'user ben uploads', 'look')).rows.map((x) => pick(x, 'cause', 'code')),
    [['wrong_length', 400]]);

  const browser = await launchBrowser();
  t.after(() => browser.close());
  const page = await browser.newPage();
  const sees = (where, text) => page.locator(where).filter({ hasText: text }).first().waitFor();
  await logIn(page, node, 'operate');
  await page.goto(pageOf(node, 'user', { uid: 'ann', filter: 'upload' }));
  await sees('[data-fact=uploaded_today]', '3 B of 50 B');
  await sees('#events', 'File is too large');
  remove(key);
  await page.goto(pageOf(node, 'message', { channel: 'team/2', seq: '1' }));
  await sees('#files', key);
  await assertAccessible(page);
  await page.getByRole('link', { name: key }).click();
  await sees('#holds [data-fact=stored]', 'Missing');
  await page.getByRole('button', { name: 'Count' }).click();
  await sees('#uploaders tbody a', 'ann');
  await sees('#files [data-fact=size]', '6 B');
  await sees('#holds tbody', 'team');
  await assertAccessible(page);
  await page.getByRole('button', { name: 'Pause deletion' }).click();
  await page.click('dialog [type=submit]');
  await sees('[data-fact=deletion]', 'Paused');
});
