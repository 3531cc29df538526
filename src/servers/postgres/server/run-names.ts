import type { SchemaMap } from '../schemas/schema-map.ts';
import type { DatabaseRoles } from '../setup-sql.ts';

/** PostgreSQL truncates longer identifiers. */
const maxNameBytes = 63;
/** An underscore and up to two digits. */
const suffixBytes = 3;

/** Marks a run's schema, so that cleanup never drops a user's schema with a similar name. */
export const schemaComment = 'inbox-sim: a run, dropped when it ends';

/** PostgreSQL regular expressions for the shared schema and the roles of any run. The group captures the run's id. */
export const schemaPattern = '^inbox_sim_([0-9a-f]{8})$';
export const rolePattern = '^inbox_sim_(?:owner|session)_[0-9]+_([0-9a-f]{8})$';

/** The schema for the objects that all databases of a run share. */
export function sharedSchema(runId: string): string {
  return `inbox_sim_${runId}`;
}

/**
 * Names a run's schemas and roles. The names contain the run's id, because several runs may share a server. Output uses
 * the names that PGlite has instead: `shop`, `inbox_sim`, `inbox_sim_session_1`.
 */
export class RunNames {
  /** The run's id: eight hexadecimal digits. */
  readonly runId: string;
  readonly #schemas = new Map<string, string>();

  constructor(runId: string) {
    this.runId = runId;
  }

  get shared(): string {
    return sharedSchema(this.runId);
  }

  /**
   * Returns a schema's name on a user's server, assigning it on first use. A name that is too long is truncated and numbered to
   * keep it unique.
   */
  schemaOf(database: string): string {
    const assignedSchema = this.#schemas.get(database);
    if (assignedSchema !== undefined) return assignedSchema;
    const fullName = `${this.shared}_${database}`;
    const schema =
      new TextEncoder().encode(fullName).length <= maxNameBytes
        ? fullName
        : `${fullName.replace(/\W/g, '_').slice(0, maxNameBytes - suffixBytes)}_${this.#schemas.size + 1}`;
    this.#schemas.set(database, schema);
    return schema;
  }

  /** Returns the role names for a database. `databaseNumber` is 1-based. */
  roles(databaseNumber: number): DatabaseRoles {
    return {
      owner: `inbox_sim_owner_${databaseNumber}_${this.runId}`,
      session: `inbox_sim_session_${databaseNumber}_${this.runId}`,
    };
  }

  /** The schemas that a database must not use, by their names in PGlite. */
  foreignTo({ database, realNames }: SchemaMap): string[] {
    return [...this.#schemas.keys(), 'inbox_sim'].filter((name) => name !== database && !realNames.has(name));
  }

  /** Replaces the run's schema and role names in `text` with the scenario's. */
  normalize(text: string): string {
    if (!text.includes(this.runId)) return text;
    const truncated = [...this.#schemas].filter(([database, schema]) => schema !== `${this.shared}_${database}`);
    let normalized = text;
    for (const [database, schema] of truncated) normalized = normalized.replaceAll(schema, database);
    return normalized.replaceAll(`${this.shared}_`, '').replaceAll(`_${this.runId}`, '');
  }
}
