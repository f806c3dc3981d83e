// Helper for chat-beside.sh. It runs one node of WuKongIM v2 until SIGTERM, and prints the options
// with which jindou-bench reaches it.
// usage: node scripts/bench/v2.mjs PROGRAM FOLDER WEBHOOK-URL
import { resolve } from 'node:path';

import { V2 } from '../../tests/move_live/v2.mjs';

const [program, folder, webhook] = process.argv.slice(2);
const warnings = '3'; // The nodes of jindou also log only warnings.
const v2 = new V2(resolve(program), resolve(folder),
  { WK_WEBHOOK_HTTPADDR: webhook, WK_LOGGER_LEVEL: warnings });
process.on('exit', () => v2.kill());
process.on('SIGTERM', () => v2.kill());
await v2.start(1);
const [{ child, tcp, http }] = v2.nodes;
console.log(`--pid ${child.pid} --addr ${tcp} --http ${http}`);
