// All databases of a scenario live in one real database. If a database has that to itself, its schemas keep their names.
// Otherwise `public` gets the name of its database, and another schema keeps its name unless that is taken.

import { withoutPsqlCommands } from '../sql/adapted-sql.ts';
import { listCommands, type SqlCommand } from '../sql/commands.ts';
import { listConfiguredPaths } from '../sql/configured-path.ts';
import { extensionSchema } from '../sql/extensions.ts';
import { defaultPath, isUserSchema } from '../sql/path-setting.ts';
import { createWordFilter } from '../sql/phrases.ts';
import { identifier } from '../sql/quote.ts';
import { listDeclaredColumns, listDeclaredObjects, listDeclaredSchemas, listExtensionHosts } from './declarations.ts';
import { HiddenNames } from './hidden-names.ts';

const mentionsSchemas = createWordFilter('*schema* search_path');

/** Shorter than PostgreSQL's 63 bytes, to leave room for a number. */
const maxStemLength = 56;

/** A name for the search path in a definition, which stands for `public` and then every other schema. */
export const everySchema = 'pg_every_schema';

/** Assigns the real schema names of one scenario. They depend only on its databases and their order. */
export class SchemaRegistry {
  /** The schemas that the search paths of a renamed database need. The first has the simulator's versions of built-in functions. */
  readonly systemPath: readonly [shared: string, ...others: string[]];
  /** Set on a user's server, where every name needs the run's prefix. */
  readonly addPrefix: ((name: string) => string) | null;
  readonly #taken = new Set(['public', 'inbox_sim', extensionSchema]);

  constructor(
    systemPath: readonly [shared: string, ...others: string[]],
    addPrefix: ((name: string) => string) | null = null,
  ) {
    this.systemPath = systemPath;
    this.addPrefix = addPrefix;
  }

  /** Returns the real name. */
  claim(preferred: string, fallback: string = preferred): string {
    const stem = fallback.replace(/\W/g, '_').slice(0, maxStemLength);
    let name = this.#taken.has(preferred) ? stem : preferred;
    for (let number = 2; this.#taken.has(name); number++) name = `${stem}_${number}`;
    this.#taken.add(name);
    return this.addPrefix?.(name) ?? name;
  }
}

/** The schemas of one database, by the names that its SQL uses. */
export class SchemaMap {
  readonly database: string;
  readonly definition: string;
  readonly registry: SchemaRegistry;
  /** Whether it has the real database to itself. The simulator's functions must then be in `pg_catalog`. */
  readonly keepsNames: boolean;
  /** The real name of each schema, starting with `public`. */
  readonly realNames: Map<string, string>;
  /** The real schema of each object of an extension. */
  readonly extensionObjects = new Map<string, string>();
  /** The quoted schemas of the extensions that the engine has installed for it. */
  readonly extensionPath = new Set<string>();
  /** The search path of a session on the user's own server. */
  readonly writtenPath: readonly string[];
  /** Known once the definition has run. */
  readonly hiddenNames = new HiddenNames();
  /** Its functions that only repeat built-in ones, each with the real schema of the one that a server would call. */
  readonly builtInNamesakes = new Map<string, string>();
  #extensionHosts: ReadonlySet<string> | null = null;
  #schemasByObject: Map<string, Set<string>> | null = null;
  #commands: readonly SqlCommand[] | null = null;
  #columns: ReadonlySet<string> | null = null;
  #helperSchema: string | null = null;
  #isFromCatalog = false;

  constructor(database: string, definition: string, registry: SchemaRegistry, keepsNames = false) {
    this.database = database;
    this.definition = definition;
    this.registry = registry;
    this.keepsNames = keepsNames;
    const commands = mayUseSchemas(definition) ? this.commands : [];
    this.writtenPath = listConfiguredPaths(commands, database).at(-1)?.schemas ?? defaultPath;
    const declared = listDeclaredSchemas(commands, database, this.writtenPath);
    const others = declared.map((name) => [name, registry.claim(name, `${database}_${name}`)] as const);
    const home = keepsNames ? 'public' : registry.claim(database, `${database}_public`);
    this.realNames = new Map([['public', home], ...others]);
  }

  /** The commands of the definition as it was written. */
  get commands(): readonly SqlCommand[] {
    this.#commands ??= listCommands(withoutPsqlCommands(this.definition));
    return this.#commands;
  }

