// Gives each open view an entry in the history of the browser, so that Back closes it.
//
// Chrome skips an entry that a page adds after Back without a new tap. So one entry that is
// renewed would not do.

type Page = Pick<Window, 'history' | 'location'>;

export class BackButton {
  /** Holds the number of open views in the state of an entry. Each element has its own. */
  private readonly key = `jindou${Math.random()}`;
  private entries = 0;
  private views = 0;
  private address = '';
  /** Is true until the browser has removed the entries of views that were closed otherwise. */
  private isReturning = false;

  constructor(
    private readonly page: Page,
    private readonly close: (views: number) => void,
  ) {}

  /** Adds or removes entries, without a change of the address. */
  follow(views: number): void {
    const { history, location } = this.page;
    if (views === this.views) return;
    this.views = views;
    if (this.isReturning && this.current() === this.entries) return;
    // An element that was outside the page has missed the event.
    if (this.isReturning) this.entries = this.current();
    this.address = location.href;
    // If the page has gone on to an entry of its own, the earlier ones must stay.
    const isOnTop = this.current() === this.entries;
    this.isReturning = isOnTop && this.entries > views;
    if (this.isReturning) history.go(views - this.entries);
    else if (this.entries > views) this.entries = views;
    while (this.entries < views)
      history.pushState({ ...(history.state as object), [this.key]: (this.entries += 1) }, '');
  }

  /** Must get each `popstate` event. */
  moved(): void {
    const { views, isReturning } = this;
    this.isReturning = false;
    // A link to a fragment also causes the event.
    if (this.page.location.href !== this.address) return;
    const left = this.entries - this.current();
    this.entries = this.current();
    if (isReturning) {
      this.views = this.entries;
      this.follow(views);
    } else if (left > 0) this.close(left);
  }

  private current(): number {
    return (this.page.history.state as Record<string, number> | null)?.[this.key] ?? 0;
  }
}
