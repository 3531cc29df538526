import { acceptsConnections } from '../bed/http-input.js';
import type { TestBed } from '../bed/test-bed.js';
import type { Reference } from '../reference.js';

/**
 * Starts a second copy beside the first, and waits until it listens and `is-in` its groups, or only `has-asked` to join
 * them. A copy that waits to become the leader does neither, and stays. One that exits is removed.
 */
export async function addSecondCopy(
  bed: TestBed,
  { plays, habits }: Reference,
  stall: number,
  until: 'is-in' | 'has-asked',
) {
  const { servers, journal, service } = bed;
  const [members, exits] = [servers.members, journal.exits.length];
  await bed.startSecondCopy(false);
  const hasExited = () => journal.exits.length > exits;
  const hasJoined = () =>
    until === 'has-asked'
      ? servers.members > members
      : servers.members >= 2 * members && habits.readers.every(({ group }) => journal.kafka.isStable(group));
  const listens = async () => {
    for (const input of until === 'is-in' ? service.input : [])
      if (input.kind === 'http' && bed.second && !(await acceptsConnections(bed.second.copy, input.to))) return false;
    return true;
  };
  const longestStart = 2 * Math.max(...plays.map(({ startMilliseconds }) => startMilliseconds));
  const limit = journal.watched + longestStart + 3 * stall;
  await bed.waitWhile(
    async () => !hasExited() && journal.watched < limit && !(hasJoined() && (await listens())),
    service.startTimeout,
  );
  if (hasExited()) await bed.stopSecondCopy();
  journal.active();
}
