import type { Baseline } from '../baseline/baseline.js';
import type { Harness } from '../harness/harness.js';
import { acceptsConnections } from '../harness/http-input.js';
import { requestTargets } from '../model/inputs.js';

/**
 * Starts a second instance. With `is-in`, waits until it listens and has joined its groups. With `has-asked`, waits
 * only for its join request. A standby that waits for leadership does neither and is left running. An instance that
 * exits is removed.
 */
export async function addSecondInstance(
  harness: Harness,
  { runs, subscriptions }: Baseline,
  stallTimeout: number,
  until: 'is-in' | 'has-asked',
) {
  const { servers, journal, service } = harness;
  const [members, exits] = [servers.members, journal.exits.length];
  await harness.startSecondInstance(false);
  const hasExited = () => journal.exits.length > exits;
  const hasJoined = () =>
    until === 'has-asked'
      ? servers.members > members
      : servers.members >= 2 * members && subscriptions.readers.every(({ group }) => journal.kafka.isStable(group));
  const listens = async () => {
    for (const name of until === 'is-in' ? requestTargets(service) : [])
      if (harness.second && !(await acceptsConnections(harness.second.instance, name))) return false;
    return true;
  };
  const longestStart = 2 * Math.max(...runs.map(({ startMilliseconds }) => startMilliseconds));
  const limit = journal.observedTime + longestStart + 3 * stallTimeout;
  await harness.waitWhile(
    async () => !hasExited() && journal.observedTime < limit && !(hasJoined() && (await listens())),
    service.startTimeout,
  );
  if (hasExited()) await harness.stopSecondInstance();
  journal.markActive();
}
