// @ts-check
// Generates docs/reference/http-api.md from the OpenAPI description.
//
//   node scripts/docs/api-reference.mjs           writes the page
//   node scripts/docs/api-reference.mjs --check   fails if the page is out of date
//
// Conventions in the description:
// - An operation has one tag, or a generated Go client declares it twice.
//   `x-displayName` is the heading.
// - The example request is the `example` of the body or of the parameters.
//   `x-example-response` of the operation is the shortened response. With
//   several `examples`, each one has its own `x-example-response`.
// - Code generators fail on `oneOf` with plain types. So such a schema describes
//   one form, and `x-forms` lists all of them.
// - `x-harmless-if-late` marks a call that takes a body, but only reads or adds
//   messages. See late-writes.mjs.
// - `x-webhooks` has the requests that the node sends, by the name of the event.
// - `docs/folder/page.md`, with or without an anchor, and `POST /path` in
//   backticks become links.
import { existsSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * @typedef {object} Schema
 * @property {string} [$ref]
 * @property {string} [type]
 * @property {string} [description]
 * @property {Schema[]} [allOf]
 * @property {Schema[]} [anyOf]
 * @property {Schema[]} [oneOf]
 * @property {Schema} [items]
 * @property {Record<string, Schema>} [properties]
 * @property {string[]} [required]
 * @property {number} [minimum]
 * @property {number} [maximum]
 *
 * @typedef {object} Parameter
 * @property {string} name
 * @property {string} in
 * @property {boolean} [required]
 * @property {string} description
 * @property {Schema} schema
 * @property {unknown} [example]
 *
 * @typedef {{ summary: string, value: unknown,
 *   'x-example-response': unknown }} NamedExample
 * @typedef {{ schema: Schema, example?: unknown,
 *   examples?: Record<string, NamedExample> }} Media
 * @typedef {{ $ref?: string, description?: string,
 *   content?: Record<string, Media> }} Body
 * @typedef {{ operationId: string, tags: string[], summary: string,
 *   description: string, security?: unknown[], parameters?: Parameter[],
 *   requestBody?: Body,
 *   responses: Record<string, Body>, 'x-example-response'?: unknown }} Operation
 * @typedef {Operation & { method: string, path: string }} Call
 * @typedef {{ name: string, description: string, 'x-displayName': string }} Tag
 * @typedef {{ summary?: string, target: string, body?: unknown,
 *   response: unknown }} Example
 *
 * @typedef {{ info: { description: string }, tags: Tag[],
 *   paths: Record<string, Record<string, Operation>>,
 *   'x-webhooks': Record<string, { post: Operation }>,
 *   components: { schemas: Record<string, Schema> } }} Description
 */

const sourcePath = 'actors/http/api/openapi.json';
const pagePath = 'docs/reference/http-api.md';
const columnsMax = 100;

/** Schemas that the page describes once, at its end. Calls link to them. */
const sharedObjects = ['Message', 'Header', 'SendHeader', 'EventMeta', 'Page', 'Conversation',
  'Addresses', 'Connection', 'MovedMessage', 'Imported', 'Health', 'Status',
  'Refusal', 'WebhookMessage', 'MessageChange', 'Mention', 'Reply', 'Group'];

/** @type {Record<string, string>} */
const simpleTypes = { Flag: 'flag', StrictFlag: 'flag (0 or 1)', Payload: 'base64 string' };

/** @param {string} path relative to the root of the repository */
const fileAt = (path) => new URL(`../../${path}`, import.meta.url);

/**
 * Parses a description, and replaces each `x-forms` with a `oneOf`.
 * @param {string} json
 */
export const parseWithAllForms = (json) => JSON.parse(json, (_, x) =>
  x?.['x-forms'] ? { ...x.description && { description: x.description }, oneOf: x['x-forms'] } : x);

export const descriptionText = readFileSync(fileAt(sourcePath), 'utf8');

/** @type {Description} */
export const description = parseWithAllForms(descriptionText);

/** @type {Call[]} */
const allCalls = Object.entries(description.paths).flatMap(([path, methods]) =>
  Object.entries(methods).map(([method, operation]) =>
    ({ ...operation, method: method.toUpperCase(), path })));

/** @param {Tag} tag */
const callsOf = (tag) => allCalls.filter((x) => x.tags[0] === tag.name);

/** The calls in the order of the page. Their examples run in this order. */
export const calls = description.tags.flatMap(callsOf);

/** @param {Body} [body] */
const mediaOf = (body) => body?.content?.['application/json'];

/**
 * Returns the examples of a call. `target` is the path with its query.
 * @param {Call} call
 * @returns {Example[]}
 */
export function examplesOf(call) {
  let target = call.path;
  const query = new URLSearchParams();
  for (const x of call.parameters ?? []) {
    if (x.in === 'path')
      target = target.replace(`{${x.name}}`, encodeURIComponent(`${x.example}`));
    else if (x.example !== undefined)
      query.append(x.name, `${x.example}`);
  }
  if (`${query}`)
    target += `?${query}`;
  const media = mediaOf(call.requestBody);
  if (!media?.examples)
    return [{ target, body: media?.example, response: call['x-example-response'] }];
  return Object.values(media.examples).map((x) => ({ summary: x.summary, target,
    body: x.value, response: x['x-example-response'] }));
}

// -- Markdown -----------------------------------------------------------------

/** @param {Call} call */
const titleOf = (call) => `${call.method} ${call.path}`;

/**
 * Returns a link to a heading of the page.
 * @param {string} heading
 * @param {string} [text]
 * @param {string} [address] of the page, for a link from another page
 */
export function linkTo(heading, text = heading, address = '') {
  const anchor = heading.toLowerCase().replace(/[^\w -]/g, '').replace(/ /g, '-');
  return `[${text}](${address}#${anchor})`;
}

/** @param {string} text */
function withLinks(text) {
  return text.replace(/`([^`]+)`/g, (code, inside) => {
    if (/^docs\/.*\.md(#[\w-]+)?$/.test(inside)) {
      const target = posix.relative(posix.dirname(pagePath), inside);
      return `[${posix.basename(inside.split('#')[0])}](${target})`;
    }
    return calls.some((x) => titleOf(x) === inside) ? linkTo(inside, code) : code;
  });
}

/**
 * Joins words with spaces, and starts a new line where one would be too long.
 * @param {string[]} words
 * @param {string} indent of all lines except the first
 * @param {number} [width]
 */
function fill([first, ...words], indent, width = columnsMax) {
  const lines = [first];
  for (const word of words) {
    if (`${lines.at(-1)} ${word}`.length > width)
      lines.push(indent + word);
    else
      lines[lines.length - 1] += ` ${word}`;
  }
  return lines.join('\n');
}

/**
 * Adds links to a description and wraps its lines, but never inside backticks.
 * @param {string} text
 */
function prose(text) {
  return withLinks(text).split('\n').map((line) => {
    const words = line.match(/(?:`[^`]*`|\S)+/g);
    return !words || line.startsWith('|') ? line
      : fill(words, line.startsWith('- ') ? '  ' : '');
  }).join('\n');
}

