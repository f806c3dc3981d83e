// Shows who has muted or banned a target, and lifts that.
import { currentSession } from '../../api/session';
import type { Row } from '../../api/table';
import { channelWord, userWord } from '../../api/words';
import { Badge } from '../../parts/badge';
import { t } from '../../text/language';
import { ModeratorAction, nameAndType } from './report';

/** The node checks this too. `by` is `moderator`, `other` or empty. */
function mayLift(by?: string) {
  const role = currentSession()?.role;
  return !!by && (role === 'operate' || (role === 'moderate' && by === 'moderator'));
}

/** `row` is any report of the target. */
export function Restrictions({ row }: { row: Row }) {
  const { target = '', muted_by: muted, banned_by: banned } = row;
  const [id, type] = nameAndType(target);
  const word = type === '1' ? userWord(id) : channelWord(target);
  return (
    <>
      {muted && type === '1' && (
        <>
          <Badge tone="warn">
            {t(muted === 'moderator' ? 'mutedByModerator' : 'mutedByOther')}
          </Badge>
          {mayLift(muted) && (
            <ModeratorAction label="unmute" effect="unmuteEffect" line={`unmute ${word}`} />
          )}
        </>
      )}
      {banned && (
        <Badge tone="bad">
          {t(banned === 'moderator' ? 'bannedByModerator' : 'bannedByOther')}
        </Badge>
      )}
      {mayLift(banned) && (
        <ModeratorAction label="unban" effect="liftBanEffect" line={`unban ${word}`} />
      )}
    </>
  );
}

/** A closed report expires, but its mute or ban stays. A user and a group can have the same id. */
export const LiftById = ({ id }: { id: string }) => (
  <>
    <ModeratorAction label="unmute" effect="unmuteEffect" line={`unmute ${userWord(id)}`} />
    <ModeratorAction label="unbanUser" effect="liftBanEffect" line={`unban ${userWord(id)}`} />
    <ModeratorAction
      label="unbanGroup"
      effect="liftBanEffect"
      line={`unban ${channelWord(`${id}/2`)}`}
    />
  </>
);
