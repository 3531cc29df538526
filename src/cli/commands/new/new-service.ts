import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../../app/errors.js';
import { currentLanguage, words } from '../../../app/words.js';
import { visible } from '../../../common/text/visible.js';
import { verifyWordings } from '../../../output/report/verify/view.js';
import { advisedCommand, pathWord } from '../../advised-command.js';
import { serviceFiles } from './examples.js';
import { type ExampleFlags, examplesFolder, seenFromShell } from './new-example.js';
import { createFiles, isTaken } from './new-files.js';

/** Copies the Go service into the new folder `id`. Returns the text to print: the files and the next commands. */
export function newService(id: string, { dir, lang }: ExampleFlags): string {
  if (isTaken(join(dir, id))) throw new UsageError(words().fileExists(visible(join(dir, id))));
  const files = serviceFiles.map((file) => ({
    path: join(dir, id, file),
    content: readFileSync(join(examplesFolder, 'service-go', file)),
  }));
  createFiles(files);
  const { folder, env } = seenFromShell(dir, id);
  const texts = words().examples;
  return [
    ...files.map(({ path }) => visible(path)),
    '',
    texts.verifyNext,
    `  go build -C ${pathWord(folder)} -o bin/shop`,
    `  ${advisedCommand(`verify ${pathWord(join(folder, 'service.yaml'))}`, { lang }, env)}`,
    '',
    texts.serviceStart(visible(join(folder, 'main.go'))),
    texts.buildAgain,
    ...(process.platform === 'win32' ? ['', `${verifyWordings[currentLanguage()].needsUnix}.`] : []),
  ].join('\n');
}
