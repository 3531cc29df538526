// Processes without a common database meet only in Kafka, where a reader that runs later sees the same records. So a
// derived search does not interleave them.

import type { Scenario } from '../../scenario/scenario.js';
import type { ProcessSpec } from '../../scenario/setup.js';

/** The processes that wait for all others while `subject` is tested. The default is the one that gets the inputs. */
export function listLastMovers({ processes }: Scenario, subject?: ProcessSpec): string[] {
  const { database, consumer } = subject ?? processes.find((spec) => !spec.consumer) ?? processes[0] ?? {};
  const isLast = (spec: ProcessSpec) =>
    consumer ? spec.database === database : spec.consumer !== null && spec.database !== database;
  return [...new Set(processes.filter(isLast).map(({ name, instanceOf }) => instanceOf ?? name))];
}
