import { platform } from '#platform';
import { type Check, isFileUrl, wrongType } from '../common/api/arguments.ts';
import { ScenarioError } from '../common/api/errors.ts';
import { isObject } from '../common/base/is-object.ts';
import type { LocalText } from '../common/model/text.ts';
import { escapeControlChars } from '../common/text/visible.ts';
import type { NamedEntry } from '../javascript/scope/named-entries.ts';
import type { LoadedScenario, WarningOptions } from '../simulator/load/load.ts';
import { explainModuleFailure } from '../simulator/run/error-texts.ts';
import { toScenarioError, withScenario } from './scenario/scenario-source.ts';
import type { ScenarioOptions, ScenarioSource } from './scenario/scenario-types.ts';

export const checkPrograms: Check = (value, name) => {
  if (!isObject(value) || Array.isArray(value))
    throw wrongType(name, 'an object with a function for each process', value);
  for (const [process, program] of Object.entries(value))
    if (typeof program !== 'function') throw wrongType(`${name}.${process}`, 'a function', program);
};

export const checkEntries: Check = (value, name) => {
  if (!isObject(value) || Array.isArray(value) || isFileUrl(value))
    throw wrongType(name, 'an object with a file for each process', value);
  for (const [process, file] of Object.entries(value))
    if (typeof file !== 'string' && !isFileUrl(file))
      throw wrongType(`${name}.${process}`, 'a path or a file: URL', file);
};

const entryError = (problem: LocalText) => new ScenarioError(`entries: ${problem.en}`);

export function listEntries({ entries = {} }: Pick<ScenarioOptions, 'entries'>): NamedEntry[] {
  return Object.entries(entries).map(([process, file]) => [
    process,
    typeof file === 'string' ? file : platform.files.urlToPath(file),
  ]);
}

/** Like {@link withScenario}, with the options `programs` and `entries`. */
export async function withPrograms<T>(
  source: ScenarioSource,
  options: WarningOptions & Pick<ScenarioOptions, 'programs' | 'entries'>,
  isQuiet: boolean,
  work: (loaded: LoadedScenario) => Promise<T>,
): Promise<T> {
  if (!options.programs && !options.entries) return withScenario(source, options, work);
  const { programs = {} } = options;
  const { listSeenProcesses, listUnusedPrograms, withModules } = await import('../javascript/scope/loaded-module.ts');
  const { checkEntriesUsed, loadEntries } = await import('../javascript/scope/named-entries.ts');
  const entries = listEntries(options);
  const services = await loadEntries(entries, Object.keys(programs), entryError).catch((error: unknown) => {
    throw toScenarioError(explainModuleFailure(error, 'en'));
  });
  return withModules({ ...programs, ...services }, isQuiet, () =>
    withScenario(source, options, (loaded) => {
      checkEntriesUsed(entries, entryError);
      const [unused] = listUnusedPrograms();
      if (unused === undefined) return work(loaded);
      throw new ScenarioError(
        `programs: the scenario has no handler, endpoint or poller "${escapeControlChars(unused)}"`,
      );
    }).catch((error: unknown) => {
      // A misspelled name leaves its process without code, so the scenario does not load.
      if (listSeenProcesses().size > 0) checkEntriesUsed(entries, entryError);
      throw error;
    }),
  );
}
