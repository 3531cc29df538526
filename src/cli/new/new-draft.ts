import { existsSync, statSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { currentLanguage } from '../../common/messages/language.ts';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { pathArgument, suggestCommand } from '../../simulator/api/suggest-command.ts';
import { createFileReader, readText } from '../../simulator/load/scenario-files.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { ComposeError } from '../../verify/service-file/draft/compose-yaml.ts';
import { draftService } from '../../verify/service-file/draft/draft.ts';
import { type ExampleFlags, relativeToShell } from './new-example.ts';
import { createFiles, pathExists } from './new-files.ts';

/** Drafts the service file `ID.yaml` from a compose file. Returns the text to print: the file and the next commands. */
export function newDraft(id: string, composeFile: string, { dir, lang }: ExampleFlags): string {
  const path = join(dir, `${id}.yaml`);
  if (existsSync(composeFile) && statSync(composeFile).isDirectory())
    throw new UsageError(cliMessages().outIsFolder(escapeControlChars(composeFile), '--from'));
  // This reports a missing or unreadable file.
  readText(composeFile, composeFile);
  if (pathExists(path)) throw new UsageError(cliMessages().fileExists(escapeControlChars(path)));
  const relativePath = (target: string) => {
    const name = relative(dir, target).replaceAll(sep, '/');
    return name === '' ? '.' : name.replace(/^(?!\.\.(?:\/|$))/, './');
  };
  const host = { readFile: createFileReader((name) => name), shell: process.env, relativePath };
  try {
    const { text, marks } = draftService(resolve(composeFile), host, currentLanguage());
    createFiles([{ path, content: text }]);
    const { folder: shownPath, env } = relativeToShell(dir, `${id}.yaml`);
    const commands = ['validate', 'verify --quick'].map((command) =>
      suggestCommand(`${command} ${pathArgument(shownPath)}`, { lang }, env),
    );
    const next = cliMessages().examples.draftNext(marks.length);
    return [escapeControlChars(path), '', next, ...commands.map((command) => `  ${command}`)].join('\n');
  } catch (error) {
    if (error instanceof ComposeError) throw new UsageError(escapeControlChars(error.text[currentLanguage()]));
    throw error;
  }
}
