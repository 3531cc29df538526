// Writes docs/reference/cli.md and its translation from the command definitions, with the texts of `--help`.

import type { Command } from 'commander';
import { createCommandLine } from '../../../src/cli/program.ts';
import { currentLanguage, setLanguage } from '../../../src/common/messages/language.ts';
import type { Language } from '../../../src/common/model/text.ts';
import { cliMessages } from '../../../src/terminal/messages/cli-messages.ts';
import { code, markdownTable, type Row } from './markdown.ts';

interface CommandHelp {
  readonly name: string;
  readonly usage: string;
  readonly description: string;
  readonly operands: readonly Row[];
  readonly options: readonly Row[];
  readonly exitCodes: readonly Row[];
}

const notice =
  '<!-- Generated from the help by test/suites/docs/cli-reference.ts. To update, run `npm run test:update`. -->';

const wordings = {
  en: {
    title: 'Command line',
    intro: '`inbox-sim COMMAND --help` prints the same descriptions. In a clone, prefix each command with `npx`.',
    optionsHead: ['Argument or option', 'Meaning'],
    exitCodesHead: ['Exit code', 'Meaning'],
    sharedOptions: 'Shared options',
    sharedOptionsAnchor: 'shared-options',
    sharedExitCodes: 'Shared exit codes',
    seeGuide: 'See the [guide]',
    signals:
      'The code is 143 after SIGTERM, and 129 after SIGHUP. Signals within 500 ms of the first count as one; a later one ends the command at once.',
    sameExitCodes: 'The exit codes are the same as for',
  },
  ru: {
    title: 'Командная строка',
    intro: 'Те же описания выводит `inbox-sim КОМАНДА --help`. В клоне репозитория добавляйте перед командой `npx`.',
    optionsHead: ['Аргумент или флаг', 'Что делает'],
    exitCodesHead: ['Код выхода', 'Что означает'],
    sharedOptions: 'Общие флаги',
    sharedOptionsAnchor: 'общие-флаги',
    sharedExitCodes: 'Общие коды выхода',
    seeGuide: 'См. [руководство]',
    signals:
      'После SIGTERM код выхода — 143, после SIGHUP — 129. Сигналы в течение 500 мс после первого считаются одним, а более поздний сразу завершает команду.',
    sameExitCodes: 'Коды выхода — как у',
  },
};

type Wording = (typeof wordings)[Language];

/** A link to the chapter replaces the introduction in the command's help, which repeats it. */
const guideChapters: Readonly<Record<string, string>> = {
  explore: '04-explore',
  check: '02-check',
  verify: '08-verify',
  results: '07-grading',
};

const sharedExitCodes = [code('70'), code('130')];

export function writeCliReference(language: Language): string {
  const wording = wordings[language];
  const commands = readCommands(language);
  const sharedOptions = findSharedOptions(commands);
  const exitCodes = commands.find(({ name }) => name === 'run')?.exitCodes ?? [];
  const blocks = [
    `# ${wording.title}`,
    notice,
    wording.intro,
    commands.map(({ name }) => commandLink(name)).join(' · '),
    ...commands.flatMap((command) => [
      ...describeCommand(command, sharedOptions, wording),
      ...describeExitCodes(command, commands, wording),
    ]),
    `## ${wording.sharedOptions}`,
    markdownTable([wording.optionsHead, ...sharedOptions]),
    `## ${wording.sharedExitCodes}`,
    markdownTable([wording.exitCodesHead, ...exitCodes.filter(isSharedExitCode)]),
    wording.signals,
  ];
  return `${blocks.map((block) => block.trimEnd()).join('\n\n')}\n`;
}

function readCommands(language: Language): CommandHelp[] {
  const previous = currentLanguage();
  setLanguage(language);
  try {
    return createCommandLine(() => {}).commands.map(readCommand);
  } finally {
    setLanguage(previous);
  }
}

