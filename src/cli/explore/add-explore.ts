import { type Command, Option } from 'commander';
import { defaultSearchFaults } from '../../common/model/fault.ts';
import { exploreBounds } from '../../explore/explore-defaults.ts';
import { exploreMessages } from '../../explore/messages/explore-messages.ts';
import { entryOption, moduleOption, withModuleFlag } from '../../javascript/commands/module-option.ts';
import {
  envOption,
  noIsolateOption,
  programOption,
  programTimeoutOption,
} from '../../simulator/commands/external-handler/program-options.ts';
import { parseInteger, parseMemoryLimit, parseTimeout } from '../../terminal/flag-parsers.ts';
import { exitCodesHelp } from '../../terminal/help.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { forceOption, keepWritesOption, languageOption, postgresOption } from '../../terminal/shared-options.ts';
import { type ExploreFlags, parseBudget, parseFaults, parseProcesses } from './explore-flags.ts';

export function addExplore(program: Command, setExitCode: (code: number) => void): void {
  const { help } = exploreMessages();
  const integerUpTo = (max: number) => (text: string) => parseInteger(text, [0, max]);
  program
    .command('explore')
    .summary(help.explore.about)
    .description(`${help.explore.about}\n\n${help.explore.details}`)
    .argument('<scenario>', cliMessages().help.shared.scenario)
    .addOption(new Option('--quick', help.explore.quick).conflicts('thorough'))
    .option('--thorough', help.explore.thorough)
    .addOption(
      new Option('--depth <n>', help.explore.depth)
        .argParser((text) => parseInteger(text, exploreBounds.depth))
        .conflicts(['program', 'postgres', 'sample']),
    )
    .option('--variant <name>', help.explore.variant)
    .option('--against <name>', help.explore.against)
    .addOption(moduleOption())
    .addOption(entryOption())
    .addOption(programOption())
    .addOption(programTimeoutOption())
    .addOption(envOption())
    .addOption(keepWritesOption())
    .addOption(noIsolateOption())
    .option('--branch <branch>', help.explore.branch)
    .option('--faults <kinds>', help.explore.faults(defaultSearchFaults.join(', ')), parseFaults)
    .option('--max-faults <n>', help.explore.maxFaults, integerUpTo(exploreBounds.faults))
    .option('--crashes <n>', help.explore.crashes, integerUpTo(exploreBounds.faults))
    .option('--processes <n>', help.explore.processes, parseProcesses, 1)
    .option('--budget <n|duration>', help.explore.budget, parseBudget)
    .addOption(
      new Option('--sample <n>', help.explore.sample).argParser(integerUpTo(exploreBounds.samples)).conflicts('budget'),
    )
    .option('--seed <n>', help.explore.seed, integerUpTo(exploreBounds.seed), 1)
    .option('--workers <n>', help.explore.workers, (text) => parseInteger(text, exploreBounds.workers))
    .option('--save <file>', help.explore.save)
    .addOption(
      new Option('--format <format>', cliMessages().help.shared.format)
        .choices(['text', 'json', 'markdown'])
        .default('text'),
    )
    .addOption(languageOption())
    .option('--no-pager', cliMessages().help.shared.noPager)
    .option('--out <file>', cliMessages().help.shared.out)
    .addOption(forceOption())
    .addOption(postgresOption())
    .option('--statement-timeout <duration>', cliMessages().help.shared.statementTimeout, parseTimeout)
    .option('--memory-limit <MiB>', cliMessages().help.shared.memoryLimit, parseMemoryLimit)
    .addHelpText('after', exitCodesHelp(help.exitCodes.explore))
    .action(async (scenario: string, flags: ExploreFlags) => {
      const start = async () => (await import('./explore.ts')).explore(scenario, flags);
      setExitCode(await withModuleFlag(flags, { target: scenario, showsConsole: false, reportsCrashes: true }, start));
    });
}
