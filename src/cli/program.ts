import { Command } from 'commander';
import { launchCommand, withLauncher } from '../common/api/launcher.ts';
import { setLanguage } from '../common/messages/language.ts';
import { type CheckFlags, defineCheck } from '../course/commands/check/check-flags.ts';
import {
  addCourseOption,
  defineList,
  defineResults,
  type ListFlags,
  type ResultsFlags,
  useCourse,
} from '../course/commands/course-flags.ts';
import { defineOpen, defineSite, type OpenFlags, type SiteFlags } from '../course/commands/pages/page-flags.ts';
import { addExplain } from '../explain/commands/add-explain.ts';
import { addCompare } from '../simulator/commands/compare/add-compare.ts';
import { exitCodesHelp, setUpHelp } from '../terminal/help.ts';
import { cliMessages } from '../terminal/messages/cli-messages.ts';
import { writeStderr } from '../terminal/stderr.ts';
import { resolveLanguage } from '../terminal/terminal.ts';
import { version } from '../terminal/version.ts';
import { defineVerify, type VerifyFlags } from '../verify/commands/verify-flags.ts';
import { addShow } from './add-file-commands.ts';
import { addAuthoringCommands } from './authoring-commands.ts';
import { addExplore } from './explore/add-explore.ts';
import { addMenu } from './menu/add-menu.ts';
import type { PlayFlags } from './play/play.ts';
import { definePlay } from './play/play-flags.ts';
import { addRun } from './run/add-run.ts';
import { defineServe, type ServeFlags } from './serve/serve-flags.ts';
import { addTest } from './test/add-test.ts';

/** Defines all commands and options. Each command imports its code on demand, so that help stays fast. */
export function createCommandLine(setExitCode: (code: number) => void): Command {
  const { help } = cliMessages();
  const program = new Command('inbox-sim')
    .description(help.program.about)
    .version(version(), '-V, --version', help.program.version)
    .showSuggestionAfterError()
    .addHelpText(
      'after',
      () => `\n${help.program.startHere}\n  ${launchCommand()} list\n  ${launchCommand()} run duplicate-900`,
    )
    .addHelpText('after', `\n${help.program.testingCode}`)
    .addHelpText('after', () => `\n${withLauncher(help.program.otherLanguage)}`)
    .addHelpText('after', exitCodesHelp(help.exitCodes.program));
  // Only commands created after this call inherit these settings.
  program.exitOverride().configureOutput({ writeErr: writeStderr });
  program.commandsGroup(help.program.groups.learn);
  setUpHelp(program);
  program.hook('preAction', async (_, command) => {
    if (command.options.some(({ long }) => long === '--lang'))
      setLanguage(resolveLanguage(command.opts<{ lang?: string }>().lang, process.stdout, process.env));
    await useCourse(command);
  });
  addLearningCommands(program, setExitCode);

  program.commandsGroup(help.program.groups.teach);
  defineSite(program).action(async (folder: string, flags: SiteFlags) =>
    setExitCode(await (await import('../course/commands/pages/site.ts')).site(folder, flags)),
  );
  defineResults(program).action(async (paths: string[], flags: ResultsFlags) =>
    setExitCode(await (await import('../course/commands/results.ts')).results(paths, flags)),
  );
  addAuthoringCommands(program, setExitCode);

  program.commandsGroup(help.program.groups.test);
  defineCheck(program).action(async (command: string, lessons: string[], flags: CheckFlags) =>
    setExitCode(await (await import('../course/commands/check/check.ts')).check(command, lessons, flags)),
  );
  defineVerify(program).action(async (_: string, flags: VerifyFlags, { args }: Command) =>
    setExitCode(await (await import('../verify/commands/verify.ts')).verify(args, flags)),
  );
  defineServe(program).action(async (scenario: string | undefined, flags: ServeFlags) =>
    setExitCode(await (await import('./serve/serve.ts')).serve(scenario, flags)),
  );
  addExplore(program, setExitCode);
  addTest(program, setExitCode);
  addCourseOption(program);
  return program;
}

function addLearningCommands(program: Command, setExitCode: (code: number) => void): void {
  addMenu(program, setExitCode);
  addRun(program, setExitCode);
  defineOpen(program).action(async (target: string | undefined, flags: OpenFlags) =>
    setExitCode(await (await import('../course/commands/pages/open.ts')).open(target, flags)),
  );

  defineList(program).action(async (chapter: string | undefined, flags: ListFlags) =>
    setExitCode(await (await import('../course/commands/list.ts')).list(chapter, flags)),
  );

  addShow(program, setExitCode);
  addExplain(program, setExitCode);
  addCompare(program, setExitCode);
  definePlay(program).action(async (scenario: string | undefined, flags: PlayFlags) =>
    setExitCode(await (await import('./play/play.ts')).play(scenario, flags)),
  );
}
