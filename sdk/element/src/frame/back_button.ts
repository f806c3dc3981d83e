// Gives each open view an entry in the history of the browser, so that Back closes it.
//
// Chrome skips an entry that a page adds after Back without a new tap. So one entry that is
// renewed would not do.

type Page = Pick<Window, 'history' | 'location' | 'performance'>;

/** Counts the entries that all elements have added in a row, up to the one that holds this. */
interface Run {
  length: number;
  /** A router can copy the state into an entry of its own, which has another address. */
  address: string;
  /** Identifies the load of the page. */
  loadedAt: number;
}

export class BackButton {
  /** Holds the number of open views in the state of an entry. Each element has its own. */
  private readonly key = `jindou${Math.random()}`;
  private entries = 0;
  private views = 0;
  private address = '';
  /** Is true until the browser has removed the entries of views that were closed otherwise. */
  private isReturning = false;
  private isNew = true;

  /** `addressNow` tells the entries of the page from those of its router. */
  constructor(
    private readonly page: Page,
    private readonly close: (views: number) => void,
    private readonly addressNow = () => page.location.href,
  ) {}

  /** Adds or removes entries, without a change of the address. */
  follow(views: number): void {
    const { history } = this.page;
    if (this.isNew) this.removeEarlierEntries();
    if (views === this.views) return;
    this.views = views;
    if (this.isReturning && this.current() === this.entries) return;
    // An element that was outside the page has missed the event.
    if (this.isReturning) this.entries = this.current();
    this.address = this.addressNow();
    // If the page has gone on to an entry of its own, the earlier ones must stay.
    const isOnTop = this.current() === this.entries;
    this.isReturning = isOnTop && this.entries > views;
    if (this.isReturning) history.go(views - this.entries);
    else if (this.entries > views) this.entries = views;
    while (this.entries < views)
      history.pushState(this.stateWith((this.entries += 1), (this.run()?.length ?? 0) + 1), '');
  }

  /** Must get each `popstate` event. */
  moved(): void {
    const { views, isReturning } = this;
    this.isReturning = false;
    // A link to a fragment also causes the event.
    if (this.addressNow() !== this.address) return;
    const left = this.entries - this.current();
    this.entries = this.current();
    if (isReturning) {
      this.views = this.entries;
      this.follow(views);
    } else if (left > 0) this.close(left);
  }

  /** A reload closes the views but keeps their entries, at which Back would do nothing. */
  private removeEarlierEntries(): void {
    const { history, performance } = this.page;
    const run = this.run();
    this.isNew = false;
    if (!run || run.loadedAt === performance.timeOrigin || run.length >= history.length) return;
    this.entries = this.views = run.length;
    history.replaceState(this.stateWith(run.length, run.length), '');
    this.follow(0);
  }

  private stateWith(entries: number, length: number): object {
    const { history, performance } = this.page;
    const jindouRun: Run = { length, address: this.addressNow(), loadedAt: performance.timeOrigin };
    return { ...(history.state as object), [this.key]: entries, jindouRun };
  }

  private run(): Run | undefined {
    const run = (this.page.history.state as { jindouRun?: Run } | null)?.jindouRun;
    return run?.address === this.addressNow() ? run : undefined;
  }

  private current(): number {
    return (this.page.history.state as Record<string, number> | null)?.[this.key] ?? 0;
  }
}
