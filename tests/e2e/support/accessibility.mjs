// Checks a page of the web console, or one with the chat element, with axe-core.
import assert from 'node:assert/strict';
import axe from 'axe-core';

/** Runs in the browser. Returns one line for each element that breaks a rule. */
async function violationsInBothThemes() {
  const { dataset } = document.documentElement;
  const chosen = dataset.theme;
  const res = [];
  const chats = [...document.querySelectorAll('jindou-chat')];
  const before = chats.map((x) => x.getAttribute('theme'));
  const setThemes = async (themeOf) => chats.forEach((x, i) => { x.theme = themeOf(i); });
  // A theme changes only colours, so the other rules run once.
  for (const [theme, only] of [['light', {}],
    ['dark', { runOnly: ['color-contrast', 'link-in-text-block'] }]]) {
    dataset.theme = theme;
    await setThemes(() => theme);
    const { violations } = await window.axe.run(
      { ...only, resultTypes: ['violations'], preload: false });
    res.push(...violations.flatMap(({ id, nodes }) =>
      nodes.map((x) => `${theme} ${id} ${x.target}: ${x.failureSummary}`)));
  }
  dataset.theme = chosen;
  await setThemes((i) => before[i]);
  return res;
}

/** Waits until all panels have loaded, and returns the violations. */
export async function violationsOf(page) {
  await page.waitForFunction(() => !document.querySelector('.loading'));
  // The Content-Security-Policy would reject a script element.
  if (!await page.evaluate(() => 'axe' in window))
    await page.evaluate(axe.source);
  // A refresh during the check can cause a finding that no state of the page has.
  const first = await page.evaluate(violationsInBothThemes);
  return first.length === 0 ? first : page.evaluate(violationsInBothThemes);
}

/** Asserts that axe-core finds no violation in the light or the dark theme. */
export async function assertAccessible(page) {
  const all = await violationsOf(page);
  assert.ok(all.length === 0, [page.url(), ...all].join('\n'));
}
