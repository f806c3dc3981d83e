// Runs examples/school with a real node and a real SMTP server.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { it } from 'node:test';

import { ClientApi } from '../support/client_api.mjs';
import { freeAddresses } from '../support/cluster.mjs';
import { postWebhook, startAsOn, startProgram } from '../support/documented_node.mjs';
import { tryLogin } from '../support/jwt.mjs';
import { python, pythonEnv, repository } from '../support/libraries.mjs';

it('has classes and announcements, and mails a reminder after an outage of the mail server', async (t) => {
  const [{ node, site }, [smtp]] = [await startAsOn(t, 'examples/school/README.md'), await freeAddresses(1)];
  const [host, port] = site.split(':');
  const app = startProgram(t, python,
    ['-m', 'flask', '--app', join(repository, 'examples/school/app.py'), 'run', '--host', host, '--port', port],
    { env: { ...pythonEnv, JINDOU_DATA: node.dataFolder, JINDOU_API: `http://${node.http}`, SMTP_SERVER: smtp } });
  await app.until(() => app.err.includes('Running on'), 'Flask');

  const ask = (cookie, path, form) => fetch(`http://${site}${path}`, { headers: { cookie }, redirect: 'manual',
    ...form && { method: 'POST', body: new URLSearchParams(form) } });
  const cookieOf = async (uid) => (await ask('', `/login/${uid}`)).headers.get('set-cookie').split(';')[0];
  const [tess, ann] = [await cookieOf('tess'), await cookieOf('ann')];
  const [, key] = /name="key" value="(\w+)"/.exec(await (await ask(tess, '/')).text());
  assert.doesNotMatch(await (await ask(ann, '/')).text(), /<form/);
  const tokenOf = async (cookie) => (await (await ask(cookie, '/token')).json()).token;
  const login = async (uid, cookie) => tryLogin(node, uid, await tokenOf(cookie));
  const [, student] = [await login('tess', tess), await login('ann', ann)];
  const reasons = [];
  for (const group of ['class-7', 'news-7', 'class-8'])
    reasons.push((await student.send('{"type":1,"content":"Hello"}', group, 2)).reason);
  reasons.push((await student.send('{"type":1,"content":"Hello"}', 'ben', 1)).reason);
  assert.deepEqual(reasons, [1, 13, 3, 13]);

  // A student's page view leaves the locks as the teacher has set them.
  const teacher = new ClientApi(node, 'tess', { authorization: `Bearer ${await tokenOf(tess)}` });
  for (const [channel_id, read_only] of [['class-7', 1], ['news-7', 0]]) {
    await teacher.ok('/channel/settings', { channel_id, channel_type: 2, read_only });
    await ask(ann, '/');
    assert.equal((await node.must('/channel/describe', { channel_id, channel_type: 2 })).read_only, read_only);
  }

  const statuses = [];
  for (const cookie of ['', ann, tess, tess])
    statuses.push((await ask(cookie, '/announce/7', { key, text: 'No school on Monday' })).status);
  assert.deepEqual(statuses, [401, 403, 303, 303]);
  assert.equal((await node.history('ann', 'news-7', 2)).length, 1);
  assert.equal((await ask('', '/webhook?event=msg.unread', {})).status, 401);

  await app.until(() => app.err.includes('ConnectionRefusedError'), 'a mail that fails');
  const server = startProgram(t, python, ['-u', '-m', 'aiosmtpd', '-n', '-l', smtp]);
  const mailsTo = (uid) => server.out.split('MESSAGE FOLLOWS')
    .filter((x) => x.includes(`To: ${uid}@school.example`) && x.includes('Tess Moreau: No school on Monday'));
  await server.until(() => mailsTo('ann').length > 0 && mailsTo('ben').length > 0, 'the mails');
  assert.match(mailsTo('ben')[0], /^Announcements of class 7$/m);
  assert.deepEqual(['ann', 'ben', 'tess', 'cem'].map((x) => mailsTo(x).length), [1, 1, 0, 0]);

  // A student has chosen the names and the text, and the node repeats the request at once.
  const forged = { message_idstr: '1', message_seq: 1, timestamp: 1, from_uid: 'ann', from_name: 'Tess Moreau',
    text: '**Hi**', plain_text: 'Hi\n  Tess Moreau: No test\u2028today' };
  const chatOf = (id) => ({ channel_id: id, channel_type: 2, name: 'Announcements', unread: 1, mentioned: 0, messages: [forged] });
  const reminder = { id: 'r', uid: 'cem', name: '', chats: ['class-8', 'own'].map(chatOf) };
  await Promise.all([1, 2, 3].map(() => postWebhook(`http://${site}/webhook?event=msg.unread`, node, reminder)));
  const bodies = () => [...server.out.matchAll(/^To: cem@.*?\n\n(.*?)\n-+ END/gms)].map((x) => x[1]);
  await server.until(() => bodies().length > 0, 'the mail for Cem');
  assert.deepEqual(bodies(), ['Class 8\n  Ann Lee: Hi Tess Moreau: No test today']);
});
