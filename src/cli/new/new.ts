import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { isReadOnly } from '../../simulator/commands/files/protection.ts';
import { locateSchema, schemaFile } from '../../simulator/commands/schema-location.ts';
import { exitCodes } from '../../terminal/exit-codes.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { fileOutput, standardOutput } from '../../terminal/output.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import { isInCi, resolveLanguage } from '../../terminal/terminal.ts';
import { newCourse } from './new-course.ts';
import { newExample } from './new-example.ts';
import { createFiles, pathExists } from './new-files.ts';
import { newModule } from './new-module.ts';
import { newService } from './new-service.ts';
import { challengeTemplate } from './templates/challenge.ts';
import { codeTemplate } from './templates/code.ts';
import { operationsTemplate } from './templates/operations.ts';
import { programTemplate } from './templates/program.ts';
import {
  isExample,
  SCENARIO_TEMPLATES,
  type ScenarioTemplateName,
  type Template,
  type TemplateName,
} from './templates/template.ts';

export interface NewFlags {
  readonly template?: TemplateName;
  /** The compose file to draft a service file from. */
  readonly from?: string;
  readonly dir: string;
  readonly lang?: string;
  /** False with `--no-input`. */
  readonly input: boolean;
}

const templates: Readonly<Record<ScenarioTemplateName, Template>> = {
  code: codeTemplate,
  operations: operationsTemplate,
  program: programTemplate,
  challenge: challengeTemplate,
};

/** Creates a scenario file, a course, a vitest project, an external handler or a service from a template. Returns the exit code. */
export async function newScenario(id: string | undefined, flags: NewFlags): Promise<number> {
  const lang = resolveLanguage(flags.lang, process.stdout, process.env);
  if (id !== undefined) checkId(id);
  checkFolder(flags.dir);
  if (flags.from !== undefined) {
    if ((flags.template ?? 'service') !== 'service') throw new UsageError(cliMessages().examples.fromNeedsService);
    const { newDraft } = await import('./new-draft.ts');
    return print(newDraft(id ?? 'service', flags.from, flags));
  }
  const choice = await resolveChoice(id, flags);
  if (!choice) {
    writeStderr(`inbox-sim: ${cliMessages().nothingWritten}\n`);
    return exitCodes.interrupted;
  }
  if (isExample(choice.template)) return print(newExample(choice.template, choice.id, flags));
  if (choice.template === 'module') return print(await newModule(choice.id, flags));
  if (choice.template === 'service') return print(newService(choice.id, flags));
  if (choice.template === 'course') return print(await newCourse(choice.id, flags));
  const file = `${choice.id}.yaml`;
  const path = join(flags.dir, file);
  rejectExisting(path);
  const { reference, copyTo } = locateSchema(flags.dir);
  const text = templates[choice.template](choice.id, lang);
  const removeCreatedFiles = createFiles([{ path, content: `# yaml-language-server: $schema=${reference}\n${text}` }]);
  try {
    if (copyTo !== null && !isReadOnly(copyTo)) await write(copyTo, readFileSync(schemaFile, 'utf8'));
  } catch (error) {
    removeCreatedFiles();
    throw error;
  }
  return print(escapeControlChars(path));
}

async function print(text: string): Promise<number> {
  const output = standardOutput(process.stdout);
  output.write(`${text}\n`);
  await output.finish();
  return exitCodes.success;
}

interface ScenarioChoice {
  readonly id: string;
  readonly template: TemplateName;
}

/**
 * Takes the id and the template from the arguments, or prompts for them. Returns null if the user cancels.
 * @throws UsageError if one is missing and prompting is not possible.
 */
async function resolveChoice(id: string | undefined, flags: NewFlags): Promise<ScenarioChoice | null> {
  const { template } = flags;
  if (isExample(template)) return { id: id ?? 'history', template };
  if (template === 'module') return { id: id ?? 'billing', template };
  if (template === 'service') return { id: id ?? 'shop', template };
  if (template === 'course') return { id: id ?? 'my-course', template };
  if (id !== undefined && template !== undefined) return { id, template };
  const canPrompt =
    flags.input && process.stdin.isTTY === true && process.stdout.isTTY === true && !isInCi(process.env);
  if (canPrompt) {
    const { askForScenario } = await import('./new-prompts.ts');
    return askForScenario(
      { id, template },
      (name) => findIdProblem(name) ?? findPathConflict(join(flags.dir, `${name}.yaml`)),
    );
  }
  throw new UsageError(
    id === undefined
      ? cliMessages().needsId
      : cliMessages().needsTemplate(SCENARIO_TEMPLATES.map((name) => `--template ${name}`)),
  );
}

function checkId(id: string): void {
  const problem = findIdProblem(id);
  if (problem !== null) throw new UsageError(problem);
}

/** The same rule as for `id` in the scenario grammar. */
const idPattern = /^[a-z0-9][a-z0-9-]{0,63}$/;

function findIdProblem(id: string): string | null {
  if (idPattern.test(id)) return null;
  return cliMessages().invalidId(escapeControlChars(id));
}

function checkFolder(folder: string): void {
  const stats = statSync(folder, { throwIfNoEntry: false });
  if (!stats) throw new UsageError(cliMessages().noFolder(escapeControlChars(folder)));
  if (!stats.isDirectory()) throw new UsageError(cliMessages().notFolder(escapeControlChars(folder)));
}

function findPathConflict(path: string): string | null {
  return pathExists(path) ? cliMessages().fileExists(escapeControlChars(path)) : null;
}

function rejectExisting(path: string): void {
  const problem = findPathConflict(path);
  if (problem !== null) throw new UsageError(problem);
}

async function write(path: string, text: string): Promise<void> {
  const output = fileOutput(path);
  try {
    output.write(text);
    await output.finish();
  } finally {
    output.abandon();
  }
}
