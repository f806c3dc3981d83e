// Shows the viewer of pictures and the player of voice messages, which load when they are needed.
import type { Attachment, ChatMessage } from '@jindou/client';
import { h } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';

import { useSession } from '../../frame/session';
import { isLoaded, usePart } from '../../lazy';
import { Dialog } from '../../parts/dialog';
import { Icon, IconButton } from '../../parts/icon';
import { Spinner } from '../../parts/spinner';
import { useChanges } from '../../store';
import { oneLine } from '../../text/plain';
import { localDuration } from '../../text/times';
import type { Kit } from './kit';
import { Player } from './player';
import { Unplayable } from './saving';

function useViews<T extends 'viewer' | 'voice'>(name: T, isNeeded?: boolean) {
  const { chat, t, root } = useSession();
  const part = usePart(name, isNeeded);
  part.code?.adoptStyles(root);
  const hooks = { useEffect, useLayoutEffect, useRef, useState, useChanges };
  const views = { Icon, IconButton, Dialog, Unplayable };
  const kit: Kit = { chat, t, root, h, localDuration, oneLine, ...hooks, ...views };
  return { ...part, kit };
}

/** Without the part, the browser can still show the picture. */
export function Viewer({ message }: { message: ChatMessage }) {
  const { code, failed, kit } = useViews('viewer');
  const { chat, t } = kit;
  if (code) return <code.Viewer {...kit} message={message} />;
  return (
    <Dialog title={t('photo')}>
      {failed ? <p>{t('partFailed')}</p> : <Spinner />}
      <a class="link" href={chat.fileUrl(message)} target="_blank" rel="noopener noreferrer">
        {t('openOriginal')}
      </a>
    </Dialog>
  );
}

/** Without the part, a voice message gets the browser's controls. */
export function VoicePlayer(props: { message: ChatMessage; file: Attachment }) {
  const { code, failed, kit } = useViews('voice');
  if (code) return <code.VoicePlayer {...kit} message={props.message} />;
  return failed ? <Player {...props} /> : <Spinner />;
}

/** It is needed only after a voice message has loaded the part. */
export function VoiceOutput() {
  const { has } = useSession();
  const { code, kit } = useViews('voice', isLoaded('voice'));
  return code && has('voice-player') ? <code.VoiceOutput {...kit} /> : null;
}
