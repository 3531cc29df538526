import { CannotVerify, type Obstacle } from '../result.js';
import { crashLoopExits } from '../timing.js';
import type { Harness } from './harness.js';
import type { KafkaView } from './kafka-view.js';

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
export async function startService(harness: Harness): Promise<void> {
  const { service, journal } = harness;
  for (const [index, { name }] of service.processes.entries()) {
    harness.first.copy.start(name);
    if (index < service.processes.length - 1) await signOfLife(harness, name);
  }
  const begun = harness.now;
  let consumingSince: number | null = null;
  for (let notReady = await harness.notReady(); notReady; notReady = await harness.notReady()) {
    await harness.pause();
    const now = harness.now;
    const exit = journal.exits.at(-1);
    if (exit && journal.exits.filter(({ process }) => process === exit.process).length >= crashLoopExits)
      throw new CannotVerify({ kind: 'exits', process: exit.process, status: exit.status });
    // With several processes, the one that we wait for may simply be slower.
    if (service.processes.length === 1 && journal.kafka.fetchedTopics().length > 0) consumingSince ??= now;
    const isHopeless = harness.subscriptions.topics.length === 0 && now - (consumingSince ?? now) > benefitOfDoubt;
    if (!isHopeless && now - begun <= service.startTimeout) continue;
    if (isHopeless || !(await isBusy(harness))) {
      if (await harness.notReady()) throw new CannotVerify(obstacleOf(harness, notReady));
    } else if (now - begun > mostTimeouts * service.startTimeout)
      throw new CannotVerify({ kind: 'still-starting', milliseconds: mostTimeouts * service.startTimeout });
  }
}

/** No record has left the service, or a consumer has got none. Another process may send some of its own, such as an audit. */
export function mayLackRelay(kafka: Pick<KafkaView, 'records' | 'fetchedTopics' | 'recordsIn'>): boolean {
  const isEmpty = (topic: string) => kafka.recordsIn(topic).every((count) => count === 0);
  return kafka.records.length === 0 || kafka.fetchedTopics().some(isEmpty);
}

/** Nothing tells the first clean run that a relay is yet to read its slot, apart from a process that is still busy. */
export async function awaitRelay(harness: Harness): Promise<void> {
  const end = harness.now + harness.service.startTimeout;
  const isMissing = async () => harness.journal.slots.sources().length === 0;
  while (harness.now < end && (await isBusy(harness, isMissing)) && (await isMissing()));
}

/** A JVM that loads its classes uses the processor, and one that waits for a wrong address hardly does. */
async function isBusy(harness: Harness, waits = async () => (await harness.notReady()) !== null): Promise<boolean> {
  const { copy } = harness.first;
  const before = copy.processorTime();
  await harness.waitWhile(waits, busy.window);
  return copy.processorTime() - before > busy.share * busy.window;
}

async function signOfLife(harness: Harness, process: string): Promise<void> {
  const { journal } = harness;
  const [begun, logins, exits, topics] = [
    harness.now,
    journal.logins,
    journal.exits.length,
    journal.kafka.fetchedTopics(),
  ];
  let loggedInAt: number | null = null;
  while (journal.exits.length === exits && journal.kafka.fetchedTopics().length === topics.length) {
    const now = harness.now;
    if (journal.logins > logins) loggedInAt ??= now;
    const isSettled = loggedInAt !== null && now - Math.max(loggedInAt, journal.newStatementAt) > settledMilliseconds;
    if (isSettled || now - begun > (loggedInAt === null ? benefitOfDoubt : harness.service.startTimeout)) return;
    if (await harness.isListening(process)) return;
    await harness.pause();
  }
}

function obstacleOf(
  { journal, first }: Harness,
  { what, name }: NonNullable<Awaited<ReturnType<Harness['notReady']>>>,
): Obstacle {
  const exit = journal.exits.at(-1);
  if (what === 'process' && exit) return { kind: 'exits', process: exit.process, status: exit.status };
  if (what === 'login') return { kind: 'no-postgres', ...(name !== '' && { database: name }) };
  if (what === 'slot') return { kind: 'slot-not-read', source: name };
  if (what === 'listener') return { kind: 'not-listening', process: name, port: first.copy.portOf(name) };
  if (what !== 'topic' || journal.kafkaRequests === 0) return { kind: 'no-kafka' };
  return { kind: 'topic-not-read', topic: name, reads: journal.kafka.fetchedTopics() };
}
