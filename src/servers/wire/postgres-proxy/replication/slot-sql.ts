// A slot name may be a parameter or be computed inside a function, so the proxy cannot rewrite it in SQL. Instead, each
// database on a temporary server gets wrappers for PostgreSQL's slot functions and views. They add the prefix, notify
// the proxy of what the client reads, and wait for its permission before confirming a position.

import { awaitDecisionSql, gateCodes, keySetting } from '../gate-sql.ts';
import { maxSlotNameLength, nameTooLongMessage, prefixLength, slotPrefixSql } from './slot-names.ts';

/** The startup parameter that carries the database name requested by the client. */
export const requestedDatabaseSetting = 'inbox_sim.database';

/** Enough bytes of a decoded change to determine whether it begins or ends a transaction. */
const headBytes = 32;

/** The INFO messages that the wrapper functions send. Positions are LSNs in text form. */
export type SlotNotice =
  /** A function starts to read changes. The position is null if the slot does not exist. */
  | {
      readonly kind: 'read';
      readonly slot: string;
      readonly confirmedPosition: string | null;
      readonly options: readonly string[];
    }
  | { readonly kind: 'change'; readonly slot: string; readonly position: string; readonly hexHead: string }
  /** The function has read every change up to this position. */
  | { readonly kind: 'decoded'; readonly slot: string; readonly position: string }
  /** The function waits for the proxy's decision on `ticket`. */
  | { readonly kind: 'before-confirm'; readonly slot: string; readonly position: string; readonly ticket: string }
  | { readonly kind: 'after-confirm'; readonly slot: string; readonly position: string | null };

/** Decodes a notice from the hex-encoded JSON array that `notify` builds. */
export function parseSlotNotice(hex: string): SlotNotice | null {
  const [tag, slot, position, detail] = JSON.parse(Buffer.from(hex, 'hex').toString());
  switch (tag) {
    case 'read':
      return { kind: 'read', slot, confirmedPosition: position, options: detail };
    case 'change':
      return { kind: 'change', slot, position, hexHead: detail };
    case 'passed':
      return { kind: 'decoded', slot, position };
    case 'confirms':
      return { kind: 'before-confirm', slot, position, ticket: detail };
    case 'confirmed':
      return { kind: 'after-confirm', slot, position };
    default:
      return null;
  }
}

const plpgsql = 'LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp';
const isProxySession = `coalesce(current_setting('${keySetting}', true), '') <> ''`;
const notify = (...parts: string[]) => `PERFORM inbox_sim_tell(json_build_array(${parts.join(', ')}))`;

/**
 * Returns the LSN up to which decoding will not block. The WAL writer flushes whole pages, so the flushed WAL may end
 * in the middle of a record from an open transaction in any database. The decoder would wait for the rest of that
 * record, which can take 15 s or more.
 */
const readableLsnSql = `CREATE FUNCTION pg_catalog.inbox_sim_readable() RETURNS pg_lsn SECURITY DEFINER ${plpgsql} AS $$
  DECLARE flushed pg_lsn := pg_current_wal_flush_lsn(); BEGIN
    IF (flushed - '0/0') % current_setting('wal_block_size')::int <> 0 THEN RETURN flushed; END IF;
    RETURN pg_switch_wal();
  END $$`;

/** Ticket numbers are far above the transaction ids of a new server, to avoid collisions. */
const helperFunctionsSql = `CREATE FUNCTION pg_catalog.inbox_sim_slot(slot name) RETURNS name STRICT ${plpgsql} AS $$ BEGIN
    IF length(slot) > ${maxSlotNameLength} THEN RAISE name_too_long USING MESSAGE = '${nameTooLongMessage}'; END IF;
    RETURN ${slotPrefixSql} || slot;
  END $$;
  CREATE FUNCTION pg_catalog.inbox_sim_tell(notice json) RETURNS void ${plpgsql} AS $$ BEGIN
    IF ${isProxySession} THEN
      RAISE INFO USING ERRCODE = '${gateCodes.slot}', MESSAGE = encode(convert_to(notice::text, 'UTF8'), 'hex');
    END IF;
  END $$;
  CREATE FUNCTION pg_catalog.inbox_sim_position(slot name) RETURNS pg_lsn ${plpgsql} AS $$ BEGIN
    RETURN (SELECT confirmed_flush_lsn FROM pg_replication_slots WHERE slot_name = slot);
  END $$;
  CREATE FUNCTION pg_catalog.inbox_sim_confirms(slot name, upto pg_lsn) RETURNS void STRICT ${plpgsql} AS $$
  DECLARE
    key oid := nullif(current_setting('${keySetting}', true), '');
    ticket oid := 1000000000 + hashtext(gen_random_uuid()::text)::bigint % 400000000;
  BEGIN
    IF key IS NULL THEN RETURN; END IF;
    ${notify("'confirms'", 'slot', 'upto', '(ticket::bigint - 1)::text')};
    ${awaitDecisionSql};
  END $$`;

const notifyConfirmed = (slot: string) => notify("'confirmed'", slot, `inbox_sim_position(${slot})`);

