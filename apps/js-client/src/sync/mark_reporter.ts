import { type ClientApi, isFinal } from '../api.js';
import type { ChatState } from '../logic/chat_state.js';
import { named } from '../logic/ids.js';
import type { Mark } from '../logic/marks.js';
import { pageRowsMax } from './chat_loader.js';
import { type Host, Job } from './job.js';

const path = '/message/readed';
const periodMs = 2000;

/** A message in an open chat is read just after its delivery. One call then reports both. */
const collectMs = 200;

interface Due {
  state: ChatState;
  mark: Mark;
}

const bodyOf = (all: readonly Due[]) =>
  ({ channels: all.map(({ state, mark }) => ({ ...named(state.chat), ...mark })) });

/** Reports the read and delivery marks of all chats, in one call every 2 seconds. */
export class MarkReporter {
  private readonly job: Job;
  private reporting = false;
  /** The page is closed or reloaded, so the marks cannot wait. */
  private readonly flush = () => {
    const due = this.due().slice(0, pageRowsMax);
    if (due.length > 0 && this.host.connected())
      this.api.callInParting(path, bodyOf(due));
  };

  constructor(private readonly api: ClientApi, private readonly host: Host,
    private readonly states: () => ChatState[]) {
    this.job = new Job(host, periodMs - collectMs, () => {
      this.reporting = true;
      return this.report().finally(() => { this.reporting = false; });
    });
    globalThis.addEventListener?.('pagehide', this.flush);
  }

  /** Call this after each change. The end of a call counts as one. */
  check(): void {
    if (!this.reporting && this.states().some((x) => x.marks.due))
      this.job.request();
  }

  stop(): void {
    this.flush();
    this.job.stop();
    globalThis.removeEventListener?.('pagehide', this.flush);
  }

  private due(): Due[] {
    return this.states().flatMap((state) => {
      const mark = state.marks.due;
      return mark ? [{ state, mark }] : [];
    });
  }

  private async report(): Promise<void> {
    await new Promise((done) => setTimeout(done, collectMs));
    if (!this.host.connected())
      return; // The marks stay due until the next login.
    for (const due = this.due(); due.length > 0;) {
      const batch = due.splice(0, pageRowsMax);
      const confirm = () => batch.forEach((x) => x.state.marks.confirm(x.mark));
      await this.api.call(path, bodyOf(batch)).then(confirm, (error: unknown) => {
        if (isFinal(error))
          confirm();
        throw error;
      });
    }
  }
}
