// The tests of release 0.6.0 that fail with this build. tests/README.md describes the fields.
const pinsPage = (file, test, ...copy) => ({ file, test, copy,
  reason: 'The test pins a description of its release, which lacks the additions.' });
const countsLines = (test, ...replace) => ({ file: 'api/group_lines.test.mjs', test, replace,
  reason: 'One user could fill a group with unread lines, by leaving and joining.' });

export const everywhere = [{
  // As entries of the list, 16 tests would each first wait a minute for the old format.
  reason: 'The tests pin the store format of their release.',
  replace: [['const newestFormat = 11;', 'const newestFormat = 15;', 'tests/e2e/storage/golden_data.test.mjs']] }, {
  reason: 'The tests compare /channel/get with a closed schema, which lacks the rights and the rules.',
  replace: [['"stick", "draft"],\n        "additionalProperties": false,', '"stick", "draft"],',
    'actors/http/api/openapi.json']] }, {
  reason: 'The tests compare each error with a closed schema, which lacks the new field outcome.',
  replace: ['["msg", "status"],\n    ', '["status", "msg"],\n     '].map((required) =>
    [`${required}"additionalProperties": false,`, required, 'actors/http/api/openapi.json']) }, {
  reason: 'A test compares an error with that of WuKongIM v2, which lacks the new field outcome.',
  replace: [['delete res.body.data?.message_idstr;', 'delete res.body.outcome; delete res.body.data?.message_idstr;',
    'tests/e2e/api/api_manual.test.mjs']] }];

export default [
  { file: 'api/callers.test.mjs', test: 'tells an app which features are on',
    reason: 'The test pins the list of features of its release.',
    replace: [["assert.deepEqual(await new ClientApi(node, 'app').ok('/features'), {",
      "const features = await new ClientApi(node, 'app').ok('/features');\n  assert.deepEqual(features, { ...features,"]] },
  { file: 'api/blocks.test.mjs', test: 'rejects wrong blocks and the 1,001st, and lists the entries of the back end',
    reason: 'A flag could not be true or false.',
    replace: [['[null, 2, true]', '[null, 2]']] },
  pinsPage('api/api_manual.test.mjs', 'the node serves the description from the source tree',
    'actors/http/api/openapi.json'),
  pinsPage('js_client/types.test.mjs', 'has the types of the calls that the node describes',
    'apps/js-client/src/openapi.ts', 'docs/reference/client-calls.md', 'actors/http/api/openapi.json'),
  pinsPage('operation/metrics_page.test.mjs', 'the metrics reference is up to date',
    'docs/reference/metrics.md', 'scripts/metrics-reference.mjs'),
  pinsPage('shell/commands_page.test.mjs', 'the reference of the shell commands is up to date',
    'docs/reference/shell-commands.md'),
  pinsPage('shell/causes.test.mjs', 'a SEND names the cause payload_too_large', 'docs/operate/support.md'),
  pinsPage('api/fair_use.test.mjs', 'the benchmark abuse has every call of the client API',
    'scripts/bench/abuse/calls.mjs'),
  { file: 'security/closed_service.test.mjs',
    test: 'gives a user of another customer no name, through any call, notice or push',
    reason: 'The test lists the fields of all calls, and lacks those of the new calls.',
    replace: [['per_chat: 1,\n', 'per_chat: 1, keyword: mark,\n']] },
  { file: 'clients/element_frame.test.mjs',
    test: 'a page trims the element, names and filters the chats, and styles its parts',
    reason: 'The test pins the buttons of the list, where each chat now has a menu.',
    replace: [["'.sidebar button:not(.row)'", "'.sidebar button:not(.row, .chat-menu *)'"]] },
  { file: 'clients/element_closed.test.mjs',
    test: 'the element shows the names of those whom the user has met, and offers only what works',
    reason: 'The test counts the radio buttons of the whole page, where the list now has filters.',
    replace: [["tab.page.getByRole('radio').count()", "tab.page.locator('dialog').getByRole('radio').count()"]] },
  countsLines('writes a line for each change by a user, and none for a call that changes nothing',
    ['.unread, 6)', '.unread, 0)']),
  countsLines('charges lines to a user who keeps joining and leaving', ['written >= 4', 'written >= 3']),
  { file: 'clients/element_conversation.test.mjs',
    test: 'players load nothing before a click, and only files of the node',
    reason: 'A voice message had the controls of the browser, and ended when its row left the list.',
    replace: [["locator('audio:visible')", "locator('audio').first()"]] },
  { file: 'clients/support.test.mjs', test: 'streams an answer into the pop-up, and hands over to an inbox that names each visitor',
    reason: 'On a computer, an open pop-up closed at each page load. A chat had a text field although each send failed.',
    replace: [['// The visitor comes back, and the launcher shows the answer of the team.',
      "await ann.page.locator('[part~=launcher]').click();"],
    ["await team.say('Hello');\n  await team.shows('.failure',", "await team.shows('.barrier',"]] },
];