/**
 * @param {string[]} head
 * @param {string[][]} rows
 */
function table(head, rows) {
  /** @param {string[]} cells */
  const line = (cells) =>
    `| ${cells.map((x) => x.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(head), `|${'---|'.repeat(head.length)}`, ...rows.map(line)].join('\n');
}

// -- schemas ------------------------------------------------------------------

/**
 * Returns the name of the component that a schema refers to, or ''.
 * @param {Schema} schema
 */
const nameOf = (schema) =>
  (schema.allOf?.[0] ?? schema).$ref?.split('/').at(-1) ?? '';

/** @param {Schema} schema */
const resolved = (schema) =>
  description.components.schemas[nameOf(schema)] ?? schema;

/**
 * @param {Schema} schema
 * @returns {string}
 */
function typeOf(schema) {
  const name = nameOf(schema);
  if (schema.$ref && resolved(schema).allOf?.[1])
    return typeOf(resolved(schema));
  if (sharedObjects.includes(name))
    return linkTo(name) + (schema.allOf?.[1] ? ' with further fields' : '');
  if (simpleTypes[name])
    return simpleTypes[name];
  const { type = 'any JSON', anyOf, oneOf = anyOf, items, minimum, maximum } = resolved(schema);
  if (oneOf)
    return oneOf.map(typeOf).join(' or ');
  if (items)
    return `array of ${typeOf(items)}`;
  if (minimum !== undefined && maximum !== undefined)
    return `${type} (${minimum} to ${maximum.toLocaleString('en-US')})`;
  return type;
}

/**
 * Lists the fields of a schema, including nested ones such as `data.name`. It
 * does not look into shared objects.
 * @param {Schema} schema
 * @param {string} [path] of the schema itself
 * @returns {{ name: string, required: boolean, schema: Schema }[]}
 */
function fieldsOf(schema, path = '') {
  const { allOf } = schema.$ref ? resolved(schema) : schema;
  if (allOf?.[1])
    return allOf.flatMap((x) => fieldsOf(x, path));
  if (sharedObjects.includes(nameOf(schema)))
    return [];
  const { anyOf, oneOf = anyOf, items, properties = {}, required = [] } = resolved(schema);
  if (oneOf)
    return oneOf.flatMap((x) => fieldsOf(x, path));
  if (items)
    return fieldsOf(items, path && `${path}[]`);
  return Object.entries(properties).flatMap(([key, field]) => {
    const name = path ? `${path}.${key}` : key;
    return [{ name, required: required.includes(key), schema: field },
      ...fieldsOf(field, name)];
  });
}

/**
 * Returns the table of the fields of a schema, or '' if it has none.
 * @param {string} heading of the first column
 * @param {Schema} schema
 * @param {boolean} isRequest marks the required fields
 */
function fieldTable(heading, schema, isRequest) {
  const rows = fieldsOf(schema).map((x) => [`\`${x.name}\``,
    typeOf(x.schema) + (isRequest && x.required ? ', **required**' : ''),
    withLinks(x.schema.description ?? '')]);
  return rows.length > 0 ? table([heading, 'Type', 'Description'], rows) : '';
}

