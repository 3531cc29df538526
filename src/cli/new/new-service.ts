import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { currentLanguage } from '../../common/messages/language.ts';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { pathArgument, suggestCommand } from '../../simulator/api/suggest-command.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { verifyWordings } from '../../verify/report/view.ts';
import { serviceFiles } from './examples.ts';
import { type ExampleFlags, examplesFolder, relativeToShell } from './new-example.ts';
import { createFiles, pathExists } from './new-files.ts';

/** Copies the Go service into the new folder `id`. Returns the text to print: the files and the next commands. */
export function newService(id: string, { dir, lang }: ExampleFlags): string {
  if (pathExists(join(dir, id))) throw new UsageError(cliMessages().fileExists(escapeControlChars(join(dir, id))));
  const files = serviceFiles.map((file) => ({
    path: join(dir, id, file),
    content: readFileSync(join(examplesFolder, 'service-go', file)),
  }));
  createFiles(files);
  const { folder, env } = relativeToShell(dir, id);
  const texts = cliMessages().examples;
  return [
    ...files.map(({ path }) => escapeControlChars(path)),
    '',
    texts.verifyNext,
    `  go build -C ${pathArgument(folder)} -o bin/shop`,
    `  ${suggestCommand(`verify ${pathArgument(join(folder, 'service.yaml'))}`, { lang }, env)}`,
    '',
    texts.serviceStart(escapeControlChars(join(folder, 'main.go'))),
    texts.buildAgain,
    ...(process.platform === 'win32' ? ['', `${verifyWordings[currentLanguage()].needsUnix}.`] : []),
  ].join('\n');
}
