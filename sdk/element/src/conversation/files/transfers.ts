// Decides what a paste or a drop means.

const address = /^(https?|file|blob|data):\S+$|\.(avif|gif|hei[cf]|jpe?g|png|tiff?|webp)$/i;

/**
 * A clipboard can have both files and a text. An office program adds a picture of the copied text,
 * and then the text counts. A browser or a file manager adds the address or the name of the file.
 */
export function isPastedText(data: Pick<DataTransfer, 'getData' | 'files'>): boolean {
  const lines = data.getData('text/plain').match(/\S(.*\S)?/g) ?? [];
  const html = data.getData('text/html');
  // The text of a cell can be an address too.
  const isDocument = html !== '' && !/<img\b/i.test(html);
  // A Mac can hide the end of a name.
  const namesFile = (x: string) =>
    address.test(x) ||
    [...data.files].some(({ name }) => x.endsWith(name) || name.startsWith(`${x}.`));
  return lines.some((x) => isDocument || !namesFile(x));
}

/**
 * A browser opens a file that nobody takes, in place of the page. It also delivers no drop that
 * directly follows a `dragenter` which nobody has taken.
 */
export function keepPageAtDrop(target: EventTarget, signal?: AbortSignal): void {
  function keep(event: Event) {
    const x = event.composedPath()[0];
    // A control of the host page can be in a slot.
    const isTaken = x instanceof HTMLInputElement && x.type === 'file';
    if ((event as DragEvent).dataTransfer?.types.includes('Files') && !isTaken)
      event.preventDefault();
  }
  for (const name of ['dragenter', 'dragover', 'drop'])
    target.addEventListener(name, keep, { signal });
}
