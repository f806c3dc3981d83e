import type { Toasts } from './overlays';

/** Returns the action that copies `text`. A page without HTTPS has no clipboard, and gets none. */
export function copying({ attempt, showSuccess }: Toasts, text: () => string) {
  const clipboard = navigator.clipboard as Clipboard | undefined;
  return (
    clipboard && (() => attempt(clipboard.writeText(text()).then(() => showSuccess('copied'))))
  );
}
