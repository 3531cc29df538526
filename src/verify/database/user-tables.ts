import type { SqlFailure } from '../../common/model/sql.js';
import { type ServerAddress, withoutSecrets } from '../../servers/postgres/server/address.js';
import { ServerUnavailable } from '../../servers/postgres/server/unavailable.js';
import { gateSchema } from '../../servers/wire/postgres-proxy/gate-sql.js';

/** The condition for a row `c` of `pg_class` that is a table or a partition of the service. */
export const isUserTable = `c.relkind IN ('r', 'p') AND c.relpersistence <> 't' AND c.oid >= 16384
  AND c.relnamespace NOT IN (SELECT oid FROM pg_namespace WHERE nspname IN ('${gateSchema}', 'information_schema'))
  AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')`;

/** A lock timeout, a deadlock, or a schema, table, column or trigger that has just gone. */
const passingCodes = ['55P03', '40P01', '3F000', '42P01', '42703', '42704'];

/** Returns if the service's own work has caused the failure, so that another attempt may succeed. */
export function expectPassing({ code, message }: SqlFailure, address: ServerAddress): void {
  if (!passingCodes.includes(code))
    throw new ServerUnavailable('other', address.place, withoutSecrets(message, address));
}
