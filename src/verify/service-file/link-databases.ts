import type { Located, Reader } from '../../common/yaml/reader.ts';
import { databaseProblems } from './database-texts.ts';
import type { ParsedCommand, ParsedService } from './grammar.ts';
import { serviceLimits } from './limits.ts';

type ParsedSetup = NonNullable<ParsedService['setup']>;

/** The value of `database` for a command that has none. */
const noDatabase = 'none';

/** Validates the `databases` key, and assigns a database to each command. */
export class DatabaseLinker {
  /** The database names. Empty if the file has no `databases` key. */
  readonly names: readonly string[];
  readonly #parsed: ParsedService;
  readonly #reader: Reader;

  constructor(parsed: ParsedService, reader: Reader) {
    this.#parsed = parsed;
    this.#reader = reader;
    this.names = (parsed.databases?.value ?? []).map(({ name }) => name.value);
  }

  /** Returns each setup step with the database that it belongs to. */
  setup(): { step: ParsedSetup[number]; database: string | undefined }[] {
    const { databases, setup = [], postgres } = this.#parsed;
    const reader = this.#reader;
    if (!databases) return setup.map((step) => ({ step, database: undefined }));
    const [exampleName = 'shop'] = this.names;
    const isEmpty = this.names.length === 0 && !reader.hasReportedIn(databases.span);
    if (isEmpty || this.names.length > serviceLimits.databases)
      reader.wrongValue(databases.span, databaseProblems.count);
    if (setup[0]) reader.wrongValue(setup[0].span, databaseProblems.ownSetup(exampleName));
    const isPostgresNone = postgres && 'value' in postgres;
    if (isPostgresNone) reader.wrongValue(postgres.span, databaseProblems.noPostgres);
    return databases.value.flatMap(({ name, value }) => {
      if (name.value === noDatabase) reader.wrongValue(name.span, databaseProblems.reserved, noDatabase);
      return (value?.setup ?? []).map((step) => ({ step, database: name.value }));
    });
  }

  /**
   * Returns the command's database: null if it has none, or undefined if the file has no `databases`. `fallback`
   * applies if the command names no database.
   */
  resolveForCommand(database: Located<string> | undefined, fallback?: string): string | null | undefined {
    const [firstName] = this.names;
    if (!database) return fallback ?? (this.names.length > 1 ? null : firstName);
    if (this.names.includes(database.value)) return database.value;
    if (firstName !== undefined && database.value === noDatabase) return null;
    if (firstName !== undefined) this.#reader.unknownName('database', database, this.names);
    else if (!this.#parsed.databases && !this.#reader.isBroken(database.value))
      this.#reader.wrongValue(database.span, databaseProblems.undeclared(database.value));
    // Fall back to the first database, so that the command's templates cause no follow-up errors.
    return firstName;
  }

  /** With several databases, a process must specify one, unless its templates refer to databases by name. */
  resolveForProcess(name: Located<string>, process: ParsedCommand): string | null | undefined {
    const { database, run, env = [], span } = process;
    const texts = [run, ...env.map(({ value }) => value)];
    const isUnspecified = !database && !texts.some(({ value }) => /(?<!\$)\$\{databases\./.test(value));
    if (!isUnspecified || this.names.length < 2) return this.resolveForCommand(database);
    if (!this.#reader.hasReportedIn(span))
      this.#reader.wrongValue(name.span, databaseProblems.unspecifiedDatabase(this.names));
    return this.names[0];
  }
}
