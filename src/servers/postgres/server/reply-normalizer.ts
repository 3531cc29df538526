import type { Row, SqlFailure, SqlResult } from '../../../common/model/sql.ts';
import { ServerIds, type TypedResult } from '../server-ids.ts';
import type { RunNames } from './run-names.ts';

/** Makes a server's replies the same in every run: renumbers ids and restores the scenario's schema and role names. */
export class ReplyNormalizer {
  readonly names: RunNames;
  readonly #ids = new ServerIds();
  #nextId = 0;

  constructor(names: RunNames) {
    this.names = names;
  }

  /** See {@link ServerIds.recordLiterals}. */
  recordLiterals(...texts: readonly (string | null)[]): void {
    this.#ids.recordLiterals(...texts);
  }

  /** Records the server's next transaction id. The first call marks the start of the scenario's ids. */
  setNextId(id: number): void {
    const isFirst = this.#nextId === 0;
    this.#nextId = id;
    if (isFirst) this.#ids.begin(() => this.#nextId);
  }

  /** If the rows may have changed, `rawRows` keeps the originals, for values that are sent back to PostgreSQL. */
  result(typed: TypedResult): SqlResult {
    const numbered = this.#ids.renumberResult(typed);
    const rows = numbered.rows.map((row) => this.#normalizeNames(row));
    const mayHaveChanged = numbered.rawRows !== undefined || rows.some((row, index) => row !== numbered.rows[index]);
    const { tag, columns } = typed;
    return mayHaveChanged ? { tag, columns, rows, rawRows: typed.rows } : { tag, columns, rows };
  }

  row(row: Row, types: readonly number[]): Row {
    return this.#normalizeNames(this.#ids.renumberRow(row, types));
  }

  failure(failure: SqlFailure): SqlFailure {
    return { ...failure, message: this.names.normalize(failure.message) };
  }

  /** Returns the same array if nothing changes; {@link result} relies on that. */
  #normalizeNames(row: Row): Row {
    const { runId } = this.names;
    if (!row.some((value) => value?.includes(runId))) return row;
    return row.map((value) => (value === null ? null : this.names.normalize(value)));
  }
}
