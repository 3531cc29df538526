// Updates stored timestamps without the service's triggers or CDC noticing.

import type { ServerConnection } from '../../servers/postgres/server/connection.ts';
import { identifier, literal } from '../../servers/postgres/sql/quote.ts';
import { gateSchema, tableNameSql } from '../../servers/wire/postgres-proxy/gate-sql.ts';
import type { TimeMove } from '../model/aging.ts';
import { isTransient, isUserTableSql, quotedNameSql } from './user-tables.ts';

/** `locked` is worth a retry. After `refused`, the table is unchanged and a retry would not help. */
export type MoveResult = 'moved' | 'locked' | 'refused';

const tableAndPartitionsSql = '(SELECT c.oid UNION SELECT relid FROM pg_partition_tree(c.oid))';

/** The firing modes of the service's UPDATE triggers and rules. Bit 16 of `tgtype` stands for UPDATE. */
const firingModesSql = `ARRAY(SELECT tgenabled FROM pg_trigger JOIN pg_proc p ON p.oid = tgfoid
    WHERE tgrelid IN ${tableAndPartitionsSql} AND NOT tgisinternal AND tgtype & 16 > 0
      AND p.pronamespace IS DISTINCT FROM to_regnamespace('${gateSchema}')
  UNION SELECT ev_enabled FROM pg_rewrite WHERE ev_class = c.oid AND ev_type = '2')`;

/** An update cannot be hidden from logical decoding. Only pgoutput limits itself to the published tables. */
const isDecodedSql = `EXISTS (SELECT FROM pg_catalog.pg_replication_slots
    WHERE database = current_database() AND plugin <> 'pgoutput')
  OR EXISTS (SELECT FROM pg_publication_tables JOIN pg_publication USING (pubname)
    WHERE pubupdate AND format('%I.%I', schemaname, tablename)::regclass IN ${tableAndPartitionsSql})`;

/** Applies the moves to one table in one transaction. A value that the service has changed meanwhile is left alone. */
export async function moveTimes(
  connection: ServerConnection,
  table: string,
  moves: readonly TimeMove[],
): Promise<MoveResult> {
  const { rows } = await connection.runInternal(`SELECT ${quotedNameSql}, ${firingModesSql}, ${isDecodedSql}
    FROM pg_class c WHERE ${isUserTableSql} AND ${tableNameSql('c')} = ${literal(table)}`);
  const [source, modes, isDecodedFlag] = rows[0] ?? [];
  if (!source || !modes || isDecodedFlag === 't') return 'refused';
  // The replica role disables ordinary triggers (O), but fires those that are enabled ALWAYS (A) or REPLICA (R).
  const needsReplicaRole = modes.includes('O');
  if (modes.includes('A') || (needsReplicaRole && modes.includes('R'))) return 'refused';
  const role = needsReplicaRole ? ['SET LOCAL session_replication_role = replica'] : [];
  const updates = moves.map((move) => buildUpdate(source, move));
  const { failure } = await connection.script(['BEGIN', ...role, ...updates, 'COMMIT'].join('; '));
  if (!failure) return 'moved';
  await connection.runInternal('ROLLBACK');
  return isTransient(failure) ? 'locked' : 'refused';
}

function buildUpdate(source: string, { column, key, value, to }: TimeMove): string {
  // `concat` gives the text format of any type, including one without an equality operator.
  const conditions = [...key, [column, value] as const].map(
    ([name, text]) => `concat(${identifier(name)}) = ${literal(text ?? '')}`,
  );
  return `UPDATE ${source} SET ${identifier(column)} = ${literal(to)} WHERE ${conditions.join(' AND ')}`;
}
