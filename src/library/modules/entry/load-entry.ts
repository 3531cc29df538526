// Every start evaluates all the files of a service again, including those of its packages: no inspection could prove
// that a package keeps no state. Only the compiled code is shared.

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import Module from 'node:module';
import { fileURLToPath } from 'node:url';
import { parseEnv } from 'node:util';
import { type EntryLoadError, loadErrors, MissingModule } from './load-error.js';
import type { EntryStart, LoadedEntry } from './loaded-entry.js';
import { ModuleRegistry } from './module-registry.js';
import { isFile } from './project-files.js';
import { ServiceFiles } from './service-files.js';
import { SharedObjects } from './shared-objects.js';
import { StartGlobals } from './start-globals.js';
import { StartHooks } from './start-hooks.js';

/** The first turns of a service are watched, as is any later one that loads a new file. */
const watchedTurns = 40;

function replaceEnvironment(globals: StartGlobals, variables: NodeJS.ProcessEnv): void {
  const env = new Proxy(variables, { set: (target, name, value) => Reflect.set(target, name, String(value)) });
  globals.set(process, 'env', env);
  globals.set(process, 'loadEnvFile', (path = '.env') => {
    for (const [name, value] of Object.entries(parseEnv(readFileSync(path, 'utf8')))) env[name] ??= value;
  });
}

function replaceMainModule(globals: StartGlobals, registry: ModuleRegistry): void {
  const { files } = registry;
  globals.set(process, 'argv', [process.execPath, files.main.path]);
  globals.set(process, 'mainModule', undefined);
  globals.set(Module, 'createRequire', (parent: string | URL) => {
    const path = String(parent).startsWith('file:') ? fileURLToPath(parent) : String(parent);
    return registry.createRequire(files.get(path.replace(/[\\/]$/, '$&index.js')));
  });
}

class Entry implements LoadedEntry {
  readonly #files: ServiceFiles;
  readonly #shared = new SharedObjects();
  readonly #variables = { ...process.env };
  #turns = 0;

  constructor(readonly file: string) {
    this.#files = new ServiceFiles(file);
    this.#files.compile(this.#files.main);
  }

  createStart(defaults: Readonly<Record<string, string>>, onLoadError = (_: EntryLoadError) => {}): EntryStart {
    const globals = new StartGlobals(this.#shared);
    const hooks = new StartHooks();
    return {
      evaluate: async () => {
        const registry = new ModuleRegistry(this.#files, globals, onLoadError);
        globals.keepPropertiesRemovable();
        hooks.install(globals);
        replaceEnvironment(globals, { ...defaults, ...this.#variables });
        replaceMainModule(globals, registry);
        try {
          await registry.evaluateMain();
        } catch (error) {
          if (error instanceof MissingModule) onLoadError(loadErrors.missing(error));
          throw error;
        }
      },
      enterTurn: () => {
        const { exitCode } = process;
        const restoreGlobals = globals.enterTurn();
        const disableHooks = hooks.enterTurn();
        if (this.#turns++ < watchedTurns) globals.watchTurn();
        return () => {
          disableHooks();
          restoreGlobals();
          process.exitCode = exitCode;
        };
      },
    };
  }

  close(): void {
    this.#files.close();
  }
}

/**
 * Runs none of the service's code.
 * @throws EntryLoadError
 */
export async function loadEntry(path: string): Promise<LoadedEntry> {
  if (!isFile(path)) throw existsSync(path) ? loadErrors.folder(path) : loadErrors.noFile(path);
  return new Entry(realpathSync(path));
}
