// A process of its own that waits until its standard input ends, and then kills the service's processes and removes the
// folder that is its argument. The system closes that input however inbox-sim ends, even by SIGKILL. The keeper is in
// none of the service's process groups, so it is never frozen with them. Each line of input is a `KeeperOrder`.

import { createInterface } from 'node:readline';
import { parseOrNull } from '../../common/model/json.js';
import { type KeeperOrder, removeFolder } from './custody.js';
import { ProcessTree } from './process-tree.js';

const trees = new Map<string, ProcessTree>();

// A signal to all processes of a job or a container must not end the keeper before inbox-sim.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => {});

try {
  for await (const line of createInterface(process.stdin)) {
    // The last line may be cut short.
    const order = parseOrNull(line) as KeeperOrder | null;
    if (order && 'keep' in order) trees.set(order.keep.mark, new ProcessTree(order.keep));
    else if (order) trees.delete(order.forget);
  }
} finally {
  await Promise.all([...trees.values()].map((tree) => tree.kill()));
  if (process.argv[2]) removeFolder(process.argv[2]);
}
