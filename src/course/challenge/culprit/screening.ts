// Rejects most candidates with a few single runs, which cost far less than grading.

import { assertDefined } from '../../../common/base/assert.ts';
import { findDeclared, listDeclared } from '../../../common/model/instance-name.ts';
import { withBlocks, withKeys } from '../../../common/yaml/rewrite.ts';
import { listCodeProcesses, traceIterations } from '../../../explore/cause/iterations.ts';
import { hasFailed } from '../../../explore/conditions/single-run.ts';
import type { CachingServerPool } from '../../../explore/reply-cache/caching-server-pool.ts';
import { acceptingInvalidSql, type Run, runBranch } from '../../../simulator/engine/run.ts';
import { ScenarioFailed } from '../../../simulator/engine/scenario-failed.ts';
import type { World } from '../../../simulator/engine/world/world.ts';
import { type LoadedScenario, loadFile, parseFile } from '../../../simulator/load/load.ts';
import type { ChallengePart } from '../../../simulator/scenario/challenge.ts';
import type { BranchSpec, Scenario } from '../../../simulator/scenario/scenario.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import { isHiddenCode, listInvalidStatements, StudentCodeError } from '../code-errors.ts';
import { applyPartTexts, type PartTexts, toBlock } from '../edited-challenge.ts';
import type { GradingResult } from '../grading-result.ts';
import { findErrorStop } from '../undecided.ts';
import { ScenarioCache } from './scenario-cache.ts';
import { toKey } from './words.ts';

export type Loss = GradingResult & { readonly kind: 'lost' };

export interface SubtestRun {
  readonly scenario: Scenario;
  readonly run: Run;
}

/** The run that a solution lost, which can be repeated with other code. */
export class FailingSchedule {
  readonly loaded: LoadedScenario;
  readonly loss: Loss;
  readonly #scenario: Scenario;
  /** Without the expected final state, which may name tables that other texts lack. That of generated inputs cannot. */
  readonly #source: string;
  readonly #scenarios: ScenarioCache;

  constructor(loaded: LoadedScenario, loss: Loss) {
    this.loaded = loaded;
    this.loss = loss;
    this.#scenario = loadFile({ ...loaded.file, text: loss.source }, 'en').scenario;
    this.#source = loss.isGenerated ? loss.source : withKeys(loss.source, { end: null });
    this.#scenarios = new ScenarioCache(this.#scenario);
  }

  /** Null if the schedule does not fit the texts, for example because it names an operation that they lack. */
  async repeat(texts: PartTexts, servers: CachingServerPool): Promise<SubtestRun | null> {
    const { loaded, loss } = this;
    const blocks = this.#listBlocks(texts);
    const scenario = this.#scenarios.get(blocks, () => {
      const parsed = parseFile({ ...loaded.file, text: withBlocks(this.#source, blocks) });
      return parsed.kind === 'scenario' ? parsed.scenario : null;
    });
    if (!scenario) return null;
    const branch = assertDefined(
      scenario.branches.find(({ name }) => name === loss.branch) ?? scenario.branches[0],
      'branch',
    );
    const run = await tryRun(scenario, branch, servers);
    return run && { scenario, run };
  }

  async rejects(texts: PartTexts, servers: CachingServerPool): Promise<boolean> {
    const repeated = await this.repeat(texts, servers);
    if (repeated && this.loss.isGenerated) return hasFailed(acceptingInvalidSql(repeated.run));
    // The expectations describe the code that lost, so only the invariants count.
    const violated = repeated?.run.invariants.filter(({ verdict }) => verdict === 'violated') ?? [];
    return violated.some(({ name }) => this.loss.violations.some(({ invariant }) => invariant === name));
  }

  #listBlocks(texts: PartTexts) {
    return listEditableParts(this.loaded).flatMap((part) => {
      const owners = part.kind === 'code' ? this.#listInstances(part.of) : [part.of];
      return owners.map((owner) => toBlock({ ...part, of: owner }, texts[part.id] ?? part.start));
    });
  }

  /** A schedule declares each further instance as a process with a copy of the code. */
  #listInstances(owner: string): string[] {
    const { processes } = this.#scenario;
    const code = findDeclared(owner, processes)?.programOptions.code;
    if (code === undefined) return [];
    return listDeclared(processes)
      .filter(({ programOptions }) => programOptions.code === code)
      .map(({ name }) => name)
      .filter((name) => name === owner || !findDeclared(name, this.loaded.scenario.processes));
  }
}