// -- the parts of the page ----------------------------------------------------

/** @param {Call} call */
function requestBlocks({ parameters, requestBody }) {
  const blocks = [];
  if (parameters)
    blocks.push(table(['Parameter', 'Type', 'Description'], parameters.map((x) => [
      `\`${x.name}\` (${x.in})`,
      typeOf(x.schema) + (x.required ? ', **required**' : ''),
      withLinks(x.description)])));
  const schema = mediaOf(requestBody)?.schema;
  if (schema)
    blocks.push(fieldTable('Request field', schema, true)
      || prose(`**Request body:** ${typeOf(schema)}. ${requestBody.description ?? ''}`.trim()));
  return blocks;
}

/**
 * Formats JSON, with line breaks only after the commas between values.
 * @param {string} before
 * @param {unknown} value
 * @param {string} indent
 */
function jsonLines(before, value, indent) {
  const parts = JSON.stringify(value).match(/(?:"(?:\\.|[^"\\])*"|[^,])+,?/g) ?? [];
  return fill([before + parts[0], ...parts.slice(1)], indent, columnsMax - 1);
}

/**
 * @param {Call} call
 * @param {Example} example
 */
function exampleBlock(call, { summary, target, body, response }) {
  const token = call.security ? '' : ' -H "token: $TOKEN"';
  const data = body === undefined ? '' : ` \\\n${jsonLines('  -d \'', body, '       ')}'`;
  return ['```sh', ...summary ? [`# ${summary}`] : [],
    `curl "$API${target}"${token}${data}`,
    jsonLines('# Response: ', response, '#   '), '```'].join('\n');
}

/** @param {Call} call */
function responseBlocks(call) {
  // The general rules cover the shared responses (`$ref`).
  return Object.entries(call.responses).filter(([, x]) => !x.$ref)
    .flatMap(([status, x]) => {
      const { schema } = Object.values(x.content ?? {})[0];
      const label = status === '200' ? 'Response' : `Response with HTTP ${status}`;
      return [prose(`**${label}:** ${typeOf(schema)}. ${x.description}`),
        fieldTable('Response field', schema, false)];
    });
}

/** @param {Tag} tag */
function subjectBlocks(tag) {
  const rows = callsOf(tag).map((x) => [withLinks(`\`${titleOf(x)}\``), x.summary]);
  return [`## ${tag['x-displayName']}`, prose(tag.description),
    table(['Call', 'Purpose'], rows),
    ...callsOf(tag).flatMap((call) => [`### ${titleOf(call)}`,
      prose(`**${call.summary}.** ${call.description}`), ...requestBlocks(call),
      ...examplesOf(call).map((x) => exampleBlock(call, x)),
      ...responseBlocks(call)])];
}

