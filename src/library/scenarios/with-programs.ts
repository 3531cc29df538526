import type { LoadedScenario, WarningOptions } from '../../app/load.js';
import { escapeControlChars } from '../../common/text/visible.js';
import { type Check, isObject, wrongType } from '../arguments.js';
import { ScenarioError } from '../types/errors.js';
import type { Programs } from '../types/programs.js';
import type { ScenarioSource } from '../types/scenario.js';
import { withScenario } from './scenario-source.js';

export const checkPrograms: Check = (value, name) => {
  if (!isObject(value) || Array.isArray(value))
    throw wrongType(name, 'an object with a function for each process', value);
  for (const [process, program] of Object.entries(value))
    if (typeof program !== 'function') throw wrongType(`${name}.${process}`, 'a function', program);
};

/** Like {@link withScenario}, with the option `programs`. */
export async function withPrograms<T>(
  source: ScenarioSource,
  options: WarningOptions & { readonly programs?: Programs | undefined },
  isQuiet: boolean,
  work: (loaded: LoadedScenario) => Promise<T>,
): Promise<T> {
  const { programs } = options;
  if (!programs) return withScenario(source, options, work);
  const { listUnusedPrograms, withModules } = await import('../modules/loaded-module.js');
  return withModules(programs, isQuiet, () =>
    withScenario(source, options, (loaded) => {
      const [unused] = listUnusedPrograms();
      if (unused === undefined) return work(loaded);
      throw new ScenarioError(
        `programs: the scenario has no handler, endpoint or poller "${escapeControlChars(unused)}"`,
      );
    }),
  );
}
