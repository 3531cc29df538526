import { CannotVerify, type Obstacle } from '../result.js';
import { crashLoopExits } from '../timing.js';
import type { TestBed } from './test-bed.js';

/** A process that has logged in and sends no new statement for this long has finished its migrations. */
const settledMilliseconds = 500;
/** How long a process may show no sign of life before the next one starts anyway, and a working service may lack something. */
const benefitOfDoubt = 10_000;
/** A service that is still busy at its start timeout gets up to so many of them. */
const mostTimeouts = 5;
/** On a loaded machine a busy process gets only a small share of the time. */
const busy = { window: 1500, share: 0.08 };

/**
 * Starts the processes in order, and waits until the service can take input.
 * @throws CannotVerify
 */
export async function startService(bed: TestBed): Promise<void> {
  const { service, journal } = bed;
  for (const [index, { name }] of service.processes.entries()) {
    bed.first.copy.start(name);
    if (index < service.processes.length - 1) await signOfLife(bed, name);
  }
  const begun = bed.now;
  let consumingSince: number | null = null;
  for (let lack = await bed.lack(); lack; lack = await bed.lack()) {
    await bed.pause();
    const now = bed.now;
    const exit = journal.exits.at(-1);
    if (exit && journal.exits.filter(({ process }) => process === exit.process).length >= crashLoopExits)
      throw new CannotVerify({ kind: 'exits', process: exit.process, status: exit.status });
    // With several processes, the one that we wait for may simply be slower.
    if (service.processes.length === 1 && journal.kafka.fetchedTopics().length > 0) consumingSince ??= now;
    const isHopeless = bed.habits.topics.length === 0 && now - (consumingSince ?? now) > benefitOfDoubt;
    if (!isHopeless && now - begun <= service.startTimeout) continue;
    if (isHopeless || !(await isBusy(bed))) {
      if (await bed.lack()) throw new CannotVerify(obstacleOf(bed, lack));
    } else if (now - begun > mostTimeouts * service.startTimeout)
      throw new CannotVerify({ kind: 'still-starting', milliseconds: mostTimeouts * service.startTimeout });
  }
}

/** A JVM that loads its classes uses the processor, and one that waits for a wrong address hardly does. */
async function isBusy(bed: TestBed): Promise<boolean> {
  const { copy } = bed.first;
  const before = copy.processorTime();
  await bed.waitWhile(async () => (await bed.lack()) !== null, busy.window);
  return copy.processorTime() - before > busy.share * busy.window;
}

async function signOfLife(bed: TestBed, process: string): Promise<void> {
  const { journal } = bed;
  const [begun, logins, exits, topics] = [bed.now, journal.logins, journal.exits.length, journal.kafka.fetchedTopics()];
  let loggedInAt: number | null = null;
  while (journal.exits.length === exits && journal.kafka.fetchedTopics().length === topics.length) {
    const now = bed.now;
    if (journal.logins > logins) loggedInAt ??= now;
    const isSettled = loggedInAt !== null && now - Math.max(loggedInAt, journal.newStatementAt) > settledMilliseconds;
    if (isSettled || now - begun > (loggedInAt === null ? benefitOfDoubt : bed.service.startTimeout)) return;
    if (await bed.isListening(process)) return;
    await bed.pause();
  }
}

function obstacleOf(
  { journal, first }: TestBed,
  { what, name }: NonNullable<Awaited<ReturnType<TestBed['lack']>>>,
): Obstacle {
  const exit = journal.exits.at(-1);
  if (what === 'process' && exit) return { kind: 'exits', process: exit.process, status: exit.status };
  if (what === 'login') return { kind: 'no-postgres' };
  if (what === 'listener') return { kind: 'not-listening', process: name, port: first.copy.portOf(name) };
  if (what !== 'topic' || journal.kafkaRequests === 0) return { kind: 'no-kafka' };
  return { kind: 'topic-not-read', topic: name, reads: journal.kafka.fetchedTopics() };
}
