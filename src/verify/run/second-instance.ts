import type { Harness } from '../harness/harness.ts';
import { acceptsConnections } from '../harness/http-input.ts';
import { requestTargets } from '../model/inputs.ts';
import type { InjectionContext } from './faults/injection.ts';

/**
 * Starts a second instance. With `ready`, waits until it listens and has joined its groups. With `joining`, waits
 * only for its join request. An instance that exits is removed.
 */
export async function addSecondInstance(
  context: Pick<InjectionContext, 'harness' | 'baseline' | 'limits'>,
  until: 'ready' | 'joining',
) {
  const { harness } = context;
  const { subscriptions } = context.baseline;
  const { servers, journal, service } = harness;
  const { memberCount: membersBefore } = servers;
  await harness.instances.startSecond({ takesOver: false });
  const hasJoined = () => {
    if (until === 'joining') return servers.memberCount > membersBefore;
    const hasAllMembers = servers.memberCount >= 2 * membersBefore;
    return hasAllMembers && subscriptions.readers.every(({ group }) => journal.kafka.isStable(group));
  };
  const isListening = async () => {
    if (until !== 'ready') return true;
    for (const name of requestTargets(service))
      if (harness.second && !(await acceptsConnections(harness.second.instance, name))) return false;
    return true;
  };
  await awaitSecondInstance(context, async () => hasJoined() && (await isListening()));
}

/** Waits for the instance that was just started, and records how the wait ended. Returns whether it joined. */
export async function awaitSecondInstance(
  { harness, baseline, limits }: Pick<InjectionContext, 'harness' | 'baseline' | 'limits'>,
  hasJoined: () => Promise<boolean>,
): Promise<boolean> {
  const { journal } = harness;
  const startedAt = harness.now;
  const exitsBefore = journal.exits.length;
  const hasExited = () => journal.exits.length > exitsBefore;
  const startTime = 2 * Math.max(...baseline.runs.map(({ startMilliseconds }) => startMilliseconds));
  const waitResult = await harness.waitWhile(
    async () => !hasExited() && !(await hasJoined()),
    startTime + limits.evidenceTimeout,
  );
  const hasJoinedGroup = waitResult === 'event' && !hasExited();
  journal.observations.secondInstance = hasJoinedGroup ? 'joined' : await explainAbsence(harness, startedAt);
  if (hasExited()) await harness.instances.stopSecond();
  journal.markActive();
  return hasJoinedGroup;
}

async function explainAbsence({ second, journal, servers }: Harness, startedAt: number) {
  const log = second?.instance.log(Number.POSITIVE_INFINITY) ?? [];
  if (log.some((line) => /EADDRINUSE|already in use/i.test(line))) return 'port-taken';
  const shapes = [...journal.statementTimes].flatMap(([shape, { lastRunAt }]) =>
    lastRunAt > startedAt ? shape.toLowerCase() : [],
  );
  const hasCalled = (name: string) => shapes.some((shape) => shape.includes(`${name}(`));
  // A migration also takes an advisory lock, but releases it.
  const isRefused = hasCalled('pg_try_advisory_lock') && !hasCalled('pg_advisory_unlock');
  return isRefused || (await servers.database?.hasBlockedSession()) ? 'standby' : 'absent';
}
