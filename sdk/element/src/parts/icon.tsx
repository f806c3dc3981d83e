import type { ButtonHTMLAttributes } from 'preact';

const circle = 'M12 3a9 9 0 1 0 0 18a9 9 0 0 0 0-18';
const lens = 'M11 4.5a6.5 6.5 0 1 0 0 13a6.5 6.5 0 0 0 0-13M16 16l4.5 4.5';

/** Lines on a grid of 24 by 24. */
const paths = {
  alert: `${circle}M12 8v5M12 16.3v.1`,
  archive: 'M3.5 5h17v4h-17zM5.5 9v10h13V9M10 12.5h4',
  at:
    'M12 8.5a3.5 3.5 0 1 0 0 7a3.5 3.5 0 0 0 0-7M15.5 8.5V13a2.75 2.75 0 0 0 5.5 0v-1' +
    'a9 9 0 1 0-3.6 7.2',
  attach:
    'M19.5 11.5l-7.3 7.3a4.8 4.8 0 0 1-6.8-6.8l7.6-7.6a3.2 3.2 0 0 1 4.5 4.5l-7.4 7.4' +
    'a1.6 1.6 0 0 1-2.3-2.3L14.5 7.3',
  back: 'M15 5l-7 7l7 7',
  bell: 'M5 17h14l-1.5-2.5V10a5.5 5.5 0 0 0-11 0v4.5zM10 20h4',
  bellOff: 'M5 17h14l-1.5-2.5V10a5.5 5.5 0 0 0-11 0v4.5zM10 20h4M4 4l16 16',
  block: `${circle}M5.7 5.7l12.6 12.6`,
  chat:
    'M7 4h10a4 4 0 0 1 4 4v5a4 4 0 0 1-4 4h-6l-5 4v-4.1A4 4 0 0 1 3 13V8a4 4 0 0 1 4-4' +
    'M8 9h8M8 12.5h5',
  check: 'M5 12.5l4.5 4.5L19 7.5',
  checks: 'M1.5 12.5L6 17l9.5-9.5M12 16l1 1l9.5-9.5',
  chosen: `${circle}M12 9a3 3 0 1 0 0 6a3 3 0 0 0 0-6m0 1.7a1.3 1.3 0 1 0 .1 0m-.1 1v1`,
  clock: `${circle}M12 7.5V12l3 2`,
  close: 'M6 6l12 12M18 6L6 18',
  copy: 'M9 9h11v11H9zM15 9V4H4v11h5',
  crown: 'M4 8l4.5 4L12 5l3.5 7L20 8l-1.5 10h-13z',
  down: 'M12 5v14M6 13l6 6l6-6',
  download: 'M12 4v11M7 10.5l5 5l5-5M5 20h14',
  edit: 'M4 20l1-4.5L16.5 4L20 7.5L8.5 19zM14 6.5l3.5 3.5',
  enter: 'M14 4h3a2 2 0 0 1 2 2v12a2 2 0 0 1-2 2h-3M4 12h10M10 8l4 4l-4 4',
  eye: 'M2.5 12q9.5-13 19 0q-9.5 13-19 0M12 9.5a2.5 2.5 0 1 0 .01 0',
  file: 'M13.5 3.5h-7v17h12v-12zM13.5 3.5v5h5',
  flag: 'M6 21V4h12l-2.5 4.5L18 13H6',
  forward: 'M15 6l5 5l-5 5M20 11H10a6 6 0 0 0-6 6v1',
  globe: `${circle}M3 12h18M12 3c-5 5-5 13 0 18M12 3c5 5 5 13 0 18`,
  info: `${circle}M12 11v5M12 7.7v.1`,
  leave: 'M10 4H7a2 2 0 0 0-2 2v12a2 2 0 0 0 2 2h3M11 12h9M16 8l4 4l-4 4',
  list: 'M5 7h14M5 12h14M5 17h14',
  link:
    'M10 14a4 4 0 0 0 5.7 0l3.1-3.1a4 4 0 0 0-5.7-5.7l-1 1' +
    'M14 10a4 4 0 0 0-5.7 0l-3.1 3.1a4 4 0 0 0 5.7 5.7l1-1',
  lock: 'M5.5 11h13v9h-13zM8.5 11V7.5a3.5 3.5 0 0 1 7 0V11',
  microphone: 'M9 6a3 3 0 0 1 6 0v5.5a3 3 0 0 1-6 0zM5.5 11.5a6.5 6.5 0 0 0 13 0M12 18v3',
  moon: 'M20 14.5A8.5 8.5 0 0 1 9.5 4A8.5 8.5 0 1 0 20 14.5',
  more: 'M5.5 11.3a.7 .7 0 1 0 .01 0M12 11.3a.7 .7 0 1 0 .01 0M18.5 11.3a.7 .7 0 1 0 .01 0',
  mute: 'M4 9.5h3.5L12 5.5v13l-4.5-4H4zM16 9.5l5 5M21 9.5l-5 5',
  next: 'M9 5l7 7l-7 7',
  note: 'M4.5 4.5h15v9.5L14 19.5H4.5zM19.5 14H14v5.5M8 9h8M8 12.5h3',
  pause: 'M7.5 6h2.5v12H7.5zM14 6h2.5v12H14z',
  photo: 'M4 5h16v14H4zM4 16l5-5l4 4l2.5-2.5L20 17M15.5 8.7v.1',
  pin: 'M8 4h8M9.5 4v6L6.5 15h11l-3-5V4M12 15v6',
  play: 'M8.5 5.5v13L19 12z',
  plus: 'M12 5v14M5 12h14',
  poll: 'M6 20v-8M12 20V4M18 20v-11',
  reply: 'M9 6l-5 5l5 5M4 11h10a6 6 0 0 1 6 6v1',
  search: lens,
  send: 'M12 19V5M6 11l6-6l6 6',
  shield: 'M12 3.5l7 2.5v6c0 4-3 7-7 8.5c-4-1.5-7-4.5-7-8.5V6z',
  smile: `${circle}M8.5 14a4 4 0 0 0 7 0M9.2 9.5v.3M14.8 9.5v.3`,
  stop: 'M7 7h10v10H7z',
  sun:
    'M12 8a4 4 0 1 0 0 8a4 4 0 0 0 0-8M12 2.5v2M12 19.5v2M2.5 12h2M19.5 12h2' +
    'M5.3 5.3l1.4 1.4M17.3 17.3l1.4 1.4M5.3 18.7l1.4-1.4M17.3 6.7l1.4-1.4',
  trash: 'M4.5 7h15M9.5 7V4.5h5V7M6.5 7l1 13h9l1-13',
  unread: 'M13 6H4v13h16v-8M4 6l8 7l2.5-2.2M18.5 4a2.5 2.5 0 1 0 .01 0',
  zoomIn: `${lens}M8.5 11h5M11 8.5v5`,
  zoomOut: `${lens}M8.5 11h5`,
};

export type IconName = keyof typeof paths;

/** These point along the line, so a language that runs from right to left mirrors them. */
const directed: IconName[] = ['back', 'enter', 'forward', 'leave', 'next', 'reply'];

/** Without a `label`, the icon is only a decoration. */
export const Icon = ({ name, label }: { name: IconName; label?: string }) => (
  <svg
    class={directed.includes(name) ? 'icon directed' : 'icon'}
    viewBox="0 0 24 24"
    role={label ? 'img' : undefined}
    aria-hidden={!label}>
    {label && <title>{label}</title>}
    <path d={paths[name]} />
  </svg>
);

type ButtonProps = { icon: IconName; label: string; class?: string } & ButtonHTMLAttributes;

export const IconButton = ({ icon, label, class: kind = '', ...rest }: ButtonProps) => (
  <button type="button" class={`icon-button ${kind}`} aria-label={label} title={label} {...rest}>
    <Icon name={icon} />
  </button>
);
