// Evaluates a fix challenge by attacking the student's code: searching for a schedule that violates an invariant.

import { platform } from '#platform';
import { present } from '../../common/base/assert.js';
import { limits } from '../../common/base/limits.js';
import type { FaultKind } from '../../common/model/fault.js';
import type { LocalText } from '../../common/model/text.js';
import { withKeys } from '../../common/yaml/rewrite.js';
import type { DatabaseServer } from '../../servers/postgres/database.js';
import { withBlockingLocks } from '../../servers/postgres/sql/nonblocking-locks.js';
import { findConcurrencyLesson } from '../../simulator/course/course.js';
import { currentCourse } from '../../simulator/course/current-course.js';
import { type Run, runBranch } from '../../simulator/engine/run.js';
import { ScenarioFailed, SetupStopped } from '../../simulator/engine/scenario-failed.js';
import { explore, type Progress } from '../../simulator/explore/explore.js';
import { planRecovery } from '../../simulator/explore/plan-recovery.js';
import type { State } from '../../simulator/explore/search/state-graph.js';
import type { FixChallenge } from '../../simulator/scenario/challenge.js';
import type { BranchSpec, Scenario } from '../../simulator/scenario/scenario.js';
import { eventsOf } from '../../simulator/trace/steps.js';
import { resolveBound } from '../explore.js';
import type { LoadedScenario } from '../load.js';
import { explainStuckRun, findCodeError, openTransactionRemark, StudentCodeError, toCodeError } from './code-errors.js';
import { Backlog } from './conditions/backlog.js';
import { runOutage } from './conditions/outage.js';
import { chooseBacklogLength, runReplays } from './conditions/replay.js';
import { hasFailed, loadScript, type SingleRun } from './conditions/single-run.js';
import { applyPartTexts, type EditedChallenge, normalizeTypography, type PartTexts } from './edited-challenge.js';
import { explainLoss, type LossFeedback, worksForever } from './feedback/loss.js';
import { explainRepeatedSend } from './feedback/module.js';
import { describeCoverage } from './feedback/win.js';
import { planSearches, type SearchLimits, withNeededTime } from './searches.js';
import { challengeTexts, joinSentences } from './texts.js';
import {
  explainSearch,
  explainStop,
  findBusiestLine,
  findErrorStop,
  findRunStop,
  listMoves,
  locateInSchema,
  type Place,
  type Stop,
  type Undecided,
  undecided,
} from './undecided.js';

/** The result of an attack. It is plain data, so that a worker can send it to the page. */
export type AttackResult =
  /**
   * The search completed without a violation. `schedules` is a count, stored as a string because it may be huge.
   * `tried` says what was and was not tested, and `remark` points out a weakness in the code.
   */
  | { readonly kind: 'won'; readonly schedules: string; readonly tried: LocalText; readonly remark?: LocalText }
  /**
   * `source` is a scenario that reproduces the shortest attack. `isOtherInput` means that the code passed the first
   * branch but failed a later one.
   */
  | (LossFeedback & {
      readonly kind: 'lost';
      readonly source: string;
      readonly branch: string | null;
      readonly isOtherInput: boolean;
    })
  /** The student's code has an error and cannot run. `line` is 1-based within the part. */
  | { readonly kind: 'mistake'; readonly part: string | null; readonly line: number | null; readonly why: LocalText }
  | Undecided;

export interface AttackOptions {
  readonly signal?: AbortSignal;
  /** What the result says if `signal` stops the attack. */
  readonly whyStopped?: LocalText;
  /** The later lesson that adds a second instance. By default, it is looked up in the current course. */
  readonly concurrencyLesson?: number | null;
  /** Called with the number of schedules run so far. */
  onProgress?(executed: number): void;
}

const progressMilliseconds = 80;

