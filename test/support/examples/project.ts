import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { examples } from '../../../src/cli/new/examples.ts';
import { splitAtHandler } from '../../../src/cli/new/templates/homework.ts';
import type { ExampleName } from '../../../src/cli/new/templates/template.ts';
import { type CliResult, ended, program } from '../../support/cli.ts';
import { readText } from '../pages.ts';
import { type BrokenRule, brokenRules } from './broken-rules.ts';
import { applyEdit, type Edit } from './edits.ts';

/** An example as a user has it after typing the commands that `inbox-sim new` prints. */
export interface Project {
  readonly cwd: string;
  /** The command that starts the program. */
  readonly start: string;
}

/** Toolchains need the user's environment, but not what `npm run` adds about this package. */
const env = { ...process.env, INIT_CWD: undefined, npm_config_local_prefix: undefined };
/** Keeps the results of `check` out of the user's own progress. Extra certificates slow down each start of Node. */
const ownEnv = { ...env, XDG_STATE_HOME: '/dev/null', NODE_EXTRA_CA_CERTS: '' };

export function inboxSim(cwd: string, ...args: string[]): Promise<CliResult> {
  return program([...args, '--lang', 'en'], { cwd, env: ownEnv });
}

/** Reuses a finished project in `cwd`. */
export async function buildProject(cwd: string, language: ExampleName, edit?: Edit): Promise<Project> {
  const startFile = join(cwd, 'start-command');
  if (existsSync(startFile)) return { cwd, start: readFileSync(startFile, 'utf8') };
  rmSync(cwd, { recursive: true, force: true });
  mkdirSync(cwd, { recursive: true });
  const printed = outputOf('inbox-sim new', await inboxSim(cwd, 'new', '--template', language));
  if (edit) {
    const path = join(cwd, 'history', edit.file);
    writeFileSync(path, applyEdit(readFileSync(path, 'utf8'), edit));
  }
  const start = await prepare(cwd, printed);
  writeFileSync(startFile, start);
  return { cwd, start };
}

/** Splits the commands that `new` has printed. */
export function printedCommands(printed: string) {
  const commands = printed.match(/(?<=^ {2}).+/gm)!;
  return { setup: commands.slice(0, -2), unitTest: commands.at(-2)!, check: commands.at(-1)! };
}

/** Runs the commands that `new` has printed, up to the unit test. Returns the command that starts the program. */
export async function prepare(cwd: string, printed: string): Promise<string> {
  for (const command of printedCommands(printed).setup) await runInShell(cwd, command);
  return / check '(.+)'/.exec(printed)![1]!;
}

/** Generates the homework in Russian, which a compiler is more likely to reject. Returns the output of `new`. */
export async function newHomework(cwd: string, language: ExampleName): Promise<string> {
  rmSync(cwd, { recursive: true, force: true });
  mkdirSync(cwd, { recursive: true });
  const args = ['new', '--template', `homework-${language}`, '--lang', 'ru'];
  return outputOf('inbox-sim new', await program(args, { cwd, env: ownEnv }));
}

/** Puts the body of the example's handler into the homework in `folder`, optionally with a broken rule. */
export function solveHomework(folder: string, language: ExampleName, rule?: BrokenRule): void {
  const { handler } = examples[language];
  const path = join(folder, handler);
  const { before, signature, after } = splitAtHandler(language, readFileSync(path, 'utf8'));
  const { body } = splitAtHandler(language, readSolution(language, rule));
  writeFileSync(path, [...before, signature, ...body, ...after].join('\n'));
}

export function readSolution(language: ExampleName, rule?: BrokenRule): string {
  const file = `examples/${language}/${examples[language].handler}`;
  if (!rule) return readText(file);
  const [from, to] = brokenRules[rule][language];
  return applyEdit(readText(file), { file, from, to });
}

export function attemptInShell(cwd: string, command: string): Promise<CliResult> {
  return ended(spawn(command, { cwd, env, shell: true, stdio: ['ignore', 'pipe', 'pipe'] }));
}

/** @throws if the command fails. */
export async function runInShell(cwd: string, command: string): Promise<void> {
  outputOf(command, await attemptInShell(cwd, command));
}

function outputOf(command: string, { code, out, err }: CliResult): string {
  if (code !== 0) throw new Error(`"${command}" exited with ${code}:\n${out}${err}`);
  return out;
}
