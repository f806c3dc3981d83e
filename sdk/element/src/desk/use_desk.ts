import { useSession } from '../frame/session';
import { usePart } from '../lazy';

/** Loads the views of tabs and notes, and gives their styles to this element. */
export function useDesk(isNeeded: boolean) {
  const { root } = useSession();
  const part = usePart('desk', isNeeded);
  part.code?.adoptStyles(root);
  return part;
}
