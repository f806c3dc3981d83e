// Loads code when it is first needed. All elements of a page share it.
//
// A part can come from a node of another version. So it imports no Preact and shares no state with
// the element, and a part whose exports change their meaning needs a new name. `cards`,
// `threads2` and `uploads` read inner fields of the client, so they need one when those change.
import { useRef } from 'preact/hooks';

import { Store, useChanges } from './store';

/** Where the parts are, relative to the script. Without it, the bundler includes them. */
declare const PARTS_FOLDER: string | undefined;

/** scripts/build-demo.sh has the same list. */
interface Parts {
  markdown: typeof import('./text/markdown');
  typed: typeof import('./text/typed');
  links: typeof import('./text/links');
  link_previews: typeof import('./text/link_previews');
  emojis: typeof import('./text/emojis');
  pictures: typeof import('./parts/pictures');
  recorder: typeof import('./conversation/files/recorder');
  cards: typeof import('@jindou/client/cards');
  presses: typeof import('./conversation/presses');
  threads2: typeof import('@jindou/client/threads');
  desk: typeof import('./desk/desk');
  viewer: typeof import('./conversation/files/viewer');
  voice: typeof import('./conversation/files/voice_player');
  contrast: typeof import('./frame/contrast');
  uploads: typeof import('../../client/src/sync/send_file');
}

type Name = keyof Parts;

/** The pause after a failed download doubles, from the first value to the second. */
const pauseMinMs = 1000;
const pauseMaxMs = 30_000;

const loaded: Partial<Parts> = {};
const attempts: Partial<Record<Name, { count: number; state?: 'paused' | 'due' }>> = {};
const pauses = new Set<() => void>();
let servers: readonly string[] = [];

/** Changes when a part has arrived, has failed, or can be tried again. */
export const partChanges = new Store(undefined);

/** A copy of the script has no parts beside it, and an older proxy does not publish them there. */
export function findPartsAlsoAt(urls: readonly string[]) {
  servers = urls;
}

/** Calls `onEnd` when a download can be repeated. The first one has the `attempt` 0. */
export function pauseAfter(attempt: number, onEnd: () => void) {
  const end = () => pauses.delete(end) && onEnd();
  pauses.add(end);
  setTimeout(end, Math.min(pauseMinMs * 2 ** attempt, pauseMaxMs));
}

/** Ends the pauses, because the network works again. */
export const retryDownloads = () => [...pauses].forEach((end) => end());

async function importFirst(folders: string[], file: string): Promise<unknown> {
  const [folder, ...others] = folders;
  const url = folder + file;
  return import(url).catch((error: unknown) => {
    if (others.length === 0) throw error;
    return importFirst(others, file);
  });
}

const serverFolders = () => servers.map((x) => `${x.replace(/\/$/, '')}/jindou-chat/`);

/** A script that includes its parts has no folder for them, so it looks beside itself last. */
export function importServed(name: string, attempt: number): Promise<unknown> {
  const others = serverFolders();
  const folders = typeof PARTS_FOLDER === 'string' ? [PARTS_FOLDER, ...others] : [...others, './'];
  // A browser remembers that an address has failed.
  return importFirst(folders, `${name}.js${attempt ? `?${attempt}` : ''}`);
}

/** The bundler of a product has fixed the address that `own` imports, so the node stands in. */
export const importBundled = (name: string, attempt: number, own: () => Promise<unknown>) =>
  own().catch((error: unknown) => {
    if (attempt === 0 || servers.length === 0) throw error;
    return importFirst(serverFolders(), `${name}.js?${attempt}`);
  });

function importPart(name: Name, attempt: number): Promise<unknown> {
  if (typeof PARTS_FOLDER === 'string') {
    return importServed(name, attempt);
  } else {
    const imports = {
      markdown: () => import('./text/markdown'),
      typed: () => import('./text/typed'),
      links: () => import('./text/links'),
      link_previews: () => import('./text/link_previews'),
      emojis: () => import('./text/emojis'),
      pictures: () => import('./parts/pictures'),
      recorder: () => import('./conversation/files/recorder'),
      cards: () => import('@jindou/client/cards'),
      presses: () => import('./conversation/presses'),
      threads2: () => import('@jindou/client/threads'),
      desk: () => import('./desk/desk'),
      viewer: () => import('./conversation/files/viewer'),
      voice: () => import('./conversation/files/voice_player'),
      contrast: () => import('./frame/contrast'),
      uploads: () => import('../../client/src/sync/send_file'),
    };
    return importBundled(name, attempt, imports[name]);
  }
}

function load(name: Name, count: number) {
  attempts[name] = { count };
  void importPart(name, count)
    .then(
      (exports) => Object.assign(loaded, { [name]: exports }),
      () => {
        attempts[name] = { count, state: 'paused' };
        // The components that still need the part ask for it again when they render.
        pauseAfter(count, () => {
          attempts[name] = { count, state: 'due' };
          partChanges.set(undefined);
        });
        if (count === 0)
          console.error(
            `jindou-chat: cannot load ${name}.js. If you serve a copy of the script, ` +
              'copy share/jindou/demo/jindou-chat.js, which needs no other file',
          );
      },
    )
    .then(() => partChanges.set(undefined));
}

/** Returns a part, or starts to load it. The element renders again when it has arrived. */
export function part<T extends Name>(name: T): Parts[T] | undefined {
  const last = attempts[name];
  if (!last) load(name, 0);
  else if (last.state === 'due') load(name, last.count + 1);
  return loaded[name];
}

export const isLoaded = (name: Name) => name in loaded;

/** Waits for a part that an action needs now. Returns nothing if the download fails. */
export function awaitedPart<T extends Name>(name: T): Promise<Parts[T] | undefined> {
  if (attempts[name]?.state === 'paused') retryDownloads();
  return new Promise((resolve) => {
    const leave = partChanges.subscribe(check);
    function check() {
      if (!part(name) && attempts[name]?.state !== 'paused') return;
      leave();
      resolve(loaded[name]);
    }
    check();
  });
}

/**
 * Like `part`, but also renders a component again that its parent would skip. `failed` stays true
 * during further attempts.
 */
export function usePart<T extends Name>(name: T, isNeeded = true) {
  useChanges(partChanges);
  const code = isNeeded ? part(name) : undefined;
  const hasFailed = useRef(false);
  hasFailed.current ||= isNeeded && attempts[name]?.state === 'paused';
  return { code, failed: isNeeded && !code && hasFailed.current };
}
