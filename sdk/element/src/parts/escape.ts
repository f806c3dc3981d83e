import { isComposing } from '../frame/shortcuts';

/**
 * Returns a handler for `keydown` that calls `run` at Escape. The key then ends there, so that it
 * does not also close a modal of the host page. Without `run`, the key goes on.
 */
export const onEscape = (run?: () => void) => (event: KeyboardEvent) => {
  if (!run || event.key !== 'Escape' || isComposing(event)) return;
  event.preventDefault();
  event.stopPropagation();
  run();
};
