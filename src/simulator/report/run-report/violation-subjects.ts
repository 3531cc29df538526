import type { PartitionRef } from '../../../common/model/place-text.ts';
import type { Row } from '../../../common/model/sql.ts';
import type { Violation } from '../narration/violation.ts';

/** The rows, records and external calls involved in a step's violations. */
export class ViolationSubjects {
  readonly #keys: ReadonlySet<string>;

  constructor(violations: readonly Violation[]) {
    const keys = violations.flatMap(({ occurrences }) =>
      occurrences.flatMap(({ rows, records, calls }) => [
        ...rows.map(({ database, table, values }) => [database, table, values]),
        ...records.map(({ topic, partition, offset }) => [topic, partition, offset]),
        ...calls,
      ]),
    );
    this.#keys = new Set(keys.map((key) => JSON.stringify(key)));
  }

  hasRow(database: string, table: string, values: Row): boolean {
    return this.#has([database, table, values]);
  }

  hasRecord({ topic, partition }: PartitionRef, offset: number): boolean {
    return this.#has([topic, partition, offset]);
  }

  /** `index` is the call's position in the world's ledger. */
  hasCall(index: number): boolean {
    return this.#has(index);
  }

  #has(key: unknown): boolean {
    return this.#keys.size > 0 && this.#keys.has(JSON.stringify(key));
  }
}
