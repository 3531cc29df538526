// Converts between `worker: {instances: 2}` and one YAML entry per instance, which the generator can edit separately.

import { isMap, Pair, Scalar, type YAMLMap } from 'yaml';
import { limits } from '../../../common/base/limits.ts';
import { nameInstances } from '../../../common/model/instance-name.ts';
import type { ProcessSpec } from '../setup.ts';
import { asMap } from './step-node.ts';

/** Splits the entries of a scenario's or a branch's `processes`. An instance's own entry takes precedence. */
export function splitInstances(entries: YAMLMap, processes: readonly ProcessSpec[]): void {
  entries.items = entries.items.flatMap((pair) => {
    const instances = processes.filter(({ instanceOf }) => instanceOf === String(pair.key));
    if (instances.length === 0) return [pair];
    const settings = asMap(pair.value);
    settings.delete('instances');
    for (const { name } of instances.filter((instance) => entries.has(instance.name))) {
      const merged = settings.clone() as YAMLMap;
      overrideKeys(merged, asMap(entries.get(name)));
      asMap(entries.get(name)).items = merged.items;
    }
    return instances
      .filter(({ name }) => !entries.has(name))
      .map(({ name }) => new Pair(new Scalar(name), settings.clone()));
  });
}

/** Applies a branch's entry to the declared one. Kafka settings are merged key by key. */
export function overrideKeys(entry: YAMLMap, changes: YAMLMap): void {
  for (const { key, value } of changes.items) {
    const declared = entry.get(key);
    const isSettings = ['consumer', 'producer', 'config'].includes(String(key));
    if (isSettings && isMap(declared)) overrideKeys(declared, asMap(value));
    else entry.set(key, value);
  }
}

/** Joins the instances of a process into one entry, if they have the same settings and are numbered from 1. */
export function joinInstances(process: string, instances: readonly Pair[]): readonly Pair[] {
  const settings = asMap(instances[0]?.value);
  const names = nameInstances(process, instances.length);
  const areAlike = instances.every(
    ({ key, value }, index) => String(key) === names[index] && JSON.stringify(value) === JSON.stringify(settings),
  );
  if (!areAlike || instances.length === 0 || instances.length > limits.instances) return instances;
  settings.items.unshift(new Pair(new Scalar('instances'), new Scalar(instances.length)));
  return [new Pair(new Scalar(process), settings)];
}
