import type { Row, SqlValue } from '../../../common/model/sql.js';
import type { Backend } from '../pglite/backend.js';
import type { BackendIdentity } from '../pglite/backend-identity.js';
import { setConfig } from '../pglite/identity-sql.js';
import { literal } from '../sql/quote.js';
import { maySetUserSetting } from '../sql/setting-changes.js';

/** Settings that the engine sets itself, or that cannot be set again later. */
const managedSettings =
  /^(?:role|search_path|session_authorization|session_replication_role|inbox_sim\..*|transaction_.*)$/i;

export type Setting = readonly [name: string, value: string];

/** Remembers a session's settings, which the backend discards when it switches to another session. */
export class SessionSettings {
  /** PostgreSQL does not list custom settings such as `app.tenant`, so possible names are collected from the SQL. */
  readonly #customNames = new Set<string>();
  #mayBeChanged = false;
  #saved: readonly Setting[] = [];

  /** Call with each statement. */
  recordSql(text: string, parameters: readonly SqlValue[]): void {
    if (maySetUserSetting(text)) this.recordNames(text, parameters);
  }

  /** Call with SQL that may change settings, such as the definition of the session's database. */
  recordNames(text: string, parameters: readonly SqlValue[] = []): void {
    this.#mayBeChanged = true;
    const words =
      [text, ...parameters]
        .join(' ')
        .replaceAll('"', '')
        .match(/[\p{L}\w.]+/gu) ?? [];
    for (const word of words) if (word.includes('.')) this.#customNames.add(word);
  }

  get mayBeChanged(): boolean {
    return this.#mayBeChanged;
  }

  /** Call after a SET or RESET that may outlive its transaction. */
  markChanged(): void {
    this.#mayBeChanged = true;
  }

  /** A query for the settings that the session has changed. Pass its rows to {@link parseSettings}. */
  readSql(): string {
    const listed = "SELECT name, setting FROM pg_catalog.pg_show_all_settings() WHERE source = 'session'";
    if (this.#customNames.size === 0) return listed;
    return `${listed} UNION ALL SELECT custom, pg_catalog.current_setting(custom, true)
      FROM pg_catalog.unnest(ARRAY[${[...this.#customNames].map(literal).join(', ')}]) custom
      WHERE 'NO_SHOW_ALL' = ANY (pg_catalog.pg_settings_get_flags(custom))`;
  }

  /** Call between transactions, when no local value is in effect. */
  save(backend: Backend): void {
    if (this.#mayBeChanged) this.#saved = this.read(backend);
  }

  read(backend: Backend): Setting[] {
    return parseSettings(backend.runInternal(this.readSql()).rows);
  }

  /** Call when a parked transaction commits, with the session-wide settings of its image. */
  replace(settings: readonly Setting[]): void {
    this.#saved = settings;
  }

  /** Select-list items that change the saved settings into `settings`. The value NULL resets a setting. */
  changeSql(settings: readonly Setting[]): string[] {
    const reset = this.#saved.filter(([name]) => !settings.some(([other]) => other === name));
    return [
      ...reset.map(([name]) => `pg_catalog.set_config(${literal(name)}, NULL, false)`),
      ...settings.map(([name, value]) => setConfig(name, value)),
    ];
  }

  /** Call between transactions, after the backend has switched to the session. */
  restore(identity: BackendIdentity): void {
    if (this.#saved.length === 0) return;
    identity.backend.runInternal(`SELECT ${this.#saved.map(([name, value]) => setConfig(name, value)).join(', ')}`);
    identity.markDirty();
  }

  clear(): void {
    this.#saved = [];
  }
}

export function parseSettings(rows: readonly Row[]): Setting[] {
  return rows
    .map(([name, value]) => [name ?? '', value ?? ''] as const)
    .filter(([name]) => !managedSettings.test(name));
}
