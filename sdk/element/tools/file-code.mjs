// The bundler injects this where client/src/sync/file_code.ts names `fileCode`.
export * as fileCode from '../../client/src/sync/send_file.ts';
