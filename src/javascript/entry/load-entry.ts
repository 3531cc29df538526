// Every start evaluates all the files of a service again, including those of its packages: no inspection could prove
// that a package keeps no state. Only the compiled code is shared.

import { readFileSync, realpathSync } from 'node:fs';
import Module from 'node:module';
import { fileURLToPath } from 'node:url';
import { parseEnv } from 'node:util';
import { findDirectCaller } from '../call-stack.ts';
import { isKafkajsFile } from '../kafka/kafkajs-files.ts';
import { running } from '../sandbox/sandbox.ts';
import { type EntryLoadError, loadErrors, MissingModule } from './load-error.ts';
import type { EntryStart, LoadedEntry } from './loaded-entry.ts';
import { ModuleRegistry } from './module-registry.ts';
import { ServiceFiles } from './service-files.ts';
import { SharedObjects } from './shared-objects.ts';
import { StartGlobals } from './start-globals.ts';
import { StartHooks } from './start-hooks.ts';

/** The first turns of a service are watched, as is any later one that loads a new file. */
const watchedTurns = 40;

/** With a test runner's `NODE_ENV`, kafkajs would retry more often and much sooner than in production. */
function hidesTestMode(): boolean {
  return isKafkajsFile(findDirectCaller().file, 'retry');
}

function replaceEnvironment(globals: StartGlobals, variables: NodeJS.ProcessEnv): void {
  const isUnderTestRunner = variables.NODE_ENV === 'test';
  const env = new Proxy(variables, {
    get: (target, name) =>
      isUnderTestRunner && name === 'NODE_ENV' && hidesTestMode() ? undefined : Reflect.get(target, name),
    set: (target, name, value) => Reflect.set(target, name, String(value)),
  });
  globals.set(process, 'env', env);
  globals.set(process, 'loadEnvFile', (path = '.env') => {
    for (const [name, value] of Object.entries(parseEnv(readFileSync(path, 'utf8')))) env[name] ??= value;
  });
}

function replaceLoader(globals: StartGlobals, registry: ModuleRegistry): void {
  const { files } = registry;
  globals.set(process, 'argv', [process.execPath, files.main.path]);
  globals.set(process, 'mainModule', undefined);
  globals.set(Module, 'createRequire', (parent: string | URL) => {
    const path = String(parent).startsWith('file:') ? fileURLToPath(parent) : String(parent);
    return registry.createRequire(files.get(path.replace(/[\\/]$/, '$&index.js')));
  });
  // Every other way to Node's loader ends here, and its cache would outlive the start.
  const { _load: loadInNode, _extensions: extensions } = Object(Module);
  globals.set(Module, '_extensions', { ...extensions });
  globals.set(Module, '_load', (specifier: string, parent?: { readonly filename?: string }) =>
    running.sandbox
      ? registry.createRequire(files.get(parent?.filename ?? files.main.path))(specifier)
      : loadInNode(specifier, parent),
  );
}

/** A listener that a logger adds would keep the whole start in memory. */
function replaceStreamListeners(globals: StartGlobals): void {
  for (const stream of [process.stdout, process.stderr]) {
    const listeners = stream.eventNames().map((name) => [name, stream.rawListeners(name)]);
    globals.set(stream, '_events', Object.fromEntries(listeners));
    globals.set(stream, '_eventsCount', listeners.length);
  }
}

class Entry implements LoadedEntry {
  readonly file: string;
  readonly #files: ServiceFiles;
  readonly #shared = new SharedObjects();
  readonly #variables = { ...process.env };
  #turns = 0;

  constructor(file: string) {
    this.file = file;
    this.#files = new ServiceFiles(file);
    this.#files.compile(this.#files.main);
  }

  createStart(defaults: Readonly<Record<string, string>>, onLoadError: (error: EntryLoadError) => void): EntryStart {
    const globals = new StartGlobals(this.#shared);
    const hooks = new StartHooks();
    return {
      evaluate: async () => {
        const registry = new ModuleRegistry(this.#files, globals, onLoadError);
        globals.keepPropertiesRemovable();
        hooks.install(globals);
        replaceEnvironment(globals, { ...defaults, ...this.#variables });
        replaceLoader(globals, registry);
        replaceStreamListeners(globals);
        try {
          await registry.evaluateMain();
        } catch (error) {
          if (error instanceof MissingModule) onLoadError(loadErrors.missing(error));
          throw error;
        }
      },
      enterTurn: () => {
        const restoreGlobals = globals.enterTurn();
        const disableHooks = hooks.enterTurn();
        if (this.#turns++ < watchedTurns) globals.watchTurn();
        return () => {
          disableHooks();
          restoreGlobals();
        };
      },
    };
  }

  close(): void {
    this.#files.close();
  }
}

/**
 * The file must exist. This runs none of the service's code.
 * @throws EntryLoadError
 */
export async function loadEntry(path: string): Promise<LoadedEntry> {
  return new Entry(realpathSync(path));
}
