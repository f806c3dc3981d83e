// Compares webhook requests and payloads with the OpenAPI description.
import assert from 'node:assert/strict';

import { description } from '../../../scripts/docs/api-reference.mjs';
import { Api } from './api.mjs';

/** Returns a schema with all that it refers to or consists of. */
function partsOf(schema) {
  const x = description.components.schemas[schema.$ref?.split('/').at(-1)] ?? schema;
  return [x, ...(x.allOf ?? []).flatMap(partsOf)];
}

/** The schemas allow further fields, so that later releases can add some. This does not. */
export function checkAllFieldsAreDescribed(value, schema, path) {
  if (typeof value !== 'object' || value === null)
    return;
  const parts = partsOf(schema);
  if (parts.some((x) => x.additionalProperties === true))
    return;
  for (const [name, inner] of Object.entries(value)) {
    const field = parts.map((x) => x.items ?? x.properties?.[name]).find(Boolean);
    assert.ok(field, `${path} ${name} is not described`);
    checkAllFieldsAreDescribed(inner, field, `${path} ${name}`);
  }
}

export function checkWebhook(event, body) {
  const place = ['x-webhooks', event, 'post', 'requestBody', 'content', 'application/json'];
  Api.check(body, ...place);
  checkAllFieldsAreDescribed(body, place.reduce((x, name) => x[name], description).schema, event);
}

/** Returns the name of the standard payload that `payload` is. */
export function checkStandardPayload(payload) {
  const { schemas } = description.components;
  const { $ref } = schemas.StandardPayload.oneOf
    .find((x) => partsOf(x)[0].properties.type.enum.includes(payload.type));
  const name = $ref.split('/').at(-1);
  Api.checkSchema(payload, 'components', 'schemas', 'StandardPayload');
  checkAllFieldsAreDescribed(payload, { $ref }, name);
  return name;
}
