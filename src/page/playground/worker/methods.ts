import { findFaultyLine, gradeTexts, playMoves } from '../../../course/playground/challenge.ts';
import type { PlaygroundContext } from '../../../course/playground/context.ts';
import { diagnose } from '../../../course/playground/diagnose.ts';
import { diagnoseRun } from '../../../course/playground/diagnose-run.ts';
import { exportScenario } from '../../../course/playground/export-scenario.ts';
import { loadSolution } from '../../../course/playground/load-solution.ts';
import { play } from '../../../course/playground/play.ts';
import { query } from '../../../course/playground/query.ts';
import { report } from '../../../course/playground/report.ts';
import { playSchedule } from '../../../course/playground/schedule.ts';
import { search } from '../../../course/playground/search.ts';
import { sourceText } from '../../../course/playground/source.ts';
import { complete } from '../../../explain/completion/complete.ts';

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
