import { Command, Option } from 'commander';
import { launchCommand, withLauncher } from '../common/api/launcher.js';
import { defaultSearchFaults } from '../common/model/fault.js';
import { type CheckFlags, defineCheck } from '../course/commands/check/check-flags.js';
import {
  addCourseOption,
  defineList,
  defineResults,
  type ListFlags,
  type ResultsFlags,
  useCourse,
} from '../course/commands/course-flags.js';
import type { MenuFlags } from '../course/commands/menu.js';
import { defineOpen, defineSite, type OpenFlags, type SiteFlags } from '../course/commands/pages/page-flags.js';
import { courseMessages } from '../course/messages/course-messages.js';
import type { ExplainFlags } from '../explain/commands/explain.js';
import { type ExploreFlags, parseBudget, parseFaults, parseProcesses } from '../explore/commands/explore-flags.js';
import { exploreBounds } from '../explore/explore-defaults.js';
import { entryOption, moduleOption, withModuleFlag } from '../javascript/commands/module-option.js';
import { defineServe, type ServeFlags } from '../serve/commands/serve-flags.js';
import type { CompareFlags } from '../simulator/commands/compare/compare-flags.js';
import { programOption, programTimeoutOption } from '../simulator/commands/external-handler/program-options.js';
import type { PlayFlags } from '../simulator/commands/play/play.js';
import { definePlay } from '../simulator/commands/play/play-flags.js';
import { RUN_FORMATS, type RunFlags, solutionConflicts, splitOperands } from '../simulator/commands/run/run-flags.js';
import type { ShowFlags } from '../simulator/commands/show.js';
import {
  defaultMutantCount,
  parseFilter,
  parseMutantBudget,
  parseRepeat,
  parseReporter,
  parseWorkers,
  type TestFlags,
} from '../simulator/commands/test/test-flags.js';
import { SUITE_REPORTERS } from '../simulator/report/reporters/reporter.js';
import { defineVerify, type VerifyFlags } from '../verify/commands/verify-flags.js';
import { addAuthoringCommands } from './authoring-commands.js';
import { parseInteger, parseMemoryLimit, parseTimeout } from './flag-parsers.js';
import { exitCodesHelp, setUpHelp } from './help.js';
import { cliMessages, setLanguage } from './messages/cli-messages.js';
import { addEngineOptions, forceOption, languageOption, postgresOption, separatorOption } from './shared-options.js';
import { writeStderr } from './stderr.js';
import { resolveLanguage } from './terminal/terminal.js';
import { version } from './version.js';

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
    .addHelpText('after', exitCodesHelp('program'));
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
    setExitCode(await (await import('../course/commands/pages/site.js')).site(folder, flags)),
  );
  defineResults(program).action(async (paths: string[], flags: ResultsFlags) =>
    setExitCode(await (await import('../course/commands/results.js')).results(paths, flags)),
  );
  addAuthoringCommands(program, setExitCode);

  program.commandsGroup(help.program.groups.test);
  defineCheck(program).action(async (command: string, lessons: string[], flags: CheckFlags) =>
    setExitCode(await (await import('../course/commands/check/check.js')).check(command, lessons, flags)),
  );
  defineVerify(program).action(async (_: string, flags: VerifyFlags, { args }: Command) =>
    setExitCode(await (await import('../verify/commands/verify.js')).verify(args, flags)),
  );
  defineServe(program).action(async (scenario: string | undefined, flags: ServeFlags) =>
    setExitCode(await (await import('../serve/commands/serve.js')).serve(scenario, flags)),
  );
  addExplore(program, setExitCode);
  addTest(program, setExitCode);
  addCourseOption(program);
  return program;
}

function addLearningCommands(program: Command, setExitCode: (code: number) => void): void {
  const { help } = cliMessages();
  addMenu(program, setExitCode);
  addRun(program, setExitCode);
  defineOpen(program).action(async (target: string | undefined, flags: OpenFlags) =>
    setExitCode(await (await import('../course/commands/pages/open.js')).open(target, flags)),
  );

  defineList(program).action(async (chapter: string | undefined, flags: ListFlags) =>
    setExitCode(await (await import('../course/commands/list.js')).list(chapter, flags)),
  );

  program
    .command('show')
    .description(help.show.about)
    .argument('<scenario>', help.shared.scenario)
    .addOption(languageOption())
    .action(async (scenario: string, flags: ShowFlags) =>
      setExitCode(await (await import('../simulator/commands/show.js')).show(scenario, flags)),
    );

  program
    .command('explain')
    .description(help.explain.about)
    .argument('[term...]', help.explain.term)
    .addOption(languageOption())
    .action(async (term: string[], flags: ExplainFlags) =>
      setExitCode(await (await import('../explain/commands/explain.js')).explain(term, flags)),
    );

  addCompare(program, setExitCode);
  definePlay(program).action(async (scenario: string | undefined, flags: PlayFlags) =>
    setExitCode(await (await import('../simulator/commands/play/play.js')).play(scenario, flags)),
  );
}

