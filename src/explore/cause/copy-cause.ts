// Explains why a copy does not match the event with the highest version.

import type { Iteration } from './iterations.ts';
import type { LossExplainer } from './loss-explainer.ts';
import { explainMissing } from './missing-cause.ts';
import { findStaleRead } from './related-writes.ts';
import {
  describeEventWrite,
  describeResult,
  describeStaleRead,
  describeWrite,
  explainStaleWrite,
  findOrigin,
} from './row-cause.ts';
import { rowCount } from './units.ts';
import { eventOf, findCheck, findFailure, ignoresTables, isQuery, listWrites, type Write, writesTo } from './writes.ts';

export function explainOutdatedCopy(
  explainer: LossExplainer,
  newestEvent: string,
  tables: readonly string[],
): string[] {
  const writes = listWrites(explainer.iterations).filter(
    (write) => tables.includes(write.change.table) && explainer.isAffected(write),
  );
  const attempts = explainer.attempts.filter(({ record }) => record?.event === newestEvent);
  const newest = writes.findLast((write) => eventOf(write) === newestEvent);
  const [firstAttempt] = attempts;
  const explainSkip = () => explainMissing(explainer.focusOn(newestEvent), { tables, maySend: false });
  if (!firstAttempt || (!newest && attempts.some(findFailure))) return explainSkip();
  const laterWrites = newest
    ? writes.slice(writes.indexOf(newest) + 1)
    : writes.filter(({ commit }) => commit.endedAt > firstAttempt.startedAt);
  const overwrite = laterWrites.find(({ iteration }) => explainer.attempts.includes(iteration));
  if (!overwrite && !newest) return explainSkip();
  const lastWrite = overwrite ?? laterWrites[0] ?? newest;
  const staleWrite = lastWrite && explainStaleWrite(explainer, lastWrite);
  if (staleWrite) return staleWrite;
  const lostRace = overwrite && !newest ? explainLostRace(explainer, firstAttempt, overwrite) : null;
  if (lostRace) return lostRace;
  const outcome = newest ? [describeEventWrite(explainer, newest)] : describeAttempt(explainer, firstAttempt);
  // A write for another row's event, such as a cleanup.
  const sideEffect = laterWrites[0] === overwrite ? undefined : laterWrites[0];
  return [
    ...outcome,
    ...(sideEffect ? [describeEventWrite(explainer, sideEffect)] : []),
    ...(overwrite ? explainOverwrite(explainer, overwrite, [newest, sideEffect]) : []),
  ];
}

/**
 * Returns null unless another instance wrote the row in the middle of the iteration, whose next write then did nothing.
 */
function explainLostRace(explainer: LossExplainer, iteration: Iteration, rival: Write): string[] | null {
  const { texts } = explainer;
  const { table } = rival.change;
  const emptyWrite = iteration.lines.find(
    (line) => line.endedAt > rival.commit.endedAt && rowCount(line) === 0 && writesTo(line.instruction, table),
  );
  if (!emptyWrite || iteration.actor === rival.iteration.actor) return null;
  const staleRead = findStaleRead(explainer, iteration, emptyWrite);
  const read =
    staleRead?.read ??
    iteration.lines.findLast((line) => line.endedAt < rival.commit.endedAt && writesTo(line.instruction, table));
  if (!read) return null;
  const ranInBoth = rival.iteration.lines.some(
    ({ instruction, sentAt }) => instruction === read.instruction && sentAt < rival.line.sentAt,
  );
  const describeRace =
    read.sentAt < rival.line.sentAt && emptyWrite.sentAt > rival.line.sentAt
      ? texts.race.beforeLine
      : texts.race.beforeCommit;
  const race = ranInBoth
    ? [describeRace(explainer.mention(read), explainer.mention(rival.line)), describeEventWrite(explainer, rival)]
    : describeStaleRead(explainer, iteration, staleRead ?? { read, change: rival });
  return [...race, texts.forEvent(explainer.nameEvent(iteration), describeResult(explainer, emptyWrite))];
}

/** Tells what an iteration that left the copy unchanged did instead. */
function describeAttempt(explainer: LossExplainer, iteration: Iteration): string[] {
  const emptyWrites = iteration.lines.filter((line) => rowCount(line) === 0 && !isQuery(line));
  const lines = emptyWrites.length > 0 ? emptyWrites : iteration.decisions.slice(-1).map(({ tested }) => tested);
  const clauses = lines.filter((line) => !ignoresTables(line)).map((line) => describeResult(explainer, line));
  return clauses.length > 0
    ? [explainer.texts.forEvent(explainer.nameEvent(iteration), explainer.texts.list(clauses))]
    : [];
}

function explainOverwrite(explainer: LossExplainer, write: Write, described: readonly (Write | undefined)[]): string[] {
  const guard = findCheck(write.iteration, write.line.instruction);
  const check = guard && !ignoresTables(guard) ? guard : undefined;
  const origin = check && findOrigin(explainer, write.iteration, check);
  const isCleanup = origin?.change.after === null && described.every((other) => other?.change !== origin.change);
  const result = check ? describeResult(explainer, check) : null;
  return [
    ...(isCleanup ? [describeEventWrite(explainer, origin)] : []),
    explainer.texts.overwritten(eventOf(write) ?? '', result, describeWrite(explainer, write)),
  ];
}
