import { limits } from '../../common/base/limits.ts';
import { type DatabaseServer, UnsupportedError, type UnsupportedKey } from '../../servers/postgres/database.ts';
import { canBuiltInRun, checkExternalHandlers } from '../../simulator/engine/external-handler/built-in-reference.ts';
import { ProgramStopped } from '../../simulator/engine/external-handler/program-stopped.ts';
import type { NamedVerdict } from '../../simulator/invariants/registry.ts';
import type { ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';
import { isSolvedByHandler } from '../../simulator/scenario/handler-challenge.ts';
import { topicsOf } from '../../simulator/trace/world-event.ts';
import { withFailedSchedule } from '../counterexample/failed-module.ts';
import { ScheduleRecorder } from '../counterexample/schedule-recorder.ts';
import { type FreeRun, StepNotReady } from '../free-run/free-run.ts';
import { type Move, moveText } from '../free-run/move.ts';
import { type RunSetup, startRun } from '../free-run/setup.ts';
import { WorkLog } from '../free-run/work-log.ts';
import { countFault, type FaultBound, noFaultsUsed } from '../search/bound.ts';
import type { Chooser } from '../search/chooser.ts';
import { EnabledMoves } from '../search/enabled-moves.ts';
import type { FinalCheckResult } from '../search/end-check.ts';
import { InnerRaceDetector } from '../search/inner-races.ts';
import { LateWorkPlanner } from '../search/late-work.ts';
import { type Divergence, findDivergence, observe, statementsWithOtherValues } from './divergence.ts';
import { measureFootprint } from './footprint.ts';
import { violatedByReference } from './reference-run.ts';
import { type Plan, pathTo, ScheduleTree, type TreeEdge, type TreeNode } from './schedule-tree.ts';
import { prioritizeParticipants } from './turns.ts';

/** A pseudo-invariant that is reported as violated if an external handler exits, hangs or does not respond. */
export const programFailed = 'program-failed';

export interface ViolatingSchedule {
  readonly steps: readonly ScheduledStep[];
  readonly faults: number;
  readonly violated: readonly string[];
}

export interface SearchOptions {
  readonly bound: FaultBound;
  /** If given, it picks every move, and replaces the systematic search. */
  readonly chooser?: Chooser | undefined;
  /** Called with each run that reaches its end, before the drain. */
  readonly onEnd?: (run: FreeRun) => void;
}

/** A schedule that is being run. */
interface Attempt {
  readonly plan: Plan;
  readonly recorder: ScheduleRecorder;
  readonly moves: Move[];
  /** The node after the last move, even if that move has failed. */
  node: TreeNode;
}

/**
 * Runs each schedule from the start, with a fresh database and fresh processes. It never compares or restores states.
 */
export class StatelessSearch {
  readonly setup: RunSetup;
  readonly server: DatabaseServer;
  readonly options: SearchOptions;
  readonly tree: ScheduleTree;
  executedSchedules = 0;
  endlessPaths = 0;
  /** Whether any partition read by an external handler contained two different records. */
  sawDifferentRecords = false;
  /** Why some rows of an external handler were not compared with those of the built-in variant. */
  notCompared: NamedVerdict['reason'];
  readonly refused = new Map<UnsupportedKey, number>();
  readonly divergences: Divergence[] = [];
  readonly varyingStatements = new Set<string>();
  /** The shortest schedule for each set of violated invariants and number of faults. */
  readonly violations = new Map<string, ViolatingSchedule>();
  /**
   * Violations that occur with both the external handlers and the built-in variant in the same schedule. The tree
   * excludes them.
   */
  readonly unavoidable = { schedules: 0, violated: new Set<string>() };
  readonly innerRaces: InnerRaceDetector;
  readonly work: WorkLog;
  readonly #lateWork: LateWorkPlanner;
  readonly #enabled: EnabledMoves;

  constructor(setup: RunSetup, server: DatabaseServer, options: SearchOptions) {
    this.setup = setup;
    this.server = server;
    this.options = options;
    const programs = new Map(setup.scenario.processes.map(({ name, program }) => [name, program]));
    this.tree = new ScheduleTree(({ actor, action, fault, site, occurrence }) =>
      [programs.get(actor), action, fault, site?.step, occurrence].join(),
    );
    this.innerRaces = new InnerRaceDetector(setup.scenario);
    this.work = new WorkLog(setup.scenario);
    this.#lateWork = new LateWorkPlanner(setup, this.work);
    this.#enabled = new EnabledMoves(options.bound);
  }

  /** Runs one schedule. Returns false if no other remains. */
  async runNext(): Promise<boolean> {
    const { tree, options } = this;
    const plan = options.chooser ? { node: tree.root, guide: [], distance: 0 } : tree.takePlan();
    if (!plan) return false;
    const run = await startRun(this.setup, this.server);
    const attempt: Attempt = { plan, recorder: new ScheduleRecorder(run), moves: [], node: tree.root };
    this.executedSchedules++;
    try {
      await this.#runAttempt(attempt);
    } catch (error) {
      this.#handleFailedMove(attempt, await withFailedSchedule(error, this.setup, attempt.moves, this.server));
    } finally {
      await run.world.close();
    }
    if (!options.chooser) tree.reverseRaces(attempt.node, plan);
    if (tree.queued === 0) tree.continueEnds(this.#lateWork.plan(tree.root));
    return tree.queued > 0;
  }

  async #runAttempt(attempt: Attempt): Promise<void> {
    const { plan, moves } = attempt;
    const path = pathTo(plan.node);
    this.#visitNode(attempt);
    while (attempt.node.moves.length > 0) {
      if (moves.length >= limits.explore.moves) {
        this.endlessPaths++;
        return;
      }
      const edge = path[moves.length] ?? (await this.#choose(attempt, plan.guide[moves.length - path.length]));
      if (!edge || !(await this.#take(attempt, edge))) return;
    }
    const { run } = attempt.recorder;
    const steps = attempt.recorder.steps();
    this.options.onEnd?.(run);
    this.innerRaces.inspect(run.world);
    this.sawDifferentRecords ||= hasDifferentRecords(run);
    try {
      const evaluation = await attempt.recorder.finish(this.work);
      this.#recordEnd(attempt, evaluation.steps, await this.#checkEndState(attempt, evaluation));
    } catch (error) {
      if (!(error instanceof ProgramStopped)) throw error;
      this.#recordEnd(attempt, steps, [programFailed]);
    }
  }

  async #checkEndState(
    { recorder: { run }, moves, node }: Attempt,
    evaluation: FinalCheckResult,
  ): Promise<readonly string[]> {
    const { setup, unavoidable } = this;
    node.exercised = evaluation.exercised;
    node.recovery = evaluation.recovery;
    node.unavoidable = evaluation.unavoidable;
    if (!setup.scenario.processes.some(({ externalHandler }) => externalHandler)) return evaluation.violated;
    await run.world.close();
    const comparisonVerdicts = await checkExternalHandlers(run.world);
    this.notCompared ??= comparisonVerdicts[0]?.reason;
    const violated = [
      ...evaluation.violated,
      ...comparisonVerdicts.flatMap(({ name, verdict }) => (verdict === 'violated' ? name : [])),
    ];
    const hasReference = canBuiltInRun(comparisonVerdicts) && !isSolvedByHandler(setup.base.scenario);
    if (evaluation.violated.length === 0 || !hasReference) return violated;
    const referenceViolations = await violatedByReference(setup, moves, this.#enabled, this.server);
    const violatedByBoth = violated.filter((name) => referenceViolations.includes(name));
    // Sampling can reach the same end twice.
    if (violatedByBoth.length > 0 && !node.violated) unavoidable.schedules++;
    for (const name of violatedByBoth) unavoidable.violated.add(name);
    return violated.filter((name) => !violatedByBoth.includes(name));
  }

  async #choose({ node, moves, plan, recorder }: Attempt, guidedMove: Move | undefined): Promise<TreeEdge | null> {
    const { chooser } = this.options;
    if (chooser) {
      const move = node.moves[await chooser.choose('move', node.moves.map(moveText))];
      return move ? this.tree.getOrAddEdge(node, move) : null;
    }
    return this.tree.extend(node, prioritizeParticipants(recorder.run, moves), guidedMove, plan.distance);
  }

  /** Runs a move. Returns false if the run diverged from an earlier run of the same moves. */
  async #take(attempt: Attempt, edge: TreeEdge): Promise<boolean> {
    const { recorder, moves, plan } = attempt;
    const { move } = edge;
    attempt.node = edge.to;
    moves.push(move);
    if (edge.footprint || this.options.chooser) {
      await recorder.take(move);
      return this.#visitNode(attempt);
    }
    const footprint = await measureFootprint(recorder.run, move, () => recorder.take(move));
    this.#visitNode(attempt);
    this.tree.recordMove(edge, footprint, plan.distance);
    return true;
  }

  /** Records the observations at a new node. At a known node, returns whether the run matches them. */
  #visitNode({ node, moves, recorder: { run } }: Attempt): boolean {
    const observed = observe(run);
    if (!node.observed) {
      node.moves = this.#enabled.inRun(run, moves.reduce(countFault, noFaultsUsed));
      node.observed = observed;
      const errors = run.participants.flatMap(({ name }) => run.errors?.errorsOf(name) ?? []);
      if (errors.length > 0) node.errors = errors;
      return true;
    }
    const divergence = findDivergence(node.observed, observed, moves);
    if (divergence) this.divergences.push(divergence);
    else
      for (const statement of statementsWithOtherValues(node.observed, observed)) this.varyingStatements.add(statement);
    return divergence === null;
  }

  #handleFailedMove(attempt: Attempt, error: unknown): void {
    const { node, plan, recorder } = attempt;
    if (error instanceof ProgramStopped) this.#recordEnd(attempt, recorder.steps(), [programFailed]);
    else if (error instanceof UnsupportedError) this.refused.set(error.key, (this.refused.get(error.key) ?? 0) + 1);
    else if (!(error instanceof StepNotReady)) throw error;
    if (node.parent && !node.observed) this.tree.abandon(node.parent, error instanceof StepNotReady, plan.distance);
  }

  #recordEnd({ node, moves }: Attempt, steps: readonly ScheduledStep[], violated: readonly string[]): void {
    node.violated = violated;
    if (violated.length === 0) return;
    const { faults } = moves.reduce(countFault, noFaultsUsed);
    const key = `${faults} ${violated}`;
    const shortestSoFar = this.violations.get(key);
    if (!shortestSoFar || steps.length < shortestSoFar.steps.length)
      this.violations.set(key, { steps, faults, violated });
  }
}

function hasDifferentRecords({ world }: FreeRun): boolean {
  const topics = [...world.processes.values()].flatMap(({ spec, group }) =>
    spec.externalHandler && group ? topicsOf(group) : [],
  );
  const records = world.recorder.events.flatMap((event) =>
    event.kind === 'record-appended' && topics.includes(event.record.topic) ? event.record : [],
  );
  const distinctRecords = new Set(
    records.map(({ topic, partition, value }) => JSON.stringify([topic, partition, value])),
  );
  const partitions = new Set(records.map(({ topic, partition }) => `${topic} ${partition}`));
  return distinctRecords.size > partitions.size;
}
