import type { StateChecker } from '../compare/state-checker.ts';
import { Harness } from '../harness/harness.ts';
import type { SharedResources } from '../harness/servers.ts';
import { startService } from '../harness/start-service.ts';
import type { Subscriptions } from '../harness/subscriptions.ts';
import { type BaselineRun, extractCommits } from '../model/checkpoint.ts';
import { watchTimes } from '../model/timing.ts';
import type { Commit } from './input-commits.ts';
import { tablesWritten } from './wait-until-idle.ts';

/** What the service does without any input. */
export interface IdleRun {
  /** Includes the commits at startup, unless the service creates its own tables. */
  readonly commits: readonly Commit[];
  /** The tables that it still writes long after startup. */
  readonly busyTables: readonly string[];
  readonly shapes: ReadonlySet<string>;
  /** The longest interval between two executions of a statement, up to the watch time. */
  readonly longestPause: number;
}

/** Watches the service for twice the watch time, so that every shorter period is seen in full. */
export function runIdle(
  resources: SharedResources,
  checker: StateChecker,
  subscriptions: Subscriptions,
): Promise<IdleRun> {
  const watchTime = watchTimes(resources.service).baseline;
  return Harness.with(resources, checker, subscriptions, async (harness) => {
    const { journal } = harness;
    await harness.watchTables();
    await startService(harness);
    journal.statementTimes.clear();
    const watch = async () => {
      // Reading the state installs the triggers on new tables.
      await harness.waitWhile(() => harness.state().then(() => true), watchTime);
      return journal.drainSideEffects();
    };
    const earlyEffects = await watch();
    const lateEffects = await watch();
    const pauses = journal.statementTimesFor((await harness.state()).tables).map(({ longestPause }) => longestPause);
    return {
      commits: extractCommits([...earlyEffects, ...lateEffects]),
      busyTables: tablesWritten(lateEffects),
      shapes: new Set(journal.drainStatements().statements.map(({ shape }) => shape)),
      longestPause: Math.max(0, ...pauses.filter((pause) => pause <= watchTime)),
    };
  });
}

/** Drops the statements of a rare periodic job that happened to run during one of several similar inputs. */
export function withoutStrayStatements(run: BaselineRun, { shapes }: IdleRun): BaselineRun {
  const workCheckpoints = run.checkpoints.slice(1).filter(({ sideEffects }) => sideEffects.length > 0);
  const inputShapes = workCheckpoints.flatMap(({ statements }) => statements.map(({ shape }) => shape));
  const isStray = (shape: string) =>
    shapes.has(shape) && workCheckpoints.length > 1 && inputShapes.indexOf(shape) === inputShapes.lastIndexOf(shape);
  const checkpoints = run.checkpoints.map((checkpoint) => ({
    ...checkpoint,
    statements: checkpoint.statements.filter(({ shape }) => !isStray(shape)),
  }));
  return { ...run, checkpoints };
}
