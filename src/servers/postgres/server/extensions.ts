// An extension is installed once per database, so concurrent runs share it. Each run holds a shared advisory lock while
// it uses extensions, and the last run drops the extensions that runs installed.

import { assertDefined } from '../../../common/base/assert.ts';
import { DefinitionFailed } from '../definition-failed.ts';
import { dropExtensionsSql, type Extension, installExtensionSql, repeatableUuidSql } from '../sql/extensions.ts';
import { literal } from '../sql/quote.ts';
import type { ServerConnection } from './connection.ts';
import type { RunContext } from './run-context.ts';
import type { ServerDatabase } from './server-session.ts';

const inUseKey = "hashtext('inbox_sim_extensions'), 1";
const installKey = "hashtext('inbox_sim_extensions'), 2";

/** Installs the extension if the server lacks it, and adds it to the search path. @throws DefinitionFailed */
export async function useExtension(run: RunContext, database: ServerDatabase, extension: Extension): Promise<void> {
  const { admin, aborter, names } = run;
  const { name, start, end } = extension;
  const query = (sql: string) => aborter.guard(admin.runInternal(sql));
  database.usesExtensions = true;
  await query(`SELECT pg_advisory_lock_shared(${inUseKey})`);
  if ((await query(locationQuery(name))).rows.length === 0) {
    const install = `SELECT pg_advisory_xact_lock(${installKey}); ${installExtensionSql(name)}`;
    const { failure } = await aborter.guard(admin.script(install));
    if (failure) {
      throw new DefinitionFailed(
        database.name,
        { kind: 'error', failure: { ...failure, position: null } },
        { start, end },
      );
    }
  }
  const { rows } = await query(locationQuery(name));
  const [schemaName, hasOtherObjects] = rows[0] ?? [];
  const schema = assertDefined(schemaName, 'schema');
  // With that schema on the search path, a migration's DROP TABLE IF EXISTS would find the user's real table.
  if (hasOtherObjects === 't') {
    throw new DefinitionFailed(database.name, { kind: 'extension-in-use', extension: name, schema }, { start, end });
  }
  database.schemas.extensionPath.add(schema);
  if (name === 'uuid-ossp') await query(repeatableUuidSql(names.shared));
}

/** Selects the extension's quoted schema, and whether that has objects that belong to no extension. */
function locationQuery(name: string): string {
  return `SELECT extnamespace::regnamespace, EXISTS (
      SELECT FROM pg_depend d WHERE d.refclassid = 'pg_namespace'::regclass AND d.refobjid = extnamespace
        AND d.classid IN ('pg_class'::regclass, 'pg_proc'::regclass, 'pg_type'::regclass)
        AND NOT EXISTS (SELECT FROM pg_depend e WHERE (e.classid, e.objid, e.deptype) = (d.classid, d.objid, 'e')))
    FROM pg_extension WHERE extname = ${literal(name)}`;
}

/** Call this after dropping the run's schemas. Extensions installed by another user's run are left in place. */
export async function releaseExtensions(admin: ServerConnection, databases: Iterable<ServerDatabase>): Promise<void> {
  if (![...databases].some(({ usesExtensions }) => usesExtensions)) return;
  await admin.runInternal(`SELECT pg_advisory_unlock_all();
    DO $$ BEGIN
      IF pg_try_advisory_xact_lock(${inUseKey}) THEN ${dropExtensionsSql}; END IF;
    EXCEPTION WHEN insufficient_privilege THEN NULL;
    END $$`);
}
