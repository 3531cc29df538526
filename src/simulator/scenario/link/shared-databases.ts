import type { Entry } from '../../../common/yaml/collections.ts';
import type { Reader } from '../../../common/yaml/reader.ts';
import { programOf } from '../../programs/registry.ts';
import { resolveVariant } from '../../programs/resolve-variant.ts';
import type { ProcessSpec } from '../setup.ts';

/** Reports processes that share a database although their variants need different schemas. */
export function checkSharedDatabases(
  processes: readonly ProcessSpec[],
  entries: readonly Entry<unknown>[],
  reader: Reader,
): void {
  const firstByDatabase = new Map<string, ProcessSpec>();
  for (const spec of processes) {
    const { database } = spec;
    if (database === null) continue;
    const firstProcess = firstByDatabase.get(database);
    if (!firstProcess) firstByDatabase.set(database, spec);
    else if (schemaOf(firstProcess) !== schemaOf(spec)) {
      const span = entries.find(({ name }) => name.value === spec.name)?.name.span ?? { start: 0, end: 0 };
      reader.wrongValue(
        span,
        { is: 'own-database', variant: spec.variant, other: firstProcess.variant, otherProcess: firstProcess.name },
        database,
      );
    }
  }
}

function schemaOf(spec: ProcessSpec): unknown {
  return resolveVariant(programOf(spec), spec.variant, spec.programOptions).variant.schema;
}
