import { type Command, Option } from 'commander';
import { words } from '../app/words.js';
import {
  budgetFlag,
  type ExploreFlags,
  exploreBounds,
  faultsFlag,
  processesFlag,
  usualFaults,
} from './commands/explore/explore-flags.js';
import type { MenuFlags } from './commands/menu.js';
import type { PlayFlags } from './commands/play/play.js';
import { mebibytesFlag, timeoutFlag, wholeFlag } from './flag-values.js';
import { exitCodesHelp } from './help.js';
import { lang } from './shared-options.js';

/** What `inbox-sim` alone is on a terminal. */
export function addMenu(program: Command, done: (code: number) => void): void {
  const { help } = words();
  program
    .command('menu')
    .description(help.menu.about)
    .option('--no-progress', help.menu.noProgress)
    .option('--plain', help.menu.plain)
    .addOption(lang())
    .action(async (flags: MenuFlags) => {
      if (process.stdin.isTTY && process.stdout.isTTY) done(await (await import('./commands/menu.js')).menu(flags));
      else program.outputHelp();
    });
}

/** Everything that can happen. */
export function addExplore(program: Command, done: (code: number) => void): void {
  const { help } = words();
  const upTo = (most: number) => (text: string) => wholeFlag(text, [0, most]);
  program
    .command('explore')
    .summary(help.explore.about)
    .description(`${help.explore.about}\n\n${help.explore.details}`)
    .argument('<scenario>', help.shared.scenario)
    .option('--variant <name>', help.explore.variant)
    .option('--against <name>', help.explore.against)
    .option('--branch <name>', help.explore.branch)
    .addOption(
      new Option('--faults <kinds>', help.explore.faults)
        .argParser(faultsFlag)
        .default(usualFaults, usualFaults.join(', ')),
    )
    .option('--max-faults <n>', help.explore.maxFaults, upTo(exploreBounds.faults))
    .option('--crashes <n>', help.explore.crashes, upTo(exploreBounds.faults))
    .option('--processes <n>', help.explore.processes, processesFlag, 1)
    .addOption(
      new Option('--budget <n|duration>', help.explore.budget)
        .argParser(budgetFlag)
        .default({ schedules: exploreBounds.schedules }, String(exploreBounds.schedules)),
    )
    .addOption(
      new Option('--sample <n>', help.explore.sample).argParser(upTo(exploreBounds.samples)).conflicts('budget'),
    )
    .option('--seed <n>', help.explore.seed, upTo(exploreBounds.seed), 1)
    .option('--save <file>', help.explore.save)
    .addOption(
      new Option('--format <format>', help.shared.format).choices(['text', 'json', 'markdown']).default('text'),
    )
    .addOption(lang())
    .option('--no-pager', help.shared.noPager)
    .option('--out <file>', help.shared.out)
    .option('--statement-timeout <duration>', help.shared.statementTimeout, timeoutFlag)
    .option('--memory-limit <MiB>', help.shared.memoryLimit, mebibytesFlag)
    .addHelpText('after', exitCodesHelp('explore'))
    .action(async (scenario: string, flags: ExploreFlags) =>
      done(await (await import('./commands/explore/explore.js')).explore(scenario, flags)),
    );
}

/** A world to play with. */
export function addPlay(program: Command, done: (code: number) => void): void {
  const { help } = words();
  program
    .command('play')
    .description(help.play.about)
    .argument('[scenario]', help.play.scenario)
    .option('--variant <name>', help.play.variant)
    .option('--plain', help.play.plain)
    .addOption(lang())
    .option('--statement-timeout <duration>', help.shared.statementTimeout, timeoutFlag)
    .option('--memory-limit <MiB>', help.shared.memoryLimit, mebibytesFlag)
    .action(async (scenario: string | undefined, flags: PlayFlags) =>
      done(await (await import('./commands/play/play.js')).play(scenario, flags)),
    );
}
