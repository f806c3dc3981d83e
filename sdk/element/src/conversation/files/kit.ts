// What the parts `viewer` and `voice` get from the element, because a part has no Preact.
// They can come from a node of another version, so they need new names if this changes.
import type { Chat, ChatMessage } from '@jindou/client';
import type { ButtonHTMLAttributes, ComponentChildren, FunctionComponent, h } from 'preact';
import type { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';

import type { IconName } from '../../parts/icon';
import type { Source } from '../../plain_store';
import type { Translate } from '../../text/language';

export interface Kit {
  chat: Chat;
  t: Translate;
  root: ShadowRoot;
  h: typeof h;
  useEffect: typeof useEffect;
  useLayoutEffect: typeof useLayoutEffect;
  useRef: typeof useRef;
  useState: typeof useState;
  useChanges: (source: Source) => void;
  localDuration: (seconds: number, t: Translate) => string;
  oneLine: (text: string) => string;
  Icon: FunctionComponent<{ name: IconName; label?: string }>;
  IconButton: FunctionComponent<
    { icon: IconName; label: string; class?: string } & ButtonHTMLAttributes
  >;
  Dialog: FunctionComponent<{
    title: string;
    kind?: string;
    onKeyDown?: (event: KeyboardEvent) => void;
    children: ComponentChildren;
  }>;
  Unplayable: FunctionComponent<{ message: ChatMessage; why: 'cannotPlay' }>;
}
