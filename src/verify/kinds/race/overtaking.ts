// Selects the statements before which another input overtakes the held one.

import type { Transaction } from '../../harness/transaction-log.ts';
import { inputKindKey } from '../../model/inputs.ts';
import { type FaultPoint, isOverlapWorkload, type SideEffectFault } from '../../model/schedule.ts';
import { referencedTables, writesTable } from '../../model/statement.ts';
import type { PlanningContext, ScheduleDraft } from '../../plan/planning.ts';

type Race = ScheduleDraft<SideEffectFault>;
type HeldStatement = Pick<SideEffectFault, 'shape' | 'earlierExecutions'>;

const maxOvertakings = 12;

/**
 * Repeats the races with a statement held before PostgreSQL receives it, instead of the COMMIT. The write that follows
 * a read is held in every race, even outside a transaction. Any other statement is held once, with two instances if
 * possible, where a lock in memory does not help.
 */
export function planOvertaking(races: readonly Race[], planning: PlanningContext): Race[] {
  const { input: inputs } = planning.service;
  const staleWrites: Race[] = [];
  const overtakings = new Map<string, Race>();
  for (const { workload, faults } of races) {
    const [fault] = faults;
    if (!fault || !isOverlapWorkload(workload)) continue;
    const [held = 0, other = 0] = workload.inputs;
    const holding = (statement: HeldStatement) => ({ workload, faults: [{ ...fault, ...statement }] });
    const staleWrite = findWriteAfterRead(fault.faultPoint, planning);
    if (staleWrite !== undefined) staleWrites.push(holding({ shape: staleWrite }));
    for (const statement of findOvertakenStatements(fault.faultPoint, other, planning)) {
      if (statement.shape === staleWrite && !statement.earlierExecutions) continue;
      const key = JSON.stringify([statement, held === other, inputKindKey(inputs[other])]);
      // The pair that conflicts most comes first, and its race on two instances follows the one on a single instance.
      const first = overtakings.get(key)?.workload;
      if (!first || (isOverlapWorkload(first) && first.inputs.join() === workload.inputs.join()))
        overtakings.set(key, holding(statement));
    }
  }
  return [...staleWrites, ...[...overtakings.values()].slice(0, maxOvertakings)];
}

/**
 * Returns the statements that may conflict with the other input, except the first: overtaking before that one only
 * gives the other order of the inputs. A statement without a conflict is equivalent to the next one, or to the COMMIT.
 */
function findOvertakenStatements(faultPoint: FaultPoint, other: number, planning: PlanningContext): HeldStatement[] {
  const { runs, checker } = planning.baseline;
  const [idle, ...checkpoints] = runs[0].checkpoints;
  const transaction = findTransaction(faultPoint, checkpoints[faultPoint.input]?.transactions ?? []);
  const tables = runs[0].end.tables.map(({ name }) => name);
  // Two different inputs have different rows in an inbox.
  const unshared = faultPoint.input === other ? [] : checker.roles.tablesWithRole('inbox');
  const otherShapes = checkpoints[other]?.statements.map(({ shape }) => shape) ?? [];
  const sharedTables = referencedTables(otherShapes, tables).filter((table) => !unshared.includes(table));
  const mayConflict = ({ shape, kind }: Transaction[number]) => {
    const ownTables = referencedTables(shape, tables);
    // A query without a table may call a function, or take an advisory lock.
    return ownTables.length === 0 ? kind !== 'other' : ownTables.some((table) => sharedTables.includes(table));
  };
  // A poll would be held before the input arrives.
  const isPoll = (shape: string) => idle?.statements.some((statement) => statement.shape === shape);
  const conflicting = transaction.filter(mayConflict).map(({ shape }) => shape);
  return conflicting.flatMap((shape, index) => {
    if (index === 0 || isPoll(shape)) return [];
    const earlierExecutions = conflicting.slice(0, index).filter((earlier) => earlier === shape).length;
    return { shape, ...(earlierExecutions > 0 && { earlierExecutions }) };
  });
}

/** A trigger or a function may cause some of a commit's writes, so the transaction that names the most of them wins. */
function findTransaction({ change }: FaultPoint, transactions: readonly Transaction[]): Transaction {
  const writes = change.kind === 'commit' ? change.writes : [];
  const countNamed = (transaction: Transaction) =>
    writes.filter(({ kind, table }) => transaction.some(({ shape }) => writesTable(shape, kind, table))).length;
  const counts = transactions.map(countNamed);
  return transactions[counts.indexOf(Math.max(1, ...counts))] ?? [];
}

function findWriteAfterRead({ change, input }: FaultPoint, { baseline }: PlanningContext): string | undefined {
  if (change.kind !== 'commit') return undefined;
  const [start, ...checkpoints] = baseline.runs[0].checkpoints;
  const statements = checkpoints[input]?.statements ?? [];
  const polledTables = baseline.checker.roles.tablesWithRole('outbox', 'unsent-outbox', 'queue');
  const writes = change.writes.filter(({ table }) => !polledTables.includes(table));
  const tables = writes.map(({ table }) => table);
  const isIdlePoll = (shape: string) => start?.statements.some((statement) => statement.shape === shape);
  const readIndex = statements.findIndex(
    ({ kind, shape }) => kind === 'read' && !isIdlePoll(shape) && referencedTables(shape, tables).length > 0,
  );
  const laterStatements = readIndex < 0 ? [] : statements.slice(readIndex + 1);
  return laterStatements.find(
    ({ kind, shape }) => kind === 'write' && writes.some((write) => writesTable(shape, write.kind, write.table)),
  )?.shape;
}
