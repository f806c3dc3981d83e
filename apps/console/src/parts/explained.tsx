// Shows a state word of the node together with its meaning.
import { lookUp, say } from '../text/language';
import type { Explanation } from '../text/social';
import { Badge, State } from './badge';

export function Explained({
  among,
  word,
  brief,
}: {
  among: Record<string, Explanation>;
  word?: string;
  brief?: boolean;
}) {
  const known = lookUp(among, word);
  if (!known) return <State word={word} />;
  const [title, meaning, tone] = known;
  return (
    <>
      <Badge tone={tone}>{say(title)}</Badge>
      {!brief && <span class="detail">{say(meaning)}</span>}
    </>
  );
}
