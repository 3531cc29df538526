import { assertDefined } from '../../common/base/assert.ts';
import { createWordFilter, hasPhrase } from '../../servers/postgres/sql/phrases.ts';
import type { StateChecker } from '../compare/state-checker.ts';
import { Harness } from '../harness/harness.ts';
import type { SharedResources } from '../harness/servers.ts';
import { awaitRelay, mayLackRelay, requireLazyLogin, startService } from '../harness/start-service.ts';
import type { Subscriptions } from '../harness/subscriptions.ts';
import {
  type BaselineRun,
  beforeFirstInput,
  type Checkpoint,
  extractCommits,
  isSameSubscription,
} from '../model/checkpoint.ts';
import { stepsSince } from '../model/input-steps.ts';
import { CannotVerify } from '../model/setup-error.ts';
import { toSideEffect } from '../model/side-effect.ts';
import type { Column, Shift, State } from '../model/state.ts';
import { retryLoopErrors, timing } from '../model/timing.ts';
import { findUnhandledRecord } from './baseline-checks.ts';
import { checkExpectations } from './expectations.ts';
import { guessTopics, MissingTopics, mentionsUnknownTopic, UnnamedTopic } from './missing-topics.ts';
import { requireRepublishingToEnd } from './republishing.ts';
import { tablesWritten, waitForCheckpoint, watchTail } from './wait-until-idle.ts';

export interface BaselineRunOptions {
  readonly checker: StateChecker;
  readonly subscriptions: Subscriptions;
  /**
   * The idle time after which an input counts as handled. It is extended if the service turns out to poll less often.
   */
  readonly quietTime: number;
  /** The minimum quiet time for the first input, and for the second input if the first changes nothing. */
  readonly coldQuietTime: number;
  /** How long to watch the idle service before the first input. */
  readonly idleWatchTime: number;
  /** How long to keep observing the service after the last input. */
  readonly tailTime: number;
  /**
   * Set for the second baseline run, which delays its input and ends with a restart to detect writes made at startup.
   */
  readonly isSecondRun: boolean;
  /** Whether to start sequences and offsets at higher values, which reveals the values derived from them. */
  readonly isShifted: boolean;
  onInput(index: number): void;
}

/** The first offset in a shifted run. No multiple of it is close to the amount by which a sequence is shifted. */
const shiftedOffset = 37;

/** Runs the inputs without faults, and records a checkpoint each time the service becomes idle. */
export function runBaseline(resources: SharedResources, options: BaselineRunOptions): Promise<BaselineRun> {
  const firstOffset = options.isShifted ? shiftedOffset : 0;
  const checkpoints: Checkpoint[] = [];
  const use = async (harness: Harness) => {
    const run = await runInputs(harness, options, checkpoints).catch(async (error: unknown) => {
      await requireTopics(harness, checkpoints, { hasFailed: error instanceof CannotVerify });
      throw error;
    });
    await requireTopics(harness, checkpoints, { hasFailed: false });
    harness.first.instance.files?.savePythonCaches();
    return run;
  };
  const runResources = { ...resources, firstOffset, isBaseline: true } as const;
  return Harness.with(runResources, options.checker, options.subscriptions, use, reportOutsideCalls);
}

/** Only a baseline run does this, because a fault also causes refused connections. */
async function reportOutsideCalls({ instances, resources }: Harness): Promise<void> {
  const calls = await instances.all[0]?.instance.readOutsideCalls();
  if (calls) resources.onOutsideCalls?.(calls);
}

/**
 * A missing topic may be the real cause of any setup error, or of a run that lacks some of the service's work.
 * @throws MissingTopics, UnnamedTopic
 */
async function requireTopics(
  harness: Harness,
  checkpoints: readonly Checkpoint[],
  outcome: { readonly hasFailed: boolean },
): Promise<void> {
  const { kafka } = harness.journal;
  if (harness.resources.signal.aborted) return;
  const missingTopics = kafka.topicRequests
    .findMissing(outcome)
    .filter((topic) => !harness.service.topics.some(({ name }) => name === topic))
    .map((name) => ({ name, partitions: Math.max(1, kafka.partitionCount(name)) }));
  if (missingTopics.length > 0) throw new MissingTopics(missingTopics);
  if (kafka.records.length === 0 && mentionsUnknownTopic(harness.log()) && kafka.listsTopics)
    throw new UnnamedTopic(await guessMissingTopics(harness, checkpoints), harness.log());
}

/** Call it when the service is idle, because the next input's metadata request would look like a retry. */
async function awaitTopicRetries(harness: Harness): Promise<void> {
  const { topicRequests } = harness.journal.kafka;
  if (topicRequests.awaitingRetry.size === 0) return;
  await harness.waitWhile(() => topicRequests.awaitingRetry.size > 0, timing.stall);
  topicRequests.stopWaiting();
}

