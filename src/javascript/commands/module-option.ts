// Keep the imports of this file light: help loads it.

import { InvalidArgumentError, Option } from 'commander';
import { currentLanguage } from '../../common/messages/language.ts';
import type { ModuleFlags } from '../../simulator/commands/module-flags.ts';
import type { NamedEntry } from '../scope/named-entries.ts';
import type { ModuleCommand } from './run-with-modules.ts';

export function moduleOption(): Option {
  const help = {
    en: 'run the functions that this JavaScript module exports in place of the handlers, endpoints and pollers with the same names (repeatable)',
    ru: 'запустить функции из этого модуля JavaScript вместо одноимённых процессов handler, endpoint и poller (можно повторять)',
  };
  return new Option('--module <file>', help[currentLanguage()])
    .argParser((path: string, previous: readonly string[] = []) => [...previous, path])
    .conflicts('program');
}

export function entryOption(): Option {
  const help = {
    en: 'start an unchanged Node service from its main file in place of the handler or poller with this name (repeatable)',
    ru: 'запустить сервис на Node как есть, с его главного файла, вместо процесса handler или poller с этим именем (можно повторять)',
  };
  return new Option('--entry <name=file>', help[currentLanguage()]).argParser(parseEntry).conflicts('program');
}

function parseEntry(text: string, previous: readonly NamedEntry[] = []): NamedEntry[] {
  const [, process, path] = /^([^=]+)=(.+)$/s.exec(text) ?? [];
  if (process && path) return [...previous, [process, path]];
  const expected = {
    en: 'Expected a process and its main file, such as billing=src/index.ts.',
    ru: 'Нужны процесс и его главный файл, например billing=src/index.ts.',
  };
  throw new InvalidArgumentError(expected[currentLanguage()]);
}

/** The file of the first module or entry; undefined without any. */
export function findModulePath({ module, entry }: ModuleFlags): string | undefined {
  return module?.[0] ?? entry?.[0]?.[1];
}

/** Runs a command with the modules that its flags name. */
export async function withModuleFlag(
  flags: ModuleFlags,
  command: ModuleCommand,
  run: () => Promise<number>,
): Promise<number> {
  if (!flags.module && !flags.entry) return run();
  const { runWithModules } = await import('./run-with-modules.ts');
  return runWithModules(flags.module ?? [], flags.entry ?? [], command, run);
}
