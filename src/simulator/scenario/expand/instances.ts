import { nameInstances } from '../../../common/model/instance-name.ts';
import type { Entry } from '../../../common/yaml/collections.ts';
import type { Reader } from '../../../common/yaml/reader.ts';
import { actorNamePattern } from '../grammar/names.ts';
import type { ParsedProcess } from '../grammar/process.ts';
import type { ParsedBranch, ParsedScenario } from '../grammar/scenario.ts';

/** Replaces each process that has `instances` with one entry per instance, in the setup and in the branches. */
export function expandInstances(parsed: ParsedScenario, reader: Reader): ParsedScenario {
  const { processes = [], actors = [], branches = [] } = parsed;
  if (!processes.some(({ value }) => value.instances)) return parsed;
  const processNames = new Set(processes.map(({ name }) => name.value));
  const actorNames = new Set(actors.map(({ name }) => name.value));
  const expanded = processes.flatMap(({ name, value }): Entry<ParsedProcess>[] => {
    if (!value.instances) return [{ name, value }];
    const names = nameInstances(name.value, value.instances.value);
    const clash = actorNames.has(name.value) ? name.value : names.find((instance) => processNames.has(instance));
    if (clash) reader.report('duplicate-name', name.span, { what: 'process-or-actor', name: clash });
    const tooLong = names.find((instance) => !actorNamePattern.test(instance));
    if (tooLong) reader.wrongValue(name.span, 'actor-name', tooLong);
    return repeatEntry({ name, value: { ...value, instanceOf: name.value } }, names);
  });
  return {
    ...parsed,
    processes: expanded,
    branches: branches.map(({ name, value }) => ({
      name,
      value: value.processes ? { ...value, processes: expandOverrides(value.processes, expanded) } : value,
    })),
  };
}

type Overrides = NonNullable<ParsedBranch['processes']>;

/** An override for one instance comes last, so that it takes precedence over the override for its process. */
function expandOverrides(overrides: Overrides, processes: readonly Entry<ParsedProcess>[]): Overrides {
  // Code for a built-in program is an error, which should name the process as it is written.
  const listInstances = ({ name, value: { code } }: Overrides[number]) =>
    processes
      .filter(({ value }) => value.instanceOf === name.value)
      .filter(({ value }) => !code || value.programOptions.some((option) => option.name.value === 'code'))
      .map((instance) => instance.name.value);
  return [
    ...overrides.flatMap((override) => repeatEntry(override, listInstances(override))),
    ...overrides.filter((override) => listInstances(override).length === 0),
  ];
}

function repeatEntry<T>({ name: { span }, value }: Entry<T>, names: readonly string[]): Entry<T>[] {
  return names.map((name) => ({ name: { value: name, span }, value }));
}