async function guessMissingTopics(harness: Harness, [first]: readonly Checkpoint[]): Promise<string[]> {
  if (!harness.journal.kafka.listsTopics) return [];
  const { input } = harness.service;
  const guesses = guessTopics(harness.service, first ? [first.state, await harness.state()] : [], harness.log());
  return guesses.filter((name) => !input.some((item) => item.kind === 'send' && item.topic === name));
}

function identifyProcesses({ journal, first }: Harness): void {
  const processByPort = new Map<number, string | undefined>();
  journal.findProcess = (clientPort) => {
    if (!processByPort.has(clientPort)) processByPort.set(clientPort, first.instance.processAt(clientPort));
    return processByPort.get(clientPort);
  };
}

async function runInputs(
  harness: Harness,
  options: BaselineRunOptions,
  checkpoints: Checkpoint[],
): Promise<BaselineRun> {
  const { coldQuietTime, tailTime, isSecondRun, onInput } = options;
  const { journal, resources } = harness;
  // A process that fails at startup is restarted, so a healthy service need not pay for the lookups.
  journal.connections.findProcess = (port) =>
    journal.exits.length > 0 ? harness.first.instance.processAt(port) : undefined;
  const startMilliseconds = await startWithRelay(harness);
  await harness.first.instance.markReady();
  await harness.watchTables();
  if (resources.service.processes.length > 1) identifyProcesses(harness);
  journal.markActive();
  const quietTime = await watchIdle(harness, options, checkpoints);
  if (isSecondRun) await awaitTopicRetries(harness);
  const shift = options.isShifted ? await applyShift(harness) : null;
  const initialSubscriptions = currentSubscriptions(harness);
  const exitsAtStart = journal.exits.length;
  // A topic that is read only at startup, such as a snapshot topic, does not indicate whether the service is ready.
  journal.kafka.recentlyFetched.clear();
  for (const index of resources.service.input.keys()) {
    onInput(index);
    const sentAt = harness.now;
    const response = await sendInputOrFail(harness, index);
    const latency = harness.now - sentAt;
    const isFirstWork = index === 0 || (index === 1 && checkpoints[1]?.sideEffects.length === 0);
    const inputQuietTime = isFirstWork ? Math.max(quietTime, coldQuietTime) : quietTime;
    const previousLags = checkpoints.at(-1)?.lagging ?? [];
    const checkpoint = await waitForCheckpoint(harness, index, {
      quietTime: inputQuietTime,
      isSecondRun,
      previousLags,
      start: checkpoints[0]?.state,
    });
    await requireLazyLogin(harness);
    if (isSecondRun) await awaitTopicRetries(harness);
    checkpoints.push({ ...checkpoint, ...response, milliseconds: latency + checkpoint.milliseconds });
  }
  onInput(resources.service.input.length);
  const tailStart = harness.now;
  const readsSnapshots = [...journal.statementTimes.keys()].some((text) => /snapshot_xmin/i.test(text));
  const longestPause = Math.max(
    isSecondRun ? 0 : await awaitLastRecords(harness, checkpoints),
    await watchTail(harness, tailTime, tablesWrittenByInputs(checkpoints)),
  );
  if (!isSecondRun) await requireRepublishingToEnd(harness, assertDefined(checkpoints[0], 'checkpoint'), quietTime);
  if (resources.service.processes.length > 1 && tailTime > 0 && mayLackRelay(journal.kafka)) await awaitRelay(harness);
  const exit = journal.exits[exitsAtStart];
  if (exit) throw new CannotVerify({ kind: 'exits', process: exit.process, status: exit.status });
  const finalSubscriptions = currentSubscriptions(harness);
  const end = await harness.state();
  const idleEffects = journal.drainSideEffects();
  const baselineRun = {
    checkpoints,
    end,
    commits: journal.timeline.flatMap((event) => (event.kind === 'commit' ? [event.rows] : [])),
    shift,
    startMilliseconds,
    quietTime,
    longestPause,
    readsSnapshots,
    lags: journal.lags(),
    tail: { failures: journal.failures.drain(), from: tailStart, to: harness.now },
    subscriptions: finalSubscriptions,
    hasLateReader:
      finalSubscriptions.topics.some((topic) => !initialSubscriptions.topics.includes(topic)) ||
      finalSubscriptions.readers.length > initialSubscriptions.readers.length ||
      finalSubscriptions.slots.length > initialSubscriptions.slots.length,
    idleWrites: tablesWritten(idleEffects, { minCommits: 2 }),
    idleCommits: extractCommits(idleEffects),
    polled: [...journal.queriedTables(end.tables), ...journal.slots.tables()],
    topicGuesses: await guessMissingTopics(harness, checkpoints),
    recordCounts: new Map(finalSubscriptions.topics.map((topic) => [topic, journal.kafka.recordsIn(topic)])),
    ownTopics: [...journal.kafka.topicRequests.createdByService],
    inspectedTopics: [...journal.kafka.inspectedTopics].sort(),
    topicsWithoutAcks: [...journal.kafka.topicsWithoutAcks].sort(),
    changedFiles: harness.first.instance.files?.listChangedPaths(),
    sessions: harness.servers.proxy?.sessions() ?? 0,
    residentBytes: harness.first.instance.residentBytes(),
    streamsSlot: (harness.servers.proxy?.streams().length ?? 0) > 0,
    log: harness.log(),
    fullLog: harness.first.instance.log(Number.POSITIVE_INFINITY),
    unmetExpectations: isSecondRun ? [] : await checkExpectations(resources.service, end, harness.servers.database),
  };
  return { ...baselineRun, startWrites: isSecondRun ? await findStartupWrites(harness, checkpoints, quietTime) : [] };
}