function addRun(program: Command, setExitCode: (code: number) => void): void {
  const { help } = cliMessages();
  const variants: string[] = [];
  const run = program.command('run');
  addEngineOptions(
    run
      .description(help.run.about)
      .argument('<scenario>', help.shared.scenario)
      .option('--variant <name>', help.run.variant)
      .on('option:variant', (name: string) => variants.push(name))
      .addOption(moduleOption().conflicts(['predict', 'answers', 'step']))
      .addOption(entryOption().conflicts(['predict', 'answers', 'step']))
      .addOption(programOption().conflicts(['predict', 'answers']))
      .addOption(programTimeoutOption())
      .addOption(new Option('--format <format>', help.shared.format).choices(RUN_FORMATS).default('text'))
      .addOption(new Option('--tables <which>', help.run.tables).choices(['all', 'changed', 'none']).default('changed'))
      .option('--branch <branch>', help.run.branch)
      .option('--sql', help.run.sql)
      .option('--payloads', help.run.payloads)
      .addOption(languageOption())
      .option('--no-pager', help.shared.noPager)
      .option('--out <file>', help.shared.out)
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
    .addHelpText('after', exitCodesHelp('run'))
    .action(async (_: string, flags: RunFlags) => {
      const { scenario, moreSolutions } = splitOperands(run.args, program.args.slice(1));
      const start = async () =>
        (await import('../simulator/commands/run/run.js')).run(scenario, { ...flags, variants, moreSolutions });
      setExitCode(await withModuleFlag(flags, { target: scenario, showsConsole: true }, start));
    });
}

function addCompare(program: Command, setExitCode: (code: number) => void): void {
  const { help } = cliMessages();
  addEngineOptions(
    program
      .command('compare')
      .description(help.compare.about)
      .argument('<scenario>', help.shared.scenario)
      .argument('<variant>', help.compare.variant)
      .argument('[other]', help.compare.other)
      .addOption(programOption())
      .addOption(programTimeoutOption())
      .addOption(new Option('--format <format>', help.shared.format).choices(['text', 'json']).default('text'))
      .addOption(languageOption())
      .option('--no-pager', help.shared.noPager)
      .option('--out <file>', help.shared.out)
      .addOption(forceOption()),
  )
    .addHelpText('after', exitCodesHelp('compare'))
    .action(
      async (scenario: string, left: string, right: string | undefined, flags: CompareFlags, command: Command) => {
        if (right === undefined && !flags.program) command.error("error: missing required argument 'other'");
        setExitCode(
          await (await import('../simulator/commands/compare/compare.js')).compare(scenario, left, right, flags),
        );
      },
    );
}

function addTest(program: Command, setExitCode: (code: number) => void): void {
  const { help } = cliMessages();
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
    .addHelpText('after', exitCodesHelp('test'))
    .action(async (paths: string[], flags: TestFlags) => {
      const start = async () => (await import('../simulator/commands/test/test.js')).test({ ...flags, paths });
      setExitCode(await withModuleFlag(flags, { target: null, showsConsole: false }, start));
    });
}

/** The default command. Without a terminal it prints the help. */
function addMenu(program: Command, setExitCode: (code: number) => void): void {
  const { help } = cliMessages();
  program
    .command('menu')
    .description(help.menu.about)
    .option('--no-progress', help.menu.noProgress)
    .option('--plain', help.menu.plain)
    .addOption(languageOption())
    .action(async (flags: MenuFlags) => {
      if (process.stdin.isTTY && process.stdout.isTTY)
        setExitCode(await (await import('../course/commands/menu.js')).menu(flags));
      else program.outputHelp();
    });
}

function addExplore(program: Command, setExitCode: (code: number) => void): void {
  const { help } = cliMessages();
  const integerUpTo = (max: number) => (text: string) => parseInteger(text, [0, max]);
  program
    .command('explore')
    .summary(help.explore.about)
    .description(`${help.explore.about}\n\n${help.explore.details}`)
    .argument('<scenario>', help.shared.scenario)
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
      new Option('--format <format>', help.shared.format).choices(['text', 'json', 'markdown']).default('text'),
    )
    .addOption(languageOption())
    .option('--no-pager', help.shared.noPager)
    .option('--out <file>', help.shared.out)
    .addOption(forceOption())
    .addOption(postgresOption())
    .option('--statement-timeout <duration>', help.shared.statementTimeout, parseTimeout)
    .option('--memory-limit <MiB>', help.shared.memoryLimit, parseMemoryLimit)
    .addHelpText('after', exitCodesHelp('explore'))
    .action(async (scenario: string, flags: ExploreFlags) => {
      const start = async () => (await import('../explore/commands/explore.js')).explore(scenario, flags);
      setExitCode(await withModuleFlag(flags, { target: scenario, showsConsole: false, reportsCrashes: true }, start));
    });
}
