import { assertDefined } from '../../common/base/assert.ts';
import { learnPeriodicRules, mayHavePeriodicJobs } from '../compare/roles/periodic-jobs.ts';
import { StateChecker, type StateCheckerOptions } from '../compare/state-checker.ts';
import type { SharedResources } from '../harness/servers.ts';
import type { Subscriptions } from '../harness/subscriptions.ts';
import { type BaselineRun, countProducesBeforeCommits, extractCommits, findPausedTopics } from '../model/checkpoint.ts';
import { multiDatabaseNames } from '../model/database-names.ts';
import type { Progress } from '../model/result.ts';
import { CannotVerify } from '../model/setup-error.ts';
import { timing, watchTimes } from '../model/timing.ts';
import type { Service } from '../service-file/service.ts';
import { baselineMismatchError, requireExpectations } from './baseline-checks.ts';
import { type BaselineRunOptions, jitterFactor, quietTimeFor, runBaseline } from './baseline-run.ts';
import { requireProcessedInput } from './failed-inputs.ts';
import { findFailingWork } from './failing-work.ts';
import { findHeartbeatTables } from './heartbeats.ts';
import { type IdleRun, runIdle, withoutStrayStatements } from './idle-run.ts';
import { findInputCommitKeys } from './input-commits.ts';
import { MissingTopics, mentionsUnknownTopic, UnnamedTopic } from './missing-topics.ts';
import { runBoth } from './run-both.ts';
import { BackgroundWritesError } from './wait-until-idle.ts';

/** The expected behavior that schedules are compared with, taken from two fault-free runs that agree. */
export interface Baseline {
  /** The shared resources. Their `service` includes the topics that the baseline runs found missing. */
  readonly resources: SharedResources;
  readonly runs: readonly [BaselineRun, BaselineRun];
  readonly checker: StateChecker;
  readonly subscriptions: Subscriptions;
  /** The idle time after which the service is assumed to have finished its work. */
  readonly quietTime: number;
  readonly idleWrites: readonly string[];
  /** The keys of the commits that only inputs cause. They get faults even if they write nothing but `idleWrites`. */
  readonly inputCommitKeys?: readonly string[];
  /** Whether a run with shifted sequences and offsets matched the unshifted run. */
  readonly mayShift: boolean;
  /** The entries that raise questions even between the baseline runs. Such questions are not caused by a fault. */
  readonly unstableEntries: readonly string[];
}

/** How much longer the second run's quiet time is in a repeated attempt, in milliseconds. */
const secondRunMargin = 600;
/** A service that stops at its first missing topic reveals only one in each attempt. */
const maxTopicAttempts = 8;

const union = <Value>(...lists: (readonly Value[])[]): Value[] => [...new Set(lists.flat())];

/**
 * Returns the pauses that may explain why two runs differ. On a busy machine, the first run may pause for much longer
 * than the second. If it went on working after its last checkpoint, its pause was at least its quiet time.
 */
function findMissedPauses([first, second]: readonly [BaselineRun, BaselineRun], checker: StateChecker): number[] {
  const pauses = second.checkpoints.map(({ longestPause }) => longestPause);
  const lastState = assertDefined(first.checkpoints.at(-1), 'checkpoint').state;
  return checker.compare(lastState, first.end).length > 0 ? [...pauses, first.quietTime] : pauses;
}

