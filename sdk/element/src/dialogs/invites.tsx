// Invitation links: the dialog of an administrator, and that of a user who has a link.
import type {
  Chat,
  ChatId,
  ChatSummary,
  GroupInvites,
  Invite,
  InvitePreview,
} from '@jindou/client';
import { useEffect, useState } from 'preact/hooks';

import { may } from '../conversation/rights';
import { tokenIn, withoutToken } from '../frame/invite_address';
import { useSession } from '../frame/session';
import { Avatar } from '../parts/avatar';
import { Dialog, useFailure } from '../parts/dialog';
import { Icon, IconButton } from '../parts/icon';
import { Identity } from '../parts/person_row';
import { useChanges } from '../store';
import { explained } from '../text/failures';
import { handleOf, shownName } from '../text/names';
import { oneLine } from '../text/plain';
import { membersText } from '../text/previews';
import { dateText } from '../text/times';
import { saveRequest, useOwnRequests } from './own_requests';

function LinkRow({ invite, onRevoke }: { invite: Invite; onRevoke: () => void }) {
  const { t, inviteLink } = useSession();
  const [copied, setCopied] = useState(false);
  const link = inviteLink().replace('{token}', invite.token);
  // A page without HTTPS has no clipboard. The user then copies from the field.
  const clipboard = navigator.clipboard as Clipboard | undefined;
  const copy = () => void clipboard?.writeText(link).then(() => setCopied(true), Boolean);
  return (
    <li class="invite">
      <label class="field">
        {t(invite.needsApproval ? 'askUntil' : 'joinUntil', dateText(t, invite.expiresAt))}
        <input readOnly dir="ltr" value={link} onFocus={(e) => e.currentTarget.select()} />
      </label>
      {clipboard && (
        <IconButton icon={copied ? 'check' : 'copy'} label={t('copyLink')} onClick={copy} />
      )}
      <IconButton icon="trash" label={t('revokeLink')} onClick={onRevoke} />
    </li>
  );
}

function InvitesDialog({ id }: { id: ChatId }) {
  const session = useSession();
  const { chat, t, dialog, confirm } = session;
  const inviteLink = session.inviteLink();
  const [all, setAll] = useState<GroupInvites>();
  const { problem, run } = useFailure();
  const change = (action?: Promise<unknown>) =>
    run(Promise.resolve(action).then(async () => setAll(await chat.loadInvites(id))));
  const { joinRequests } = chat.summary(id);
  // eslint-disable-next-line react-hooks/exhaustive-deps -- The number shows that a request has come or gone.
  useEffect(() => change(), [joinRequests]);
  const answer = (uid: string, approved: boolean) => () =>
    change(explained(chat.answerRequest(id, uid, approved), { limit_reached: 'groupFull' }));
  function revoke({ token, needsApproval }: Invite) {
    if (!needsApproval || !all?.requests.length) return change(chat.revokeInvite(id, token));
    confirm(t('revokeLink'), t('revokeQuestion'), async () => {
      await chat.revokeInvite(id, token);
      dialog.set(() => <InvitesDialog id={id} />);
    });
  }
  return (
    <Dialog title={t('invites')} kind="invites">
      <ul class="people">
        {all?.requests.map((x) => (
          <li class="member" key={x.uid}>
            <Identity
              id={x.uid}
              profile={{ name: shownName(session, x), logo: '' }}
              subtitle={handleOf(session, x.uid)}
            />
            <IconButton
              icon="check"
              label={t('approve', shownName(session, x))}
              onClick={answer(x.uid, true)}
            />
            <IconButton
              icon="close"
              label={t('decline', shownName(session, x))}
              onClick={answer(x.uid, false)}
            />
          </li>
        ))}
      </ul>
      {inviteLink && (
        <ul>
          {all?.invites.map((x) => (
            <LinkRow key={x.token} invite={x} onRevoke={() => revoke(x)} />
          ))}
        </ul>
      )}
      {inviteLink && chat.features().invites && (
        <div class="new-links">
          <button type="button" class="button primary" onClick={() => change(chat.invite(id))}>
            {t('newLink')}
          </button>
          <button
            type="button"
            class="button"
            onClick={() => change(chat.invite(id, { needsApproval: true }))}>
            {t('needsApproval')}
          </button>
        </div>
      )}
      {problem}
    </Dialog>
  );
}

