// The tests of release 0.11.0 that fail with this build. tests/README.md describes the fields.
const newFields = ['barred_by_back_end', 'deleted', 'device_id', 'expires_at_ms', 'from_hidden', 'ready', 'send_ban',
  'session_id', 'silenced_by_back_end', 'skipped_uids', 'text_offset'];
const closed = '"additionalProperties":false';
const withNewFields = `JSON.parse(JSON.stringify(description).replaceAll('${closed}',
  '${closed},"patternProperties":{"^(${newFields.join('|')})$":{}}'))`;

export const everywhere = [{
  reason: 'The tests compare responses with closed schemas, which lack the new fields.',
  replace: [['validatorOf(description)', `validatorOf(${withNewFields})`, 'tests/e2e/support/api.mjs']],
}, {
  // Each test of the file has this list.
  reason: 'The tests pin the services of their release.',
  replace: [['Object.keys(cases).sort()', "[...Object.keys(cases), 'backup-comparison'].sort()",
    'tests/e2e/operation/failing_services.test.mjs']],
}, {
  // As entries of the list, many tests would each first wait a minute for the old format.
  reason: 'The tests pin the store format and the level of their release. Their records lack send_ban, and have the counts of an open anonymous poll.',
  copy: ['tests/e2e/support/golden_community.mjs', 'tests/e2e/support/golden_records.mjs'],
  replace: [['[15, 16]', '[16, 17]'], ['.level, 9)', '.level, 10)'], ['{ readCommunity }', '{ readCommunity, withoutOpenCounts }'],
    ['readCommunity(node, tenant), expected', 'readCommunity(node, tenant), withoutOpenCounts(expected, tenant)']]
    .map((x) => [...x, 'tests/e2e/storage/golden_data.test.mjs']),
}, {
  // The test can still see that value by chance, so an entry of the list could be stale.
  reason: 'The node replaces a lost backup at once.',
  replace: [["await metric(node, 'jindou_backup_age_seconds', (x) => x === -1);", '', 'tests/e2e/storage/upkeep.test.mjs']],
}, {
  // The test can be quicker than the field, so an entry of the list could be stale.
  reason: 'After a reload, the field shows the wait of slow mode.',
  replace: [["  await say(ben, 'Third');\n  await ben.shows('.failure', 'too fast');\n", '', 'tests/e2e/clients/element_live.test.mjs'],
    ["ben.click('Try again')", "say(ben, 'Third')", 'tests/e2e/clients/element_live.test.mjs']],
}, {
  // As an entry of the list, the test would first wait a minute.
  reason: 'A script compares the whole response of /readyz, which also has the field ready.',
  replace: [[`'{"status":"ready"}' ]]`, `*'"status":"ready"'* ]]`, 'scripts/cluster.sh']],
}, {
  reason: 'Each row of /user/onlinestatus also has device_id and session_id.',
  replace: [
    ["['o1', 'o2', 'o1'])).body;", "['o1', 'o2', 'o1'])).body.map(({ uid, device_flag, online }) => ({ uid, device_flag, online }));",
      'tests/e2e/api/http.test.mjs'],
    ["await api.ok('/user/onlinestatus', ['ann', 'ben']),",
      "(await api.ok('/user/onlinestatus', ['ann', 'ben'])).map(({ uid, device_flag, online }) => ({ uid, device_flag, online })),",
      'tests/e2e/api/tangsengdaodao.test.mjs']],
}];

/** Returns a function that makes the entries with this reason for some tests of a file. */
const because = (reason) => (file, tests, ...replace) => [tests].flat()
  .map((test) => ({ file: `${file}.test.mjs`, test, reason, ...replace.length > 0 && { replace } }));

const pinsList = because('The test pins a list of its release, which lacks the additions.');
const pinsPage = (file, test, ...copy) => ({ file: `${file}.test.mjs`, test, copy,
  reason: 'The test pins a description of its release, which lacks the additions.' });

const additions = [
  pinsPage('js_client/types', 'has the types of the calls that the node describes', 'sdk/client/src/openapi.ts',
    'docs/reference/client-calls.md', 'actors/http/api/openapi.json', 'scripts/docs/api-reference.mjs', 'scripts/docs/client-types.mjs'),
  pinsPage('operation/metrics_page', 'the metrics reference is up to date', 'docs/reference/metrics.md', 'scripts/docs/metrics-reference.mjs'),
  pinsPage('shell/causes', 'a SEND names the cause forbidden_channel', 'docs/operate/support.md'),
  pinsPage('shell/commands_page', 'the reference of the shell commands is up to date', 'docs/reference/shell-commands.md'),
  ...pinsList('tools/timed_calls', 'has an input for each call and command, and no other'),
  ...pinsList('clients/element_live', 'a guest watches the example, and the coach deals with a rude viewer',
    ['{ barred: [], silenced: [] }', '{ barred: [], silenced: [], barred_by_back_end: [], silenced_by_back_end: [] }']),
  ...pinsList('api/api_manual', 'the node serves the description from the source tree',
    ["assert.deepEqual(await api.ok('/docs/openapi.json'), JSON.parse(descriptionText))",
      "const served = await api.ok('/docs/openapi.json'); assert.deepEqual(Object.keys(description.paths).filter((x) => !served.paths[x]), [])"]),
  ...pinsList('api/api_manual', 'single messages and a whole stream are as v2 has shown them',
    [String.raw`/"(offset|message_idstr)":[\d"]+,/g`, String.raw`/,"(offset|message_idstr|message_seq|event_id|event_type|timestamp|text_offset)":[\w."]+/g`]),
  ...pinsList('api/live_chat', 'a live chat > lets an administrator silence and bar an author who is no member',
    ["silenced: ['troll'] }", "silenced: ['troll'], barred_by_back_end: [], silenced_by_back_end: [] }"]),
  ...because('A send of JSON-RPC takes an object as its payload.')('clients/jsonrpc',
    ['tcp', 'ws'].map((x) => `${x}: a faulty object is answered and dropped`),
    ['payload: { type: 1 } }), { code: 0 }', "payload: 'no base64' }), { code: 0 }"]),
  ...because('A rejected login in JSON-RPC has its reason as the code.')('clients/jsonrpc',
    ['tcp', 'ws'].map((x) => `${x}: a refused login is an error, then the end`),
    ["{ code: 0, message: 'connect refused", "{ code: 2, message: 'connect refused"]),
];

