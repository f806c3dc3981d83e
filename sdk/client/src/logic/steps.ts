// The steps of a streamed answer. Each is a further stream of its message, of the kind `step`.
import type { Payload, Step, StepState } from '../types.js';
import { isObject, textIn, textOr, utf8 } from './payloads.js';

/** The state of a step whose stream has this status. */
const endStates = new Map<unknown, StepState>([
  ['closed', 'done'],
  ['error', 'failed'],
  ['cancelled', 'cancelled'],
]);

/** Returns nothing for a stream of another kind. */
function stepOf(name: unknown, status: unknown, content: unknown, position: number) {
  if (name === 'main' || !isObject(content) || content.kind !== 'step') return undefined;
  const { title, state } = content;
  const named = state === 'done' || state === 'failed' ? state : undefined;
  const ofStatus = endStates.get(status);
  return {
    key: textOr(name).replace(/^step:/, ''),
    title: textOr(title),
    state: (ofStatus === 'done' ? (named ?? ofStatus) : (ofStatus ?? named)) ?? 'running',
    position,
  } satisfies Step;
}

/** `streams` are those in the history. A step does not run on after the end of its message. */
export function storedSteps(streams: readonly Payload[], text: string, status: string): Step[] {
  return streams.flatMap((x) => {
    const offset = Number(x.text_offset ?? 0);
    const position = offset && textIn(utf8(text).subarray(0, offset)).length;
    const step = stepOf(x.event_key, x.status, x.snapshot, position);
    return step?.state === 'running'
      ? { ...step, state: endStates.get(status) ?? step.state }
      : (step ?? []);
  });
}

/** Applies the JSON of an EVENT frame. A new step begins at `position`. */
export function withEvent(steps: readonly Step[], event: Payload, position: number) {
  const { event_key: name, stream_status: status, payload } = event;
  const old = steps.find((x) => x.key === textOr(name).replace(/^step:/, ''));
  const given = isObject(payload) ? (payload.snapshot ?? payload) : undefined;
  const at = old?.position ?? position;
  // The end of a step need not repeat its content.
  const step =
    stepOf(name, status, given, at) ?? (old && stepOf(name, status, { ...old, kind: 'step' }, at));
  if (!step || (old && old.state !== 'running')) return steps;
  return old ? steps.map((x) => (x === old ? step : x)) : [...steps, step];
}

/** Takes the steps from the history. Events can have overtaken that response. */
export function withStored(steps: readonly Step[], stored: readonly Step[]): Step[] {
  const known = new Map(steps.map((x) => [x.key, x]));
  const merged = stored.map((x) => {
    const own = known.get(x.key);
    known.delete(x.key);
    return own && x.state === 'running' && own.state !== x.state
      ? { ...own, position: x.position }
      : x;
  });
  return [...merged, ...known.values()];
}
