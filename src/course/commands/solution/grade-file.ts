import type { Output } from '../../../cli/output.js';
import { createPrompter } from '../../../cli/terminal/prompter.js';
import { detectDisplay } from '../../../cli/terminal/terminal.js';
import { assertDefined } from '../../../common/base/assert.js';
import { limits } from '../../../common/base/limits.js';
import { suggestCommand } from '../../../simulator/api/suggest-command.js';
import type { RunFlags } from '../../../simulator/commands/run/run-flags.js';
import type { ScenarioCommand } from '../../../simulator/commands/scenario-command.js';
import type { LoadedScenario } from '../../../simulator/load/load.js';
import { Formatter } from '../../../simulator/report/formatter.js';
import { emptySolution } from '../../challenge/solution-file.js';
import { openExtraServer } from '../challenge/extra-servers.js';
import type { GameContext } from '../challenge/game.js';
import { Screen } from '../challenge/screen.js';
import { readSolutionFile } from '../read-solution.js';
import type { GradeOrErrors } from './grade.js';
import { gradeBreakSolution } from './grade-break.js';
import { type GradingRunner, gradeFixSolution } from './grade-fix.js';
import { gradeScheduleSolution } from './grade-schedule.js';

/** The context of a game that never prompts or pauses. */
export function createGradingContext(
  { flags, lang, engine }: ScenarioCommand<RunFlags>,
  loaded: LoadedScenario,
  output: Output,
): GameContext {
  const display = detectDisplay(process.stdout, process.env, flags.out !== undefined);
  const format = new Formatter(lang, { ...display, tables: 'changed' });
  const screen = new Screen(format, output, createPrompter(true), flags.plain === true, null);
  const openServer = (serverCount: number) => openExtraServer(flags, serverCount);
  const suggest = (args: string) => suggestCommand(args, flags);
  return { loaded, screen, server: async () => (await engine).server, openServer, suggest, isInteractive: false };
}

/** `path` is null if the solution consists only of modules. */
export async function gradeFile(
  path: string | null,
  context: GameContext,
  runGrading: GradingRunner,
): Promise<GradeOrErrors> {
  const challenge = assertDefined(context.loaded.scenario.challenge, 'challenge');
  const file = path === null ? emptySolution : readSolutionFile(path, context.loaded, limits.scenarioBytes);
  if ('errors' in file) return file;
  if (challenge.kind === 'schedule') return gradeScheduleSolution(file, challenge, context);
  return challenge.kind === 'break'
    ? gradeBreakSolution(file, challenge, context)
    : gradeFixSolution(file, challenge, context, runGrading);
}
