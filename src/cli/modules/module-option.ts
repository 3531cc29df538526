// Keep the imports of this file light: help loads it.

import { Option } from 'commander';
import { currentLanguage } from '../../app/cli-messages.js';

export interface ModuleFlags {
  /** The path of each module, as the user typed it. */
  readonly module?: readonly string[] | undefined;
}

export function moduleOption(): Option {
  const help = {
    en: 'run the functions that this JavaScript module exports in place of the handlers, endpoints and pollers with the same names (repeatable)',
    ru: 'запустить функции из этого модуля JavaScript вместо одноимённых процессов handler, endpoint и poller (можно повторять)',
  };
  return new Option('--module <file>', help[currentLanguage()])
    .argParser((path: string, previous: readonly string[] = []) => [...previous, path])
    .conflicts('program');
}

/** Runs a command with the modules that its flags name. `target` is its scenario, if it has only one. */
export async function withModuleFlag(
  { module: paths }: ModuleFlags,
  command: { readonly target: string | null; readonly showsConsole: boolean },
  run: () => Promise<number>,
): Promise<number> {
  if (!paths) return run();
  const { runWithModules } = await import('./run-with-modules.js');
  return runWithModules(paths, command, run);
}
