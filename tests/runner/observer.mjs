// Runs inside the process of a test file, as a preloaded module and as a reporter. It tells
// test_file.mjs which tests are running, and prints the pending calls on SIGUSR2.
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';

import { pendingCalls } from '../e2e/support/deadline.mjs';
import { guardedFetch } from '../e2e/support/guarded_fetch.mjs';

const eventFile = join(process.env.TEST_LOG_FOLDER, 'events.jsonl');
const note = (event) => appendFileSync(eventFile, `${JSON.stringify(event)}\n`);

globalThis.fetch = guardedFetch;

process.on('SIGUSR2', () =>
  note({ type: 'pending', calls: pendingCalls(), resources: process.getActiveResourcesInfo() }));

// eslint-disable-next-line require-yield -- a reporter is a generator, and this one prints nothing
export default async function* report(events) {
  for await (const { type, data } of events) {
    if (['test:dequeue', 'test:complete', 'test:pass', 'test:fail'].includes(type)) {
      note({ type, name: data.name, nesting: data.nesting, isSuite: data.details?.type === 'suite',
        isSkipped: Boolean(data.skip || data.todo) });
    }
  }
}
