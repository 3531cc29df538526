// Connects a culprit to an explanation that names other lines, by repeating the failing run with the winning edit.

import { recordName } from '../../../common/model/record.ts';
import { uniqueViolation } from '../../../common/model/sql.ts';
import {
  type ExecutedLine,
  type Iteration,
  listCodeProcesses,
  traceIterations,
} from '../../../explore/cause/iterations.ts';
import { rowCount } from '../../../explore/cause/units.ts';
import { isQuery } from '../../../explore/cause/writes.ts';
import type { CachingServerPool } from '../../../explore/reply-cache/caching-server-pool.ts';
import { selectsOnConflict } from '../../../servers/postgres/sql/statement.ts';
import type { Instruction } from '../../../simulator/programs/inline/code.ts';
import { type Culprit, type CulpritLink, type LineResult, listCulpritLines } from '../../messages/challenge-culprit.ts';
import type { PartTexts } from '../edited-challenge.ts';
import { findOwner } from './conduct.ts';
import type { FailingSchedule, SubtestRun } from './screening.ts';
import { toKey } from './words.ts';

/** Null if the explanation names no line either. */
export async function linkToExplanation(
  culprit: Culprit,
  schedule: FailingSchedule,
  texts: PartTexts,
  edited: PartTexts,
  servers: CachingServerPool,
): Promise<CulpritLink | null> {
  const { loaded, loss } = schedule;
  if (loss.lines.length === 0) return null;
  const before = await schedule.repeat(texts, servers);
  const after = await schedule.repeat(edited, servers);
  const oldStatements = listStatements(before);
  const newStatements = listStatements(after);
  const changed = oldStatements.flatMap((statement) => {
    const { id, process, line } = statement;
    const counterpart = newStatements.find((other) => other.id === id);
    const result = describeResult(line);
    const newResult = counterpart && describeResult(counterpart.line);
    if (!result || !newResult || result === newResult) return [];
    // An edit that adds or skips an operation can shift the steps of the schedule, which is then another race.
    const isSameOrder =
      listEarlierOfOthers(statement, oldStatements, newStatements) ===
      listEarlierOfOthers(counterpart, newStatements, oldStatements);
    if (!isSameOrder) return [];
    return { part: `code:${findOwner(process, loaded.scenario)}`, line: line.instruction.line, result, newResult };
  });
  // The new result of the edited line itself would give the edit away.
  const isEdited = ({ part, line }: (typeof changed)[number]) =>
    listCulpritLines(culprit).some((own) => own.part === part && own.line === line);
  return { change: changed.find((change) => !isEdited(change)) ?? null };
}

interface Statement {
  /** Equal in both runs: its process, its record or request, its words, and how often it has run for that one. */
  readonly id: string;
  readonly actor: string;
  readonly process: string;
  readonly line: ExecutedLine;
}

function listStatements(repeated: SubtestRun | null): Statement[] {
  const iterations = repeated ? traceIterations(repeated.run.trace, listCodeProcesses(repeated.scenario)) : [];
  const counts = new Map<string, number>();
  const identify = ({ actor, record }: Iteration, instruction: Instruction) => {
    const words = instruction.kind === 'sql' ? toKey(instruction.text) : instruction.kind;
    const statement = `${actor} ${record ? recordName(record) : ''} ${words}`;
    counts.set(statement, (counts.get(statement) ?? 0) + 1);
    return `${counts.get(statement)} ${statement}`;
  };
  return iterations
    .flatMap((iteration) =>
      iteration.lines.map((line) => ({
        id: identify(iteration, line.instruction),
        actor: iteration.actor,
        process: iteration.process.name,
        line,
      })),
    )
    .sort((one, other) => one.line.sentAt - other.line.sentAt);
}

/** Names what the other processes did before the statement, of what they do in both runs. */
function listEarlierOfOthers(statement: Statement, run: readonly Statement[], otherRun: readonly Statement[]): string {
  const sharedIds = new Set(otherRun.map(({ id }) => id));
  const earlier = run.slice(0, run.indexOf(statement));
  return JSON.stringify(
    earlier.flatMap(({ id, actor }) => (actor !== statement.actor && sharedIds.has(id) ? id : [])).sort(),
  );
}

/** Null for a command without rows, for a statement that a fault has hit, and if the reply does not show a write. */
function describeResult(line: ExecutedLine): LineResult | null {
  const { client, fault, error } = line.operation;
  if (line.instruction.kind !== 'sql' || fault) return null;
  if (client === 'waiting') return 'waits';
  if (error) return error.code === uniqueViolation ? 'rejected' : 'fails';
  const count = rowCount(line);
  if (count === null) return null;
  if (isQuery(line)) return count > 0 ? 'finds' : 'finds-nothing';
  if (count === 0) return 'writes-nothing';
  return selectsOnConflict(line.operation.sql?.text ?? '') ? null : 'writes';
}
