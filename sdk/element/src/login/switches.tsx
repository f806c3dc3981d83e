// The choices of language and theme. They belong to the page, which passes them to the element.
import { Icon, IconButton } from '../parts/icon';
import { Store, useStore } from '../store';
import { languageOf, type Translate } from '../text/language';
import { languageChanges, loadedTranslator } from '../text/language_files';

/** Returns a store for one of `choices`. The browser remembers it, if it allows storage. */
function preference<T extends string>(key: string, choices: T[], initial: T): Store<T> {
  const store = new Store(initial);
  try {
    const saved = localStorage.getItem(`jindou.${key}`);
    store.value = choices.find((x) => x === saved) ?? initial;
    store.subscribe(() => localStorage.setItem(`jindou.${key}`, store.value));
  } catch {
    // The choice then lasts until the page is loaded again.
  }
  return store;
}

const prefersDark = matchMedia('(prefers-color-scheme: dark)').matches;

export const theme = preference('theme', ['light', 'dark'], prefersDark ? 'dark' : 'light');

/** The name of each language in itself, and its tag if the browser names no region. */
const languages = {
  ar: ['العربية', 'ar'],
  de: ['Deutsch', 'de'],
  de_formal: ['Deutsch (Sie)', 'de-x-formal'],
  en: ['English', 'en'],
  es: ['Español', 'es'],
  fr: ['Français', 'fr'],
  pt: ['Português', 'pt'],
  ru: ['Русский', 'ru'],
  ja: ['日本語', 'ja'],
  ko: ['한국어', 'ko'],
  zh: ['简体中文', 'zh-CN'],
  zh_hant: ['繁體中文', 'zh-TW'],
} as const;

type Name = keyof typeof languages;

const names = Object.keys(languages) as Name[];
const isPaired = (name: Name) => name === 'en' || name === 'zh';
const preferred = [navigator.language, ...navigator.languages];

const language = preference(
  'language',
  names,
  preferred.map(languageOf).find((x): x is Name => Object.hasOwn(languages, x)) ?? 'en',
);

/** It is empty until the first language has arrived. Later it keeps the old one meanwhile. */
export const texts = new Store<Translate | undefined>(undefined);

function followLanguage() {
  const name = language.value;
  // English and Chinese keep their 24 hours in every region.
  const regional = !isPaired(name) && preferred.find((x) => languageOf(x) === name);
  const t = loadedTranslator(regional || languages[name][1]);
  if (t && t.key !== texts.value?.key) texts.set(t);
}

for (const x of [language, languageChanges]) x.subscribe(followLanguage);
followLanguage();

export const useTexts = () => useStore(texts) as Translate;

/** English and Chinese are one click apart. */
function OtherOfPair({ name }: { name: 'en' | 'zh' }) {
  const chinese = name === 'zh';
  return (
    <button
      class="icon-button"
      lang={chinese ? 'en' : 'zh-CN'}
      aria-label={chinese ? 'EN (English)' : '中文'}
      title={chinese ? 'English' : '中文'}
      onClick={() => language.set(chinese ? 'en' : 'zh')}>
      {chinese ? 'EN' : '中'}
    </button>
  );
}

export function Switches() {
  const t = useTexts();
  const dark = useStore(theme) === 'dark';
  const name = useStore(language);
  return (
    <>
      {isPaired(name) && <OtherOfPair name={name} />}
      <span class="icon-button language" title={t('language')}>
        <Icon name="globe" />
        <select
          aria-label={t('language')}
          value={name}
          onChange={(e) => language.set(e.currentTarget.value as Name)}>
          {names.map((x) => (
            <option key={x} value={x} lang={languages[x][1]}>
              {languages[x][0]}
            </option>
          ))}
        </select>
      </span>
      <IconButton
        icon={dark ? 'sun' : 'moon'}
        label={t(dark ? 'lightTheme' : 'darkTheme')}
        onClick={() => theme.set(dark ? 'light' : 'dark')}
      />
    </>
  );
}
