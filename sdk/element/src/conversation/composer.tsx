import { ChatError, type ChatId, chatKey, type ChatMessage } from '@jindou/client';
import type { Thread } from '@jindou/client/threads';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';

import { PollButton } from '../dialogs/new_poll';
import { useSession } from '../frame/session';
import { isComposing } from '../frame/shortcuts';
import { Boundary, Broken } from '../parts/boundary';
import { onEscape } from '../parts/escape';
import { Icon, IconButton } from '../parts/icon';
import { useChanges, useStore } from '../store';
import { Explained, explained } from '../text/failures';
import { replyText } from '../text/names';
import { trimmed } from '../text/plain';
import { previewLine } from '../text/previews';
import { isEditable } from './actions';
import { Barrier } from './barrier';
import { EmojiButton } from './emoji_picker';
import type { Recording } from './files/recorder';
import {
  AttachButton,
  type Attached,
  captionedOf,
  DropSign,
  OriginalsDialog,
  UploadList,
  useUploads,
} from './files/uploads';
import { canRecord, RecorderBar } from './files/voice';
import { mayChange, writingBarrier } from './rights';
import { SlowNote, useSlowWait } from './slow_mode';
import { useSuggestions } from './suggestions';
import type { Target } from './target';
import { useWriting } from './writing';

/** On a touch screen, the focus would open the keyboard, and that has no Shift+Enter. */
const hasKeyboard = () => !matchMedia('(pointer: coarse)').matches;

interface Props {
  id: ChatId;
  /** Is true in the first render of the chat. The text field can also appear later. */
  opensChat: boolean;
  /** Is set in the panel of a thread. */
  thread?: Thread;
  target?: Target;
  onTarget: (x?: Target) => void;
}

function TargetText({ kind, message }: Target) {
  const session = useSession();
  const { t } = session;
  return (
    <>
      <b>{kind === 'edit' ? t('editing') : replyText(session, message.from)}</b>
      <span dir="auto">{previewLine(session, message)}</span>
    </>
  );
}

function TargetBar({ target, onCancel }: { target: Target; onCancel: () => void }) {
  const { t } = useSession();
  return (
    <div class="target">
      <Icon name={target.kind === 'edit' ? 'edit' : 'reply'} />
      <div>
        <Boundary of={target.message} fallback={<Broken />}>
          <TargetText {...target} />
        </Boundary>
      </div>
      <IconButton icon="close" label={t('cancel')} onClick={onCancel} />
    </div>
  );
}

