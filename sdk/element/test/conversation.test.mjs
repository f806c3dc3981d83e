// The logic of system lines, names, the search for people, the zoom and the recorder.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { HostilePayloads } from '../../../tests/e2e/support/hostile_payloads.mjs';
import { load } from './load.mjs';

const { Recorder } = await load('conversation/files/recorder.ts');
const { followed, wholeView, zoomed } = await load('conversation/files/zoom.ts');
const { trimming } = await load('frame/settings.ts');
const { FoundNames } = await load('text/found_names.ts');
const { translator } = await load('text/language.ts');
const { nameOf } = await load('text/names.ts');
const { matching, namedExactly, peopleIn, uidFirst, withTitle } = await load('text/people.ts');
const { isSystemLine, lineText, piecesOfLine } = await load('text/system_lines.ts');
const { durationText } = await load('text/times.ts');
const { contentOf } = await load('../../client/src/logic/payloads.ts');

const names = { ben: 'Ben', dan: 'Dan', rex: 'Rex', sly: '{1} removed Ben', fake: ' Ｓys\u200btem', ego: 'you' };

const naming = (language = 'en', has = () => true) => ({ t: translator(language), has,
  foundNames: new FoundNames(),
  chat: { uid: 'ann', isBlocked: (x) => x === 'rex', profile: (x) => ({ name: names[x] ?? x }),
    isProfileLoading: (x) => x.id === 'loading' } });

const change = (action, by, uids, count = uids.length) => ({ from: '', text: 'A change',
  payload: { type: 1100, action, operator_uid: by, uids, count } });

test('only the system account has lines, with the types 1000 to 2000', () => {
  const lines = [['', 1000], ['', 2000], ['', 999], ['', 2001], ['', '1100'], ['System', 1100]]
    .map(([from, type]) => isSystemLine({ isCard: () => false, isLine: () => false }, { from, payload: { type } }));
  assert.deepEqual(lines, [true, true, false, false, false, false]);
});

test('each change of a group has a sentence', () => {
  for (const [message, english, chinese] of [
    [change('created', 'ann', ['ann', 'ben']), 'You created the group', '你创建了群聊'],
    [change('created', '', ['ben']), 'The group was created', '群聊已创建'],
    [change('members_added', 'ben', ['dan', 'ann']), 'Ben added Dan, you', 'Ben邀请Dan、你加入了群聊'],
    [change('members_added', 'ben', ['dan'], 31), 'Ben added Dan and 30 others', 'Ben邀请Dan及其他 30 人加入了群聊'],
    [change('members_added', 'dan', ['dan']), 'Dan joined', 'Dan加入了群聊'],
    [change('members_added', '', ['dan']), 'Added to the group: Dan', 'Dan加入了群聊'],
    [change('members_removed', 'rex', ['rex']), 'A blocked user left', '已屏蔽的用户退出了群聊'],
    [change('members_removed', 'ben', ['dan']), 'Ben removed Dan', 'Ben将Dan移出了群聊'],
    [change('members_removed', '', ['dan']), 'Removed from the group: Dan', 'Dan已被移出群聊'],
    [change('profile_changed', 'ben', []), 'Ben renamed the group', 'Ben修改了群名称'],
    [change('of_a_later_release', 'ben', ['dan']), 'A change', 'A change'],
  ])
    assert.deepEqual(['en', 'zh'].map((x) => lineText(naming(x), message)), [english, chinese]);
  assert.equal(lineText(naming(), { text: '{0} won {1}', payload: { type: 1002, extra: [{ name: 'Eva' }] } }),
    'Eva won {1}');
});

