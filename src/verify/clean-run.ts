import type { RowChange } from '../model/sql.js';
import type { Reader } from './bed/kafka-view.js';
import type { Ground } from './bed/servers.js';
import { startService } from './bed/start-service.js';
import { type Habits, TestBed } from './bed/test-bed.js';
import { type Checkpoint, type CleanPlay, commitsOf, isSameReader } from './checkpoint.js';
import { restlessness, unhandledRecord } from './clean-verdict.js';
import { shiftSequences } from './database/shift-sequences.js';
import type { Judge } from './judge/judge.js';
import { guessTopics, MissingTopics, tellsOfUnknownTopic, UnnamedTopic } from './missing-topics.js';
import { CannotVerify } from './result.js';
import type { Shift, State } from './state.js';
import { repeatedErrors, timing } from './timing.js';

/** The service keeps changing these tables without any input. */
export class Restless extends Error {
  constructor(
    readonly tables: readonly string[],
    readonly commits: readonly (readonly RowChange[])[],
  ) {
    super('restless tables');
  }
}

export interface CleanOptions {
  readonly judge: Judge;
  readonly habits: Habits;
  /** The silence after which an input counts as handled, unless the idle service shows a slower poll. */
  readonly pace: number;
  /** The least one for the first input. */
  readonly coldPace: number;
  /** How long to watch the idle service before the first input. */
  readonly watch: number;
  /** How long to go on watching after the last input. */
  readonly tail: number;
  /** The second run begins its input later, and ends with a restart that shows what a start writes. */
  readonly isSecond: boolean;
  /** Whether its sequences and offsets begin higher, which shows the values that derive from them. */
  readonly shifts: boolean;
  onInput(index: number): void;
}

/** No multiple of it is near a step of a sequence. */
const shiftedOffset = 37;

/** Plays the input without faults, and notes the state whenever the service has come to rest. */
export function playClean(ground: Ground, options: CleanOptions): Promise<CleanPlay> {
  const firstOffset = options.shifts ? shiftedOffset : 0;
  const checkpoints: Checkpoint[] = [];
  return TestBed.with({ ...ground, firstOffset }, options.judge, options.habits, (bed) =>
    playInputs(bed, options, checkpoints).finally(async () => {
      const { kafka } = bed.journal;
      if (ground.signal.aborted) return;
      // This may be the cause of any obstacle, or of a run in which the relay has done nothing.
      const missing = kafka
        .missingTopics()
        .filter((topic) => !ground.service.topics.some(({ name }) => name === topic));
      if (missing.length > 0) throw new MissingTopics(missing);
      if (kafka.records.length === 0 && tellsOfUnknownTopic(bed.log()) && kafka.listsTopics)
        throw new UnnamedTopic(await topicGuesses(bed, checkpoints), bed.log());
    }),
  );
}

async function topicGuesses(bed: TestBed, [first]: readonly Checkpoint[]): Promise<string[]> {
  if (!bed.journal.kafka.listsTopics) return [];
  const { input } = bed.service;
  const guesses = guessTopics(bed.service, first ? [first.state, await bed.state()] : [], bed.log());
  return guesses.filter((name) => !input.some((each) => each.kind === 'send' && each.topic === name));
}

