// The types of the calls of the client API. `openapi.ts` is generated from its description.
import type { paths } from './openapi.js';

type Json<Part> = Part extends { content: { 'application/json': infer Body } } ? Body : never;

export type CallPath = keyof paths;

export type CallRequest<Path extends CallPath> = Json<paths[Path]['post']['requestBody']>;

export type CallResponse<Path extends CallPath> = Json<paths[Path]['post']['responses'][200]>;
