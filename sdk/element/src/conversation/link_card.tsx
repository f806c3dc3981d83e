// The preview below the first link of a message.
import type { Chat } from '@jindou/client';
import { useEffect, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { usePart } from '../lazy';
import { Icon } from '../parts/icon';
import type { LinkPreviews } from '../text/link_previews';

const previewsOf = new WeakMap<Chat, LinkPreviews>();

/** Returns nothing until the part has arrived. The previews last as long as the connection. */
function usePreviews(): LinkPreviews | undefined {
  const { chat, linkPreview } = useSession();
  const { code } = usePart('link_previews', !!linkPreview);
  if (code && !previewsOf.has(chat)) previewsOf.set(chat, new code.LinkPreviews());
  return code && previewsOf.get(chat);
}

/** The host comes from the link, because a site can choose any title. */
export function LinkCard({ href }: { href: string }) {
  const { linkPreview } = useSession();
  const previews = usePreviews();
  const [, render] = useState({});
  const [broken, setBroken] = useState(false);
  useEffect(
    () => linkPreview && previews?.want(href, linkPreview, () => render({})),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- React makes a new function at each render.
    [href, previews],
  );
  const preview = previews?.of(href);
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
