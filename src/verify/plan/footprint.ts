// Computes what each input reads and writes in the baseline, excluding the inbox, the outbox and the relay's position.

import { assertDefined } from '../../common/base/assert.ts';
import type { RowChange } from '../../common/model/sql.ts';
import { hasPhrase } from '../../servers/postgres/sql/phrases.ts';
import type { Baseline } from '../baseline/baseline.ts';
import type { JournalStatement, RecordedSideEffect } from '../harness/journal.ts';
import { inputValues } from '../model/inputs.ts';
import type { SideEffect } from '../model/schedule.ts';
import type { Table } from '../model/state.ts';
import { qualifiedText, referencedTables } from '../model/statement.ts';

/** The reads and writes of one transaction that changes business tables. */
export interface TransactionFootprint {
  readonly effect: SideEffect;
  readonly writes: readonly string[];
  /** The written rows, each identified by table and key. */
  readonly rows: readonly string[];
  /** The tables referenced by statements since the previous such transaction. A plain INSERT does not count. */
  readonly reads: readonly string[];
  /** The `reads` that the input can have caused. A poll cannot find an input before its first side effect. */
  readonly ownReads: readonly string[];
}

/** `queues` are further tables to exclude. */
export function transactionFootprints(
  baseline: Baseline,
  input: number,
  queues: readonly string[] = [],
): TransactionFootprint[] {
  const { sideEffects, statements, state } = assertDefined(baseline.runs[0].checkpoints[input + 1], 'checkpoint');
  const excludedTables = [
    ...baseline.checker.roles.tablesWithRole('inbox', 'outbox', 'unsent-outbox'),
    ...baseline.idleWrites,
    ...queues,
  ];
  const tables = new Map(
    state.tables.filter(({ name }) => !excludedTables.includes(name)).map((table) => [table.name, table]),
  );
  const relayPositions = findRelayPositions(baseline, input, sideEffects);
  const idleShapes = new Set(baseline.runs[0].checkpoints[0]?.statements.map(({ shape }) => shape));
  const isIdlePoll = ({ shape }: JournalStatement) => idleShapes.has(shape);
  const findReads = (executedStatements: readonly JournalStatement[]) =>
    referencedTables(executedStatements.filter(mayRead).map(qualifiedText), [...tables.keys()]);
  const footprints: TransactionFootprint[] = [];
  let previousIndex = -1;
  for (const [index, sideEffect] of sideEffects.entries()) {
    const writtenRows = sideEffect.rows.filter(({ table }) => tables.has(table));
    if (writtenRows.length === 0 || relayPositions.includes(sideEffect)) continue;
    const executedStatements = statements.filter(
      ({ sideEffectsBefore }) => sideEffectsBefore > previousIndex && sideEffectsBefore <= index,
    );
    footprints.push({
      effect: sideEffect.effect,
      writes: writtenRows.map(({ table }) => table),
      rows: writtenRows.flatMap((row) => identifyRow(row, tables.get(row.table)) ?? []),
      reads: findReads(executedStatements),
      ownReads: findReads(executedStatements.filter((statement) => index > 0 || !isIdlePoll(statement))),
    });
    previousIndex = index;
  }
  return footprints;
}

/** Finds the commits in which a relay saves its position: one row, after the outbox write, with no input value. */
function findRelayPositions(
  { checker, resources }: Baseline,
  input: number,
  sideEffects: readonly RecordedSideEffect[],
): RecordedSideEffect[] {
  const outboxes = checker.roles.tablesWithRole('outbox');
  const outboxWriteIndex = sideEffects.findIndex(({ rows }) => rows.some(({ table }) => outboxes.includes(table)));
  if (outboxWriteIndex < 0) return [];
  const values = inputValues(resources.service.input[input]);
  const hasInputValue = ({ after }: RowChange) => after?.some((text) => values.includes(text ?? ''));
  return sideEffects.slice(outboxWriteIndex + 1).filter(({ rows }) => rows.length === 1 && !rows.some(hasInputValue));
}

/** Returns null for a new row without a key, which cannot conflict with another. */
function identifyRow({ table: name, before, after }: RowChange, table: Table | undefined): string | null {
  const key = (before ?? after ?? []).filter((_, index) => table?.columns[index]?.isKey);
  return before || key.length > 0 ? JSON.stringify([name, key]) : null;
}

const mayRead = ({ verb, text }: JournalStatement): boolean => verb !== 'INSERT' || hasPhrase(text, 'select');

/** Whether an earlier transaction of one input reads a table that a later transaction of another input writes. */
export function interleaves(baseline: Baseline, inputs: readonly number[], queues: readonly string[] = []): boolean {
  const footprintsByInput = inputs.map((input) => transactionFootprints(baseline, input, queues));
  const readsBeforeWrite = (reader: readonly TransactionFootprint[], writer: readonly TransactionFootprint[]) =>
    reader.some(({ ownReads }, index) =>
      writer.slice(index + 1).some(({ writes }) => writes.some((write) => ownReads.includes(write))),
    );
  return footprintsByInput.some((reader, one) =>
    footprintsByInput.some((writer, other) => one !== other && readsBeforeWrite(reader, writer)),
  );
}
