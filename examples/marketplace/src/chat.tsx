// Everything that the marketplace needs for its chats.
import { type HTMLAttributes, type ReactElement, useSyncExternalStore } from 'react';

import { type Person, user } from './api';

/** The fields of `ChatMessage` that this page reads. */
interface Message {
  readonly from: string;
  readonly payload?: Readonly<Record<string, unknown>>;
}

interface ChatId {
  readonly id: string;
  readonly type: number;
}

/** The part of the element's client that this page uses. */
interface Client {
  readonly subscribe: (listener: () => void) => () => void;
  summary(chat: ChatId): { readonly extra?: Readonly<Record<string, unknown>> };
}

export interface OpenTicket {
  readonly chat: ChatId;
  readonly client: Client;
}

const noChanges = () => (): void => undefined;

/** Follows the fields that desk.mjs stores in the group. */
export function useTicket(open?: OpenTicket): { agent?: string; closed?: boolean } | undefined {
  return useSyncExternalStore(open?.client.subscribe ?? noChanges, () => open?.client.summary(open.chat).extra);
}

interface ElementProps extends HTMLAttributes<HTMLElement> {
  'server': string;
  'token-url': string;
  'group'?: string;
  'labels'?: string;
  'without'?: string;
  'tabs'?: readonly { title: string; labels: readonly string[] }[];
  'findPeople'?: (text: string) => readonly Person[];
  'renderMessage'?: (message: Message) => Node | undefined;
  'onjindou-unread'?: (event: CustomEvent<{ count: number }>) => void;
  'onjindou-open'?: (event: CustomEvent<{ chat?: ChatId }> & { target: { chat: Client } }) => void;
}

declare module 'react' {
  // eslint-disable-next-line @typescript-eslint/no-namespace -- React declares elements in it.
  namespace JSX {
    interface IntrinsicElements { 'jindou-chat': ElementProps }
  }
}

const orderType = 1500;

/** Draws an order. For every other message, the element uses its own view. */
function renderMessage({ from, payload }: Message): Node | undefined {
  // `from` is empty only for the system account. So no user can forge an order, even on a node
  // without `moderation.on`.
  if (payload?.type !== orderType || from !== '')
    return undefined;
  const line = (tag: string, text: string): HTMLElement =>
    Object.assign(document.createElement(tag), { textContent: text });
  const card = Object.assign(document.createElement('div'), { className: 'order' });
  card.append(line('small', `Ordered by ${payload.buyer}`), line('strong', `${payload.title}`),
    line('span', `€${payload.price}`));
  return card;
}

/** Without `group` and `labels`, the element shows all chats of the user. */
export function Chat(properties: Omit<ElementProps, 'token-url'>): ReactElement {
  return <jindou-chat {...properties} token-url={`/api/token?user=${encodeURIComponent(user)}`}
    renderMessage={renderMessage} />;
}
