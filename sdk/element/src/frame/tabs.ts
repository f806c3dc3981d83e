// Reads the attribute `tabs`.
import { checkedLabels } from '@jindou/client';

import { oneLine } from '../text/plain';
import type { Tab } from './host';

/** The node counts this many sets of labels in one call. */
const tabsMax = 8;

/** Each tab also gets the `labels` of the element. After a mistake, there are no tabs. */
export function tabsOf(
  given: unknown,
  labels: readonly string[],
): { tabs: Required<Tab>[]; mistake?: string } {
  try {
    const all: unknown = typeof given === 'string' ? JSON.parse(given || '[]') : given;
    if (!Array.isArray(all) || all.length > tabsMax) throw new Error(`it takes up to ${tabsMax}`);
    const tabs = all.map((x?: Partial<Tab> | null) => {
      if (typeof x?.title !== 'string' || !x.title.trim()) throw new Error('a title is missing');
      const own = checkedLabels(x.labels);
      return { title: oneLine(x.title), labels: checkedLabels([...labels, ...own]) };
    });
    return { tabs };
  } catch (error) {
    const form = '[{"title":"Open","labels":["open"]}]';
    const mistake = `"tabs" must be a JSON array such as ${form}: ${(error as Error).message}`;
    return { tabs: [], mistake };
  }
}
