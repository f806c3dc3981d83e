// The layout for the attribute `live`: one public group, which the user watches.
import type { Chat, ChatId, GroupWatch } from '@jindou/client';
import { useLayoutEffect, useReducer, useState } from 'preact/hooks';

import { may } from '../conversation/rights';
import { SlowSetting } from '../conversation/slow_mode';
import { SanctionsDialog } from '../dialogs/sanctions';
import { ConnectionBar } from '../frame/connection_bar';
import { useSession } from '../frame/session';
import { Dialog, DialogHost } from '../parts/dialog';
import { Icon, IconButton } from '../parts/icon';
import { Toast } from '../parts/toast';
import { Store } from '../store';
import { LiveField } from './field';
import { LiveList } from './list';

/** In a busy chat, one render shows all that has arrived in this time. A quiet one has no delay. */
const renderPauseMs = 200;

export function usePacedChanges(chat: Chat) {
  const [, render] = useReducer((x: number) => x + 1, 0);
  useLayoutEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isDue = false;
    function show() {
      timer = isDue ? setTimeout(show, renderPauseMs) : undefined;
      if (isDue) render(undefined);
      isDue = false;
    }
    const leave = chat.subscribe(() => {
      isDue = true;
      if (!timer) show();
    });
    return () => {
      leave();
      clearTimeout(timer);
    };
  }, [chat]);
}

function Header({ id, watchers }: { id: ChatId; watchers: number }) {
  const { chat, t, has, titleOf, dialog } = useSession();
  const settings = () => (
    <Dialog title={t('slowMode')}>
      <SlowSetting id={id} />
    </Dialog>
  );
  return (
    <header part="header">
      <div class="heading">
        <h2 part="title">
          <bdi>{titleOf(chat.summary(id))}</bdi>
        </h2>
      </div>
      <slot name="header" />
      {watchers > 0 && (
        <p class="subtitle watchers" part="watchers">
          <Icon name="eye" />
          {t('watchers', t.number(watchers))}
        </p>
      )}
      {has('details') && may(chat, id, 'silence') && (
        <IconButton
          icon="block"
          label={t('sanctions')}
          onClick={() => dialog.set(() => <SanctionsDialog id={id} />)}
        />
      )}
      {has('details') && may(chat, id, 'setReadOnly') && (
        <IconButton icon="clock" label={t('slowMode')} onClick={() => dialog.set(settings)} />
      )}
    </header>
  );
}

function Watched({ id, watch }: { id: ChatId; watch: GroupWatch }) {
  const { chat, t, titleOf } = useSession();
  const [text] = useState(() => new Store(''));
  const { state, watchers } = watch.view();
  return state === 'ended' ? (
    <div class="empty" role="status">
      <Icon name="lock" />
      <p>{t('watchEnded')}</p>
      <button class="link" onClick={() => watch.resume()}>
        {t('retry')}
      </button>
    </div>
  ) : (
    <section class="conversation" part="conversation" aria-label={titleOf(chat.summary(id))}>
      <Header id={id} watchers={watchers} />
      <slot class="bar" name="chat-bar" />
      <LiveList id={id} watch={watch} text={text} />
      <LiveField id={id} watch={watch} text={text} />
    </section>
  );
}

export function LiveChat({ id }: { id: ChatId }) {
  const { chat } = useSession();
  const [watch, setWatch] = useState<GroupWatch>();
  useLayoutEffect(() => {
    const started = chat.watchGroup(id);
    setWatch(started);
    return () => started.close();
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Each chat has its own component, but `id` can be a new object.
  }, [chat]);
  return (
    <>
      <div class="messenger live" data-status={chat.status}>
        <ConnectionBar />
        {watch && <Watched id={id} watch={watch} />}
      </div>
      <DialogHost />
      <Toast />
    </>
  );
}
