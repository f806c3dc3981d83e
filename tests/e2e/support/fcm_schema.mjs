// Checks requests against Google's own description of the FCM API.
import Ajv from 'ajv';
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** Converts a type of the description to JSON Schema. Google rejects unknown fields. */
function strict({ $ref, type, properties, additionalProperties, items, enum: choices, format }) {
  if ($ref)
    return { $ref: `#/definitions/${$ref}` };
  if (type === 'any')
    return {};
  return {
    type, enum: choices, items: items && strict(items),
    pattern: format === 'google-duration' ? '^\\d+(\\.\\d+)?s$' : undefined,
    properties: properties && strictEach(properties),
    additionalProperties: additionalProperties ? strict(additionalProperties) : false,
  };
}

const strictEach = (all) => Object.fromEntries(Object.entries(all).map(([name, x]) => [name, strict(x)]));

/** Returns the scopes of `messages:send`, and a function that asserts that a body is valid. */
export function fcmSchema() {
  const script = fileURLToPath(new URL('../../../scripts/checks/fcm-schema.sh', import.meta.url));
  const description = JSON.parse(readFileSync(execFileSync(script, { encoding: 'utf8' }).trim()));
  const { request, scopes, flatPath } = description.resources.projects.resources.messages.methods.send;
  const validate = new Ajv({ strictTypes: false }).compile({ ...strict(request), definitions: strictEach(description.schemas) });
  return {
    scopes,
    pathFor: (project) => `/${flatPath.replace('{projectsId}', project)}`,
    check: (body) => assert.ok(validate(body), JSON.stringify(validate.errors)),
  };
}
