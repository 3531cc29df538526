import type { Command } from 'commander';
import { limits } from '../../../common/base/limits.ts';
import type { LimitOptions } from '../../../servers/postgres/limit-options.ts';
import {
  envOption,
  type HandlerFlags,
  noIsolateOption,
  programTimeoutOption,
} from '../../../simulator/commands/external-handler/program-options.ts';
import { parseReporter, parseWorkers, type TestFlags } from '../../../simulator/commands/suite/test-flags.ts';
import { simulatorMessages } from '../../../simulator/messages/simulator-messages.ts';
import { SUITE_REPORTERS } from '../../../simulator/report/reporters/reporter.ts';
import { parseInteger } from '../../../terminal/flag-parsers.ts';
import { exitCodesHelp } from '../../../terminal/help.ts';
import { addEngineOptions, forceOption, keepWritesOption, languageOption } from '../../../terminal/shared-options.ts';
import { courseCommandMessages } from '../../messages/course-command-messages.ts';
import { courseMessages } from '../../messages/course-messages.ts';

export interface CheckFlags
  extends LimitOptions,
    HandlerFlags,
    Pick<TestFlags, 'bail' | 'workers' | 'reporter' | 'force' | 'lang' | 'postgres'> {
  readonly everyFault?: boolean;
  readonly budget?: number;
  readonly course?: string;
  /** False with `--no-progress`. */
  readonly progress: boolean;
}

/** Defines the `check` command. The caller attaches its action. */
export function defineCheck(program: Command): Command {
  const { help, grade } = courseCommandMessages();
  const { race, faults } = limits.externalHandler.searchSchedules;
  return addEngineOptions(
    program
      .command('check')
      .summary(grade.help.about)
      .description(`${grade.help.about}\n\n${grade.help.details}`)
      .argument('<command>', grade.help.command)
      .argument('[lessons...]', grade.help.lessons)
      .option('--every-fault', grade.help.everyFault)
      .option('--budget <n>', grade.help.budget(race, faults), (text) =>
        parseInteger(text, [1, limits.grading.schedules]),
      )
      .option('--bail', grade.help.bail)
      .option('--workers <n>', simulatorMessages().help.test.workers, parseWorkers, 1)
      .option(
        '--reporter <name[:file]>',
        simulatorMessages().help.test.reporter(SUITE_REPORTERS.join(', ')),
        parseReporter,
      )
      .option('--no-progress', courseMessages().help.noCheckProgress)
      .addOption(forceOption())
      .addOption(programTimeoutOption())
      .addOption(envOption())
      .addOption(keepWritesOption())
      .addOption(noIsolateOption()),
  )
    .addOption(languageOption())
    .addHelpText('after', exitCodesHelp(help.exitCodes.check));
}
