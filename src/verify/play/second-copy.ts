import type { Harness } from '../harness/harness.js';
import { acceptsConnections } from '../harness/http-input.js';
import { receiversOf } from '../inputs.js';
import type { Reference } from '../reference.js';

/**
 * Starts a second instance. With `is-in`, waits until it listens and has joined its groups. With `has-asked`, waits
 * only for its join request. A standby that waits for leadership does neither and is left running. An instance that
 * exits is removed.
 */
export async function addSecondCopy(
  harness: Harness,
  { plays, subscriptions }: Reference,
  stall: number,
  until: 'is-in' | 'has-asked',
) {
  const { servers, journal, service } = harness;
  const [members, exits] = [servers.members, journal.exits.length];
  await harness.startSecondCopy(false);
  const hasExited = () => journal.exits.length > exits;
  const hasJoined = () =>
    until === 'has-asked'
      ? servers.members > members
      : servers.members >= 2 * members && subscriptions.readers.every(({ group }) => journal.kafka.isStable(group));
  const listens = async () => {
    for (const name of until === 'is-in' ? receiversOf(service) : [])
      if (harness.second && !(await acceptsConnections(harness.second.copy, name))) return false;
    return true;
  };
  const longestStart = 2 * Math.max(...plays.map(({ startMilliseconds }) => startMilliseconds));
  const limit = journal.watched + longestStart + 3 * stall;
  await harness.waitWhile(
    async () => !hasExited() && journal.watched < limit && !(hasJoined() && (await listens())),
    service.startTimeout,
  );
  if (hasExited()) await harness.stopSecondCopy();
  journal.active();
}
