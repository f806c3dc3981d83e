// The process of the heavy user of the abuse benchmark. It obeys the commands of main.mjs.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

import { storedToken } from '../../../tests/e2e/support/client_api.mjs';
import { httpCall } from '../../../tests/e2e/support/http_call.mjs';
import { callsOf, heavyUid } from './calls.mjs';
import { Connections } from './frames.mjs';
import { OnlineGroup } from './online_group.mjs';

/** The node runs so many calls of one user at a time. */
const callsAtOnce = 8;

/** With this pause, the rejections stay below the 100 per second that the node answers at once. */
const retryMs = 100;

const only = new RegExp(process.env.ONLY ?? '');
const [answers, made, outcomes] = [{}, {}, {}];
const count = (name) => { outcomes[name] = (outcomes[name] ?? 0) + 1; };
let [address, calls, connections, stop] = [];
let turn = 0;

/** Repeats a call until the limits admit it, or until `goesOn` returns false. */
async function call(path, goesOn) {
  made[path] = (made[path] ?? -1) + 1;
  const body = JSON.stringify(calls[path](made[path]));
  for (;;) {
    const res = await httpCall(address, path, { headers: storedToken(heavyUid), body });
    count(`status ${res.status}`);
    if (res.status === 200 && res.text.length < 4_096)
      answers[path] = JSON.parse(res.text);
    if (res.status !== 429 || !goesOn())
      return res;
    await sleep(retryMs);
  }
}

const commands = {
  /** Makes each call once, so that a wrong request cannot make the load lighter. */
  async prepare({ clientApi, tcp, ids }) {
    [address, calls] = [clientApi, process.env.GROUP_ONLINE ? {} : callsOf({ ...ids, answers })];
    // A user cannot repeat this call, because each one needs a new JWT from the back end.
    delete calls['/user/revoke_jwts'];
    for (const path of Object.keys(calls)) {
      const { status, text } = await call(path, () => true);
      assert.equal(status, 200, `${path}: ${text.slice(0, 500)}`);
    }
    connections = process.env.GROUP_ONLINE
      ? new OnlineGroup(tcp, count) : new Connections(tcp, only, count);
    await connections.openAll();
    for (const name of Object.keys(outcomes))
      delete outcomes[name];
  },

  start() {
    let going = true;
    const paths = Object.keys(calls).filter((x) => only.test(x));
    const callers = Array.from({ length: paths.length === 0 ? 0 : callsAtOnce }, async () => {
      while (going)
        await call(paths[turn++ % paths.length], () => going);
    });
    const stopFrames = connections.start();
    stop = () => {
      going = false;
      return Promise.all([...callers, stopFrames()]);
    };
  },

  stop: () => stop(),
};

process.on('message', async ([name, argument]) => {
  await commands[name](argument);
  process.send(outcomes);
});
process.on('disconnect', () => process.exit());
