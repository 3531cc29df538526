// Describes the statements of the baseline for the report.

import type { JournalStatement } from '../harness/journal.ts';
import type { BaselineRun, Checkpoint } from '../model/checkpoint.ts';
import type { BaselineStatement } from '../model/result.ts';
import { isCommit, isSameSideEffect } from '../model/side-effect.ts';
import { commonLiterals, formatStatement, listLiterals, referencedTables, writesTable } from '../model/statement.ts';

/** A longer literal is data, and would push the rest of the statement out of the report. */
const maxLiteralLength = 40;

export function summarizeStatements(runs: readonly Pick<BaselineRun, 'checkpoints'>[]): BaselineStatement[] {
  const executions = runs.flatMap(({ checkpoints }, run) =>
    checkpoints.slice(1).flatMap((checkpoint, input) =>
      checkpoint.statements.map((statement) => ({
        statement,
        commits: run === 0 ? findCommit(statement, checkpoint, input) : [],
      })),
    ),
  );
  return [...Map.groupBy(executions, ({ statement }) => statement.shape)].map(([shape, group]) => ({
    shape,
    text: formatWithConstants(group.map(({ statement }) => statement)) ?? shape,
    commits: group.flatMap(({ commits }) => commits),
  }));
}

function formatWithConstants(executions: readonly JournalStatement[]): string | undefined {
  const constants = executions
    .map((statement) => statement.commonLiterals ?? listLiterals(statement.text))
    .reduce(commonLiterals)
    .map((literal) => (literal !== null && literal.length <= maxLiteralLength ? literal : null));
  return executions[0] && formatStatement(executions[0], constants);
}

/** Returns the next commit with a write that the statement makes, if there is one. */
function findCommit(
  statement: JournalStatement,
  { sideEffects }: Checkpoint,
  input: number,
): BaselineStatement['commits'] {
  const effects = sideEffects.map(({ effect }) => effect);
  const index = effects.findIndex(
    (effect, position) =>
      position >= statement.sideEffectsBefore &&
      isCommit(effect) &&
      effect.writes.some(({ kind, table }) => writesTable(statement.shape, kind, table)),
  );
  const change = effects[index];
  if (!change) return [];
  const occurrence = effects.slice(0, index + 1).filter((effect) => isSameSideEffect(effect, change)).length;
  return [{ input, change, occurrence }];
}

/** Whether the service polls the table, or names it in a statement that does not insert into it. */
export function isTableRead(
  table: string,
  { checkpoints, polled }: Pick<BaselineRun, 'checkpoints' | 'polled'>,
): boolean {
  const reads = checkpoints
    .flatMap(({ statements }) => statements)
    .flatMap(({ kind, shape }) => (kind === 'other' || writesTable(shape, 'insert', table) ? [] : shape));
  return polled.includes(table) || referencedTables(reads, [table]).length > 0;
}
