// The tests of release 0.5.0 that fail with this build. tests/README.md describes the fields.
export { everywhere } from './differences-0.6.0.mjs';

const newUid = '/features did not tell a client its uid, so logins with jwt.uid-claim failed.';
const pinsFormat = (test) => ({ file: 'storage/golden_data.test.mjs', test,
  reason: 'The test pins the store format of its release.',
  replace: [['const newestFormat = 10;', 'const newestFormat = 15;']] });
const pinsPrivacy = (file, test) => ({ file, test,
  reason: 'The test pins the response of /user/privacy, which has the new field only_contacts_add.',
  replace: [0, 1].map((x) => [`), { hide_read_marks: ${x} }`, `), { hide_read_marks: ${x}, only_contacts_add: 0 }`]) });
const pinsErasure = (file, test) => ({ file, test, copy: ['actors/http/api/openapi.json'],
  reason: 'The test pins the status of an erasure, which has the new field files_pending.' });
const unnamedGroup = (test, ...replace) => ({ file: 'api/push_feed.test.mjs', test, replace,
  reason: 'The title of a push was the id of a group without a name. The sender has moved there from the body.' });

export default [
  { file: 'api/api_manual.test.mjs', test: 'the node serves the description from the source tree',
    reason: newUid, copy: ['actors/http/api/openapi.json'] },
  pinsErasure('api/api_manual.test.mjs', 'each call has an example that gives the documented response'),
  pinsErasure('api/erase_user.test.mjs', 'erasing users > a node exports a user, erases it, and leaves a new one alone'),
  pinsErasure('api/erase_user.test.mjs', 'erasing users > a job survives a killed leader and waits for that member'),
  { file: 'api/callers.test.mjs', test: 'tells an app which features are on',
    reason: `${newUid} It also names new features and a limit.`,
    replace: [["assert.deepEqual(await new ClientApi(node, 'app').ok('/features'), {",
      "const features = await new ClientApi(node, 'app').ok('/features');\n  assert.deepEqual(features, { ...features,"]] },
  pinsPrivacy('api/blocks.test.mjs',
    'shows hidden read marks only as delivered, and still lowers the unread count'),
  pinsPrivacy('clients/demo_moderation.test.mjs', 'a user uploads a profile picture and hides read marks'),
  { file: 'api/file_stores.test.mjs', test: '--check-bucket accepts each store with its own kind',
    reason: '--check-bucket passed a store that obeys x-amz-copy-source. Its new step leaves an empty file, '
      + 'and it warns if files.delete-url is empty.',
    replace: [['bucket.objects.size], [0, 1]', 'bucket.objects.size], [0, 2]'],
      ['/^ok .*', '/^(ok|warning deletion:) .*']] },
  { file: 'js_client/types.test.mjs', test: 'has the types of the calls that the node describes',
    reason: newUid, copy: ['apps/js-client/src/openapi.ts'] },
  { file: 'operation/metrics_page.test.mjs', test: 'the metrics reference is up to date',
    reason: 'The test pins the page of its release, which lacks the new metrics.',
    copy: ['docs/reference/metrics.md', 'scripts/metrics-reference.mjs'] },
  { file: 'security/console_access.test.mjs', test: 'pages and data have a strict policy and are not cached',
    reason: 'The console did not show a reported profile picture that is a data: address.',
    replace: [['doesNotMatch(policy,', `doesNotMatch(policy.replace("img-src 'self' data:", ''),`]] },
  { file: 'api/reports.test.mjs', test: 'wrong reports are rejected, and the client API has no call of the moderators',
    reason: 'A member who was insulted and then removed could not report the group.',
    replace: [["    ['ben', room, '403 channel_not_accessible'],\n", '']] },
  { file: 'api/files.test.mjs', test: 'files on three nodes > forwards a file from chat to chat, and to nobody else',
    reason: 'An erasure took the file of another user from a chat, if the erased user had forwarded it.',
    replace: [["keys: [key] })).files.length === 0, 'the erasure')", "keys: [key] })).files.length === 1, 'the file')"]] },
  unnamedGroup('no push > comes from a muted chat or a large group, unless the user is mentioned by uid',
    ["'ann: you'", "'you'"]),
  unnamedGroup('no push > has the text from before an edit', ["'ann: second'", "'second'"]),
  unnamedGroup('the content > tells the author of a reaction, but not of an own or a blocked one', ["'fan: 👍", "'👍"]),
  { file: 'api/push_feed.test.mjs', test: 'the content > names the sender and the group, and is the same for each provider',
    reason: 'A preview showed the id of a group, and no caption. The test also pins the data of FCM, which has the new msg_id.',
    replace: [['[group.channel_id, `Sam: ${', "['Sam', `${"], ["['Team', 'Neu', shared.tag]", "['Team', 'Sam: a picture', shared.tag]"]],
    copy: ['tests/e2e/support/push_providers.mjs'] },
  { file: 'push/providers.test.mjs', test: 'the request > to FCM follows the schema of Google',
    reason: 'The test pins the message. Firebase showed nothing in a browser, and lost message_id on iOS.',
    replace: [['const { apns, ...message } = push.json.message;',
      `const { apns, webpush, ...message } = push.json.message;
       for (const x of [message.data, apns.payload, push.data]) { delete x.msg_id; delete x.badge; }`]] },
  { file: 'push/providers.test.mjs', test: 'the request > is cut to 2,600 bytes',
    reason: 'The test pins the size of a message to FCM, which now also has a part for browsers.',
    replace: [['size <= 2600 && size > 2600 - 12',
      "(provider === 'fcm' ? size <= 3900 && size > 3900 - 18 : size <= 2600 && size > 2600 - 12)"]] },
  { file: 'clients/demo_moderation.test.mjs', test: 'an owner manages a group, and a member joins, reports, blocks and leaves',
    reason: 'The element took any text as a uid. It now warns once of a uid without a profile.',
    replace: [["  await createGroup(carol, 'Park', 'erin');",
      `await node.must('/channel/profile', { channel_id: 'erin', channel_type: 1, name: 'Erin' });
       await createGroup(carol, 'Park', 'erin');`]] },
  ...[3, 6, 8, 9].flatMap((format) => ['stopped', 'killed'].map((how) => pinsFormat(
    `the data of a ${how} node of store format ${format} > gets the newest format at the start`))),
  ...[6, 8, 9].map((format) => pinsFormat(`a cluster keeps store format ${format} until it is finalized`)),
];
