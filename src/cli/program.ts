import { Command, Option } from 'commander';
import { setLanguage, words } from '../app/words.js';
import { SUITE_REPORTERS } from '../report/reporters/reporter.js';
import type { CompareFlags } from './commands/compare/compare-flags.js';
import type { ExplainFlags } from './commands/explain.js';
import type { ListFlags } from './commands/list.js';
import type { NewFlags } from './commands/new/new.js';
import { TEMPLATES } from './commands/new/templates/template.js';
import type { RunFlags } from './commands/run/run-flags.js';
import type { ShowFlags } from './commands/show.js';
import { filterFlag, repeatFlag, reporterFlag, type TestFlags, workersFlag } from './commands/test/test-flags.js';
import type { ValidateFlags } from './commands/validate.js';
import { addExplore, addMenu, addPlay } from './hands-on.js';
import { exitCodesHelp, setUpHelp } from './help.js';
import { lang, withLimits } from './shared-options.js';
import { writeStderr } from './stderr.js';
import { languageOf } from './terminal/terminal.js';
import { version } from './version.js';

/** The command line. Each command loads what it needs when it is called, so that help stays instant. */
export function commandLine(done: (code: number) => void): Command {
  const { help } = words();
  const program = new Command('inbox-sim')
    .description(help.program.about)
    .version(version(), '-V, --version', help.program.version)
    .showSuggestionAfterError()
    .addHelpText('after', `\n${help.program.startHere}\n  inbox-sim list\n  inbox-sim run duplicate-900`)
    .addHelpText('after', `\n${help.program.otherLanguage}`)
    .addHelpText('after', exitCodesHelp('run'));
  // Both are inherited only by commands that are made afterwards.
  program.exitOverride().configureOutput({ writeErr: writeStderr });
  setUpHelp(program);
  program.hook('preAction', (_, command) => {
    if (command.options.some(({ long }) => long === '--lang'))
      setLanguage(languageOf(command.opts<{ lang?: string }>().lang, process.stdout, process.env));
  });
  addMenu(program, done);
  addRun(program, done);

  program
    .command('list')
    .description(help.list.about)
    .addOption(new Option('--format <format>', help.shared.format).choices(['text', 'json']).default('text'))
    .addOption(lang())
    .action(async (flags: ListFlags) => done(await (await import('./commands/list.js')).list(flags)));

  program
    .command('show')
    .description(help.show.about)
    .argument('<scenario>', help.shared.scenario)
    .addOption(lang())
    .action(async (scenario: string, flags: ShowFlags) =>
      done(await (await import('./commands/show.js')).show(scenario, flags)),
    );

  program
    .command('explain')
    .description(help.explain.about)
    .argument('[term...]', help.explain.term)
    .addOption(lang())
    .action(async (term: string[], flags: ExplainFlags) =>
      done(await (await import('./commands/explain.js')).explain(term, flags)),
    );

  addCompare(program, done);
  addExplore(program, done);
  addPlay(program, done);
  addWritersCommands(program, done);
  addTest(program, done);
  return program;
}

/** What most people start with. */
function addRun(program: Command, done: (code: number) => void): void {
  const { help } = words();
  withLimits(
    program
      .command('run')
      .description(help.run.about)
      .argument('<scenario>', help.shared.scenario)
      .option('--variant <name>', help.run.variant)
      .addOption(new Option('--format <format>', help.shared.format).choices(['text', 'json']).default('text'))
      .addOption(new Option('--tables <which>', help.run.tables).choices(['all', 'changed', 'none']).default('changed'))
      .option('--branch <branch>', help.run.branch)
      .option('--sql', help.run.sql)
      .option('--payloads', help.run.payloads)
      .addOption(lang())
      .option('--no-pager', help.shared.noPager)
      .option('--out <file>', help.shared.out)
      .addOption(new Option('--replay <token>', help.run.replay).conflicts('variant'))
      .addOption(new Option('--step', help.run.step).conflicts(['predict', 'replay', 'out', 'format', 'answers']))
      .addOption(new Option('--predict', help.run.predict).conflicts(['format', 'out']))
      .option('--plain', help.run.plain)
      .addOption(
        new Option('--answers <file>', help.run.answers).implies({
          predict: true,
        }),
      ),
  )
    .addHelpText('after', exitCodesHelp('run'))
    .action(async (scenario: string, flags: RunFlags) =>
      done(await (await import('./commands/run/run.js')).run(scenario, flags)),
    );
}

/** Two variants side by side. */
function addCompare(program: Command, done: (code: number) => void): void {
  const { help } = words();
  withLimits(
    program
      .command('compare')
      .description(help.compare.about)
      .argument('<scenario>', help.shared.scenario)
      .argument('<variant>', help.compare.variant)
      .argument('<other>', help.compare.other)
      .addOption(new Option('--format <format>', help.shared.format).choices(['text', 'json']).default('text'))
      .addOption(lang())
      .option('--no-pager', help.shared.noPager)
      .option('--out <file>', help.shared.out),
  )
    .addHelpText('after', exitCodesHelp('compare'))
    .action(async (scenario: string, left: string, right: string, flags: CompareFlags) =>
      done(await (await import('./commands/compare/compare.js')).compare(scenario, left, right, flags)),
    );
}

/** Commands for scenario authors. */
function addWritersCommands(program: Command, done: (code: number) => void): void {
  const { help } = words();
  program
    .command('validate')
    .description(help.validate.about)
    .argument('[paths...]', help.validate.paths)
    .addOption(new Option('--format <format>', help.shared.format).choices(['text', 'json']).default('text'))
    .addOption(lang())
    .option('--strict', help.validate.strict)
    .addHelpText('after', exitCodesHelp('validate'))
    .action(async (paths: string[], flags: ValidateFlags) =>
      done(await (await import('./commands/validate.js')).validate(paths, flags)),
    );

  program
    .command('new')
    .description(help.new.about)
    .argument('[id]', help.new.id)
    .addOption(new Option('--template <what>', help.new.template).choices(TEMPLATES))
    .option('--dir <folder>', help.new.dir, '.')
    .addOption(lang())
    .option('--no-input', help.new.noInput)
    .action(async (id: string | undefined, flags: NewFlags) =>
      done(await (await import('./commands/new/new.js')).newScenario(id, flags)),
    );

  program
    .command('schema')
    .description(help.schema.about)
    .action(async () => done(await (await import('./commands/schema.js')).schema()));
}

/** Scenarios as a suite of tests. */
function addTest(program: Command, done: (code: number) => void): void {
  const { help } = words();
  withLimits(
    program
      .command('test')
      .description(help.test.about)
      .argument('[paths...]', help.test.paths)
      .option('-u, --update', help.test.update)
      .option('--prune', help.test.prune)
      .option('--filter <pattern>', help.test.filter, filterFlag)
      .option('--variant <name>', help.test.variant)
      .option('--bail', help.test.bail)
      .option('--repeat <n>', help.test.repeat, repeatFlag, 1)
      .option('--workers <n>', help.test.workers, workersFlag, 1)
      .option('--list', help.test.list)
      .option('--watch', help.test.watch)
      .option('--reporter <name[:file]>', help.test.reporter(SUITE_REPORTERS.join(', ')), reporterFlag),
  )
    .addOption(lang())
    .addHelpText('after', exitCodesHelp('run'))
    .action(async (paths: string[], flags: TestFlags) =>
      done(await (await import('./commands/test/test.js')).test(paths, flags)),
    );
}
