import { useCallback, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import type { Target } from './target';

/** Holds the target of the text field of `place`. An edit is still there when the user returns. */
export function useTarget(place: string) {
  const { edits } = useSession();
  const [chosen, choose] = useState<{ place: string; target?: Target }>();
  const setTarget = useCallback(
    (target?: Target) => {
      const isEdit = target?.kind === 'edit';
      if (isEdit) edits.set(place, target);
      else edits.delete(place);
      choose({ place, target: isEdit ? undefined : target });
    },
    [edits, place],
  );
  const other = chosen?.place === place ? chosen.target : undefined;
  return [edits.get(place) ?? other, setTarget] as const;
}