async function playInputs(bed: TestBed, options: CleanOptions, checkpoints: Checkpoint[]): Promise<CleanPlay> {
  const { coldPace, tail, isSecond, onInput } = options;
  const { journal, ground } = bed;
  const begun = bed.now;
  await startService(bed);
  const startMilliseconds = bed.now - begun;
  await bed.watchTables();
  journal.active();
  const pace = await watchIdle(bed, options, checkpoints);
  const shift = options.shifts ? await shiftOf(bed) : null;
  const [early, exitsAtStart] = [habitsOf(bed), journal.exits.length];
  // A topic that only the start reads, such as one of snapshots, does not show whether the service is up.
  journal.kafka.fetchedLately.clear();
  for (const index of ground.service.input.keys()) {
    onInput(index);
    const response = await bed.feed(index);
    if (response && (response.status === null || response.status >= 500))
      throw new CannotVerify({ kind: 'request-failed', input: index, ...response });
    const silence = index === 0 ? Math.max(pace, coldPace) : pace;
    const checkpoint = await comeToRest(bed, index, silence, checkpoints.at(-1)?.lagging ?? []);
    checkpoints.push({ ...checkpoint, status: response?.status ?? null });
  }
  onInput(ground.service.input.length);
  const readsSnapshots = [...journal.statements.keys()].some((text) => /snapshot_xmin/i.test(text));
  const longestPause = Math.max(isSecond ? 0 : await awaitLastRecords(bed, checkpoints), await watchTail(bed, tail));
  const exit = journal.exits[exitsAtStart];
  if (exit) throw new CannotVerify({ kind: 'exits', process: exit.process, status: exit.status });
  const [late, end, idle] = [habitsOf(bed), await bed.state(), journal.takeChanges()];
  const play = {
    ...{ checkpoints, end, shift, startMilliseconds, pace, longestPause, readsSnapshots },
    lags: journal.kafka.lags(),
    habits: late,
    hasLateReader:
      late.topics.some((topic) => !early.topics.includes(topic)) || late.readers.length > early.readers.length,
    idleWrites: tablesWritten(idle, 2),
    idleCommits: commitsOf(idle),
    polled: journal.tablesAsked(end.tables),
    topicGuesses: await topicGuesses(bed, checkpoints),
    recordCounts: new Map(late.topics.map((topic) => [topic, journal.kafka.recordsIn(topic)])),
    withoutAcks: [...journal.kafka.withoutAcks].sort(),
    sessions: bed.servers.proxy?.sessions() ?? 0,
    log: bed.log(),
    wholeLog: bed.first.copy.log(Number.POSITIVE_INFINITY),
  };
  return { ...play, startWrites: isSecond ? await tablesOfStart(bed, checkpoints, pace) : [] };
}

/** Adds the first checkpoint. Returns the pace, which a poll that has shown meanwhile makes slower. */
async function watchIdle(bed: TestBed, { pace, watch, isSecond }: CleanOptions, checkpoints: Checkpoint[]) {
  const { journal } = bed;
  // The pauses of a migration are not those of a poll.
  journal.statements.clear();
  const start = await comeToRest(bed, -1, Math.max(pace, watch) + (isSecond ? timing.secondRunLater : 0), []);
  checkpoints.push(start);
  const pauses = journal.statementsAbout(start.state.tables).map(({ longestPause }) => longestPause);
  const [first, second] = timing.firstPaces;
  return Math.max(pace, paceFor(Math.max(0, ...pauses)) + (isSecond ? second - first : 0));
}

/** The silence that outlasts such a pause, also when that is a little longer the next time. */
export const paceFor = (pause: number): number => Math.round(1.25 * pause) + 200;

async function shiftOf({ servers: { database } }: TestBed): Promise<Shift> {
  return { offsets: shiftedOffset, sequences: database ? await shiftSequences(database.upstream.address) : [] };
}

/**
 * A record that has changed nothing and is uncommitted gets the patience. Returns the pause after which it was handled.
 * @throws CannotVerify if it stays so.
 */
async function awaitLastRecords(bed: TestBed, checkpoints: readonly Checkpoint[]): Promise<number> {
  const { journal, service } = bed;
  const unhandled = unhandledRecord(checkpoints, service);
  const hasWorked = checkpoints.slice(1).some(({ changes }) => changes.length > 0);
  if (!unhandled || !hasWorked) return 0;
  const { lag, input } = unhandled;
  // A group that keeps its offsets elsewhere may have found nothing to do.
  if (!lag.hasCommitted && lag.isFetched && journal.sqlErrors < repeatedErrors) return 0;
  const [since, fingerprint] = [journal.activeAt, bed.judge.fingerprint(await bed.state())];
  const hasChanged = async () => bed.judge.fingerprint(await bed.state()) !== fingerprint;
  const isBehind = () => journal.kafka.lags().some((each) => isSameReader(each, lag));
  await bed.waitWhile(async () => isBehind() && !(await hasChanged()), service.patience);
  if (await hasChanged()) return bed.now - since;
  if (!isBehind()) return 0;
  throw new CannotVerify({ kind: 'unhandled', input, group: lag.group, topic: lag.topic });
}

