import type { Reader } from './bed/kafka-view.js';
import type { Ground } from './bed/servers.js';
import { startService } from './bed/start-service.js';
import { type Habits, TestBed } from './bed/test-bed.js';
import type { Judge } from './judge/judge.js';
import { CannotVerify, type Change } from './result.js';
import type { State } from './state.js';
import { timing } from './timing.js';

/** The service at rest: before the first input, or after one. */
export interface Checkpoint {
  readonly state: State;
  readonly changes: readonly { readonly change: Change; readonly followsFetch: boolean }[];
  /** Of the response, if the input is a request. */
  readonly status: number | null;
  /** From the input to its last progress. */
  readonly milliseconds: number;
  /** The longest silence that further progress has followed, apart from a wait for an offset commit. */
  readonly longestPause: number;
  /** The readers that have left records uncommitted even without a fault. */
  readonly lagging: readonly Reader[];
}

export interface CleanPlay {
  readonly checkpoints: readonly Checkpoint[];
  readonly habits: Habits;
  /** Whether a consumer has come only after the first input, which it may have missed. */
  readonly hasLateReader: boolean;
  /** The longest silence that a change or a poll has followed, as far as the tail has shown. */
  readonly longestPause: number;
  /** The tables that the idle service keeps writing. */
  readonly idleWrites: readonly string[];
  /** The tables that each start of the service writes, and no input does. */
  readonly startWrites: readonly string[];
  /** By topic and partition. */
  readonly recordCounts: ReadonlyMap<string, readonly number[]>;
  readonly sessions: number;
  /** The last lines of the service's output. */
  readonly log: readonly string[];
}

/** The service keeps changing these tables without any input. */
export class Restless extends Error {
  constructor(readonly tables: readonly string[]) {
    super('restless tables');
  }
}

/** The service needs these topics, and its client does not create a topic at its first use. */
export class MissingTopics extends Error {
  constructor(readonly topics: readonly string[]) {
    super('missing topics');
  }
}

export interface CleanOptions {
  readonly judge: Judge;
  readonly habits: Habits;
  /** The silence after which an input counts as handled. */
  readonly pace: number;
  /** The same for the first input. */
  readonly coldPace: number;
  /** How long to go on watching after the last input. */
  readonly tail: number;
  /** Whether to restart the service at the end, to see what a start writes. */
  readonly restarts: boolean;
  onInput(index: number): void;
}

/** Plays the input without faults, and notes the state whenever the service has come to rest. */
export function playClean(ground: Ground, options: CleanOptions): Promise<CleanPlay> {
  return TestBed.with(ground, options.judge, options.habits, (bed) =>
    playInputs(bed, options).finally(() => {
      const isNew = (topic: string) => !ground.service.topics.some(({ name }) => name === topic);
      const missing = bed.journal.kafka.missingTopics().filter(isNew);
      // This may be the cause of any obstacle, or of a run in which the relay has done nothing.
      if (missing.length > 0 && !ground.signal.aborted) throw new MissingTopics(missing);
    }),
  );
}

async function playInputs(bed: TestBed, options: CleanOptions): Promise<CleanPlay> {
  const { pace, coldPace, tail, restarts, onInput } = options;
  const { journal, ground } = bed;
  await startService(bed);
  await bed.watchTables();
  journal.active();
  const checkpoints = [await comeToRest(bed, -1, pace, [])];
  const [early, exitsAtStart] = [habitsOf(bed), journal.exits.length];
  for (const index of ground.service.input.keys()) {
    onInput(index);
    const response = await bed.feed(index);
    if (response && (response.status === null || response.status >= 500))
      throw new CannotVerify({ kind: 'request-failed', input: index, ...response });
    const checkpoint = await comeToRest(bed, index, index === 0 ? coldPace : pace, checkpoints.at(-1)?.lagging ?? []);
    checkpoints.push({ ...checkpoint, status: response?.status ?? null });
  }
  onInput(ground.service.input.length);
  const longestPause = await watchTail(bed, tail);
  const exit = journal.exits[exitsAtStart];
  if (exit) throw new CannotVerify({ kind: 'exits', process: exit.process, status: exit.status });
  const late = habitsOf(bed);
  const play = {
    checkpoints,
    habits: late,
    hasLateReader: late.topics.length > early.topics.length || late.readers.length > early.readers.length,
    longestPause,
    idleWrites: tablesWritten(journal.takeChanges(), 2),
    recordCounts: new Map(late.topics.map((topic) => [topic, journal.kafka.recordsIn(topic)])),
    sessions: bed.servers.proxy?.sessions() ?? 0,
    log: bed.log(),
  };
  return { ...play, startWrites: restarts ? await tablesOfStart(bed, checkpoints, pace) : [] };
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
  return { readers: kafka.readers().filter(({ group }) => kafka.isStable(group)), topics: kafka.fetchedTopics() };
}

/** Waits for silence. A consumer that has not committed gets longer, unless it did not commit before either. */
async function comeToRest(bed: TestBed, input: number, pace: number, lagging: readonly Reader[]): Promise<Checkpoint> {
  const { journal, service } = bed;
  const begun = performance.now();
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
      return { state, changes: journal.takeChanges(), status: null, milliseconds, longestPause, lagging: lags };
    }
    // On a busy machine the silence itself may outlast the limit.
    if ((isSilent ? performance.now() : journal.activeAt) - begun > limit + (awaitsCommit ? service.startTimeout : 0)) {
      const tables = input < 0 ? tablesWritten(journal.takeChanges(), 3) : [];
      if (tables.length > 0) throw new Restless(tables);
      throw new CannotVerify({ kind: 'never-quiet', input, differences: bed.judge.compare(previous, state) });
    }
    if (performance.now() - begun < limit / 2) previous = state;
    await bed.pause();
  }
}

export function isSameReader(one: Reader, other: Reader): boolean {
  return one.group === other.group && one.topic === other.topic;
}

async function watchTail(bed: TestBed, tail: number): Promise<number> {
  const { journal } = bed;
  const end = performance.now() + tail;
  let [longest, activeAt, state] = [0, journal.activeAt, await bed.state()];
  journal.statements.clear();
  while (performance.now() < end) {
    await bed.pause();
    const next = await bed.state();
    if (next !== state && bed.judge.fingerprint(next) !== bed.judge.fingerprint(state)) {
      [longest, activeAt] = [Math.max(longest, performance.now() - activeAt), performance.now()];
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
