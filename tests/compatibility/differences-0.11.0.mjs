// The tests of release 0.11.0 that fail with this build. tests/README.md describes the fields.
export const everywhere = [{
  // As entries of the list, many tests would each first wait a minute for the old format.
  reason: 'The tests pin the store format of their release.',
  replace: [['newestFormat] = [15, 16];', 'newestFormat] = [16, 17];', 'tests/e2e/storage/golden_data.test.mjs']],
}];

export default [];
