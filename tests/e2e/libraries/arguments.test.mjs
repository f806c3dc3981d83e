// Each library rejects a wrong argument before it makes a request.
import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';

import { all, libraries } from '../support/libraries.mjs';
import { LossyProxy } from '../support/lossy_proxy.mjs';
import { NodeProcess } from '../support/node_process.mjs';

let node;
before(async () => { node = await NodeProcess.start('--cluster.groups=4'); });

after(() => {
  libraries.forEach((x) => x.close());
  return node.discard();
});

const wrong = {
  id: [null, 7, true, '', ' ', ['ann'], 'half \ud83d'],
  optionalId: [0, 7, false, ' ', ['ann']],
  message: [0, 7, false, '', '0', '07', '7 ', 'a', `${2n ** 64n}`, ['7'], { seq: 1 }],
  text: [0, 7, false, ['a'], { a: 1 }],
  flag: ['false', 'true', '0', '', 2, -1, [], {}],
  object: ['', 'a', 0, 7, false, []],
  prefix: [0, 7, false, ' ', ['a'], 'half \ud83d'],
  list: ['ann', '', 0, 7, false, [null], [7], [''], [['ann']]],
  sessionId: ['5', '', 0, -1, 1.5, true],
  count: ['5', '', -1, 1.5, true, [5]],
  seconds: ['5', '', true, [5]],
};

const groupFlags = ['readOnly', 'open', 'adminsChangeMembers', 'adminsChangeProfile', 'membersLeave',
  'ownerSetsRoles', 'ownerDisbands', 'succession', 'systemLines', 'frozen', 'finalMessages', 'alertObservers', 'unread',
  'publicRead', 'publicWrite', 'readersReact', 'sendBan'];
const profile = { name: 'text', picture: 'text', extra: 'object' };
const sending = { sender: 'optionalId', idempotencyKey: 'optionalId', redDot: 'flag', keepUnread: 'flag', replyTo: 'message' };
const content = { text: 'text', payload: 'object', title: 'text', buttons: 'list' };
const where = { group: 'id', between: 'list' };

/** Each method with options, and the kind of each option. */
const optionsOf = (chat, group = 'team') => [
  [(x) => chat.groups.set(group, x), { ...profile, members: 'list', admins: 'list', owner: 'optionalId',
    observers: 'list', notes: 'list', labels: 'list', slowSeconds: 'count', ...Object.fromEntries(groupFlags.map((x) => [x, 'flag'])) }],
  [(x) => chat.groups.add(group, ['ann'], x), { unread: 'flag' }],
  [(x) => chat.invites.create(group, x), { expiresIn: 'count', needsApproval: 'flag' }],
  [(x) => chat.users.set('ann', x), profile],
  [(x) => chat.users.erase('ann', x), { keepBan: 'flag', keepReports: 'flag' }],
  [(x) => chat.users.logOut('ann', x), { deviceId: 'optionalId', sessionId: 'sessionId', reason: 'text', reasonCode: 'count' }],
  [(x) => chat.token('ann', x), { name: 'text', picture: 'text', expiresIn: 'seconds', claims: 'object' }],
  [(x) => chat.send({ group, text: 'hi', ...x }), { group: 'id', ...content, ...sending }],
  [(x) => chat.stream({ group, ...x }), { group: 'id', stoppableBy: 'list', payload: 'object', ...sending }],
  [(x) => chat.sendLine({ group, text: 'hi', ...x }), { group: 'id', text: 'id', unread: 'flag', idempotencyKey: 'optionalId' }],
  [(x) => chat.edit('7', { group, text: 'hi', ...x }), { ...where, ...content, keepPresses: 'flag' }],
  ...['recall', 'pin', 'unpin'].map((name) => [(x) => chat[name]('7', { group, ...x }), where]),
  [(x) => all(chat.thread('7', { group, ...x })), where],
  [(x) => all(chat.history({ group, ...x })),
    { group: 'id', between: 'list', after: 'count', before: 'count', limit: 'count', newestFirst: 'flag' }],
  [(x) => chat.files.upload(Buffer.from('a'), { group, name: 'a.txt', ...x }),
    { group: 'id', name: 'id', contentType: 'text', width: 'count', height: 'count' }],
  [(x) => chat.call('/features', {}, x), { repeatable: 'flag' }],
];

