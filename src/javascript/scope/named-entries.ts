// Loads and checks the entries that `--entry` or the option `entries` names.

import { existsSync, statSync } from 'node:fs';
import type { LocalText } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { findSimilarNames } from '../../common/yaml/nearest.ts';
import type { LoadedEntry } from '../entry/loaded-entry.ts';
import { acceptsEntry, listSeenProcesses, listUnusedPrograms, toExportName } from './loaded-module.ts';

export type NamedEntry = readonly [process: string, path: string];

type ToError = (problem: LocalText) => Error;

/** `functionNames` are the processes that already have a module. */
export async function loadEntries(
  entries: readonly NamedEntry[],
  functionNames: readonly string[],
  toError: ToError,
): Promise<Record<string, LoadedEntry>> {
  if (entries.length === 0) return {};
  const names = [...functionNames, ...entries.map(([process]) => process)].map(toExportName);
  for (const [process, path] of entries) {
    const name = escapeControlChars(process);
    const file = escapeControlChars(path);
    if (names.filter((other) => other === toExportName(process)).length > 1)
      throw toError({
        en: `"${name}" is given twice; a process runs one entry or one function`,
        ru: `"${name}" указан дважды; процессу нужна одна точка входа или одна функция`,
      });
    if (!existsSync(path)) throw toError({ en: `there is no file ${file}`, ru: `файла ${file} нет` });
    if (statSync(path).isDirectory())
      throw toError({
        en: `${file} is a folder; name the file that starts the service`,
        ru: `${file} — это папка; укажите файл, с которого стартует сервис`,
      });
  }
  const { loadEntry } = await import('../entry/load-entry.ts');
  const loaded = new Map<string, LoadedEntry>();
  try {
    for (const [process, path] of entries) loaded.set(process, await loadEntry(path));
    return Object.fromEntries(loaded);
  } catch (error) {
    for (const entry of loaded.values()) entry.close();
    throw error;
  }
}

/** Call it after loading the scenarios. Otherwise a misspelled name would test the inline code instead. */
export function checkEntriesUsed(entries: readonly NamedEntry[], toError: ToError): void {
  const unused = entries.find(([process]) => listUnusedPrograms().includes(process));
  if (unused) throw toError(explainUnused(escapeControlChars(unused[0])));
}

function explainUnused(name: string): LocalText {
  const processes = listSeenProcesses();
  const program = processes.get(name);
  if (program === 'endpoint')
    return {
      en: `"${name}" is an endpoint, and an entry gets no HTTP requests. Test them with a module, or with "inbox-sim verify".`,
      ru: `"${name}" — это endpoint, а точка входа не получает HTTP-запросов. Проверьте их модулем или командой "inbox-sim verify".`,
    };
  if (program !== undefined)
    return {
      en: `"${name}" runs the built-in program ${program}; an entry needs "program: handler" or "program: poller"`,
      ru: `"${name}" выполняет встроенную программу ${program}; точке входа нужна "program: handler" или "program: poller"`,
    };
  const candidates = [...processes].flatMap(([process, kind]) => (acceptsEntry(kind) ? process : []));
  const similar = findSimilarNames(name, candidates);
  const suggested = (similar.length > 0 ? similar : candidates).map((process) => `"${process}"`);
  return {
    en: `there is no handler or poller "${name}"${suggested.length > 0 ? `; did you mean ${suggested.join(' or ')}?` : ''}`,
    ru: `нет процесса handler или poller с именем "${name}"${suggested.length > 0 ? `; может быть, ${suggested.join(' или ')}?` : ''}`,
  };
}
