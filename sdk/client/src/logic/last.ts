/** The apps of uni-app and the developer tools of WeChat lack `Array.prototype.at`. */
export const lastOf = <Value>(all: readonly Value[]): Value | undefined => all[all.length - 1];
