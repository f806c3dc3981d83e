/** Closes an HTTP server and all its connections. In Node.js 18, `close` returns nothing. */
export function closeServer(server) {
  server.close();
  server.closeAllConnections();
}
