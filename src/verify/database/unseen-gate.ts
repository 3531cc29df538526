// Tools such as EF Core's EnsureCreated() and Atlas skip or refuse a database that has a table or a schema. So the gate
// is installed only with the first table of the service, and is then hidden from them if the user has the right.

import { gateSchema } from '../../servers/wire/postgres-proxy/gate-sql.js';
import { isUserTable } from './user-tables.js';

export const hasUserTable = `EXISTS (SELECT FROM pg_class c WHERE ${isUserTable})`;

/** These tools leave out what belongs to an extension. Atlas creates a table of its own before it looks. */
export const hideGate = `DO $$ DECLARE member regclass; BEGIN
  ALTER EXTENSION plpgsql ADD SCHEMA ${gateSchema};
  FOR member IN SELECT oid FROM pg_class WHERE relnamespace = '${gateSchema}'::regnamespace AND relkind = 'r' LOOP
    EXECUTE format('ALTER EXTENSION plpgsql ADD TABLE %s', member);
  END LOOP;
EXCEPTION WHEN insufficient_privilege THEN NULL; END $$`;
