// Loads a language when an element first needs it. All elements of a page share it.
import { importBundled, importServed, pauseAfter } from '../lazy';
import { Store } from '../store';
import {
  includedChinese,
  type Language,
  languageOf,
  type Texts,
  type Translate,
  translator,
} from './language';

/** With either of these, the script does not include the languages. See scripts/build-demo.sh. */
declare const PARTS_FOLDER: string | undefined;
declare const LANGUAGES_APART: boolean | undefined;

/** The files in `languages`, without English. */
export const loadedLanguages = [
  'ar',
  'de',
  'de_formal',
  'es',
  'fr',
  'ja',
  'ko',
  'pt',
  'ru',
  'zh',
  'zh_hant',
] as const;

type Name = (typeof loadedLanguages)[number];

interface Load {
  texts?: Partial<Language>;
  attempts: number;
  /** Is true until the first attempt has ended, or has taken too long. */
  isAwaited: boolean;
  /** Is true if the next use starts an attempt. */
  isDue: boolean;
}

/** A chat in English is better than an empty box. */
const waitMs = 5000;

const loads = new Map<Name, Load>();

/** Changes when a language has arrived, is no longer awaited, or can be tried again. */
export const languageChanges = new Store(undefined);

function importLanguage(name: Name, attempt: number): Promise<unknown> {
  if (typeof PARTS_FOLDER === 'string' || typeof LANGUAGES_APART === 'boolean') {
    return importServed(`texts-${name}`, attempt);
  } else {
    const imports = {
      ar: () => import('./languages/ar'),
      de: () => import('./languages/de'),
      de_formal: () => import('./languages/de_formal'),
      es: () => import('./languages/es'),
      fr: () => import('./languages/fr'),
      ja: () => import('./languages/ja'),
      ko: () => import('./languages/ko'),
      pt: () => import('./languages/pt'),
      ru: () => import('./languages/ru'),
      zh: () => Promise.resolve({ default: includedChinese }),
      zh_hant: () => import('./languages/zh_hant'),
    };
    return importBundled(`texts-${name}`, attempt, imports[name]);
  }
}

async function attempt(name: Name, load: Load) {
  function endWait() {
    load.isAwaited = false;
    languageChanges.set(undefined);
  }
  const timer = setTimeout(endWait, waitMs);
  load.isDue = false;
  try {
    load.texts = ((await importLanguage(name, load.attempts++)) as { default: Language }).default;
  } catch {
    pauseAfter(load.attempts - 1, () => {
      load.isDue = true;
      languageChanges.set(undefined);
    });
    if (load.attempts === 1)
      console.error(
        `jindou-chat: cannot load texts-${name}.js. Allow scripts from "server" in your ` +
          'Content-Security-Policy, or copy that file of share/jindou/demo beside the script',
      );
  }
  clearTimeout(timer);
  endWait();
}

/** Starts to load the language of a tag if it needs a file, also again after a failure. */
function loadLanguage(tag: string): Load | undefined {
  const wanted = languageOf(tag);
  const name = loadedLanguages.find((x) => x === wanted);
  if (!name || (name === 'zh' && includedChinese)) return undefined;
  const load = loads.get(name) ?? { attempts: 0, isAwaited: true, isDue: true };
  loads.set(name, load);
  if (load.isDue) void attempt(name, load);
  return load;
}

/** Waits for the language, at most as long as the element does. */
export function awaitedTranslator(tag: string, texts?: Texts): Promise<Translate> {
  return new Promise((resolve) => {
    const leave = languageChanges.subscribe(check);
    function check() {
      const t = loadedTranslator(tag, texts);
      if (!t) return;
      leave();
      resolve(t);
    }
    check();
  });
}

/** Returns nothing while the language is on its way. If it does not come, English stands in. */
export function loadedTranslator(tag: string, texts?: Texts): Translate | undefined {
  const load = loadLanguage(tag);
  return load?.isAwaited ? undefined : translator(tag, texts, load?.texts);
}
