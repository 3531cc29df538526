// Connects a culprit to an explanation that names other lines, by repeating the failing run with the winning edit.

import { uniqueViolation } from '../../../common/model/sql.js';
import {
  type Culprit,
  type CulpritLink,
  type LineResult,
  listCulpritLines,
} from '../../../output/wording/challenge-culprit.js';
import type { CachingServerPool } from '../../../simulator/explore/reply-cache/caching-server-pool.js';
import type { Instruction } from '../../../simulator/programs/inline/code.js';
import type { PartTexts } from '../edited-challenge.js';
import { type ExecutedLine, listCodeProcesses, rowCount, tracePasses } from '../feedback/passes.js';
import { isQuery } from '../feedback/writes.js';
import { findOwner } from './conduct.js';
import type { FailingSchedule, TrialRun } from './screening.js';
import { toKey } from './words.js';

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
  const editedResults = new Map(listStatements(after).map(({ id, line }) => [id, describeResult(line)]));
  const changed = listStatements(before).flatMap(({ id, process, line }) => {
    const result = describeResult(line);
    const newResult = editedResults.get(id);
    if (!result || !newResult || result === newResult) return [];
    return { part: `code:${findOwner(process, loaded.scenario)}`, line: line.instruction.line, result, newResult };
  });
  // The new result of the edited line itself would give the edit away.
  const isEdited = ({ part, line }: (typeof changed)[number]) =>
    listCulpritLines(culprit).some((own) => own.part === part && own.line === line);
  return { change: changed.find((change) => !isEdited(change)) ?? null };
}

/** The id of a statement is the same in both runs: its process, its words, and how often it has run there. */
function listStatements(repeated: TrialRun | null) {
  const passes = repeated ? tracePasses(repeated.run.trace, listCodeProcesses(repeated.scenario)) : [];
  const counts = new Map<string, number>();
  const identify = (actor: string, instruction: Instruction) => {
    const statement = `${actor} ${instruction.kind === 'sql' ? toKey(instruction.text) : instruction.kind}`;
    counts.set(statement, (counts.get(statement) ?? 0) + 1);
    return `${counts.get(statement)} ${statement}`;
  };
  return passes
    .flatMap(({ actor, process, lines }) =>
      lines.map((line) => ({ id: identify(actor, line.instruction), process: process.name, line })),
    )
    .sort((one, other) => one.line.sentAt - other.line.sentAt);
}

/** Null for a command without rows, and for a statement that a fault has hit. */
function describeResult(line: ExecutedLine): LineResult | null {
  const { client, fault, error } = line.operation;
  if (line.instruction.kind !== 'sql' || fault) return null;
  if (client === 'waiting') return 'waits';
  if (error) return error.code === uniqueViolation ? 'rejected' : 'fails';
  const count = rowCount(line);
  if (count === null) return null;
  if (isQuery(line)) return count > 0 ? 'finds' : 'finds-nothing';
  return count > 0 ? 'writes' : 'writes-nothing';
}
