// The choices of language and theme.
import { IconButton } from '../parts/icon';
import { preference, useStore } from '../store';
import { language, t } from '../text/language';

const prefersDark = matchMedia('(prefers-color-scheme: dark)').matches;

const theme = preference('theme', ['light', 'dark'], prefersDark ? 'dark' : 'light');

function apply() {
  document.documentElement.dataset.theme = theme.value;
}

apply();
theme.subscribe(apply);

export function Switches() {
  const dark = useStore(theme) === 'dark';
  const chinese = useStore(language) === 'zh';
  return (
    <>
      <button class="icon-button" lang={chinese ? 'en' : 'zh-CN'}
        aria-label={chinese ? 'English' : '中文'} title={chinese ? 'English' : '中文'}
        onClick={() => language.set(chinese ? 'en' : 'zh')}>{chinese ? 'EN' : '中'}</button>
      <IconButton icon={dark ? 'sun' : 'moon'} label={t(dark ? 'lightTheme' : 'darkTheme')}
        onClick={() => theme.set(dark ? 'light' : 'dark')} />
    </>
  );
}
