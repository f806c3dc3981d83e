// The clients of this process that are logged in, for `settle`.

/**
 * Maps each client to the port that it is connected to. A client has a method `readAll`, which
 * returns when it has handled all that the node has written so far, or when its connection ends.
 */
export const loggedIn = new Map();