/** Each method with other arguments, their right values, and their kinds. */
const argumentsOf = ({ groups, users, contacts, files, token, call, resumeStream, choice, recall, pin, unpin }) => [
  ...[groups.set, groups.get, groups.disband, groups.erase, groups.erasureState].map((x) => [x, groups, ['team'], ['id']]),
  ...[groups, users].map((x) => [(prefix) => all(x.list(prefix)), x, [], ['prefix']]),
  ...[groups.add, groups.remove].map((x) => [x, groups, ['team', ['ann']], ['id', 'list']]),
  ...[groups.silence, groups.unsilence, groups.bar, groups.unbar].map((x) => [x, groups, ['team', 'ann'], ['id', 'id']]),
  ...['get', 'ban', 'unban', 'silence', 'unsilence', 'logOut', 'erase', 'erasureState']
    .map((x) => [users[x], users, ['ann'], ['id']]),
  ...[users.block, users.unblock].map((x) => [x, users, ['ann', 'ben'], ['id', 'id']]),
  ...[contacts.add, contacts.remove].map((x) => [x, contacts, ['ann', 'ben'], ['id', 'id']]),
  [contacts.get, contacts, ['ann'], ['id']],
  [files.link, files, [], ['id']],
  [token, undefined, [], ['id']],
  [call, undefined, [], ['id']],
  ...[resumeStream, choice].map((x) => [x, undefined, [], ['id']]),
  ...[recall, pin, unpin].map((x) => [x, undefined, ['7', { group: 'team' }], ['message']]),
];

const isRejected = (call, what) =>
  assert.rejects(async () => call(), { name: /^(TypeError|ValueError)$/ }, what);

for (const library of libraries) describe(library.name, () => {
  async function setUp(t) {
    const proxy = await LossyProxy.start(t, node.http);
    const chat = await library.open(proxy.url, { token: node.token, jwtSecret: 's', timeoutMs: 120_000 });
    return { chat, proxy, group: `${library.name} ${t.name}` };
  }

  it('rejects each option of a wrong type', async (t) => {
    const { chat, proxy } = await setUp(t);
    for (const [call, options] of optionsOf(chat)) {
      await isRejected(() => call({ misspelled: 1 }), `${call}`);
      for (const [name, kind] of Object.entries(options))
        for (const value of wrong[kind])
          await isRejected(() => call({ [name]: value }), `${call} with ${name}: ${JSON.stringify(value)}`);
    }
    assert.deepEqual(proxy.requests, []);
  });

  it('rejects each other argument of a wrong type', async (t) => {
    const { chat, proxy } = await setUp(t);
    for (const [row, [method, part = chat, right, kinds]] of argumentsOf(chat).entries())
      for (const [at, kind] of kinds.entries())
        for (const value of [null, ...wrong[kind]])
          await isRejected(() => Reflect.apply(method, part, Object.assign([...right], { [at]: value })),
            `row ${row}, argument ${at}: ${JSON.stringify(value)}`);
    for (const body of ['', '{}', 0, 7, false])
      await isRejected(() => chat.call('/features', body), `the body ${body}`);
    for (const options of [{ token: 7 }, { jwtSecret: 7 }, { webhookSecret: [7] }, { timeoutMs: 0 }])
      await isRejected(() => library.open(proxy.url, options), JSON.stringify(options));
    for (const url of [null, 7, [], [7]])
      await isRejected(() => library.open(url), `the url ${url}`);
    assert.deepEqual(proxy.requests, []);
  });

  it('says what is wrong with a card, a line or an edit', async (t) => {
    const { chat, proxy, group } = await setUp(t);
    const yes = { id: 'yes', label: 'Yes' };
    const second = (button) => ({ buttons: [yes, button] });
    for (const [options, error] of [
      [second(yes), /two buttons have the id "yes"/],
      [second({ id: 'no', label: ' ' }), /the label of buttons\[1\] must/],
      [second({ id: 'no', label: '🚲'.repeat(81) }), /buttons\[1\] has more than 80 characters/],
      [second({ id: `${'é'.repeat(32)}x`, label: 'No' }), /buttons\[1\] has more than 64 bytes/],
      [second({ id: 7, label: 'No' }), /the id of buttons\[1\] must be a string/],
      [second({ label: 'No' }), /either an id or a url/],
      [second({ id: 'no', label: 'No', url: 'https://a.example' }), /either an id or a url/],
      [second({ label: 'No', url: 'javascript:alert(1)' }), /must begin with https/],
      [second({ id: 'no', label: 'No', style: 'red' }), /unknown option style/],
      [{ buttons: [...'abcdefghijk'].map((id) => ({ id, label: id })) }, /at most 10 buttons/],
      [{ buttons: [yes], text: '' }, /the text of a card/],
      [{ buttons: [yes], payload: { type: 1500 } }, /only a text or a card/],
      [{ title: 'Order' }, /a title needs buttons/],
    ])
      await assert.rejects(chat.send({ group, text: 'Refund?', ...options }), error);
    await assert.rejects(chat.sendLine({ group, sender: 'ann', text: 'Paid' }), /has no sender/);
    await assert.rejects(chat.edit('7', { group }), /give text, payload/);
    assert.deepEqual(proxy.requests, []);
  });

  it('keeps a stream open after a wrong text', async (t) => {
    const { chat, group } = await setUp(t);
    await chat.groups.set(group);
    const stream = await chat.stream({ group });
    for (const method of ['write', 'replace', 'close', 'fail'])
      await isRejected(() => stream[method](7), method);
    await stream.write('a');
    await stream.close(null);
    assert.equal((await all(chat.history({ group })))[0].text, 'a');
  });

  it('takes 0 and 1 as flags, and changes nothing for null or undefined', async (t) => {
    const { chat, group } = await setUp(t);
    const state = { name: 'Team', extra: { a: 1 }, members: ['ann'], admins: ['ben'], owner: 'cem', readOnly: 1, open: 0,
      observers: ['dan'], alertObservers: 1, notes: ['dan'], labels: ['open'], frozen: 1 };
    await chat.groups.set(group, state);
    const before = await chat.groups.get(group);
    assert.deepEqual([before.readOnly, before.raw.open], [true, 0]);
    for (const name of [...Object.keys(state), 'picture']) {
      assert.equal(await chat.groups.set(group, { [name]: undefined }), false, name);
      const call = () => chat.groups.set(group, { [name]: null });
      if (library.name === 'js' && !(name in profile))
        await isRejected(call, name);
      else
        assert.equal(await call(), false, name);
    }
    assert.deepEqual(await chat.groups.get(group), before);
    assert.ok(await chat.token('ann', { name: null, picture: null }));
    if (library.name === 'js')
      return;
    await chat.send({ group, text: 'hi', redDot: null, keepUnread: null });
    const [{ raw }] = await all(chat.history({ group, after: null, before: null, limit: null }));
    assert.equal(raw.header.red_dot, 1);
  });

  it('writes nothing if a list is too long, and counts no member as an observer', async (t) => {
    const { chat, group } = await setUp(t);
    const observers = Array.from({ length: 501 }, (_, i) => `staff${i}`);
    await chat.groups.set(group, { observers: ['dan'] });
    const before = await chat.groups.get(group);
    await assert.rejects(chat.groups.set(group, { name: 'No', observers }), /at most 500 observers/);
    await assert.rejects(chat.groups.set(group, { name: 'No', notes: observers }), /notes has at most 500/);
    assert.deepEqual(await chat.groups.get(group), before);
    await chat.groups.set(group, { members: ['staff0'], observers });
    assert.equal((await chat.groups.get(group)).observers.length, 500);
  });

  it('names a new member who could not log in, and lets an earlier one stay or go', async (t) => {
    const { chat, group } = await setUp(t);
    const earlier = 'old@a.example';
    await node.must('/channel/subscriber_add', { channel_id: group, subscribers: [earlier] });
    for (const uid of ['eve@a.example', 'a#b', 'line\nbreak', 'a____cmd', 'é'.repeat(513)])
      for (const call of [
        () => chat.groups.add(group, ['ann', uid]), () => chat.contacts.add('ann', uid),
        ...[{ members: [uid] }, { admins: [uid] }, { owner: uid }, { observers: [uid] }, { notes: [uid] }]
          .map((x) => () => chat.groups.set(group, { name: 'No', ...x })),
      ])
        await assert.rejects(call, (x) => /TypeError|ValueError/.test(x.name) && x.message.includes(JSON.stringify(uid.slice(0, 100))));
    await chat.groups.set(group, { members: [earlier, 'ann'] });
    const { name, members } = await chat.groups.get(group);
    assert.deepEqual([name, members], ['', ['ann', earlier]]);
    await chat.groups.remove(group, [earlier]);
    assert.deepEqual((await chat.groups.get(group)).members, ['ann']);
  });
});

