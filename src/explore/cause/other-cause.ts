// Explains a violation that does not say what went wrong with which event.

import { explainDuplicate, explainRace, explainRedelivery } from './duplicate-cause.ts';
import type { ExecutedLine, Iteration } from './iterations.ts';
import type { LossExplainer } from './loss-explainer.ts';
import { explainMissing, findDecisiveLine } from './missing-cause.ts';
import { listRelatedWrites } from './related-writes.ts';
import {
  changesValues,
  describeEventWrite,
  describeResult,
  describeWrite,
  explainContention,
  explainStaleWrite,
  findOrigin,
} from './row-cause.ts';
import { rowCount } from './units.ts';
import { eventOf, findCheck, findFailure, listWrites, type Write } from './writes.ts';

/** Explains a wrong counter, a custom invariant or an unmet expectation from how often each event changed the tables. */
export function explainOtherHarm(explainer: LossExplainer, tables: readonly string[]): string[] {
  const events = new Set(explainer.attempts.flatMap(({ record }) => record?.event ?? []));
  const iterations = explainer.iterations.filter(
    (iteration) =>
      explainer.attempts.length === 0 ||
      explainer.attempts.includes(iteration) ||
      events.has(iteration.record?.event ?? ''),
  );
  const allWrites = listWrites(iterations).filter(
    (write) => tables.includes(write.change.table) && changesValues(write),
  );
  const writes = allWrites.filter(({ change }) => change.after);
  for (const [index, second] of writes.entries()) {
    const event = eventOf(second);
    const first = writes
      .slice(0, index)
      .find(
        (write) =>
          write.iteration !== second.iteration &&
          eventOf(write) === event &&
          write.change.table === second.change.table,
      );
    if (event && first) return explainDuplicate(explainer.focusOn(event), first, second);
  }
  for (const [index, second] of writes.entries()) {
    const first = writes[index - 1];
    const cause =
      explainStaleWrite(explainer, second) ??
      (first && explainRace(explainer, first, second)) ??
      explainChangedDecision(explainer, second);
    if (cause) return cause;
  }
  const lostUpdate = explainEqualWrites(explainer, writes, iterations);
  if (lostUpdate) return lostUpdate;
  const contention = explainer.process.role === 'poller' && writes[0] ? explainContention(explainer, writes[0]) : [];
  if (contention.length > 0) return contention;
  if (tables.length === 0) return [];
  const event = findUnappliedEvent(explainer, iterations, allWrites, tables);
  const last = writes.at(-1);
  // Nothing shows which of several tables is wrong.
  if (tables.length > 1 && !iterations.some(findFailure)) return [];
  if (last && !event) {
    if (tables.length > 1) return [];
    // The changed values of an update do not show which event it was for.
    const describe = last.change.before ? describeEventWrite : describeWrite;
    return [...explainer.describeFaults(), describe(explainer, last)];
  }
  return explainMissing(event ? explainer.focusOn(event) : explainer, { tables, maySend: false });
}

/** If two events add the same amount, a lost update stores the value that the row already has. */
function explainEqualWrites(
  explainer: LossExplainer,
  writes: readonly Write[],
  iterations: readonly Iteration[],
): string[] | null {
  for (const second of listWrites(iterations).filter((write) => !changesValues(write))) {
    const first = writes.find(
      (write) =>
        write.line.instruction === second.line.instruction &&
        eventOf(write) !== eventOf(second) &&
        String(write.change.after) === String(second.change.after),
    );
    const cause = first && (explainStaleWrite(explainer, second) ?? explainRace(explainer, first, second));
    if (cause) return cause;
  }
  return null;
}

/** Returns null unless a duplicate passed a check that had stopped the first delivery, because the row had changed. */
function explainChangedDecision(explainer: LossExplainer, write: Write): string[] | null {
  const { iteration, line } = write;
  const event = eventOf(write);
  const check = findCheck(iteration, line.instruction);
  if (!event || !check) return null;
  const hasOtherResult = (other: ExecutedLine) =>
    other.instruction === check.instruction &&
    other.sentAt < check.sentAt &&
    other.operation.client === 'ok' &&
    Boolean(rowCount(other)) !== Boolean(rowCount(check));
  const firstIteration = explainer.iterations.findLast(
    ({ record, lines }) => record?.event === event && lines.some(hasOtherResult),
  );
  const firstCheck = firstIteration?.lines.find(hasOtherResult);
  if (!firstIteration || !firstCheck) return null;
  const origin = listRelatedWrites(
    explainer,
    iteration,
    check,
    (at) => at > firstCheck.endedAt && at < check.endedAt,
  ).at(-1);
  // Another event's insert or update is a good reason for a retry to succeed.
  if (!origin || (origin.change.after && eventOf(origin) !== event)) return null;
  return [
    explainer.texts.forEvent(event, describeResult(explainer, firstCheck)),
    explainer.texts.continued([describeWrite(explainer, origin)]),
    explainRedelivery(explainer, firstIteration, iteration),
    explainer.texts.thisTime(describeResult(explainer, check), describeWrite(explainer, write)),
  ];
}

/**
 * Two events may rightly cancel out without a write. So this prefers an event that met a failure, and then one whose row
 * belongs to an event that did write.
 */
function findUnappliedEvent(
  explainer: LossExplainer,
  iterations: readonly Iteration[],
  writes: readonly Write[],
  tables: readonly string[],
) {
  const appliedEvents = new Set(writes.map(eventOf));
  const candidates = iterations.filter(({ record }) => record?.event && !appliedEvents.has(record.event));
  const meetsAppliedEvent = (iteration: Iteration) => {
    const line = findDecisiveLine(explainer, iteration, { tables, maySend: false });
    const origin = line && findOrigin(explainer, iteration, line);
    return origin && appliedEvents.has(eventOf(origin));
  };
  return (candidates.find(findFailure) ?? candidates.find(meetsAppliedEvent) ?? candidates[0])?.record?.event;
}
