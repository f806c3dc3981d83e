import { flag } from './api.js';
import type { CallPath, CallRequest } from './calls.js';
import { InviteClient } from './invites.js';
import { chatOf, named, type Named } from './logic/ids.js';
import type {
  BlockedUser,
  Features,
  GroupChanges,
  Moderation,
  Privacy,
  ReportReason,
  Sanctions,
} from './moderation_types.js';
import { allPages } from './sync/account.js';
import type { ChatId, ChatMessage } from './types.js';

/** The getters and the actions of `Moderation`. `Client` adds the rest of `Chat`. */
export class ModerationClient extends InviteClient implements Moderation {
  features(): Features {
    return this.session.account.features;
  }

  blocks(): readonly BlockedUser[] {
    return this.session.account.blocks.all;
  }

  isBlocked(uid: string): boolean {
    return this.session.account.blocks.has(uid);
  }

  block(uid: string): Promise<void> {
    return this.changeBlock(uid, true);
  }

  unblock(uid: string): Promise<void> {
    return this.changeBlock(uid, false);
  }

  async report(target: ChatMessage | ChatId, reason: ReportReason, note = ''): Promise<string> {
    const subject =
      'chat' in target ? { ...named(target.chat), message_id: target.id } : named(target);
    const filed = await this.session.api.call('/report/create', { ...subject, reason, note });
    return filed.report_id;
  }

  async blockGroup(group: ChatId, blocked: boolean): Promise<void> {
    await this.session.api.call('/user/block_group', { ...named(group), blocked: Number(blocked) });
  }

  async loadBlockedGroups(): Promise<readonly ChatId[]> {
    const rows = await allPages(
      this.session.api,
      '/user/blocked_groups',
      (page) => page.groups,
      (x) => x.channel_id,
    );
    return rows.map(chatOf);
  }

  async loadPrivacy(): Promise<Privacy> {
    const row = await this.session.api.call('/user/privacy', {});
    return { hideReadMarks: !!row.hide_read_marks, onlyContactsAdd: !!row.only_contacts_add };
  }

  async changePrivacy({ hideReadMarks, onlyContactsAdd }: Partial<Privacy>): Promise<void> {
    await this.session.api.call('/user/privacy', {
      hide_read_marks: flag(hideReadMarks),
      only_contacts_add: flag(onlyContactsAdd),
    });
  }

  async loadObservers(group: ChatId): Promise<readonly string[]> {
    return (await this.session.api.call('/channel/observers', named(group))).observers;
  }

  async join(group: ChatId): Promise<void> {
    await this.changeMembers('/channel/join', group, {});
    this.session.list.request(group);
  }

  async changeGroup(group: ChatId, changes: GroupChanges): Promise<void> {
    const { readOnly, readersReact, open, slowSeconds } = changes;
    await this.session.api.call('/channel/settings', {
      ...named(group),
      read_only: flag(readOnly),
      open: flag(open),
      ...{ slow_seconds: slowSeconds, readers_react: flag(readersReact) },
    });
    this.session.directory.profileChanged(group);
  }

  silence(group: ChatId, uid: string, silenced: boolean): Promise<void> {
    return this.changeMembers('/channel/silence', group, {
      member_uid: uid,
      silenced: flag(silenced),
    });
  }

  bar(group: ChatId, uid: string, barred: boolean): Promise<void> {
    return this.changeMembers('/channel/bar', group, { member_uid: uid, barred: flag(barred) });
  }

  async loadSanctions(group: ChatId): Promise<Sanctions> {
    const all = await this.session.api.call('/channel/bars', named(group));
    return {
      barred: all.barred,
      silenced: all.silenced,
      barredByBackEnd: all.barred_by_back_end,
      silencedByBackEnd: all.silenced_by_back_end,
    };
  }

  removeReaction(message: ChatMessage, uid: string): Promise<void> {
    return this.setReaction(message, '', uid);
  }

  async disband(group: ChatId): Promise<void> {
    await this.session.api.call('/channel/delete', named(group));
    this.session.directory.profileChanged(group);
    this.session.list.request();
  }

  /** Without `member`, it sets the reaction of the user. */
  protected async setReaction(message: ChatMessage, emoji: string, member?: string): Promise<void> {
    const { api, list } = this.session;
    const loader = list.of(message.chat);
    const { seq } = await loader.inOrder(() =>
      api.call('/reaction/set', {
        ...named(message.chat),
        message_id: message.id,
        emoji,
        member_uid: member,
      }),
    );
    loader.state.react({ message_seq: message.seq, uid: member ?? api.uid, emoji, seq });
  }

  protected async changeMembers<Path extends CallPath>(
    path: Path,
    group: ChatId,
    body: Omit<CallRequest<Path>, keyof Named>,
  ): Promise<void> {
    await this.session.api.call(path, { ...named(group), ...body } as CallRequest<Path>);
    this.session.directory.membersChanged(group);
  }

  private async changeBlock(uid: string, blocked: boolean): Promise<void> {
    const { api, account, list } = this.session;
    await api.call('/user/block', { target_uid: uid, blocked: Number(blocked) });
    account.noteBlock(uid, blocked);
    list.request();
  }
}
