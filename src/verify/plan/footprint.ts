// Computes what each input reads and writes in the baseline, excluding the inbox, the outbox and the relay's position.

import { present } from '../../common/base/assert.js';
import { valuesOf } from '../inputs.js';
import type { Reference } from '../reference.js';
import type { LastingChange } from '../schedule.js';
import { tablesNamed, textOf } from '../statement.js';

/** The reads and writes of one transaction that changes business tables. */
export interface Step {
  readonly change: LastingChange;
  readonly writes: readonly string[];
  /** The written rows, each identified by table and key. */
  readonly rows: readonly string[];
  /** The tables referenced by statements since the previous such transaction. A plain INSERT does not count. */
  readonly reads: readonly string[];
}

export function stepsOf({ plays: [{ checkpoints }], judge, idleWrites, resources }: Reference, input: number): Step[] {
  const { changes, statements, state } = present(checkpoints[input + 1], 'checkpoint');
  const aside = [...judge.roles.tablesOf('inbox', 'outbox', 'unsent-outbox'), ...idleWrites];
  const tables = new Map(state.tables.flatMap((table) => (aside.includes(table.name) ? [] : [[table.name, table]])));
  const [outboxes, values] = [judge.roles.tablesOf('outbox'), valuesOf(resources.service.input[input])];
  const queuedAt = changes.findIndex(({ rows }) => rows.some(({ table }) => outboxes.includes(table)));
  let previous = -1;
  return changes.flatMap(({ change, rows: all }, at) => {
    const written = all.filter(({ table }) => tables.has(table));
    const isPosition =
      queuedAt >= 0 && at > queuedAt && all.every(({ after }) => !after?.some((text) => values.includes(text ?? '')));
    if (written.length === 0 || (isPosition && all.length === 1)) return [];
    const own = statements.filter(({ changesBefore }) => changesBefore > previous && changesBefore <= at);
    previous = at;
    const rows = written.flatMap(({ table, before, after }) => {
      const key = (before ?? after ?? []).filter((_, index) => tables.get(table)?.columns[index]?.isKey);
      return before || key.length > 0 ? JSON.stringify([table, key]) : [];
    });
    const reading = own.filter(({ verb, text }) => verb !== 'INSERT' || /\bselect\b/i.test(text));
    const reads = tablesNamed(reading.map(textOf), [...tables.keys()]);
    return { change, writes: written.map(({ table }) => table), rows, reads };
  });
}

/** Whether an earlier transaction of one input reads a table that a later transaction of another input writes. */
export function interleaves(reference: Reference, inputs: readonly number[]): boolean {
  const all = inputs.map((input) => stepsOf(reference, input));
  const seesTooEarly = (reader: readonly Step[], writer: readonly Step[]) =>
    reader.some(({ reads }, at) =>
      writer.slice(at + 1).some(({ writes }) => writes.some((each) => reads.includes(each))),
    );
  return all.some((reader, one) => all.some((writer, other) => one !== other && seesTooEarly(reader, writer)));
}
