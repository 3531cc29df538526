import { platform } from '#platform';
import { assertDefined } from '../../common/base/assert.ts';
import { limits } from '../../common/base/limits.ts';
import type { SearchFault } from '../../common/model/fault.ts';
import { CONDITIONS, type Condition } from '../../common/model/survives.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { Exploration } from '../../explore/exploration.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { Run } from '../../simulator/engine/run.ts';
import type { FixChallenge } from '../../simulator/scenario/challenge.ts';
import type { BranchSpec } from '../../simulator/scenario/scenario.ts';
import type { EditedChallenge } from './edited-challenge.ts';
import { type PlannedSubtest, SubtestPlan, type UntestedCondition } from './subtest-plan.ts';

export interface GradingOptions {
  readonly signal?: AbortSignal;
  /** What the result says if `signal` stops the grading search. */
  readonly whyStopped?: LocalText;
  /** The later lesson that adds a second instance. By default, it is looked up in the current course. */
  readonly concurrencyLesson?: number | null;
  /** Called with the number of schedules run so far. */
  onProgress?(executed: number): void;
  /** Called once PostgreSQL has confirmed a loss. Only the result describes it, because a shorter one may follow. */
  onLoss?(): void;
  /**
   * Starts another PostgreSQL, so that searches run in parallel; null if there is no room beside `serverCount` servers.
   * The grading search closes it. The result does not depend on the number of servers.
   */
  readonly openServer?: ((serverCount: number) => DatabaseServer | null) | undefined;
}

const progressMilliseconds = 80;

/** What the parts of one grading search have tested. They may finish in any order. */
export class GradingRecord {
  readonly edited: EditedChallenge;
  readonly options: GradingOptions;
  readonly challenge: FixChallenge;
  readonly plan: SubtestPlan;
  /** The conditions of which some subtest held. */
  readonly heldConditions = new Set<Condition>();
  /** Why a subtest that its condition needs was skipped. */
  readonly gaps = new Map<PlannedSubtest, LocalText>();
  /** The complete searches of the subtests, by scenario and bound. */
  readonly derivedSearches = new Map<string, Exploration>();
  readonly firedFaults = new Set<SearchFault>();
  /** The schedules that the searches cover. */
  schedules = 0n;
  /** The schedules and single runs that were executed. */
  runCount = 0;
  serverCount = 1;
  /** Whether a search left out races that happen inside a single statement. */
  skipsInnerRaces = false;
  hasLoss = false;
  readonly #faultFreeRuns = new Map<BranchSpec, Run>();
  #reportedAt = 0;

  constructor(edited: EditedChallenge, options: GradingOptions) {
    this.edited = edited;
    this.options = options;
    const { challenge } = edited.scenario;
    this.challenge = assertDefined(challenge?.kind === 'fix' ? challenge : null, 'fix challenge');
    this.plan = new SubtestPlan(edited, this.challenge);
  }

  /** Has the first reason for each condition. */
  get untestedConditions(): UntestedCondition[] {
    const skipped = this.plan.subtests.flatMap((subtest) => {
      const why = this.gaps.get(subtest);
      return why ? { condition: subtest.condition, why } : [];
    });
    const gaps = [...this.plan.gaps, ...skipped];
    return CONDITIONS.flatMap((name) => gaps.find(({ condition }) => condition === name) ?? []);
  }

  /** The runs that passed, in the order of the branches. */
  get faultFreeRuns(): Run[] {
    return this.edited.scenario.branches.flatMap((branch) => this.#faultFreeRuns.get(branch) ?? []);
  }

  addFaultFreeRun(branch: BranchSpec, run: Run): void {
    this.#faultFreeRuns.set(branch, run);
  }

  addSearch({ schedules, fired, skipsInnerRaces }: Exploration): void {
    this.schedules += schedules;
    for (const kind of fired) this.firedFaults.add(kind);
    this.skipsInnerRaces ||= skipsInnerRaces;
  }

  reportLoss(): void {
    if (!this.hasLoss) this.options.onLoss?.();
    this.hasLoss = true;
  }

  /** Also lets the event loop deliver signals, and the replies that other searches wait for. */
  async reportProgress(): Promise<void> {
    const isDue = platform.host.milliseconds() - this.#reportedAt >= progressMilliseconds;
    if (isDue) this.options.onProgress?.(this.runCount);
    if (isDue || this.serverCount > 1) await platform.host.nextTurn();
    if (isDue) this.#reportedAt = platform.host.milliseconds();
  }

  /** Returns null if another server would not help, or if there is no room for it. */
  openServer(): DatabaseServer | null {
    // A module may keep state that two runs at once would share.
    if (this.hasLoss || this.edited.scenario.processes.some(({ module }) => module)) return null;
    const server = this.options.openServer?.(this.serverCount) ?? null;
    if (!server) return null;
    this.serverCount++;
    server.setDefaultScenarioLimit?.(limits.grading.milliseconds);
    return server;
  }
}
