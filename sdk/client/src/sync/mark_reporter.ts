import { type ClientApi, isFinal } from '../api.js';
import type { Command } from '../link/link.js';
import type { ChatState } from '../logic/chat_state.js';
import { named } from '../logic/ids.js';
import { collectMs, MarkPace } from '../logic/mark_pace.js';
import type { Mark } from '../logic/marks.js';
import { systemError } from '../logic/outbox.js';
import { tick } from '../logic/ticks.js';
import { pageRowsMax } from './chat_loader.js';
import { type Host, Job } from './job.js';

const path = '/message/readed';

const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));

interface Due {
  state: ChatState;
  mark: Mark;
}

const bodyOf = (all: readonly Due[]) => ({
  channels: all.map(({ state, mark }) => ({ ...named(state.chat), ...mark })),
});

/** Reports the read and delivery marks of all chats together, on a busy node every 2 seconds. */
export class MarkReporter {
  private readonly job: Job;
  private readonly pace = new MarkPace();
  private reporting = false;
  /** The page is closed or reloaded, so the marks cannot wait. */
  private readonly flush = () => {
    const due = this.due().slice(0, pageRowsMax);
    if (due.length > 0 && this.host.connected()) this.api.callInParting(path, bodyOf(due));
  };

  constructor(
    private readonly api: ClientApi,
    private readonly host: Host,
    private readonly states: () => ChatState[],
    private readonly command: Command,
  ) {
    this.job = new Job(
      host,
      () => this.pace.pauseMs,
      () => {
        this.reporting = true;
        return this.report().finally(() => {
          this.reporting = false;
        });
      },
    );
    globalThis.addEventListener?.('pagehide', this.flush);
  }

  /** Call this after each change. The end of a call counts as one. */
  check(): void {
    if (!this.reporting && this.states().some((x) => x.marks.due)) this.job.request();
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

  /** Uses the open connection, which costs the node less, and otherwise the call. */
  private send(body: object): Promise<unknown> {
    const { api } = this;
    return api.writes.run(path, body, async (onUnanswered) => {
      if (this.host.connected()) {
        const began = Date.now();
        const { reason, seq } = await this.command('markRead', body);
        // Only a node that has stored the marks responds with a number.
        if (seq > 0) return this.pace.note(Date.now() - began);
        if (reason === systemError) onUnanswered();
      }
      this.pace.note(Infinity); // A call is expensive, and its time says nothing about the load.
      await api.attempt(path, body, onUnanswered);
    });
  }

  private async report(): Promise<void> {
    const { readWaitMs } = this.pace;
    await sleep(readWaitMs);
    if (readWaitMs < collectMs && !this.states().some((x) => x.marks.readIsDue))
      await sleep(collectMs - readWaitMs);
    if (!this.host.connected()) return; // The marks stay due until the next login.
    for (const due = this.due(); due.length > 0;) {
      const batch = due.splice(0, pageRowsMax);
      const confirm = () =>
        batch.forEach(({ state, mark }) => {
          if (state.marks.readIsDue) state.unread.readAt = tick();
          state.marks.confirm(mark);
        });
      await this.send(bodyOf(batch)).then(confirm, (error: unknown) => {
        if (isFinal(error)) confirm();
        throw error;
      });
    }
  }
}