const imports = [
  ...because('A chat in which somebody has written no longer rejects the whole file.')('move/history_file',
    'a repeat undoes nothing that happened in a chat, and stops before a chat with other messages',
    ["assert.match(await run(0, items('used')), /note: users have written to used/)", "await run(0, items('used'))"],
    ['/line 3: the chat "taken" has other messages/', '/taken/'], ["group('other'))).exists, 0)", "group('other'))).exists, 1)"]),
  ...because("The import reads Stream's export.")('move/history_file',
    'the usual forms of a file give the same result, and a broken one names its line', ['/An export of Stream/', '/channel.type is missing/']),
  ...because('The move does not copy the send ban of a group.')('move/move_cases', 'a later run lifts the bans that v2 has lifted',
    ["stateOf('pardoned'), { exists: 1, ban: 1, send_ban: 1 }", "stateOf('pardoned'), { exists: 1, ban: 1 }"]),
];

const others = [
  ...because('A button makes a link with approval.')('clients/element_invites',
    'an administrator makes a link, approves a request and revokes the link',
    ["await coach.page.getByRole('switch', { name: 'Admins approve who joins' }).click();", ''],
    ["click('New link')", "click('Link with approval')"]),
  ...because('A node does not start without moderate.secret.')('shell/reports',
    'a node works without the secret, gets it at a reload, and can hide evidence',
    ['  rmSync(file);\n  mkdirSync(file);\n', ''], [String.raw`await node.says(/\[moderate-secret-missing\]/);`, '']),
  ...because('In store.db, log is a view.')('storage/store_verbs', 'a check names the size of the log, and a wrong free list',
    ["name = 'log'", "name IN ('log_row', 'log_part')"]),
  ...because('The test asks git for the sources of its release, but git ignores the exported folder.')('tools/release_check',
    'the inputs of a real check have its script, its tests and their imports, but not the changelog'),
];

const startsOlderStore = (file, test) => ({
  file: `storage/${file}.test.mjs`,
  test,
  reason: 'A store that is older than its backups does not start.',
  copy: [`tests/e2e/storage/${file}.test.mjs`, 'tests/e2e/support/offsite_nodes.mjs'],
});

const olderStores = [
  startsOlderStore('backup_log', 'a copy of the store deletes nothing that it shares with the original'),
  startsOlderStore('histories',
    'histories > a second loss finds the files of the first history, and a rehearsal competes with a live node'),
  startsOlderStore('offsite_faults', 'the off-site copy > is not changed by a rehearsal or by a copy of the data directory'),
  startsOlderStore('restore_buckets', 'a restore does not take the history of a copy for that of a service that goes on'),
];

const liveChats = [{
  file: 'clients/element_live.test.mjs',
  test: 'the list follows the newest message, pauses, and lets a viewer report and block',
  reason: 'A silence reaches the field of a live chat at once.',
  replace: [["  await say(tab, 'Hello');\n", '']],
}, {
  file: 'clients/element_frame.test.mjs',
  test: 'the first load is below 142 kB, and Markdown and emojis load when they are needed',
  reason: 'The test pins the size of the sources of its release.',
  replace: [['142_000', '145_000']],
}];

export default [...additions, ...imports, ...others, ...olderStores, ...liveChats, {
  file: 'messages/polls.test.mjs',
  test: 'names no voter of an anonymous poll, and forgets an erased one',
  reason: 'An open anonymous poll has no counts.',
  replace: [['.counts, [0, 0, 1]);', '.counts, []);'], ['.counts, [0, 0, 0]);', '.counts, []);']],
}, {
  file: 'shell/moderators.test.mjs',
  test: 'the page says when nothing has changed, and lifts the ban of a group by its id',
  reason: 'The console also skips the actions for a report that a colleague has closed.',
  replace: [['These actions were not possible', 'These actions have not run']],
}, {
  file: 'messages/polls.test.mjs',
  test: 'sends the totals of a crowd to its members and its watchers in one event',
  reason: 'An open anonymous poll has no counts.',
  replace: [['[[2, 1, 0], 3]', '[[], 3]']],
}, {
  file: 'messages/polls.test.mjs',
  test: 'lets no edit change or make a poll, and checks the words of its options',
  reason: 'The back end gets status 400 for an invalid poll.',
  replace: [[`.replace('false', 'false,"anonymous":true')`, `.replace('"type":1', '"type":2')`]],
}];
