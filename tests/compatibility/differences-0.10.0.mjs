// The tests of release 0.10.0 that fail with this build. tests/README.md describes the fields.
const newFields = ['counts', 'crowd', 'from_name', 'from_role', 'join_requests', 'poll', 'polls', 'public_read',
  'public_write', 'reaction_seq', 'readers_react', 'slow_seconds', 'watcher'];
const closed = '"additionalProperties":false';
const withNewFields = `JSON.parse(JSON.stringify(description).replaceAll('${closed}',
  '${closed},"patternProperties":{"^(${newFields.join('|')})$":{}}'))`;

export const everywhere = [{
  reason: 'The tests compare responses with closed schemas, which lack the new fields.',
  replace: [['addSchema(description,', `addSchema(${withNewFields},`, 'tests/e2e/support/api.mjs']],
}, {
  // As entries of the list, many tests would each first wait a minute for the old format.
  reason: 'The tests pin the store format of their release.',
  replace: [['const newestFormat = 15;', 'const newestFormat = 16;', 'tests/e2e/storage/golden_data.test.mjs']],
}, {
  reason: 'A helper reads the history of any channel in the name of a user who may not read it.',
  replace: [['login_uid: uid, channel_id: channelId,',
    "login_uid: [1, 11].includes(channelType) ? uid : '____system', channel_id: channelId,",
    'tests/e2e/support/node_process.mjs']],
}, {
  reason: 'The tests expect that a node without files.delete-url never connects to its bucket.',
  replace: [['`--files.secret-access-key=${key}`];', "`--files.secret-access-key=${key}`, '--files.delete-url='];",
    'tests/e2e/support/bucket.mjs'],
  ["1/chat', '--files.access-key-id=a',", "1/chat', '--files.delete-url=', '--files.access-key-id=a',",
    'tests/e2e/api/disk_files.test.mjs']],
}, {
  // Whether a test fails depends on its seed, so an entry of the list could be stale.
  reason: 'The tests change messages of a group with the login_uid of a user who may not read it.',
  copy: ['tests/e2e/catch_up/model.test.mjs'],
}, {
  // A test fails only if it is slower than the expiry, so an entry of the list could be stale.
  reason: 'The tests expect that a new message with expire stays without retention.expire-on.',
  replace: [['...chatOptions.filter(', "'--node.v2-rules', ...chatOptions.filter(", 'tests/e2e/support/raw_chat.mjs']],
}, {
  // With these options, no test of the file would start.
  reason: 'The tests set the options that were removed, because their rules are the default.',
  replace: [
    ...['strict-on = true', 'whole-words-on = true'].map((x) => [x, '', 'configs/single.conf']),
    [", '--moderation.strict-on'", '', 'tests/e2e/api/json_order.test.mjs'],
    ["'--http.read-rule-on=true'", "'--node.v2-rules=true'", 'tests/e2e/api/tangsengdaodao.test.mjs'],
    [", '--moderation.strict-on'", '', 'tests/e2e/clients/element_closed.test.mjs'],
    [", '--moderation.strict-on'", '', 'tests/e2e/security/strangers.test.mjs'],
    [", '--moderation.whole-words-on=true'", '', 'tests/e2e/security/word_list.test.mjs'],
    ["'--moderation.strict-on=true', '--moderation.whole-words-on=true',", '', 'tests/e2e/shell/causes.test.mjs']],
}, {
  reason: "The tests take their Python packages from Debian's interpreter, and not from a virtual environment.",
  replace: [
    ['JINDOU_PYTHON', 'TEST_PYTHON', 'tests/e2e/support/libraries.mjs'],
    ...['api/files.test.mjs', 'support/grpc_back_end.mjs']
      .map((x) => ["'/usr/bin/python3'", 'process.env.TEST_PYTHON', `tests/e2e/${x}`]),
    ...['git_install', 'guide', 'packages'].map((x) => ['--system-site-packages --without-pip .venv',
      `--without-pip .venv
      \${python} -c 'import site; print(*site.getsitepackages())' >"$(echo .venv/lib/*/site-packages)/tests.pth"`,
      `tests/e2e/libraries/${x}.test.mjs`])],
}, {
  reason: 'The library needs flit_core 3, which still follows the link to the licence.',
  replace: [
    ['>=3.8,<4', '>=3.8,<5', 'sdk/python/pyproject.toml'],
    ['verbatimSymlinks: true', 'dereference: true', 'tests/e2e/libraries/git_install.test.mjs']],
}];

