import type { Reader } from '../../../common/yaml/reader.ts';
import { adaptDefinition } from '../../../servers/postgres/sql/adapted-sql.ts';
import { findDefinedTables } from '../../../servers/postgres/sql/defined-tables.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import type { Scenario } from '../scenario.ts';

const keyColumns = ['ticket_id', 'aggregate_id'];

/** Warns about a relay whose records all get a null key. */
export function warnOfKeylessOutbox({ processes, databases }: Scenario, parsed: ParsedScenario, reader: Reader): void {
  for (const { name } of parsed.processes ?? []) {
    const spec = processes.find((process) => process.name === name.value);
    // The elements of a fan-out may have their own keys.
    if (spec?.program !== 'relay' || spec.programOptions.publishes === 'fan-out') continue;
    const database = databases.find((candidate) => candidate.name === spec.database);
    if (database?.schema.kind === 'custom' && lacksKey(adaptDefinition(database.schema.sql))) {
      reader.report('keyless-outbox', name.span, { process: spec.name, database: database.name });
    }
  }
}

/** Whether the outbox table has no key column. Returns false if that cannot be determined without running the SQL. */
function lacksKey(sql: string): boolean {
  const columns = findDefinedTables(sql).tables.findLast(({ name }) => name === 'outbox')?.columns;
  return columns?.every(({ name }) => !keyColumns.includes(name)) ?? false;
}
