// Finds the lines that write a table, and the checks that decide whether they run.

import type { RowChange } from '../../common/model/sql.ts';
import { hasPhrase } from '../../servers/postgres/sql/phrases.ts';
import { writesTable } from '../../servers/postgres/sql/writes.ts';
import type { Instruction } from '../../simulator/programs/inline/code.ts';
import type { ExecutedLine, Iteration } from './iterations.ts';
import { isApplied, rowCount } from './units.ts';

/** A committed row change. In autocommit mode, `line` and `commit` are the same. */
export interface Write {
  readonly iteration: Iteration;
  readonly line: ExecutedLine;
  readonly commit: ExecutedLine;
  readonly change: RowChange;
}

export const eventOf = ({ iteration }: Write) => iteration.record?.event;

/** The words after `on` in an error section's first line. */
export const nameSection = (error: string | readonly string[]) =>
  typeof error === 'string' ? error : `error ${error.join(', ')}`;

/** Lists the instructions together with those nested in them. */
export function flatten(instructions: readonly Instruction[]): Instruction[] {
  return instructions.flatMap((instruction) => [instruction, ...flatten(nestedInstructions(instruction))]);
}

function nestedInstructions(instruction: Instruction): readonly Instruction[] {
  if (instruction.kind === 'if') return [...instruction.ifRowBody, ...instruction.ifNoRowBody];
  return instruction.kind === 'each' ? instruction.body : [];
}

export function sqlWords(instruction: Instruction): string[] {
  if (instruction.kind !== 'sql') return [];
  return instruction.tokens.flatMap(({ kind, value }) => (kind === 'word' || kind === 'identifier' ? value : []));
}

/** Whether the statement names the table as the target of an insert or an update. */
export function writesTo(instruction: Instruction, table: string): boolean {
  return targetsTable(instruction, table, 'insert') || targetsTable(instruction, table, 'update');
}

/** Whether the statement names the table as the target of this kind of change. */
export function targetsTable(instruction: Instruction, table: string, kind: RowChange['kind']): boolean {
  return instruction.kind === 'sql' && writesTable(instruction.text, table, kind);
}

/** Lists the committed changes in commit order. A change that cannot be traced to one statement gets its COMMIT's line. */
export function listWrites(iterations: readonly Iteration[]): Write[] {
  const writes = iterations.flatMap((iteration) =>
    iteration.lines.flatMap((commit, index) => {
      if (commit.changes.length === 0) return [];
      const earlierLines = iteration.lines.slice(0, index);
      const beginIndex = earlierLines.findLastIndex(({ instruction }) => instruction.kind === 'begin');
      const statements =
        commit.instruction.kind === 'commit' ? earlierLines.slice(beginIndex + 1).filter(isApplied) : [commit];
      return commit.changes.map((change) => ({
        iteration,
        commit,
        change,
        line: findWriter(change, commit, statements),
      }));
    }),
  );
  return writes.sort((one, other) => one.commit.endedAt - other.commit.endedAt);
}

function findWriter(change: RowChange, commit: ExecutedLine, statements: readonly ExecutedLine[]): ExecutedLine {
  const { table, kind } = change;
  const candidates = statements.filter((line) => line.instruction.kind === 'sql' && rowCount(line) !== 0);
  const directWriters = candidates.filter(({ instruction }) => targetsTable(instruction, table, kind));
  const similarChanges = commit.changes.filter((rowChange) => rowChange.table === table && rowChange.kind === kind);
  if (directWriters.length === similarChanges.length) return directWriters[similarChanges.indexOf(change)] ?? commit;
  // A function or a trigger writes a table that the statement does not name.
  const writers = directWriters.length > 0 ? directWriters : candidates;
  return writers.length === 1 ? (writers[0] ?? commit) : commit;
}

/** Finds the statement that the innermost reached `if` or loop around `instruction` tested. */
export function findGuard({ decisions }: Iteration, instruction: Instruction): ExecutedLine | undefined {
  return decisions.findLast(({ block }) => flatten([block]).includes(instruction))?.tested;
}

/** Like `findGuard`, but it passes over a test of the input alone, such as `SELECT 1 WHERE :type = 'placed'`. */
export function findCheck(iteration: Iteration, instruction: Instruction): ExecutedLine | undefined {
  const guard = findGuard(iteration, instruction);
  if (!guard || !ignoresTables(guard)) return guard;
  const sources = iteration.lines.filter(
    (line) =>
      line.sentAt < guard.sentAt &&
      !ignoresTables(line) &&
      (suppliesValue(line, guard.instruction) || iteration.decisions.some(({ tested }) => tested === line)),
  );
  return sources.at(-1) ?? guard;
}

/** A query with parentheses may call a function that reads tables. */
export function ignoresTables(line: ExecutedLine): boolean {
  return isQuery(line) && !hasPhrase(line.operation.sql?.text ?? '', '(|from');
}

/** Whether the instruction uses a column that the line returned. */
export function suppliesValue({ operation: { result } }: ExecutedLine, instruction: Instruction): boolean {
  const columns = result?.kind === 'sql' ? result.columns : [];
  if (instruction.kind === 'effect') return columns.includes(instruction.key ?? '');
  const tokens = instruction.kind === 'sql' ? instruction.tokens : [];
  return tokens.some(({ text }, index) => columns.includes(text) && tokens[index - 1]?.text === ':');
}

export const isQuery = ({ operation: { result } }: ExecutedLine) =>
  result?.kind === 'sql' && result.tag.startsWith('SELECT');

/** Finds the line with an injected fault, or else the first one with an error. */
export function findFailure({ lines }: Iteration): ExecutedLine | undefined {
  const failures = lines.filter(({ operation }) => operation.client !== 'ok' && (operation.fault || operation.error));
  return failures.find(({ operation }) => operation.fault) ?? failures[0];
}

/** The commands that can precede the snapshot of a transaction. */
const setupCommands = ['set', 'lock', 'savepoint'];

/** The statement that took the snapshot of `check`; undefined unless its transaction is REPEATABLE READ. */
export function findSnapshot({ lines }: Iteration, check: ExecutedLine): ExecutedLine | undefined {
  const earlier = lines.slice(0, lines.indexOf(check) + 1);
  const transactionStart = earlier.findLastIndex(({ instruction }) =>
    ['begin', 'commit', 'rollback'].includes(instruction.kind),
  );
  const transaction = earlier.slice(Math.max(transactionStart, 0));
  const firstQueryIndex = transaction.findIndex(
    ({ instruction }) => instruction.kind === 'sql' && !setupCommands.includes(sqlWords(instruction)[0] ?? ''),
  );
  const isRepeatableRead = transaction
    .slice(0, firstQueryIndex)
    .some(({ instruction }) =>
      hasPhrase(instruction.kind === 'begin' ? `${instruction.modes}` : sqlWords(instruction).join(' '), 'repeatable'),
    );
  return isRepeatableRead ? transaction[firstQueryIndex] : undefined;
}
