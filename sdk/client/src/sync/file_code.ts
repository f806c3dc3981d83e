/** A script that cannot be split defines these. It is smaller without the code of a late import. */
declare const WITH_FILE_CODE: boolean | undefined;
declare const fileCode: typeof import('./send_file.js');

/** Loads the code that cleans and uploads files. Most sessions never need it. */
export const loadFileCode = (): Promise<typeof fileCode> =>
  typeof WITH_FILE_CODE === 'boolean' ? Promise.resolve(fileCode) : import('./send_file.js');
