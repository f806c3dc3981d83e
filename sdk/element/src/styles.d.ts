/** The text of styles/index.css with its imports. scripts/build-demo.sh supplies it. */
declare module 'jindou-styles' {
  const text: string;
  export default text;
}

/** esbuild bundles the style sheets that a page imports. */
declare module '*.css';
