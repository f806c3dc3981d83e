import type { Step } from '@jindou/client';

import { useSession } from '../frame/session';
import { Icon } from '../parts/icon';
import { readable } from '../text/plain';

const looks = {
  running: ['clock', 'stepRunning'],
  done: ['check', 'stepDone'],
  failed: ['alert', 'stepFailed'],
  cancelled: ['block', 'stepCancelled'],
} as const;

/** Shows steps of an answer that follow each other. A title only ever becomes a text node. */
export function Steps({ steps }: { steps: readonly Step[] }) {
  const { t } = useSession();
  return (
    <ul class="steps">
      {steps.map(({ key, title, state }) => (
        <li key={key} part="step" data-step={state}>
          <Icon name={looks[state][0]} label={t(looks[state][1])} />
          <bdi>{readable(title)}</bdi>
        </li>
      ))}
    </ul>
  );
}
