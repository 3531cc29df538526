import { findDatabaseQualifiers } from '../sql/qualifiers.js';
import { identifier } from '../sql/quote.js';
import { applyEdits, type RewrittenSql } from '../sql/rewritten-sql.js';
import type { ServerDatabase } from './server-session.js';

/** Replaces each database name that qualifies a name with its schema's name on the server. */
export function withSchemaNames(sql: string, databases: readonly ServerDatabase[]): RewrittenSql {
  const names = databases.map(({ name }) => name);
  const qualifiers = names.length > 0 ? findDatabaseQualifiers(sql, names) : [];
  const edits = qualifiers.flatMap(({ token: { value, start, end }, member, isAmbiguous }) => {
    const database = databases.find(({ name }) => name === value);
    if (!database) return [];
    if (isAmbiguous && !database.tables.some(({ name }) => name === member)) return [];
    return { start, end, text: identifier(database.schema) };
  });
  return applyEdits(sql, edits);
}
