import { existsSync } from 'node:fs';
import { url as inspectorUrl } from 'node:inspector';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { currentLanguage } from '../../app/cli-messages.js';
import { explainModuleFailure } from '../../app/error-texts.js';
import { UsageError } from '../../app/errors.js';
import { lacksCode, parseFile } from '../../app/load.js';
import { readScenario } from '../../app/scenario-files.js';
import { limits } from '../../common/base/limits.js';
import { formatDuration } from '../../common/base/time.js';
import type { LocalText } from '../../common/model/text.js';
import { escapeControlChars, escapeMultiline } from '../../common/text/visible.js';
import type { Programs } from '../../modules/program-types.js';
import { divertLogs } from '../../modules/sandbox/log-patches.js';
import { patchBuiltInModules, patchGlobals, turnCounter } from '../../modules/sandbox/turn.js';
import { listCurrentModules, listUnusedPrograms, withModules } from '../../modules/scope/loaded-module.js';
import { checkEntriesUsed, loadEntries, type NamedEntry } from '../../modules/scope/named-entries.js';
import { describeCrashWarning, listCrashWarnings } from '../../output/report/findings/crash-warnings.js';
import { exitCodes } from '../exit-codes.js';
import { withoutSignalHandlers } from '../interrupt.js';
import { writeStderr } from '../stderr.js';
import type { WatchdogSettings } from './watchdog.js';

export interface ModuleCommand {
  /** Its scenario, if it has only one. */
  readonly target: string | null;
  readonly showsConsole: boolean;
  /** Whether its report includes the crashes of entries. Otherwise they go to standard error. */
  readonly reportsCrashes?: boolean;
}

const typeScriptFile = /\.[cm]?tsx?$/;
const typeScriptErrors = /UNKNOWN_FILE_EXTENSION|TYPESCRIPT|TYPE_STRIPPING/;

function usageError(text: LocalText): UsageError {
  return new UsageError(`--module: ${escapeMultiline(text[currentLanguage()])}`);
}

function entryError(text: LocalText): UsageError {
  return new UsageError(`--entry: ${text[currentLanguage()]}`);
}

export async function runWithModules(
  paths: readonly string[],
  entries: readonly NamedEntry[],
  { target, showsConsole, reportsCrashes }: ModuleCommand,
  run: () => Promise<number>,
): Promise<number> {
  const watchdog = startWatchdog();
  try {
    const programs = await withoutSignalHandlers(() => importPrograms(paths));
    const services = await withoutSignalHandlers(() => loadEntries(entries, Object.keys(programs), entryError));
    const checkUsed = () => {
      checkEntriesUsed(entries, entryError);
      if (paths.length > 0) checkExportsUsed(programs);
    };
    return await withModules({ ...programs, ...services }, !showsConsole, async () => {
      const parsed = target === null ? null : parseFile(readScenario(target));
      if (parsed && (parsed.kind === 'scenario' || lacksCode(parsed.diagnostics))) checkUsed();
      const exitCode = await run();
      if (target === null) checkUsed();
      if (!reportsCrashes) printCrashWarnings();
      return exitCode;
    });
  } catch (error) {
    throw explainModuleFailure(error, currentLanguage());
  } finally {
    process.removeListener('exit', divertFinalLogs).prependListener('exit', divertFinalLogs);
    await watchdog?.terminate();
  }
}

function printCrashWarnings(): void {
  for (const crash of listCrashWarnings(listCurrentModules().map((module) => ({ module }))))
    writeStderr(`${describeCrashWarning(crash, currentLanguage())}\n`);
}

/** A logger may flush its buffer when the process exits. */
function divertFinalLogs(): void {
  patchBuiltInModules();
  divertLogs();
}

/** Otherwise a misspelled export would test the scenario's inline code instead. */
function checkExportsUsed(programs: Programs): void {
  const names = Object.keys(programs);
  if (names.some((name) => !listUnusedPrograms().includes(name))) return;
  const exported = names.join(', ');
  throw usageError({
    en: `no export has the name of a handler, an endpoint or a poller; the exported functions are: ${exported || 'none'}`,
    ru: `ни один экспорт не называется так же, как процесс handler, endpoint или poller; экспортированы функции: ${exported || 'ни одной'}`,
  });
}

async function importPrograms(paths: readonly string[]): Promise<Programs> {
  process.setSourceMapsEnabled(true);
  const reverts = [patchBuiltInModules(), patchGlobals(), divertLogs()];
  const entries: [string, unknown][] = [];
  try {
    for (const path of paths) {
      const { default: defaultExport, ...namedExports } = await importFile(path);
      // Node does not detect every export of a CommonJS module.
      entries.push(...Object.entries({ ...Object(defaultExport), ...namedExports }));
    }
  } finally {
    for (const revert of reverts.reverse()) revert();
  }
  return Object.fromEntries(entries.filter(([, value]) => typeof value === 'function')) as Programs;
}

async function importFile(path: string): Promise<Record<string, unknown>> {
  const name = escapeControlChars(path);
  if (!existsSync(path)) throw usageError({ en: `there is no file ${name}`, ru: `файла ${name} нет` });
  try {
    return await import(pathToFileURL(resolve(path)).href);
  } catch (error) {
    const { code = '' } = Object(error) as { readonly code?: string };
    if (!typeScriptFile.test(path) || !typeScriptErrors.test(code))
      throw usageError({
        en: `cannot import ${name}:\n  ${error}`,
        ru: `не удалось импортировать ${name}:\n  ${error}`,
      });
    const loader = 'NODE_OPTIONS="--import tsx"';
    throw usageError({
      en: `Node ${process.versions.node} cannot import the TypeScript in ${name}. Compile it and pass the .js file, or install tsx and set ${loader}. Node 22.18 and later import TypeScript that has only erasable syntax.`,
      ru: `Node ${process.versions.node} не может импортировать TypeScript из ${name}. Скомпилируйте его и передайте файл .js или установите tsx и задайте ${loader}. Node 22.18 и новее импортируют TypeScript, из которого достаточно стереть типы.`,
    });
  }
}

/** Returns null under a debugger, where a breakpoint looks like an endless loop. */
function startWatchdog(): Worker | null {
  if (inspectorUrl() !== undefined) return null;
  const { turnMilliseconds } = limits.modules;
  const duration = formatDuration(turnMilliseconds);
  const message = {
    en: `a module ran for ${duration} without waiting for an operation or a timer, so it seems to be in an endless loop`,
    ru: `модуль работал ${duration}, не дожидаясь ни операции, ни таймера: похоже, он зациклился`,
  };
  const workerData: WatchdogSettings = {
    turnCounter,
    turnMilliseconds,
    message: `inbox-sim: ${message[currentLanguage()]}`,
    exitCode: exitCodes.unexpected,
  };
  const worker = new Worker(new URL('./watchdog.js', import.meta.url), { workerData, execArgv: [] });
  worker.unref();
  return worker;
}
