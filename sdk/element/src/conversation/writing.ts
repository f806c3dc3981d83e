// What the text field holds: the draft of a chat, or the new text of a message.
import type { ChatId, ChatMessage, DraftDetails, SendOptions } from '@jindou/client';
import type { Thread } from '@jindou/client/threads';
import { useLayoutEffect, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { usePart } from '../lazy';
import { directed, hasAtSign, mentionIn, wordsForAll } from '../text/mentions';
import { draftWords, mentionable } from '../text/names';
import { formatOf } from '../text/previews';
import { mayHaveLink, proseIn } from '../text/prose';
import type { Target, Written } from './target';
import { discard } from './unsent';

/** Stands in until the parser has arrived. A mark that has no partner stays in the text. */
const mayHaveMarks = (text: string) => /\*\*|(^|\s)[*_`]\S|\n[-*] /.test(text);

/** The client keeps the draft of a chat, also on the node. That of a thread stays on the device. */
function useDraft(id: ChatId, chosen?: ChatMessage, thread?: Thread) {
  const { chat, has } = useSession();
  const [, render] = useState({});
  const current = () => thread?.view() ?? chat.summary(id);
  const { draft: text, draftDetails: { replySeq, mentioned = [] } = {} } = current();
  function change(changes: DraftDetails & { text?: string }) {
    const draft = changes.text ?? current().draft;
    const draftDetails = { ...current().draftDetails, ...changes };
    if (thread) thread.setDraft(draft, draftDetails);
    else chat.setDraft(id, draft, draftDetails);
    render({});
  }
  const quoted =
    replySeq && has('replies')
      ? (chat.message(id, replySeq) ?? (chosen?.seq === replySeq ? chosen : undefined))
      : undefined;
  return { text, mentioned, change, quoted: quoted?.recalled ? undefined : quoted };
}

/** Until the user types, the text of an edit follows its message. */
function useEdit(target?: Target) {
  const { chat } = useSession();
  const [, render] = useState({});
  const editing = target?.kind === 'edit' ? target : undefined;
  /** After a restore from a backup, another message can have the same number. */
  function current({ message }: Target) {
    const now = chat.message(message.chat, message.seq);
    return now?.id === message.id ? now : message;
  }
  const edited = editing && current(editing);
  const original = edited && { text: edited.text, mentioned: edited.mention?.uids ?? [] };

  function change(next: Written) {
    if (editing) editing.unsaved = { replaces: current(editing).text, ...editing.unsaved, ...next };
    render({});
  }

  /** Returns true once if another device has changed the text. A further save replaces that. */
  function takeConflict(): boolean {
    if (!editing?.unsaved || editing.unsaved.replaces === current(editing).text) return false;
    editing.unsaved.replaces = current(editing).text;
    return true;
  }

  return { edited, written: editing?.unsaved ?? original, change, takeConflict };
}

/** `target` is what the user has chosen last. After an edit, the draft returns with its quote. */
export function useWriting(id: ChatId, target?: Target, thread?: Thread) {
  const session = useSession();
  const { chat, can, t, has, formats } = session;
  const draft = useDraft(id, target?.message, thread);
  useLayoutEffect(() => {
    if (target?.kind === 'reply') draft.change({ replySeq: target.message.seq });
    // eslint-disable-next-line react-hooks/exhaustive-deps -- It runs once for each choice.
  }, [target]);

  const { edited, written, ...edit } = useEdit(target);
  const { text, mentioned } = written ?? draft;

  const typed = usePart('typed', formats || (!!edited && formatOf(edited) === 'typed')).code;
  const isMarkdown = !!edited && formatOf(edited) === 'markdown';
  const markdown = usePart('markdown', isMarkdown).code;
  const links = usePart('links', hasAtSign(text) && mayHaveLink.test(text)).code;
  function formatFor(content: string) {
    if (isMarkdown && (markdown?.staysMarkdown(edited.text, content) ?? true)) return 'markdown';
    return (typed?.hasFormatting ?? mayHaveMarks)(content) ? 'typed' : 'plain';
  }

  /** Without `formats`, an edit keeps the format of its message. */
  function proseOf(content: string) {
    const format = formats ? formatFor(content) : edited ? formatOf(edited) : 'plain';
    return proseIn(content, format, { links, typed, markdown });
  }

  function mentionOf(content: string, chosen: readonly string[]) {
    const prose = hasAtSign(content) ? proseOf(content) : '';
    const people = mentionable(session, hasAtSign(prose) ? chat.members(id) : []);
    const forAll = wordsForAll(t, !!edited?.mention?.all);
    return mentionIn(prose, people, forAll, has('uids') ? [] : chosen);
  }

  /** A choice ends when its name is deleted, so that the user can choose a namesake instead. */
  function write(value: string, chosenUid?: string) {
    const all = chosenUid && !has('uids') ? [...mentioned, chosenUid] : mentioned;
    const left = all.length > 0 && chat.members(id).length > 0 ? mentionOf(value, all).uids : all;
    const next = { text: value, mentioned: left.filter((x) => all.includes(x)) };
    if (edited) edit.change(next);
    else draft.change(next);
  }

  /** Puts a failed message before the draft. A file stays in the list, because it would be lost. */
  function resume(x: ChatMessage) {
    const replySeq = x.reply?.seq;
    draft.change({
      text: draft.text ? `${x.text}\n${draft.text}` : x.text,
      mentioned: [...draft.mentioned, ...(x.mention?.uids ?? [])],
      ...(replySeq && replySeq !== thread?.view().rootSeq && { replySeq }),
    });
    if (!x.file && !x.upload) void discard(session, x);
  }

  const optionsFor = (content: string): SendOptions => ({
    mention: can.profiles && id.type !== 1 ? mentionOf(content, mentioned) : undefined,
    format: formats ? formatFor(content) : undefined,
  });
  return {
    text,
    dir: directed(text, () => draftWords(session, id)).dir,
    edited,
    quoted: edited ? undefined : draft.quoted,
    takeConflict: edit.takeConflict,
    proseOf,
    write,
    resume,
    optionsFor,
    dropQuote: () => draft.change({ replySeq: undefined }),
    clear: () => draft.change({ text: '', replySeq: undefined, mentioned: undefined }),
  };
}