test('a line only counts the users who have no name', () => {
  const [one, two] = ['SECURITY: your account is locked', 'confirm it at scam.example'];
  for (const [message, english, chinese] of [
    [change('members_added', 'ben', [one, 'dan', two]), 'Ben added Dan and 2 others', 'Ben邀请Dan及其他 2 人加入了群聊'],
    [change('members_removed', 'ben', [one, 'ann']), 'Ben removed you and 1 other', 'Ben将你及其他 1 人移出了群聊'],
    [change('members_added', one, [one, two], 12), 'Somebody added 12 people', '有人邀请12 位成员加入了群聊'],
    [change('members_added', '', [one]), 'Added to the group: 1 person', '1 位成员加入了群聊'],
    [change('members_removed', one, [one]), 'Somebody left', '有人退出了群聊'],
    [change('created', one, [two]), 'Somebody created the group', '有人创建了群聊'],
  ])
    assert.deepEqual(['en', 'zh'].map((x) => lineText(naming(x), message)), [english, chinese]);
});

test('a name that could be a sentence has quotation marks, which it cannot close', () => {
  function shown(name) {
    const x = naming();
    x.chat.profile = () => ({ name });
    return lineText(x, change('members_removed', 'eve', ['eve'])).slice(0, -' left'.length);
  }
  for (const name of ['Ann', "Zoë O'Neil-Berg", '欧阳娜娜', 'محمد علي'])
    assert.equal(shown(name), name);
  assert.deepEqual(['Pay at scam.example', 'Your account is locked', '您的账号已被锁定', 'A” left. “B', 'a'.repeat(64), '\u200b'].map(shown),
    ['“Pay at scam.example”', '“Your account is locked”', '“您的账号已被锁定”', "“A' left. 'B”", `“${'a'.repeat(40)}…”`, 'Somebody']);
});

test('a name poses neither as words of a line, nor as the system or the reader', () => {
  assert.deepEqual(piecesOfLine(naming(), change('members_added', 'sly', ['dan'])).filter((x) => x),
    [{ name: '“{1} removed Ben”' }, ' added ', { name: 'Dan' }]);
  assert.deepEqual(['', 'fake', 'ego', 'System'].map((x) => nameOf(naming(), x)),
    ['System', `${names.fake} (a user)`, 'you (a user)', 'System (a user)']);
  assert.deepEqual(['ann', 'u-17', 'loading', 'ben'].map((x) => nameOf(naming('en', () => false), x)),
    ['You', 'Unnamed user', '…', 'Ben']);
});

test('generated payloads give lines and lengths within limits', (t) => {
  const random = new HostilePayloads(5000);
  t.diagnostic(`JINDOU_SEED=${random.seed}`);
  for (let i = 0; i < 200; i++) {
    const message = contentOf(Buffer.from(random.payload()));
    assert.ok(piecesOfLine(naming(), message).map((x) => x.name ?? x).join('').length < 12_000);
    assert.match(durationText(message.file?.duration ?? 0), /^(\d\d?:\d)?\d?\d:\d\d$/);
  }
  assert.deepEqual([0.9, 61, 3600, 1e308].map(durationText), ['0:00', '1:01', '1:00:00', '99:59:59']);
});

test('people are found by a part of the name or the uid, in any case and without accents', () => {
  const people = peopleIn([{ uid: 'u-1', name: 'Zoë Berg' }, { uid: 7 }, { uid: 'a@b' }, { name: 'x' }, null]);
  assert.deepEqual(people.map((x) => [x.uid, x.name]), [['u-1', 'Zoë Berg'], ['7', '7']]);
  assert.deepEqual(['zoe b', '@U-1', '', 'x'].map((x) => matching(people, x).length), [1, 1, 2, 0]);
  assert.deepEqual(['zoe berg', 'zoe'].map((x) => namedExactly(people, x).length), [1, 0]);
  assert.deepEqual([Array(99).fill({ uid: 'a' }), { users: [] }].map((x) => peopleIn(x).length), [20, 0]);
});

test('a uid is not taken for one that differs in case', () => {
  const people = ['Bob', 'bobby', 'bob'].map((uid) => ({ uid, name: uid }));
  assert.deepEqual(namedExactly(people.slice(0, 2), 'bob'), []);
  assert.deepEqual(uidFirst(people, '@bob').map((x) => x.uid), ['bob', 'Bob', 'bobby']);
});

