// Turns the choices of the host page into the settings of a session.
import type { ChatSummary } from '@jindou/client';

import type { Translate } from '../text/language';
import { oneLine } from '../text/plain';
import type { Attributes, Feature, Hooks } from './host';
import type { State } from './session';

type Choices = Hooks & Pick<Attributes, 'without' | 'formatting'>;

export const wordsIn = (text: string) => text.split(/[\s,]+/).filter((x) => x);

/** A function of the host page that throws gets the default, and `print` names it. */
export function trimming(host: Choices, state: State, t: Translate, print: (x: string) => void) {
  const { chat, foundNames } = state;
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
    hasOwnTitles: !!host.chatTitle,
    hasOwnFilter: !!host.chatFilter,
    formats: host.formatting && has('formatting'),
    linkPreview: has('link-previews') ? host.linkPreview : undefined,
    messageActions: has('actions') ? host.messageActions : undefined,
    chatActions: has('actions') ? host.chatActions : undefined,
    titleOf: (summary: ChatSummary): string => {
      const title = ask('chatTitle', summary);
      if (title && typeof title === 'string') return oneLine(title);
      const { id, type } = summary.chat;
      const name = type === 1 ? foundNames.of({ uid: id, name: summary.name }) : summary.name;
      // A chat without a name has its id as the name.
      return has('uids') || name !== id ? name : t('unnamedChat');
    },
    isListed: (summary: ChatSummary) => !host.chatFilter || !!ask('chatFilter', summary),
  };
}
