import { mayAssumeLazyLogin } from '../launch/data-risks.ts';
import { CannotVerify, type SetupError } from '../model/setup-error.ts';
import { crashLoopExits } from '../model/timing.ts';
import type { Harness } from './harness.ts';
import type { KafkaView } from './kafka-view.ts';
import { findMissingReceiver, type ReadinessProblem } from './readiness.ts';

/** A process is assumed to have finished its migrations if it logs in and then sends no new statement for this long. */
const settledMilliseconds = 500;
/**
 * How long to wait for any activity from a process before starting the next one. Also how long a service that is
 * already consuming may take to become ready.
 */
const startupGraceMilliseconds = 10_000;
/** A service that is still using the CPU when its start timeout expires gets up to this many timeouts in total. */
const maxStartTimeouts = 5;
/**
 * The CPU usage above which the service counts as busy. It is low, because a loaded machine gives each process little
 * time.
 */
const busyCpuThreshold = { window: 1500, share: 0.08 };

/** A service that waits for input this long without a database login is assumed to connect on first use. */
const lazyLoginMilliseconds = 6000;

/** Thrown when the service is ready except for its database login. */
export class NoLoginYet extends Error {}

/**
 * Call this after an input. A service that still has not logged in may be using a real database, and gets no more.
 * @throws CannotVerify
 */
export async function requireLazyLogin(harness: Harness): Promise<void> {
  if (!harness.resources.assumesLazyLogin) return;
  const waitResult = await harness.waitWhile(() => harness.journal.logins === 0, lazyLoginMilliseconds);
  if (waitResult === 'timeout') throw new CannotVerify({ kind: 'no-postgres' });
}

/**
 * Starts the processes in order, and waits until the service can take input.
 * @throws CannotVerify
 */
export async function startService(harness: Harness, { detectsLazyLogin = false } = {}): Promise<void> {
  const { service, journal } = harness;
  for (const [index, { name }] of service.processes.entries()) {
    harness.first.instance.start(name);
    if (index < service.processes.length - 1) await waitForProcessActivity(harness, name);
  }
  const startedAt = harness.now;
  const observedAtStart = journal.observedTime;
  let consumingSince: number | null = null;
  let mayBeLazy = detectsLazyLogin;
  let receivingSince = startedAt;
  for (let problem = await harness.readinessProblem(); problem; problem = await harness.readinessProblem()) {
    await harness.pause();
    const now = harness.now;
    const exit = journal.exits.at(-1);
    if (exit && journal.exits.filter(({ process }) => process === exit.process).length >= crashLoopExits)
      throw new CannotVerify({ kind: 'exits', process: exit.process, status: exit.status });
    if (!mayBeLazy || problem.what !== 'login' || (await findMissingReceiver(harness))) receivingSince = now;
    if (now - receivingSince > lazyLoginMilliseconds && !(await isBusy(harness)) && journal.logins === 0) {
      mayBeLazy = await mayAssumeLazyLogin(service);
      if (mayBeLazy) throw new NoLoginYet();
    }
    // With several processes, the one that we wait for may simply be slower.
    if (service.processes.length === 1 && journal.kafka.fetchedTopics().length > 0) consumingSince ??= now;
    const consumingFor = now - (consumingSince ?? now);
    const shouldGiveUp = harness.subscriptions.topics.length === 0 && consumingFor > startupGraceMilliseconds;
    if (!shouldGiveUp && now - startedAt <= service.startTimeout) continue;
    if (shouldGiveUp || !(await isStarting(harness))) {
      if (await harness.readinessProblem()) throw new CannotVerify(toSetupError(harness, problem));
    } else if (journal.observedTime - observedAtStart > maxStartTimeouts * service.startTimeout)
      throw new CannotVerify({ kind: 'still-starting', milliseconds: maxStartTimeouts * service.startTimeout });
  }
}

/**
 * Whether a relay may not have started yet: the service produced nothing, or a consumed topic is empty. The second
 * check is needed because another process may produce unrelated records, such as audit events.
 */
