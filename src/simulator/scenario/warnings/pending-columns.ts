import type { Reader } from '../../../common/yaml/reader.ts';
import { adaptDefinition } from '../../../servers/postgres/sql/adapted-sql.ts';
import { builtInSchemas } from '../../programs/schemas.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import { type ColumnRules, parseColumnRules } from '../link/column-rules.ts';
import type { Scenario } from '../scenario.ts';

/** Warns about a `pending` column that must be NULL for a row to be pending, but is not NULL in a new row. */
export function warnOfPendingColumns({ databases }: Scenario, parsed: ParsedScenario, reader: Reader): void {
  for (const { name, value } of parsed.databases ?? []) {
    const schema = databases.find((database) => database.name === name.value)?.schema;
    for (const { table, pending = [] } of value.roles?.source ?? []) {
      const columns = pending.filter(({ value: values }) => values.every(({ sql }) => sql === null));
      if (!schema || columns.length === 0) continue;
      const sql = schema.kind === 'custom' ? adaptDefinition(schema.sql) : (builtInSchemas[schema.name]?.sql ?? '');
      const rules = parseColumnRules(sql, table.value);
      for (const { name: column } of columns) {
        const columnRules = rules.get(column.value);
        if (!columnRules) continue;
        const startsAsNull = !columnRules.isNotNull && columnRules.defaultExpression === null;
        if (startsAsNull) continue;
        const why = columnRules.isNotNull ? 'not-null' : 'default';
        reader.report('never-pending', column.span, { column: column.value, why, value: exampleValue(columnRules) });
      }
    }
  }
}

/** A quoted word with an optional cast, or an integer or a boolean. */
const simpleConstantPattern = /^(?:'(?<word>[\w-]+)'(?:::.*)?|(?<literal>-?\d+|true|false))$/i;

/** The default as YAML, if it is a simple constant. */
function exampleValue({ defaultExpression }: ColumnRules): string {
  const { word, literal } = simpleConstantPattern.exec(defaultExpression ?? '')?.groups ?? {};
  if (word !== undefined) return word;
  return literal?.toLowerCase() ?? 'VALUE';
}
