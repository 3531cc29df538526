import { assertDefined } from '../../../common/base/assert.ts';
import { literal } from '../sql/quote.ts';
import type { ServerConnection } from './connection.ts';
import { clientCheckSettings, privilegedSettings } from './settings.ts';
import { oldestVersion, ServerUnavailable } from './unavailable.ts';

/** The server's version and configuration, and the privileges of the URL's user. */
export interface ServerFacts {
  /** As the server prints it, such as `18.4`. */
  readonly version: string;
  readonly majorVersion: number;
  /** The database's default collation, such as `C`, `en_US.utf8` or `en-US`. PGlite uses `C`. */
  readonly collation: string;
  /**
   * Whether sessions get separate roles, as in PGlite. That requires a superuser. Otherwise they run as the URL's user,
   * who owns the tables: dynamic SQL can then change the schema, and row security policies do not apply.
   */
  readonly hasSeparateRoles: boolean;
  /**
   * Whether backends report their deadlock checks. That requires a superuser, or the SET privilege on
   * `privilegedSettings`. With the reports, the deadlock victim is always the session that completes the cycle; without
   * them, nearly always.
   */
  readonly hasLockNotices: boolean;
  /** Whether a backend soon notices that its client was killed, even while it waits or runs a statement. */
  readonly detectsLostClient: boolean;
  /** The server's default `deadlock_timeout`. */
  readonly deadlockMilliseconds: number;
}

/** @throws ServerUnavailable if the server is too old or a standby, or the user may not create schemas. */
export async function readFacts(admin: ServerConnection, place: string): Promise<ServerFacts> {
  const [versionNumber, version] = await selectRow(
    admin,
    "current_setting('server_version_num'), current_setting('server_version')",
  );
  const majorVersion = Math.floor(Number(versionNumber) / 10_000);
  if (majorVersion < oldestVersion) throw new ServerUnavailable('too-old', place, version ?? null);
  const maySetAll = privilegedSettings.map((name) => `has_parameter_privilege(${literal(name)}, 'SET')`).join(' AND ');
  const [isStandby, mayCreate, isSuperuser, hasLockNotices, deadlockTimeout, collation] = await selectRow(
    admin,
    `pg_is_in_recovery(), has_database_privilege(current_database(), 'CREATE'),
     (SELECT rolsuper FROM pg_roles WHERE rolname = session_user), ${maySetAll},
     (SELECT setting FROM pg_settings WHERE name = 'deadlock_timeout'),
     (SELECT coalesce(to_jsonb(d)->>'datlocale', to_jsonb(d)->>'daticulocale', datcollate)
       FROM pg_database d WHERE datname = current_database())`,
  );
  const clientCheckSql = Object.entries(clientCheckSettings).map(([name, value]) => `SET ${name} = ${literal(value)}`);
  const detectsLostClient = (await admin.script(clientCheckSql.join('; '))).failure === null;
  if (isStandby === 't') throw new ServerUnavailable('read-only', place);
  if (mayCreate !== 't') throw new ServerUnavailable('no-right', place);
  return {
    version: assertDefined(version, 'version'),
    majorVersion,
    collation: assertDefined(collation, 'collation'),
    hasSeparateRoles: isSuperuser === 't',
    hasLockNotices: hasLockNotices === 't',
    detectsLostClient,
    deadlockMilliseconds: Number(deadlockTimeout),
  };
}

async function selectRow(admin: ServerConnection, expressions: string): Promise<string[]> {
  const row = assertDefined((await admin.runInternal(`SELECT ${expressions}`)).rows[0], 'answer');
  return row.map((value) => assertDefined(value, expressions));
}
