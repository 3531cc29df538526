import { existsSync } from 'node:fs';
import { type Command, Option } from 'commander';
import type { Separator } from '../../common/text/csv.ts';
import { setCustomCourse } from '../../simulator/catalog/current-course.ts';
import type { ForceFlag } from '../../simulator/commands/files/named-output.ts';
import { withoutSignalHandlers } from '../../terminal/interrupt.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { forceOption, languageOption } from '../../terminal/shared-options.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import { detectDiagnosticLayout } from '../../terminal/terminal.ts';
import { courseCommandMessages } from '../messages/course-command-messages.ts';
import { courseMessages } from '../messages/course-messages.ts';

export interface CourseFlags {
  readonly course?: string | undefined;
  readonly lang?: string | undefined;
}

export interface ListFlags extends CourseFlags {
  readonly format: 'text' | 'json';
  readonly all?: boolean;
  readonly long?: boolean;
}

export interface ResultsFlags extends CourseFlags, ForceFlag {
  readonly format?: 'text' | 'csv' | 'json';
  readonly separator?: Separator;
  readonly out?: string;
  readonly summary?: boolean;
  readonly roster?: string;
  readonly feedback?: string;
  readonly save?: string;
  readonly name?: string;
}

/** The commands that take a lesson id or operate on the whole course. */
const commandsWithCourse = 'menu run open list show compare explore play check site results test'.split(' ');

/** Call this after all commands are defined. */
export function addCourseOption(program: Command): void {
  for (const command of program.commands)
    if (commandsWithCourse.includes(command.name())) command.option('--course <file>', courseMessages().help.course);
}

/** Loads the `--course` file as the current course. @throws UsageError */
export async function useCourse(command: Command): Promise<void> {
  const path = command.opts<CourseFlags>().course;
  if (path === undefined) return warnAboutUnusedCourse(command);
  const { loadCourseOrFail } = await import('../course-file/load-course.ts');
  const layout = detectDiagnosticLayout(process.stderr, process.env);
  setCustomCourse(await withoutSignalHandlers(() => loadCourseOrFail(path, layout)));
}

/** A teacher who forgets `--course` would publish or grade the wrong course. */
async function warnAboutUnusedCourse(command: Command): Promise<void> {
  const name = command.name();
  const takesWholeCourse =
    ['list', 'menu', 'site', 'results'].includes(name) ||
    (command.args.length === 0 && (name === 'open' || command.opts().solution !== undefined));
  if (!takesWholeCourse || !existsSync('course.yaml')) return;
  const { hasUnusedLocalCourse } = await import('../../simulator/load/scenario-files.ts');
  if (hasUnusedLocalCourse()) writeStderr(`${courseMessages().bundledCourseNote}\n`);
}

/** Defines the `list` command. The caller attaches its action. */
export function defineList(program: Command): Command {
  const { help } = courseCommandMessages();
  const courseHelp = courseMessages().help;
  return program
    .command('list')
    .description(help.list.about)
    .argument('[chapter]', courseHelp.chapter)
    .option('--all', courseHelp.all)
    .option('--long', courseHelp.long)
    .addOption(
      new Option('--format <format>', cliMessages().help.shared.format).choices(['text', 'json']).default('text'),
    )
    .addOption(languageOption());
}

/** Defines the `results` command. The caller attaches its action. */
export function defineResults(program: Command): Command {
  const { help } = courseMessages();
  return program
    .command('results')
    .summary(help.results)
    .description(`${help.results}\n\n${help.details}`)
    .argument('[paths...]', help.paths)
    .addOption(new Option('--save <file>', help.save).conflicts(['out', 'format', 'separator']))
    .option('--name <name>', help.name)
    .addOption(new Option('--format <format>', help.format).choices(['text', 'csv', 'json']))
    .option('--summary', help.summary)
    .option('--roster <file>', help.roster)
    .option('--feedback <folder>', help.feedback)
    .addOption(separatorOption())
    .option('--out <file>', cliMessages().help.shared.out)
    .addOption(forceOption())
    .addOption(languageOption());
}

export function separatorOption(): Option {
  return new Option('--separator <name>', courseMessages().help.separator).choices(['comma', 'semicolon']);
}
