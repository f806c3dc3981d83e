// The tests of release 0.7.0 that fail with this build. tests/README.md describes the fields.
export const everywhere = [{
  // As entries of the list, 16 tests would each first wait a minute for the old format.
  reason: 'The tests pin the store format of their release.',
  replace: [['const newestFormat = 12;', 'const newestFormat = 13;', 'tests/e2e/storage/golden_data.test.mjs']] }, {
  reason: 'The tests wait for the third way to log in that the banner showed with node.public-url.',
  replace: [['(send --addr|', '(send --addr|<\\/jindou-chat>|', 'tests/e2e/support/node_process.mjs'],
    ["this.output.includes(' send --addr ')", '/ send --addr |<\\/jindou-chat>/.test(this.output)',
      'tests/e2e/support/containers.mjs']] }];

export default [];