function listEditableParts({ scenario }: LoadedScenario): ChallengePart[] {
  return assertDefined(scenario.challenge, 'challenge').parts.filter(({ solution }) => solution !== null);
}

class AlreadyLost extends Error {}

/** Runs the branches of a challenge as they are written, with edited solutions. */
export class BranchScreen {
  private readonly loaded: LoadedScenario;
  private readonly deadStatements: readonly string[];
  readonly #scenarios: ScenarioCache;

  /** `deadStatements` are those that fail every time without an edit. */
  constructor(loaded: LoadedScenario, deadStatements: readonly string[]) {
    this.loaded = loaded;
    this.deadStatements = deadStatements;
    this.#scenarios = new ScenarioCache(loaded.scenario);
  }

  /**
   * Whether the solution cannot run, or fails a branch. An edit also fails if it makes a statement fail every time,
   * because it then only disables a mistake.
   */
  async rejects(texts: PartTexts, servers: CachingServerPool): Promise<boolean> {
    const blocks = listEditableParts(this.loaded).map((part) => toBlock(part, texts[part.id] ?? part.start));
    const scenario = this.#scenarios.get(blocks, () => this.#load(texts));
    if (!scenario) return true;
    const runs: SubtestRun[] = [];
    for (const branch of scenario.branches) {
      const run = await tryRun(scenario, branch, servers, (world) => this.#stopIfLost(world, scenario));
      if (!run || hasFailed(run)) return true;
      runs.push({ scenario, run });
    }
    return listDeadStatements(runs).some((statement) => !this.deadStatements.includes(statement));
  }

  /** Saves the recovery, which takes longest if a consumer is stuck. @throws AlreadyLost */
  #stopIfLost({ recorder: { events: trace } }: World, scenario: Scenario): void {
    const breaksHiddenCode = listInvalidStatements({ trace }, scenario).some(({ actor }) =>
      isHiddenCode(actor, scenario),
    );
    if (breaksHiddenCode || eventsOf(trace, 'expectation').some(({ met }) => !met)) throw new AlreadyLost();
  }

  #load(texts: PartTexts): Scenario | null {
    try {
      return applyPartTexts(this.loaded, texts).scenario;
    } catch (error) {
      if (error instanceof StudentCodeError) return null;
      throw error;
    }
  }
}

/** The words of the statements that have run, and never succeeded. */
export function listDeadStatements(runs: readonly SubtestRun[]): string[] {
  const lines = runs
    .flatMap(({ scenario, run }) => traceIterations(run.trace, listCodeProcesses(scenario)))
    .flatMap((iteration) => iteration.lines);
  const listStatements = (hasError: boolean) =>
    lines.flatMap(({ instruction, operation }) =>
      instruction.kind === 'sql' && Boolean(operation.error) === hasError ? toKey(instruction.text) : [],
    );
  const succeeded = new Set(listStatements(false));
  return listStatements(true).filter((statement) => !succeeded.has(statement));
}

/** The runs of the branches as they are written, without those that cannot finish. */
export async function runBranches(
  loaded: LoadedScenario,
  texts: PartTexts,
  servers: CachingServerPool,
): Promise<SubtestRun[]> {
  const { scenario } = applyPartTexts(loaded, texts);
  const runs: SubtestRun[] = [];
  for (const branch of scenario.branches) {
    const run = await tryRun(scenario, branch, servers);
    if (run) runs.push({ scenario, run });
  }
  return runs;
}

/** Returns null if the run cannot start or finish. */
async function tryRun(
  scenario: Scenario,
  branch: BranchSpec,
  servers: CachingServerPool,
  onLastStepEnded?: (world: World) => void,
): Promise<Run | null> {
  try {
    const strict = { ...branch, end: { ...branch.end, violates: null } };
    return await runBranch(scenario, strict, servers.serverFor(scenario), { onLastStepEnded });
  } catch (error) {
    if (!(error instanceof AlreadyLost || error instanceof ScenarioFailed || findErrorStop(error, scenario)))
      throw error;
    return null;
  }
}
