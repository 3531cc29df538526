// A thread that ends its worker process once the parent is gone, even if the user's code is in an endless loop.

import { workerData } from 'node:worker_threads';

const parentId = workerData as number;
const checkMilliseconds = 100;

function isParentAlive(): boolean {
  // POSIX gives an orphan another parent, while the old one may remain as a zombie. Windows keeps the id.
  if (process.ppid !== parentId) return false;
  try {
    return process.kill(parentId, 0);
  } catch {
    return false;
  }
}

setInterval(() => {
  if (!isParentAlive()) process.kill(process.pid, 'SIGKILL');
}, checkMilliseconds);
