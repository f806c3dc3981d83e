import { preference } from '../store';

const prefersDark = matchMedia('(prefers-color-scheme: dark)').matches;

export const theme = preference('theme', ['light', 'dark'], prefersDark ? 'dark' : 'light');

function apply() {
  document.documentElement.dataset.theme = theme.value;
}

apply();
theme.subscribe(apply);