  /** The real name of `public`. */
  get home(): string {
    return this.realName('public');
  }

  /** The real names of all schemas. Some may not exist. */
  get all(): string[] {
    const [home = '', ...others] = this.realNames.values();
    return [home, ...(this.#helperSchema === null ? [] : [this.#helperSchema]), ...others];
  }

  /** The real value of {@link writtenPath}. */
  get searchPath(): string {
    return this.pathOf(this.writtenPath);
  }

  /** The real names of the database's schemas on {@link writtenPath}. */
  get visible(): string[] {
    return this.writtenPath.filter(isUserSchema).map((name) => this.realName(name));
  }

  /** Appends real schemas to a real path. They can only add names, or overloads of a function. */
  widen(path: string, schemas: readonly string[] = this.all): string {
    return [path, ...schemas.map(identifier)].join(', ');
  }

  /** The real value for `SET search_path = schemas`. */
  pathOf(schemas: readonly string[]): string {
    if (schemas.includes(everySchema)) return this.widen(this.pathOf(['public']));
    const { keepsNames } = this;
    const listed = schemas.filter((name) => (keepsNames ? name !== '' : isUserSchema(name)));
    const real = listed.map((name) => identifier(this.realName(name)));
    return [...real, ...(keepsNames ? [] : this.registry.systemPath), ...this.extensionPath].join(', ') || "''";
  }

  realName(schema: string): string {
    return this.realNames.get(schema) ?? (schema === this.database ? this.home : schema);
  }

  writtenName(realSchema: string): string {
    return [...this.realNames].find(([, name]) => name === realSchema)?.[0] ?? realSchema;
  }

  /** Returns the real name of a schema for the simulator's own objects. The caller creates it. */
  claimHelperSchema(): string {
    this.#helperSchema ??= this.registry.claim('inbox_sim', `inbox_sim_${this.database}`);
    return this.#helperSchema;
  }

  /** The schemas that have a table, a function or a type of this name. */
  schemasWith(name: string): ReadonlySet<string> {
    this.#schemasByObject ??= groupByName(listDeclaredObjects(this.commands));
    return this.#schemasByObject.get(name) ?? new Set();
  }

  mayHaveColumn(name: string): boolean {
    this.#columns ??= listDeclaredColumns(this.commands);
    return this.#columns.has(name);
  }

  /** Replaces the objects that the text of the definition showed with those in the catalog. */
  setObjects(objects: readonly (readonly [schema: string, name: string])[]): void {
    this.#schemasByObject = groupByName(objects);
    this.#isFromCatalog = true;
  }

  /** The real schema for `qualifier.name`; null if the qualifier is neither a schema nor the database's name. */
  resolve(qualifier: string, name: string): string | null {
    const isDatabase = qualifier === this.database;
    if (!this.realNames.has(qualifier) && isDatabase) return this.locate(name);
    const schemas = this.schemasWith(name);
    if (!schemas.has(qualifier)) {
      const extension = this.extensionObjects.get(name);
      if (extension && this.#hostsExtensions(qualifier)) return extension;
      if (isDatabase && this.#isFromCatalog && schemas.size > 0) return this.locate(name);
    }
    return this.realNames.get(qualifier) ?? null;
  }

  /** The real schema for `database.name`: the only one with that name, or else `public`. */
  locate(name: string): string {
    const [only, second] = this.schemasWith(name);
    if (only === undefined) return this.extensionObjects.get(name) ?? this.home;
    return second === undefined ? this.realName(only) : this.home;
  }

  #hostsExtensions(schema: string): boolean {
    this.#extensionHosts ??= new Set(['public', ...listExtensionHosts(this.commands).map(([, host]) => host)]);
    return this.#extensionHosts.has(schema);
  }
}

/** False if the definition certainly has only the schema `public`, and the default search path. */
export function mayUseSchemas(definition: string): boolean {
  return mentionsSchemas(definition);
}

function groupByName(objects: readonly (readonly [schema: string, name: string])[]): Map<string, Set<string>> {
  const schemas = new Map<string, Set<string>>();
  for (const [schema, name] of objects) schemas.set(name, (schemas.get(name) ?? new Set<string>()).add(schema));
  return schemas;
}
