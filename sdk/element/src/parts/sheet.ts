// The styles of a part. A constructed sheet needs no exception in a Content-Security-Policy.

/** Returns a function that gives `styles` to an element, once. */
export function adopterOf(styles: string): (root: ShadowRoot) => void {
  let sheet: CSSStyleSheet | undefined;
  return (root) => {
    if (!sheet) (sheet = new CSSStyleSheet()).replaceSync(styles);
    if (!root.adoptedStyleSheets.includes(sheet))
      root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
  };
}
