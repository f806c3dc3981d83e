import type { Step } from '@jindou/client';

import { partAt } from './long_texts';

/** Some steps, and the text that follows them. */
export interface StepPart {
  steps: Step[];
  text: string;
}

const isInCodeBlock = (before: string) => (before.match(/^ *(```|~~~)/gm)?.length ?? 0) % 2 === 1;

/**
 * Cuts an answer at its steps. A cut would break a block of code, so such a step comes earlier. The
 * steps in the folded part of a long text come at its end, so that they stay visible.
 */
export function stepParts(text: string, steps: readonly Step[]): StepPart[] {
  const unfolded = partAt(text).length;
  let last: StepPart = { steps: [], text };
  const parts = [last];
  for (const step of steps) {
    const position = step.position > unfolded ? text.length : step.position;
    const at = Math.max(position - (text.length - last.text.length), 0);
    const before = last.text.slice(0, at);
    if (before.trim() && (position === text.length || !isInCodeBlock(before))) {
      const rest = last.text.slice(at);
      last.text = before;
      parts.push((last = { steps: [], text: rest }));
    }
    last.steps.push(step);
  }
  return parts;
}
