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
  reason: 'The tests pin the store format of their release.',
  replace: [['newestFormat] = [15, 16];', 'newestFormat] = [16, 17];', 'tests/e2e/storage/golden_data.test.mjs']],
}, {
  // The test can still see that value by chance, so an entry of the list could be stale.
  reason: 'The node replaces a lost backup at once.',
  replace: [["await metric(node, 'jindou_backup_age_seconds', (x) => x === -1);", '', 'tests/e2e/storage/upkeep.test.mjs']],
}, {
  reason: 'An open anonymous poll has no counts.',
  replace: [['await readCommunity(node, tenant), expected)', 'await readCommunity(node, tenant), withoutOpenCounts(expected, tenant))',
    'tests/e2e/storage/golden_data.test.mjs'],
  ['{ readCommunity }', '{ readCommunity, withoutOpenCounts }', 'tests/e2e/storage/golden_data.test.mjs']],
  copy: ['tests/e2e/support/golden_community.mjs'],
}, {
  reason: 'Each row of /user/onlinestatus also has device_id and session_id.',
  replace: [
    ["['o1', 'o2', 'o1'])).body;", "['o1', 'o2', 'o1'])).body.map(({ uid, device_flag, online }) => ({ uid, device_flag, online }));",
      'tests/e2e/api/http.test.mjs'],
    ["await api.ok('/user/onlinestatus', ['ann', 'ben']),",
      "(await api.ok('/user/onlinestatus', ['ann', 'ben'])).map(({ uid, device_flag, online }) => ({ uid, device_flag, online })),",
      'tests/e2e/api/tangsengdaodao.test.mjs']],
}];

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
  file: 'clients/element_live.test.mjs',
  test: 'an administrator sets slow mode in an ordinary group, and the field of a member shows the wait',
  reason: 'After a reload, the field shows the wait of slow mode.',
  replace: [["  await say(ben, 'Third');\n  await ben.shows('.failure', 'too fast');\n", ''],
    ["ben.click('Try again')", "say(ben, 'Third')"]],
}, {
  file: 'clients/element_frame.test.mjs',
  test: 'the first load is below 142 kB, and Markdown and emojis load when they are needed',
  reason: 'The test pins the size of the sources of its release.',
  replace: [['142_000', '145_000']],
}];

export default [...olderStores, ...liveChats, {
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
