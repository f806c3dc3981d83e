// The pictures that a user can choose. Each is a data URL below the 1 KiB of a profile's `logo`,
// so that other clients can show it too.

const shape = (fill: string, path: string) => `<path fill='#${fill}' d='${path}'/>`;

const disc = (fill: string, x: number, y: number, r: number) =>
  `<circle fill='#${fill}' cx='${x}' cy='${y}' r='${r}'/>`;

const eyes = (fill: string, y: number) => disc(fill, 25, y, 2.3) + disc(fill, 39, y, 2.3);

function picture(background: string, ...shapes: string[]): string {
  const svg = `<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 64 64'>${shape(
    background,
    'M0 0h64v64H0z',
  )}${shapes.join('')}</svg>`;
  return `data:image/svg+xml,${svg.replace(/[#<> ]/g, encodeURIComponent)}`;
}

export const pictures = {
  fox: picture(
    'ffe2c2',
    shape('f2762e', 'M12 13l14 9h12l14-9v23L32 54L12 36z'),
    shape('fff', 'M12 36q14-2 20 13q6-15 20-13L32 54z'),
    eyes('3b2417', 33),
    disc('3b2417', 32, 50, 3),
  ),
  bear: picture(
    'cdeedd',
    disc('9a6844', 18, 21, 7),
    disc('9a6844', 46, 21, 7),
    disc('b27d55', 32, 36, 19),
    disc('f3dcc3', 32, 43, 8),
    eyes('33210f', 32),
    disc('33210f', 32, 41, 3),
  ),
  cat: picture(
    'ffd9e4',
    shape('4a4f6b', 'M14 13l12 9h12l12-9v24a18 16 0 0 1-36 0z'),
    eyes('ffe27a', 35),
    shape('ff9db8', 'M29 41h6l-3 4z'),
  ),
  owl: picture(
    'e3dcff',
    shape('7a62d8', 'M14 14l9 6h18l9-6v50H14z'),
    disc('fff', 24, 33, 8),
    disc('fff', 40, 33, 8),
    eyes('2a2150', 33),
    shape('ffb938', 'M28 40h8l-4 7z'),
  ),
  robot: picture(
    'd3e4ff',
    shape('4c6ef5', 'M31 13h2v7h11q7 0 7 7v15q0 7-7 7H20q-7 0-7-7V27q0-7 7-7h11z'),
    disc('ff8a5c', 32, 13, 3.5),
    shape('1d2a63', 'M25 27h14a7 7 0 0 1 0 14H25a7 7 0 0 1 0-14'),
    eyes('7df3e1', 34),
  ),
  mountains: picture(
    'ffd8a8',
    disc('ff8a5c', 43, 22, 8),
    shape('7d8ff0', 'M20 64l25-31l19 20v11z'),
    shape('4458c9', 'M0 50l22-26l34 40H0z'),
  ),
  boat: picture(
    'c9f0f7',
    shape('fff', 'M31 12v26H15z'),
    shape('ff7b6b', 'M34 17l14 21H34z'),
    shape('27466e', 'M14 41h36l-6 9H20z'),
    shape('2ba9e8', 'M0 48q8-4 16 0t16 0t16 0t16 0v16H0z'),
  ),
  night: picture(
    '27305e',
    disc('ffe27a', 30, 33, 16),
    disc('27305e', 38, 27, 14),
    disc('fff', 45, 22, 2),
    disc('fff', 50, 35, 1.4),
  ),
};

const animals = [pictures.owl, pictures.fox, pictures.bear, pictures.cat];

/** It depends on the first letter, so that alice, bob, carol and dan all differ. */
export const pictureFor = (uid: string) => animals[uid.charCodeAt(0) % animals.length] as string;
