import type * as Library from 'wukongimjssdk';

import type { Chat, MessageRef } from '../../../client/src/types.js';
import { chatOfChannel } from './models.js';
import type { Patches } from './patches.js';

/** Shows the unread mentions as the reminders of the SDK. */
export class Reminders {
  private readonly manager: Library.WKSDK['reminderManager'];
  private lastId = 0;

  constructor(
    private readonly library: typeof Library,
    private readonly markRead: Chat['markRead'],
  ) {
    this.manager = library.WKSDK.shared().reminderManager;
  }

  install(patches: Patches): void {
    const { manager } = this;
    const { provider } = this.library.WKSDK.shared().config;
    patches.replace(manager, 'reminders', []);
    // eslint-disable-next-line @typescript-eslint/require-await -- The SDK needs a promise.
    patches.replace(provider, 'syncRemindersCallback', async (version) =>
      manager.reminders.filter((x) => x.version > version),
    );
    // Only reading ends a mention.
    // eslint-disable-next-line @typescript-eslint/require-await -- The SDK needs a promise.
    patches.replace(provider, 'reminderDoneCallback', async (ids) => {
      for (const x of manager.getRemindersWithIDs(ids))
        this.markRead(chatOfChannel(x.channel), x.messageSeq);
    });
  }

  /** Replaces the reminders of a channel, and returns them, oldest first. */
  replace(channel: Library.Channel, mentions: readonly MessageRef[]): Library.Reminder[] {
    const { manager } = this;
    const before = manager.getWaitDoneReminders(channel);
    const after = [...mentions]
      .reverse()
      .map((x) => before.find((y) => y.messageID === x.id) ?? this.make(channel, x));
    manager.reminders = [...manager.reminders.filter((x) => !before.includes(x)), ...after];
    return after;
  }

  private make(channel: Library.Channel, { id, seq }: MessageRef): Library.Reminder {
    const { Reminder, ReminderType } = this.library;
    this.lastId += 1;
    return Object.assign(new Reminder(), {
      channel,
      messageID: id,
      messageSeq: seq,
      isLocate: true,
      reminderID: this.lastId,
      version: this.lastId,
      reminderType: ReminderType.ReminderTypeMentionMe,
    });
  }
}
