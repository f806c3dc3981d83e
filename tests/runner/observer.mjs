// Runs inside the process of a test file, as a preloaded module and as a reporter. It tells
// test_file.mjs which tests are running, and prints the pending calls on SIGUSR2.
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';

import { pendingCalls, within } from '../e2e/support/deadline.mjs';

const eventFile = join(process.env.TEST_LOG_FOLDER, 'events.jsonl');
const note = (event) => appendFileSync(eventFile, `${JSON.stringify(event)}\n`);

// The deadline covers the head of the response. `fetch` itself ends a body that stalls.
const plainFetch = globalThis.fetch;
globalThis.fetch = (target, options) => within(plainFetch(target, options),
  `fetch ${options?.method ?? 'GET'} ${String(target?.url ?? target).split('?')[0]}`);

process.on('SIGUSR2', () =>
  note({ type: 'pending', calls: pendingCalls(), resources: process.getActiveResourcesInfo() }));

// eslint-disable-next-line require-yield -- a reporter is a generator, and this one prints nothing
export default async function* report(events) {
  for await (const { type, data } of events) {
    if (['test:enqueue', 'test:dequeue', 'test:complete', 'test:pass', 'test:fail'].includes(type)) {
      note({ type, name: data.name, id: data.testId, isSuite: (data.type ?? data.details?.type) === 'suite',
        isSkipped: Boolean(data.skip || data.todo) });
    }
  }
}
