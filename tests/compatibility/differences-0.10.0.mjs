// The tests of release 0.10.0 that fail with this build. tests/README.md describes the fields.
const visitorsOn = ['NodeProcess.start();', "NodeProcess.start('--auth.visitors-on');"];

const withVisitor = (test) => ({ file: 'clients/channel_types.test.mjs', test,
  reason: 'The test expects that a visitor logs in without a token by default.', replace: [visitorsOn] });

const withStrayVisitor = (test, reason) => ({ ...withVisitor(test),
  reason: 'The test also expects that a visitor without a token can send to other channels than its own.',
  replace: [visitorsOn, [`stranger: ${reason}, [visitor]: ${reason} }`, `stranger: ${reason}, [visitor]: 11 }`]] });

export const everywhere = [{
  // As entries of the list, many tests would each first wait a minute for the old format.
  reason: 'The tests pin the store format of their release.',
  replace: [['const newestFormat = 15;', 'const newestFormat = 16;', 'tests/e2e/storage/golden_data.test.mjs']] }];

export default [
  ...['a visitor logs in without a token, nobody else does',
    'a command goes to the members, beside the messages',
    'a list of receivers is a temporary channel of its own',
    'an agent answers over HTTP into the channel of its user',
    ...['agent', 'customer service', 'live', 'visitors'].map((x) => `${x}: its senders and receivers`)].map(withVisitor),
  withStrayVisitor('community: its senders and receivers', 3),
  withStrayVisitor('info: its senders and receivers', 1),
];
