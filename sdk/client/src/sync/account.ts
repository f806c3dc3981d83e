import { type ClientApi, isFinal } from '../api.js';
import type { CallResponse } from '../calls.js';
import { Blocks } from '../logic/blocks.js';
import { isGuest } from '../logic/identity.js';
import { chatOf } from '../logic/ids.js';
import { lastOf } from '../logic/last.js';
import { logoUrlIn } from '../logic/logo_links.js';
import { reuse } from '../logic/reuse.js';
import type { BlockedUser, Features } from '../moderation_types.js';
import type { ChatId } from '../types.js';
import { pageRowsMax } from './chat_loader.js';
import type { Host } from './job.js';

type Part = 'features' | 'blocks' | 'drafts';

export interface AccountObserver {
  /** Other users are blocked now. */
  onBlocks(): void;
  onDrafts(drafts: readonly { chat: ChatId; draft: string }[]): void;
}

const featuresOf = (row: Partial<CallResponse<'/features'>>): Features => ({
  blocks: !!row.blocks,
  reports: !!row.reports,
  privacy: !!row.privacy,
  groupControls: !!row.group_controls,
  invites: !!row.invites,
  drafts: !!row.drafts,
  rename: row.rename !== 0,
  memberLists: row.member_lists !== 0,
  groups: !!row.groups,
  search: !!row.search,
  edits: !!row.edits,
  inboxMarks: !!row.inbox_marks,
  pins: !!row.pins,
  cards: !!row.cards,
  lines: !!row.lines,
  threads: !!row.threads,
  streamStop: !!row.stream_stop,
  teamInbox: !!row.team_inbox,
  closed: !!row.closed,
  onlyContactsAdd: !!row.only_contacts_add,
  uploadedLogosOnly: !!row.uploaded_logos_only,
  ...(row.channel_types && { channelTypes: row.channel_types }),
});

type PagedPath = '/user/blocks' | '/user/blocked_groups' | '/conversation/drafts';

/** Returns the rows of all pages of a call that takes `after`. */
export async function allPages<Path extends PagedPath, Row>(
  api: ClientApi,
  path: Path,
  rowsOf: (page: CallResponse<Path>) => readonly Row[],
  keyOf: (row: Row) => string,
): Promise<Row[]> {
  const rows: Row[] = [];
  for (let more = true; more;) {
    const last = lastOf(rows);
    const page = await api.call<PagedPath>(path, {
      after: last && keyOf(last),
      limit: pageRowsMax,
    });
    const found = rowsOf(page as CallResponse<Path>);
    rows.push(...found);
    more = page.more === 1 && found.length > 0;
  }
  return rows;
}

/**
 * What the conversation sync does not name: the features of the node, the blocked users, and the
 * drafts of chats without a message. The list of chats loads the outdated parts before each sync.
 */
export class Account {
  features = featuresOf({});
  /** A larger group has no receipts. */
  receiptMembersMax = Infinity;
  /** For how long the sender can edit or recall a message. */
  editAgeMs = Infinity;
  readonly blocks = new Blocks();
  private readonly outdated = new Set<Part>();

  constructor(
    private readonly api: ClientApi,
    private readonly host: Host,
    private readonly observer: AccountObserver,
  ) {}

  /** Makes the next `refresh` load these parts, and drop their responses that are under way. */
  outdate(...parts: Part[]): void {
    parts.forEach((x) => this.outdated.add(x));
  }

  /** Takes a change that the node has confirmed. */
  noteBlock(uid: string, blocked: boolean): void {
    const others = this.blocks.all.filter((x) => x.uid !== uid);
    if (blocked !== this.blocks.has(uid))
      this.takeBlocks(blocked ? [...others, { uid, name: uid, logo: '' }] : others);
    this.outdate('blocks');
  }

  async refresh(): Promise<void> {
    await this.load(
      'features',
      () => this.askFeatures(),
      (x) => {
        this.features = reuse(this.features, x);
      },
    );
    await Promise.all([
      this.load(
        'blocks',
        () => this.askBlocks(),
        (x) => this.takeBlocks(x),
      ),
      this.load(
        'drafts',
        () => this.askDrafts(),
        (x) => this.observer.onDrafts(x),
      ),
    ]);
  }

  private async load<Value>(
    part: Part,
    ask: () => Promise<Value>,
    take: (value: Value) => void,
  ): Promise<void> {
    while (this.outdated.delete(part)) {
      try {
        const value = await ask();
        if (!this.outdated.has(part)) take(value);
      } catch (error) {
        if (!isFinal(error)) {
          this.outdate(part);
          throw error;
        }
        this.host.failed(error); // The chats work without this part.
      }
    }
  }

  private async askFeatures(): Promise<Features> {
    const row = this.api.takeFeatures() ?? (await this.api.call('/features', {}));
    this.receiptMembersMax = row.receipt_members_max ?? Infinity;
    this.editAgeMs = row.edit_age_seconds ? row.edit_age_seconds * 1000 : Infinity;
    return featuresOf(row);
  }

  private async askBlocks(): Promise<BlockedUser[]> {
    const rows =
      this.features.blocks && !isGuest(this.api.uid)
        ? await allPages(
            this.api,
            '/user/blocks',
            (page) => page.blocks,
            (x) => x.uid,
          )
        : [];
    return rows.map((row) => {
      const { uid, name, logo } = row;
      const logoUrl = logoUrlIn(row);
      return { uid, name: name || uid, logo, ...(logoUrl && { logoUrl }) };
    });
  }

  private async askDrafts() {
    if (isGuest(this.api.uid) || this.api.options.watchOnly) return [];
    const rows = await allPages(
      this.api,
      '/conversation/drafts',
      (page) => page.drafts,
      (x) => x.channel_id,
    );
    return rows.map((x) => ({ chat: chatOf(x), draft: x.draft }));
  }

  private takeBlocks(all: readonly BlockedUser[]): void {
    if (this.blocks.replace(all)) this.observer.onBlocks();
    this.host.changed();
  }
}
