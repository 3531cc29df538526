// Tools such as EF Core's EnsureCreated() and Atlas skip or refuse a database that has a table or a schema. So the gate
// is installed only with the first table of the service, and is then hidden from them if the user has the right.

import { gateSchema, gateTable } from '../../servers/wire/postgres-proxy/gate-sql.js';
import { isUserTable } from './user-tables.js';

export const hasUserTable = `EXISTS (SELECT FROM pg_class c WHERE ${isUserTable})`;

/** These tools leave out what belongs to an extension. Atlas creates a table of its own before it looks. */
export const hideGate = (home: string): string => `DO $$ BEGIN
  ALTER EXTENSION plpgsql ADD SCHEMA ${gateSchema};
  ALTER EXTENSION plpgsql ADD TABLE ${gateTable(home)};
EXCEPTION WHEN insufficient_privilege THEN NULL; END $$`;
