import type { Harness } from '../harness/harness.js';
import { acceptsConnections } from '../harness/http-input.js';
import { requestTargets } from '../model/inputs.js';
import type { InjectionContext } from './faults/injection.js';

/**
 * Starts a second instance. With `is-in`, waits until it listens and has joined its groups. With `has-asked`, waits
 * only for its join request. An instance that exits is removed.
 */
export async function addSecondInstance(
  context: Pick<InjectionContext, 'harness' | 'baseline' | 'limits'>,
  until: 'is-in' | 'has-asked',
) {
  const { harness } = context;
  const { subscriptions } = context.baseline;
  const { servers, journal, service } = harness;
  const { members } = servers;
  await harness.instances.startSecond(false);
  const hasJoined = () =>
    until === 'has-asked'
      ? servers.members > members
      : servers.members >= 2 * members && subscriptions.readers.every(({ group }) => journal.kafka.isStable(group));
  const listens = async () => {
    for (const name of until === 'is-in' ? requestTargets(service) : [])
      if (harness.second && !(await acceptsConnections(harness.second.instance, name))) return false;
    return true;
  };
  await awaitSecondInstance(context, async () => hasJoined() && (await listens()));
}

/** Waits for the instance that was just started, and records how the wait ended. Returns whether it joined. */
export async function awaitSecondInstance(
  { harness, baseline, limits }: Pick<InjectionContext, 'harness' | 'baseline' | 'limits'>,
  hasJoined: () => Promise<boolean>,
): Promise<boolean> {
  const { journal } = harness;
  const startedAt = harness.now;
  const exits = journal.exits.length;
  const hasExited = () => journal.exits.length > exits;
  const startTime = 2 * Math.max(...baseline.runs.map(({ startMilliseconds }) => startMilliseconds));
  const end = await harness.waitWhile(async () => !hasExited() && !(await hasJoined()), startTime + limits.evidence);
  const hasJoinedGroup = end === 'event' && !hasExited();
  journal.observations.secondInstance = hasJoinedGroup ? 'joined' : await explainAbsence(harness, startedAt);
  if (hasExited()) await harness.instances.stopSecond();
  journal.markActive();
  return hasJoinedGroup;
}

async function explainAbsence({ second, journal, servers }: Harness, startedAt: number) {
  const log = second?.instance.log(Number.POSITIVE_INFINITY) ?? [];
  if (log.some((line) => /EADDRINUSE|already in use/i.test(line))) return 'port-taken';
  const shapes = [...journal.statements].flatMap(([shape, { last }]) => (last > startedAt ? shape.toLowerCase() : []));
  const hasCalled = (name: string) => shapes.some((shape) => shape.includes(`${name}(`));
  // A migration also takes an advisory lock, but releases it.
  const isRefused = hasCalled('pg_try_advisory_lock') && !hasCalled('pg_advisory_unlock');
  return isRefused || (await servers.database?.hasBlockedSession()) ? 'standby' : 'absent';
}
