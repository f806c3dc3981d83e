// Fits the page to a phone's screen, and to the colours and the language of the app.
import type { Texts } from '../text/language';
import { languageChanges, loadedTranslator } from '../text/language_files';
import { colourNames, type Start } from './protocol';

const root = document.documentElement;

/** On iOS, the keyboard covers the page instead of making it smaller, and can also move it up. */
export function followViewport(): void {
  const view = visualViewport;
  if (!view) return;
  const fit = () => {
    // A user who zooms in wants a part of the same page.
    const isZoomed = view.scale > 1.01;
    const below = root.clientHeight - view.offsetTop - view.height;
    root.style.setProperty('--hidden-above', `${isZoomed ? 0 : view.offsetTop}px`);
    root.style.setProperty('--hidden-below', `${isZoomed ? 0 : below}px`);
  };
  view.onresize = view.onscroll = fit;
  fit();
}

const prefersDark = matchMedia('(prefers-color-scheme: dark)');

/** The element inherits the colours. The page needs the theme for the areas around the element. */
export function paint({ theme, colours }: Pick<Start, 'theme' | 'colours'>): void {
  for (const name of colourNames) {
    const value = colours[name] ?? '';
    root.style.setProperty(`--jindou-${name}`, CSS.supports('color', value) ? value : '');
  }
  const follow = () => {
    const system = prefersDark.matches ? 'dark' : 'light';
    root.dataset.theme = /^(light|dark)$/.test(theme) ? theme : system;
  };
  prefersDark.onchange = follow;
  follow();
}

let leaveLanguage: (() => void) | undefined;

/** A screen reader says the title and the heading of the page, so they follow the element. */
export function translatePage(language: string, texts: Texts): void {
  const follow = () => {
    const t = loadedTranslator(language, texts);
    if (!t) return;
    Object.assign(root, { lang: t.locale, dir: t.dir });
    document.title = t('unnamedChat');
    document.querySelector('h1')?.replaceChildren(document.title);
  };
  leaveLanguage?.();
  leaveLanguage = languageChanges.subscribe(follow);
  follow();
}