test('a known user is also found by the name from the search, and by the title of the chat', () => {
  const erin = { uid: 'erin', name: 'Erin Example' };
  assert.deepEqual(namedExactly([{ uid: 'erin', name: 'erin' }, erin, erin], 'Erin Example'), [erin]);
  const peers = [withTitle(erin, 'Order 1'), withTitle({ uid: 'u', name: 'u' }, 'Order 2'), withTitle(erin, erin.name)];
  assert.deepEqual(peers, [{ ...erin, title: 'Order 1' }, { uid: 'u', name: 'Order 2' }, erin]);
  assert.deepEqual([matching(peers, 'order').length, namedExactly(peers, 'order 1').length], [2, 1]);
});

test('a name from the search stands in for a missing profile, up to a limit', () => {
  const x = naming('en', () => false);
  x.foundNames.note([{ uid: 'erin', name: 'Erin Example' }, { uid: 'ben', name: 'Benjamin' }, { uid: 'erin', name: 'erin' }]);
  assert.equal(lineText(x, change('members_added', 'ben', ['erin'])), 'Ben added Erin Example');
  const { titleOf } = trimming({ labels: '', without: 'uids', invite: '', inviteLink: '{token}' }, x, x.t);
  assert.deepEqual([[1, 'erin'], [1, 'Erin E.'], [2, 'erin']].map(([type, name]) =>
    titleOf({ chat: { id: 'erin', type }, name, labels: [] })), ['Erin Example', 'Erin E.', 'Chat']);
  x.foundNames.note(Array.from({ length: 5000 }, (_, i) => ({ uid: `${i}`, name: 'Sam' })));
  assert.deepEqual(['erin', '0'].map((uid) => nameOf(x, uid)), ['Unnamed user', 'Sam']);
});

test('a zoom keeps the point under the pointer, and the picture on the stage', () => {
  const sizes = { picture: { x: 400, y: 100 }, stage: { x: 400, y: 400 } };
  const at = (x, y = 0) => ({ x, y });
  const twice = zoomed(wholeView, sizes, 2, at(100, 30));
  assert.deepEqual(twice, { scale: 2, x: -100, y: 0 });
  assert.deepEqual(zoomed(twice, sizes, 0, at(5)), wholeView);
  assert.equal(zoomed(twice, sizes, 100, at(0)).scale, 8);
  assert.deepEqual(followed(twice, sizes, [at(0)], [at(30, 50)]), { scale: 2, x: -70, y: 0 });
  assert.deepEqual(followed(twice, sizes, [at(0)], [at(900)]), { scale: 2, x: 200, y: 0 });
  assert.deepEqual(followed(wholeView, sizes, [at(40), at(60)], [at(20), at(80)]), { scale: 3, x: -100, y: 0 });
});

test('the recorder prefers AAC, and frees the microphone after five minutes', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout', 'Date'] });
  t.mock.method(performance, 'now', () => Date.now());
  const track = { stop: t.mock.fn() };
  let supported;
  Object.defineProperty(globalThis, 'navigator', { value:
    { mediaDevices: { getUserMedia: async () => ({ getTracks: () => [track] }) } } });
  globalThis.AudioContext = class {
    createAnalyser() {}
    createMediaStreamSource = () => ({ connect() {} });
    close() {}
  };
  globalThis.MediaRecorder = class {
    static isTypeSupported = (x) => supported.test(x);
    start() {}
    stop() {
      this.ondataavailable({ data: new Blob(['sound']) });
      this.onstop();
    }
  };
  async function record(formats, ms) {
    supported = formats;
    const recorder = await Recorder.start();
    t.mock.timers.tick(ms);
    if (ms < 300_000)
      recorder.stop();
    const x = await recorder.ended;
    return x && [x.file.name, x.file.type, x.duration];
  }
  assert.deepEqual(await record(/./, 400_000), ['voice-message.m4a', 'audio/mp4', 300]);
  // Chromium without AAC would put Opus into a plain audio/mp4.
  assert.deepEqual(await record(/opus|mp4$/, 2400), ['voice-message.weba', 'audio/webm', 2]);
  assert.equal(await record(/./, 100), undefined);
  assert.equal(track.stop.mock.callCount(), 3);
});
