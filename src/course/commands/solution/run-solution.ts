import { resolve } from 'node:path';
import { UsageError } from '../../../common/model/errors.ts';
import { listDeclared } from '../../../common/model/instance-name.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { exploreMessages } from '../../../explore/messages/explore-messages.ts';
import { findModulePath } from '../../../javascript/commands/module-option.ts';
import { pathArgument, suggestCommand } from '../../../simulator/api/suggest-command.ts';
import { openNamedOutput } from '../../../simulator/commands/files/named-output.ts';
import { withReportOutput } from '../../../simulator/commands/report-output.ts';
import { findClassOnlyOption, type RunFlags } from '../../../simulator/commands/run-flags.ts';
import type { ScenarioCommand } from '../../../simulator/commands/scenario-command.ts';
import { scenarioInputPaths } from '../../../simulator/commands/scenario-inputs.ts';
import type { LoadedScenario } from '../../../simulator/load/load.ts';
import { exitCodes } from '../../../terminal/exit-codes.ts';
import { checkNameEncoding } from '../../../terminal/files/file-names.ts';
import { withSavedMark } from '../../../terminal/files/saved-mark.ts';
import { cliMessages } from '../../../terminal/messages/cli-messages.ts';
import type { Output } from '../../../terminal/output.ts';
import { writeStderr } from '../../../terminal/stderr.ts';
import { formatSavedRun } from '../../challenge/saved-run.ts';
import { solutionMessages } from '../../challenge/solution-texts.ts';
import { finishWin } from '../challenge/challenge.ts';
import { gradeWithProgress } from '../challenge/grading-progress.ts';
import { isFolderOrPattern } from './class-files.ts';
import type { Grade } from './grade.ts';
import { gradeClass } from './grade-class.ts';
import { createGradingContext, gradeFile } from './grade-file.ts';
import { parseHintCount, showHints } from './hint-option.ts';
import { createReportHeader } from './report-header.ts';
import { renderGradeJson, showSolutionErrors } from './solution-report.ts';

type Command = ScenarioCommand<RunFlags>;

const exitCodeByResult = { won: exitCodes.success, lost: exitCodes.unexpected, undecided: exitCodes.inconclusive };

/** Implements `run --solution`, which never prompts or pauses. Returns the exit code. */
export function runSolution(command: Command, loaded: LoadedScenario): Promise<number> {
  const { flags, lang } = command;
  const { solution, format, save, out } = flags;
  const namedPaths = solution === undefined ? [] : [solution, ...(flags.moreSolutions ?? [])];
  for (const namedPath of namedPaths) checkNameEncoding(namedPath);
  const [solutionPath, ...moreSolutions] = namedPaths;
  const modulePath = findModulePath(flags);
  const path = solutionPath ?? modulePath;
  if (path === undefined && save !== undefined) throw new UsageError(solutionMessages.saveNeedsSolution[lang]);
  if (path === undefined)
    throw new UsageError(solutionMessages.needsSolution(findClassOnlyOption(flags) ?? '--hint')[lang]);
  const { challenge } = loaded.scenario;
  if (!challenge) throw new UsageError(solutionMessages.notChallenge(escapeControlChars(loaded.file.target))[lang]);
  if (format !== 'text' && format !== 'json' && format !== 'csv')
    throw new UsageError(solutionMessages.wrongFormat(format)[lang]);
  const isClass = moreSolutions.length > 0 || isFolderOrPattern(path) || findClassOnlyOption(flags) !== null;
  if (modulePath !== undefined) checkModules(loaded, flags.module ? '--module' : '--entry', isClass);
  if (isClass) return gradeClass(command, loaded, [path, ...moreSolutions]);
  if (save !== undefined && out !== undefined && resolve(save) === resolve(out))
    throw new UsageError(cliMessages().sameFile('--out', '--save'));
  const askedHintCount = parseHintCount(flags.hint, challenge, lang);
  const inputs = [...scenarioInputPaths(loaded), path];
  return withReportOutput(command, inputs, async (output) => {
    const saveOutput = save === undefined ? null : openNamedOutput('--save', save, { ...flags, inputs });
    try {
      const context = createGradingContext(command, loaded, output);
      const { screen } = context;
      const header = flags.format === 'json' && createReportHeader(loaded);
      const grade = await gradeFile(solutionPath ?? null, context, (texts) => gradeWithProgress(texts, context));
      const hintCount = 'result' in grade && grade.result === 'won' ? 0 : askedHintCount;
      if (header) output.write(await renderGradeJson(grade, path, loaded, header, hintCount));
      else if ('errors' in grade) {
        showSolutionErrors(grade, path, screen);
        showHints(hintCount, challenge, { offersNext: false }, screen);
      } else {
        await grade.show();
        showHints(hintCount, challenge, { offersNext: grade.result === 'lost' }, screen);
        const report = await grade.findCulprit?.();
        if (report) screen.show([...report.lines, ...(saveOutput ? [] : report.renderCommands(solutionPath ?? null))]);
        // A script is probably grading someone else's work, so its wins are not the user's progress.
        const isOwnWork = process.stdout.isTTY && out === undefined;
        if (grade.result === 'won' && isOwnWork) finishWin(command, loaded, isOwnWork, screen);
      }
      await screen.flush();
      await output.finish();
      if ('errors' in grade) return exitCodes.usage;
      if (saveOutput) await saveFailingRun(grade, saveOutput, command, loaded);
      return exitCodeByResult[grade.result];
    } finally {
      saveOutput?.abandon();
    }
  });
}

/** A module is one student's solution to a fix challenge. @throws UsageError */
function checkModules({ scenario, lang }: LoadedScenario, flag: string, isClass: boolean): void {
  const { challenge, processes } = scenario;
  const isEditable = (name: string) =>
    challenge?.kind === 'fix' && challenge.parts.some(({ id, solution }) => id === `code:${name}` && solution !== null);
  const fixedProcess = listDeclared(processes).find(({ name, module }) => module && !isEditable(name));
  const problem = isClass
    ? solutionMessages.moduleInClass(flag)
    : fixedProcess && solutionMessages.fixedCode(flag, fixedProcess.name);
  if (problem) throw new UsageError(problem[lang]);
}

async function saveFailingRun(
  grade: Grade,
  output: Output,
  { flags, lang }: Command,
  loaded: LoadedScenario,
): Promise<void> {
  const scenario = await grade.toScenario?.();
  if (!scenario) return writeStderr(`inbox-sim: ${exploreMessages().nothingToSave}\n`);
  output.write(withSavedMark(formatSavedRun(scenario.text, scenario.branch, loaded)));
  await output.finish();
  const watchCommand = suggestCommand(`run ${pathArgument(flags.save ?? '')}`, {
    lang: flags.lang,
    module: flags.module,
    entry: flags.entry,
  });
  writeStderr(`${solutionMessages.saved[lang]}\n   ${escapeControlChars(watchCommand)}\n`);
}