/** Runs each branch without faults, and then explores it. Each branch has different input. */
export async function attack(
  loaded: LoadedScenario,
  texts: PartTexts,
  server: DatabaseServer,
  options: AttackOptions = {},
): Promise<AttackResult> {
  // The default limit suits one short run. A search would reach it or not, depending on the machine.
  server.setDefaultScenarioLimit?.(limits.grading.milliseconds);
  try {
    const { concurrencyLesson = findConcurrencyLesson(currentCourse(), loaded.file.target) } = options;
    const attacker = new Attacker(applyPartTexts(loaded, texts), server, { ...options, concurrencyLesson });
    const result = await attacker.attack();
    if (result.kind !== 'won' || !attacker.skipsInnerRaces) return result;
    const onProgress = (executed: number) => options.onProgress?.(attacker.runCount + executed);
    return (await attackWithBlockingLocks(loaded, texts, server, { ...options, onProgress })) ?? result;
  } catch (error) {
    if (!(error instanceof StudentCodeError)) throw error;
    return { kind: 'mistake', part: error.part, line: error.line, why: error.why };
  } finally {
    server.setDefaultScenarioLimit?.(limits.engine.scenarioMilliseconds);
  }
}

/**
 * The search cannot pause a statement between its snapshot and a nonblocking lock request, but a lock wait has the same
 * effect. Returns null if that reveals no bug.
 */
async function attackWithBlockingLocks(
  loaded: LoadedScenario,
  texts: PartTexts,
  server: DatabaseServer,
  options: AttackOptions,
): Promise<AttackResult | null> {
  const { parts } = present(loaded.scenario.challenge, 'challenge');
  const originals = parts.map(({ id, start }) => ({ id, text: normalizeTypography(texts[id] ?? start) }));
  const blockingTexts = Object.fromEntries(originals.map(({ id, text }) => [id, withBlockingLocks(text)]));
  if (originals.every(({ id, text }) => blockingTexts[id] === text)) return null;
  const result = await attack(loaded, blockingTexts, server, options);
  // Unfinished work alone may be caused by the added waits.
  if (result.kind === 'lost' && result.violations.some(({ invariant }) => invariant !== 'drained'))
    return { ...result, why: challengeTexts.lateLock(result.why) };
  // A win must not depend on whether a timeout cut this attack short.
  return result.kind === 'undecided' && result.isInterrupted ? result : null;
}

function isFinal(result: AttackResult | null): result is AttackResult & { readonly kind: 'lost' | 'undecided' } {
  return result?.kind === 'lost' || (result?.kind === 'undecided' && result.isInterrupted === true);
}

function undecidedIfUnexercised({ invariants }: Run): AttackResult | null {
  const unexercised = invariants.find(({ verdict, applies }) => applies && verdict === 'not-exercised');
  return unexercised ? undecided(challengeTexts.unchecked(unexercised.name)) : null;
}

class Attacker {
  runCount = 0;
  /** Whether a search left out races that happen inside a single statement. */
  skipsInnerRaces = false;
  readonly #challenge: FixChallenge;
  readonly #faultFreeRuns: Run[] = [];
  readonly #firedFaults = new Set<FaultKind>();
  #schedules = 0n;
  #reportedAt = 0;
  /** Of the latest run or search. It stands in for the line at which the attack stopped, if that is unknown. */
  #busiestLine: Place | undefined;

  constructor(
    readonly edited: EditedChallenge,
    readonly server: DatabaseServer,
    readonly options: AttackOptions,
  ) {
    const { challenge } = edited.scenario;
    // `mend` is the stored name of a fix challenge.
    this.#challenge = present(challenge?.kind === 'mend' ? challenge : null, 'fix challenge');
  }