/** What a restart changes may be work that is done again. It is not if the first start has written there too. */
async function tablesOfStart(bed: TestBed, [first, ...later]: readonly Checkpoint[], pace: number): Promise<string[]> {
  const { journal, service } = bed;
  const ofInput = tablesWritten(
    later.flatMap(({ changes }) => changes),
    1,
  );
  const candidates = (first?.state.tables ?? []).filter(({ name, rows }) => rows.length > 0 && !ofInput.includes(name));
  if (candidates.length === 0 || journal.kafka.lags().length > 0) return [];
  const before = await bed.state();
  await bed.restart('stopped');
  await bed.waitWhile(async () => (await bed.lack()) !== null && !bed.crashLoop(), service.startTimeout);
  await bed.pause(Math.min(pace, timing.reread));
  const changed = changedTables(bed.judge, before, await bed.state());
  return candidates.map(({ name }) => name).filter((name) => changed.includes(name));
}

export function changedTables(judge: Judge, before: State, after: State): string[] {
  return [...new Set(judge.compare(before, after).flatMap(({ place }) => (place.kind === 'table' ? place.name : [])))];
}

function habitsOf({ journal: { kafka } }: TestBed): Habits {
  const topics = kafka.fetchedTopics().filter((topic) => kafka.fetchedLately.has(topic));
  return { readers: kafka.readers().filter(({ group }) => kafka.isStable(group)), topics };
}

/** Waits for silence. A consumer that has not committed gets longer, unless it did not commit before either. */
async function comeToRest(bed: TestBed, input: number, pace: number, lagging: readonly Reader[]): Promise<Checkpoint> {
  const { journal, service } = bed;
  const begun = bed.now;
  const limit = 3 * pace + (input < 0 ? timing.tail : timing.tail + service.patience);
  let previous = await bed.state();
  let [silence, longestPause] = [0, 0];
  for (let state = previous; ; state = await bed.state()) {
    const lags = journal.kafka.lags();
    const awaitsCommit =
      journal.kafka.hasOpenTransaction ||
      lags.some((lag) => !lag.isFetched || !lagging.some((other) => isSameReader(lag, other)));
    const exit = bed.crashLoop();
    if (exit) throw new CannotVerify({ kind: 'exits', process: exit.process, status: exit.status });
    if (journal.idleFor < silence) longestPause = Math.max(longestPause, silence);
    silence = awaitsCommit ? 0 : journal.idleFor;
    const isSilent = journal.idleFor >= (awaitsCommit ? Math.max(pace, timing.tail) : pace);
    if (isSilent && !(await bed.lack())) {
      const milliseconds = Math.max(0, journal.activeAt - begun);
      return {
        state,
        changes: journal.takeChanges(),
        ...journal.takeStatements(),
        status: null,
        milliseconds,
        longestPause,
        lagging: lags,
      };
    }
    // On a busy machine the silence itself may outlast the limit.
    if ((isSilent ? bed.now : journal.activeAt) - begun > limit + (awaitsCommit ? service.startTimeout : 0)) {
      const changes = input < 0 ? journal.takeChanges() : [];
      const tables = tablesWritten(changes, 3);
      if (tables.length > 0) throw new Restless(tables, commitsOf(changes));
      throw restlessness(service, input, bed.judge.compare(previous, state));
    }
    if (bed.now - begun < limit / 2) previous = state;
    await bed.pause();
  }
}

async function watchTail(bed: TestBed, tail: number): Promise<number> {
  const { journal } = bed;
  const end = bed.now + tail;
  let [longest, activeAt, state] = [0, journal.activeAt, await bed.state()];
  journal.statements.clear();
  while (bed.now < end) {
    await bed.pause();
    const next = await bed.state();
    if (next !== state && bed.judge.fingerprint(next) !== bed.judge.fingerprint(state)) {
      [longest, activeAt] = [Math.max(longest, bed.now - activeAt), bed.now];
      // This is late work of the input. Only what follows it is written by an idle service.
      journal.takeChanges();
    }
    state = next;
  }
  return Math.max(longest, ...journal.statementsAbout(state.tables).map(({ longestPause }) => longestPause));
}

function tablesWritten(changes: Checkpoint['changes'], times: number): string[] {
  const tables = changes.flatMap(({ change }) =>
    change.kind === 'commit' ? [...new Set(change.writes.map(({ table }) => table))] : [],
  );
  return [...new Set(tables)].filter((table) => tables.filter((other) => other === table).length >= times);
}
