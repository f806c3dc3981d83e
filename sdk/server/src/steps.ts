// The steps of an answer, such as the calls of tools. Each is a further stream of its message.
import { checked, checkKeys } from './arguments.js';
import { isObject, streamTextIn, utf8 } from './encoding.js';

export type StepState = 'running' | 'done' | 'failed' | 'cancelled';

export interface Step {
  key: string;
  title: string;
  /** It is `cancelled` if a user has stopped the answer during the step. */
  state: StepState;
  /** `text.slice(0, position)` is the text of the message before the step. */
  position: number;
}

export interface StepOptions {
  /** Only the first call for a step needs it. */
  title?: string;
  /** The default is `running`. */
  state?: Exclude<StepState, 'cancelled'>;
}

/** One stream in the field `event_meta` of a message. */
export interface StreamRow {
  event_key: string;
  status: string;
  snapshot?: unknown;
  text_offset?: number;
}

export const stepPrefix = 'step:';

/** A message has at most 256 streams, and its text is one of them. */
const stepsMax = 255;
const [keyBytesMax, titleBytesMax] = [200, 1000];

function stateOf(status: string, named: unknown): StepState {
  if (status === 'cancelled') return status;
  if (status === 'error' || named === 'failed') return 'failed';
  return status === 'closed' || named === 'done' ? 'done' : 'running';
}

export function stepsOf(rows: StreamRow[], text: string): Step[] {
  return rows.flatMap(({ event_key: key, status, snapshot, text_offset: offset = 0 }) => {
    if (!key.startsWith(stepPrefix) || !isObject(snapshot) || snapshot.kind !== 'step') return [];
    return {
      key: key.slice(stepPrefix.length),
      title: typeof snapshot.title === 'string' ? snapshot.title : '',
      state: stateOf(status, snapshot.state),
      position:
        offset && Math.min(streamTextIn(utf8(text).subarray(0, offset)).length, text.length),
    };
  });
}

function checkedShort(name: string, value: unknown, bytesMax: number): string {
  const text = checked(name, value);
  if (utf8(text).length > bytesMax) throw new TypeError(`${name} has at most ${bytesMax} bytes`);
  return text;
}

/** The steps of a stream that is being written. */
export class Steps {
  readonly #byKey: Map<string, Step>;
  /** For each key, the step as the node has it. */
  readonly #sent: Map<string, Step>;

  constructor(stored: Step[]) {
    this.#byKey = new Map(stored.map((x) => [x.key, x]));
    this.#sent = new Map(this.#byKey);
  }

  /** A new step begins at `position`. One that has ended stays as it is. */
  set(key: string, options: StepOptions, position: number): void {
    checkKeys(options, ['title', 'state']);
    const old = this.#byKey.get(checkedShort('key', key, keyBytesMax));
    const title = checkedShort('title', options.title ?? old?.title, titleBytesMax);
    const state = options.state ?? 'running';
    if (!['running', 'done', 'failed'].includes(state))
      throw new TypeError('state must be running, done or failed');
    if (!old && this.#byKey.size >= stepsMax)
      throw new TypeError(`a stream has at most ${stepsMax} steps`);
    if (!old || old.state === 'running')
      this.#byKey.set(key, { key, position, ...old, title, state });
  }

  endAll(state: StepState): void {
    for (const x of this.#byKey.values())
      if (x.state === 'running') this.#byKey.set(x.key, { ...x, state });
  }

  /** The steps that the node lacks or has in an older state, in the order of their start. */
  get unsent(): Step[] {
    return [...this.#byKey.values()].filter((x) => x !== this.#sent.get(x.key));
  }

  hasBegun({ key }: Step): boolean {
    return this.#sent.has(key);
  }

  markSent(step: Step): void {
    this.#sent.set(step.key, step);
  }
}
