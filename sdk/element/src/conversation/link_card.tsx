// The preview below the first link of a message.
import { useEffect, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { Icon } from '../parts/icon';

/** The host comes from the link, because a site can choose any title. */
export function LinkCard({ href }: { href: string }) {
  const { linkPreview, linkPreviews } = useSession();
  const [, render] = useState({});
  const [broken, setBroken] = useState(false);
  const isOn = !!linkPreview;
  useEffect(
    () => linkPreview && linkPreviews.want(href, linkPreview, () => render({})),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- React makes a new function at each render.
    [href, isOn],
  );
  const preview = isOn && linkPreviews.of(href);
  if (!preview) return null;
  return (
    <a class="link-card" part="link-preview" href={href} target="_blank" rel="noopener noreferrer">
      <span>
        <span class="site">
          <Icon name="link" />
          <span dir="ltr">{new URL(href).host}</span>
        </span>
        <b dir="auto">{preview.title}</b>
        {preview.description && <span dir="auto">{preview.description}</span>}
      </span>
      {preview.image && !broken && (
        <img
          src={preview.image}
          alt=""
          loading="lazy"
          referrerpolicy="no-referrer"
          onError={() => setBroken(true)}
        />
      )}
    </a>
  );
}