/** A `get` confirms the changes that it reads, so the wrapper peeks at them first. */
function changesBody(verb: 'peek' | 'get', form: 'changes' | 'binary_changes'): string {
  const selectChanges = (callVerb: string) =>
    `SELECT * FROM inbox_sim_pg_logical_slot_${callVerb}_${form}(inbox_sim_slot(slot_name), upto, upto_nchanges, VARIADIC options)`;
  const bytes = form === 'changes' ? `convert_to(left(data, ${headBytes}), 'UTF8')` : `substr(data, 1, ${headBytes})`;
  const consumeSql = `PERFORM inbox_sim_confirms(slot_name, lsn); RETURN QUERY ${selectChanges('get')}; ${notifyConfirmed('slot_name')};`;
  return `DECLARE upto pg_lsn := least(upto_lsn, inbox_sim_readable()); BEGIN
    ${notify("'read'", 'slot_name', 'inbox_sim_position(slot_name)', 'options')};
    FOR lsn, xid, data IN ${selectChanges('peek')} LOOP
      ${notify("'change'", 'slot_name', 'lsn', `encode(${bytes}, 'hex')`)};
      ${verb === 'peek' ? 'RETURN NEXT;' : ''}
    END LOOP;
    IF upto_nchanges IS NULL OR lsn IS NULL THEN ${notify("'passed'", 'slot_name', 'upto')}; END IF;
    ${verb === 'get' ? consumeSql : ''}
  END`;
}

const selectWithoutPrefix = (call: string) =>
  `SELECT substr(slot_name, ${prefixLength + 1})::name, lsn FROM inbox_sim_${call}`;

/** `%1$s` expands to the third and later arguments, which differ between PostgreSQL versions. */
const sqlBodies = {
  pg_create_logical_replication_slot: selectWithoutPrefix(
    'pg_create_logical_replication_slot(inbox_sim_slot($1), $2%1$s)',
  ),
  pg_copy_logical_replication_slot: selectWithoutPrefix(
    'pg_copy_logical_replication_slot(inbox_sim_slot($1), inbox_sim_slot($2)%1$s)',
  ),
  pg_drop_replication_slot: 'SELECT inbox_sim_pg_drop_replication_slot(inbox_sim_slot($1))',
  pg_replication_slot_advance: `SELECT inbox_sim_confirms($1, $2); SELECT inbox_sim_readable();
    SELECT inbox_sim_tell(json_build_array('confirmed', $1, end_lsn))
      FROM inbox_sim_pg_replication_slot_advance(inbox_sim_slot($1), $2);
    SELECT $1, inbox_sim_position($1)`,
};

/** Renames each overload, and creates a wrapper with the original name and arguments. */
function replaceFunction(name: string, language: string, body: string): string {
  return `DO $do$ DECLARE old record; BEGIN
    FOR old IN SELECT *, pg_get_function_arguments(oid) AS arguments FROM pg_proc WHERE proname = '${name}' LOOP
      EXECUTE format('ALTER FUNCTION %s RENAME TO inbox_sim_${name}', old.oid::regprocedure);
      EXECUTE format('CREATE FUNCTION pg_catalog.${name}(%s) RETURNS %s %s %s LANGUAGE ${language} AS %L',
        old.arguments, CASE WHEN old.proretset THEN 'SETOF' END, old.prorettype::regtype,
        CASE WHEN old.proisstrict THEN 'STRICT' END,
        format($body$${body}$body$, (SELECT string_agg(', $' || n, '') FROM generate_series(3, old.pronargs) n)));
    END LOOP;
  END $do$`;
}

/**
 * A client looks up its slot by the database name that it connected with, unless its query asks the server for the
 * name.
 */
const shownDatabaseSql = `CASE WHEN current_query() ~* 'current_(database|catalog)' THEN database
  ELSE coalesce(current_setting('${requestedDatabaseSetting}', true)::name, database) END AS database`;

/** The row in `pg_init_privs` keeps the grant out of a dump. */
function replaceView(name: string): string {
  return `ALTER VIEW pg_catalog.${name} RENAME TO inbox_sim_${name};
  DO $do$ BEGIN
    EXECUTE format('CREATE VIEW pg_catalog.${name} AS SELECT %s FROM inbox_sim_${name}
        WHERE starts_with(slot_name, ${slotPrefixSql})',
      (SELECT string_agg(CASE attname
          WHEN 'slot_name' THEN format('substr(slot_name, ${prefixLength + 1})::%s AS slot_name', atttypid::regtype)
          WHEN 'database' THEN $column$${shownDatabaseSql}$column$
          ELSE quote_ident(attname) END, ', ' ORDER BY attnum)
        FROM pg_attribute WHERE attrelid = 'inbox_sim_${name}'::regclass));
  END $do$;
  GRANT SELECT ON pg_catalog.${name} TO PUBLIC;
  INSERT INTO pg_init_privs SELECT oid, tableoid, 0, 'i', relacl FROM pg_class WHERE oid = '${name}'::regclass`;
}

/** Run this as a superuser, once in each new database. Databases cloned from it inherit everything. */
export const slotSql = [
  'SET LOCAL allow_system_table_mods = on; SET LOCAL check_function_bodies = off',
  ...['pg_replication_slots', 'pg_stat_replication_slots'].map(replaceView),
  readableLsnSql,
  helperFunctionsSql,
  ...Object.entries(sqlBodies).map(([name, body]) => replaceFunction(name, 'sql', body)),
  ...(['peek', 'get'] as const).flatMap((verb) =>
    (['changes', 'binary_changes'] as const).map((form) =>
      replaceFunction(`pg_logical_slot_${verb}_${form}`, 'plpgsql', changesBody(verb, form)),
    ),
  ),
].join(';\n');
