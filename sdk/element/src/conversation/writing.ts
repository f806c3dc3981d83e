// What the text field holds: the draft of a chat, or the new text of a message.
import type { ChatId, ChatMessage, DraftDetails, SendOptions } from '@jindou/client';
import type { Thread } from '@jindou/client/threads';
import { useLayoutEffect, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { usePart } from '../lazy';
import { directed, hasAtSign, mentionIn, wordsForAll } from '../text/mentions';
import { draftWords, mentionable } from '../text/names';
import { formatOf } from '../text/previews';
import type { Target } from './target';
import { discard } from './unsent';

interface Written {
  text: string;
  /** The users who were chosen from the list, if the text may not name them by uid. */
  mentioned: readonly string[];
}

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

/** `target` is what the user has chosen last. After an edit, the draft returns with its quote. */
export function useWriting(id: ChatId, target?: Target, thread?: Thread) {
  const session = useSession();
  const { chat, can, t, has, formats } = session;
  const hasFormatting = usePart('typed', formats).code?.hasFormatting ?? mayHaveMarks;
  const draft = useDraft(id, target?.message, thread);
  const [edit, setEdit] = useState<Written & { of: Target }>();
  useLayoutEffect(() => {
    if (target?.kind === 'reply') draft.change({ replySeq: target.message.seq });
    // eslint-disable-next-line react-hooks/exhaustive-deps -- It runs once for each choice.
  }, [target]);

  const editing = target?.kind === 'edit' ? target : undefined;
  const before = editing?.message;
  const now = before && chat.message(id, before.seq);
  /** The current copy has the version for an edit. After a restore, it can be another message. */
  const edited = now && now.id === before.id ? now : before;
  const { text, mentioned }: Written = !before
    ? draft
    : edit?.of === editing
      ? edit
      : { text: before.text, mentioned: before.mention?.uids ?? [] };

  function mentionOf(content: string, chosen: readonly string[]) {
    const people = mentionable(session, hasAtSign(content) ? chat.members(id) : []);
    const forAll = wordsForAll(t, !!edited?.mention?.all);
    return mentionIn(content, people, forAll, has('uids') ? [] : chosen);
  }

  /** A choice ends when its name is deleted, so that the user can choose a namesake instead. */
  function write(value: string, chosenUid?: string) {
    const all = chosenUid && !has('uids') ? [...mentioned, chosenUid] : mentioned;
    const left = all.length > 0 && chat.members(id).length > 0 ? mentionOf(value, all).uids : all;
    const next = { text: value, mentioned: left.filter((x) => all.includes(x)) };
    if (editing) setEdit({ of: editing, ...next });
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

  const isMarkdown = !!edited && formatOf(edited) === 'markdown';
  // The part can come from an older node, which lacks this function.
  const { staysMarkdown = () => true } = usePart('markdown', isMarkdown).code ?? {};
  function formatFor(content: string) {
    if (isMarkdown && staysMarkdown(edited.text, content)) return 'markdown';
    return hasFormatting(content) ? 'typed' : 'plain';
  }
  const optionsFor = (content: string): SendOptions => ({
    mention: can.profiles && id.type !== 1 ? mentionOf(content, mentioned) : undefined,
    format: formats ? formatFor(content) : undefined,
  });
  return {
    text,
    dir: directed(text, () => draftWords(session, id)).dir,
    edited,
    quoted: editing ? undefined : draft.quoted,
    write,
    resume,
    optionsFor,
    dropQuote: () => draft.change({ replySeq: undefined }),
    clear: () => draft.change({ text: '', replySeq: undefined, mentioned: undefined }),
  };
}
