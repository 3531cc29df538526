import type { SqlFailure } from '../../common/model/sql.ts';
import { type ServerAddress, withoutSecrets } from '../../servers/postgres/server/address.ts';
import { ServerUnavailable } from '../../servers/postgres/server/unavailable.ts';
import { gateSchema } from '../../servers/wire/postgres-proxy/gate-sql.ts';

/**
 * An SQL condition that is true if the `pg_class` row `c` is one of the service's tables or partitions. Objects created
 * after `initdb` have OIDs from 16384 up.
 */
export const isUserTableSql = `c.relkind IN ('r', 'p') AND c.relpersistence <> 't' AND c.oid >= 16384
  AND c.relnamespace NOT IN (SELECT oid FROM pg_namespace WHERE nspname IN ('${gateSchema}', 'information_schema'))
  AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')`;

/** The quoted name of the `pg_class` row `c`. A cast to `regclass` would print a number for a table that was just dropped. */
export const quotedNameSql = `(SELECT format('%I.%I', nspname, c.relname) FROM pg_namespace WHERE oid = c.relnamespace)`;

/** The SQLSTATEs for a lock timeout, a deadlock, and a concurrently dropped schema, table, column or trigger. */
const transientCodes = ['55P03', '40P01', '3F000', '42P01', '42703', '42704'];

export const isTransient = ({ code }: SqlFailure): boolean => transientCodes.includes(code);

/** Throws unless the failure was caused by the service's concurrent activity, in which case a retry may succeed. */
export function throwUnlessTransient(failure: SqlFailure, address: ServerAddress): void {
  if (!isTransient(failure))
    throw new ServerUnavailable('other', address.place, withoutSecrets(failure.message, address));
}