function readCommand(command: Command): CommandHelp {
  const help = command.createHelp();
  const options = help.visibleOptions(command).filter(({ long }) => long !== '--help');
  return {
    name: command.name(),
    usage: help.commandUsage(command),
    description: command.description(),
    operands: help
      .visibleArguments(command)
      .map((operand) => [code(operand.name()), formatText(help.argumentDescription(operand))]),
    options: options.map((option) => [code(option.flags), formatText(help.optionDescription(option))]),
    exitCodes: readExitCodes(command),
  };
}

/** Commander keeps the exit codes only as text that it appends to the help. */
function readExitCodes(command: Command): Row[] {
  let output = '';
  command.configureOutput({ writeOut: (text) => (output += text) }).outputHelp();
  const [, section = ''] = output.split(cliMessages().help.exitCodesHeading);
  const entries = section.replaceAll(/\n {3,}/g, ' ').matchAll(/^ {2}(\d+) +(.+)/gm);
  return [...entries].map(([, exitCode = '', meaning = '']) => [code(exitCode), formatText(meaning)]);
}

/** Options that several commands describe alike. A flag with several such descriptions shares only the commonest. */
function findSharedOptions(commands: readonly CommandHelp[]): Row[] {
  const all = commands.flatMap(({ options }) => options);
  const countUses = (option: Row) => all.filter((other) => isSame(other, option)).length;
  const repeated = all.filter((option) => countUses(option) > 1).sort((a, b) => countUses(b) - countUses(a));
  return repeated
    .filter((option, index) => repeated.findIndex((other) => flagOf(other) === flagOf(option)) === index)
    .sort((a, b) => flagOf(a).localeCompare(flagOf(b), 'en'));
}

function describeCommand(command: CommandHelp, sharedOptions: readonly Row[], wording: Wording): string[] {
  const isShared = (option: Row) => sharedOptions.some((shared) => isSame(shared, option));
  const ownRows = [...command.operands, ...command.options.filter((option) => !isShared(option))];
  const sharedFlags = command.options.filter(isShared).map((option) => code(flagOf(option)));
  const [summary = ''] = command.description.split('\n\n').map(formatText);
  const blocks = [`## ${code(command.name)}`, `${code(command.usage)}: ${summary}.`];
  const chapter = guideChapters[command.name];
  if (chapter) blocks.push(`${wording.seeGuide}(../guide/${chapter}.md).`);
  if (ownRows.length > 0) blocks.push(markdownTable([wording.optionsHead, ...ownRows]));
  if (sharedFlags.length > 0)
    blocks.push(`[${wording.sharedOptions}](#${wording.sharedOptionsAnchor}): ${sharedFlags.join(', ')}.`);
  return blocks;
}

function describeExitCodes(command: CommandHelp, commands: readonly CommandHelp[], wording: Wording): string[] {
  if (command.exitCodes.length === 0) return [];
  const first = commands.find(({ exitCodes }) => isSame(exitCodes.flat(), command.exitCodes.flat())) ?? command;
  if (first !== command) return [`${wording.sameExitCodes} ${commandLink(first.name)}.`];
  return [markdownTable([wording.exitCodesHead, ...command.exitCodes.filter((row) => !isSharedExitCode(row))])];
}

function isSharedExitCode([exitCode = '']: Row): boolean {
  return sharedExitCodes.includes(exitCode);
}

function isSame(left: Row, right: Row): boolean {
  return left.join('\n') === right.join('\n');
}

function flagOf([flags = '']: Row): string {
  return /--[a-z-]+/.exec(flags)?.[0] ?? flags;
}

function commandLink(name: string): string {
  return `[${code(name)}](#${name})`;
}

/** Formats quoted values, URLs and wildcards as code. */
function formatText(text: string): string {
  const codeInText = /"([\x20-\x7e]+?)"|\w+:\/\/[\w@/]+|[\w.]*\*[\w.]*/g;
  return text.replaceAll(/\s+/g, ' ').replaceAll(codeInText, (found, quoted?: string) => code(quoted ?? found));
}
