import { assertDefined } from '../../common/base/assert.ts';
import type { Upstream } from '../../servers/wire/postgres-proxy/upstream.ts';
import type { TimeMove } from '../model/aging.ts';
import { multiDatabaseNames, qualifyTable, splitStatement, splitTable } from '../model/database-names.ts';
import type { QueryResult } from '../model/expectations.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { Shift, Table } from '../model/state.ts';
import type { Service, SetupStep } from '../service-file/service.ts';
import type { Database } from './database.ts';
import type { Databases } from './databases.ts';
import type { MoveResult } from './move-times.ts';
import { runReadOnlyQuery } from './read-only-query.ts';
import type { RowSnapshot } from './row-snapshot.ts';
import { shiftSequences } from './shift-sequences.ts';

/** One database of a group. `name` is its name in the service file, or null if the service has only one database. */
interface NamedDatabase {
  readonly name: string | null;
  readonly database: Database;
}

/** All databases of a service, as templates or for one schedule. Every method may throw `ServerUnavailable`. */
export class DatabaseGroup {
  private readonly server: Databases;
  private readonly members: readonly NamedDatabase[];

  private constructor(server: Databases, members: readonly NamedDatabase[]) {
    this.server = server;
    this.members = members;
  }

  /**
   * Creates the template databases, so that the SQL files at the start of each setup run only once.
   * @throws CannotVerify 'setup-failed'
   */
  static async createTemplates(service: Service, server: Databases): Promise<DatabaseGroup> {
    const names = multiDatabaseNames(service);
    const members: NamedDatabase[] = [];
    const memberNames = names.length > 0 ? names : [null];
    for (const name of memberNames) members.push({ name, database: await server.create(null) });
    const group = new DatabaseGroup(server, members);
    const perRunSteps = perRunSetupSteps(service);
    for (const step of service.setup)
      if (step.kind === 'sql' && !perRunSteps.includes(step)) await group.runFiles(step);
    await group.#forEachDatabase(({ database }) => database.endSessions());
    return group;
  }

  /** Clones every database. After a failure, the clones already made are dropped at the end of the verification. */
  async copy(): Promise<DatabaseGroup> {
    const members = await this.#forEachDatabase(async ({ name, database }) => ({
      name,
      database: await this.server.create(database),
    }));
    return new DatabaseGroup(this.server, members);
  }

  get upstreams(): Upstream[] {
    return this.members.map(({ name, database }) => ({ ...database.upstream, ...(name !== null && { name }) }));
  }

  async runFiles(step: SetupStep & { readonly kind: 'sql' }): Promise<void> {
    await this.#findByName(step.database)?.runFiles(step.files);
  }

  async watch(): Promise<void> {
    await this.#forEachDatabase(({ database }) => database.watch());
  }

  /**
   * Reads all tables, using one snapshot per database.
   * @throws CannotVerify 'too-many-rows'
   */
  async tables(mayBeLocked?: () => boolean): Promise<Table[]> {
    const tables = await this.#forEachDatabase(({ name, database }) =>
      database.tables(mayBeLocked).then(
        (memberTables) => (name === null ? memberTables : memberTables.map((table) => withDatabase(name, table))),
        (error: unknown) => {
          if (!(error instanceof CannotVerify) || error.setupError.kind !== 'too-many-rows') throw error;
          throw new CannotVerify({ ...error.setupError, table: qualifyTable(name, error.setupError.table) });
        },
      ),
    );
    return tables.flat();
  }

  query(database: string | null, sql: string): Promise<QueryResult> {
    return runReadOnlyQuery(assertDefined(this.#findByName(database), 'database').upstream, sql);
  }

  /** Takes a snapshot of the rows in every database. Returns null if a table was locked. */
  async snapshotRows(): Promise<RowSnapshot[] | null> {
    const snapshots = await this.#forEachDatabase(({ database }) => database.snapshotRows());
    return snapshots.every((rows) => rows !== null) ? snapshots : null;
  }

  /** Returns whether all rows were restored. */
  async restoreRows(snapshots: readonly RowSnapshot[]): Promise<boolean> {
    const results = await this.#forEachDatabase(({ database }, index) => database.restoreRows(snapshots[index] ?? []));
    return results.every(Boolean);
  }

  async moveTimes(name: string, moves: readonly TimeMove[]): Promise<MoveResult> {
    const { database, table } = this.members.length > 1 ? splitTable(name) : { database: null, table: name };
    return (await this.#findByName(database)?.moveTimes(table, moves)) ?? 'refused';
  }

  /** Advances each sequence by an amount that is unique across all databases. */
  async shiftSequences(): Promise<Shift['sequences']> {
    const sequences: Shift['sequences'][number][] = [];
    for (const { name, database } of this.members) {
      const largestShift = Math.max(0, ...sequences.map(({ steps }) => steps[0] ?? 0));
      for (const sequence of await shiftSequences(database.upstream.address, largestShift))
        sequences.push({ ...sequence, name: qualifyTable(name, sequence.name) });
    }
    return sequences;
  }

  async exposesTriggersTo(shape: string): Promise<boolean> {
    const { database, sql } = splitStatement(shape);
    return (await this.#findByName(database)?.exposesTriggersTo(sql)) ?? false;
  }

  async hasBlockedSession(): Promise<boolean> {
    return (await this.#forEachDatabase(({ database }) => database.hasBlockedSession())).includes(true);
  }

  async drop(): Promise<void> {
    await this.#forEachDatabase(({ database }) => database.drop());
  }

  #findByName(name: string | null | undefined): Database | undefined {
    return this.members.find((member) => member.name === null || member.name === name)?.database;
  }

  /** Runs the job on all databases in parallel. Waits for every job to settle, even if one fails. */
  async #forEachDatabase<Result>(job: (member: NamedDatabase, index: number) => Promise<Result>): Promise<Result[]> {
    const jobs = this.members.map(job);
    await Promise.allSettled(jobs);
    return Promise.all(jobs);
  }
}

/**
 * Returns the setup steps that every run repeats: for each database, the first command and all later steps. A template
 * cannot replace a command, which may prepare more than the database.
 */
export function perRunSetupSteps({ setup }: Service): SetupStep[] {
  return setup.filter((step, index) =>
    setup
      .slice(0, index + 1)
      .some(({ kind, database }) => kind === 'run' && (database === null || database === step.database)),
  );
}

function withDatabase(database: string, { name, columns, rows }: Table): Table {
  return {
    name: qualifyTable(database, name),
    columns: columns.map(({ sequence, references, ...column }) => ({
      ...column,
      sequence: sequence && qualifyTable(database, sequence),
      references: references && { ...references, table: qualifyTable(database, references.table) },
    })),
    rows,
  };
}
