import { useSession } from '../frame/session';

/** A row of a list that says that more is loading. */
export function Spinner() {
  const { t } = useSession();
  return (
    <div class="loading">
      <span class="spinner" role="img" aria-label={t('loading')} />
    </div>
  );
}
