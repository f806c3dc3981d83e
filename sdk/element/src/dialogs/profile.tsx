import { canReadCanvas, ChatError, type ChatId, cleanFile, type Privacy } from '@jindou/client';
import { useEffect, useRef, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { usePart } from '../lazy';
import { Avatar } from '../parts/avatar';
import { Dialog, useFailure } from '../parts/dialog';
import { Icon } from '../parts/icon';
import { Switch } from '../parts/switch';
import { explained } from '../text/failures';
import { isPicture } from '../text/logos';
import { checkedName } from '../text/names';

const photoPixels = 192;

/** A picture that is not uploaded yet. `url` is a data URL. */
interface Photo {
  url: string;
  blob: Blob;
}

const dataUrlOf = (file: File) =>
  new Promise<string>((done, fail) => {
    const reader = new FileReader();
    reader.onload = () => done(reader.result as string);
    // eslint-disable-next-line @typescript-eslint/prefer-promise-reject-errors -- This event sets the error.
    reader.onerror = () => fail(reader.error);
    reader.readAsDataURL(file);
  });

/** Cuts a small square out of a picture. The copy does not say where the photo was taken. */
async function photoOf(file: File): Promise<Photo> {
  const bitmap = await createImageBitmap(file).catch(() => undefined);
  // Fingerprint protection turns a canvas into noise.
  if (!bitmap || !(await canReadCanvas())) {
    bitmap?.close();
    const { file: copy, clean } = await cleanFile(file);
    // The original is no choice here, because the browsers of others may not show it either.
    if (!clean && copy.type.startsWith('image/'))
      throw new ChatError(400, 'unsupported_picture', file.name);
    if (!bitmap) throw new ChatError(400, 'not_a_picture', file.name);
    return { url: await dataUrlOf(copy), blob: copy };
  }
  const canvas = Object.assign(document.createElement('canvas'), {
    width: photoPixels,
    height: photoPixels,
  });
  const pen = canvas.getContext('2d') as CanvasRenderingContext2D;
  const side = Math.min(bitmap.width, bitmap.height);
  pen.imageSmoothingQuality = 'high';
  pen.drawImage(
    bitmap,
    (bitmap.width - side) / 2,
    (bitmap.height - side) / 2,
    side,
    side,
    0,
    0,
    photoPixels,
    photoPixels,
  );
  bitmap.close();
  const blob = await new Promise<Blob | null>((done) => canvas.toBlob(done));
  return { url: canvas.toDataURL(), blob: blob as Blob };
}

function PhotoButton({ onPhoto }: { onPhoto: (x: Photo) => void }) {
  const { t } = useSession();
  const input = useRef<HTMLInputElement>(null);
  const { problem, run } = useFailure();
  function onChange({ currentTarget: x }: { currentTarget: HTMLInputElement }) {
    if (x.files?.[0]) run(photoOf(x.files[0]).then(onPhoto));
    x.value = ''; // The same file can then be chosen again.
  }
  return (
    <>
      <button type="button" class="item accent" onClick={() => input.current?.click()}>
        <Icon name="photo" />
        {t('uploadPicture')}
      </button>
      <input ref={input} type="file" accept="image/*" hidden onChange={onChange} />
      {problem}
    </>
  );
}

/** Returns the switches for the user's privacy settings, and the function that saves them. */
function usePrivacy(isOwn: boolean) {
  const { chat, t } = useSession();
  const [stored, setStored] = useState<Privacy>();
  const [chosen, choose] = useState<Partial<Privacy>>();
  useEffect(() => {
    // After a failure, the switches are missing.
    if (isOwn) chat.loadPrivacy().then(setStored, () => undefined);
  }, [chat, isOwn]);
  const shown = stored && { ...stored, ...chosen };
  return {
    fields: shown && (
      <>
        <Switch
          on={!shown.hideReadMarks}
          onChange={(on) => choose({ ...chosen, hideReadMarks: !on })}>
          {t('showReadMarks')}
        </Switch>
        {chat.features().groups && (
          <Switch
            on={shown.onlyContactsAdd}
            onChange={(on) => choose({ ...chosen, onlyContactsAdd: on })}>
            {t('onlyContactsAdd')}
          </Switch>
        )}
      </>
    ),
    save: async () => chosen && chat.changePrivacy(chosen),
  };
}

/** Changes the name and the picture of the user, or of a group. */
export function ProfileDialog({ id }: { id: ChatId }) {
  const { chat, t } = useSession();
  const isOwn = id.type === 1;
  const before = isOwn ? chat.profile(id.id) : chat.summary(id);
  // Only what the user has changed is saved, so that the change of another user stays.
  const [newName, setName] = useState<string>();
  const [newLogo, setLogo] = useState<string>();
  const [name, logo] = [newName ?? before.name, newLogo ?? before.logo];
  const [photo, setPhoto] = useState<Photo>();
  const [hides, setHides] = useState<boolean>();
  const privacy = usePrivacy(isOwn);
  const renames = !isOwn || chat.features().rename;
  // The ready-made pictures are addresses too.
  const { uploadedLogosOnly } = chat.features();
  const { pictures = {} } = usePart('pictures', !uploadedLogosOnly).code ?? {};
  const readyMade = ['', ...Object.values<string>(pictures)];
  const own = photo?.url ?? ((uploadedLogosOnly || before.logoUrl) && before.logo);
  const offered = own ? [...readyMade, own] : readyMade;
  const faceOf = (x: string) => ({
    name,
    logo: x,
    logoUrl: x === before.logo ? before.logoUrl : undefined,
  });

  async function submit() {
    if (logo && logo !== before.logo && !isPicture(logo))
      throw new ChatError(400, 'invalid_picture', 'invalid address');
    const checked = newName === undefined ? undefined : checkedName(newName);
    await privacy.save();
    const changes = {
      name: checked,
      hidePresence: hides,
      logo: logo === photo?.url ? await chat.upload(id, photo.blob, { tracked: true }) : newLogo,
    };
    if (Object.values(changes).some((x) => x !== undefined))
      await explained(chat.changeProfile(id, changes), { not_allowed: 'nameRefused' });
  }

  return (
    <Dialog title={t(isOwn ? 'yourProfile' : 'editGroup')} action={t('save')} onSubmit={submit}>
      <label class="field">
        {t('name')}
        <input
          value={name}
          required
          maxLength={64}
          disabled={!renames}
          onInput={(e) => setName(e.currentTarget.value)}
        />
      </label>
      <fieldset>
        <legend>{t('picture')}</legend>
        <div class="pictures">
          {offered.map((x, i) => (
            <label key={x}>
              <input
                type="radio"
                name="picture"
                checked={logo === x}
                onChange={() => setLogo(x)}
                aria-label={x ? t('pictureNumber', i) : t('initials')}
              />
              <Avatar id={id.id} profile={faceOf(x)} />
            </label>
          ))}
        </div>
      </fieldset>
      {chat.fileBytesMax() > 0 && (
        <PhotoButton
          onPhoto={(x) => {
            setPhoto(x);
            setLogo(x.url);
          }}
        />
      )}
      {!uploadedLogosOnly && (
        <label class="field">
          {t('pictureUrl')}
          <input
            value={offered.includes(logo) ? '' : logo}
            placeholder="https://"
            maxLength={1024}
            inputMode="url"
            onInput={(e) => setLogo(e.currentTarget.value.trim())}
          />
        </label>
      )}
      {isOwn && (
        <Switch on={!(hides ?? before.hidePresence)} onChange={(on) => setHides(!on)}>
          {t('showPresence')}
        </Switch>
      )}
      {privacy.fields}
    </Dialog>
  );
}
