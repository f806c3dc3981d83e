// Keeps what the user is typing from a field that has other readers.
//
// A field can go away at any moment: the user loses a ticket, or the host page opens another one.
// The user may not notice that. So the element focuses no field with other readers, until the user
// has clicked something or has moved the focus.

/** The element puts the focus on these when a field goes away. Letters do nothing there. */
const restingPlaces = '.frame, .thread, .composer, .notes-button';

/** Stands for the readers of a field that sends no message, such as the search. */
const nobody = '';

export class FieldGuard {
  /** The readers of the field in use. They stay when that field goes away. */
  private readers?: string;
  private isNote = false;
  private readonly readersByForm = new WeakMap<Element, string>();

  /** `readers` is the same for two forms that write to the same chat. */
  addForm(form: Element | null, readers: string): void {
    if (form) this.readersByForm.set(form, readers);
  }

  /** Listens until `signal` aborts. */
  follow(root: ShadowRoot, signal: AbortSignal): void {
    const note = (event: Event) => {
      const x = event.composedPath()[0];
      if (!(x instanceof Element) || (event.type === 'focusin' && x.matches(restingPlaces))) return;
      this.isNote = !!x.closest('.notes');
      this.readers =
        this.readersOf(x) ?? (root.contains(x) && x.matches(':read-write') ? nobody : undefined);
    };
    root.addEventListener('focusin', note, { signal });
    // A click in the host page also shows that the user has stopped typing.
    addEventListener('click', note, { capture: true, signal });
  }

  /** Says whether the user's keys may go to `field`. */
  allows(field: Element | null): boolean {
    return this.readers === undefined || this.readers === this.readersOf(field);
  }

  /** The user has asked for another chat by a key. After a note, that can have been a mistake. */
  release(): void {
    if (!this.isNote) this.readers = undefined;
  }

  private readersOf(x: Element | null): string | undefined {
    const form = x?.closest('form');
    return form ? this.readersByForm.get(form) : undefined;
  }
}
