// Turns the choices of the host page into the settings of a session.
import type { Chat, ChatSummary } from '@jindou/client';

import type { Translate } from '../text/language';
import { oneLine } from '../text/plain';
import type { Attributes, Feature, Hooks } from './host';

type Choices = Hooks & Pick<Attributes, 'without'>;

export const wordsIn = (text: string) => text.split(/[\s,]+/).filter((x) => x);

/** A function of the host page that throws gets the default, and `print` names it. */
export function trimming(host: Choices, chat: Chat, t: Translate, print: (x: string) => void) {
  const off = wordsIn(host.without);
  const has = (feature: Feature) => !off.includes(feature);
  function ask(hook: 'chatTitle' | 'chatFilter', summary: ChatSummary) {
    try {
      return host[hook]?.(summary, chat);
    } catch (error) {
      print(`${hook} has thrown ${String(error)}`);
      return true;
    }
  }
  return {
    has,
    titleOf: (summary: ChatSummary): string => {
      const title = ask('chatTitle', summary);
      if (title && typeof title === 'string') return oneLine(title);
      // A chat without a name has its id as the name.
      return has('uids') || summary.name !== summary.chat.id ? summary.name : t('unnamedChat');
    },
    isListed: (summary: ChatSummary) => !host.chatFilter || !!ask('chatFilter', summary),
  };
}
