// What both `@jindou/client` and the adapter export, besides their `connectChat`.
export { ChatError, type TokenSource } from './api.js';
export type * from './calls.js';
export { canReadCanvas } from './canvas.js';
export { cleanFile, measureVideo } from './clean_file.js';
export type * from './inbox_types.js';
export type * from './invite_types.js';
export { chatKey, group, person } from './logic/ids.js';
export { checkedLabels } from './logic/labels.js';
export { previewText } from './logic/payloads.js';
export type * from './moderation_types.js';
export type * from './rights_types.js';
export type * from './search_types.js';
export { clearStorage } from './storage/clear.js';
export { indexedDbStorage } from './storage/indexed_db.js';
export type * from './types.js';
export { fetchUnread } from './unread.js';
export type * from './watch_types.js';