/** The item in the details of a group. */
export function InvitesItem({ id }: { id: ChatId }) {
  const { chat, t, has, dialog, inviteLink } = useSession();
  const waiting = chat.summary(id).joinRequests;
  const isUseful = waiting ?? (inviteLink() && chat.features().invites);
  if (!isUseful || !has('invites') || !may(chat, id, 'addMembers')) return null;
  return (
    <button class="item accent" onClick={() => dialog.set(() => <InvitesDialog id={id} />)}>
      <Icon name="link" />
      {waiting ? t('joinRequests', waiting) : t('invites')}
    </button>
  );
}

/** Returns the number of requests that wait for this user's answer. */
export function useWaitingRequests({ chat: id, joinRequests = 0 }: ChatSummary): number {
  const { chat, has } = useSession();
  return joinRequests && has('invites') && may(chat, id, 'addMembers') ? joinRequests : 0;
}

/** The row below the title of a group. */
export const RequestsBar = ({ summary }: { summary: ChatSummary }) =>
  useWaitingRequests(summary) ? (
    <div class="requests-bar">
      <InvitesItem id={summary.chat} />
    </div>
  ) : null;

const inviteFailures = {
  invite_not_found: 'linkEnded',
  barred: 'cannotJoin',
  limit_reached: 'groupFull',
} as const;

function InvitedDialog({ token }: { token: string }) {
  const { chat, t, dialog, openChat } = useSession();
  const [group, setGroup] = useState<InvitePreview>();
  const { problem, run } = useFailure();
  const [own] = useState(() => dialog.value);
  function show(x: InvitePreview) {
    const name = x.state === 'requested' ? oneLine(x.name) || t('group') : undefined;
    saveRequest(chat.uid, token, name);
    if (dialog.value !== own) return;
    if (x.state !== 'member') return setGroup(x);
    dialog.set(undefined);
    openChat(x.chat);
  }
  useChanges(chat);
  const waits = group?.state === 'requested' && group.needsApproval;
  const hasAppeared =
    waits &&
    chat.chats().some((x) => x.chat.id === group.chat.id && x.chat.type === group.chat.type);
  useEffect(
    () => run(explained(chat.previewInvite(token), inviteFailures).then(show)),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Each token has its own dialog. An approval lists the group.
    [hasAppeared],
  );
  // The toast says why, and would be behind this dialog.
  useEffect(
    () =>
      chat.on('requestEnded', (x) => {
        if (x.token === token && dialog.value === own) dialog.set(undefined);
      }),
    [chat, dialog, own, token],
  );
  async function accept() {
    const result = await explained(chat.acceptInvite(token), inviteFailures);
    if (group) show({ ...group, ...result });
    return false;
  }
  const name = oneLine(group?.name ?? '') || t('group');
  const action = group && !waits ? t(group.needsApproval ? 'askToJoin' : 'join') : undefined;
  return (
    <Dialog title={t('joinGroup')} action={action} onSubmit={accept}>
      {group && (
        <section class="identity">
          <Avatar id={group.chat.id} profile={{ ...group, name }} size="large" />
          <h3>
            <bdi>{name}</bdi>
          </h3>
          <p class="subtitle">{membersText(t, group.memberCount)}</p>
          <p class="hint" role="status">
            {waits && t('hasAsked')}
          </p>
        </section>
      )}
      {problem}
    </Dialog>
  );
}

const tokenInAddress = () => tokenIn(location.hash);

/** A pop-up that opens again must not repeat the dialog. */
const shownTokens = new WeakMap<Chat, string>();

/** Shows the link of the attribute `invite`, or else that in the address of the page. */
export function useInvitation() {
  const { chat, has, invite, dialog } = useSession();
  const [inAddress, setInAddress] = useState(tokenInAddress);
  useEffect(() => {
    const follow = () => setInAddress(tokenInAddress());
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  const token = has('invites') ? invite || inAddress : '';
  const isOnline = chat.status === 'online';
  useEffect(() => {
    if (!isOnline || shownTokens.get(chat) === token) return;
    shownTokens.set(chat, token);
    if (!token) return;
    if (token === tokenInAddress()) {
      const { pathname, search, hash } = location;
      history.replaceState(history.state, '', pathname + search + withoutToken(hash));
      setInAddress('');
    }
    dialog.set(() => <InvitedDialog token={token} />);
  }, [chat, dialog, isOnline, token]);
  useOwnRequests(isOnline && has('invites'));
}
