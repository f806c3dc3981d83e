// The users whose files take the most space. The node reads all holds, so only on request.
import { useEffect, useState } from 'preact/hooks';

import { asFailure } from '../../api/http';
import { type Answer, repeat } from '../../api/polling';
import { run } from '../../api/session';
import { List } from '../../parts/list';
import { Card, Loaded } from '../../parts/panel';
import { format } from '../../text/format';
import { t } from '../../text/language';

const firstStep = 'files top --limit 20';

/** With many holds, the command needs several steps. Each names the next one. */
function Ranking() {
  const [answer, setAnswer] = useState<Answer>({});
  useEffect(() => {
    let line = firstStep;
    return repeat(async () => {
      try {
        const table = await run(line);
        setAnswer({ table, at: Date.now() });
        line = table.next || firstStep;
        return table.next ? 0 : Infinity;
      } catch (e) {
        setAnswer({ failure: asFailure(e) });
        line = firstStep;
        return Infinity;
      }
    });
  }, []);
  if (answer.table?.next)
    return (
      <p class="notice" role="status">
        {t('countedFiles', format(answer.table.facts.counted_files, 'number'))}
      </p>
    );
  return (
    <Loaded answer={answer} empty={t('noUploads')}>
      {(table) => <List table={table} />}
    </Loaded>
  );
}

export function TopUploaders() {
  const [runs, setRuns] = useState(0);
  const count = (
    <button type="button" onClick={() => setRuns(runs + 1)}>
      {t('countFiles')}
    </button>
  );
  return (
    <Card id="uploaders" title={t('topUploaders')} hint={t('topUploadersHint')} tools={count}>
      {runs > 0 && <Ranking key={runs} />}
    </Card>
  );
}
