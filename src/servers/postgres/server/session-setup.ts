import { type Instant, isoInstant } from '../../../common/base/time.ts';
import type { Row } from '../../../common/model/sql.ts';
import { UnsupportedError } from '../database.ts';
import { checkedSettings, findChangedSetting, mayResetIdentity } from '../protected-settings.ts';
import { identifier, literal } from '../sql/quote.ts';
import type { ServerConnection, Settings } from './connection.ts';
import type { ServerFacts } from './server-facts.ts';
import type { ServerDatabase, ServerSession } from './server-session.ts';
import {
  clientCheckSettings,
  commonSettings,
  lockNoticeSettings,
  readerSettings,
  sessionSettings,
  version17Settings,
} from './settings.ts';

const clockIndex = checkedSettings.indexOf('inbox_sim.now');

/** The startup settings for a connection to `database`. */
export function settingsFor(database: ServerDatabase, facts: ServerFacts, now: Instant): Settings {
  return {
    ...commonSettings,
    ...(facts.majorVersion >= 17 ? version17Settings : {}),
    ...(facts.detectsLostClient ? clientCheckSettings : {}),
    ...(facts.hasLockNotices ? lockNoticeSettings : {}),
    ...sessionSettings(database.schemas.searchPath, now),
    ...(database.sql.scope.readable.length > 0 ? readerSettings : {}),
    ...(database.readOnly ? { default_transaction_read_only: 'on' } : {}),
  };
}

/** Switches the session user to `role`, or to the URL's user if it is null. */
export function setRoleSql(role: string | null): string {
  return role === null ? 'SET SESSION AUTHORIZATION DEFAULT' : `SET SESSION AUTHORIZATION ${identifier(role)}`;
}

/** Sets a new session's role and search path, and records its settings for later comparison. */
export async function initSession(session: ServerSession, connection: ServerConnection, now: Instant): Promise<void> {
  await connection.runInternal(identitySql(session));
  session.settings = (await readSettings(connection)) ?? [];
  session.identityIsSet = true;
  session.clock = now;
}

/** Between transactions, restores the role and search path if needed and updates the clock. */
export async function refreshSession(
  session: ServerSession,
  connection: ServerConnection,
  now: Instant,
): Promise<void> {
  const statements = session.identityIsSet ? [] : [identitySql(session)];
  if (!session.identityIsSet || session.clock !== now) {
    statements.push(`SET inbox_sim.now = ${literal(isoInstant(now))}`);
    session.settings = session.settings.with(clockIndex, isoInstant(now));
  }
  session.identityIsSet = true;
  session.clock = now;
  if (statements.length > 0) await connection.runInternal(statements.join('; '));
}

/** Inside a transaction, puts `now` into one of the clock's local settings, if the clock has moved since BEGIN. */
export async function setLocalClock(
  session: ServerSession,
  connection: ServerConnection,
  setting: string,
  now: Instant,
): Promise<void> {
  if (session.clock !== now) await connection.runInternal(`SET LOCAL ${setting} = ${literal(isoInstant(now))}`);
}

/** Sets the search path that the next statement needs, if that is not the session's. {@link checkSettings} restores it. */
export async function widenPath(session: ServerSession, connection: ServerConnection, text: string): Promise<void> {
  const { widePath } = session.database.sql.rewrite(text);
  if (widePath !== null && connection.status !== 'E') await connection.runInternal(`SET search_path = ${widePath}`);
}

/**
 * Checks the protected settings after a statement. After an explicit SET, RESET or DISCARD, the role and search path
 * are set again. Any remaining change to them, the clock or the output formats, as by dynamic SQL, is rejected.
 * @throws UnsupportedError naming the changed setting.
 */
export async function checkSettings(
  session: ServerSession,
  connection: ServerConnection,
  { text, tag }: { readonly text: string; readonly tag: string },
): Promise<void> {
  const { status } = connection;
  const { sql, schemas } = session.database;
  if (status !== 'E' && sql.rewrite(text).widePath !== null)
    await connection.runInternal(`SET search_path = ${schemas.searchPath}`);
  if (mayResetIdentity(text, tag)) {
    session.identityIsSet = false;
    if (status === 'T') await connection.runInternal(identitySql(session));
  }
  if (session.driver && (tag === 'RESET' || tag === 'DISCARD ALL')) {
    const clock = literal(session.settings[clockIndex] ?? '');
    await connection.runInternal(`${identitySql(session)}; SET inbox_sim.now = ${clock}`);
  }
  const currentSettings = await readSettings(connection);
  if (currentSettings === null) return;
  const changedSetting = findChangedSetting(session.settings, currentSettings, status, session.driver !== null);
  if (changedSetting === null) return;
  session.identityIsSet = false;
  throw new UnsupportedError('setting', [session.name, changedSetting]);
}

function identitySql({ database }: ServerSession): string {
  return `SET search_path = ${database.schemas.searchPath}; ${setRoleSql(database.roles?.session ?? null)}`;
}

/**
 * Reads the protected settings, or returns null in an aborted transaction. Uses SHOW because, unlike SELECT, it takes
 * no snapshot.
 */
async function readSettings(connection: ServerConnection): Promise<Row | null> {
  if (connection.status === 'E') return null;
  const { results, failure } = await connection.script(
    checkedSettings.map((name) => `SHOW ${identifier(name)}`).join('; '),
  );
  // SHOW fails if a custom setting has been removed, which counts as a change.
  if (failure) return checkedSettings.map(() => null);
  return results.map(({ rows }) => rows[0]?.[0] ?? null);
}