/**
 * Sends one input, and returns the checkpoint fields that describe its response.
 * @throws CannotVerify
 */
async function sendInputOrFail(
  harness: Harness,
  index: number,
): Promise<Pick<Checkpoint, 'status' | 'hasError' | 'stepsBeforeReply' | 'sideEffectsBeforeReply'>> {
  const reply = await harness.sendInput(index);
  if (!reply) return { status: null };
  const isServerError = reply.status === null || reply.status >= 500;
  const hasFailed = reply.isCommand ? reply.status !== 0 : isServerError;
  if (hasFailed) await requireLazyLogin(harness);
  if (hasFailed)
    throw new CannotVerify({ kind: reply.isCommand ? 'command-failed' : 'request-failed', input: index, ...reply });
  const unsavedPart = harness.client.findUnsavedPart(assertDefined(harness.service.input[index], 'input'));
  if (unsavedPart) throw new CannotVerify({ kind: 'not-saved', input: index, from: unsavedPart.from, ...reply });
  const sideEffectsBeforeReply = countSideEffectsBeforeReply(harness.journal);
  if (reply.isCommand)
    return {
      status: null,
      sideEffectsBeforeReply,
      stepsBeforeReply: stepsSince(harness.journal.timeline, index).steps,
    };
  return {
    status: reply.status,
    sideEffectsBeforeReply,
    ...(reply.hasError && { hasError: true }),
  };
}

/** The service may have gone on working since it replied. */
function countSideEffectsBeforeReply({ timeline, sideEffectCount }: Harness['journal']): number {
  const sinceReply = timeline.slice(timeline.findLastIndex(({ kind }) => kind === 'response'));
  return Math.max(0, sideEffectCount - sinceReply.filter(toSideEffect).length);
}

const mentionsPublication = createWordFilter('publication');
const createsPublication = (sql: string) => mentionsPublication(sql) && hasPhrase(sql, 'create publication');

/**
 * Starts the service and returns the startup time. If the setup creates a publication, also waits for a relay to
 * connect.
 */
async function startWithRelay(harness: Harness): Promise<number> {
  const { setup, elsewhere } = harness.service;
  const startedAt = harness.now;
  await startService(harness, { detectsLazyLogin: true });
  const readyAt = harness.now;
  const files = setup.flatMap((step) => (step.kind === 'sql' && !elsewhere.relay ? step.files : []));
  if (files.some(({ text }) => createsPublication(text))) await awaitRelay(harness);
  return (harness.journal.slots.sources().length > 0 ? harness.now : readyAt) - startedAt;
}

/** Records the first checkpoint. Returns the quiet time, extended to cover any polling interval seen meanwhile. */
async function watchIdle(
  harness: Harness,
  { quietTime, idleWatchTime, isSecondRun }: BaselineRunOptions,
  checkpoints: Checkpoint[],
) {
  const { journal } = harness;
  // Pauses between migration statements must not be mistaken for a polling interval.
  journal.statementTimes.clear();
  const startQuietTime = Math.max(quietTime, idleWatchTime) + (isSecondRun ? timing.secondRunDelay : 0);
  const start = await waitForCheckpoint(harness, beforeFirstInput, { quietTime: startQuietTime, isSecondRun });
  checkpoints.push(start);
  const pauses = journal.statementTimesFor(start.state.tables).map(({ longestPause }) => longestPause);
  const [firstQuietTime, secondQuietTime] = timing.firstQuietTimes;
  const secondRunMargin = isSecondRun ? secondQuietTime - firstQuietTime : 0;
  return Math.max(quietTime, quietTimeFor(Math.max(0, ...pauses)) + secondRunMargin);
}

/** A pause may be this many times longer in the next run. */
export const jitterFactor = 1.25;
const jitterMilliseconds = 200;

