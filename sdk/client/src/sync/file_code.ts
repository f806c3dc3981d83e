type FileCode = typeof import('./send_file.js');

/** The scripts of the element that a node serves define these, and load the code in their way. */
declare const FILE_CODE_APART: boolean | undefined;
declare const importFileCode: () => Promise<FileCode>;

/** Loads the code that cleans and uploads files. Most sessions never need it. */
export const loadFileCode = (): Promise<FileCode> =>
  typeof FILE_CODE_APART === 'boolean' ? importFileCode() : import('./send_file.js');
