import { join } from 'node:path';
import { withCmdShim } from '../../common/api/path-lookup.ts';
import { currentLanguage } from '../../common/messages/language.ts';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { buildTarball } from '../../course/commands/pages/packed-package.ts';
import { commandInFolder, pathArgument } from '../../simulator/api/suggest-command.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { version } from '../../terminal/version.ts';
import { type ExampleFlags, relativeToShell } from './new-example.ts';
import { createFiles, pathExists } from './new-files.ts';
import { handlerFile, moduleTemplate } from './templates/module.ts';

/** Writes a vitest project into the new folder `id`. Returns the text to print: the files and the next commands. */
export async function newModule(id: string, { dir }: ExampleFlags): Promise<string> {
  if (pathExists(join(dir, id))) throw new UsageError(cliMessages().fileExists(escapeControlChars(join(dir, id))));
  const tarball = `inbox-sim-${version()}.tgz`;
  const files = Object.entries({
    ...moduleTemplate(id, tarball, currentLanguage()),
    [tarball]: await buildTarball(),
  }).map(([name, content]) => ({ path: join(dir, id, name), content }));
  createFiles(files);
  const { folder } = relativeToShell(dir, id);
  const texts = cliMessages().examples;
  return [
    ...files.map(({ path }) => escapeControlChars(path)),
    '',
    texts.testNext,
    `  ${commandInFolder(folder, 'npm install')}`,
    `  ${withCmdShim(`npm test --prefix ${pathArgument(folder)}`)}`,
    '',
    texts.findBug(escapeControlChars(join(folder, handlerFile))),
    texts.checkAgain,
  ].join('\n');
}
