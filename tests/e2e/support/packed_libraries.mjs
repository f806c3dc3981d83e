// Packs the libraries as a release has them. All tests share the files, so each is built once.
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const script = fileURLToPath(new URL('../../../scripts/build/build-libraries.sh', import.meta.url));

/**
 * Returns the folder that the manual calls $LIBRARIES.
 * @param {string[]} names The folders of `sdk` that the test needs. The default is all of them.
 * @returns {Promise<string>}
 */
export async function packedLibraries(...names) {
  return (await promisify(execFile)(script, ['', ...names])).stdout.trim();
}
