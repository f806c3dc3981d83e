import assert from 'node:assert/strict';
import { it } from 'node:test';

import { load } from './load.mjs';

const { BackButton } = await load('frame/back_button.ts');

/** A browser's history with an element. As in a browser, `go` takes effect later. */
function tab() {
  const x = { entries: [{ state: { router: 1 }, href: '/' }], at: 0, moves: [], views: 0 };
  x.push = (state, href = x.entries[x.at].href) => {
    x.entries.splice(x.at += 1, Infinity, { state, href });
  };
  const page = {
    performance: { timeOrigin: 0 },
    location: { get href() { return x.entries[x.at].href; } },
    history: { get state() { return x.entries[x.at].state; }, get length() { return x.entries.length; },
      replaceState: (state) => { x.entries[x.at].state = state; },
      pushState: (state) => x.push(state), go: (step) => x.moves.push(step) },
  };
  x.newButton = () => new BackButton(page, (count) => x.show(x.views - count));
  let button = x.newButton();
  x.reload = (views) => {
    page.performance.timeOrigin += 1;
    button = x.newButton();
    x.show(views);
  };
  x.show = (views) => button.follow(x.views = views);
  x.go = (step) => {
    x.at += step;
    button.moved();
  };
  x.settle = () => {
    while (x.moves.length > 0)
      x.go(x.moves.shift());
    return { views: x.views, at: x.at };
  };
  return x;
}

it('closes one view for each step back, and keeps the state of the page', () => {
  const x = tab();
  x.show(3);
  assert.equal(x.entries[3].state.router, 1);
  x.go(-1);
  assert.deepEqual(x.settle(), { views: 2, at: 2 });
  x.go(-2);
  assert.deepEqual(x.settle(), { views: 0, at: 0 });
});

it('removes the entry of a view that a button has closed', () => {
  const x = tab();
  x.show(2);
  x.show(1);
  x.show(0);
  assert.deepEqual(x.settle(), { views: 0, at: 0 });
});

it('keeps a view that opens while the browser goes back', () => {
  const x = tab();
  x.show(1);
  x.show(0);
  x.show(1);
  assert.deepEqual(x.settle(), { views: 1, at: 1 });
});

it('closes nothing for a link to a fragment, and never leaves a later page', () => {
  const x = tab();
  x.show(1);
  x.push(null, '/#prices');
  x.go(0);
  assert.deepEqual(x.settle(), { views: 1, at: 2 });
  x.show(0);
  assert.deepEqual(x.settle(), { views: 0, at: 2 });
});

it('still closes a view after a step forward', () => {
  const x = tab();
  x.show(1);
  x.go(-1);
  x.go(1);
  x.show(1);
  x.go(-1);
  assert.deepEqual(x.settle(), { views: 0, at: 0 });
});

it('removes the entries from before a reload, also if a view opens at once', () => {
  for (const views of [0, 1, 3]) {
    const x = tab();
    x.show(2);
    x.reload(views);
    x.newButton().follow(0); // A second element must not go back again.
    assert.deepEqual(x.settle(), { views, at: views });
    x.show(views + 1);
    x.go(-views - 1);
    assert.deepEqual(x.settle(), { views: 0, at: 0 });
  }
});

it('stays at a reload on a page whose router has copied the state', () => {
  const x = tab();
  x.show(2);
  x.push(x.entries[2].state, '/cart');
  x.reload(1);
  assert.deepEqual(x.settle(), { views: 1, at: 4 });
  x.reload(0);
  assert.deepEqual(x.settle(), { views: 0, at: 3 });
});

it('works again after the element was outside the page', () => {
  const x = tab();
  x.show(1);
  x.show(0);
  x.at += x.moves.shift();
  x.show(1);
  assert.deepEqual(x.settle(), { views: 1, at: 1 });
});