/** Makes attempts to record the baseline, and adjusts each attempt using what the previous ones revealed. */
export class BaselineRecorder {
  private resources: SharedResources;
  private readonly isParallel: boolean;
  private readonly onProgress: (progress: Progress) => void;
  private idleRun: IdleRun | null;
  #subscriptions: Subscriptions = { readers: [], topics: [], slots: [] };
  #quietTimes: readonly number[] = timing.firstQuietTimes;
  readonly #fullTailTime: number;
  /** How long each run observes the service after its last input. */
  #tailTimes: { readonly first: number; readonly second: number };
  /**
   * Whether the second run is shifted. Turned off if the runs disagree, because the input may hard-code an id, such as
   * order 1.
   */
  #isShifted = true;
  #observations: Pick<StateCheckerOptions, 'background' | 'idleCommits' | 'polled' | 'shifted'> = {
    background: [],
    idleCommits: [],
    polled: [],
    shifted: null,
  };
  #longestPause = 0;
  #idleWrites: readonly string[] = [];
  #heartbeats: readonly string[] = [];
  #guessedTopics: readonly string[] | null = null;
  /** The missing topics that each attempt revealed. */
  readonly #missingTopics: Service['topics'][] = [];

  constructor(
    resources: SharedResources,
    isParallel: boolean,
    onProgress: (progress: Progress) => void,
    idleRun: IdleRun | null = null,
  ) {
    this.resources = resources;
    this.isParallel = isParallel;
    this.onProgress = onProgress;
    this.idleRun = idleRun;
    if (idleRun) this.#quietTimes = this.#quietTimes.map((time) => time + quietTimeFor(idleRun.longestPause));
    this.#fullTailTime = watchTimes(resources.service).baseline;
    this.#tailTimes = { first: this.#fullTailTime, second: 0 };
  }

  /** Performs both runs. Returns null if the attempt must be repeated with adjusted settings. */
  async run(): Promise<[BaselineRun, BaselineRun] | null> {
    this.onProgress({ phase: 'starting' });
    const [quietTime = 0, secondQuietTime = 0] = this.#quietTimes;
    const { first: tailTime, second: secondTail } = this.#tailTimes;
    const isShifted = this.#isShifted;
    const coldQuietTime = Math.max(secondQuietTime, Math.min(timing.coldQuietTime, this.#fullTailTime / 2));
    const idleWatchTime = Math.min(timing.idleWatch, tailTime / 2);
    const inputCount = this.resources.service.input.length;
    const onInput = (input: number) => this.onProgress({ phase: 'clean-run', input, inputs: inputCount });
    const runWith =
      (options: Omit<BaselineRunOptions, 'checker' | 'subscriptions' | 'idleWatchTime'>) => (signal: AbortSignal) =>
        runBaseline(
          { ...this.resources, signal },
          { checker: this.#createChecker(), subscriptions: this.#subscriptions, idleWatchTime, ...options },
        );
    const runSecond = runWith({
      quietTime: secondQuietTime,
      coldQuietTime,
      tailTime: secondTail,
      isSecondRun: true,
      isShifted,
      onInput() {},
    });
    try {
      const [one, other] = await runBoth(
        runWith({ quietTime, coldQuietTime: quietTime, tailTime, isSecondRun: false, isShifted: false, onInput }),
        (signal) =>
          runSecond(signal).catch((error: unknown) =>
            isShifted && error instanceof CannotVerify ? null : Promise.reject(error),
          ),
        this.isParallel,
        this.resources.signal,
      );
      const idleRun = this.resources.periodicRules && this.idleRun;
      if (other) return [idleRun ? withoutStrayStatements(one, idleRun) : one, other];
      this.#isShifted = false;
    } catch (thrown) {
      const error = await this.#blameBackground(thrown);
      if (error instanceof BackgroundWritesError) {
        const { background, idleCommits } = this.#observations;
        this.#idleWrites = union(this.#idleWrites, error.tables);
        this.#observations = {
          ...this.#observations,
          background: union(background, error.tables),
          idleCommits: [...idleCommits, ...error.commits],
        };
      } else if (error instanceof MissingTopics) this.#addMissingTopics(error.topics);
      else if (error instanceof UnnamedTopic) {
        if (!this.#addGuessedTopics(error.guesses)) throw new CannotVerify({ kind: 'unknown-topic' }, error.log);
      } else throw error;
    }
    return null;
  }

  /** If periodic jobs share tables with the inputs, returns a recorder that starts over without their rows. */
  async excludePeriodicJobs(runs: readonly BaselineRun[]): Promise<BaselineRecorder | null> {
    const { resources, isParallel, onProgress } = this;
    const { knownValues } = this.#createChecker().roles.evidence.observed;
    if (resources.periodicRules || !mayHavePeriodicJobs(runs, knownValues)) return null;
    this.idleRun ??= await runIdle(resources, this.#createChecker(), this.#subscriptions);
    const periodicRules = learnPeriodicRules(this.idleRun.commits, runs, knownValues).filter(
      ({ table }) => !resources.service.compare.includes(table),
    );
    if (periodicRules.length === 0) return null;
    return new BaselineRecorder({ ...resources, periodicRules }, isParallel, onProgress, this.idleRun);
  }

  /** A timer may be too slow to show before the first input, and still keep the service from ever becoming idle. */
  async #blameBackground(error: unknown): Promise<unknown> {
    if (this.idleRun || !(error instanceof CannotVerify) || error.setupError.kind !== 'never-quiet') return error;
    if (!error.setupError.differences.some(({ sink }) => sink.kind === 'table')) return error;
    this.idleRun = await runIdle(this.resources, this.#createChecker(), this.#subscriptions);
    const { busyTables, commits } = this.idleRun;
    return busyTables.length > 0 ? new BackgroundWritesError(busyTables, commits) : error;
  }

  /**
   * Compares the two runs. Returns the baseline, or null if they must be repeated.
   * @throws CannotVerify
   */
  evaluate(runs: readonly [BaselineRun, BaselineRun], isLastAttempt: boolean): Baseline | null {
    const [first, second] = runs;
    const { quietTime } = first;
    const fullTailTime = this.#fullTailTime;
    const { recoveryTimeout } = this.resources.service;
    this.#quietTimes = [quietTime, second.quietTime];
    this.#recordObservations(runs);
    const checker = this.#createChecker(runs);
    const pairs = first.checkpoints.map(({ state }, index) => ({
      before: first.checkpoints[index - 1]?.state,
      expected: state,
      found: assertDefined(second.checkpoints[index], 'checkpoint').state,
    }));
    const differingPair = pairs.find(({ expected, found }) => checker.compare(expected, found).length > 0);
    const pauses = differingPair ? findMissedPauses(runs, checker) : [];
    const longestSeenPause = Math.max(first.longestPause, ...pauses);
    const neededQuietTime = Math.round(jitterFactor * longestSeenPause);
    const hasLateReader = runs.some((run) => run.hasLateReader);
    const isWaitTooShort = hasLateReader || neededQuietTime > quietTime;
    if (!differingPair && (!isWaitTooShort || isLastAttempt)) {
      const unstableEntries = union(
        pairs.flatMap(({ expected, found }) => checker.questions(expected, found).map(({ entry }) => entry)),
      );
      if (this.#lacksTopic(first, checker) && !isLastAttempt) return null;
      requireExpectations(first, checker);
      if (this.#mayKeepFailing(first, checker, isLastAttempt)) return null;
      requireProcessedInput(first, checker.roles);
      return this.#buildBaseline(runs, checker, unstableEntries);
    }
    if (differingPair && !isWaitTooShort && this.#isShifted && !isLastAttempt) {
      this.#isShifted = false;
      this.#tailTimes = { first: 0, second: 0 };
      return null;
    }
    const finalMismatch =
      differingPair &&
      baselineMismatchError(
        checker,
        { before: differingPair.before, expected: first.end, found: second.end },
        second.log,
      );
    const lacksWork = finalMismatch?.setupError.kind === 'work-varies';
    const hasWaited = this.#tailTimes.second >= recoveryTimeout;
    if (finalMismatch && lacksWork && hasWaited) throw finalMismatch;
    const mayWaitingHelp = isWaitTooShort || quietTime < fullTailTime || lacksWork;
    if (differingPair && (isLastAttempt || !mayWaitingHelp)) {
      requireExpectations(first, checker);
      throw new CannotVerify({
        kind: 'clean-runs-differ',
        differences: checker.compare(differingPair.expected, differingPair.found),
      });
    }
    const nextQuietTime = Math.max(quietTime, isWaitTooShort ? quietTimeFor(longestSeenPause) : fullTailTime);
    this.#quietTimes = [nextQuietTime, nextQuietTime + secondRunMargin];
    // Skip the observation after the last input if it was already long enough to reveal the pauses. Work counts as
    // missing only after the recovery timeout.
    const needsFullTail = hasLateReader || neededQuietTime > fullTailTime;
    if (lacksWork && !isWaitTooShort) this.#tailTimes = { first: recoveryTimeout, second: recoveryTimeout };
    else this.#tailTimes = { first: needsFullTail ? fullTailTime : 0, second: 0 };
    return null;
  }

  #recordObservations([first, second]: readonly [BaselineRun, BaselineRun]): void {
    const previous = this.#observations;
    this.#heartbeats = union(this.#heartbeats, findHeartbeatTables(first, second));
    const background = union(previous.background, second.startWrites, this.#heartbeats);
    const run = second.checkpoints.map(({ state }) => state);
    this.#observations = {
      background,
      idleCommits: [...previous.idleCommits, ...first.idleCommits],
      polled: union(previous.polled, first.polled),
      shifted: second.shift ? { run, shift: second.shift } : previous.shifted,
    };
    this.#longestPause = Math.max(this.#longestPause, first.longestPause);
    const one = first.subscriptions;
    const other = second.subscriptions;
    const withMoreSlots = other.slots.length > one.slots.length ? other : one;
    const withMoreTopics = other.topics.length > one.topics.length ? other : one;
    this.#subscriptions = { ...withMoreTopics, slots: withMoreSlots.slots };
    this.#idleWrites = union(this.#idleWrites, second.startWrites, first.idleWrites);
  }

  #createChecker(runs: readonly BaselineRun[] = []): StateChecker {
    const { input, stubs, ignore, compare } = this.resources.service;
    const sideEffects = runs[0]?.checkpoints.slice(1).flatMap((checkpoint) => checkpoint.sideEffects) ?? [];
    const fetchedBefore = sideEffects.flatMap(({ rows, fetchedOffsets }) => (rows.length > 0 ? fetchedOffsets : []));
    return new StateChecker({
      ...this.#observations,
      periodicRules: this.resources.periodicRules ?? [],
      input,
      ignore,
      compare,
      answers: stubs.flatMap(({ routes }) =>
        routes.flatMap(({ body, headers = [] }) => [body, ...headers.map(([, value]) => value)]),
      ),
      readTopics: this.#subscriptions.topics,
      runs: runs.map(({ checkpoints }) => checkpoints.map(({ state }) => state)),
      commits: extractCommits(sideEffects),
      producedBefore: countProducesBeforeCommits(sideEffects),
      ...(multiDatabaseNames(this.resources.service).length > 0 && { fetchedBefore }),
      shifted: runs.length > 0 ? this.#observations.shifted : null,
    });
  }

  /**
   * Whether the next attempt must wait for the recovery timeout, to see if the service stops retrying a failing request.
   * @throws CannotVerify if this run has waited that long.
   */
  #mayKeepFailing(run: BaselineRun, { roles }: StateChecker, isLastAttempt: boolean): boolean {
    const { service } = this.resources;
    const { checkpoints, tail, log } = run;
    const period = {
      ...run,
      start: assertDefined(checkpoints[0], 'checkpoint').state,
      polled: this.#observations.polled,
    };
    if (tail.to - tail.from >= service.recoveryTimeout) {
      const failingWork = findFailingWork(period, service, roles);
      if (failingWork) throw new CannotVerify(failingWork, log);
      return false;
    }
    // A repeated attempt may skip the observation after the last input. Its retries then show only during that input.
    const failures = [...(checkpoints.at(-1)?.failures ?? []), ...tail.failures];
    if (isLastAttempt || !findFailingWork({ ...period, tail: { failures, from: 0, to: 0 } }, service, roles))
      return false;
    this.#tailTimes = { first: service.recoveryTimeout, second: 0 };
    return true;
  }

  /** Whether a relay may be waiting for a missing topic that the next attempt will create. */
  #lacksTopic({ topicGuesses, log }: BaselineRun, checker: StateChecker): boolean {
    const ignoredTables = checker.roles.tablesWithRole('ignored');
    const isUnsent = checker.roles.tablesWithRole('unsent-outbox').some((name) => !ignoredTables.includes(name));
    if (this.resources.service.elsewhere.relay || !isUnsent) return false;
    if (this.#addGuessedTopics(topicGuesses)) return true;
    if (mentionsUnknownTopic(log)) throw new CannotVerify({ kind: 'unknown-topic' }, log);
    return false;
  }

  /** Adds guessed topics, at most once and never on a real cluster. Returns whether any topic was added. */
  #addGuessedTopics(names: readonly string[]): boolean {
    const { service, realKafka } = this.resources;
    if (this.#guessedTopics !== null || realKafka) return false;
    const normalizeName = (name: string) => name.replaceAll('.', '_');
    const existingNames = new Set(
      [...service.topics.map(({ name }) => name), ...this.#subscriptions.topics].map(normalizeName),
    );
    this.#guessedTopics = names.filter((name) => !existingNames.has(normalizeName(name)));
    this.#addTopics(this.#guessedTopics.map((name) => ({ name, partitions: 1 })));
    return this.#guessedTopics.length > 0;
  }

  /** @throws CannotVerify if each attempt reveals yet another topic. */
  #addMissingTopics(topics: Service['topics']): void {
    this.#missingTopics.push(topics);
    if (this.#missingTopics.length > maxTopicAttempts)
      throw new CannotVerify({ kind: 'missing-topics', topics: this.#missingTopics.flat() });
    this.#addTopics(topics);
  }

  /** How many attempts were repeated because of a missing topic. */
  get topicAttempts(): number {
    return this.#missingTopics.length;
  }

  #addTopics(added: Service['topics']): void {
    const { service } = this.resources;
    const topics = [...service.topics, ...added];
    this.resources = { ...this.resources, service: { ...service, topics } };
    this.#tailTimes = { first: this.#fullTailTime, second: 0 };
  }

  #buildBaseline(
    runs: readonly [BaselineRun, BaselineRun],
    checker: StateChecker,
    unstableEntries: readonly string[],
  ): Baseline {
    const { service } = this.resources;
    const isUsed = (topic: string) => runs[0].end.records.some((record) => record.topic === topic);
    const topics = service.topics.filter(({ name }) => !this.#guessedTopics?.includes(name) || isUsed(name));
    // If baseline startup was allowed to exceed the timeout, an equally slow restart after a kill must not count as
    // stuck.
    const startTimeout = Math.max(service.startTimeout, ...runs.map((run) => 2 * run.startMilliseconds));
    const resources = { ...this.resources, service: { ...service, topics, startTimeout } };
    const idleWrites = union(this.#idleWrites, this.#heartbeats);
    return {
      resources,
      // A repeated attempt may skip the observation after the last input, and then sees no polls or pauses.
      runs: [{ ...runs[0], polled: this.#observations.polled, longestPause: this.#longestPause }, runs[1]],
      checker,
      subscriptions: { ...this.#subscriptions, pausedTopics: findPausedTopics(runs) },
      quietTime: this.#quietTimes[0] ?? 0,
      idleWrites,
      inputCommitKeys: findInputCommitKeys(runs[0], checker.roles.evidence.observed),
      mayShift: this.#isShifted,
      unstableEntries,
    };
  }
}
