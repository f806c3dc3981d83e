// For tests of repeated RECVs. Other tests must not share their node: they would
// get a RECV twice whenever a RECVACK takes longer than the interval.
import { NodeProcess } from './node_process.mjs';

/** Starts a node that repeats a RECV every second, until the end of the test `t`. */
export const retryingNode = (t) => NodeProcess.startFor(t, '--message-retry.interval=1s',
  '--message-retry.scan-interval=100ms', '--message-retry.max-count=1000');