/** Returns a function that makes the entries with this reason for some tests of a file. */
const because = (reason) => (file, tests, ...replace) => [tests].flat()
  .map((test) => ({ file: `${file}.test.mjs`, test, reason, ...replace.length > 0 && { replace } }));
const pinsPage = (file, test, ...copy) => ({ file: `${file}.test.mjs`, test, copy,
  reason: 'The test pins a description of its release, which lacks the additions.' });

const pinsList = because('The test pins a list of its release, which lacks the additions.');
const readsAsStranger = because('The test reads a channel with the login_uid of a user who may not read it.');
const omitsBan = because('The test lifts a ban by omitting it in /channel/info.');
const hasVisitor = because('The test expects that a visitor logs in without a token by default.');
const listensAsStranger = because('The test expects that everybody can listen to a channel of type 7.');
const setsForeignLogo = because('The test expects that a user of a moderated service can set any picture.');
const omitsWebhook = because('The test turns the webhook off by omitting its option.');
const keepsPressAfterText = because('The test expects that a new text keeps the presses of a card.');
const recallsPress = because('The test expects that a user can recall a press.');
const sendsCardAsUser = because('The test expects that a user can send a card or a status line beside the client API.');
const lacksGroup = because('The test sends with once to a group that does not exist.');
const hasOldCluster = because('The test expects that a cluster serves below feature level 9.');
const hasOldClient = because('The test presses a card as a client of release 0.8.0 does.');
const omitsSender = because('The test sends to one user without from_uid.');
const choosesHistory = because('The test expects that a restore does not choose the successor of a stopped history.');
const deletesAtOnce = because("The test expects that an erased user's files leave a bucket at once.");
const previewsRecall = because('The test expects that the row of a chat shows a recalled message.');
const hasUnreadImport = because('The test expects that imported messages are unread.');
const startsEmpty = because('The test starts an empty node beside the backups of another store.');

const visitorsOn = ['NodeProcess.start();', "NodeProcess.start('--auth.visitors-on');"];
const asSystem = (uid, after = '') => [`login_uid: ${uid}${after}`, `login_uid: '____system'${after}`];
const opensChannel = (id) => `await node.must('/channel/flags', { channel_id: ${id}, channel_type: 7, public_read: 1 });`;
const before = (text, addition) => [text, `${addition} ${text}`];
const inLibraries = (test) => ['js', 'python', 'asyncio'].map((x) => `${x} > ${test}`);
const inScenarios = (test) => ['each response is lost once', 'one node of three is killed']
  .flatMap((fault) => ['js', 'python', 'asyncio'].map((x) => `${fault} > ${x} ${test}`));

