import { once } from 'node:events';
import { existsSync, statSync } from 'node:fs';
import { dirname, relative, resolve, sep } from 'node:path';
import { type FSWatcher, watch } from 'chokidar';
import { platform } from '#platform';
import { UsageError } from '../../common/model/errors.ts';
import type { Language } from '../../common/model/text.ts';
import type { PostgresEngine } from '../../servers/engine.ts';
import { catalog } from '../../simulator/catalog/catalog.ts';
import { customCourse, resolveLesson } from '../../simulator/catalog/current-course.ts';
import { closeHandlerLauncher } from '../../simulator/commands/external-handler/handler-launcher.ts';
import { expandTargets, globBase } from '../../simulator/commands/scenario-paths.ts';
import type { TestFlags } from '../../simulator/commands/suite/test-flags.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { worstStatus } from '../../simulator/report/reporters/reporter.ts';
import { exitCodeByStatus } from '../../terminal/exit-codes.ts';
import { isYaml } from '../../terminal/files/yaml-name.ts';
import { interruptSignal, withoutSignalHandlers } from '../../terminal/interrupt.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import { loadSuite, type Suite } from './suite-files.ts';
import { openOutputs, runEntries } from './test-suite.ts';

/** Several files are often saved at once. */
const debounceMilliseconds = 80;
/** Keyboard commands are enabled after this time, even if the initial folder scan is still running. */
const scanMilliseconds = 5000;
const ctrlC = '\u0003';
const ctrlD = '\u0004';

type KeyCommand = 'all' | 'not-passed' | 'update' | 'quit';

/** A command from the keyboard, or a set of changed files. */
type Trigger = KeyCommand | { readonly changed: ReadonlySet<string> };

/**
 * Runs the suite, then reruns each scenario whose YAML or SQL file changes. The user can press a key to rerun cases,
 * update snapshots or quit. Returns the exit code of the last run.
 */
export async function watchSuite(
  paths: readonly string[],
  flags: TestFlags,
  lang: Language,
  engines: readonly Promise<PostgresEngine>[],
): Promise<number> {
  const servers = (await Promise.all(engines)).map(({ server }) => server);
  const triggers = new TriggerQueue(foldersToWatch(paths));
  const signal = interruptSignal();
  signal.addEventListener('abort', () => triggers.request('quit'));
  const { stdin } = process;
  const onKey = (key: string) => triggers.handleKey(key);
  stdin.setRawMode(true);
  stdin.setEncoding('utf8').on('data', onKey).resume();
  let code = 0;
  let notPassed = new Set<string>();
  try {
    for (let trigger: Trigger = 'all'; trigger !== 'quit'; trigger = await triggers.next()) {
      const { entries, inputs } = await selectEntries(paths, flags, lang, trigger, notPassed);
      triggers.watchInputs(inputs);
      if (entries.length > 0) {
        const outputs = openOutputs(inputs, flags, lang);
        const stopSignal = AbortSignal.any([signal, triggers.quitSignal]);
        const runFlags = trigger === 'update' ? { ...flags, update: true } : flags;
        const { results } = await runEntries(entries, runFlags, lang, servers, outputs, stopSignal);
        await outputs.finish();
        // The user may rebuild the handler before the next run.
        await closeHandlerLauncher();
        const rerunNames = new Set(results.map(({ name }) => name));
        notPassed = new Set([
          ...[...notPassed].filter((name) => !rerunNames.has(name)),
          ...results.flatMap(({ name, status }) => (status === 'passed' ? [] : [name])),
        ]);
        code = exitCodeByStatus[worstStatus(results)];
      }
      await triggers.ready();
      writeStderr(`\n${simulatorMessages().watching}\n`);
    }
    return signal.aborted ? (signal.reason as number) : code;
  } finally {
    stdin.setRawMode(false).off('data', onKey).pause();
    await triggers.close();
  }
}

/** A usage error is printed and does not end the watch, because the next change may fix it. */
async function selectEntries(
  paths: readonly string[],
  flags: TestFlags,
  lang: Language,
  trigger: Exclude<Trigger, 'quit'>,
  notPassed: ReadonlySet<string>,
): Promise<Suite> {
  try {
    const suite = await withoutSignalHandlers(() => loadSuite(expandTargets(paths), flags, lang));
    const entries = suite.entries.filter(({ name, inputs }) => {
      if (trigger === 'not-passed') return notPassed.has(name);
      if (typeof trigger === 'string') return true;
      const changedPaths = [...trigger.changed];
      return inputs.some((path) => changedPaths.some((changed) => isWatchedIn(resolve(path), changed)));
    });
    return { ...suite, entries };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    writeStderr(`inbox-sim: ${error.message}\n`);
    return { entries: [], inputs: [] };
  }
}