/** @param {string} name */
function objectBlocks(name) {
  const schema = description.components.schemas[name];
  return [`### ${name}`, prose(schema.description ?? ''),
    fieldTable('Field', schema, name === 'MovedMessage' || payloads.includes(name))];
}

const aboutWebhooks = `## Webhooks

The node sends each event as \`POST <address>?event=<name>\`, with a JSON body.
[Webhooks](../back-end/webhooks.md) explains how to receive them. OpenAPI 3.0 has no place for
webhooks, so the description has them in \`x-webhooks\`. Each body has a named schema, of which
a code generator makes a type.`;

const webhooks = Object.entries(description['x-webhooks']);

/** @param {[string, { post: Operation }]} webhook */
function webhookBlocks([event, { post }]) {
  /**
   * @param {string} label
   * @param {Body} [body]
   */
  const blocksOf = (label, body) => {
    const schema = mediaOf(body)?.schema;
    if (!schema)
      return [];
    const whole = resolved(schema);
    return [prose(`**${label}** (schema \`${nameOf(schema)}\`): ${typeOf(whole)}. ${body.description ?? ''}`.trim()),
      fieldTable(`${label} field`, whole, false)];
  };
  return [`### ${event}`, prose(`**${post.summary}.** ${post.description}`),
    ...blocksOf('Request', post.requestBody), ...blocksOf('Response', post.responses['2XX'])];
}

const { StandardPayload: standardPayload } = description.components.schemas;
const payloads = (standardPayload.oneOf ?? []).map(nameOf);

function contents() {
  const rules = [...description.info.description.matchAll(/^## (.*)$/gm)]
    .map((x) => x[1]);
  /** @param {string[]} headings */
  const links = (headings) => headings.map((x) => linkTo(x)).join(', ');
  return table(['Subject', 'Contents'], [
    ['General rules', links([...rules, 'Examples'])],
    ...description.tags.map((tag) => [linkTo(tag['x-displayName']),
      callsOf(tag).map((x) => linkTo(titleOf(x), x.summary)).join(', ')]),
    [linkTo('Webhooks'), links(webhooks.map(([event]) => event))],
    [linkTo('Standard payloads'), links(payloads)],
    [linkTo('Shared objects'), links(sharedObjects)]]);
}

const notice = `> This page is generated from \`${sourcePath}\`. Do not edit it. Edit that
> file and run \`make docs\`. A running node serves the same file at \`/docs/openapi.json\`.`;

const aboutExamples = `## Examples

The examples use two shell variables. Set them in the directory where you started the node:

\`\`\`sh
API=http://127.0.0.1:5001
TOKEN=$(cat data/manager.token)
\`\`\`

The example responses show only some of the fields, and \`"…"\` stands for any value. If a call has
no **Response** paragraph, it returns \`{"status":200}\`.

A test runs all examples from top to bottom on a new node, while the user \`ben\` is online. In
addition, \`make api-fuzz\` starts a node and sends it requests that schemathesis generates from the
OpenAPI description.`;

/** Returns the text of the page. */
function page() {
  const [intro, ...rules] = description.info.description.split('\n\n');
  const blocks = ['# HTTP API', notice, prose(intro), contents(),
    ...rules.map(prose), aboutExamples, ...description.tags.flatMap(subjectBlocks),
    aboutWebhooks, ...webhooks.flatMap(webhookBlocks),
    '## Standard payloads', prose(standardPayload.description ?? ''),
    ...payloads.flatMap(objectBlocks),
    '## Shared objects', ...sharedObjects.flatMap(objectBlocks)];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

/**
 * @param {string[]} args
 * @returns {number} the exit code
 */
function main(args) {
  const file = fileAt(pagePath);
  if (args.length === 0) {
    writeFileSync(file, page());
    return 0;
  }
  if (args.join(' ') !== '--check') {
    console.error('usage: node scripts/docs/api-reference.mjs [--check]');
    return 2;
  }
  if (existsSync(file) && readFileSync(file, 'utf8') === page())
    return 0;
  console.error(`${pagePath} is out of date. Run "make docs" to generate it `
    + `from ${sourcePath}.`);
  return 1;
}

// The tests import this file for the examples. It must not write the page then.
const [, program = '', ...args] = process.argv;
if (existsSync(program) && realpathSync(program) === fileURLToPath(import.meta.url))
  process.exitCode = main(args);
