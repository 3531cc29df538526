import { url as inspectorUrl } from 'node:inspector';
import { Worker } from 'node:worker_threads';
import { limits } from '../../common/base/limits.ts';
import { formatDuration } from '../../common/base/time.ts';
import { currentLanguage } from '../../common/messages/language.ts';
import { UsageError } from '../../common/model/errors.ts';
import type { LocalText } from '../../common/model/text.ts';
import { escapeMultiline } from '../../common/text/visible.ts';
import { lacksCode, parseFile } from '../../simulator/load/load.ts';
import { readScenario } from '../../simulator/load/scenario-files.ts';
import { describeCrashWarning, listCrashWarnings } from '../../simulator/report/findings/crash-warnings.ts';
import { explainModuleFailure } from '../../simulator/run/error-texts.ts';
import { exitCodes } from '../../terminal/exit-codes.ts';
import { restoreSignalHandlers, withoutSignalHandlers } from '../../terminal/interrupt.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import type { Programs } from '../program-types.ts';
import { divertLogs } from '../sandbox/log-patches.ts';
import { patchBuiltInModules, turnCounter } from '../sandbox/turn.ts';
import { importPrograms } from '../scope/import-programs.ts';
import { listCurrentModules, listUnusedPrograms, withModules } from '../scope/loaded-module.ts';
import { checkEntriesUsed, loadEntries, type NamedEntry } from '../scope/named-entries.ts';
import type { WatchdogSettings } from './watchdog.ts';

export interface ModuleCommand {
  /** Its scenario, if it has only one. */
  readonly target: string | null;
  readonly showsConsole: boolean;
  /** Whether its report includes the crashes of entries. Otherwise they go to standard error. */
  readonly reportsCrashes?: boolean;
}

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
    const programs = await withoutSignalHandlers(() => importPrograms(paths, usageError));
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
  const worker = new Worker(new URL('./watchdog.ts', import.meta.url), { workerData, execArgv: [] });
  worker.on('message', restoreSignalHandlers).unref();
  return worker;
}