/** Watching whole folders also catches new scenarios and SQL files. */
function foldersToWatch(paths: readonly string[]): string[] {
  const lessons = catalog().map(({ id }) => id);
  const defaultPaths = customCourse() ? expandTargets([]) : ['.'];
  const folders = (paths.length === 0 ? defaultPaths : paths.map(resolveLesson)).map((path) => {
    if (!existsSync(path)) return lessons.includes(path) ? platform.files.packagePath('scenarios') : globBase(path);
    return statSync(path).isDirectory() ? path : dirname(path);
  });
  return [...new Set(folders.map((path) => resolve(path)))];
}

/** False for a path outside `folder`, and for hidden names and `node_modules` below it. */
function isWatchedIn(folder: string, path: string): boolean {
  const names = relative(folder, path).split(sep);
  return names.every((name) => !name.startsWith('.') && name !== 'node_modules');
}

/** Collects keypresses and file changes. Those that arrive during a run wait until it ends. */
class TriggerQueue {
  readonly folders: string[];
  readonly #quit = new AbortController();
  readonly #changedPaths = new Set<string>();
  readonly #watchers: { readonly watcher: FSWatcher; readonly ready: Promise<unknown> }[] = [];
  #pendingCommand: KeyCommand | null = null;
  #wake: (() => void) | null = null;
  #debounceTimer: NodeJS.Timeout | null = null;

  constructor(folders: string[]) {
    this.folders = folders;
    this.#watch([...folders]);
  }

  /**
   * Creates a new watcher, because only a new one signals when its initial scan is done. A file created before then
   * emits no event.
   */
  #watch(paths: readonly string[], parents: readonly string[] = []): void {
    const watcher = watch([...paths, ...parents], {
      ignoreInitial: true,
      ignored: (path) => !parents.includes(resolve(path)) && !paths.some((watched) => isWatchedIn(watched, path)),
    });
    const ready = once(watcher, 'ready', { signal: AbortSignal.timeout(scanMilliseconds) }).catch(() => {});
    this.#watchers.push({ watcher, ready });
    watcher.on('all', (_, path) => {
      if (!isYaml(path) && !/\.sql$/i.test(path)) return;
      this.#changedPaths.add(resolve(path));
      if (this.#debounceTimer) clearTimeout(this.#debounceTimer);
      this.#debounceTimer = setTimeout(() => this.#wake?.(), debounceMilliseconds);
    });
  }

  /** Also watches the files and folders that scenarios name elsewhere in the project. */
  watchInputs(inputs: readonly string[]): void {
    const knownCount = this.folders.length;
    for (const path of inputs.map((input) => resolve(input)).sort())
      if (!this.folders.some((folder) => isWatchedIn(folder, path))) this.folders.push(path);
    const addedPaths = this.folders.slice(knownCount);
    // Watching the parent also catches a file that is created later, or deleted and written again.
    if (addedPaths.length > 0) this.#watch(addedPaths, [...new Set(addedPaths.map((path) => dirname(path)))]);
  }

  /** Resolves when no later change can be missed. */
  async ready(): Promise<void> {
    await Promise.all(this.#watchers.map(({ ready }) => ready));
  }

  /** Aborted as soon as the user quits. */
  get quitSignal(): AbortSignal {
    return this.#quit.signal;
  }

  handleKey(key: string): void {
    // In raw mode, Ctrl-C and Ctrl-D arrive as ordinary characters.
    if (key === 'q' || key === ctrlC || key === ctrlD) this.request('quit');
    else if (key === 'a' || key === '\r') this.request('all');
    else if (key === 'f') this.request('not-passed');
    else if (key === 'u') this.request('update');
  }

  request(trigger: KeyCommand): void {
    if (this.#pendingCommand !== 'quit') this.#pendingCommand = trigger;
    if (trigger === 'quit') this.#quit.abort();
    this.#wake?.();
  }

  async next(): Promise<Trigger> {
    if (this.#pendingCommand === null && this.#changedPaths.size === 0) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
      this.#wake = null;
    }
    const command = this.#pendingCommand;
    this.#pendingCommand = null;
    if (command !== null) return command;
    const changed = new Set(this.#changedPaths);
    this.#changedPaths.clear();
    return { changed };
  }

  async close(): Promise<void> {
    if (this.#debounceTimer) clearTimeout(this.#debounceTimer);
    await Promise.all(this.#watchers.map(({ watcher }) => watcher.close()));
  }
}