export function mayLackRelay(kafka: Pick<KafkaView, 'records' | 'fetchedTopics' | 'recordsIn'>): boolean {
  const isEmpty = (topic: string) => kafka.recordsIn(topic).every((count) => count === 0);
  return kafka.records.length === 0 || kafka.fetchedTopics().some(isEmpty);
}

/**
 * Waits until a replication slot is read or the service stops using the CPU. In the first baseline run, CPU use is the
 * only sign that a relay is still starting.
 */
export async function awaitRelay(harness: Harness): Promise<void> {
  const deadline = harness.now + harness.service.startTimeout;
  const lacksSlotReader = async () => harness.journal.slots.sources().length === 0;
  while (harness.now < deadline) {
    const isStillStarting = (await isBusy(harness, lacksSlotReader)) && (await lacksSlotReader());
    if (!isStillStarting) return;
  }
}

/**
 * Whether the service is using the CPU. This distinguishes a JVM that is loading classes from one that is waiting on a
 * wrong address.
 */
async function isBusy(
  harness: Harness,
  shouldKeepWaiting = async () => (await harness.readinessProblem()) !== null,
): Promise<boolean> {
  const { instance } = harness.first;
  const before = instance.processorTime();
  await harness.waitWhile(shouldKeepWaiting, busyCpuThreshold.window);
  return instance.processorTime() - before > busyCpuThreshold.share * busyCpuThreshold.window;
}

/** On a loaded machine, a starting service uses little CPU time, because it waits for the CPU or for our replies. */
async function isStarting(harness: Harness): Promise<boolean> {
  let polls = 0;
  let runnablePolls = 0;
  const usesCpu = await isBusy(harness, async () => {
    polls++;
    if (harness.first.instance.isRunnable()) runnablePolls++;
    return (await harness.readinessProblem()) !== null;
  });
  return usesCpu || runnablePolls > polls / 2 || harness.journal.newRequests.idleFor < busyCpuThreshold.window;
}

async function waitForProcessActivity(harness: Harness, process: string): Promise<void> {
  const { journal } = harness;
  const startedAt = harness.now;
  const loginsBefore = journal.logins;
  const exitsBefore = journal.exits.length;
  const topicsBefore = journal.kafka.fetchedTopics();
  let loggedInAt: number | null = null;
  while (journal.exits.length === exitsBefore && journal.kafka.fetchedTopics().length === topicsBefore.length) {
    const now = harness.now;
    if (journal.logins > loginsBefore) loggedInAt ??= now;
    const isSettled = loggedInAt !== null && now - Math.max(loggedInAt, journal.newStatementAt) > settledMilliseconds;
    const timeout = loggedInAt === null ? startupGraceMilliseconds : harness.service.startTimeout;
    if (isSettled || now - startedAt > timeout) return;
    if (await harness.instances.isListening(process)) return;
    await harness.pause();
  }
}

function toSetupError({ journal, first }: Harness, { what, name }: ReadinessProblem): SetupError {
  const exit = journal.exits.at(-1);
  if (what === 'process' && exit) return { kind: 'exits', process: exit.process, status: exit.status };
  // A consumer that cannot start may also keep its process from connecting to the database.
  const isWaitingForConsumer = what !== 'listener' && what !== 'slot' && journal.kafka.fetchedTopics().length === 0;
  if (journal.rejectedRead && isWaitingForConsumer) return { kind: 'refused', ...journal.rejectedRead };
  if (what === 'login') return { kind: 'no-postgres', ...(name !== '' && { database: name }) };
  if (what === 'slot') return { kind: 'slot-not-read', source: name };
  if (what === 'listener') return { kind: 'not-listening', process: name, port: first.instance.portOf(name) };
  if (what !== 'topic' || journal.kafkaRequests === 0) return { kind: 'no-kafka' };
  const reader = journal.kafka.readers().find(({ topic }) => topic === name);
  if (reader && !journal.kafka.recentlyFetched.has(name))
    return { kind: 'never-fetches', ...reader, hasListedOffsets: journal.kafka.inspectedTopics.has(name) };
  return { kind: 'topic-not-read', topic: name, reads: journal.kafka.fetchedTopics() };
}
