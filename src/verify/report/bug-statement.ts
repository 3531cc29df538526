// Picks the SQL statement that a report shows for a finding.

import type { Difference } from '../compare/difference.ts';
import type { BaselineSummary, Finding, ScheduleResult } from '../model/result.ts';
import { type FaultPoint, faultedInput, firstFaultPoint, type SideEffect, type Write } from '../model/schedule.ts';
import { isSameSideEffect } from '../model/side-effect.ts';
import { writesTable } from '../model/statement.ts';
import { rankDifferences } from './difference-ranking.ts';
import { presentationOf } from './kinds.ts';
import type { ReportView } from './view.ts';

/**
 * Picks the statement to show. For duplicated work, it is the write that ran twice. Otherwise it is the statement that
 * failed, or else a write in the faulted COMMIT or to the differing table.
 */
export function findRelevantStatement(
  result: ScheduleResult,
  finding: Finding,
  baselineSummary: BaselineSummary,
  view: ReportView,
): string | undefined {
  const { schedule } = result;
  const differences = rankDifferences(result, baselineSummary, view);
  const [fault] = schedule.faults;
  if (presentationOf(schedule).blamesNoWrite) return undefined;
  const faultedEffect = fault && 'faultPoint' in fault ? fault.faultPoint.change : null;
  const differingTables = differences.flatMap(({ sink }) => (sink.kind === 'table' ? sink.name : []));
  const faultedTables =
    faultedEffect?.kind === 'commit' ? faultedEffect.writes.map(({ table }) => table) : differingTables;
  const input = fault ? faultedInput(fault) : finding.input;
  // The service stalled after the faulted input's writes, so none of them is to blame.
  const isLaterStall = result.outcome.kind === 'needs-restart' && finding.input !== input;
  if (isLaterStall && faultedEffect && faultedEffect.kind !== 'commit') return undefined;
  const writeStatements = listWrites(input, firstFaultPoint(schedule), baselineSummary);
  const statementsWriting = (table: string) => {
    const kinds = listWriteKinds(table, differences, faultedEffect);
    return writeStatements.filter((statement) => kinds.some((kind) => writesTable(statement, kind, table)));
  };
  const findWrite = (tables: readonly string[]) => tables.flatMap(statementsWriting)[0];

  const isDuplicated = finding.diagnosis.name === 'duplicated';
  if (isDuplicated && differingTables.length === 0) return undefined;
  const repeatedWrite = isDuplicated ? findWrite(differingTables) : undefined;
  if (repeatedWrite !== undefined) return repeatedWrite;
  if (fault && 'shape' in fault && fault.shape !== null) return fault.shape;
  const differingFaultedTables = differingTables.filter((table) => faultedTables.includes(table));
  return findWrite([...differingFaultedTables, ...faultedTables]);
}

/** Returns the kinds of write that can explain how the table differs, or else those of the faulted COMMIT. */
function listWriteKinds(
  table: string,
  differences: readonly Difference[],
  faultedEffect: SideEffect | null,
): Write['kind'][] {
  const faultedWrites = faultedEffect?.kind === 'commit' ? faultedEffect.writes : [];
  const faultedKinds = faultedWrites.flatMap((write) => (write.table === table ? write.kind : []));
  const difference = differences.find(({ sink }) => sink.kind === 'table' && sink.name === table);
  if (!difference) return faultedKinds;
  if (difference.kind === 'changed') return faultedKinds.length > 0 ? faultedKinds : ['update'];
  return difference.kind === 'extra' && faultedKinds.includes('delete') ? ['delete'] : ['insert'];
}

/** Returns the input's normalized writes. Several may write one table, so those of the faulted COMMIT come first. */
function listWrites(
  input: number,
  faultPoint: FaultPoint | null,
  { inputs, statements = [] }: BaselineSummary,
): string[] {
  const isInFaultedCommit = (write: string) =>
    statements.some(
      ({ shape, commits }) =>
        shape === write &&
        commits.some(
          (commit) =>
            commit.input === faultPoint?.input &&
            commit.occurrence === faultPoint.occurrence &&
            isSameSideEffect(commit.change, faultPoint.change),
        ),
    );
  const writes = inputs[input]?.writes ?? [];
  return writes.toSorted((one, other) => Number(isInFaultedCommit(other)) - Number(isInFaultedCommit(one)));
}

/** Returns the statement with the constants that all its executions in the baseline share. */
export function withConstants(normalized: string, { statements }: BaselineSummary): string {
  return statements?.find(({ shape }) => shape === normalized)?.text ?? normalized;
}
