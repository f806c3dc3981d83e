// A word filter for the veto webhook (docs/back-end/webhooks.md#veto).
//
// usage: node word-filter.mjs WORDS_FILE [PORT]
//
// WORDS_FILE has one word on each line. The filter replaces each word with
// asterisks. A word that begins with "!" rejects the message instead. Set
// webhook.veto-addr to the URL that the filter prints.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

/** The sender gets this reason code. It is none of the protocol's own codes. */
const forbiddenWord = 200;

const [wordsFile, port = '8090'] = process.argv.slice(2);
if (!wordsFile) {
  console.error('usage: node word-filter.mjs WORDS_FILE [PORT]');
  process.exit(2);
}

/** Returns a pattern that finds the words in any case, the longest first. */
function patternOf(words) {
  const escaped = words.filter(Boolean).sort((x, y) => y.length - x.length)
    .map((x) => x.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  return new RegExp(escaped.join('|') || '(?!)', 'giu');
}

const lines = readFileSync(wordsFile, 'utf8').split('\n').map((x) => x.trim());
const masked = patternOf(lines.filter((x) => !x.startsWith('!')));
const forbidden = patternOf(
  lines.filter((x) => x.startsWith('!')).map((x) => x.slice(1)));

/** Matches a JSON string, the name of a member with its colon, or a bracket. */
const token = /"[^"\\]*(?:\\.[^"\\]*)*"\s*:?|[[\]{}]/g;

/** These members have a message's text and the options of a poll. */
const textMembers = ['content', 'options'];

/**
 * Applies `change` to the strings of `textMembers`, or to the whole payload if
 * it is not JSON. The rest stays as it is, because JSON.stringify rounds ids.
 */
function changeText(payload, change) {
  try {
    JSON.parse(payload);
  } catch {
    return change(payload);
  }
  // For each open object or array, this has the name of the current member.
  const names = [''];
  return payload.replace(token, (x) => {
    if (x === '{' || x === '[')
      names.push(names.at(-1));
    else if (x === '}' || x === ']')
      names.pop();
    else if (x.endsWith(':'))
      names[names.length - 1] = JSON.parse(x.slice(0, -1));
    else if (textMembers.includes(names.at(-1))) {
      const text = JSON.parse(x);
      const changed = change(text);
      return changed === text ? x : JSON.stringify(changed);
    }
    return x;
  });
}

function check(message) {
  const sent = Buffer.from(message.payload ?? '', 'base64').toString();
  let rejected = false;
  const changed = changeText(sent, (text) => {
    rejected ||= text.search(forbidden) >= 0;
    return text.replace(masked, (word) => '*'.repeat([...word].length));
  });
  if (rejected)
    return { allow: false, reason: forbiddenWord };
  if (changed === sent)
    return true;
  return { allow: true, payload: Buffer.from(changed).toString('base64') };
}

const server = createServer(async (request, response) => {
  try {
    response.end(JSON.stringify((await json(request)).map(check)));
  } catch {
    response.writeHead(400).end(); // webhook.veto-fail-open now decides.
  }
}).listen(Number(port), '127.0.0.1',
  () => console.log(`http://127.0.0.1:${server.address().port}/`));
