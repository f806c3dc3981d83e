// Tests when a job counts as due.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { Job } from '../build/sync/job.js';

const pauseMs = 200;

/** Returns a job that is in its first run. `end` ends a run, and `pass` the pause. */
async function running(t) {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const host = { up: true, dueJobs: new Set(), connected: () => host.up, changed() {} };
  let endRun;
  const job = new Job(host, pauseMs, () => new Promise((done) => { endRun = done; }));
  const isDueAfter = async (step) => {
    step();
    await new Promise(setImmediate);
    return host.dueJobs.has(job);
  };
  const request = () => isDueAfter(() => job.request());
  assert.equal(await request(), true);
  return { host, request, stop: () => isDueAfter(() => job.stop()),
    end: () => isDueAfter(endRun), pass: () => isDueAfter(() => t.mock.timers.tick(pauseMs)) };
}

it('is due from a request during the pause until the end of the next run', async (t) => {
  const { request, end, pass } = await running(t);
  assert.deepEqual([await end(), await request(), await pass(), await end(), await pass()],
    [false, true, true, false, false]);
});

it('stays due after a request during the run', async (t) => {
  const { request, end, pass } = await running(t);
  assert.deepEqual([await request(), await end(), await pass(), await end()], [true, true, true, false]);
});

it('is not due if it cannot run', async (t) => {
  const { host, request, end, pass, stop } = await running(t);
  await request();
  await end();
  host.up = false;
  assert.deepEqual([await pass(), await request()], [false, false]);
  host.up = true;
  assert.deepEqual([await request(), await stop(), await request()], [true, false, false]);
});
