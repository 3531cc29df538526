import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, isAbsolute, join, relative } from 'node:path';
import { platform } from '#platform';
import { currentLanguage } from '../../common/messages/language.ts';
import { UsageError } from '../../common/model/errors.ts';
import { quoteHandlerCommand } from '../../common/text/shell.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { suggestCommand } from '../../simulator/api/suggest-command.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { examples, goModuleFiles } from './examples.ts';
import { createFiles, pathExists } from './new-files.ts';
import { homeworkFile } from './templates/homework.ts';
import { type ExampleName, exampleOf, type HomeworkName } from './templates/template.ts';

export interface ExampleFlags {
  readonly dir: string;
  readonly lang?: string;
}

export const examplesFolder = platform.files.packagePath('examples');

/** Copies an example into the new folder `id`. Returns the text to print: the files and the next commands. */
export function newExample(template: ExampleName | HomeworkName, id: string, flags: ExampleFlags): string {
  const name = exampleOf(template);
  const folder = join(flags.dir, id);
  const isInGoModule = hasGoModule(realpathSync(flags.dir));
  const moduleFiles = name === 'go' && !isInGoModule ? goModuleFiles : [];
  const moduleCopies = moduleFiles.map((file) => ({ file, path: join(flags.dir, file) }));
  const copies = [...moduleCopies, ...examples[name].files.map((file) => ({ file, path: join(folder, file) }))];
  if (pathExists(folder)) throw new UsageError(cliMessages().fileExists(escapeControlChars(folder)));
  const existingCopy = moduleCopies.find(({ path }) => pathExists(path));
  if (existingCopy)
    throw new UsageError(cliMessages().examples.moduleFileExists(escapeControlChars(existingCopy.path)));
  const readContent = (file: string) => {
    const content = readFileSync(join(examplesFolder, name, file));
    return template === name ? content : homeworkFile(name, file, String(content), currentLanguage());
  };
  createFiles(copies.map(({ file, path }) => ({ path, content: readContent(file) })));
  return [
    ...copies.map(({ path }) => escapeControlChars(path)),
    '',
    ...nextSteps(template, id, flags, isInGoModule),
  ].join('\n');
}

function nextSteps(
  template: ExampleName | HomeworkName,
  id: string,
  { dir, lang }: ExampleFlags,
  isInGoModule: boolean,
): string[] {
  const name = exampleOf(template);
  const { folder, env } = relativeToShell(dir, id);
  const { commands, handler, needsRebuild } = examples[name];
  const { setup, test, start } = commands({ id, folder, isInGoModule });
  const check = suggestCommand(`check ${quoteHandlerCommand(start)}`, { lang }, env);
  const texts = cliMessages().examples;
  const describeHandler = template === name ? texts.handler : texts.task;
  return [
    texts.next,
    ...[...setup, test, check].map((command) => `  ${command}`),
    '',
    describeHandler(escapeControlChars(join(folder, handler))),
    needsRebuild ? texts.rebuildAndTestAgain : texts.buildAgain,
  ];
}

/** A package script runs in its package's folder, but the user's shell stays in INIT_CWD. */
export function relativeToShell(dir: string, id: string): { readonly folder: string; readonly env: NodeJS.ProcessEnv } {
  const { INIT_CWD = '.', ...env } = process.env;
  return { folder: join(isAbsolute(dir) ? dir : relative(INIT_CWD, dir), id), env };
}

function hasGoModule(folder: string): boolean {
  return existsSync(join(folder, 'go.mod')) || (dirname(folder) !== folder && hasGoModule(dirname(folder)));
}
