// PGlite's worker with a fault: a replay passes other arguments to its system calls than the first run did.
import { Recording } from '../../../../../src/servers/postgres/backends/recording.ts';
import '../../../../../src/servers/postgres/pglite/worker.ts';

const { call } = Recording.prototype;
Recording.prototype.call = function (systemCall, args) {
  const diverges = this.isReplaying && systemCall.name === 'WaitLatch';
  return call.call(this, systemCall, diverges ? args.map((value) => value + 4) : args);
};