it('rejects what JSON would turn into an empty object, in JavaScript', async () => {
  const chat = await libraries[0].open(`http://${node.http}`, { token: node.token });
  for (const value of [new Map([['a', 1]]), Promise.resolve({}), new Date()]) {
    await isRejected(() => chat.groups.set('team', value));
    await isRejected(() => chat.users.set('ann', { extra: value }));
    await isRejected(() => chat.groups.set('team', { members: value }));
  }
});

it('fills each list from one iterator, and empties none for a used one, in JavaScript', async () => {
  const { groups } = await libraries[0].open(`http://${node.http}`, { token: node.token });
  const team = ['ann', 'ben'].values();
  await groups.set('iterators', { observers: team, notes: team, labels: team });
  const group = await groups.get('iterators');
  assert.deepEqual([group.observers, group.notes, group.labels], Array(3).fill(['ann', 'ben']));
  await assert.rejects(groups.set('iterators', { notes: team }), /notes is an iterator that was already used/);
  await assert.rejects(groups.add('iterators', team), /already used/);
  assert.deepEqual(await groups.get('iterators'), group);
  const heads = new Set(['cem', 'dan']).keys();
  await groups.set('iterators', { members: heads, admins: heads, notes: [].values() });
  const { admins, notes } = await groups.get('iterators');
  assert.deepEqual([admins, notes], [['cem', 'dan'], []]);
});
