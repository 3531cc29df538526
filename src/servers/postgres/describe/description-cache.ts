import type { Describer, Description } from '../database.ts';

const maxDatabases = 32;
const maxStatements = 2000;

/** A description stays valid, because sessions cannot change the schema. */
export function cacheDescriptions(describe: Describer): Describer {
  const descriptions = new Map<string, Description>();
  return async (statement) => {
    const description = descriptions.get(statement) ?? (await describe(statement));
    if (descriptions.size > maxStatements) descriptions.clear();
    if (description.kind !== 'locked') descriptions.set(statement, description);
    return description;
  };
}

/** Keeps a server's descriptions across resets, because grading creates the same database many times. */
export class DescriptionCache {
  readonly describe: (database: string, statement: string) => Promise<Description>;
  readonly #describers = new Map<string, Describer>();

  constructor(describe: (database: string, statement: string) => Promise<Description>) {
    this.describe = describe;
  }

  /** Without a definition, the descriptions are not shared with later runs. */
  describerFor(database: string, realNames: ReadonlyMap<string, string>, definition?: string): Describer {
    const key = JSON.stringify([database, [...realNames], definition]);
    const describer = this.#describers.get(key) ?? cacheDescriptions((statement) => this.describe(database, statement));
    if (this.#describers.size > maxDatabases) this.#describers.clear();
    if (definition !== undefined) this.#describers.set(key, describer);
    return describer;
  }
}