  /** @throws StudentCodeError */
  async attack(): Promise<AttackResult> {
    const { scenario } = this.edited;
    try {
      return await this.#attackAllBranches();
    } catch (error) {
      if (error instanceof ScenarioFailed) throw toCodeError(error, scenario);
      const stop = findErrorStop(error, scenario);
      if (!stop) throw error;
      const isInSchema = error instanceof SetupStopped && !this.options.signal?.aborted;
      return this.#toUndecided(
        isInSchema ? { ...stop, place: await locateInSchema(error, scenario, this.server) } : stop,
      );
    }
  }

  /** A loss in a later branch counts even if an earlier one is undecided, unless time or memory ran out there. */
  async #attackAllBranches(): Promise<AttackResult> {
    let firstUndecided: AttackResult | null = null;
    for (const branch of this.edited.scenario.branches) {
      const result = await this.#attackBranch(branch);
      if (isFinal(result)) return result;
      firstUndecided ??= result;
    }
    const conditionResult = await this.#attackConditions();
    if (isFinal(conditionResult)) return conditionResult;
    firstUndecided ??= conditionResult;
    if (firstUndecided) return firstUndecided;
    const tried = describeCoverage(this.edited.scenario, {
      runs: this.#faultFreeRuns,
      faults: [...this.#firedFaults],
      maxFaults: this.#challenge.maxFaults,
      hasOutage: this.#challenge.outages.length > 0,
      hasBacklog: this.#challenge.backlog !== null,
      replay: this.#challenge.replay && {
        backlog: this.#challenge.backlog && chooseBacklogLength(this.edited.scenario),
      },
      skipsInnerRaces: this.skipsInnerRaces,
      concurrencyLesson: this.options.concurrencyLesson ?? null,
    });
    const remark = openTransactionRemark(this.edited.scenario);
    return { kind: 'won', schedules: String(this.#schedules), tried, ...(remark && { remark }) };
  }

  /** Runs the outages, the backlog and the replays. Returns null if the code survives them. */
  async #attackConditions(): Promise<AttackResult | null> {
    const firstBranch = present(this.edited.scenario.branches[0], 'branch');
    for await (const { run, toSource, situation, faults } of this.#runConditions(firstBranch)) {
      this.runCount++;
      const stop = this.#explainStoppedRun(run);
      if (stop) return stop;
      if (!(await this.#reportProgress(0))) break;
      if (!hasFailed(run)) continue;
      const source = toSource();
      const { scenario, branch } = loadScript(source);
      const replay = await this.#run(scenario, branch);
      const loss = await this.#toLoss(firstBranch, { source, branch: null }, replay.run, replay.whyStuck);
      return loss.kind === 'lost' ? { ...loss, faults, why: joinSentences(...situation, loss.why) } : loss;
    }
    return this.options.signal?.aborted ? this.#toUndecided(null) : null;
  }

  async *#runConditions({ name: branch }: BranchSpec): AsyncGenerator<SingleRun> {
    const { outages, backlog: backlogFields, replay } = this.#challenge;
    if (this.options.signal?.aborted || (outages.length === 0 && !backlogFields && !replay)) return;
    const base = await planRecovery({ ...this.edited, branch, variant: null, processes: 1 }, this.server);
    for (const target of outages) yield await runOutage(base, target, this.server);
    const backlog = backlogFields && new Backlog(base, this.#challenge, this.server, () => this.#reportProgress(0));
    if (backlog) yield* backlog.runs();
    if (replay) yield* runReplays(base, replay, backlog, this.server);
  }

  /** Attacks one branch. Returns null if no attack succeeds. */
  async #attackBranch(branch: BranchSpec): Promise<AttackResult | null> {
    const { source, scenario } = this.edited;
    // `violates` describes the author's starting code, not the student's.
    const { run: withoutFaults, whyStuck } = await this.#run(scenario, {
      ...branch,
      end: { ...branch.end, violates: null },
    });
    const stop = this.#explainStoppedRun(withoutFaults);
    if (stop) return stop;
    if (hasFailed(withoutFaults) || worksForever(withoutFaults, scenario, this.#challenge))
      return this.#toLoss(branch, { source, branch: branch.name }, withoutFaults, whyStuck);
    const repeatedSend = explainRepeatedSend(withoutFaults, scenario);
    if (repeatedSend) return undecided(repeatedSend);
    this.#faultFreeRuns.push(withoutFaults);
    if (this.#challenge.scripted.some((name) => name === branch.name)) return undecidedIfUnexercised(withoutFaults);
    let firstUndecided: AttackResult | null = null;
    for (const searchLimits of planSearches(this.#challenge, scenario, withoutFaults)) {
      const result = await this.#search(withNeededTime(this.edited, withoutFaults), branch, searchLimits);
      if (isFinal(result)) return result;
      firstUndecided ??= result;
    }
    return firstUndecided ?? undecidedIfUnexercised(withoutFaults);
  }

  /** Returns null if the search is complete, and every schedule passes. */
  async #search(
    { source, scenario }: EditedChallenge,
    branch: BranchSpec,
    { maxFaults, runsLast, ...instanceLimits }: SearchLimits,
  ): Promise<AttackResult | null> {
    const { faults } = this.#challenge;
    const base = { source, scenario, branch: branch.name, variant: null, ...instanceLimits };
    const { signal } = this.options;
    let states: readonly State[] = [];
    const search = await explore(base, this.server, {
      bound: { ...resolveBound({ faults, maxFaults }), runsLast },
      shouldStop: this.#createStopCheck(),
      signal,
      onGraph: (graph) => {
        states = graph;
      },
      findsStall: true,
      ignoresErrors: true,
    });
    this.runCount = this.runCount + search.executedSchedules;
    this.#schedules = this.#schedules + search.schedules;
    for (const kind of faults) if (search.fired.includes(kind)) this.#firedFaults.add(kind);
    this.skipsInnerRaces ||= search.skipsInnerRaces;
    const failure = search.counterexample ?? search.stall;
    if (failure) {
      const { run, whyStuck } = await this.#run(failure.scenario, failure.run.branch);
      return this.#toLoss(branch, { source: failure.text, branch: null }, run, whyStuck);
    }
    if (!signal?.aborted) return explainSearch(search, states, this.edited.scenario);
    this.#busiestLine = findBusiestLine(listMoves(states), this.edited.scenario) ?? this.#busiestLine;
    return this.#toUndecided(null);
  }

  /** Returns null if the run reached its end. */
  #explainStoppedRun(run: Run): Undecided | null {
    const { scenario } = this.edited;
    this.#busiestLine = findBusiestLine(eventsOf(run.trace, 'operation'), scenario) ?? this.#busiestLine;
    const stop = findRunStop(run, scenario);
    return stop && this.#toUndecided(stop);
  }

  /** The caller that stops an attack may also stop PostgreSQL, so its reason comes first. */
  #toUndecided(stop: Stop | null): Undecided {
    const { signal, whyStopped = challengeTexts.stopped } = this.options;
    if (stop && !signal?.aborted) return explainStop(stop, this.#busiestLine);
    return { ...undecided(whyStopped, stop?.place ?? this.#busiestLine), isInterrupted: true };
  }

  async #toLoss(
    attacked: BranchSpec,
    replay: { readonly source: string; readonly branch: string | null },
    run: Run,
    whyStuck: LocalText | null,
  ): Promise<AttackResult> {
    const { scenario } = this.edited;
    const stop = this.#explainStoppedRun(run);
    if (stop) return stop;
    return {
      kind: 'lost',
      source: this.#asPlainScenario(replay.source),
      branch: replay.branch,
      isOtherInput: attacked !== scenario.branches[0],
      ...explainLoss(run, whyStuck, scenario, this.#challenge),
    };
  }

  /** @throws StudentCodeError */
  async #run(scenario: Scenario, branch: BranchSpec): Promise<{ run: Run; whyStuck: LocalText | null }> {
    let serverMessages: ReadonlyMap<number, string> = new Map();
    const run = await runBranch(scenario, branch, this.server, {
      onStart: (world) => {
        serverMessages = world.recorder.serverMessages;
      },
    });
    const codeError = findCodeError(run, serverMessages, this.edited.scenario);
    if (codeError) throw codeError;
    return { run, whyStuck: explainStuckRun(run, serverMessages, this.edited.scenario) };
  }

  #createStopCheck(): (progress: Progress) => Promise<boolean> {
    const { schedules, schedulesAfterViolation } = limits.grading;
    let schedulesAtFirstViolation = Number.POSITIVE_INFINITY;
    return async ({ executedSchedules: scheduleCount, foundViolation }) => {
      if (foundViolation) schedulesAtFirstViolation = Math.min(schedulesAtFirstViolation, scheduleCount);
      const maxSchedules = Math.min(schedules, schedulesAtFirstViolation + schedulesAfterViolation);
      return !(await this.#reportProgress(scheduleCount)) || scheduleCount >= maxSchedules;
    };
  }

  /** Returns false if the attack was stopped. */
  async #reportProgress(scheduleCount: number): Promise<boolean> {
    if (platform.host.milliseconds() - this.#reportedAt >= progressMilliseconds) {
      this.options.onProgress?.(this.runCount + scheduleCount);
      await platform.host.nextTurn();
      this.#reportedAt = platform.host.milliseconds();
    }
    return this.options.signal?.aborted !== true;
  }

  /**
   * The source as an ordinary scenario with the challenge's title. It drops `teaches`, which describes the starting
   * code.
   */
  #asPlainScenario(source: string): string {
    return withKeys(source, { challenge: null, teaches: null, title: this.edited.scenario.title });
  }
}
