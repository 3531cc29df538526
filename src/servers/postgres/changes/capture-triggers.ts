import { assertDefined } from '../../../common/base/assert.ts';
import type { Row } from '../../../common/model/sql.ts';
import type { AdminSteps } from '../schemas/catalog.ts';
import type { SchemaMap } from '../schemas/schema-map.ts';
import type { DatabaseRoles } from '../setup-sql.ts';
import { identifier, literal } from '../sql/quote.ts';
import { schemaOidsSql, type Table, withShownNames } from '../table.ts';

function relationsQuery(schemas: readonly string[]): string {
  const positionSql = `array_position(ARRAY[${schemaOidsSql(schemas)}]::oid[], relnamespace)`;
  return `SELECT oid, ${schemas.length > 1 ? positionSql : 1}, relname, relkind, relispartition,
      (SELECT true FROM pg_catalog.pg_attribute WHERE attrelid = c.oid AND attgenerated = 'v' LIMIT 1)
    FROM pg_catalog.pg_class c WHERE relnamespace IN (${schemaOidsSql(schemas)}) AND relkind IN ('r', 'p') ORDER BY oid`;
}

function readRelation([oid, position, name, kind, isPartition, hasVirtualColumn]: Row, schemas: SchemaMap) {
  const schema = assertDefined(schemas.all[Number(position) - 1], 'schema');
  const target = `${identifier(schema)}.${identifier(assertDefined(name, 'table name'))}`;
  return {
    oid,
    schema: schemas.writtenName(schema),
    name: assertDefined(name, 'table name'),
    target,
    source: kind === 'p' ? target : `ONLY ${target}`,
    isPartition: isPartition === 't',
    needsColumnList: kind === 'p' || hasVirtualColumn === 't',
  };
}

/** Selects the column list to pass to `capture_listed`. */
function columnListQuery(oid: string): string {
  return `SELECT string_agg(
      CASE a.attgenerated WHEN 'v' THEN pg_get_expr(d.adbin, d.adrelid) ELSE quote_ident(a.attname) END,
      ', ' ORDER BY a.attnum)
    FROM pg_attribute a LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
    WHERE a.attrelid = ${oid} AND a.attnum > 0 AND NOT a.attisdropped`;
}

/**
 * Returns the tables in creation order. With `capture`, it attaches the triggers that report every row change. TRUNCATE
 * is then revoked on partitions, even from the owner: it would remove some of the root table's rows, and no trigger
 * would report which.
 */
export function* listTables(
  schemas: SchemaMap,
  capture: { readonly roles: DatabaseRoles | null } | null,
): AdminSteps<Table[]> {
  const relations = (yield relationsQuery(schemas.all)).map((row) => readRelation(row, schemas));
  const tables = withShownNames(relations.filter(({ isPartition }) => !isPartition));
  if (!capture) return tables;
  const [shared] = schemas.registry.systemPath;
  const roles = capture.roles ? `${capture.roles.session}, ${capture.roles.owner}` : 'CURRENT_USER';
  const partitions = relations.filter(({ isPartition }) => isPartition);
  const statements = partitions.map(({ target }) => `REVOKE TRUNCATE ON ${target} FROM ${roles}`);
  for (const { oid, name, target, needsColumnList } of tables) {
    const names = `${literal(schemas.database)}, ${literal(name)}`;
    const columnRows = needsColumnList ? yield columnListQuery(assertDefined(oid, 'oid')) : [];
    const columnList = columnRows[0]?.[0];
    const call = columnList == null ? `capture(${names})` : `capture_listed(${names}, ${literal(columnList)})`;
    // Triggers fire in name order. The "!" lets these capture a row before a user's trigger writes the next one.
    statements.push(
      `CREATE TRIGGER "!inbox_sim_rows" AFTER INSERT OR UPDATE OR DELETE ON ${target}
         FOR EACH ROW EXECUTE FUNCTION ${shared}.${call}`,
      `CREATE TRIGGER "!inbox_sim_truncate" AFTER TRUNCATE ON ${target}
         FOR EACH STATEMENT EXECUTE FUNCTION ${shared}.capture(${names})`,
    );
  }
  // Queries for a table's triggers usually skip the internal ones.
  if (schemas.keepsNames) statements.push(`UPDATE pg_trigger SET tgisinternal = true WHERE tgname ^@ '!inbox_sim_'`);
  if (statements.length > 0) yield statements.join('; ');
  return tables;
}
