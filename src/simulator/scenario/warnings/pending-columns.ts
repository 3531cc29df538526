import type { Reader } from '../../../common/yaml/reader.ts';
import { adaptDefinition } from '../../../servers/postgres/sql/adapted-sql.ts';
import type { DefinedColumn } from '../../../servers/postgres/sql/defined-columns.ts';
import { findDefinedTables } from '../../../servers/postgres/sql/defined-tables.ts';
import { builtInSchemas } from '../../programs/schemas.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import type { Scenario } from '../scenario.ts';

/** Warns about a `pending` column that must be NULL for a row to be pending, but is not NULL in a new row. */
export function warnOfPendingColumns({ databases }: Scenario, parsed: ParsedScenario, reader: Reader): void {
  for (const { name, value } of parsed.databases ?? []) {
    const schema = databases.find((database) => database.name === name.value)?.schema;
    for (const { table, pending = [] } of value.roles?.source ?? []) {
      const columns = pending.filter(({ value: values }) => values.every(({ sql }) => sql === null));
      if (!schema || columns.length === 0) continue;
      const sql = schema.kind === 'custom' ? adaptDefinition(schema.sql) : (builtInSchemas[schema.name]?.sql ?? '');
      const defined = findDefinedTables(sql).tables.find(({ name }) => name === table.value)?.columns;
      for (const { name: column } of columns) {
        const found = defined?.find(({ name }) => name === column.value);
        if (!found || (!found.isNotNull && found.defaultValue.length === 0)) continue;
        const why = found.isNotNull ? 'not-null' : 'default';
        reader.report('never-pending', column.span, { column: column.value, why, value: exampleValue(found) });
      }
    }
  }
}

/** A quoted word with an optional cast, or an integer or a boolean. */
const simpleConstantPattern = /^(?:'(?<word>[\w-]+)'(?:::.*)?|(?<literal>-?\d+|true|false))$/i;

/** The default as YAML, if it is a simple constant. */
function exampleValue({ defaultValue }: DefinedColumn): string {
  const { word, literal } = simpleConstantPattern.exec(defaultValue.map(({ text }) => text).join(''))?.groups ?? {};
  if (word !== undefined) return word;
  return literal?.toLowerCase() ?? 'VALUE';
}
