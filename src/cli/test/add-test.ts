import { type Command, Option } from 'commander';
import { entryOption, moduleOption, withModuleFlag } from '../../javascript/commands/module-option.ts';
import {
  envOption,
  noIsolateOption,
  programOption,
  programTimeoutOption,
} from '../../simulator/commands/external-handler/program-options.ts';
import {
  defaultMutantCount,
  parseFilter,
  parseMutantBudget,
  parseRepeat,
  parseReporter,
  parseWorkers,
  type TestFlags,
} from '../../simulator/commands/suite/test-flags.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { SUITE_REPORTERS } from '../../simulator/report/reporters/reporter.ts';
import { exitCodesHelp } from '../../terminal/help.ts';
import { addEngineOptions, forceOption, keepWritesOption, languageOption } from '../../terminal/shared-options.ts';

export function addTest(program: Command, setExitCode: (code: number) => void): void {
  const { help } = simulatorMessages();
  addEngineOptions(
    program
      .command('test')
      .description(help.test.about)
      .argument('[paths...]', help.test.paths)
      .option('-u, --update', help.test.update)
      .option('--prune', help.test.prune)
      .addOption(new Option('--no-snapshots', help.test.noSnapshots).conflicts(['update', 'prune']))
      .option('--filter <pattern>', help.test.filter, parseFilter)
      .option('--variant <name>', help.test.variant)
      .addOption(moduleOption().conflicts(['update', 'prune', 'watch']))
      .addOption(entryOption().conflicts(['update', 'prune', 'watch']))
      .addOption(programOption().conflicts(['update', 'prune', 'variant']))
      .addOption(programTimeoutOption())
      .addOption(envOption())
      .addOption(keepWritesOption())
      .addOption(noIsolateOption())
      .addOption(new Option('--mutants', help.test.mutants).conflicts(['module', 'entry', 'program']))
      .addOption(
        new Option('--budget <n|duration>', help.test.budget(defaultMutantCount))
          .argParser(parseMutantBudget)
          .implies({ mutants: true }),
      )
      .option('--full-diff', help.test.fullDiff)
      .option('--bail', help.test.bail)
      .option('--repeat <n>', help.test.repeat, parseRepeat, 1)
      .option('--workers <n>', help.test.workers, parseWorkers, 1)
      .option('--list', help.test.list)
      .option('--watch', help.test.watch)
      .option('--reporter <name[:file]>', help.test.reporter(SUITE_REPORTERS.join(', ')), parseReporter)
      .addOption(forceOption()),
  )
    .addOption(languageOption())
    .addHelpText('after', exitCodesHelp(help.exitCodes.test))
    .action(async (paths: string[], flags: TestFlags) => {
      const start = async () => (await import('./test.ts')).test({ ...flags, paths });
      setExitCode(await withModuleFlag(flags, { target: null, showsConsole: false }, start));
    });
}
