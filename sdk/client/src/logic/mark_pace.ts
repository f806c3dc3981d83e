/** A response within this time shows a quiet node. The time includes the network. */
const quickMs = 100;

/** A busy node lets a command wait for up to half a second, and seldom for less than this. */
const slowMs = 250;

const pauseMinMs = 200;
const pauseMaxMs = 1800;

/** A message in an open chat is read just after its delivery. One report then has both. */
export const collectMs = 200;

/** Decides from the times of the last responses how long marks wait for others. */
export class MarkPace {
  private recent: number[] = [];

  /** Takes the time that a report has needed. */
  note(ms: number): void {
    this.recent = [...this.recent.slice(-3), ms];
  }

  /** The time from the end of a report to the next collection. */
  get pauseMs(): number {
    const load = (Math.max(quickMs, ...this.recent) - quickMs) / (slowMs - quickMs);
    return pauseMinMs + Math.min(load, 1) * (pauseMaxMs - pauseMinMs);
  }

  /** The part of `collectMs` that passes even if a read mark is due. */
  get readWaitMs(): number {
    return (collectMs * this.pauseMs) / pauseMaxMs;
  }
}
