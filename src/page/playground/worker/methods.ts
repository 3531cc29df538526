import { findFaultyLine, gradeTexts, playMoves } from '../../../course/playground/challenge.js';
import type { PlaygroundContext } from '../../../course/playground/context.js';
import { diagnose } from '../../../course/playground/diagnose.js';
import { diagnoseRun } from '../../../course/playground/diagnose-run.js';
import { exportScenario } from '../../../course/playground/export-scenario.js';
import { loadSolution } from '../../../course/playground/load-solution.js';
import { play } from '../../../course/playground/play.js';
import { query } from '../../../course/playground/query.js';
import { report } from '../../../course/playground/report.js';
import { playSchedule } from '../../../course/playground/schedule.js';
import { search } from '../../../course/playground/search.js';
import { sourceText } from '../../../course/playground/source.js';
import { complete } from '../../../explain/completion/complete.js';

/** The simulator methods that the page can call. Arguments, progress and results are plain data. */
export const playgroundMethods = {
  gradeTexts,
  complete,
  diagnose,
  diagnoseRun,
  findFaultyLine,
  loadSolution,
  play,
  playMoves,
  playSchedule,
  query,
  exportScenario,
  report,
  search,
  sourceText,
} satisfies Record<string, (args: never, context: PlaygroundContext<unknown>) => Promise<unknown>>;

type Methods = typeof playgroundMethods;

export type MethodName = keyof Methods;
export type ArgsOf<Name extends MethodName> = Parameters<Methods[Name]>[0];
export type ResultOf<Name extends MethodName> = Awaited<ReturnType<Methods[Name]>>;
export type ProgressOf<Name extends MethodName> =
  Parameters<Methods[Name]> extends [unknown, PlaygroundContext<infer Progress>] ? Progress : never;
