// Computes what each input reads and writes in the baseline, excluding the inbox, the outbox and the relay's position.

import { present } from '../../common/base/assert.js';
import type { Baseline } from '../baseline/baseline.js';
import { inputValues } from '../model/inputs.js';
import type { SideEffect } from '../model/schedule.js';
import { qualifiedText, referencedTables } from '../model/statement.js';

/** The reads and writes of one transaction that changes business tables. */
export interface TransactionFootprint {
  readonly change: SideEffect;
  readonly writes: readonly string[];
  /** The written rows, each identified by table and key. */
  readonly rows: readonly string[];
  /** The tables referenced by statements since the previous such transaction. A plain INSERT does not count. */
  readonly reads: readonly string[];
}

export function transactionFootprints(
  { runs: [{ checkpoints }], checker, idleWrites, resources }: Baseline,
  input: number,
): TransactionFootprint[] {
  const { changes, statements, state } = present(checkpoints[input + 1], 'checkpoint');
  const excludedTables = [...checker.roles.tablesWithRole('inbox', 'outbox', 'unsent-outbox'), ...idleWrites];
  const tables = new Map(
    state.tables.flatMap((table) => (excludedTables.includes(table.name) ? [] : [[table.name, table]])),
  );
  const [outboxes, values] = [checker.roles.tablesWithRole('outbox'), inputValues(resources.service.input[input])];
  const outboxWriteIndex = changes.findIndex(({ rows }) => rows.some(({ table }) => outboxes.includes(table)));
  let previous = -1;
  return changes.flatMap(({ change, rows: all }, at) => {
    const written = all.filter(({ table }) => tables.has(table));
    const isRelayPosition =
      outboxWriteIndex >= 0 &&
      at > outboxWriteIndex &&
      all.every(({ after }) => !after?.some((text) => values.includes(text ?? '')));
    if (written.length === 0 || (isRelayPosition && all.length === 1)) return [];
    const transactionStatements = statements.filter(
      ({ changesBefore }) => changesBefore > previous && changesBefore <= at,
    );
    previous = at;
    const rows = written.flatMap(({ table, before, after }) => {
      const key = (before ?? after ?? []).filter((_, index) => tables.get(table)?.columns[index]?.isKey);
      return before || key.length > 0 ? JSON.stringify([table, key]) : [];
    });
    const reading = transactionStatements.filter(({ verb, text }) => verb !== 'INSERT' || /\bselect\b/i.test(text));
    const reads = referencedTables(reading.map(qualifiedText), [...tables.keys()]);
    return { change, writes: written.map(({ table }) => table), rows, reads };
  });
}

/** Whether an earlier transaction of one input reads a table that a later transaction of another input writes. */
export function interleaves(baseline: Baseline, inputs: readonly number[]): boolean {
  const all = inputs.map((input) => transactionFootprints(baseline, input));
  const readsBeforeWrite = (reader: readonly TransactionFootprint[], writer: readonly TransactionFootprint[]) =>
    reader.some(({ reads }, at) =>
      writer.slice(at + 1).some(({ writes }) => writes.some((each) => reads.includes(each))),
    );
  return all.some((reader, one) => all.some((writer, other) => one !== other && readsBeforeWrite(reader, writer)));
}
