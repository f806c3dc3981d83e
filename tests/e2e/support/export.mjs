// Reads the whole export of a user. A page of /user/export ends after 1.5 s, so
// on a busy machine even a small export has several pages, and some are empty.
import assert from 'node:assert/strict';

import { httpCall } from './http_call.mjs';

/**
 * Returns the JSON lines of all pages as if they were one page: without the
 * cursors, and with the line of the type `end`. `node` needs `http` and `token`.
 */
export async function exportedText(node, uid) {
  let all = '';
  for (let cursor; ;) {
    const { status, text } = await httpCall(node.http, '/user/export',
      { headers: { token: String(node.token) }, body: JSON.stringify({ uid, cursor }) });
    assert.equal(status, 200, `the export of ${uid}: ${status} ${text}`);
    const lastLine = text.trimEnd().lastIndexOf('\n') + 1;
    const last = JSON.parse(text.slice(lastLine));
    if (last.type === 'end')
      return all + text;
    assert.equal(last.type, 'more', `the last line of a page of ${uid}`);
    all += text.slice(0, lastLine);
    ({ cursor } = last);
  }
}

/** Returns the parsed records of all pages, without the cursors and the end. */
export const exportedRecords = async (node, uid) =>
  (await exportedText(node, uid)).trimEnd().split('\n').slice(0, -1).map((x) => JSON.parse(x));
