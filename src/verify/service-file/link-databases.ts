import type { Located, Reader } from '../../common/yaml/reader.js';
import { databaseProblems } from './database-texts.js';
import type { ReadCommand, ReadService } from './grammar.js';
import { serviceLimits } from './limits.js';

type ReadSetup = NonNullable<ReadService['setup']>;

/** The value of `database` for a command that has none. */
const none = 'none';

/** Validates the `databases` key, and assigns a database to each command. */
export class DatabaseLinker {
  /** The database names. Empty if the file has no `databases` key. */
  readonly names: readonly string[];
  readonly #read: ReadService;
  readonly #reader: Reader;

  constructor(read: ReadService, reader: Reader) {
    this.#read = read;
    this.#reader = reader;
    this.names = (read.databases?.value ?? []).map(({ name }) => name.value);
  }

  /** Returns each setup step with the database that it belongs to. */
  setup(): { step: ReadSetup[number]; database: string | undefined }[] {
    const { databases, setup = [], postgres } = this.#read;
    const reader = this.#reader;
    if (!databases) return setup.map((step) => ({ step, database: undefined }));
    const [first = 'shop'] = this.names;
    const isEmpty = this.names.length === 0 && !reader.hasReportedIn(databases.span);
    if (isEmpty || this.names.length > serviceLimits.databases)
      reader.wrongValue(databases.span, databaseProblems.count);
    if (setup[0]) reader.wrongValue(setup[0].span, databaseProblems.ownSetup(first));
    if (postgres && 'value' in postgres) reader.wrongValue(postgres.span, databaseProblems.noPostgres);
    return databases.value.flatMap(({ name, value }) => {
      if (name.value === none) reader.wrongValue(name.span, databaseProblems.reserved, none);
      return (value?.setup ?? []).map((step) => ({ step, database: name.value }));
    });
  }

  /**
   * Returns the command's database: null if it has none, or undefined if the file has no `databases`. `fallback`
   * applies if the command names no database.
   */
  ofCommand(database: Located<string> | undefined, usual?: string): string | null | undefined {
    const [only, second] = this.names;
    if (!database) return usual ?? (second === undefined ? only : null);
    if (this.names.includes(database.value)) return database.value;
    if (only !== undefined && database.value === none) return null;
    if (only !== undefined) this.#reader.unknownName('database', database, this.names);
    else if (!this.#read.databases && !this.#reader.isBroken(database.value))
      this.#reader.wrongValue(database.span, databaseProblems.undeclared(database.value));
    // Fall back to the first database, so that the command's templates cause no follow-up errors.
    return only;
  }

  /** With several databases, a process must specify one, unless its templates refer to databases by name. */
  ofProcess(name: Located<string>, process: ReadCommand): string | null | undefined {
    const { database, run, env = [], span } = process;
    const texts = [run, ...env.map(({ value }) => value)];
    const isSilent = !database && !texts.some(({ value }) => /(?<!\$)\$\{databases\./.test(value));
    if (!isSilent || this.names.length < 2) return this.ofCommand(database);
    if (!this.#reader.hasReportedIn(span)) this.#reader.wrongValue(name.span, databaseProblems.whose(this.names));
    return this.names[0];
  }
}