function Composer({ id, opensChat, thread, target, onTarget }: Props) {
  const { chat, can, t, has, root, route, dialog, mayFocus, fieldGuard, showFailure } =
    useSession();
  const field = useRef<HTMLTextAreaElement>(null);
  const view = thread?.view();
  const writing = useWriting(id, target, thread);
  const { text, edited: editing, quoted } = writing;
  // The user may not have seen the messages outside of the thread.
  const reply = { replyTo: quoted ?? view?.replyTo, keepUnread: !!thread };
  const wait = useSlowWait(id);
  const canSend = (!thread || !!reply.replyTo) && (wait === 0 || !!editing);
  const [savesEdit, setSaving] = useState(false);
  const [records, setRecords] = useState(false);
  // The browser keeps a text under the uid of its author. Without one, it would be lost.
  const hasUser = chat.uid !== '';
  const shown: Target | undefined = editing
    ? { kind: 'edit', message: editing }
    : quoted && { kind: 'reply', message: quoted };
  const suggestions = useSuggestions(id, field, writing, onInput);
  const { uploads, offered, dragging } = useUploads(
    id,
    field,
    view && (view.root?.id ?? view.rootSeq),
  );
  const saving = savesEdit || uploads.isSending;
  const hasFiles = !editing && uploads.value.length > 0;
  const isCaption = !editing && !!captionedOf(uploads.value);
  const hasVoice =
    canSend && can.profiles && has('voice') && canRecord() && chat.fileBytesMax() > 0;
  const isNote = !!chat.summary(id).notesOf;
  const mayAsk = hasUser && can.profiles && has('polls') && id.type === 2 && !thread;
  const purpose = isCaption ? 'addCaption' : thread ? 'writeInThread' : 'write';
  const prompt = t(!hasUser ? 'connecting' : isNote ? 'writeNote' : purpose);

  const currentTarget = useRef(target);
  currentTarget.current = target;
  // The focus moves in the task that renders, so it cannot arrive after the user's next key.
  const focus = useRef({ isDue: false, wasShown: false }).current;
  useChanges(dialog);
  useLayoutEffect(() => {
    if (!hasUser) return;
    // A chat that opens at a search result leaves the focus to that message. A login and an edit
    // end when the node responds, and the user may have gone elsewhere by then.
    const isOutside = !field.current?.form?.contains(root.activeElement);
    const isElsewhere =
      (!focus.wasShown && !thread && !isNote && route.value.at) ||
      // The rest of a note must never end up in the field for the customer.
      (!isNote && isOutside && root.querySelector('.notes, .awaits-panel')) ||
      (!opensChat && isOutside && root.activeElement?.matches(':not(.frame, .launcher)'));
    // A reply that was chosen earlier is still the target when this field returns.
    const isChosen = !!target && (isNote || !root.activeElement?.closest('.notes'));
    focus.isDue = isChosen || (hasKeyboard() && !isElsewhere && mayFocus());
    focus.wasShown = true;
    // eslint-disable-next-line react-hooks/exhaustive-deps -- `opensChat` changes with the second render.
  }, [target, records, hasUser]);
  // The dialog that has opened the chat keeps the focus until it closes.
  useLayoutEffect(() => {
    if (!focus.isDue || dialog.value) return;
    focus.isDue = false;
    if (fieldGuard.allows(field.current)) field.current?.focus({ preventScroll: true });
    // From there, Tab leads into the field.
    else if (!root.activeElement?.matches(':not(.frame, .thread)'))
      field.current?.form?.focus({ preventScroll: true });
  });
  useLayoutEffect(() => {
    if (target?.kind !== 'resume') return;
    writing.resume(target.message);
    onTarget();
    // eslint-disable-next-line react-hooks/exhaustive-deps -- It runs once for each choice.
  }, [target]);
  useEffect(() => {
    if (editing?.recalled) onTarget();
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Only the recall ends the edit.
  }, [editing?.recalled]);
  useLayoutEffect(() => {
    const x = field.current as HTMLTextAreaElement;
    x.style.height = '';
    if (text && x.scrollHeight > 0) x.style.height = `${x.scrollHeight}px`;
  }, [text]);
  // In a low window the pane scrolls, and a bar above the field would push it out of sight.
  // `scrollIntoView` would also scroll the host page.
  useLayoutEffect(() => {
    const pane = field.current?.form?.parentElement;
    if (pane && (target || hasFiles || records)) pane.scrollTop = pane.scrollHeight;
  }, [target, quoted?.key, hasFiles, records]);

  async function saveEdit(message: ChatMessage, content: string) {
    setSaving(true);
    try {
      if (content !== message.text) {
        if (writing.takeConflict()) throw new Explained('conflict');
        await explained(chat.edit(message, content, writing.optionsFor(content)), {
          not_allowed: 'editRefused',
        });
      }
      if (currentTarget.current === target) onTarget();
    } catch (error) {
      // The user is warned only once.
      if (error instanceof ChatError && error.code === 'version_conflict') writing.takeConflict();
      showFailure(error);
    }
    setSaving(false);
  }

  function submit(event: Event) {
    event.preventDefault();
    const content = trimmed(field.current?.value ?? '');
    if ((!content && !hasFiles) || saving || !canSend) return;
    if (editing) {
      void saveEdit(editing, content);
      return;
    }
    // The text waits with its files, and stays in the field until the user has decided.
    uploads.whenClean((files) => {
      const unclean = files.filter((x) => x.clean === false).map((x) => x.file);
      if (unclean.length === 0) send(content, files);
      else
        dialog.set(() => <OriginalsDialog files={unclean} onSend={() => send(content, files)} />);
    });
  }

  function send(content: string, files: readonly Attached[]) {
    const options = { ...reply, ...writing.optionsFor(content) };
    const isAlone = content !== '' && !captionedOf(files);
    if (isAlone) chat.send(id, content, options);
    uploads.send(
      files,
      isAlone ? {} : { ...options, caption: content || undefined },
      thread && reply,
    );
    // A reply or an edit that the user has begun during the wait goes on.
    if (currentTarget.current && currentTarget.current !== target) {
      writing.write('');
    } else {
      writing.clear();
      onTarget();
    }
  }

  function onInput(value: string, chosenUid?: string) {
    writing.write(value, chosenUid);
    if (value && !editing) chat.sendTyping(id);
  }

  function endTarget() {
    if (quoted) writing.dropQuote();
    onTarget();
  }

  function attach(files: File[]) {
    uploads.add(files);
    if (hasKeyboard()) field.current?.focus();
  }

  function onRecorded({ file, duration }: Recording, sends: boolean) {
    if (!sends) {
      uploads.add([file], duration);
      return;
    }
    chat.queueFile(id, file, { ...reply, duration });
    if (!editing) endTarget();
  }

  function insert(emoji: string) {
    const x = field.current as HTMLTextAreaElement;
    x.focus({ preventScroll: true });
    if (emoji && !saving) {
      x.setRangeText(emoji, x.selectionStart, x.selectionEnd, 'end');
      onInput(x.value);
    }
  }

  function onKeyDown(event: KeyboardEvent) {
    if (isComposing(event) || event.altKey || event.shiftKey || suggestions.takesKey(event)) return;
    if (event.key === 'Enter' && hasKeyboard()) {
      submit(event);
    } else if (event.key === 'ArrowUp' && !text && !shown && can.edit && has('edits')) {
      const messages = view ? [view.root ?? [], view.replies].flat() : chat.timeline(id).messages;
      const message = messages.filter((x) => isEditable(x) && mayChange(chat, x, 'edit')).at(-1);
      event.preventDefault();
      onTarget(message && { kind: 'edit', message });
    }
  }

  return (
    <form
      class="composer"
      part="composer"
      ref={(x) => fieldGuard.addForm(x, `${chat.uid} ${chatKey(id)}`)}
      tabIndex={-1}
      onSubmit={submit}
      onKeyDown={onEscape(shown && endTarget)}>
      {dragging && <DropSign />}
      {isNote && (
        <p class="note-label">
          <Icon name="note" />
          {t('notesHint')}
        </p>
      )}
      <SlowNote seconds={wait} />
      {shown && <TargetBar target={shown} onCancel={endTarget} />}
      <UploadList uploads={uploads} />
      {records && <RecorderBar onRecorded={onRecorded} onClose={() => setRecords(false)} />}
      <div class="entry" hidden={records}>
        {suggestions.list}
        <textarea
          ref={field}
          part="field"
          rows={1}
          dir={writing.dir ?? (/\p{L}/u.test(text) ? 'auto' : undefined)}
          value={text}
          readOnly={saving}
          disabled={!hasUser}
          placeholder={prompt}
          aria-label={prompt}
          onKeyDown={onKeyDown}
          {...suggestions.fieldProps}
          onInput={(e) => {
            onInput(e.currentTarget.value);
            suggestions.followCaret();
          }}
        />
        {hasUser && has('emojis') && <EmojiButton onClose={insert} />}
        {mayAsk && !text && !shown && !hasFiles && <PollButton id={id} />}
        {offered && !editing && <AttachButton onFiles={attach} />}
        {hasVoice && !text && !hasFiles && !editing ? (
          <IconButton
            key="record"
            icon="microphone"
            class="record"
            part="record"
            label={t('record')}
            // The second half of a double click on "Send" must not open the microphone.
            onClick={(e) => e.detail < 2 && setRecords(true)}
          />
        ) : (
          <IconButton
            key="send"
            type="submit"
            class="send"
            part="send"
            icon={editing ? 'check' : isNote ? 'note' : 'send'}
            label={t(editing ? 'save' : isNote ? 'sendNote' : 'send')}
            disabled={(!text.trim() && !hasFiles) || saving || !canSend}
            onMouseDown={(e) => e.preventDefault() /* keeps the keyboard of a phone open */}
          />
        )}
      </div>
    </form>
  );
}

export function ComposerOrBarrier(props: Omit<Props, 'opensChat'>) {
  const { id } = props;
  const { chat, isGuest } = useSession();
  // After a login has ended, the user is still known, and the browser keeps what is written.
  const barrier = useStore(isGuest) && !chat.uid ? 'notLoggedIn' : writingBarrier(chat, id);
  const renders = useRef(0);
  renders.current += 1;
  return barrier ? (
    <Barrier id={id} thread={props.thread} reason={barrier} />
  ) : (
    <Composer {...props} opensChat={renders.current === 1} />
  );
}
