// The probes for reports. Evidence must have only what the reporter may read, or what was sent
// during a membership that has ended. tests/e2e/api/evidence.test.mjs has the edges of such a time.
import assert from 'node:assert/strict';

import { exportedText } from '../e2e/support/export.mjs';
import { shown, textOf } from './probes.mjs';

const earlierMax = 5;

/** A user can file 20 reports a day, so only some of the allowed calls are made. */
function isLeftOut(w, name, uid, x) {
  if (w.diceFor(`${name} ${uid} ${x.id}`).pick([0, 1]) || w.reports[uid] >= 20)
    return true;
  w.reports[uid] = (w.reports[uid] ?? 0) + 1;
  return false;
}

/** Dismisses the report, so that the next one copies its evidence again. */
async function evidenceOf(w, report_id) {
  const { evidence, reporter_uid } = await w.must('/report/get', { report_id });
  const { resolved } = await w.must('/report/resolve', { report_ids: [report_id] });
  assert.deepEqual(resolved, [{ report_id, actions: [] }]);
  return [reporter_uid, ...[...evidence.earlier, evidence.message].map(textOf)];
}

/** Reports the last message, and compares the evidence with the user's history. */
const reportProbe = (name, ask) => async (w, path, uid, x) => {
  const visible = x.mayRead(uid) ? shown(w, x, uid) : [];
  const hasLeft = x.leavers.has(uid);
  if ((visible.length > 0 || hasLeft) && isLeftOut(w, name, uid, x))
    return [];
  const channel_id = x.type === 1 && x.mayRead(uid) ? x.ends.find((end) => end !== uid) : x.id;
  const { status, body } = await ask(w, uid, path,
    { ...x.key, channel_id, message_id: x.lastId, reason: 'spam' });
  if (hasLeft) {
    const isDue = visible.length > 0 || x.attended.has(`${x.messages.length} ${uid}`);
    return [status === 200 ? (await evidenceOf(w, body.report_id)).at(-1) : status,
      isDue || status === 200 ? x.messages.at(-1) : 404];
  }
  const rejection = x.mayRead(uid) ? 404 : 403;
  return [status === 200 ? await evidenceOf(w, body.report_id) : status,
    visible.length > 0 ? [uid, ...visible.slice(-1 - earlierMax)] : rejection];
};

/** The limits of the user also apply when the back end files the report. */
export const managerReportProbes = {
  '/report/create': reportProbe('manager', (w, login_uid, path, body) => w.post(path, { login_uid, ...body })),
};

export const clientReportProbes = {
  '/report/create': reportProbe('client', (w, uid, path, body) => w.client(uid, path, body)),
};

/** No user reaches the calls of the moderators, and no export shows another user's report. */
export async function checkReportsAreHidden(w, uid) {
  for (const call of ['list', 'get', 'resolve', 'dismiss']) {
    assert.equal((await w.client(uid, `/report/${call}`)).status, 404, call);
    assert.equal((await w.call(`/report/${call}`, {}, `${uid}-token`)).status, 401, call);
  }
  const { reports } = await w.must('/report/list', { state: 'closed' });
  const exported = await exportedText(w.nodes[0], uid);
  assert.deepEqual(reports.filter((x) => exported.includes(x.report_id)),
    reports.filter((x) => x.reporter_uid === uid));
}
