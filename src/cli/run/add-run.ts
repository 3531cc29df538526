import { type Command, Option } from 'commander';
import { separatorOption } from '../../course/commands/course-flags.ts';
import { courseMessages } from '../../course/messages/course-messages.ts';
import { entryOption, moduleOption, withModuleFlag } from '../../javascript/commands/module-option.ts';
import {
  envOption,
  noIsolateOption,
  programOption,
  programTimeoutOption,
} from '../../simulator/commands/external-handler/program-options.ts';
import { RUN_FORMATS, type RunFlags, solutionConflicts, splitOperands } from '../../simulator/commands/run-flags.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { parseTimeout } from '../../terminal/flag-parsers.ts';
import { exitCodesHelp } from '../../terminal/help.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { addEngineOptions, forceOption, keepWritesOption, languageOption } from '../../terminal/shared-options.ts';

export function addRun(program: Command, setExitCode: (code: number) => void): void {
  const { help } = simulatorMessages();
  const variants: string[] = [];
  const run = program.command('run');
  addEngineOptions(
    run
      .description(help.run.about)
      .argument('[scenario]', cliMessages().help.shared.scenario)
      .option('--variant <name>', help.run.variant)
      .on('option:variant', (name: string) => variants.push(name))
      .addOption(moduleOption().conflicts(['predict', 'answers', 'step']))
      .addOption(entryOption().conflicts(['predict', 'answers', 'step']))
      .addOption(programOption().conflicts(['predict', 'answers']))
      .addOption(programTimeoutOption())
      .addOption(envOption())
      .addOption(keepWritesOption())
      .addOption(noIsolateOption())
      .addOption(new Option('--format <format>', cliMessages().help.shared.format).choices(RUN_FORMATS).default('text'))
      .addOption(new Option('--tables <which>', help.run.tables).choices(['all', 'changed', 'none']).default('changed'))
      .option('--branch <branch>', help.run.branch)
      .option('--sql', help.run.sql)
      .option('--payloads', help.run.payloads)
      .addOption(languageOption())
      .option('--no-pager', cliMessages().help.shared.noPager)
      .option('--out <file>', cliMessages().help.shared.out)
      .addOption(forceOption())
      .addOption(new Option('--replay <token>', help.run.replay).conflicts('variant'))
      .addOption(new Option('--step', help.run.step).conflicts(['predict', 'replay', 'out', 'format', 'answers']))
      .addOption(new Option('--predict', help.run.predict).conflicts(['format', 'out']))
      .addOption(new Option('--solution <path>', help.run.solution).conflicts(solutionConflicts))
      // A variadic option would swallow the scenario in `--solution a.yaml save-boris`.
      .on('option:solution', () => run.allowExcessArguments())
      .option('--solution-timeout <duration>', help.run.solutionTimeout, parseTimeout)
      .addOption(separatorOption())
      .option('--hint <n>', help.run.hint)
      .option('--save <file>', help.run.save)
      .option('--plain', help.run.plain)
      .option('--no-progress', courseMessages().help.noProgress)
      .addOption(
        new Option('--answers <file>', help.run.answers).implies({
          predict: true,
        }),
      ),
  )
    .addHelpText('after', exitCodesHelp(help.exitCodes.run))
    .action(async (_: string | undefined, flags: RunFlags) => {
      const { scenario, moreSolutions, isScenarioLast } = splitOperands(run.args, program.args.slice(1));
      const { solution } = flags;
      if (solution !== undefined && (scenario === undefined || isScenarioLast)) {
        const { gradeCourse, namesChallenge } = await import('../../course/commands/solution/grade-course.ts');
        if (scenario === undefined || !namesChallenge(scenario, solution))
          return setExitCode(await gradeCourse([solution, ...run.args], flags));
      }
      if (scenario === undefined) return run.error("error: missing required argument 'scenario'");
      const start = async () => (await import('./run.ts')).run(scenario, { ...flags, variants, moreSolutions });
      setExitCode(await withModuleFlag(flags, { target: scenario, showsConsole: true }, start));
    });
}
