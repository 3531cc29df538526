// Tools such as EF Core's EnsureCreated() and Atlas skip or reject a database that already has a table or a schema. So
// the proxy's commit gate is installed only after the service creates its first table, and is then hidden from these
// tools if the user has the privileges.

import { gateSchema, gateTable } from '../../servers/wire/postgres-proxy/gate-sql.ts';
import { isUserTableSql } from './user-tables.ts';

export const hasUserTableSql = `EXISTS (SELECT FROM pg_class c WHERE ${isUserTableSql})`;

/**
 * Returns SQL that adds the gate to an extension, whose objects these tools ignore. Atlas needs this, because it
 * creates a table before it inspects the database.
 */
export const hideGateSql = (tableSchema: string): string => `DO $$ BEGIN
  ALTER EXTENSION plpgsql ADD SCHEMA ${gateSchema};
  ALTER EXTENSION plpgsql ADD TABLE ${gateTable(tableSchema)};
EXCEPTION WHEN insufficient_privilege THEN NULL; END $$`;
