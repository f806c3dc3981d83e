/** @jsxRuntime classic */
/** @jsx h */
// The part that shows a picture on the whole screen. Only this view loads the original.
/* eslint @typescript-eslint/no-unused-vars: ['error', { varsIgnorePattern: '^h$' }] */
import type { ChatMessage } from '@jindou/client';
import type { h } from 'preact';

import type { Kit } from './kit';
import { followed, type Point, type Sizes, wholeView, zoomed } from './zoom';

export { adoptStyles } from './viewer_styles';

const buttonFactor = 1.6;
const doubleClickFactor = 2.5;
const keyPixels = 80;

const arrows: Record<string, Point | undefined> = {
  ArrowLeft: { x: 1, y: 0 },
  ArrowRight: { x: -1, y: 0 },
  ArrowUp: { x: 0, y: 1 },
  ArrowDown: { x: 0, y: -1 },
};

const centre = { x: 0, y: 0 };

function useZoom({ useRef, useState }: Kit) {
  const stage = useRef<HTMLDivElement>(null);
  const fingers = useRef(new Map<number, Point>()).current;
  const [view, setView] = useState(wholeView);

  function sizes(): Sizes {
    const sizeOf = (x?: HTMLElement | null) => ({
      x: x?.offsetWidth ?? 0,
      y: x?.offsetHeight ?? 0,
    });
    return { stage: sizeOf(stage.current), picture: sizeOf(stage.current?.querySelector('img')) };
  }

  function pointOf({ clientX, clientY }: MouseEvent): Point {
    const { x, y, width, height } = (stage.current as HTMLElement).getBoundingClientRect();
    return { x: clientX - x - width / 2, y: clientY - y - height / 2 };
  }

  const zoom = (factor: number, from = centre, to = from) =>
    setView((x) => zoomed(x, sizes(), factor, from, to));
  const lift = (e: PointerEvent) => fingers.delete(e.pointerId);
  const stageProps = {
    ref: stage,
    onPointerDown(e: PointerEvent) {
      if (e.button !== 0) return;
      (e.target as Element).setPointerCapture(e.pointerId);
      fingers.set(e.pointerId, pointOf(e));
    },
    onPointerMove(e: PointerEvent) {
      if (!fingers.has(e.pointerId)) return;
      const before = [...fingers.values()];
      const after = [...fingers.set(e.pointerId, pointOf(e)).values()];
      setView((x) => followed(x, sizes(), before, after));
    },
    onPointerUp: lift,
    onPointerCancel: lift,
    onWheel(e: WheelEvent) {
      e.preventDefault();
      // A pinch on a touchpad comes as small steps with the Ctrl key.
      const steps = Math.max(-120, Math.min(120, e.deltaY * (e.ctrlKey ? 5 : 1)));
      zoom(Math.exp(-steps / 400), pointOf(e));
    },
    onDblClick: (e: MouseEvent) => zoom(view.scale > 1 ? 0 : doubleClickFactor, pointOf(e)),
  };
  return { view, zoom, stageProps };
}

export function Viewer({ message: first, ...kit }: Kit & { message: ChatMessage }) {
  // eslint-disable-next-line no-useless-assignment -- The JSX below calls `h`.
  const { chat, t, h, useChanges, useState, oneLine, Dialog, IconButton } = kit;
  useChanges(chat);
  const [chosen, choose] = useState(first);
  const { view, zoom, stageProps } = useZoom(kit);
  const { messages } = chat.timeline(first.chat);
  const listed = messages.find((x) => x.key === chosen.key);
  // A thread can show a picture that the timeline has not loaded.
  const message = listed ?? chat.message(chosen.chat, chosen.seq) ?? chosen;
  const all = (listed ? messages : [message]).filter(
    (x) => x === message || (x.file?.picture && !x.blocked),
  );
  const neighbour = (step: number) => all[all.indexOf(message) + step];
  const url = chat.fileUrl(message);

  function turn(step: number) {
    const next = neighbour(step);
    if (!next) return;
    choose(next);
    zoom(0);
  }

  function onKeyDown(event: KeyboardEvent) {
    const arrow = arrows[event.key];
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (arrow && view.scale > 1)
      zoom(1, centre, { x: arrow.x * keyPixels, y: arrow.y * keyPixels });
    else if (arrow) turn(t.dir === 'rtl' ? arrow.x : -arrow.x);
    else if (event.key === '+' || event.key === '=') zoom(buttonFactor);
    else if (event.key === '-') zoom(1 / buttonFactor);
    else return;
    event.preventDefault();
  }

  // A button that is really disabled would lose the focus, and with it the keys.
  const turning = (step: number) => ({
    'aria-disabled': !neighbour(step),
    'onClick': () => turn(step),
  });
  return (
    <Dialog title={message.file?.name || t('photo')} kind="viewer" onKeyDown={onKeyDown}>
      <div class={view.scale > 1 ? 'stage zoomed' : 'stage'} {...stageProps}>
        {url !== '' ? (
          <img
            key={message.key}
            class="viewed"
            src={url ?? (chat.previewUrl(message) || undefined)}
            onError={() => url && void chat.isFileGone(url)}
            alt={oneLine(message.text) || t('photo')}
            draggable={false}
            style={{ transform: `translate(${view.x}px, ${view.y}px) scale(${view.scale})` }}
          />
        ) : (
          <p role="status">{t(message.recalled ? 'recalled' : 'fileMissing')}</p>
        )}
      </div>
      {message.text !== '' && (
        <p class="viewed-caption" dir="auto">
          {oneLine(message.text)}
        </p>
      )}
      <div class="viewer-tools">
        <IconButton icon="back" label={t('previousPicture')} {...turning(-1)} />
        <IconButton icon="zoomOut" label={t('zoomOut')} onClick={() => zoom(1 / buttonFactor)} />
        <IconButton icon="zoomIn" label={t('zoomIn')} onClick={() => zoom(buttonFactor)} />
        {url && (
          <a class="link" href={url} target="_blank" rel="noopener noreferrer">
            {t('openOriginal')}
          </a>
        )}
        <IconButton icon="next" label={t('nextPicture')} {...turning(1)} />
      </div>
    </Dialog>
  );
}
