// The evidence of a report. What users have written only becomes text nodes, and a picture comes
// only from an address that the node has signed.
import { useState } from 'preact/hooks';

import type { Row, Table } from '../../api/table';
import { Badge } from '../../parts/badge';
import { Text } from '../../parts/text';
import { format } from '../../text/format';
import { type Label, t } from '../../text/language';
import { contentOf, type Field, fieldsIn } from './payload';

/** A row of `report`, with the rows of the files that follow it. */
interface Part {
  row: Row;
  files: Row[];
}

/** What one filing has copied. The first one has no `added`. */
interface Filing {
  added?: string;
  /** Has `name`, `logo` and `extra`. */
  profile: Part;
  messages: Part[];
}

function filingsIn({ facts, rows }: Table): Filing[] {
  let last: Filing = { profile: { row: facts, files: [] }, messages: [] };
  const res = [last];
  for (const row of rows) {
    const { part = '', added, content } = row;
    if (added && added !== last.added)
      res.push((last = { added, profile: { row: {}, files: [] }, messages: [] }));
    if (part === 'file') (last.messages[last.messages.length - 1] ?? last.profile).files.push(row);
    else if (part === 'message' || part === 'earlier') last.messages.push({ row, files: [] });
    else last.profile.row[part] = content;
  }
  return res;
}

const isPicture = (key = '') => /\.(jpg|png|gif|webp|avif|bmp)$/.test(key);

function CopiedFile({ file }: { file: Row }) {
  const [broken, setBroken] = useState(false);
  return (
    <a href={file.content} target="_blank" rel="noopener noreferrer">
      {isPicture(file.key) && !broken ? (
        <img src={file.content} alt={t('reportedPicture')} onError={() => setBroken(true)} />
      ) : (
        t('openFile')
      )}
    </a>
  );
}

const Files = ({ files }: { files: Row[] }) =>
  files.length === 0 ? null : (
    <p class="files">
      {files.map((x) => (
        <CopiedFile key={x.key} file={x} />
      ))}
    </p>
  );

const OtherFields = ({ fields, open }: { fields: Field[]; open?: boolean }) =>
  fields.length === 0 ? null : (
    <details open={open}>
      <summary>{t('otherFields')}</summary>
      {fields.map(([name, value], i) => (
        <p key={i}>
          <span class="muted">
            <Text value={name} />:
          </span>{' '}
          <Text lines value={value} />
        </p>
      ))}
    </details>
  );

/** Anybody can choose any name, so the uid always follows it. */
const Sender = ({ row }: { row: Row }) => (
  <>
    <b>{row.from ? <Text value={row.from_name || row.from} /> : t('erasedUser')}</b>
    {row.from_name && (
      <span class="hint">
        <Text value={row.from} />
      </span>
    )}
  </>
);

function CopiedMessage({ row, files }: Part) {
  const { text, fileName, replyTo, isMarkdown, others } = contentOf(row);
  const isBlank = text === '' && fileName === undefined;
  return (
    <div class={`copy ${row.part}`}>
      <p class="tools">
        <Sender row={row} />
        <span class="hint">
          #{row.seq} · {format(row.time, 'time')}
        </span>
        {row.part === 'message' && <Badge tone="bad">{t('reportedMessage')}</Badge>}
        {row.edited && <Badge tone="warn">{t('editedAt', format(row.edited, 'time'))}</Badge>}
        {row.recalled && <Badge tone="warn">{t('recalledAt', format(row.recalled, 'time'))}</Badge>}
        {row.copy === 'truncated' && <Badge>{t('truncatedCopy')}</Badge>}
        {isMarkdown && <Badge>Markdown</Badge>}
      </p>
      {replyTo !== undefined && <p class="hint">{t('replyTo', replyTo)}</p>}
      <Files files={files} />
      {fileName !== undefined && (
        <p class="hint">
          <Text value={fileName} /> {files.length === 0 && <i>{t('fileGone')}</i>}
        </p>
      )}
      <p data-evidence={row.part}>
        {row.copy === 'recalled' ? <i>{t('recalledBefore')}</i> : <Text lines value={text} />}
      </p>
      <OtherFields fields={others} open={isBlank} />
    </div>
  );
}

function Profile({ row: { name, logo = '', extra }, files }: Part) {
  if (!name && !logo && !extra) return null;
  const isInline = logo.startsWith('data:image/');
  return (
    <div class="copy profile">
      <p class="tools">
        <span class="muted">{t('reportedProfile')}</span>
        <b>
          <Text value={name} />
        </b>
      </p>
      <Files files={files} />
      {isInline && (
        <p class="files">
          <img src={logo} alt={t('reportedPicture')} />
        </p>
      )}
      {!isInline && files.length === 0 && <Line label="pictureNotLoaded" value={logo} />}
      <OtherFields fields={fieldsIn(extra)} />
    </div>
  );
}

const Line = ({ label, value }: { label: Label; value?: string }) =>
  value ? (
    <p>
      <span class="muted">{t(label)}:</span> <Text lines value={value} />
    </p>
  ) : null;

export function Evidence({ table }: { table: Table }) {
  const { facts } = table;
  return (
    <div class="evidence">
      <Line label="reporterNote" value={facts.note} />
      <Line label="moderatorNote" value={facts.moderator_note} />
      {facts.evidence === 'off' && <p class="muted">{t('payloadsOff')}</p>}
      {filingsIn(table).map(({ added, profile, messages }) => (
        <>
          {added && <h3>{t('addedAt', format(added, 'time'))}</h3>}
          <Profile {...profile} />
          {messages.map((x, i) => (
            <CopiedMessage key={i} {...x} />
          ))}
        </>
      ))}
    </div>
  );
}
