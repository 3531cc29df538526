import { assertDefined } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import { suggestCommand } from '../../../simulator/api/suggest-command.ts';
import type { RunFlags } from '../../../simulator/commands/run-flags.ts';
import type { ScenarioCommand } from '../../../simulator/commands/scenario-command.ts';
import type { LoadedScenario } from '../../../simulator/load/load.ts';
import { Formatter } from '../../../simulator/report/formatter.ts';
import { createPrompter } from '../../../terminal/interactive/prompter.ts';
import type { Output } from '../../../terminal/output.ts';
import { detectDisplay } from '../../../terminal/terminal.ts';
import { emptySolution } from '../../challenge/solution-file.ts';
import { openExtraServer } from '../challenge/extra-servers.ts';
import type { GameContext } from '../challenge/game.ts';
import { Screen } from '../challenge/screen.ts';
import { readSolutionFile } from '../read-solution.ts';
import type { GradeOrErrors } from './grade.ts';
import { gradeBreakSolution } from './grade-break.ts';
import { type GradingRunner, gradeFixSolution } from './grade-fix.ts';
import { gradeScheduleSolution } from './grade-schedule.ts';

/** The context of a game that never prompts or pauses. */
export function createGradingContext(
  command: ScenarioCommand<RunFlags>,
  loaded: LoadedScenario,
  output: Output,
): GameContext {
  const { flags, engine } = command;
  const format = createGradingFormatter(command);
  const screen = new Screen(format, output, createPrompter(true), flags.plain === true, null);
  const openServer = (serverCount: number) => openExtraServer(flags, serverCount);
  const suggest = (args: string) => suggestCommand(args, flags);
  return { loaded, screen, server: async () => (await engine).server, openServer, suggest, isInteractive: false };
}

export function createGradingFormatter({ flags, lang }: ScenarioCommand<RunFlags>): Formatter {
  const display = detectDisplay(process.stdout, process.env, flags.out !== undefined);
  return new Formatter(lang, { ...display, tables: 'changed' });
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