/** Returns a quiet time that exceeds the pause, with a margin for jitter. */
export const quietTimeFor = (pause: number): number => Math.round(jitterFactor * pause) + jitterMilliseconds;

/** How many more values of a shared sequence the periodic jobs may take in one run than in the other. */
const maxSequenceDrift = 100;

async function applyShift(harness: Harness): Promise<Shift> {
  const { servers, resources } = harness;
  const sequences = (await servers.database?.shiftSequences()) ?? [];
  const { tables } = await harness.state();
  const sharedTables = tables.filter(({ name }) => resources.periodicRules?.some(({ table }) => table === name));
  const allowDrift = (sequence: Shift['sequences'][number]) => {
    const usesSequence = (column: Column) => column.sequence === sequence.name;
    const table = sharedTables.find(({ columns }) => columns.some(usesSequence));
    if (!table) return sequence;
    const seedIds = table.rows.map((row) => Number(row[table.columns.findIndex(usesSequence)]) || 0);
    const drifts = Array.from({ length: 2 * maxSequenceDrift + 1 }, (_, index) => index - maxSequenceDrift);
    const steps = sequence.steps.flatMap((step) => drifts.map((drift) => step + drift));
    return { ...sequence, last: BigInt(Math.max(0, ...seedIds)), steps };
  };
  return { offsets: shiftedOffset, sequences: sequences.map(allowDrift) };
}

/**
 * Waits up to the recovery timeout for a record that is uncommitted and has had no effect. Returns the delay after
 * which the service handled it.
 * @throws CannotVerify if the record remains unhandled.
 */
async function awaitLastRecords(harness: Harness, checkpoints: readonly Checkpoint[]): Promise<number> {
  const { journal, service } = harness;
  const unhandled = findUnhandledRecord(checkpoints, service);
  const hasSideEffects = checkpoints.slice(1).some(({ sideEffects }) => sideEffects.length > 0);
  if (!unhandled || !hasSideEffects) return 0;
  const { lag, input } = unhandled;
  // A group that stores its offsets outside Kafka may have handled the record and found nothing to do.
  if (!lag.hasCommitted && lag.isFetched && journal.sqlErrors < retryLoopErrors) return 0;
  const lastActiveAt = journal.activeAt;
  const fingerprint = harness.checker.fingerprint(await harness.state());
  const hasChanged = async () => harness.checker.fingerprint(await harness.state()) !== fingerprint;
  const isBehind = () => journal.kafka.lags().some((otherLag) => isSameSubscription(otherLag, lag));
  await harness.waitWhile(async () => isBehind() && !(await hasChanged()), service.recoveryTimeout);
  if (await hasChanged()) return harness.now - lastActiveAt;
  if (!isBehind()) return 0;
  throw new CannotVerify({ kind: 'unhandled', input, group: lag.group, topic: lag.topic });
}

/**
 * Restarts the service and returns the tables that it writes at startup. A change after a restart could also be
 * duplicated work, so a table counts only if it already had rows after the first startup.
 */
async function findStartupWrites(
  harness: Harness,
  checkpoints: readonly Checkpoint[],
  quietTime: number,
): Promise<string[]> {
  const { journal, service } = harness;
  const writtenByInput = tablesWrittenByInputs(checkpoints);
  const candidates = (checkpoints[0]?.state.tables ?? []).filter(
    ({ name, rows }) => rows.length > 0 && !writtenByInput.includes(name),
  );
  if (candidates.length === 0 || journal.lags().length > 0) return [];
  const before = await harness.state();
  await harness.instances.restart('stopped');
  await harness.waitWhile(
    async () => (await harness.readinessProblem()) !== null && !harness.detectCrashLoop(),
    service.startTimeout,
  );
  await harness.pause(Math.min(quietTime, timing.reread));
  const changedTableNames = changedTables(harness.checker, before, await harness.state());
  return candidates.map(({ name }) => name).filter((name) => changedTableNames.includes(name));
}

function tablesWrittenByInputs(checkpoints: readonly Checkpoint[]): string[] {
  const sideEffects = checkpoints.slice(1).flatMap((checkpoint) => checkpoint.sideEffects);
  return tablesWritten(sideEffects);
}

export function changedTables(checker: StateChecker, before: State, after: State): string[] {
  return [...new Set(checker.compare(before, after).flatMap(({ sink }) => (sink.kind === 'table' ? sink.name : [])))];
}

function currentSubscriptions({ journal: { kafka, slots } }: Harness): Subscriptions {
  const topics = kafka.fetchedTopics().filter((topic) => kafka.recentlyFetched.has(topic));
  return { readers: kafka.readers().filter(({ group }) => kafka.isStable(group)), topics, slots: slots.sources() };
}
