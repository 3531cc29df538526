// A reply normally depends only on the database that the query goes to. So the cache stores replies for states in which
// a single database has changed, and treats every other state as a combination of those parts. The number of queries
// then grows with the sum of the databases' states, not with their product.

import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { NewState, ServerState } from './server-state.ts';
import { findSqlTraits, listSqlByDatabase } from './sql-traits.ts';

/** Any open transaction on the server affects these values. */
const serverWideValues = /xid|xact_id|xmin|xmax|snapshot/i;
/** Databases affect each other if several use the same one of these. */
const sharedResources = [/uuid|seeded_/i, /advisory/i, /serializable/i];

export function hasIndependentDatabases(scenario: Scenario): boolean {
  const sqlByDatabase = listSqlByDatabase(scenario);
  const countUsers = (pattern: RegExp) => sqlByDatabase.filter((sql) => pattern.test(sql)).length;
  const sharesNothing =
    countUsers(serverWideValues) === 0 && sharedResources.every((resource) => countUsers(resource) <= 1);
  const joinsDatabases = scenario.branches.some(({ customInvariants }) => customInvariants.some(({ scope }) => scope));
  return sqlByDatabase.length > 1 && sharesNothing && !joinsDatabases && !findSqlTraits(scenario).observesSessions;
}

export class DatabaseParts {
  readonly initial: ServerState;
  readonly intern: (state: NewState, key: string) => ServerState;
  /** The parts of each state, by database. A database without a part is in its initial state. */
  readonly #parts = new Map<ServerState, ReadonlyMap<string, ServerState>>();

  constructor(initial: ServerState, intern: (state: NewState, key: string) => ServerState) {
    this.initial = initial;
    this.intern = intern;
  }

  /** The state in which `database` is as in `state`, and all other databases are untouched. */
  get(state: ServerState, database: string): ServerState {
    return this.#parts.get(state)?.get(database) ?? this.initial;
  }

  /** Returns `state` with another part for `database`. Only a part, not a combination, can be restored. */
  replace(state: ServerState, database: string, part: ServerState): ServerState {
    const parts = new Map(this.#parts.get(state));
    if (part === this.initial) parts.delete(database);
    else {
      parts.set(database, part);
      this.#parts.set(part, new Map([[database, part]]));
    }
    const sortedParts = [...parts.values()].sort((one, other) => one.id - other.id);
    if (sortedParts.length <= 1) return sortedParts[0] ?? this.initial;
    const rows = [...parts].flatMap(([name, serverState]) =>
      [...serverState.rows].filter(([table]) => table.startsWith(`${name}.`)),
    );
    const combined = this.intern(
      {
        ...this.initial,
        rows: new Map([...this.initial.rows, ...rows]),
        open: sortedParts.flatMap(({ open }) => open),
        waiting: sortedParts.flatMap(({ waiting }) => waiting),
        sessions: new Map(sortedParts.flatMap(({ sessions }) => [...sessions])),
      },
      sortedParts.map(({ id }) => id).join(),
    );
    this.#parts.set(combined, parts);
    return combined;
  }
}
