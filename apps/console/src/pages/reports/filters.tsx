// The filters of the queue, and the commands for the user or group that a filter names.
import { mayModerate } from '../../api/session';
import { option, userWord } from '../../api/words';
import { route } from '../../frame/routes';
import { toast } from '../../frame/toast';
import { Filter, type Options, Select } from '../../parts/choice';
import { lookUp, say, t } from '../../text/language';
import type { Phrase } from '../../text/phrase';
import { reportKinds, reportReasons } from '../../text/reports';
import { ModeratorAction } from './report';
import { LiftById } from './restrictions';

const known = (terms: Record<string, Phrase>, x?: string) => (x && lookUp(terms, x) ? x : '');

function filters() {
  const { reason, kind, reporter, target } = route.value.params;
  return { reason: known(reportReasons, reason), kind: known(reportKinds, kind), reporter, target };
}

/** Returns the options of `reports` for the address of the page. */
export const filterOptions = () =>
  Object.entries(filters())
    .map(([name, value]) => option(name, value))
    .join('');

const optionsOf = (all: string, terms: Record<string, Phrase>): Options => [
  ['', all],
  ...Object.entries(terms).map(([x, phrase]): Options[number] => [x, say(phrase)]),
];

export function Filters({ open }: { open: boolean }) {
  const { reason, kind, reporter } = filters();
  return (
    <div class="tools" id="report-filters">
      <Select
        param="reason"
        value={reason}
        label={t('reportReason')}
        options={optionsOf(t('allReasons'), reportReasons)}
      />
      <Select
        param="kind"
        value={kind}
        label={t('reportKind')}
        options={optionsOf(t('allKinds'), reportKinds)}
      />
      <Filter param="reporter" label={t('reporterUid')} submit={t('filter')} />
      <Filter param="target" label={t('targetId')} submit={t('filter')} />
      {reporter && open && mayModerate() && (
        <ModeratorAction
          danger
          label="dismissAll"
          effect="dismissAllEffect"
          line={`dismiss ${userWord(reporter)}`}
          onDone={({ facts }) =>
            facts.more === 'yes'
              ? toast('warn', t('moreToDismiss', facts.dismissed))
              : toast('good', t('reportsClosed', facts.dismissed))
          }
        />
      )}
    </div>
  );
}

/** Shown if no report of the chosen target is left. */
export function WithoutReports() {
  const { target } = filters();
  return target && mayModerate() ? (
    <p class="tools" id="lift-by-id">
      <LiftById id={target} />
    </p>
  ) : null;
}
