import type { Description } from '../database.ts';
import {
  beginDescribeSql,
  blockingLocksQuery,
  lockNotAvailable,
  tableCopiesQuery,
  toDescription,
  typeNamesQuery,
} from '../describe/describe-sql.ts';
import type { Connection } from './connection.ts';
import type { DatabaseState } from './database-state.ts';
import { queries } from './exchange.ts';

export function describeOnAdmin(admin: Connection, database: DatabaseState, statement: string): Description {
  const scope = {
    schemas: database.schemas,
    copySchema: 'inbox_sim copies',
    role: database.roles.session,
  };
  const mayWait = admin.runInternal(blockingLocksQuery).rows.length > 0;
  const copies = mayWait ? admin.runInternal(tableCopiesQuery(scope)).rows : [];
  const rewritten = database.sql.rewrite(statement);
  admin.runInternal(beginDescribeSql(scope, copies, rewritten));
  admin.send(queries.describe(rewritten.text, []), mayWait);
  // A qualified name bypasses the copies.
  while (admin.backend.isWaiting) admin.backend.resume({ code: lockNotAvailable, message: 'the table is locked' });
  const reply = admin.takeReply();
  // In PGlite, a rollback does not restore the initial session user.
  admin.runInternal('ROLLBACK; SET SESSION AUTHORIZATION postgres');
  return toDescription(reply, admin.runInternal(typeNamesQuery(reply)).rows, statement, database.sql);
}