export default [
  ...because('The test expects that clients can send any command.')('adapter/one_node',
    'survives any payload, and passes on no forged notice',
    before("'--jwt.connection-time-min=1s',", "'--auth.client-commands=typing,watchPresence,unreadClear,wave',")),

  ...readsAsStranger('api/any_language', 'takes JSON payloads with exact numbers, and booleans as flags',
    ["login_uid: 'ann', limit: 99", "login_uid: to.channel_type === 1 ? 'ann' : '____system', limit: 99"]),
  ...because('The test expects that a send without once reaches a banned or disbanded channel.')('api/any_language',
    ['ban', 'disband'].map((x) => `rejects only a new message with once after ${x}`),
    ["await sent(once(to, 'late', { once: false }));", '']),
  ...pinsList('api/any_language', 'changes one flag and leaves the others',
    ['allow_stranger: 0 };', 'allow_stranger: 0, public_read: 0 };']),
  ...pinsList('api/api_manual', 'the node serves the description from the source tree',
    ["deepEqual(await api.ok('/docs/openapi.json'), JSON.parse(descriptionText))",
      "deepEqual(Object.keys(description.paths).filter((x) => !served.paths[x]), [])"],
    before("assert.deepEqual(Object.keys(description.paths).filter", "const served = await api.ok('/docs/openapi.json');")),
  ...readsAsStranger('api/api_manual', 'single messages and a whole stream are as v2 has shown them',
    ["start('--auth.token-auth-on=false',", "start('--auth.token-auth-on=false', '--node.v2-rules',"]),
  ...omitsSender('api/api_streams',
    'versions 1 and 2 get no EVENT, the others the payload as it came',
    ["{ ...to, payload: 'e30=' }", "{ ...to, from_uid: '____system', payload: 'e30=' }"]),
  ...pinsList('api/callers', 'tells an app which features are on', ['cards: 0, lines: 0,', 'cards: 1, lines: 1, invites: 1,']),
  ...omitsBan('api/client_api', 'an edit passes the checks of a SEND',
    ["['/channel/info', person('ann')]", "['/channel/info', { ...person('ann'), send_ban: 0 }]"],
    ["ban: 1 }], ['/channel/info', team]", "ban: 1 }], ['/channel/info', { ...team, ban: 0 }]"]),
  ...readsAsStranger('api/editing',
    ['an edit > finds an imported message', 'a deletion > of 1,000 messages leaves paging right, with and without tombstones'],
    asSystem("'ann'", ', limit: 100')),
  { ...pinsList('api/fair_use', 'the benchmark abuse has every call of the client API')[0], copy: ['scripts/bench/abuse/calls.mjs'] },
  ...setsForeignLogo('api/file_life',
    ['disk', 'bucket'].map((x) => `the life of a file > with the store ${x} > keeps a file for a logo, and deletes it after that`),
    ["as('ben').ok('/channel/profile', { ...user('ben'), logo: file.key })", "node.must('/channel/profile', { ...user('ben'), logo: file.key })"]),
  ...setsForeignLogo('api/group_controls', 'takes the name of a user only from the token and the back end',
    ["...user('nia'), logo: 'https://example.com/a.png'", "...user('nia'), extra: { mood: 'fine' }"]),
  ...readsAsStranger('api/http', 'messagesync answers every range as v2 does', asSystem("'h7'", ', channel_id,')),
  ...hasVisitor('api/http', 'a ban, and the log-out of a visitor, end who is there', visitorsOn),
  ...omitsBan('api/own_groups', 'notifies a client of each change of its right to write',
    ["'/channel/info', peer('ann'),", "'/channel/info', { ...peer('ann'), send_ban: 0 },"],
    ["'/channel/info', g, 'not_on", "'/channel/info', { ...g, ban: 0 }, 'not_on"]),
  ...because('The test expects that /channel/get hides whether a user without a profile exists.')('api/own_groups',
    'does not show that the peer has blocked the user, is banned, or exists',
    ["deepEqual(await rowOf('ann', peer('typo')),", "deepEqual({ ...await rowOf('ann', peer('typo')), exists: 1 },"]),
  ...because('The test expects msg.offline for a user who is online with a JWT.')('api/social',
    [1, 3].map((x) => `profiles, groups and settings on ${x} nodes > keeps settings private, also through a time on the deny list`),
    ["[tom, sue] = [await c.login('tom'),", "[tom, sue] = [await c.login('tom', { device_level: 0 }),"]),

  ...hasVisitor('clients/channel_types', ['a visitor logs in without a token, nobody else does',
    'a command goes to the members, beside the messages',
    'a list of receivers is a temporary channel of its own',
    'an agent answers over HTTP into the channel of its user',
    ...['agent', 'customer service', 'live', 'visitors'].map((x) => `${x}: its senders and receivers`)], visitorsOn),
  ...[['community', 3], ['info', 1]].flatMap(([kind, reason]) =>
    because('The test expects that a visitor without a token can send to other channels than its own.')(
      'clients/channel_types', `${kind}: its senders and receivers`, visitorsOn,
      [`stranger: ${reason}, [visitor]: ${reason} }`, `stranger: ${reason}, [visitor]: 11 }`])),
  ...previewsRecall('clients/demo_cluster', 'three users chat on three nodes', ['/Launch.*Message recalled/', '/Launch.*大家好/']),
  ...hasUnreadImport('clients/demo_conversation', 'a chat opens at the first unread message, and marks only what was seen',
    ["'/conversations/setUnread', { uid, ...group(id), unread: count - read }",
      "'/import/conversations', { conversations: [{ uid, ...group(id), readed_to_msg_seq: read }] }"]),
  ...previewsRecall('clients/demo_moderation', 'a user reports and blocks, the sender recalls, and a moderator reads and bans',
    ["alice.shows('.row', 'Message recalled')",
      "becomes(() => alice.page.locator('jindou-chat').evaluate(({ chat }) => chat.chats()[0].last.text), 'Listen')"]),
  ...setsForeignLogo('clients/demo_moderation', 'a user uploads a profile picture and hides read marks',
    ["name: 'Picture 9',", "name: 'Picture 1', exact: true,"]),
  ...because('The test expects that cards and status lines need moderation.reserved-types.')('clients/element_cards',
    'a user cannot make a card or a line where the node reserves no type'),
  ...previewsRecall('clients/element_cards', 'the hooks draw without a bubble, name a message, mark a row, and learn of each removal',
    ["await previewsAre('Message recalled');", "await tab.endsWith('Message recalled'); await tab.lacks('.preview', 'Parcel');"]),
  ...pinsList('clients/element_conversation', 'a trimmed conversation has no raw uid and no switched-off action, and has parts',
    ['new-chat reactions replies reports search uids', 'new-chat polls reactions replies reports search uids']),
  ...because('The test pins the size of the sources of its release, which lack polls, links and live chats.')('clients/element_frame',
    'the first load is below 127 kB, and Markdown and emojis load when they are needed', ['< 127_000', '< 142_000']),
  ...keepsPressAfterText('clients/marketplace', 'passes its own tests',
    ['await accept(2)', 'await accept(1)', 'examples/marketplace/desk.test.mjs']),
  ...listensAsStranger('clients/message_events', 'edits and deletions > reach the clients that have opted in > by JSON-RPC and by SUB',
    before("await cat.request('subscribe', { channelId: 'prices'", opensChannel("'prices'")),
    ["login_uid: 'ann', channel_id: id,", "login_uid: type === 1 ? 'ann' : '____system', channel_id: id,"]),
  ...listensAsStranger('clients/mobile_clients', 'a listener of a data channel gets no streams',
    before("for (const c of [phone, web])\n    assert.equal((await c.subscribe('prices'))", opensChannel("'prices'"))),
  ...omitsBan('clients/sdk', 'every rule refuses with its own reason',
    ["node.must('/channel/info', group);", "node.must('/channel/info', { ...group, ban: 0 });"]),
  ...listensAsStranger('clients/subscription', ['a subscribed session receives, in order, until it unsubscribes',
    'a subscription ends with its session', 'bans, deny lists and the bound of a session are answered',
    ...['tcp', 'ws'].map((x) => `JSON-RPC clients over ${x} subscribe by request`)],
  ["subscriptions-max=3');\n}", `subscriptions-max=3');
    for (const id of ['feed', 'gone', 'banned', 'denied', 's1', 's2', 's3', 's4', 'jf-tcp', 'jf-ws']) ${opensChannel('id')} }`]),
  ...because('The test expects that a listener who is no subscriber gets a RECV again.')('clients/subscription',
    'a RECV of a subscription is repeated until it is acknowledged', before("await c.subscribe('again');",
      "await at.must('/channel/subscriber_add', { channel_id: 'again', channel_type: 7, subscribers: ['e'] });")),

  ...listensAsStranger('cluster/any_node', 'a session receives from a data channel that it subscribed to',
    before("assert.equal((await cy.subscribe('feed'))", "await one.must('/channel/flags', { ...named('feed', 7), public_read: 1 });")),
  ...omitsWebhook('cluster/cluster_setup', 'a member without [webhook] is named, and the others send its webhooks',
    ["more = ['--cluster.groups=3'];", "more = ['--cluster.groups=3', '--webhook.http-addr='];"]),
  { ...hasOldCluster('cluster/page_size', 'a member that joins a cluster below feature level 7 gets large pages and all data')[0],
    copy: ['tests/e2e/cluster/page_size.test.mjs'] },

  ...recallsPress('js_client/cards', 'keeps a choice after its recall, forbids its edit, and follows the edit of the card',
    ['await chat.recall(pressed);',
      "await node.must('/message/delete', { login_uid: 'shop', channel_id: 'cem', channel_type: 1, message_ids: [pressed.id] });"]),
  ...keepsPressAfterText('js_client/cards', 'keeps a choice through a change of the text, and goes back in a menu',
    ['next, more) => node.must(\'/message/update\', {', "next, more, keep_presses) => node.must('/message/update', { keep_presses,"],
    ["edit(buttons, { content: 'One vote' })", "edit(buttons, { content: 'One vote' }, 1)"],
    ["await edit(buttons)], ['yes sent'", "await edit(buttons, {}, 1)], ['yes sent'"]),
  ...sendsCardAsUser('js_client/cards', 'shows no card or line that a user can have sent, and still counts as the node does'),
  ...because('The test expects that a connection stays open for a moment after its logout.')('js_client/connection',
    ['client', 'adapter'].map((x) => `@jindou/client > tells the token function of the ${x} about a logout elsewhere`),
    before("assert.deepEqual([asked, chat.status], [[false, true], 'online']);", "await becomes(() => chat.status, 'online');")),
  ...hasUnreadImport('js_client/old_tickets',
    ['reads only the ticket that is new or has changed', 'reads all chats once after a reconnect, and shows a new ticket meanwhile'],
    ['{ channels: groups.flatMap(', '{ from_v2: 1, channels: groups.flatMap(', 'tests/e2e/support/old_tickets.mjs']),
  pinsPage('js_client/types', 'has the types of the calls that the node describes', 'sdk/client/src/openapi.ts',
    'docs/reference/client-calls.md', 'actors/http/api/openapi.json', 'scripts/docs/api-reference.mjs', 'scripts/docs/client-types.mjs'),

  ...lacksGroup('libraries/arguments', inLibraries('keeps a stream open after a wrong text'),
    before('const stream = await chat.stream({ group });', 'await chat.groups.set(group);')),
  ...hasOldCluster('libraries/before_finalize', ['in the manager API', 'for a card that names who may answer',
    'sets a group in steps, and writes nothing if one of them needs the upgrade', 'in the client API', 'in js', 'in python', 'in asyncio']),
  ...keepsPressAfterText('libraries/cards_page',
    ['python', 'js'].map((x) => `asks again after a change of the text, and keeps a tally, in ${x}`),
    ["refund, 'ann', 2)", "refund, 'ann', 1)"]),
  ...lacksGroup('libraries/cards_page', ['sends lines and a reply, and ends the model after a stop',
    'sends a card, a line and a reply, and ends the model after a stop, in JavaScript'],
  before('return { node, chat: node.chat, printedBy };', "await node.chat.groups.set('team');")),
  ...lacksGroup('libraries/edits', ['keeps the fields of an edit that comes between its read and its write',
    'does not undo a later edit when it repeats its request', 'ends at its timeout if the conflicts do not end'].flatMap(inLibraries),
  before('return { chat, other, proxy, group,', 'await other.groups.set(group);')),
  ...lacksGroup('libraries/failures', ['sends no card, line or Stop that the node would ignore',
    'reads the choice of a node of release 0.8.0, and cannot end its presses', 'repeats no send to a node that lacks once',
    'leaves a frozen node for the next one', 'delivers the piece of a failed write with the next one'].flatMap(inLibraries),
  ['${groups++}`;\n    const stored', `\${groups++}\`;
    await node.must('/channel', { channel_id: group, channel_type: 2, subscribers: ['ann'] });\n    const stored`]),
  ...lacksGroup('libraries/runtimes', 'keeps the order of writes that JavaScript does not await, and the halves of an emoji',
    before("const stream = await chat.stream({ group: 'halves' });", "await chat.groups.set('halves');")),
  ...lacksGroup('libraries/runtimes', 'starts the waiting sends of JavaScript in their order',
    before('const sends = Promise.all(groups.map(', 'await Promise.all(groups.map((x) => chat.groups.set(x)));')),
  { ...lacksGroup('libraries/runtimes', 'passes the tests of python_only.py')[0], copy: ['tests/e2e/libraries/python_only.py'] },
  ...lacksGroup('libraries/scenarios', inScenarios('makes any other call'),
    ["named);\n    const id = await chat.send({ group, sender: ann, text: 'hi' });\n    const query",
      "named); await chat.groups.set(group);\n    const id = await chat.send({ group, sender: ann, text: 'hi' });\n    const query",
      'tests/e2e/libraries/scenarios.mjs']),
  ...keepsPressAfterText('libraries/scenarios', inScenarios('gives no choice for a changed offer, unless the edit keeps the presses'),
    ["[{ text: 'Repair it?' },", "[{ text: 'Repair it?', keepPresses: true },", 'tests/e2e/libraries/message_scenarios.mjs']),
  ...lacksGroup('libraries/scenarios', 'one node of three is killed > sends that are under way are stored once, and in order',
    before('let isKilled = false;', "for (const { group } of sent) await node.must('/channel', { channel_id: group, channel_type: 2 });")),

  ...keepsPressAfterText('messages/card_versions', 'keeps a press after a change of only the text, and reports that change',
    ["edit({ ...offer, content: 'One vote' })", "edit({ ...offer, content: 'One vote' }, { keep_presses: 1 })"]),
  ...keepsPressAfterText('messages/card_versions', 'takes a press without a version only if its label or quote shows the present offer',
    ["content: 'Other' }], 0, `${firstOfAll} text_changed`]", "content: 'Other' }], 0, 'none']"]),
  ...hasOldClient('messages/card_versions', 'takes the version of a press of release 0.8.0 from its client message number'),
  ...hasOldClient('messages/card_versions', 'takes no press on an edit that a restore has undone',
    [" [ofOldClient('For 20?'), 'none'],", '']),
  ...sendsCardAsUser('messages/cards', 'takes no card of a user where the type is not reserved'),
  ...recallsPress('messages/cards', 'keeps a recalled or expired press as the first',
    ["equal(await ann.recall(await press(ann, 'yes'))", "equal(await back.recall(await press(ann, 'yes'))"]),
  ...recallsPress('messages/quiet_presses', 'raises only the count of the sender in a vote of 900',
    ['ben.recall(last)', 'back.recall(last)']),
  ...sendsCardAsUser('messages/status_lines', 'takes no line from a user where the type is not reserved'),
  ...because('The test expects that imported replies form no thread.')('messages/threads',
    'makes no thread from an import, a command or a message that is not stored',
    ["root, 'shown', [await back.send(replyTo(root))]);", "root, 'shown', [{ id: String(movedId(2)), seq: 2 }, await back.send(replyTo(root))]);"]),

  ...readsAsStranger('move/beside_v2', 'beside the data of v2 > the mark reaches all members, also one that was down',
    asSystem("'ann'", ", ...group('old')")),
  ...readsAsStranger('move/move', 'every message has its seq, id, number, time and flags',
    ["type === 1 ? '' : 'x', id, type", "type === 11 ? id.split('@')[0] : '', id, type"]),
  ...readsAsStranger('move/move_cases', ['what cannot be stored is named, saved, and skipped on request',
    'the final pass reads only what has changed, on either side', 'streamed answers of v2.2.1 to v2.2.3 keep their text',
    'channels that the pages of v2 leave out are moved, with and without logs'], asSystem("'x'")),

  pinsPage('operation/metrics_page', 'the metrics reference is up to date',
    'docs/reference/metrics.md', 'scripts/docs/metrics-reference.mjs'),

  ...pinsList('security/closed_service', 'gives a user of another customer no name, through any call, notice or push',
    ['let understood = false;', "let understood = path === '/user/revoke_jwts';"]),
  ...because('The test expects that a node starts with a secret that every user can read.')('security/jwt_login',
    'risky options cause warnings'),
  ...because('The test expects that a word list has only plain lines by default.')('security/public_service',
    'reads the word list again at SIGHUP, and keeps it if the new one is wrong',
    ['scam\\ncasino, poker\\n', '<html>scam\\ncasino\\n'], ['line 2 has a comma', 'the file is HTML']),
  { ...hasOldCluster('security/revocation', 'a cluster from a backup of an earlier format rejects earlier JWTs')[0],
    copy: ['tests/e2e/security/revocation.test.mjs'] },
  ...because('The test expects that moderation.on does not bring the rules of moderation.strict-on.')('security/strangers',
    'keeps the earlier rules without moderation.strict-on', ["(t, clientApiOn, '--moderation.on',", '(t, clientApiOn,']),

  ...['a SEND, why and a reaction name the cause send_banned', 'a SEND names the cause forbidden_payload',
    'a SEND names the cause reserved_type'].map((x) => pinsPage('shell/causes', x, 'docs/operate/support.md')),
  pinsPage('shell/commands_page', 'the reference of the shell commands is up to date', 'docs/reference/shell-commands.md'),
  ...deletesAtOnce('shell/files', 'a copy of the data directory without files.delete-url deletes no file',
    ["'--files.delete-url=']", "'--files.delete-url=', '--files.delete-delay=1s']"]),
  ...pinsList('shell/pools', 'pools shows queues and times, and each event of one', ['steps.length === 8', 'steps.length === 9']),

  ...because('The test expects that old backups stay on a full disk with backup.keep.')('storage/backup_space',
    'all backups stay with backup.keep, and while the newest is suspect'),
  ...because('The test imports a field that the node cannot keep, and expects that imported messages are unread.')('storage/expired',
    'reads hide expired messages that are not removed yet',
    ['[moved(a, 1, 700,', "[moved({ channel_id: 'a', channel_type: 2 }, 1, 700,"],
    ['{ conversations: [a] }', "{ conversations: [{ channel_id: 'a', channel_type: 2, uid: 'ben', readed_to_msg_seq: 0 }] }"]),
  ...pinsList('storage/golden_data', ['a cluster keeps store format 15 until it is finalized',
    ...['stopped', 'killed'].map((x) => `the data of a ${x} node of store format 15 > is read as it was`)]).map(
    (x) => ({ ...x, copy: ['tests/e2e/support/golden_records.mjs'] })),
  ...hasOldCluster('storage/golden_data', [6, 8, 9, 10, 11, 12, 13, 14].map((x) => `a cluster keeps store format ${x} until it is finalized`),
    ['map(formatOf);\n', "map(formatOf); await eventually(() => formats().every((x) => x === 15), 'format 15');\n"],
    ['status.level, level', 'status.level, 9'], ['[format, format, format]', '[15, 15, 15]'],
    ['does not respond/', 'does not respond|majority/']),
  ...because('The test expects that OFFSITE_UNTIL covers a message whose file is not uploaded.')('storage/offsite_faults',
    'the off-site copy > does not delay the log for a file or a base, and uploads the file after a restart',
    before("await post(node, 'after the file');", 'const parts = bucket.names(/-log-/);'),
    ["async () => Date.parse((await statusOf(node)).offsite_until) >= sent, 'the message'",
      "() => bucket.names(/-log-/).some((x) => !parts.includes(x)), 'the next part of the log'"]),
  ...because('The test pins the text of an error, and starts an empty node beside the backups of another store.')(
    'storage/offsite_faults', 'the off-site copy > raises alerts for a lag and for an old history, which one command removes',
    ['/Stop that node, or wait/', '/may still be writing/'],
    ['next = planNode(t, bucket.options);', 'next = planNode(t, []);'],
    ['await startTeam(next);\n    await eventually(async () => new RegExp(`JindouOffsiteHistoryOld',
      'await (await startTeam(next)).stop(); next.options.push(...bucket.options); await next.run();\n'
      + 'await eventually(async () => new RegExp(`JindouOffsiteHistoryOld']),
  ...choosesHistory('storage/restore_buckets', 'a restore does not take the history of a copy for that of the idle service',
    ['await copy.stop();', "await copy.stop(); await node.run(); await node.addUsers('cat'); await safeOffsite(node); await node.stop();"]),
  ...deletesAtOnce('storage/restore_buckets', 'a restore counts the files that a later erasure has deleted from the bucket',
    ['stores.bucket(t, `--backup.dir=${dir}`,', "stores.bucket(t, '--files.delete-delay=1s', `--backup.dir=${dir}`,"]),
  ...choosesHistory('storage/restore_moment', 'restores the moment before a mistake, and then another one',
    ['\\\\w{8} +1 +', '\\\\w{8} +- +5 +1 +'],
    ['assert.equal(unsure.code, 1);', "assert.equal(unsure.code, 0); rmSync(join(node.dataFolder, 'store.db'));"],
    ['assert.match(unsure.err, new RegExp(`more than', 'assert.doesNotMatch(unsure.err, new RegExp(`more than']),
  ...startsEmpty('storage/upkeep', 'a node > that began empty displaces no backup, a restored one does',
    before('await node.run();\n      if (n !== 2)', `if (n === 2) {
      const given = node.options;
      node.options = given.filter((x) => !x.startsWith('--backup.'));
      await node.run(); await node.addUsers('ann'); await node.stop();
      node.options = given; }`)),

  ...because('The configuration of the test has the options that were removed.')('tools/compose_files',
    'the manager API is published only with a list of addresses and with its token',
    ['strict-on = true', '', 'configs/production/node.conf'], ['whole-words-on = true', '', 'configs/production/node.conf']),
  ...because('The test asks git for the sources of its release, but git ignores the exported folder.')('tools/release_check',
    'the inputs of a real check have its script, its tests and their imports, and the changelog only if it is run'),

  ...omitsWebhook('webhooks/reminders', 'survives a crash, and reports nothing from before it was turned on',
    ['const off = [...node.options];', "const off = [...node.options, '--webhook.http-addr='];"]),
  ...because('The test expects that a message passes by default while the veto is down.')('webhooks/webhook_client',
    'the client of the back end > goes through the proxy of the operator',
    before("'--webhook.veto-addr=https://closed.test',", "'--webhook.veto-fail-open=true',")),
  ...omitsSender('webhooks/webhooks', 'webhooks > have the bodies that v2 has sent',
    ["v2 has sent', async (t) => {\n    const [back, node] = await pair(t", "v2 has sent', async (t) => {\n    const [back, node] = await pair(t, '--node.v2-rules'"]),
  ...omitsWebhook('webhooks/webhooks', 'webhooks > report each message once, and none from while they were off',
    ['on ? back.options : [];', "on ? back.options : ['--webhook.http-addr='];"]),
];
